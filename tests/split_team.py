"""A team with scanners in a winding corridor. Its second relay dies, which leaves the base station without a leader."""

from __future__ import annotations

from dataclasses import dataclass, field
from functools import cache

from agents.core.records import AnyRecord
from agents.peer.composition import Casting
from launcher.describe.scenario_file.fault_timetable import Kill, Timetable
from launcher.simulate.virtual_team.simulation import SimulatedTeam
from planning.environment import Environment
from planning.radio.radio_model import RadioModel
from protocol.buses.bus import BusEvent, Received
from tests.missions import make_mission

WINDING = Environment(
    [(0, 0), (10, 0), (10, 7), (17, 7), (17, 0), (20, 0), (20, 10), (7, 10), (7, 3), (3, 3), (3, 10), (0, 10)],
    name="winding",
)
STARTS = [(1.5, 1.5), (8.5, 1.5), (8.5, 8.5), (18.5, 8.5), (18.5, 5.0), (17.8, 6.0)]
MISSION = make_mission(
    (1.5, 9.0), (18.5, 2.0), STARTS, robot_speed_m_s=1.0, scanner=True, radio=RadioModel(model="sight"), seed=1
)
DIES_S = 6.0
ENDS_S = 22.0
BASE_SIDE = ("base", "robot1")


@dataclass
class SplitMission:
    """What the peers recorded, and what a program got that hears both sides; each with its mission time."""

    records: list[tuple[float, str, AnyRecord]] = field(default_factory=list)
    events: list[tuple[float, BusEvent]] = field(default_factory=list)

    def events_at_base(self) -> list[tuple[float, BusEvent]]:
        """What a program at the base station gets until the gap is closed."""
        return [(at_s, event) for at_s, event in self.events if at_s < DIES_S or not _is_from_beyond(event)]


def _is_from_beyond(event: BusEvent) -> bool:
    return isinstance(event, Received) and event.key.split("/")[2] not in BASE_SIDE


@cache
def split_mission() -> SplitMission:
    """Simulated once for all tests of a process."""
    run = SplitMission()
    faults = Timetable(faults=(Kill(who="robot2", at_s=DIES_S),))
    team = SimulatedTeam(MISSION, Casting(MISSION, WINDING), lambda *record: run.records.append(record), faults=faults)
    team.network.attach("visitor", lambda event: run.events.append((team.time.now_s, event)), operator=True)
    team.time.run_until(ENDS_S)
    return run
