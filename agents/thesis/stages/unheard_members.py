"""Finds where the members may be that a retreating robot does not hear (:mod:`agents.thesis.stages.retreat`).

An unheard member may be anywhere between its last known position and the end of the motion, because a leader releases
more stages the longer a robot holds up the others. A member that has turned may be anywhere on its path back. A member
that was not heard to turn may have turned since, and may not hear this robot either. A fixed rule keeps the two from
meeting: the robot whose name sorts later keeps clear of the other's whole path back.

Once a leader leads those members again, it keeps them clear of this robot (:mod:`agents.thesis.stages.lost_robots`).
"""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from typing import Final

import shapely

from agents.team.motion_message import end_stage
from protocol.messages import MemberWay, OrderedMotion, Point

APART: Final = 1.01
"""Least distance between robots that do not hear each other, in disc diameters. Without the excess over 1 the other
robot could not leave, because planners approximate circles by polygons."""


class UnheardMembers:
    """Tells a retreating robot where the teammates may be that it does not hear.

    Args:
        name: the name of the retreating robot.
        motion: the motion that it follows. The leader releases no later motion that this robot has not accepted.
        finished: member → the number of stages that it is known to have finished.
        behind: member → its past path from its last report, the latest position first.
    """

    def __init__(
        self,
        name: str,
        motion: OrderedMotion,
        finished: Mapping[str, int],
        behind: Callable[[str], Sequence[Point]],
    ) -> None:
        self._name = name
        self._motion = motion
        self._finished = finished
        self._behind = behind
        self._ways = {way.member: way for way in motion.ways}
        self._answers: dict[tuple[str, int, int | None], bool] = {}

    def leave_room(self, member: str, stage: int, piece: Sequence[Point], turned: int | None) -> bool:
        """Whether the robot can drive back through a stage wherever a member is that it does not hear.

        Args:
            member: the unheard member.
            stage: number of the stage, below 0 in earlier plans.
            piece: the robot's path through that stage, from its position on.
            turned: the stage that the member has announced if it was heard to turn back.

        Complexity: O(m n) for paths of m and n waypoints at the first call for a stage, then O(1).
        """
        key = member, stage, turned
        if key not in self._answers:
            self._answers[key] = self._is_clear(piece, self._ways[member], self._places(member, turned))
        return self._answers[key]

    def others_leave_room(self, stage: int, piece: Sequence[Point]) -> bool:
        """Like :meth:`leave_room`, for all unscheduled members. The motion's own stages already keep clear of them."""
        key = "", stage, None
        if key not in self._answers:
            others = (way for way in self._motion.ways if not way.scheduled)
            self._answers[key] = all(self._is_clear(piece, way, way.waypoints) for way in others)
        return self._answers[key]

    def _is_clear(self, piece: Sequence[Point], way: MemberWay, places: Sequence[Point]) -> bool:
        apart_m = APART * (self._ways[self._name].radius_m + way.radius_m)
        return bool(_line(piece).distance(_line(places)) >= apart_m)

    def _places(self, member: str, turned: int | None) -> tuple[Point, ...]:
        """The path on which a member may be."""
        way = self._ways[member]
        first = self._motion.first_stage
        end = end_stage(self._motion)
        if turned is None:
            begin = min(max(self._finished.get(member, 0), first), end)
            last = end
        else:
            begin = first
            last = min(max(turned, first), end)
        if self._name < member and (turned is None or turned >= first):
            return way.waypoints[way.stages[begin - first] : way.stages[last - first] + 1]
        return (*reversed(self._behind(member)), *way.waypoints[: way.stages[last - first] + 1])


def _line(places: Sequence[Point]) -> shapely.LineString:
    return shapely.LineString([places[0], *places])
