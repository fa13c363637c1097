from __future__ import annotations

import math
from copy import deepcopy

import numpy as np
import pytest
import shapely

from estimation.exact_sets import convex_growth, convex_pieces, convex_polygon
from estimation.exact_sets.tight_set import TightSet
from estimation.measurements.range_measurement import BadRange, NothingMeasured
from tests.estimation.range_runs import Run, varied_runs

Floats = np.typing.NDArray[np.float64]


def intersection_area(annuli: list[tuple[Floats, float, float]], bounds: tuple[float, ...], n: int = 300) -> float:
    """Of annuli (centre, inner, outer), on a fine grid over the bounds."""
    x = np.linspace(bounds[0], bounds[2], n)
    y = np.linspace(bounds[1], bounds[3], n)
    X, Y = np.meshgrid(x, y)
    inside = np.ones_like(X, dtype=bool)
    for (ax, ay), inner, outer in annuli:
        d = np.hypot(X - ax, Y - ay)
        inside &= (inner <= d) & (d <= outer)
    return float(inside.sum() * (x[1] - x[0]) * (y[1] - y[0]))


@pytest.mark.parametrize("part", range(4))
def test_never_loses_the_target(part: int) -> None:
    for run in varied_runs(1000 * part, 64):
        f = TightSet()
        for k, step in enumerate(run.steps()):
            f.predict(step.moved_m)
            report = f.measure(step.anchor, step.range_m, run.epsilon_m)
            assert report.accepted and not report.empty, (run, k)
            assert f.contains(step.target), (run, k)


@pytest.mark.parametrize("far_m", [0.0, 500e3])
@pytest.mark.parametrize("target_step_m", [0.0, 0.1])
def test_five_hundred_updates(far_m: float, target_step_m: float) -> None:
    run = Run(seed=7, robots=2, ranges=500, noise="bang-bang", far_m=far_m, target_step_m=target_step_m)
    f = TightSet()
    for k, step in enumerate(run.steps()):
        f.predict(step.moved_m)
        assert f.measure(step.anchor, step.range_m, run.epsilon_m).accepted, (run, k)
        assert f.contains(step.target), (run, k)


@pytest.mark.long
def test_area_against_a_fine_grid() -> None:
    ratios = []
    for seed in range(12):
        run = Run(seed=seed, robots=1 + seed % 4, epsilon_m=(0.5, 0.1)[seed % 2])
        f = TightSet()
        annuli = []
        for k, step in enumerate(run.steps(), start=1):
            f.measure(step.anchor, step.range_m, run.epsilon_m)
            annuli.append((step.anchor, step.range_m - run.epsilon_m, step.range_m + run.epsilon_m))
            if k in (5, 10, 20, 40):
                corners = np.concatenate(f.polygons)
                truth = intersection_area(annuli, (*corners.min(axis=0), *corners.max(axis=0)))
                ratios.append(f.area_m2 / truth)
    assert min(ratios) > 0.97
    assert np.median(ratios) < 1.03 and max(ratios) < 1.12, np.quantile(ratios, [0.5, 0.9, 1.0])


@pytest.mark.parametrize(("range_m", "bound_m"), [(20.0, 0.5), (0.1, 0.5), (300.0, 0.2), (0.0, 0.0)])
def test_one_range_is_a_ring(range_m: float, bound_m: float) -> None:
    f = TightSet()
    f.measure((3.0, 4.0), range_m, bound_m)
    inner = max(0.0, range_m - bound_m)
    outer = range_m + bound_m
    turns = np.linspace(0.0, 2.0 * np.pi, 400)
    around = np.column_stack([np.cos(turns), np.sin(turns)])
    for radius in (inner, outer):
        assert f.contains([3.0, 4.0] + radius * around).all()
    # The number of pieces is bounded, so a ring 750 times as wide as thick is coarse until more ranges have come.
    slack = 2.0 if range_m > 100.0 else 1.05
    assert f.area_m2 <= slack * math.pi * (outer**2 - inner**2) + 1e-9
    assert bool(f.contains((3.0, 4.0))) == (inner <= 1e-6)


def random_polygon(rng: np.random.Generator, n: int) -> Floats:
    """Convex, counter-clockwise, (n, 2)."""
    turns = np.sort(rng.uniform(0.0, 2.0 * np.pi, n))
    points = np.column_stack([np.cos(turns), np.sin(turns)]) @ rng.normal(size=(2, 2)) + rng.normal(size=2)
    return np.array(shapely.MultiPoint(points).convex_hull.exterior.coords)[:-1][::1] if n > 2 else points


def padded(P: Floats) -> Floats:
    room = np.zeros((convex_pieces.SCRATCH, 2))
    ring = shapely.Polygon(P)
    room[: len(P)] = P if ring.exterior.is_ccw else P[::-1]
    return room


@pytest.mark.long
def test_polygon_kernels_against_shapely() -> None:
    rng = np.random.default_rng(2)
    for seed in range(300):
        P = random_polygon(rng, int(rng.integers(3, 12)))
        Q = random_polygon(rng, int(rng.integers(3, 12)))
        p = padded(P)
        q = padded(Q)
        out = np.zeros((4 * convex_pieces.SCRATCH, 2))
        one = shapely.Polygon(P)
        two = shapely.Polygon(Q)
        assert convex_polygon.area(p, len(P)) == pytest.approx(one.area, rel=1e-9), seed
        n = convex_polygon.hull(p, len(P), q, len(Q), out)
        assert shapely.Polygon(out[:n]).symmetric_difference(one.union(two).convex_hull).area < 1e-9, seed
        n = convex_polygon.clip(p, len(P), 0.6, 0.8, 0.1, out)
        half = shapely.Polygon([(0.06 + 80, 0.08 - 60), (0.06 - 80, 0.08 + 60), (-140, -20), (20, -140)])
        left = shapely.Polygon(out[:n]) if n else shapely.Polygon()
        assert left.symmetric_difference(one.intersection(half)).area < 1e-6, seed
        nearest, farthest, inside = convex_polygon.distances(p, len(P), 0.3, -0.2)
        here = shapely.Point(0.3, -0.2)
        assert nearest == pytest.approx(one.distance(here), abs=1e-9), seed
        assert farthest == pytest.approx(max(np.hypot(*(P - [0.3, -0.2]).T))), seed
        assert inside == one.contains(here), seed
        n = convex_polygon.grow(p, len(P), 0.3, out)
        grown = shapely.Polygon(out[:n])
        assert grown.is_valid and one.buffer(0.3, quad_segs=64).difference(grown.buffer(1e-9)).area < 1e-9, seed
        assert one.buffer(0.3 * 1.03, quad_segs=64).buffer(1e-6).contains(grown), seed
        # Grown again, its sides are parallel to those of the disc, up to rounding.
        again = np.zeros_like(out)
        twice = shapely.Polygon(again[: convex_polygon.grow(out, n, 0.2, again)])
        assert twice.is_valid and grown.buffer(0.2, quad_segs=64).difference(twice.buffer(1e-9)).area < 1e-9, seed
        assert twice.convex_hull.area == pytest.approx(twice.area, rel=1e-9), seed
        simple = p.copy()
        n = convex_polygon.simplify(simple, len(P), 5)
        assert n <= max(5, 3), seed
        assert one.difference(shapely.Polygon(simple[:n]).buffer(1e-9)).area < 1e-9, seed


def test_parting_loses_nothing() -> None:
    rng = np.random.default_rng(4)
    parted = 0
    for seed in range(200):
        P = random_polygon(rng, 6)
        # Two halves that grow by the same disc, as pieces of a set do.
        turn = rng.uniform(0.0, 2.0 * np.pi)
        nx = np.cos(turn)
        ny = np.sin(turn)
        limit = float(P.mean(axis=0) @ (nx, ny))
        halves = []
        sizes = []
        for sign in (1.0, -1.0):
            half = np.zeros((convex_pieces.SCRATCH, 2))
            grown = np.zeros((convex_pieces.SCRATCH, 2))
            n = convex_polygon.clip(padded(P), len(P), sign * nx, sign * ny, sign * limit, half)
            sizes.append(convex_polygon.grow(half, n, 0.2, grown))
            halves.append(grown)
        before = shapely.union_all([shapely.Polygon(h[:n]) for h, n in zip(halves, sizes, strict=True)])
        n, m, done = convex_growth.part(halves[0], sizes[0], halves[1], sizes[1], np.zeros((convex_pieces.SCRATCH, 2)))
        after = [shapely.Polygon(h[:k]) for h, k in zip(halves, (n, m), strict=True) if k]
        assert before.difference(shapely.union_all(after).buffer(1e-8)).area < 1e-9, seed
        if done:
            parted += 1
            assert sum(piece.area for piece in after) == pytest.approx(before.area, rel=1e-5), seed
    assert parted > 190


def test_prediction_contains_every_move_and_little_more() -> None:
    rng = np.random.default_rng(6)
    for seed in range(20):
        f = TightSet()
        for step in Run(seed=seed, ranges=1 + seed % 6).steps():
            f.measure(step.anchor, step.range_m, 0.5)
        before = shapely.union_all([shapely.Polygon(p) for p in f.polygons])
        f.predict(0.4)
        points = np.array([p.coords[0] for p in shapely.points(np.concatenate([np.array(p) for p in f.polygons]))])
        turns = rng.uniform(0.0, 2.0 * np.pi, len(points))
        inside = points[shapely.intersects_xy(before, points)] if len(points) else points
        assert f.contains(inside + 0.4 * np.column_stack([np.cos(turns), np.sin(turns)])[: len(inside)]).all(), seed
        after = shapely.union_all([shapely.Polygon(p).buffer(1e-9) for p in f.polygons])
        # The buffer of shapely is a little off where its input has slivers; by its resolution, not more.
        assert before.buffer(0.399, quad_segs=64).difference(after).area < 1e-4, seed
        assert after.area <= 1.08 * before.buffer(0.4, quad_segs=64).area, seed


def test_moments_against_shapely_and_sampling() -> None:
    run = Run(seed=5, ranges=3)
    f = TightSet()
    for step in run.steps():
        f.measure(step.anchor, step.range_m, run.epsilon_m)
    union = shapely.union_all([shapely.Polygon(p) for p in f.polygons])
    assert f.area_m2 == pytest.approx(union.area, rel=1e-3)
    assert f.centroid == pytest.approx(np.array(union.centroid.coords[0]), abs=1e-2)
    low = np.array(union.bounds[:2])
    high = np.array(union.bounds[2:])
    points = low + np.random.default_rng(0).random((200_000, 2)) * (high - low)
    inside = points[f.contains(points)]
    scale = np.abs(np.cov(inside.T)).max()
    assert f.covariance == pytest.approx(np.cov(inside.T), abs=0.03 * scale)
    far = f.farthest_point((0.0, 0.0))
    assert np.hypot(*far) >= np.hypot(*inside.T).max() - 1e-9
    assert f.contains(far)


def test_moments_of_a_small_set_far_from_its_first_range() -> None:
    """The target has walked 500 km since: about the frame's origin, second moments come in steps of 2⁻¹⁴ m²."""
    far = np.array([3e5, 4e5])
    walked = TightSet()
    fresh = TightSet()
    walked.measure((0.0, 0.0), 5.0, 0.1)
    walked.predict(6e5)
    for held in (walked, fresh):
        for anchor in ((-5.0, 0.0), (0.0, -5.0), (4.0, 3.0)):
            held.measure(far + anchor, 5.0, 0.003)
    assert walked.area_m2 == pytest.approx(fresh.area_m2, rel=0.1)
    assert walked.covariance == pytest.approx(fresh.covariance, rel=0.2, abs=2e-7)
    assert np.linalg.eigvalsh(walked.covariance)[0] > 0.0
    assert walked.centroid == pytest.approx(far, abs=0.003)


def test_reports_and_refusals() -> None:
    f = TightSet()
    f.predict(1.0)
    with pytest.raises(NothingMeasured, match="measure"):
        _ = f.area_m2
    first = f.measure((0.0, 0.0), 20.0, 0.5)
    assert first.accepted and first.area_before == math.inf and first.pieces > 10
    assert f.measure((0.0, 0.0), 20.0, 3.0).redundant
    for _ in range(2):
        wrong = f.measure((0.0, 0.0), 90.0, 0.5)
        assert wrong.empty and not wrong.accepted and wrong.area_after == wrong.area_before
    assert f.measure((0.0, 0.0), 90.0, 0.5).restarted
    assert f.contains((90.0, 0.0))
    with pytest.raises(BadRange, match="bound"):
        f.measure((0.0, 0.0), 20.0, -1.0)
    f.reset()
    assert not f.started


@pytest.mark.long
@pytest.mark.parametrize("outliers", ["reject", "relaxed"])
def test_five_per_cent_of_corrupt_ranges(outliers: str) -> None:
    lost = []
    for seed in range(120):
        run = Run(seed=seed, robots=1 + seed % 4, corrupt=0.05)
        f = TightSet(outliers=outliers)  # type: ignore[arg-type]
        for step in run.steps():
            f.measure(step.anchor, step.range_m, run.epsilon_m)
        if not f.contains(step.target):
            lost.append(seed)
    assert len(lost) <= 1, lost


@pytest.mark.parametrize("seed", range(6))
def test_two_parts_of_a_set_are_joined_in_few_pieces_and_lose_nothing(seed):
    rng = np.random.default_rng(seed)
    before = TightSet()
    for anchor in rng.uniform(-6.0, 6.0, (5, 2)):
        before.measure(anchor, float(np.hypot(*anchor)), 0.4)
        before.predict(0.1)
    anchor = rng.uniform(-6.0, 6.0, 2)
    near = deepcopy(before)
    far = deepcopy(before)
    distance = float(np.hypot(*(anchor - before.centroid)))
    near.measure(anchor, distance - 0.5, 0.5)
    far.measure(anchor, distance + 0.5, 0.5)
    parts = len(near.polygons) + len(far.polygons)
    places = rng.uniform(-3.0, 3.0, (4000, 2))
    in_either = near.contains(places) | far.contains(places)
    area_m2 = near.area_m2 + far.area_m2
    near.include(far)
    assert in_either.any()
    assert near.contains(places)[in_either].all()
    assert near.area_m2 <= 1.1001 * area_m2
    assert len(near.polygons) < parts


def _mirror_images() -> TightSet:
    tight = TightSet()
    for anchor in ((10.0, 5.0), (16.0, 5.0)):
        tight.measure(anchor, 5.0, 0.4)
    return tight


def test_a_coarser_set_has_fewer_pieces_and_contains_the_finer_one() -> None:
    fine = _mirror_images()
    coarse = _mirror_images()
    coarse.coarsen(0.05)
    assert len(coarse.polygons) < len(fine.polygons)
    assert coarse.contains(fine.corners[0]).all()
    assert coarse.area_m2 <= 1.05 * fine.area_m2


def test_a_target_and_its_mirror_image_are_two_parts_unless_the_gap_is_ignored() -> None:
    tight = _mirror_images()
    assert sorted(round(part.centroid[1]) for part in tight.split(0.01)) == [1, 9]
    assert tight.split(10.0) == [tight]
