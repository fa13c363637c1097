"""Lets a robot without a leader retreat: it drives back to where it was shortly before it last heard a leader.

The *trail* is the path that the robot has just driven. The robot keeps the reserved area under its trail
(:mod:`agents.robot.steering.held_ground`). So it can retreat without a grant, and without messages from its teammates.
The trail is short, because the leader cannot tell a dead robot from a retreating robot, and has to keep all of that
area clear.
"""

from __future__ import annotations

import math
from collections import deque
from collections.abc import Sequence
from typing import Final

import numpy as np

from agents.core.briefing import Rates
from agents.core.radio import Radio
from agents.robot.steering.snapshot import Teammate
from planning.arrays import Floats
from planning.space import Space
from protocol.messages import Point

KEPT_S: Final = 1.2
"""If messages are relayed, the trail begins this long before the last ``grants`` message that the robot has heard. The
time is longer than the leader's lease. A leader may be cut off together with the robot, and then it sends grants until
its lease ends."""

RELAYED_WAIT_SHARE: Final = 0.1
"""If messages are relayed, a robot retreats after this share of ``retreat_after_s``. A radio shadow is then the
likeliest cause of the silence."""

SPACING_M = 0.1
"""Least distance between two points of the trail."""

MOST_POINTS = 60
"""Greatest number of points of the trail."""

ROOM_M: Final = 1.0
"""A robot cuts its trail off where a teammate plans to come near. Near means this distance plus the radius of the
teammate's reserved area."""

AHEAD_M: Final = 0.35
"""A retreating robot heads for the first point of its trail that is at least this far away."""

AT_TRAIL_END_M: Final = 0.15
"""A retreat ends within this distance of the last point of the trail."""


class RetreatTrail:
    """The trail of one robot. Positions are metres in the map frame.

    Args:
        rates: says when a robot retreats.
        radio: says whether peers relay.
        space: the floor or the building in which the positions lie.
        keeps_ground: whether the robot needs a trail at all. A robot that drives on without a leader does not.
    """

    def __init__(self, rates: Rates, radio: Radio, space: Space, *, keeps_ground: bool = True) -> None:
        self._space = space
        self._kept_s = KEPT_S if radio.is_relayed and keeps_ground else 0.0
        self._after_s = rates.retreat_after_s * (RELAYED_WAIT_SHARE if radio.is_relayed else 1.0)
        self._points: deque[tuple[Point, float]] = deque(maxlen=MOST_POINTS)
        """Positions, the latest first, each with the last time at which the robot was there."""
        self._led_s = math.inf

    def follow(self, position: Point, heard_s: float, teammates: Sequence[Teammate], now_s: float) -> Floats:
        """Note a control period in which the robot obeys a leader.

        Args:
            position: the robot's position.
            heard_s: when the robot last heard ``grants``.
            teammates: the teammates that the robot hears.
            now_s: the present time.

        Returns:
            (n, 2): the trail, from the position backwards.
        """
        points = self._points
        has_news = heard_s > self._led_s
        self._led_s = now_s

        # Add the position, and drop the points that are too old.
        if points and not self._space.share_level(points[0][0], position):
            points.clear()  # no robot retreats between a storey and a flight of stairs
        is_there = bool(points) and math.dist(points[0][0], position) < SPACING_M
        points.appendleft((points.popleft()[0] if is_there else position, now_s))
        while len(points) > 1 and points[-1][1] < heard_s - self._kept_s:
            points.pop()

        # Cut the trail off at the first point that a teammate wants to pass.
        trail = np.array([position, *(point for point, _ in points)])
        if has_news and teammates and len(points) > 1:
            gaps_m = [np.linalg.norm(trail[2:, None] - one.intention, axis=2) - one.ground_m for one in teammates]
            is_wanted = np.min(gaps_m, axis=(0, 2)) < ROOM_M
            while len(points) > 1 + np.append(is_wanted, True).argmax():
                points.pop()
        return trail[: 1 + len(points)]

    def lead_back(self, position: Point, now_s: float) -> Point | None:
        """Where a robot without a leader is to head now; None if it is to stand."""
        points = self._points
        if now_s < self._led_s + self._after_s or (points and not self._space.share_level(points[0][0], position)):
            return None
        while points and math.dist(position, points[0][0]) < (AHEAD_M if len(points) > 1 else AT_TRAIL_END_M):
            points.popleft()
        return points[0][0] if points else None
