"""The start state (*onset*) of a new plan: where the robots are, and which motion they still have to finish.

Unfinished motion exists only if the robots drive in *stages*: sections of a joint motion that the leader releases one
after the other. A *way* is the path of one member through the stages.
"""

from __future__ import annotations

import math
from collections.abc import Mapping
from dataclasses import dataclass, field

from msgspec import structs

from agents.belief.team.motion_message import end_stage
from agents.core.wording import describe_place
from protocol.messages import MemberWay, OrderedMotion, Point

SAME_PLACE_M = 1e-9
"""Greatest gap between the end of the unfinished stages and the start of the next motion."""


class Discontinuity(ValueError):
    """A motion does not begin where the previous one ends; the text names the member."""


@dataclass(frozen=True)
class Onset:
    """The state from which a new motion begins."""

    plan: int
    revision: int
    """The revision of the new motion."""
    first_stage: int
    """Number of the first stage of ``kept``, or of the new motion."""
    places: Mapping[str, Point]
    """The position of every *scheduled* member, which is a member that moves by the stages."""
    kept: OrderedMotion | None = None
    """The stages before the onset that the leader has released, but that some robot has not finished yet."""
    backlog_s: Mapping[str, float] = field(default_factory=dict)
    """Robot → the time that it needs, at full speed, for the kept stages that it has not finished."""

    def continued(self, motion: OrderedMotion) -> OrderedMotion:
        """The kept stages followed by ``motion``, which begins at ``places``. Plan and stage numbers are the onset's.

        A stage without motion separates the two parts. So two successive stages with motion always come from one plan.
        Unscheduled members and the certified lines of sight are those of ``motion``. A robot that joins the plan stands
        during the kept stages.

        Raises:
            Discontinuity: the motion begins elsewhere, or has other members.
        """
        ways = {way.member: way for way in motion.ways}
        for way in motion.ways:
            if not way.scheduled:
                continue
            if way.member not in self.places or math.dist(way.waypoints[0], self.places[way.member]) > SAME_PLACE_M:
                raise Discontinuity(
                    f"the motion starts {way.member} at {describe_place(way.waypoints[0])}, but the robot is elsewhere"
                )

        if self.kept is not None:
            before = {way.member: way for way in self.kept.ways if way.scheduled}
            stages = end_stage(self.kept) - self.kept.first_stage
            ways = {
                name: _join(before.get(name) or _standing(way, stages), way)
                if way.scheduled
                else _stretch(way, stages + 1)
                for name, way in ways.items()
            }

        return structs.replace(
            motion,
            plan=self.plan,
            revision=self.revision,
            first_stage=self.first_stage,
            released=self.first_stage - 1,
            ways=tuple(ways.values()),
        )


def _join(before: MemberWay, after: MemberWay) -> MemberWay:
    """Concatenate two ways of one member, with a stage without motion between them."""
    last = before.stages[-1]
    return structs.replace(
        after,
        waypoints=(*before.waypoints, *after.waypoints[1:]),
        stages=(*before.stages, *(last + mark for mark in after.stages)),
    )


def _standing(way: MemberWay, stages: int) -> MemberWay:
    """The way of a member that waits at the start of ``way`` for this number of stages."""
    return structs.replace(way, waypoints=way.waypoints[:1], stages=(0,) * (stages + 1))


def _stretch(way: MemberWay, stages: int) -> MemberWay:
    """An unscheduled member's way with ``stages`` more stages."""
    return structs.replace(way, stages=(*way.stages, *[way.stages[-1]] * stages))
