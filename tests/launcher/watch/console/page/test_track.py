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

from launcher.describe.scenario_file.preparation import prepare
from launcher.watch.console.frames import MessagesFrame
from protocol.messages import (
    AnyBody,
    ChainReport,
    DeploymentOrder,
    Envelope,
    EstimateReport,
    LikelyRoom,
    Router,
    State,
    TrackReport,
)
from protocol.messages.examples import EXAMPLES
from tests.launcher.watch.console.page.conftest import serving
from tests.launcher.watch.console.page.test_crew import Repeating
from tests.test_steps import ROUTERS_ALONE

pytestmark = pytest.mark.long

TRACK = TrackReport(
    position=(8.0, 5.0), radius_m=2.0, likely=(LikelyRoom(name="Lab", chance=0.9),),
    path=((2.0, 2.0), (8.0, 2.0), (8.0, 5.0)),
)  # fmt: skip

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


@contextmanager
def showing(page: Page, folder: Path, *bodies: AnyBody) -> Iterator[Telling]:
    (file := folder / "walk.toml").write_text(ROUTERS_ALONE)
    team = Telling(prepare(file, lambda _: None).mission, ())
    team.tell(*bodies)
    page.add_init_script(WATCH_CANVAS)
    with serving(team, folder / "address") as door:
        page.goto(door.address)
        yield team


def drawn_with(page: Page, label: str) -> dict[str, list[list]]:
    """The arguments of the calls that have drawn the map, as soon as it has a label."""
    check = "label => window.drawn?.fillText.some(([text]) => text === label) && window.drawn"
    return page.wait_for_function(check, arg=label).json_value()


def test_the_map_shows_room_radius_and_path_and_then_the_region(page: Page, tmp_path: Path) -> None:
    with showing(page, tmp_path, estimate()) as team:
        expect(page.locator("#legend li")).to_have_text(["probably here", "path walked"])
        drawn = drawn_with(page, "person · probably in Lab, within 2.0 m")
        x, y, radius_px, *_ = max(drawn["arc"], key=lambda arc: arc[2])
        for east_m, north_m in ((-6.0, -3.0), (0.0, -3.0)):  # the path's corners, in the scale of the circle
            corner = (x + east_m * radius_px / 2.0, y - north_m * radius_px / 2.0)
            assert min(math.dist(corner, point) for point in drawn["lineTo"]) < 0.5
        expect(page.locator("#facts")).to_contain_text("In the Lab.")
        expect(page.locator("#basis")).to_contain_text("no position of a person is guaranteed")

        team.tell(estimate(center=(7.5, 4.0), outline=(REGION,), within_m=5.0, age_s=0.1))
        expect(page.locator("#legend li")).to_have_text(["probably here", "path walked", "guaranteed region"])
        expect(page.locator("#basis")).not_to_contain_text("guaranteed")
        drawn_with(page, "person · probably in Lab, within 2.0 m")


def test_a_track_that_is_old_or_lost_does_not_look_sure(page: Page, tmp_path: Path) -> None:
    with showing(page, tmp_path, estimate(structs.replace(TRACK, age_s=7.0))) as team:
        drawn_with(page, "person · probably in or near Lab, within 2.0 m · no steps known for 7 s")
        team.tell()
        page.wait_for_timeout(300)  # until the last estimate has gone out
        team.time_s += 3.0
        drawn_with(page, "person · probably in or near Lab, within 5.9 m · no steps known for 10 s")
        expect(page.locator("#facts")).to_contain_text("No news for 3 s. Then: In the Lab.")

        team.tell(estimate(structs.replace(TRACK, radius_m=20.0, is_lost=True), text="Lost."))
        expect(page.locator("#legend li")).to_have_count(0)
        expect(page.locator("#facts")).to_contain_text(re.compile("position ?Lost."))
        drawn = drawn_with(page, "base")
        assert not [text for text, *_ in drawn["fillText"] if "person" in text]
        assert max(radius_px for _, _, radius_px, *_ in drawn["arc"]) < 10.0


def test_a_router_that_was_put_down_is_drawn_with_its_error(page: Page, tmp_path: Path) -> None:
    example = next(one for one in EXAMPLES if isinstance(one, DeploymentOrder))
    deployment = structs.replace(example, nodes=(Router(name="hall", position=(3.0, 5.0), error_m=1.0),))
    with showing(page, tmp_path, estimate(), deployment):
        expect(page.locator("#peers .router small")).to_contain_text("probably within 1.0 m")
        expect(page.locator("#legend")).to_contain_text("router’s error")
        *_, router, person = sorted(drawn_with(page, "hall")["arc"], key=lambda arc: arc[2])
        assert router[:3] == pytest.approx([person[0] - 2.5 * person[2], person[1], person[2] / 2.0])
