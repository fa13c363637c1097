"""Every person of a crew has the right of way: a robot takes only as much of a step as each of them leaves it."""

from __future__ import annotations

from collections.abc import Mapping

from agents.crew.attendance import Attendance
from agents.driving.path_follower import Leg
from agents.driving.right_of_way import RightOfWay
from protocol.messages import Point


class CrewRightOfWay:
    """The methods are those of :class:`~agents.driving.agent_source.GivesWay`.

    Args:
        ways: person → their right of way.
        attendance: says who may be near.
    """

    def __init__(self, ways: Mapping[str, RightOfWay], attendance: Attendance) -> None:
        self._ways, self._attendance = ways, attendance
        self._near: list[RightOfWay] = []
        """Those of the persons who counted at the last step."""

    @property
    def waits(self) -> bool:
        """Whether any person has just kept the robot from moving."""
        return any(way.waits for way in self._near)

    def grant(self, leg: Leg, position: Point, longest_s: float, now_s: float) -> Leg:
        """Each person shortens what the one before has left. A shorter step is never less safe for those before."""
        self._near = []
        for person, way in self._ways.items():
            if self._attendance.may_be_near(person, now_s):
                self._near.append(way)
                leg = way.grant(leg, position, longest_s, now_s)
            else:
                way.waive(leg, now_s)
        return leg

    def sees(self, now_s: float) -> bool:
        """Whether this robot has just ranged anybody."""
        return any(way.sees(now_s) for way in self._near)

    def leads_away(self, leg: Leg, position: Point, now_s: float) -> bool:
        """Whether a leg leads away from anybody whom the robot has just lost."""
        verdicts = [way.leads_away(leg, position, now_s) for way in self._near]  # each notes what the robot sees
        return any(verdicts)

    def is_stuck(self, position: Point, now_s: float, *, stands: bool, patient: bool = False) -> bool:
        """Whether the robot and anybody have been in each other's way for too long."""
        verdicts = [way.is_stuck(position, now_s, stands=stands, patient=patient) for way in self._near]
        return any(verdicts)
