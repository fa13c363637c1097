"""The rule that robots never overlap, whatever their orders are, and even if their peers have died.

Two robots are apart if at least one of the two footprints stays out of the other robot's enclosing disc. The discs
themselves may overlap. The reason is that a robot passes a silent teammate like any other obstacle in its scans.
"""

from __future__ import annotations

from typing import Final

from agents.mission import Mission
from agents.simulated.bodies.hull import Hull
from launcher.review.trace.true_space import touch
from launcher.simulate.virtual_team import SimulatedTeam
from planning.building import Building
from planning.space import Space
from protocol.messages import Point
from tests.faults.invariants.violation import BrokenRule

LOOK_S: Final = 0.1
"""Time between two checks of the bodies' positions. No collision is missed, because even robots that pass through one
another at 2.4 m/s overlap for longer than this."""

ROUNDING_M: Final = 1e-6


def hulls_of(mission: Mission) -> dict[str, Hull]:
    """The true shape of each robot."""
    builds = {robot.name: mission.build_of(robot.name) for robot in mission.robots}
    return {name: Hull(build.robot_radius_m, build.footprint) for name, build in builds.items()}


class BodyRules:
    """Compares the true position of each robot that has moved with those of all other robots.

    A check takes O(m n) if m of the n robots have moved.

    Args:
        mission: the team's mission, which has the robots' sizes.
        team: a team that has not started yet.
        building: the building, in which bodies are compared in space; None on a single floor.
    """

    def __init__(self, mission: Mission, team: SimulatedTeam, building: Building | None = None) -> None:
        self._team = team
        self._building = building
        self._robots = [team.peers[robot.name] for robot in mission.robots]
        self._hulls = hulls_of(mission)
        self._space = Space.of(building)
        self._places: dict[str, Point] = {}
        self._headings_rad: dict[str, float] = {}
        """The heading of each robot with a footprint at the last check."""
        team.time.call_at(LOOK_S, self._look)

    def _look(self) -> None:
        places = {peer.name: peer.place for peer in self._robots}
        headings_rad = {peer.name: peer.heading_rad for peer in self._robots if self._hulls[peer.name].footprint}
        turned = {name for name, heading_rad in headings_rad.items() if heading_rad != self._headings_rad.get(name)}
        before = self._places
        self._places = places
        self._headings_rad = headings_rad
        for name, place in places.items():
            if before.get(name) != place or name in turned:
                self._judge(name, place)
        self._team.time.call_at(self._team.time.now_s + LOOK_S, self._look)

    def _judge(self, name: str, place: Point) -> None:
        for other, where in self._places.items():
            touch_m = self._hulls[name].radius_m + self._hulls[other].radius_m - ROUNDING_M
            is_near = other != name and touch(place, where, touch_m, self._building)
            if is_near and self._enters(name, other) and self._enters(other, name):
                apart_m = self._space.from_above_m(place, where)
                text = f"{name} and {other} are {apart_m:.3f} m apart, centre to centre"
                raise BrokenRule("robots do not touch", text)

    def _enters(self, name: str, other: str) -> bool:
        """Whether the footprint of one robot reaches into the disc of another."""
        arm = self._space.offsets(self._places[name], self._places[other])
        beyond_m = self._hulls[name].beyond_m([arm], [self._team.peers[name].heading_rad])
        return bool(beyond_m[0] < self._hulls[other].radius_m - ROUNDING_M)
