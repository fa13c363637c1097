"""The rule on persons: no robot hits a person by driving or turning. A person may walk into a robot."""

from __future__ import annotations

from itertools import product
from typing import Final

from agents.core.briefing import Person
from agents.mission import Mission, brief
from agents.simulated.visit import is_there
from launcher.review.trace.shown_positions import tell_position
from launcher.review.trace.true_space import touch
from launcher.simulate.virtual_team import SimulatedTeam
from planning.building import Building
from planning.space import Space
from protocol.messages import Point
from tests.faults.invariants.body_rules import LOOK_S, ROUNDING_M, hulls_of
from tests.faults.invariants.violation import BrokenRule

NEARING_M_S: Final = 0.05
"""Speed of approach to a person below which a robot counts as standing."""


def is_inside(team: SimulatedTeam, person: Person) -> bool:
    """Whether a simulated person truly is in the building now."""
    return is_there(person, team.peers[person.name].place, team.time.now_s)


class PersonRules:
    """Compares the true outlines of all robots with the discs of all persons who are inside.

    Args:
        mission: the team's mission, which has the sizes of robots and persons.
        team: a team that has not started yet.
        building: the building, in which bodies are compared in space; None on a single floor.
    """

    def __init__(self, mission: Mission, team: SimulatedTeam, building: Building | None = None) -> None:
        self._space = Space.of(building)
        self._mission = mission
        self._team = team
        self._persons = brief(mission).team.persons
        self._touch_m = {
            (robot.name, person): mission.build_of(robot.name).robot_radius_m + traits.radius_m - ROUNDING_M
            for robot, (person, traits) in product(mission.robots, mission.person_traits.items())
        }
        self._hulls = hulls_of(mission)
        self._headings_rad: dict[str, float] = {}
        self._before: dict[str, Point] = {}
        """The positions of the robots, and of the persons inside, at the last check."""
        team.time.call_at(LOOK_S, self._look)

    def _look(self) -> None:
        mission = self._mission
        team = self._team
        space = self._space

        names = [
            *(robot.name for robot in mission.robots),
            *(name for name, person in self._persons.items() if is_inside(team, person)),
        ]
        before = self._before
        now = {name: team.peers[name].place for name in names}
        headings_rad = {robot: team.peers[robot].heading_rad for robot in self._hulls}

        for (robot, person), touch_m in self._touch_m.items():
            if person not in now or person not in before:
                continue
            if not touch(now[robot], now[person], touch_m, space.building):
                continue

            hull = self._hulls[robot]
            pairs = ((before, before), (now, before), (now, now))
            then_m, moved_m, now_m = hull.radius_m + hull.beyond_m(
                [space.offsets(robots[robot], persons[person]) for robots, persons in pairs],
                [self._headings_rad[robot], headings_rad[robot], headings_rad[robot]],
            )

            touched = then_m < touch_m and touch(before[robot], before[person], touch_m, space.building)
            nearing_m_s = (then_m - moved_m) / LOOK_S
            if now_m < touch_m and not touched and nearing_m_s > NEARING_M_S:
                where = tell_position(now[robot], space, 2, "")
                text = f"{robot} hit {person} at {where} with {nearing_m_s:.2f} m/s"
                raise BrokenRule("no robot drives into a person", text)

        self._before = now
        self._headings_rad = headings_rad
        team.time.call_at(team.time.now_s + LOOK_S, self._look)
