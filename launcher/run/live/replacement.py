"""Starts a peer that is gone, either with the same body or with a new body that takes over the peer's name.

Votes count by name, so a replacement changes no majority. The replacement is the next incarnation of the peer. It waits
like every voter that restarts, and keeps the promises that the peer has made before.
"""

from __future__ import annotations

from collections.abc import Callable
from typing import Final

from agents.mission import Mission
from launcher.describe.scenario_file.ground import Ground
from launcher.describe.scenario_file.scenario import ScenarioFault
from launcher.describe.scenario_file.zone_checks import object_to_start
from launcher.run.live.supervisor import PeerProcesses
from launcher.wording import named_persons, text_of
from planning.space import Space
from protocol.messages import Point

CLEAR_M: Final = 1.0
"""Least distance from a new body to the discs of other bodies. A driving robot stops only once it has heard of the new
body."""

AT: Final = "--at"


class Replacements:
    """Starts peers that have no process.

    Args:
        mission: the team's mission.
        ground: the team's map.
        processes: controls the peers' processes.
        find: returns the position of a peer's body.
    """

    def __init__(
        self, mission: Mission, ground: Ground, processes: PeerProcesses, find: Callable[[str], Point | None]
    ) -> None:
        self._mission = mission
        self._ground = ground
        self._processes = processes
        self._find = find

    def start(self, name: str, at: Point | None) -> str:
        """Start a peer. Return the reason why that is impossible, or an empty string.

        Args:
            name: the peer's name on the roster.
            at: the position of its body, in metres; None: where the last process left it.
        """
        try:
            if at is not None:
                self._check_place(name, at)
        except ScenarioFault as problem:
            return str(problem)
        return "" if self._processes.start(name, at) else f"{name} is already running"

    def _check_place(self, name: str, at: Point) -> None:
        mission = self._mission
        building = self._ground.environment.building
        given = f"{AT} {text_of(at, building)}"
        distance_m = Space.of(building).distance_m
        if name not in {robot.name for robot in mission.robots}:
            raise ScenarioFault(f"{given} is for robots, and {name} is not a robot; leave it out")

        radii_m = {person: traits.radius_m for person, traits in mission.person_traits.items()}
        radii_m |= {robot.name: mission.build_of(robot.name).clear_radius_m for robot in mission.robots}
        base = mission.base_station.start
        self._ground.check_walk("robots.radius_m", {AT: at}, radii_m[name], base, "base.position", mission.door_radii)
        if objection := object_to_start(mission, self._ground.environment, at, radii_m[name]):
            raise ScenarioFault(f"{given} {objection}; choose another position")

        for entry in (*mission.persons, *mission.robots):
            place = self._find(entry.name) or entry.start
            least_m = radii_m[name] + radii_m[entry.name] + CLEAR_M
            if entry.name != name and distance_m(at, place) < least_m:
                which = "every" if named_persons(mission.person_traits) else "the"
                raise ScenarioFault(
                    f"{given} is {distance_m(at, place):.2f} m from {entry.name}, which may be driving; "
                    f"keep {least_m:.2f} m away from every robot and {which} person"
                )
