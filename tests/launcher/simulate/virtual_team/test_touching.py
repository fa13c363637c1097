"""Robots that stand too near to each other or to a wall do not stop the team, in virtual time."""

from __future__ import annotations

import math
import re
from itertools import combinations

import numpy as np
import pytest

import maps
from agents.core.records import AnyRecord, LogLine
from agents.mission import Mission, Wandering
from agents.peer.composition import Casting
from agents.thesis.stages.robot import Robot
from launcher.describe.scenario_file.fault_timetable import Kill, Stuck, Timetable
from launcher.simulate.virtual_team import SimulatedTeam
from planning.environment import Environment
from protocol.messages import Point
from tests.further import further
from tests.missions import WHOLE_DEPLOYMENTS, make_mission

APART_M = 0.4
TOUCHING_M = 0.39
LOOK_S = 0.02
BASE = {"office": (1.5, 11.0), "maze": (2.0, 2.0)}
DEAD_END = Environment([(0, 0), (1.05, 0), (1.05, -4), (8, -4), (8, 4), (1.05, 4), (1.05, 0.45), (0, 0.45)])
"""A room with a corridor that ends after a metre, as wide as a robot."""

BOTH = pytest.mark.parametrize("motion", ["steering", "stages"])


class Watched:
    """A simulation that is looked at fifty times a second."""

    def __init__(self, environment: Environment, mission: Mission, faults: Timetable | None = None) -> None:
        self.records: list[tuple[float, str, AnyRecord]] = []
        casting = Casting(mission, environment)
        self.team = SimulatedTeam(mission, casting, lambda *record: self.records.append(record), faults=faults)
        self.names = [robot.name for robot in mission.robots]
        self.nearest_m: list[float] = []
        """Least distance of two robots at each look."""
        self.driven_m = dict.fromkeys(self.names, 0.0)

    def run(self, until_s: float) -> None:
        peers = self.team.peers
        time = self.team.time
        before = {name: peers[name].place for name in self.names}
        while time.now_s < until_s:
            time.run_until(time.now_s + LOOK_S)
            places = {name: peers[name].place for name in self.names}
            self.nearest_m.append(min(math.dist(*pair) for pair in combinations(places.values(), 2)))
            for name, place in places.items():
                self.driven_m[name] += math.dist(place, before[name])
            before = places

    def warnings(self) -> str:
        return "\n".join(record.text for _, _, record in self.records if isinstance(record, LogLine))


def _wandering(name: str, starts: list[Point], faults: Timetable | None = None, **settings: object) -> Watched:
    """A team that follows an agent through a packaged map."""
    x, y = BASE[name]
    walk = Wandering(start_after_s=1.0, around_corner_share=1.0)
    mission = make_mission((x, y), (x + 1.0, y + 0.5), starts, behaviour=walk, seed=3, agent_speed_m_s=0.9, **settings)
    return Watched(Environment.load(maps.path(name)), mission, faults)


def _resting(starts: list[Point], motion: str) -> Watched:
    """Inexact robots beside an agent that stands."""
    room = Environment([(0, 0), (10, 0), (10, 10), (7, 10), (7, 3), (0, 3)])
    errors_m = {"pose_error_m": 0.1, "tracking_error_m": 0.05}
    return Watched(room, make_mission((1.0, 1.5), (4.0, 1.5), starts, motion=motion, **errors_m))


@pytest.mark.long
@pytest.mark.parametrize("name", ["office", *further("maze")])
@BOTH
def test_two_that_touch_part_and_drive_on(name: str, motion: str) -> None:
    x, y = BASE[name]
    starts = [(x, y - 0.7), (x + TOUCHING_M, y - 0.7), (x + 1.2, y - 0.7)]
    watched = _wandering(name, starts, motion=motion, **WHOLE_DEPLOYMENTS)
    watched.run(12.0)
    nearest_m = np.array(watched.nearest_m)
    assert nearest_m.min() > TOUCHING_M - 1e-6
    parted = int(np.argmax(nearest_m >= APART_M))
    assert 0 < parted < 3.0 / LOOK_S
    assert nearest_m[parted:].min() > APART_M - 1e-6
    assert min(watched.driven_m.values()) > 1.0


@pytest.mark.long
@pytest.mark.further
@BOTH
def test_one_that_is_carried_to_another_parts_from_it(motion: str) -> None:
    watched = _wandering("office", [(1.0, 10.0), (1.5, 10.0), (2.0, 10.0)], motion=motion)
    watched.run(5.0)
    carried, other = (watched.team.peers[name] for name in ("robot1", "robot2"))
    x, y = other.place
    body = carried._body
    assert body is not None
    body._position = next(
        place
        for angle in np.linspace(0.0, 2.0 * np.pi, 16)
        if body._free is not None
        and body._free.contains([place := (x + TOUCHING_M * math.cos(angle), y + TOUCHING_M * math.sin(angle))])[0]
        and math.dist(place, watched.team.peers["robot3"].place) > APART_M
    )
    watched.nearest_m.clear()
    before = dict(watched.driven_m)
    watched.run(18.0)
    nearest_m = np.array(watched.nearest_m)
    assert nearest_m[round(4.0 / LOOK_S) :].min() > APART_M - 1e-6
    assert min(watched.driven_m[name] - before[name] for name in ("robot1", "robot2")) > 1.0


@BOTH
def test_one_that_is_too_near_to_a_wall_for_its_margin_leaves_it(motion: str) -> None:
    """It may be off its way by 0.15 m, so its way has to be 0.35 m from walls; it starts at 0.25 m."""
    watched = _resting([(2.0, 0.25), (3.0, 2.5)], motion)
    watched.run(3.0)
    assert watched.team.peers["robot1"].place[1] > 0.35 - 0.05


def test_one_that_cannot_get_back_to_its_way_parts_although_nobody_else_has_to_move() -> None:
    watched = _resting([(2.0, 1.0), (3.0, 2.5)], "stages")
    watched.run(7.0)  # until both stand
    one, other = (np.array(watched.team.peers[name].place) for name in ("robot1", "robot2"))
    behind = one + np.array([math.copysign(TOUCHING_M, one[0] - other[0]), 0.0])  # so that robot1 bars its way back
    watched.team.peers["robot2"]._body._position = tuple(behind.tolist())
    watched.run(12.0)
    assert re.search("off its path, and cannot drive back: .*: all robots hold", watched.warnings())
    assert watched.nearest_m[-1] > APART_M


@pytest.mark.long
def test_two_without_room_are_named_and_the_others_go_on() -> None:
    """Two touch at the end of a corridor, and a robot without a process bars it."""
    starts = [(0.2, 0.225), (0.59, 0.225), (0.99, 0.225), (3.0, 1.0), (3.0, 2.0)]
    walk = Wandering(start_after_s=1.0)
    mission = make_mission((2.0, 0.0), (4.0, 0.0), starts, behaviour=walk, seed=1, motion="stages")
    watched = Watched(DEAD_END, mission, Timetable(faults=(Kill(at_s=0.0, who="robot3"),)))
    watched.run(15.0)
    assert re.search(r"robot1 at [^;]+ is too close to another robot or a wall to move", watched.warnings())
    robots = [watched.team.peers[name].part(Robot) for name in watched.names]
    assert [robot and robot.state and robot.state.mode for robot in robots] == [
        "holding",
        "holding",
        None,
        "arrived",
        "arrived",
    ]


@pytest.mark.long
@BOTH
def test_one_that_touches_another_which_is_stuck_drives_on(motion: str) -> None:
    """The other has never left its start, where the first one finds it in its way."""
    x, y = BASE["office"]
    starts = [(x, y - 0.7), (x + TOUCHING_M, y - 0.7), (x + 1.2, y - 0.7)]
    watched = _wandering("office", starts, faults=Timetable(faults=(Stuck(at_s=0.0, who="robot2"),)), motion=motion)
    watched.run(12.0)
    assert watched.driven_m["robot2"] == 0.0
    assert min(watched.driven_m[name] for name in ("robot1", "robot3")) > 1.0
