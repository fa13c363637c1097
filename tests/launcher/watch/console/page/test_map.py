"""The console shows the map as the team corrects it, and an operator closes an area."""

from __future__ import annotations

from collections.abc import Sequence
from pathlib import Path
from typing import Literal

import pytest
from msgspec import structs
from playwright.sync_api import Page, expect

from agents.core.records import AnyRecord, Told, Track
from agents.reporting.map_report import describe_map
from launcher.watch.console.expected_reach import ExpectedReach
from launcher.watch.console.frames import Ask, ConsoleFrame, Play, RevisionFrame, describe_mission
from launcher.watch.console.original_plan import plan_frames
from launcher.watch.console.player import Player
from launcher.watch.console.recorded_messages import make_reel
from launcher.watch.console.source import Reply
from planning.environment import Environment
from protocol.messages import MapCorrections
from tests.agents.reporting.reported_cases import BASE, TURNS
from tests.corrected_maps import CART, CHANGED, NO_PLAN, PLAN, box
from tests.launcher.watch.console.page.conftest import PATIENCE_MS, serving
from tests.launcher.watch.console.page.shown_mission import MISSION, Killable
from tests.missions import make_mission

pytestmark = pytest.mark.timeout(240)  # a browser has much to do on a busy machine


class Revised:
    """A recording of ten seconds, with a revision every three."""

    source: Literal["simulation", "recording"] = "recording"
    orders: tuple[str, ...] = ()
    mission = MISSION
    duration_s = 10.0

    def __init__(self, plan: Environment, revisions: Sequence[MapCorrections]) -> None:
        track = Track(role="base_station", position=(1.0, 1.0), velocity=(0.0, 0.0), mode="holding", radius_m=0.2)
        records: list[tuple[float, str, AnyRecord]] = [(0.5 * step, "base", track) for step in range(21)]
        records += [(3.0 * number, "base", Told(body=body)) for number, body in enumerate(revisions, 1)]
        self.map = describe_map(plan)
        self.reel = make_reel(sorted(records, key=lambda entry: entry[0]), MISSION)
        self.plans = plan_frames(plan)

    def go_on(self, time_s: float) -> None:
        """Do nothing."""

    def ask(self, ask: Ask, reply: Reply) -> None:
        raise AssertionError(ask, reply)


@pytest.mark.long
def test_a_late_page_has_the_revision_of_each_moment(page: Page, tmp_path: Path) -> None:
    player = Player(Revised(PLAN, [MapCorrections(revision=(1, 1), areas=(CART,)), CHANGED]))
    player.play(Play(at_s=9.0, paused=True))
    with serving(player, tmp_path / "address") as door:
        page.goto(door.address)
        legend = page.locator("#legend li")
        expect(legend).to_have_text(["new floor", "doubted walls", "opened", "stops wheels", "obstacle", "closed"])
        player.play(Play(at_s=4.0))
        expect(legend).to_have_text(["obstacle"])
        player.play(Play(at_s=1.0))
        expect(legend).to_have_count(0)
        expect(page.locator("#area")).to_be_hidden()


@pytest.mark.long
def test_the_view_grows_with_the_explored_floor_until_it_is_moved(page: Page, tmp_path: Path) -> None:
    corridors = [MapCorrections(revision=(1, far), areas=(box("floor", 0, 0, far, 3),)) for far in (50, 130)]
    player = Player(Revised(NO_PLAN, corridors))
    player.play(Play(at_s=1.0, paused=True))
    with serving(player, tmp_path / "address") as door:
        page.goto(door.address)
        bar = page.locator("#scale")
        expect(page.locator("#legend")).to_have_text("unexplored")
        expect(bar).to_have_text("2 m")
        player.play(Play(at_s=4.0))
        expect(bar).to_have_text("10 m")
        page.keyboard.press("ArrowLeft")
        player.play(Play(at_s=7.5))
        expect(page.locator("#clock")).to_have_text("0:07")
        expect(bar).to_have_text("10 m")
        page.keyboard.press("0")
        expect(bar).to_have_text("20 m")


@pytest.mark.long
def test_an_area_of_a_live_team_is_closed_by_dragging_and_after_a_confirmation(page: Page, tmp_path: Path) -> None:
    team = Killable()
    with serving(team, tmp_path / "address") as door:
        page.goto(door.address)
        question = page.get_by_role("alertdialog")
        page.get_by_role("button", name="Area").click()
        for x in (200, 300):
            page.locator("#team").click(position={"x": x, "y": x})
        page.get_by_role("menuitem", name="Open this area").click()
        question.get_by_role("button", name="Cancel").click()

        page.keyboard.press("a")
        page.mouse.move(200, 400)
        page.mouse.down()
        page.mouse.move(400, 300, steps=3)
        page.mouse.up()
        page.get_by_role("menuitem", name="Close this area").click()
        question.get_by_role("button", name="Close it").click()
        expect(page.locator("#notes li")).to_contain_text("Confirmed")
    (ask,) = team.asked
    assert ask.order is not None and ask.order.what == "close" and ask.area is not None
    (west, south), _, (east, north), _ = ask.area
    assert 0 < west < east < 10 and 0 < south < north < 6
    assert east - west == pytest.approx(2 * (north - south), abs=0.03)


@pytest.mark.long
def test_only_a_choice_of_its_own_removes_walls(page: Page, tmp_path: Path) -> None:
    team = Killable()
    with serving(team, tmp_path / "address") as door:
        page.goto(door.address)
        for choice, answer in ("Open this area", "Open it"), ("Remove the walls here", "Remove them"):
            page.get_by_role("button", name="Area").click()
            for x in (200, 300):
                page.locator("#team").click(position={"x": x, "y": x})
            page.get_by_role("menuitem", name=choice).click()
            page.get_by_role("alertdialog").get_by_role("button", name=answer).click()
        expect(page.locator("#notes li", has_text="Confirmed")).to_have_count(2)
    assert [(ask.order.what, ask.keeps_walls) for ask in team.asked] == [("open", None), ("open", False)]


class Asking(Killable):
    """A running team whose scanners see through two walls."""

    AREAS = box("seen_through", 2, 1, 3, 1.5), box("seen_through", 6, 2, 9, 4)
    mission = MISSION

    def greeting(self) -> list[ConsoleFrame]:
        first, *others = super().greeting()
        first = structs.replace(first, mission=describe_mission(self.mission))
        return [first, *others, RevisionFrame(time_s=0.0, removed=(), added=self.AREAS)]


@pytest.mark.long
def test_the_operator_is_asked_once_about_each_place_that_scanners_see_through(page: Page, tmp_path: Path) -> None:
    team = Asking()
    with serving(team, tmp_path / "address") as door:
        page.goto(door.address)
        questions = page.locator("#questions li")
        expect(questions.locator("span")).to_have_text(["1.0 \u00d7 0.5 m at 2.5, 1.3", "3.0 \u00d7 2.0 m at 7.5, 3.0"])
        questions.last.get_by_role("button", name="Leave closed").click()
        expect(questions).to_have_count(1)
        page.reload()
        expect(questions.locator("span")).to_have_text(["1.0 \u00d7 0.5 m at 2.5, 1.3"])
        questions.get_by_role("button", name="Open").click()
        expect(page.get_by_role("alertdialog")).to_contain_text("neither glass nor a drop")
        page.get_by_role("button", name="Open it").click()
        expect(page.locator("#notes li")).to_contain_text("Confirmed")

        team.mission = structs.replace(MISSION, epoch_unix_s=MISSION.epoch_unix_s + 60.0)
        page.reload()
        expect(questions, "the next run asks again").to_have_count(2)
    (ask,) = team.asked
    assert ask.order is not None and (ask.order.what, ask.area, ask.only_seen) == ("open", team.AREAS[0].outline, True)


@pytest.mark.long
def test_the_floor_beyond_the_teams_reach_is_named_also_on_a_later_page(page: Page, tmp_path: Path) -> None:
    reach = ExpectedReach(make_mission(BASE, (1.5, 9.0), [(0.7, 11.0)]), lambda: TURNS)
    with serving(Player(Revised(TURNS, []), reach=reach), tmp_path / "address") as door:
        for _ in range(2):
            page.goto("about:blank")
            page.goto(door.address)
            expect(page.locator("#legend li")).to_have_text(["likely out of reach"], timeout=PATIENCE_MS)
