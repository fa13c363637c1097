"""Where members of a plan may be that a robot does not hear while it goes back (:mod:`agents.thesis.stages.retreat`).

They may be anywhere between where they were last known to be and the end of the motion: a leader releases the more, the
longer somebody holds up the others. Who has turned may be anywhere on its way back. Who has not been heard to turn may
have done so since, too, and may not hear this robot either. So that they do not meet there, it is settled who gives
way: the one whose name comes later keeps clear of all the way back of the other.

Once a leader leads them again, it keeps them clear of this robot (:mod:`agents.thesis.stages.lost_robots`).
"""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from typing import Final

import shapely

from agents.team.motion_message import end_stage
from protocol.messages import MemberWay, OrderedMotion, Point

APART: Final = 1.01
"""How far robots that do not hear each other are to be apart, at least, in disc diameters. Without the excess over 1
the other one could not leave: planners take polygons for circles."""


class UnheardMembers:
    """Tells a retreating robot where the teammates may be that it does not hear.

    Args:
        name: of the robot that goes back.
        motion: which it follows. Its leader releases nothing of a later one that this robot has not accepted.
        finished: member → stages that it has finished, as far as is known.
        behind: member → the way that it came, as it said last, the latest place first.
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
            member: the other one.
            stage: number of the stage, below 0 in earlier plans.
            piece: the robot's way through it, from where it is.
            turned: the stage that the member has announced if it was heard to turn back.

        Complexity: O(m n) for ways of m and n waypoints at the first call for a stage, then O(1).
        """
        key = member, stage, turned
        if key not in self._answers:
            self._answers[key] = self._is_clear(piece, self._ways[member], self._places(member, turned))
        return self._answers[key]

    def others_leave_room(self, stage: int, piece: Sequence[Point]) -> bool:
        """The same for all who took no part in the motion. In its stages it keeps clear of them."""
        key = "", stage, None
        if key not in self._answers:
            others = (way for way in self._motion.ways if not way.scheduled)
            self._answers[key] = all(self._is_clear(piece, way, way.waypoints) for way in others)
        return self._answers[key]

    def _is_clear(self, piece: Sequence[Point], way: MemberWay, places: Sequence[Point]) -> bool:
        apart_m = APART * (self._ways[self._name].radius_m + way.radius_m)
        return bool(_line(piece).distance(_line(places)) >= apart_m)

    def _places(self, member: str, turned: int | None) -> tuple[Point, ...]:
        """The way on which a member may be."""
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
