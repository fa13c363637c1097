"""The page tells of a gap as an operator at the base station sees it, in the words of the terminal."""

from __future__ import annotations

import re
from pathlib import Path

import msgspec
import pytest
from playwright.sync_api import Page, expect

from agents.reporting.map_report import describe_map
from launcher.watch.console.contact_log import ContactLog
from launcher.watch.console.feed import Feed
from launcher.watch.console.frames import ConsoleFrame, MapFrame, MessagesFrame, MissionFrame, describe_mission
from protocol.buses.bus import BusEvent
from tests.agents.reporting.reported_cases import WORDS
from tests.launcher.watch.console.page.conftest import serving
from tests.launcher.watch.console.page.shown_mission import Broken
from tests.split_team import DIES_S, MISSION, WINDING, split_mission

pytestmark = [pytest.mark.timeout(240), pytest.mark.long]


class Replay(Broken):
    """Gives a page what was heard until a time that the test sets, and then holds that moment."""

    def __init__(self, events: list[tuple[float, BusEvent]], until_s: float) -> None:
        super().__init__()
        self.until_s = until_s
        self._events = events
        self._now_s = events[0][0]
        self._feed = Feed([entry.name for entry in MISSION.roster])
        self._contacts = ContactLog(MISSION)

    def greeting(self) -> list[ConsoleFrame]:
        mission = MissionFrame(mission=describe_mission(MISSION), source="simulation", orders=())
        so_far = MessagesFrame(time_s=self._now_s, messages=tuple(self._feed.latest.values()))
        return [mission, MapFrame(map=describe_map(WINDING)), *self._contacts.frames, so_far]

    def look(self) -> list[ConsoleFrame]:
        before_s = self._now_s
        self._now_s = min(self._now_s + 0.5, self.until_s)
        for at_s, event in self._events:
            if before_s < at_s <= self._now_s:
                self._feed.hear(event)
        said = self._feed.take()
        return [*self._contacts.add(self._now_s, said, self._feed.up), MessagesFrame(time_s=self._now_s, messages=said)]


def test_the_base_station_s_console_names_the_dead_relay_its_closers_and_who_acts(page: Page, tmp_path: Path) -> None:
    team = Replay(split_mission().events_at_base(), DIES_S - 0.5)
    with serving(team, tmp_path / "address") as door:
        page.goto(door.address)
        expect(page.locator("[data-fact$=without] span")).to_contain_text("robot1, robot2 and robot3")
        team.until_s = DIES_S + 4.5
        expect(page.locator("#alarms")).to_contain_text(re.compile("Robot2 has failed.*the team has split"))
        expect(page.locator("#detail")).to_contain_text(re.compile("robot2 is silent; robot[3-6]"))  # beyond the gap
        expect(page.locator("#detail")).to_contain_text("should be closing the gap from the other side")
        expect(page.locator("[data-fact=Leader] span")).to_have_text("base acts")
        expect(page.locator("#peers .silent")).to_contain_text("robot2silentlast heard at 8.")
        expect(page.locator("#peers span", has_text="beyond the gap")).to_have_count(4)
        expect(page.locator("#alarms li")).to_have_count(1)
        words = page.evaluate(
            "async (gaps) => gaps.map((await import(new URL('gap.js', document.baseURI).href)).describeGap)",
            [msgspec.to_builtins(gap) for gap, _ in WORDS],
        )
        assert words == [text for _, text in WORDS]
