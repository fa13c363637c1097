"""The console shows a building one storey at a time, and never a position of the plane."""

from __future__ import annotations

import re
from collections.abc import Iterator
from pathlib import Path

import pytest
from PIL import Image
from playwright.sync_api import Page, expect

from agents.reporting.map_report import describe_map
from launcher.watch.console.frames import (
    AnswerFrame,
    Ask,
    ConsoleFrame,
    MapFrame,
    MessagesFrame,
    MissionFrame,
    TextLine,
    TextsFrame,
    describe_mission,
)
from launcher.watch.console.original_plan import plan_frames
from launcher.watch.console.source import Reply
from launcher.watch.console.worded_estimates import worded
from planning.environment.building_floor import BuildingFloor
from protocol.messages import ChainLink, ChainReport, DrivingReport, Envelope, EstimateReport, Point, State
from tests.launcher.watch.console.page.conftest import contacts_of, serving
from tests.launcher.watch.console.page.played_server import MIDDLE_OF_RED
from tests.launcher.watch.console.page.shown_mission import Broken
from tests.missions import make_mission
from tests.tower import ATTIC, GROUND, LOWER_FLIGHT, UPPER, at, tower

pytestmark = [pytest.mark.timeout(240), pytest.mark.long]

MISSION = make_mission((1.0, 1.0), (2.0, 2.0), [(3.0, 1.0)], announces=False)

SPY = """
window.drawn = { words: [], off_px: 0 };
const context = CanvasRenderingContext2D.prototype;
const { clearRect, fillText, lineTo } = context;
const isTeam = (one) => one.canvas.id === "team";
context.clearRect = function (...box) { if (isTeam(this)) drawn.words = []; clearRect.apply(this, box); };
context.fillText = function (...what) { if (isTeam(this)) drawn.words.push(what[0]); fillText.apply(this, what); };
context.lineTo = function (x, y) {
    if (isTeam(this)) drawn.off_px = Math.max(drawn.off_px, Math.abs(x) - innerWidth);
    lineTo.call(this, x, y);
};
"""
"""Notes the words of the latest picture of the team, and how far any line has ever left the window."""


class Climbing(Broken):
    """A chain from the base station over robot1 to the person, who are where the test puts them."""

    def __init__(self, floor: BuildingFloor) -> None:
        self.floor = floor
        self.time_s = 0.0
        self.asks = list[Ask]()
        self.lines = tuple[TextLine, ...]()
        self.put(at(3, 1, GROUND), {"ground": at(2, 2, GROUND)})

    def put(self, robot: Point, person: dict[str, Point], *rooms: str) -> None:
        """The person's region is a square of 0.6 m around a position on each storey that is named."""
        corners = (-0.3, -0.3), (0.3, -0.3), (0.3, 0.3), (-0.3, 0.3)
        outline = tuple(tuple((x + u, y + v) for u, v in corners) for x, y in person.values())
        estimate = EstimateReport(
            epoch=1,
            agent="agent",
            center=next(iter(person.values())),
            outline=outline,
            age_s=0.0,
            rooms=rooms,
            storeys=tuple(person),
        )
        path = robot, at(7.5, 3, GROUND), at(7.5, 3, LOWER_FLIGHT), at(9, 3, LOWER_FLIGHT), at(9, 3, UPPER)
        driving = DrivingReport(activity="waiting", limit="stairs", waits_for="agent")
        state = State(position=robot, velocity=(0.0, 0.0), mode="yielding", path=path, driving=driving)
        links = tuple(
            ChainLink(ends=ends, sees=True, since_s=9.0) for ends in (("base", "robot1"), ("robot1", "agent"))
        )
        chain = ChainReport(epoch=1, leader="base", holds=True, since_s=9.0, links=links, text="")
        self.said = ("base", estimate), ("base", chain), ("robot1", state)

    def greeting(self) -> list[ConsoleFrame]:
        mission = MissionFrame(mission=describe_mission(MISSION), source="simulation", orders=("order",))
        contacts = contacts_of(MISSION, MessagesFrame(time_s=0.0, messages=self._messages()))
        return [mission, MapFrame(map=describe_map(self.floor)), *plan_frames(self.floor), *contacts]

    def look(self) -> list[ConsoleFrame]:
        self.time_s += 0.25
        return [MessagesFrame(time_s=self.time_s, messages=self._messages()), TextsFrame(lines=self.lines)]

    def _messages(self) -> tuple[Envelope, ...]:
        return tuple(
            worded(Envelope(sender=who, incarnation=0, sequence=0, sent_at_s=0.0, body=one)) for who, one in self.said
        )

    def ask(self, ask: Ask, reply: Reply) -> None:
        self.asks.append(ask)
        reply(AnswerFrame(id=ask.id, accepted=True, text="done"))


@pytest.fixture
def team(page: Page, tmp_path: Path) -> Iterator[Climbing]:
    """Its console is open. The plan of the upper storey has a red mark at (3, 2)."""
    picture = Image.new("RGB", (100, 80), "white")
    picture.paste("red", (27, 57, 33, 63))
    picture.save(tmp_path / "plan.png")
    team = Climbing(tower(tmp_path / "plan.png"))
    page.add_init_script(SPY)
    with serving(team, tmp_path / "address") as door:
        page.goto(door.address)
        expect_storey(page, "ground")
        yield team
        assert page.evaluate("() => drawn.off_px") == 0
        assert not re.search(r"\d{4}", page.locator("body").inner_text())


def expect_storey(page: Page, name: str) -> None:
    expect(page.locator("#storeys li [aria-pressed=true] b")).to_have_text(name)


def expect_words(page: Page, *words: str) -> None:
    """The map has these names, and no others."""
    for _ in range(200):
        if (found := {one.removesuffix(" · no contact") for one in page.evaluate("() => drawn.words")}) == {*words}:
            return
        page.wait_for_timeout(100)
    assert found == {*words}


def test_the_map_goes_with_the_person_until_the_operator_chooses_a_storey(page: Page, team: Climbing) -> None:
    stack = page.locator("#storeys li")
    expect(stack).to_have_text(["attic", "upper", "groundperson, base, 1 robot"])
    expect_words(page, "person", "base", "robot1")
    expect(page.locator("#peers")).to_contain_text("ground · waits for the person on the stairs")

    team.put(at(7.5, 4, LOWER_FLIGHT), {"upper": at(2, 2, UPPER)}, "Lab")
    expect_storey(page, "upper")
    expect_words(page, "person", "robot1 · below", "to base · ground")
    expect(page.locator("#facts")).to_contain_text("On storey upper, in Lab.")
    expect(page.locator("#peers")).to_contain_text("stairs from ground to upper")

    page.keyboard.press("PageDown")
    expect_words(page, "base", "robot1", "to person · upper")
    team.put(at(7.5, 4, LOWER_FLIGHT), {"attic": at(2, 2, ATTIC)})
    expect(stack).to_have_text(["atticperson", "upper", "groundbase, 1 robot"])
    expect_words(page, "base", "robot1", "to person · attic")
    expect_storey(page, "ground")
    page.locator("#with-person").click()
    expect_storey(page, "attic")
    expect_words(page, "person", "to robot1 · stairs")


def test_a_mayday_names_each_storey_that_is_possible(page: Page, team: Climbing) -> None:
    team.put(at(3, 1, GROUND), {"upper": at(2, 2, UPPER), "attic": at(2.5, 2, ATTIC)}, "Lab", "Store")
    expect_storey(page, "upper")
    team.lines = (TextLine(id="1", sender="agent", channel="mayday", text="Help", at_s=team.time_s, state="received"),)
    where = "On storey upper or attic, in Lab or Store. Within 0.9 m of (2.0, 2.0)."
    expect(page.locator("#callers")).to_contain_text(f"The person: {where}")
    expect(page.locator("#storeys li")).to_have_text(["atticperson?", "upperperson?", "groundbase, 1 robot"])
    expect_words(page, "person · storey uncertain · within 0.9 m", "to robot1 · ground")
    page.locator("#storeys li", has_text="attic").click()
    expect_words(page, "person · may be on this storey")
    page.locator("#storeys li", has_text="ground").click()
    expect_words(page, "base", "robot1", "to person · upper or attic")


def test_the_plan_and_the_orders_belong_to_the_storey_that_is_shown(page: Page, team: Climbing) -> None:
    expect(page.locator("#plan")).to_be_hidden()
    page.keyboard.press("PageUp")
    page.locator("#plan").click()
    mark = page.wait_for_function(f"() => ({MIDDLE_OF_RED})(document.getElementById('floor'))").json_value()
    page.locator("#team").click(position=mark)
    page.locator("#menu").get_by_text("Meet the person at Lab (3.0, 2.0) on storey upper").click()
    expect(page.locator("#notes")).to_contain_text("Confirmed")
    assert team.asks[0].order.place == pytest.approx(at(3, 2, UPPER), abs=0.05)

    page.locator("#area").click()
    page.locator("#team").click(position=mark)
    page.locator("#storeys li", has_text="attic").click()  # the first corner comes along
    page.locator("#team").click(position={"x": mark["x"] + 40, "y": mark["y"] - 40})
    expect(page.locator("#menu")).to_contain_text(re.compile(r"Area of (\d\.\d) × \1 m on storey attic"))
    assert page.locator("#floor").evaluate(MIDDLE_OF_RED) is None
    page.locator("#menu").get_by_text("Close this area").click()
    expect(page.locator("#notes li", has_text="Close this area")).to_contain_text("Confirmed")
    assert team.asks[1].area[0] == pytest.approx(at(3, 2, ATTIC), abs=0.05)
