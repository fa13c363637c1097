"""A stand-in for a running team, for the console's page."""

from __future__ import annotations

from agents.mission import Mission
from agents.reporting.map_report import describe_map
from launcher.watch.console.frames import (
    AnswerFrame,
    Ask,
    ConsoleFrame,
    MapFrame,
    MessagesFrame,
    MissionFrame,
    Play,
    describe_mission,
)
from launcher.watch.console.source import Reply
from launcher.watch.console.worded_estimates import worded
from planning.environment import Environment
from protocol.messages import Envelope
from tests.launcher.watch.console.page.conftest import contacts_of

ROOM = Environment([(0, 0), (12, 0), (12, 8), (0, 8)], name="room")


class Repeating:
    """A running team that says the same again and again, and accepts all that is asked."""

    def __init__(self, mission: Mission, said: tuple[Envelope, ...]) -> None:
        self.asked: list[Ask] = []
        self._mission = mission
        self._said = said

    def greeting(self) -> list[ConsoleFrame]:
        mission = MissionFrame(mission=describe_mission(self._mission), source="live", orders=("order", "goal"))
        return [mission, MapFrame(map=describe_map(ROOM)), *contacts_of(self._mission, *self.look())]

    def look(self) -> list[MessagesFrame]:
        return [MessagesFrame(time_s=20.0, messages=tuple(map(worded, self._said)))]

    def ask(self, ask: Ask, reply: Reply) -> None:
        self.asked.append(ask)
        reply(AnswerFrame(id=ask.id, accepted=True, text=f"request {len(self.asked)}"))

    def play(self, wish: Play) -> None:
        pass

    def close(self) -> None:
        pass
