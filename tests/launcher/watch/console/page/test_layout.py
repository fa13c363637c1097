"""The console is a map: whatever else needs attention, the map keeps half of a laptop's or a tablet's screen."""

from __future__ import annotations

from pathlib import Path

import pytest
from msgspec import structs
from playwright.sync_api import Page, expect

from agents.reporting.map_report import describe_map
from launcher.watch.console.frames import CapacityFrame, ConsoleFrame, MapFrame, TextLine, TextsFrame, TextState
from protocol.messages import Alarm, AlarmReport, ChainReport, Envelope, EstimateReport
from protocol.messages.gaps import Gap
from tests.launcher.crew_messages import CREW, SAID
from tests.launcher.watch.console.page.conftest import serving
from tests.launcher.watch.console.page.repeating_team import Repeating
from tests.tower import tower

pytestmark = [pytest.mark.timeout(240), pytest.mark.long]

SCREENS = ((1366, 768), (1440, 900), (1024, 768), (768, 1024), (820, 1180), (1920, 950))

WHERE = "Second storey, Laboratory (60 %), or Library, or Stair hall. Within 3.2 m of (10.0, 9.0). Last range 2 s ago."

MEASURE = """() => {
    const isSeen = (element) => {
        const { left, right, top, bottom } = element.getBoundingClientRect();
        return [top + 3, bottom - 3].every((y) => element.contains(document.elementFromPoint((left + right) / 2, y)));
    };
    const box = (element) => element.getBoundingClientRect();
    const area = ({ left, right, top, bottom }) => (right - left) * Math.max(0, Math.min(bottom, innerHeight) - top);
    const covers = [...document.querySelectorAll("#map > :not(canvas, .tools), #map .group")];
    const free = covers.reduce((rest, one) => rest - area(box(one)), area(box(document.getElementById("team"))));
    const urgent = [...document.querySelectorAll("#title, #mayday p, #callers b, #mayday button")];
    if (innerWidth > 900) urgent.push(...document.querySelectorAll("#pinned li")); // else the pane is below the map
    return {
        share: free / (innerWidth * innerHeight),
        hidden: urgent.filter((one) => one.checkVisibility() && !isSeen(one)).map((one) => one.textContent),
        texts: box(document.getElementById("lines")).height / box(document.querySelector("#lines li")).height,
        overflows: document.documentElement.scrollWidth > innerWidth,
    };
}"""
"""The share of the window that is uncovered map, which urgent words are cut off, and how many texts have room."""


def in_trouble(envelope: Envelope) -> Envelope:
    body = envelope.body
    if isinstance(body, EstimateReport):
        body = structs.replace(body, text=WHERE, within_m=3.2)
    elif isinstance(body, ChainReport):
        gap = Gap(position=(4.0, 3.0), closers=("robot2",), closes_in_s=12.0)
        persons = tuple(structs.replace(one, state="at_risk", holds=False) for one in body.persons)
        body = structs.replace(body, gap=gap, persons=persons)
    return structs.replace(envelope, body=body)


class Troubled(Repeating):
    """A crew in a building, with a gap in its chain and three alarms. Some have called for help."""

    callers: tuple[str, ...] = ()
    acknowledgement: TextState | None = None

    def __init__(self) -> None:
        alarms = tuple(
            Alarm(cause=cause, text="a long account of what is wrong " * 3, remedy="and what to do " * 4, since_s=7.0)
            for cause in ("chain_broken", "team_split", "too_few_robots")
        )
        alarmed = structs.replace(SAID[0], body=AlarmReport(epoch=1, alarms=alarms))
        super().__init__(CREW, (*map(in_trouble, SAID), alarmed))

    def greeting(self) -> list[ConsoleFrame]:
        mission, _, *contacts = super().greeting()
        calls = tuple(
            TextLine(
                id=name,
                sender=name,
                channel="mayday",
                text="I need help. " * 20,
                at_s=20.0,
                state="received",
                agents=(name,),
                acknowledgement=self.acknowledgement,
            )
            for name in self.callers
        )
        texts = (
            TextLine(id=str(n), sender="anna", channel="text", text="Here.", at_s=21.0, state="received")
            for n in range(20)
        )
        talk = TextsFrame(lines=(*calls, *texts)), CapacityFrame(capacity=None, voice_refusal="")
        return [mission, MapFrame(map=describe_map(tower())), *contacts, *talk]


def test_the_map_keeps_half_of_the_screen_and_a_mayday_stays_in_full_view(page: Page, tmp_path: Path) -> None:
    team = Troubled()
    with serving(team, tmp_path / "address") as door:
        for case in ((), None), (("anna",), None), (("anna", "ben"), None), (("anna", "ben"), "delivered"):
            team.callers, team.acknowledgement = case
            page.goto(door.address)
            expect(page.locator("#alarms li")).to_have_count(3 + len(team.callers))
            expect(page.locator("#callers b")).to_have_text([f"{name}: {WHERE}" for name in team.callers])
            expect(page.locator("#pinned span")).to_have_text(["I need help. " * 20] * len(team.callers))
            for width, height in SCREENS:
                page.set_viewport_size({"width": width, "height": height})
                seen = page.evaluate(MEASURE)
                assert seen["share"] >= 0.5 and not seen["hidden"] and not seen["overflows"], (case, width, seen)
                assert seen["texts"] >= (1 if team.callers else 4), (case, width, seen)
            if team.callers:
                edge = page.evaluate("() => getComputedStyle(document.getElementById('mayday'), '::after').position")
                assert (edge == "fixed") is (team.acknowledgement is None)
