"""The team's last ranges, as they are read with what is known of the radios."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from typing import Final, NamedTuple

from estimation.measurements.learned_bounds import LearnedBounds
from estimation.measurements.range_log import TimedRange
from planning.space import ONE_FLOOR, Space
from protocol.messages import Point

LATEST_S: Final = 1.0
"""For so long somebody walks about straight."""

OUTLIER_BOUNDS: Final = 4.0
"""The errors of three ranges put the newest no more than so many bounds beyond what the other two suggest."""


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
    """Whether walls stop them, for all that is known."""

    @property
    def anchors(self) -> tuple[Point, ...]:
        """Where each of the radios last was."""
        return tuple({one.peer: one.anchor for one in self.ranges}.values())


class Gap(NamedTuple):
    """How far, at least, the person at one time was from where a robot's body was at another."""

    least_m: float
    body_s: float
    """That time of the body, or an earlier one."""
    agent_s: float


class Receding(NamedTuple):
    """The latest gap between a robot and the person, and how fast the person was widening it."""

    gap: Gap
    away_m_s: float
    """The person's own speed away from the robot; below 0 if they came nearer. Measured, and no bound."""


def read_receding(own: Sequence[TimedRange], age_s: float, radios: LearnedBounds, space: Space = ONE_FLOOR) -> Receding:
    """What a robot's last three ranges say, oldest first, if it drives straight at the person.

    The newest range may be an outlier, so it counts as no longer than the two before it suggest, plus its bound. One
    that is longer by more than :data:`OUTLIER_BOUNDS` adds nothing to what they suggest.

    Args:
        own: the three ranges.
        age_s: how long before its time the robot was at the anchor of the newest.
        radios: what is known of their errors.
        space: of the anchors.
    """
    first_m, second_m, third_m = least_m = [read_least(one, radios) for one in own]
    newest = own[-1]
    bound_m = (max(newest.bound_m) if isinstance(newest.bound_m, tuple) else newest.bound_m) - radios.pose_error_m
    expected_m = second_m + min(0.0, second_m - first_m)
    third_m = expected_m if third_m > expected_m + OUTLIER_BOUNDS * bound_m else min(third_m, expected_m + bound_m)
    away_m_s = min(
        (third_m - before_m + space.from_above_m(one.anchor, newest.anchor)) / max(newest.time_s - one.time_s, 1e-3)
        for one, before_m in zip(own[:-1], least_m, strict=False)
    )
    return Receding(Gap(third_m, newest.time_s - age_s, newest.time_s), away_m_s)


def read_latest(log: Iterable[TimedRange], radios: LearnedBounds, since_s: float) -> LatestRanges:
    """The ranges of a log from some time on."""
    ranges = []
    for one in log:
        if one.time_s >= since_s:
            peer = one.peer.rpartition(".")[0]
            stated_m = one.bound_m if isinstance(one.bound_m, tuple) else (one.bound_m, one.bound_m)
            range_m, bounds_m = radios.read(peer, one.range_m, stated_m)
            ranges.append(ReadRange(peer, one.time_s, one.anchor, range_m, min(bounds_m)))
    return LatestRanges(tuple(ranges), not radios.through_walls)


def read_least(own: TimedRange, radios: LearnedBounds) -> float:
    """The least distance, metres, between the person at the time of a range and the body that measured it.

    The pose error is taken out of the bound again: it moves no body. With a worn tag, this holds only in sight.
    """
    stated_m = own.bound_m if isinstance(own.bound_m, tuple) else (own.bound_m, own.bound_m)
    range_m, (below_m, _) = radios.read(own.peer.rpartition(".")[0], own.range_m, stated_m, radios.stopped_by_walls)
    return range_m - below_m + radios.pose_error_m
