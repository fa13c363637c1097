"""Snapshots of one target, fused in any order."""

from __future__ import annotations

from copy import deepcopy

import numpy as np
import pytest

from estimation.ellipsoids.ellipsoid import EmptyIntersection
from estimation.ellipsoids.range_filter import RangeFilter
from estimation.ellipsoids.shared_snapshot import NotASnapshot, TimedSnapshot, fuse_snapshots, predict_snapshot


def test_snapshots_contain_the_target_in_any_order_of_fusion():
    rng = np.random.default_rng(7)
    for _ in range(25):
        target = rng.uniform(-9, 9, 2)
        speed = 0.7
        path = target + np.cumsum(np.vstack([np.zeros(2), rng.uniform(-0.49, 0.49, (9, 2))]), axis=0)
        snapshots = []
        for peer in range(4):
            filter_ = RangeFilter()
            last = None
            for t in sorted(rng.choice(10, 6, replace=False)):
                if last is not None:
                    filter_.predict(speed * (t - last))
                last = t
                anchor = rng.uniform(-12, 12, 2)
                filter_.measure(anchor, max(0, np.hypot(*(path[t] - anchor)) + rng.choice([-0.4, 0.4])), 0.4)
            # The sender's clock is off by up to 0.2 s.
            snapshots.append(TimedSnapshot(float(last) + rng.uniform(-0.2, 0.2) * (peer > 0), filter_.snapshot()))
        held = predict_snapshot(snapshots[0], 9.0, speed)
        for other in rng.permutation(3) + 1:
            before = volume(held)
            held = fuse_snapshots(held, snapshots[other], speed, 0.2)
            assert not isinstance(held, EmptyIntersection)
            assert volume(held) <= before * (1 + 1e-9)
            assert inside(held, path[9])
        assert volume(fuse_snapshots(held, held)) == pytest.approx(volume(held), rel=1e-6)


def test_snapshots_that_contradict_each_other_are_told():
    one = RangeFilter()
    other = RangeFilter()
    for anchor in ((0, 0), (8, 0), (0, 8)):
        one.measure(anchor, np.hypot(*np.subtract(anchor, (3, 4))), 0.2)
        other.measure(anchor, np.hypot(*np.subtract(anchor, (-6, 1))), 0.2)
    a = TimedSnapshot(0.0, one.snapshot())
    b = TimedSnapshot(0.0, other.snapshot())
    assert isinstance(fuse_snapshots(a, b), EmptyIntersection)
    assert not isinstance(fuse_snapshots(a, b, speed_m_s=2.0, clock_bound_s=10.0), EmptyIntersection)
    with pytest.raises(NotASnapshot, match="finite"):
        predict_snapshot(a, float("nan"), 1.0)
    with pytest.raises(NotASnapshot, match="14 finite numbers"):
        fuse_snapshots(a, TimedSnapshot(0.0, deepcopy(a.held).__class__((0, 0), (0, 0, 0), (0.0,) * 9)))


def volume(snapshot):
    filter_ = RangeFilter()
    filter_.restore(snapshot.held)
    return filter_.volume


def inside(snapshot, point):
    filter_ = RangeFilter()
    filter_.restore(snapshot.held)
    return bool(filter_.feasible_set().contains(point))
