"""Reads the team's latest ranges, corrected for the known errors of the radios.

The *bound* of a range is its greatest error.
"""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from typing import Final, NamedTuple

from estimation.measurements.learned_bounds import LearnedBounds
from estimation.measurements.range_log import TimedRange
from planning.space import ONE_FLOOR, Space
from protocol.messages import Point

LATEST_S: Final = 1.0
"""Greatest age of a range that counts as one of the latest. A person walks about straight for this long."""

OUTLIER_BOUNDS: Final = 4.0
"""Each range is predicted from the two ranges before it. It is an outlier if
range - prediction > OUTLIER_BOUNDS * bound."""


class ReadRange(NamedTuple):
    """A range after correction. Mission time, metres, map frame."""

    peer: str
    time_s: float
    anchor: Point
    range_m: float
    bound_m: float


class LatestRanges(NamedTuple):
    """The ranges of the last moments, the oldest first."""

    ranges: tuple[ReadRange, ...] = ()
    prove_sight: bool = True
    """Whether the ranges prove a line of sight. They do while no range is known to have passed a wall."""

    @property
    def anchors(self) -> tuple[Point, ...]:
        """Where each of the radios last was."""
        return tuple({one.peer: one.anchor for one in self.ranges}.values())


class Receding(NamedTuple):
    """The latest gap between a robot and the person, and how fast the person was widening it."""

    least_m: float
    """A lower bound on the distance between the robot's body and the person."""
    away_m_s: float
    """The person's own speed away from the robot; below 0 if they came nearer. It is a measurement, not a bound."""


def read_receding(own: Sequence[TimedRange], radios: LearnedBounds, space: Space = ONE_FLOOR) -> Receding:
    """The gap to the person, and how fast the person moves away, from a robot's last three ranges.

    The robot is assumed to drive straight at the person.

    The newest range may be an outlier. So it is predicted from the two ranges before it, and capped at
    prediction + bound. If the range exceeds the prediction by more than :data:`OUTLIER_BOUNDS` bounds, the prediction
    replaces it.

    Args:
        own: the three ranges, oldest first.
        radios: what is known of the radios' errors.
        space: of the anchors.
    """
    first_m, second_m, third_m = least_m = [read_least(earlier, radios) for earlier in own]
    newest = own[-1]
    bound_m = (max(newest.bound_m) if isinstance(newest.bound_m, tuple) else newest.bound_m) - radios.pose_error_m

    expected_m = second_m + min(0.0, second_m - first_m)
    third_m = expected_m if third_m > expected_m + OUTLIER_BOUNDS * bound_m else min(third_m, expected_m + bound_m)

    away_m_s = min(
        (third_m - before_m + space.from_above_m(earlier.anchor, newest.anchor))
        / max(newest.time_s - earlier.time_s, 1e-3)
        for earlier, before_m in zip(own[:-1], least_m, strict=False)
    )
    return Receding(third_m, away_m_s)


def read_latest(log: Iterable[TimedRange], radios: LearnedBounds, since_s: float) -> LatestRanges:
    """The corrected ranges of a log from ``since_s`` on."""
    ranges = []
    for record in log:
        if record.time_s >= since_s:
            peer = record.peer.rpartition(".")[0]
            stated_m = record.bound_m if isinstance(record.bound_m, tuple) else (record.bound_m, record.bound_m)
            range_m, bounds_m = radios.read(peer, record.range_m, stated_m)
            ranges.append(ReadRange(peer, record.time_s, record.anchor, range_m, min(bounds_m)))
    return LatestRanges(tuple(ranges), not radios.through_walls)


def read_least(own: TimedRange, radios: LearnedBounds) -> float:
    """The least distance, metres, between the robot that measured a range and the person at that time.

    The bound of a range includes the robot's pose error. That error does not change the true distance, so it is
    subtracted from the bound. With a worn tag, the result holds only if the person was in sight.
    """
    stated_m = own.bound_m if isinstance(own.bound_m, tuple) else (own.bound_m, own.bound_m)
    range_m, (below_m, _) = radios.read(own.peer.rpartition(".")[0], own.range_m, stated_m, radios.stopped_by_walls)
    return range_m - below_m + radios.pose_error_m
