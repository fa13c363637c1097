"""The page shows where a person with steps probably is, and never more surely than the team knows it."""

from __future__ import annotations

import math
import re
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

import pytest
from msgspec import structs
from playwright.sync_api import Page, expect

from agents.belief.tracking.late_steps import LateSteps
from launcher.describe.scenario_file.preparation import prepare
from launcher.simulate.virtual_team.simulation import SimulatedTeam
from launcher.watch.console.frames import MessagesFrame
from launcher.watch.console.player import Player
from launcher.watch.console.simulated_film import SimulatedFilm
from protocol.messages import (
    AnyBody,
    ChainReport,
    DeploymentOrder,
    Envelope,
    EstimateReport,
    EstimatorReport,
    LikelyRoom,
    Point,
    Router,
    State,
    TrackReport,
)
from protocol.messages.examples import EXAMPLES
from tests.agents.belief.tracking.stepped_walk import force_loss
from tests.launcher.watch.console.page.conftest import serving
from tests.launcher.watch.console.page.repeating_team import Repeating
from tests.step_scenarios import ROUTERS_ALONE, UPSTAIRS

pytestmark = pytest.mark.long

TRACK = TrackReport(
    position=(8.0, 5.0),
    radius_m=2.0,
    likely=(LikelyRoom(name="Lab", chance=0.9),),
    path=((2.0, 2.0), (8.0, 2.0), (8.0, 5.0)),
)

REGION = ((4.0, 1.0), (11.0, 1.0), (11.0, 7.5), (4.0, 7.5))

WATCH_CANVAS = """
  const all = CanvasRenderingContext2D.prototype;
  for (const name of ["clearRect", "fillText", "arc", "lineTo"]) {
    const original = all[name];
    all[name] = function (...given) {
      if (this.canvas.id === "team") {
        if (name === "clearRect") window.drawn = { fillText: [], arc: [], lineTo: [] };
        else window.drawn[name].push(given);
      }
      return original.apply(this, given);
    };
  }
"""


class Telling(Repeating):
    """A team without robots, whose time and messages a test sets."""

    time_s = 20.0

    def tell(self, *bodies: AnyBody) -> None:
        chain = ChainReport(epoch=1, leader="base", holds=True, since_s=1.0, links=(), text="", route=("base", "agent"))
        said = (State(position=(1.0, 1.0), velocity=(0.0, 0.0), mode="arrived"), chain, *bodies)
        self._said = tuple(Envelope(sender="base", incarnation=0, sequence=0, sent_at_s=0.0, body=one) for one in said)

    def look(self) -> list[MessagesFrame]:
        return [MessagesFrame(time_s=self.time_s, messages=self._said)]


def estimate(track: TrackReport = TRACK, **fields: object) -> EstimateReport:
    return structs.replace(EstimateReport(epoch=1, agent="agent", track=track, text="In the Lab."), **fields)


def ready_for(folder: Path, scenario: str):
    (file := folder / "walk.toml").write_text(scenario)
    return prepare(file, lambda _: None)


@contextmanager
def showing(page: Page, folder: Path, *bodies: AnyBody) -> Iterator[Telling]:
    team = Telling(ready_for(folder, ROUTERS_ALONE).mission, ())
    team.tell(*bodies)
    page.add_init_script(WATCH_CANVAS)
    with serving(team, folder / "address") as door:
        page.goto(door.address)
        yield team


def drawn_with(page: Page, label: str) -> dict[str, list[list]]:
    """The arguments of the calls that have drawn the map, as soon as it has a label."""
    check = "label => window.drawn?.fillText.some(([text]) => text === label) && window.drawn"
    return page.wait_for_function(check, arg=label).json_value()


def test_the_map_shows_room_radius_path_region_and_a_routers_error(page: Page, tmp_path: Path) -> None:
    with showing(page, tmp_path, estimate()) as team:
        expect(page.locator("#legend li")).to_have_text(["probably here", "path walked"])
        drawn = drawn_with(page, "person · probably in Lab, within 2.0 m")
        x, y, radius_px, *_ = max(drawn["arc"], key=lambda arc: arc[2])
        for east_m, north_m in ((-6.0, -3.0), (0.0, -3.0)):  # the path's corners, in the scale of the circle
            corner = (x + east_m * radius_px / 2.0, y - north_m * radius_px / 2.0)
            assert min(math.dist(corner, point) for point in drawn["lineTo"]) < 0.5
        expect(page.locator("#facts")).to_contain_text("In the Lab.")
        expect(page.locator("#basis")).to_contain_text("Nothing is guaranteed")

        team.tell(estimate(center=(7.5, 4.0), outline=(REGION,), within_m=5.0, age_s=0.1))
        expect(page.locator("#legend li")).to_have_text(["probably here", "path walked", "guaranteed region"])
        expect(page.locator("#basis")).not_to_contain_text("guaranteed")
        drawn_with(page, "person · probably in Lab, within 2.0 m")

        example = next(one for one in EXAMPLES if isinstance(one, DeploymentOrder))
        team.tell(estimate(), structs.replace(example, nodes=(Router(name="hall", position=(3.0, 5.0), error_m=1.0),)))
        expect(page.locator("#peers .router small")).to_contain_text("probably within 1.0 m")
        expect(page.locator("#legend")).to_contain_text("router\u2019s error")
        *_, router, person = sorted(drawn_with(page, "hall")["arc"], key=lambda arc: arc[2])
        assert router[:3] == pytest.approx([person[0] - 2.5 * person[2], person[1], person[2] / 2.0])


def test_the_map_shows_an_estimators_answer_while_that_is_fresh(page: Page, tmp_path: Path) -> None:
    answer = EstimatorReport(name="fit:Fit", position=(5.0, 4.0), radius_m=1.0)
    with showing(page, tmp_path, estimate(estimator=answer)) as team:
        expect(page.locator("#legend li")).to_have_text(["probably here", "path walked", "estimator"])
        team.tell()
        page.wait_for_timeout(300)  # until the last estimate has gone out
        team.time_s += 3.0
        expect(page.locator("#legend li")).to_have_text(["probably here", "path walked"])


def test_a_track_that_is_old_or_lost_does_not_look_sure(page: Page, tmp_path: Path) -> None:
    with showing(page, tmp_path, estimate(structs.replace(TRACK, age_s=7.0))) as team:
        drawn_with(page, "person · probably near Lab · steps 7 s old")
        team.tell()
        page.wait_for_timeout(300)  # until the last estimate has gone out
        team.time_s += 3.0
        after = drawn_with(page, "person · probably near Lab · steps 10 s old")
        x, y, radius_px, *_ = max(after["arc"], key=lambda arc: arc[2])
        corner = (x, y + 3.0 * radius_px / (2.0 + 3.0 * 1.3))  # the circle has grown by 3 s at top speed
        assert min(math.dist(corner, point) for point in after["lineTo"]) < 0.5
        expect(page.locator("#facts")).to_contain_text("No news for 3 s. Then: In the Lab.")

        team.tell(estimate(structs.replace(TRACK, radius_m=20.0, is_lost=True), text="Lost."))
        expect(page.locator("#legend li")).to_have_count(0)
        expect(page.locator("#facts")).to_contain_text(re.compile("position ?Lost."))
        drawn = drawn_with(page, "base")
        assert not [text for text, *_ in drawn["fillText"] if "person" in text]
        assert max(radius_px for _, _, radius_px, *_ in drawn["arc"]) < 10.0


def test_an_operator_says_where_a_lost_person_is_with_one_click(page: Page, tmp_path: Path, monkeypatch) -> None:
    """The track counts as lost until the order reaches it, because a real loss takes long."""
    placed: list[Point] = []
    monkeypatch.setattr(LateSteps, "place", lambda _steps, position, _time_s: placed.append(position))
    force_loss(monkeypatch, lambda _: not placed)
    ready = ready_for(tmp_path, UPSTAIRS.replace("start_after_s = 3", "start_after_s = 600"))
    team = SimulatedTeam(ready.mission, ready.casting, lambda *_: None)
    film = SimulatedFilm(ready.mission, ready.environment, team, 600.0)
    with serving(Player(film), tmp_path / "address") as door:
        page.goto(door.address)
        expect(page.locator("#alarms")).to_contain_text("The team has lost the track of the person.")
        expect(page.locator("#title")).to_have_text("The person is in contact, but not located")
        page.locator("#storeys").get_by_text("first").click()
        page.get_by_role("button", name="Say where the person is").click()
        page.locator("#team").click()
        expect(page.locator("#notes")).to_contain_text(re.compile("team tracks the person from .* on storey first"))
        expect(page.locator("#locate")).to_be_hidden()
        assert ready.environment.space.name_storey(placed[0]) == "first"
        expect(page.locator("#storeys li").last).to_contain_text("person")
        expect(page.locator("#standing")).to_be_hidden()
