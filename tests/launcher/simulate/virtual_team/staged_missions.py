"""Missions of a team that drives in stages."""

from __future__ import annotations

from functools import cache
from itertools import combinations

import numpy as np
from msgspec import structs

import maps
from agents.core.records import AnyRecord, LogLine
from agents.mission import Mission, Wandering
from agents.peer.composition import Casting
from launcher.describe.scenario_file.fault_timetable import Fault, Timetable
from launcher.review.judging.report import Metrics, measure
from launcher.review.trace.mission_trace import MissionTrace
from launcher.simulate.virtual_team import SimulatedTeam
from planning.environment import Environment
from tests.launcher.simulate.virtual_team.corner_missions import team

STARTS = [(1.0, 10.0), (1.5, 10.0), (2.0, 10.0), (2.5, 10.0)]


@cache
def office() -> Environment:
    return Environment.load(maps.path("office"))


def mission(seed: int) -> Mission:
    walk = Wandering(start_after_s=1.0, around_corner_share=1.0)
    wandering = team(walk, (1.5, 11.0), (4.5, 10.5), STARTS, seed)
    return structs.replace(wandering, robot_speed_m_s=1.4, agent_speed_m_s=0.9, motion="stages")


class Stage:
    """A simulation that is looked at in between."""

    def __init__(self, seed: int, *faults: Fault, loss: float = 0.0, **settings: object) -> None:
        self.mission = structs.replace(mission(seed), **settings)
        self.records: list[tuple[float, str, AnyRecord]] = []
        self.casting = Casting(self.mission, office())
        self.team = SimulatedTeam(
            self.mission,
            self.casting,
            lambda time_s, peer, record: self.records.append((time_s, peer, record)),
            faults=Timetable(faults=faults),
            loss=loss,
        )
        self.nearest_m = np.inf

    def run(self, until_s: float) -> None:
        robots = [entry.name for entry in self.mission.robots]
        time = self.team.time
        while time.now_s < until_s:
            time.run_until(min(time.now_s + 0.02, until_s))
            places = [self.team.peers[name].place for name in robots]
            gaps = [np.hypot(*np.subtract(one, other)) for one, other in combinations(places, 2)]
            self.nearest_m = min(self.nearest_m, *gaps)

    def trace(self) -> MissionTrace:
        return MissionTrace.of(self.records, self.mission, self.team.time.now_s)

    def measure(self) -> Metrics:
        return measure(self.trace(), office())

    def warnings(self) -> list[str]:
        return [record.text for _, _, record in self.records if isinstance(record, LogLine) and record.level != "info"]
