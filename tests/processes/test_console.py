"""The console on another machine than the launcher's: it has a copy of the mission, and keys of its own."""

from __future__ import annotations

import shutil
import time
from collections.abc import Callable, Iterator
from pathlib import Path

import pytest
from msgspec import structs

from agents.mission import write_mission
from agents.peer.team_identity import identity_of
from launcher.watch.console.frames import (
    AnswerFrame,
    Ask,
    ConsoleFrame,
    MapFrame,
    MessagesFrame,
    MissionFrame,
    PeersFrame,
)
from launcher.watch.console.live_team import LiveTeam, Operator, join_from_elsewhere
from protocol.buses.bus import Received, Refused
from protocol.buses.inbox import Inbox
from protocol.buses.zenoh_bus import ZenohBus
from protocol.buses.zenoh_settings import free_endpoints
from protocol.credentials.key_folder import KeyFolder
from protocol.keys import Address
from protocol.messages import (
    AnyBody,
    Envelope,
    Heartbeat,
    Instruction,
    MapReport,
    OperatorOrder,
    OrderReply,
    decode,
    encode,
    kind_of,
)
from tests.missions import make_mission

pytestmark = pytest.mark.processes

PATIENCE_S = 45.0
MAP = MapReport(name="room", outer=((0.0, 0.0), (4.0, 0.0), (4.0, 3.0)))


class Base:
    """A base station that leads, and refuses whatever is asked."""

    def __init__(self, folder: Path) -> None:
        (endpoint,) = free_endpoints(1)
        mission = make_mission((1.0, 1.0), (2.0, 1.0), [], epoch_unix_s=time.time(), keys=str(folder / "keys"))
        roster = tuple(structs.replace(entry, endpoint=endpoint) for entry in mission.roster)
        mission = structs.replace(mission, roster=roster)
        write_mission(folder / "mission.json", mission)
        self._inbox: Inbox[None] = Inbox()
        self._team = mission.team
        self._sequence = 0
        identity = identity_of(mission, "base", time.time)
        self.bus = ZenohBus.open(mission.team, "base", endpoint, [endpoint], self._inbox.put, identity=identity)
        self.say(MAP)

    def say(self, body: AnyBody) -> None:
        self._sequence += 1
        envelope = Envelope(sender="base", incarnation=0, sequence=self._sequence, sent_at_s=time.time(), body=body)
        self.bus.publish(Address(self._team, "base", kind_of(body)).key, encode(envelope))

    def answer(self) -> None:
        for event in self._inbox.wait(0.0):
            assert not isinstance(event, Refused)
            if isinstance(event, Received) and isinstance(order := decode(event.payload).body, OperatorOrder):
                self.say(OrderReply(correlation=order.correlation, accepted=False, reason="not today"))


@pytest.fixture
def base(tmp_path: Path) -> Iterator[Base]:
    keys = KeyFolder(tmp_path / "keys")
    keys.create()
    for name in ("base", "ada"):
        keys.add(name)
    base = Base(tmp_path)
    yield base
    base.bus.close()


def test_an_operator_elsewhere_sees_the_map_that_was_said_before_and_is_answered(base: Base, tmp_path: Path) -> None:
    elsewhere = tmp_path / "elsewhere"
    elsewhere.mkdir()
    for file in ("mission.json", "keys/authority.crt", "keys/ada.crt", "keys/ada.key"):
        shutil.copy(tmp_path / file, elsewhere)
    team = join_from_elsewhere(elsewhere / "mission.json", Operator("ada", elsewhere))
    assert team.has_keys
    seen: list[ConsoleFrame] = []
    answers: list[AnswerFrame] = []

    def look_until(holds: Callable[[], object]) -> None:
        until_s = time.monotonic() + PATIENCE_S
        while not holds():
            assert time.monotonic() < until_s, seen
            base.say(Heartbeat(role="base_station", mode="holding"))
            base.answer()
            seen.extend(team.look())
            time.sleep(0.02)

    try:
        look_until(lambda: MapFrame(map=MAP) in seen and PeersFrame(up=("base",)) in seen)
        look_until(lambda: any(isinstance(frame, MessagesFrame) for frame in seen))
        team.ask(Ask(id=3, order=Instruction(what="hold")), answers.append)
        look_until(lambda: answers)
        assert answers == [AnswerFrame(id=3, accepted=False, text="not today", order=answers[0].order)]
        check_greeting(team)
    finally:
        team.close()


def check_greeting(team: LiveTeam) -> None:
    mission, told, *_ = team.greeting()
    assert isinstance(mission, MissionFrame)
    assert mission.orders == ("order", "goal")  # faults are for the launcher's machine
    assert "keys" not in mission.mission
    assert told == MapFrame(map=MAP)
