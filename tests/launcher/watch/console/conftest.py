from __future__ import annotations

from dataclasses import dataclass, field

import pytest

from agents.core.records import AnyRecord
from agents.mission import Mission, Remark, Scripted
from agents.peer.composition import Casting
from launcher.describe.scenario_file.fault_timetable import Kill, Timetable
from launcher.simulate.virtual_team.simulation import SimulatedTeam
from launcher.watch.console.feed import KINDS, Feed
from planning.environment import Environment
from protocol.buses.bus import BusEvent
from protocol.messages import Envelope
from tests.missions import make_mission

ROOM = Environment([(0, 0), (6, 0), (6, 4), (0, 4)], name="room")


@dataclass
class Overheard:
    """A mission of eight seconds: what its peers recorded, and what somebody heard who listened."""

    mission: Mission
    feed: Feed
    records: list[tuple[float, str, AnyRecord]] = field(default_factory=list)
    heard: list[Envelope] = field(default_factory=list)

    def hear(self, event: BusEvent) -> None:
        if (envelope := self.feed.hear(event)) is not None:
            self.heard.append(envelope)


@pytest.fixture(scope="package", params=["steering", "stages"])
def overheard(request: pytest.FixtureRequest) -> Overheard:
    """The agent walks through a room; robot1 is killed for good at 5 s."""
    mission = make_mission(
        (1.0, 1.0),
        (3.0, 2.0),
        [(2.0, 1.0)],
        epoch_unix_s=9e8,
        motion=request.param,
        behaviour=Scripted(goals=((5.0, 3.0),), start_after_s=0.5),
        says=(Remark(at_s=3.0, text="a <b>door</b>"),),
    )
    overheard = Overheard(mission, Feed([entry.name for entry in mission.roster]))
    team = SimulatedTeam(
        mission,
        Casting(mission, ROOM),
        lambda *record: overheard.records.append(record),
        faults=Timetable(faults=(Kill(at_s=5.0, who="robot1"),)),
    )
    team.network.attach("visitor", overheard.hear, operator=True, kinds=KINDS)
    team.time.run_until(8.0)
    return overheard
