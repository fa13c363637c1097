"""The baseline against the general fusion while there is a set, and against the thesis' account where there is none."""

from __future__ import annotations

import numpy as np
import pytest

from estimation.ellipsoids.ellipsoid import Ellipsoid, EmptyIntersection
from estimation.ellipsoids.fusion import choose_weight, fuse
from estimation.ellipsoids.range_embedding import NotAMeasurement, RangeEmbedding
from estimation.ellipsoids.thesis_filter import ThesisRangeFilter

BOUND_M = 0.3


def walk(rng: np.random.Generator, steps: int) -> np.ndarray:
    """(steps, 2) positions of a robot that wanders about the origin."""
    headings = rng.uniform(0, 2 * np.pi) + np.cumsum(rng.normal(scale=0.3, size=steps))
    path = rng.uniform(-6, 6, 2) + 0.3 * np.cumsum(np.column_stack([np.cos(headings), np.sin(headings)]), axis=0)
    return np.asarray(path)


def ranges_to(target: np.ndarray, path: np.ndarray, rng: np.random.Generator) -> np.ndarray:
    distances = np.linalg.norm(path - target, axis=1)
    return np.asarray(np.maximum(distances + rng.uniform(-BOUND_M, BOUND_M, len(path)), 0))


@pytest.mark.parametrize("seed", range(8))
def test_weights_and_sets_are_those_of_the_general_fusion(seed: int) -> None:
    rng = np.random.default_rng(seed)
    target = rng.uniform(-3, 3, 2)
    path = walk(rng, 25)
    baseline = ThesisRangeFilter()
    state = Ellipsoid.whole_space(3)
    for anchor, z in zip(path, ranges_to(target, path, rng), strict=True):
        strip = Ellipsoid.from_strip(RangeEmbedding().strip_to_anchor(0, anchor, z - BOUND_M, z + BOUND_M))
        expected = choose_weight(state, strip)
        assert isinstance(expected, float)
        report = baseline.measure(anchor, z, BOUND_M)
        assert report.weight == pytest.approx(expected, abs=2e-4), f"seed {seed}"
        fused = fuse(state, strip, report.weight)
        assert isinstance(fused, Ellipsoid)
        state = fused
        assert report.k > 0
        assert report.definite
        ours = baseline.ellipsoid()
        assert ours is not None
        assert ours.semi_axes == pytest.approx(state.semi_axes, rel=1e-4)
        assert report.determinant == pytest.approx(
            float(np.linalg.det(state.inverse_shape)) if state.bounded else 0, rel=1e-3
        )
        assert baseline.contains(target)


def test_the_first_strips_share_alike() -> None:
    baseline = ThesisRangeFilter()
    reports = [baseline.measure(anchor, 5.0, 0.5) for anchor in ([0, 0], [0, 0], [1, 0], [0, 1])]
    assert [report.weight for report in reports] == pytest.approx([0, 1, 1 / 2, 2 / 3])
    assert [report.k for report in reports] == pytest.approx([1, 1, 1, 1])
    assert [report.determinant > 0 for report in reports] == [False, False, False, True]


def test_the_target_is_kept_near_the_origin() -> None:
    for seed in range(60):
        rng = np.random.default_rng(seed)
        target = rng.uniform(-3, 3, 2)
        path = walk(rng, 40)
        baseline = ThesisRangeFilter()
        for anchor, z in zip(path, ranges_to(target, path, rng), strict=True):
            baseline.measure(anchor, z, BOUND_M)
            assert baseline.contains(target), f"seed {seed}"


def test_a_range_shorter_than_its_bound_does_not_lose_the_target() -> None:
    baseline = ThesisRangeFilter()
    baseline.measure([0.0, 0.0], 0.1, 0.5)
    assert baseline.contains([[0.0, 0.05], [0.59, 0.0]]).all()
    assert not baseline.contains([0.62, 0.0])


@pytest.mark.long
def test_the_corrupt_range_of_figure_13() -> None:
    """k < 0 where the exact test proves the sets apart; |E| dips below zero; small weights; a set again in the end."""
    dips = 0
    small = 0
    recovered = 0
    for seed in range(40):
        rng = np.random.default_rng(seed)
        target = rng.uniform(-3, 3, 2)
        path = walk(rng, 75)
        ranges = ranges_to(target, path, rng)
        ranges[34] += 3.0
        baseline = ThesisRangeFilter()
        reports = []
        for step, (anchor, z) in enumerate(zip(path, ranges, strict=True)):
            if step == 34:
                before = baseline.ellipsoid()
                assert before is not None
                strip = RangeEmbedding().strip_to_anchor(0, anchor, z - BOUND_M, z + BOUND_M)
                apart = isinstance(fuse(before, Ellipsoid.from_strip(strip)), EmptyIntersection)
            reports.append(baseline.measure(anchor, z, BOUND_M))
        assert (reports[34].k < 0) == apart, f"seed {seed}"
        if apart:
            assert not reports[34].definite
            assert reports[34].determinant < 0
            dips += 1
            small += min(report.weight for report in reports[35:]) < 0.5
            recovered += reports[-1].definite
    assert dips >= 20
    assert small >= 0.9 * dips
    assert recovered >= 0.6 * dips


def test_far_from_the_origin_rounding_loses_the_target() -> None:
    """Why the range filter keeps a factor in a moving frame: at 500 km this one breaks with perfect ranges."""
    lost = 0
    for seed in range(30):
        rng = np.random.default_rng(seed)
        origin = np.array([5e5, 0.0])
        target = origin + rng.uniform(-3, 3, 2)
        path = origin + walk(rng, 30)
        baseline = ThesisRangeFilter()
        for anchor, z in zip(path, ranges_to(target, path, rng), strict=True):
            baseline.measure(anchor, z, BOUND_M)
        lost += not baseline.contains(target)
    assert lost > 0


def test_bad_input_is_refused_in_a_sentence() -> None:
    with pytest.raises(NotAMeasurement, match="above 0"):
        ThesisRangeFilter().measure([0, 0], 1.0, 0.0)
    with pytest.raises(NotAMeasurement, match="finite"):
        ThesisRangeFilter().measure([0, 0], np.nan, 0.1)
    with pytest.raises(NotAMeasurement, match="2 finite numbers"):
        ThesisRangeFilter().measure([0, np.inf], 1.0, 0.1)
