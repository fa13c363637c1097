"""A mission for the console's page, its picture, and consoles that fail."""

from __future__ import annotations

from playwright.sync_api import Page

from agents.reporting.map_report import describe_map
from launcher.watch.console.frames import (
    AnswerFrame,
    Ask,
    ConsoleFrame,
    MapFrame,
    MessagesFrame,
    MissionFrame,
    PastFrame,
    Play,
    describe_mission,
)
from launcher.watch.console.source import Reply
from planning.environment import Environment
from protocol.messages import Alarm, AlarmReport, ChainLink, ChainReport, Envelope
from tests.launcher.watch.console.page.conftest import contacts_of
from tests.missions import make_mission

HALL = Environment([(0, 0), (5, 0), (5, 3), (5.4, 3), (5.4, 0), (10, 0), (10, 6), (0, 6)], name="hall")
MISSION = make_mission((1.0, 1.0), (8.5, 1.0), [(2.0, 1.0), (2.0, 2.0)], motion="steering")
"""The agent is behind a wall."""


def picture(page: Page) -> str:
    """What is drawn of the team."""
    return page.locator("#team").evaluate("canvas => canvas.toDataURL()")


def picture_at_rest(page: Page) -> str:
    """The same when all signs have come to where they are."""
    before = ""
    while before != (now := picture(page)):
        before = now
        page.wait_for_timeout(300)
    return now


class Broken:
    """A running team whose chain has broken after twelve seconds, and holds no more."""

    def at(self, time_s: int) -> MessagesFrame:
        broken_s = max(0, time_s - 12)
        link = ChainLink(ends=("base", "agent"), sees=not broken_s, since_s=broken_s or time_s)
        chain = ChainReport(
            epoch=1,
            leader="base",
            holds=not broken_s,
            since_s=link.since_s,
            links=(link,),
            last_place=(8.5, 1.0),
            text="",
        )
        alarm = Alarm(
            cause="chain_broken", text=f"broken for {broken_s} s <b>here</b>", remedy="wait", since_s=broken_s
        )
        said = (chain, AlarmReport(epoch=1, alarms=(alarm,) if broken_s else ()))
        return MessagesFrame(
            time_s=time_s,
            messages=tuple(
                Envelope(sender="base", incarnation=0, sequence=2 * time_s + i, sent_at_s=time_s, body=body)
                for i, body in enumerate(said)
            ),
        )

    def greeting(self) -> list[ConsoleFrame]:
        return [
            MissionFrame(mission=describe_mission(MISSION), source="live", orders=("order",)),
            MapFrame(map=describe_map(HALL)),
            *contacts_of(MISSION, *map(self.at, range(21))),
            PastFrame(frames=tuple(self.at(time_s) for time_s in range(20))),
            self.at(20),
        ]

    def look(self) -> list[ConsoleFrame]:
        return [self.at(20)]

    def ask(self, ask: Ask, reply: Reply) -> None:
        raise AssertionError(ask, reply)

    def play(self, wish: Play) -> None:
        raise AssertionError(wish)

    def close(self) -> None:
        """Do nothing."""


class Killable(Broken):
    """A running team that takes faults, and notes what it is asked."""

    def __init__(self) -> None:
        self.asked: list[Ask] = []

    def greeting(self) -> list[ConsoleFrame]:
        mission = MissionFrame(mission=describe_mission(MISSION), source="live", orders=("order", "fault"))
        return [mission, *super().greeting()[1:]]

    def ask(self, ask: Ask, reply: Reply) -> None:
        self.asked.append(ask)
        reply(AnswerFrame(id=ask.id, accepted=True, text="done"))
