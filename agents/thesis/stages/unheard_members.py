"""Finds where the members may be that a retreating robot does not hear (:mod:`agents.thesis.stages.retreat`).

An unheard member may be anywhere between its last known position and the end of the motion. The reason is that a leader
releases more and more stages while a robot holds up the others. A member that has announced its retreat may be anywhere
on its path back. Any other unheard member may have begun to retreat since it was last heard, and may not hear this
robot either. A fixed rule keeps two such robots from meeting: the robot whose name sorts later keeps clear of the other
robot's whole path back.

Once those members have a leader again, the leader keeps them clear of this robot
(:mod:`agents.thesis.stages.lost_robots`).
"""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from typing import Final

import shapely

from agents.belief.team.motion_message import end_stage
from protocol.messages import MemberWay, OrderedMotion, Point

APART: Final = 1.01
"""Least distance between robots that do not hear each other, in disc diameters. The value exceeds 1 because planners
approximate circles by polygons. At exactly 1, no path could be planned for the other robot."""


class UnheardMembers:
    """Tells a retreating robot where the teammates may be that it does not hear.

    Args:
        name: the name of the retreating robot.
        motion: the motion that the robot follows. The leader releases no later motion without this robot's acceptance.
        finished: member → the number of stages that the member is known to have finished.
        behind: member → the past path in the member's last report, the latest position first.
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
        """Whether the robot can drive back through a stage, wherever an unheard member may be.

        Args:
            member: the unheard member.
            stage: number of the stage, below 0 in earlier plans.
            piece: the robot's path through that stage, from its position on.
            turned: the stage that the member announced when it began to retreat; None if no announcement was heard.

        Complexity: O(m n) for paths of m and n waypoints at the first call for a stage, then O(1).
        """
        key = member, stage, turned
        if key not in self._answers:
            self._answers[key] = self._is_clear(piece, self._ways[member], self._places(member, turned))
        return self._answers[key]

    def others_leave_room(self, stage: int, piece: Sequence[Point]) -> bool:
        """Like :meth:`leave_room`, for all unscheduled members. Only the paths of earlier plans need this check."""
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
