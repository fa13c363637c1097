"""Leads a robot back to its path after it has left the path, provided that the move is certified.

Somebody may push a robot aside, or carry it off. The plan's certificate does not cover the robot's new position. So the
robot leaves its reported progress unchanged, and asks its judge about the straight line back to its path. If the line
is certified, the robot drives along it. Meanwhile the other robots go on as far as this robot's progress allows. The
judge assumes that each other robot may be anywhere on a stretch of its path. The stretch begins at the stage that the
other robot is known to have reached, and ends where it has to wait for this robot.

Without a certificate the robot holds, and asks again a moment later.
"""

from __future__ import annotations

import math
from collections.abc import Iterable, Mapping
from itertools import pairwise
from typing import Final

from agents.belief.team.motion_message import piece
from agents.core.role import Compute, JobDone
from agents.hardware.path_follower import STANDING, Leg, distance_off, straight_to
from agents.thesis.stages.certificate_judge import Judge
from agents.thesis.stages.tolerance import BodyTolerance
from protocol.messages import MemberWay, OrderedMotion, Point, Progress

WAY_BACK: Final = "way back"
"""Name of the job that judges the path back."""

AGAIN_S: Final = 0.5
"""Time after a refusal until the judge is asked again: by then others may have made room."""

TOUCH_M: Final = 1e-3
"""Discs that overlap by more than this surely touch, whatever the rounding errors of the certificate are."""


class WayBack:
    """Leads a robot back to its path if the certificate allows that.

    Args:
        name: this robot's name.
        judge: finds the fault of a motion.
        speed_m_s: the robot's speed.
        tolerance: the accuracy of the robot's body.
    """

    def __init__(self, name: str, judge: Judge, speed_m_s: float, tolerance: BodyTolerance) -> None:
        self._name = name
        self._judge = judge
        self._speed_m_s = speed_m_s
        self._tolerance = tolerance
        self._progress: Progress | None = None
        """The robot's progress at the last request."""
        self._motion: OrderedMotion | None = None
        """The motion back to the path in the last request."""
        self.objection: str | None = None
        """The fault of that motion; None while it is being judged, and empty if it has no fault."""
        self._asked_s = -math.inf

    def leads(self, progress: Progress | None) -> bool:
        """Whether the robot is on a certified path back, and its progress is unchanged since that path was judged."""
        return self._motion is not None and self.objection == "" and progress == self._progress

    def steer(self, position: Point) -> Leg:
        """Return the leg back. The robot stands once it has arrived, or if it has strayed from the path back too."""
        assert self._motion is not None
        start, place = next(way for way in self._motion.ways if way.member == self._name).waypoints
        is_back = math.dist(position, place) <= self._tolerance.arrival_m
        if is_back or distance_off(start, place, position) > self._tolerance.astray_m:
            self._motion = None
            return STANDING
        return straight_to(place, position, self._speed_m_s)

    def ask(
        self,
        motion: OrderedMotion,
        progress: Progress,
        position: Point,
        place: Point,
        finished: Mapping[str, int],
        now_s: float,
    ) -> Iterable[Compute]:
        """Request a verdict on the line from ``position`` to ``place`` on the path, unless that was just done."""
        if self.leads(progress) or (progress == self._progress and now_s < self._asked_s + AGAIN_S):
            return
        self._progress = progress
        self._asked_s = now_s
        self.objection = None
        self._motion = straight_back(motion, {**finished, self._name: progress.finished}, self._name, position, place)
        yield Compute(WAY_BACK, self._judge, (self._motion,))

    def take(self, done: JobDone) -> None:
        """Take the judge's answer."""
        self.objection = f"the path back could not be checked: {done.failure}" if done.failure else str(done.result)


def straight_back(
    motion: OrderedMotion, finished: Mapping[str, int], name: str, position: Point, place: Point
) -> OrderedMotion:
    """Return a robot's motion back to its path, in one stage.

    The other members may be anywhere that the robot's progress allows them to be.

    Args:
        motion: the robot's plan.
        finished: number of stages that each member has finished at least.
        name: the robot's name.
        position: the robot's position.
        place: the robot's goal on its path.
    """
    ways = []
    radius_m = next(way.radius_m for way in motion.ways if way.member == name)
    for way in motion.ways:
        if way.member == name:
            waypoints: tuple[Point, ...] = (position, place)
        elif way.scheduled:
            first, stage = (finished[member] - motion.first_stage for member in (way.member, name))
            waypoints = _reach(way, first, stage, place, radius_m)
        else:
            waypoints = way.waypoints

        ways.append(
            MemberWay(
                member=way.member,
                radius_m=way.radius_m,
                speed_m_s=way.speed_m_s,
                waypoints=waypoints,
                stages=(0, len(waypoints) - 1),
                scheduled=way.member == name,
            )
        )

    return OrderedMotion(
        plan=motion.plan, revision=motion.revision, first_stage=0, released=-1, ways=tuple(ways), connection="none"
    )


def _reach(way: MemberWay, first: int, stage: int, place: Point, radius_m: float) -> tuple[Point, ...]:
    """Return the path on which a member can be from stage ``first`` on, while a robot is in ``stage`` at ``place``.

    The member may leave that robot behind. But the member does not begin a stage in which it would touch the robot.
    """
    end = len(way.stages) - 1
    apart_m = way.radius_m + radius_m - TOUCH_M
    last = min(max(stage + 2, first, 0), end)
    while last < end and all(distance_off(a, b, place) >= apart_m for a, b in pairwise(piece(way, last))):
        last += 1
    return way.waypoints[way.stages[min(max(first, 0), last)] : way.stages[last] + 1]
