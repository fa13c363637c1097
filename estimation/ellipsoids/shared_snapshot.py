"""Predicts and fuses ellipsoids that peers send as messages: 14 numbers and a time stand for all earlier ranges.

Peers that cannot keep or send ranges can exchange sets. The result of several fusions depends on their order, and
fusing the same sets again gains little. So such peers do not end with the same ellipsoid. But each fusion contains the
intersection, so each peer's set contains the target. On the same runs, the area is 2.3 times that of peers which
exchange their ranges.
"""

from __future__ import annotations

import math
from dataclasses import dataclass

import numpy as np

from estimation.arrays import Floats
from estimation.ellipsoids import range_cut
from estimation.ellipsoids.ellipsoid import Ellipsoid, EmptyIntersection
from estimation.ellipsoids.fusion import fuse
from estimation.ellipsoids.range_filter import FilterSnapshot


class NotASnapshot(ValueError):
    """Numbers that make no set; the text names the fault and the remedy."""


@dataclass(frozen=True)
class TimedSnapshot:
    """A set, and the time at which it contained the target.

    Attributes:
        time_s: that time by the sender's clock, seconds of mission time.
        held: the set.
    """

    time_s: float
    held: FilterSnapshot


def predict_snapshot(
    snapshot: TimedSnapshot, time_s: float, speed_m_s: float, clock_bound_s: float = 0.0
) -> TimedSnapshot:
    """The set at another time, grown by v (|Δt| + clock bound).

    Args:
        snapshot: a set at a time of the sender's clock.
        time_s: a time of the receiver's clock, later or earlier.
        speed_m_s: v, greatest speed of the target.
        clock_bound_s: greatest difference between the two clocks; 0 for one's own snapshot.

    Raises:
        NotASnapshot: a number is not finite, or speed or bound negative.
    """
    distance = speed_m_s * (abs(time_s - snapshot.time_s) + clock_bound_s)
    if not (0 <= distance < math.inf and speed_m_s >= 0 and clock_bound_s >= 0):
        raise NotASnapshot(
            f"a set cannot be predicted from {snapshot.time_s} s to {time_s} s at {speed_m_s} m/s with clocks "
            f"{clock_bound_s} s apart: times must be finite, speed and bound at least 0"
        )
    state = _state(snapshot)
    if distance > 0:
        range_cut.grow(state, distance)
    return TimedSnapshot(time_s, _held(state))


def fuse_snapshots(
    own: TimedSnapshot, other: TimedSnapshot, speed_m_s: float = 0.0, clock_bound_s: float = 0.0
) -> TimedSnapshot | EmptyIntersection:
    """A set around the intersection of two sets, at the time of ``own``, which is on the receiver's clock.

    Both sets are brought into the frame of ``own``, and fused as in the thesis (§2.1.2). The result is then made
    smaller by :func:`estimation.ellipsoids.range_cut.tighten`.

    Returns:
        The set; EmptyIntersection when they have no common point, which proves that one of them does not hold the
        target.
    """
    moved = predict_snapshot(other, own.time_s, speed_m_s, clock_bound_s)
    first = _state(own)
    second = _state(moved)
    range_cut.recentre(first)
    dx = first[0] - second[0]
    dy = first[1] - second[1]
    range_cut.move_origin(second, dx, dy)

    sets = [Ellipsoid.from_factor(state[2:5], state[5:].reshape(3, 3)) for state in (first, second)]
    fused = fuse(sets[0], sets[1])
    if isinstance(fused, EmptyIntersection):
        return fused

    state = np.concatenate([first[:2], fused.center, fused.factor.ravel()])
    empty, _ = range_cut.tighten(state)
    if empty:
        return EmptyIntersection(-1.0)
    # The fusion of nearly equal sets is no smaller than either. Then keep the own set.
    if range_cut.volume(state) >= range_cut.volume(first):
        return own
    return TimedSnapshot(own.time_s, _held(state))


def _state(snapshot: TimedSnapshot) -> Floats:
    held = snapshot.held
    state = np.array([*held.origin, *held.center, *held.factor], dtype=np.float64)
    if state.shape != (range_cut.STATE,) or not np.isfinite(state).all() or range_cut.volume(state) == 0:
        raise NotASnapshot(f"a snapshot is 14 finite numbers with a regular factor, not {held}: leave it out")
    return state


def _held(state: Floats) -> FilterSnapshot:
    numbers: list[float] = state.tolist()
    return FilterSnapshot((numbers[0], numbers[1]), (numbers[2], numbers[3], numbers[4]), tuple(numbers[5:]))
