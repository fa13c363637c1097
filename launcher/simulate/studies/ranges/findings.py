"""Localises the beacons of a data set from the path, or its moving node from the beacons.

*Beacons.* Scale and offset of a beacon's ranges are calibrated on the *other* beacons, so that the method knows nothing
about this beacon but its ranges. The ellipsoid is updated five times with all these ranges, because for a resting
target, the same range can shrink the ellipsoid again. The tight set is updated once with each range. Least squares
starts from the tight set.

*Target.* The offset of each beacon's ranges is learned from the first fifth of the ranges, with the help of the known
path. After that, only a bound on the node's speed is known.

All fits leave outliers out (:mod:`estimation.measurements.calibration`), and all findings name the ranges that were
rejected.
"""

from __future__ import annotations

import math
from collections.abc import Sequence
from dataclasses import dataclass

import numpy as np
import shapely
from numpy.typing import NDArray

from estimation.ellipsoids.feasible_set import FeasibleSet
from estimation.ellipsoids.range_filter import RangeFilter
from estimation.exact_sets.learning_set import LearningSet
from estimation.exact_sets.tight_set import TightSet
from estimation.measurements.calibration import Calibration, calibrate
from estimation.measurements.containment_monitor import ContainmentMonitor, Verdict
from launcher.simulate.studies.ranges.data import BadData, RangeData
from planning.arrays import Floats

PASSES = 5
MARGIN = 1.15
"""Safety factor on a learned bound, because later errors may exceed the largest error seen so far."""
USUAL_SHARE = 0.99
"""Share of ranges that count as usual."""
SPEED_MARGIN = 1.1
"""Safety factor on the greatest speed of a path, because that speed is only a mean over a second."""
LEARNED_SHARE = 0.2
"""Share of the ranges on which offsets are learned."""
USUAL_BOUND_M = 0.2
"""The error bound that a team assumes for its radios by default."""
FINDS_OUT_S = 10.0
"""Time after which a team should have learned the errors of its radios."""


@dataclass(frozen=True)
class BeaconFinding:
    """Results for one beacon.

    Attributes:
        beacon: its name.
        place: (2,) float, metres, its true place.
        scale, offset_m, bound_m: calibration of its ranges.
        usual_m: the error bound that holds for 99 % of the other beacons' ranges. The bound ε for all ranges is much
            larger, because of a few large errors.
        ranges: the number of the beacon's ranges.
        feasible: the ellipsoid's set after all passes.
        tight: polygons of the tight set.
        center: (2,) float, metres: the ellipsoid's centre.
        solved: (2,) float, metres: least squares from the tight set.
        tight_m2: area of the tight set.
        inside, tight_inside: whether the sets hold the true place.
        verdict: the monitor's greatest alarm over the tight set.
        rejected: indices of the ranges that were outliers on the other beacons, or that contradict the tight set.
    """

    beacon: str
    place: Floats
    scale: float
    offset_m: float
    bound_m: float
    usual_m: float
    ranges: int
    feasible: FeasibleSet
    tight: tuple[Floats, ...]
    center: Floats
    solved: Floats
    tight_m2: float
    inside: bool
    tight_inside: bool
    verdict: Verdict
    rejected: tuple[int, ...]

    @property
    def center_error_m(self) -> float:
        """Distance of the ellipsoid's centre from the true place."""
        return float(np.hypot(*(self.center - self.place)))

    @property
    def solved_error_m(self) -> float:
        """Distance of the least-squares position from the true place."""
        return float(np.hypot(*(self.solved - self.place)))


@dataclass(frozen=True)
class TargetFinding:
    """Results for the moving node, at each time with ranges.

    Attributes:
        bound_m, speed_m_s: the error bound and the greatest speed that were used.
        times: (k,) float, seconds.
        truth: (k, 2) float, metres.
        centers: (k, 2) float, metres: the ellipsoid's centre.
        areas, tight_areas: (k,) float, m².
        inside, tight_inside: (k,) bool.
        untold_bound_m: the bound that was given to a :class:`LearningSet`, which knows nothing of the path.
        untold_speed_m_s: the node's speed that this set was given, or has learned.
        untold_inside, untold_areas: (m,), whether this set held the node, and its area in m². They cover each time with
            ranges, from 10 s after the first one on.
        readings: the calibration of each beacon's ranges. Its ``rejected`` are indices among that beacon's ranges.
        outliers: indices of the ranges that were rejected while learning.
        rejected: indices of the ranges that contradict the ellipsoid.
        ranges: number of all ranges.
        verdict: the monitor's greatest alarm over the tight set.
    """

    bound_m: float
    speed_m_s: float
    times: Floats
    truth: Floats
    centers: Floats
    areas: Floats
    tight_areas: Floats
    inside: NDArray[np.bool_]
    tight_inside: NDArray[np.bool_]
    untold_bound_m: float
    untold_speed_m_s: float
    untold_inside: NDArray[np.bool_]
    untold_areas: Floats
    readings: dict[str, Calibration]
    outliers: tuple[int, ...]
    rejected: tuple[int, ...]
    ranges: int
    verdict: Verdict

    @property
    def errors_m(self) -> Floats:
        """(k,) float: distance of the centre from the truth, metres."""
        return np.asarray(np.hypot(*(self.centers - self.truth).T))

    @property
    def rmse_m(self) -> float:
        """Root of the mean squared error."""
        return math.sqrt(float(np.mean(self.errors_m**2)))


def find_beacons(data: RangeData, bound_m: float | None = None) -> list[BeaconFinding]:
    """Localise every beacon. If the error bound ε is not given, it is learned from the other beacons.

    Raises:
        BadData: fewer than two beacons with ranges.
    """
    names = [name for name in data.beacons if (data.names == name).sum() >= 3]
    if len(names) < 2:
        raise BadData(
            f"{data.name}: {len(names)} beacons have three ranges or more; calibrating one on the others takes two"
        )
    return [_find_beacon(data, name, bound_m) for name in names]


def _find_beacon(data: RangeData, name: str, bound_m: float | None) -> BeaconFinding:
    own = data.names == name
    learned = calibrate(data.distances[~own], data.ranges[~own], coverage=None)
    rejected = np.flatnonzero(~own)[list(learned.rejected)].tolist()
    bound = MARGIN * learned.bound_m if bound_m is None else bound_m
    anchors = data.places[own]
    read = learned.read(data.ranges[own])

    ellipsoid = RangeFilter()
    tight = TightSet()
    monitor = ContainmentMonitor()
    verdict = monitor.verdict()
    for number in range(PASSES):
        for index, anchor, z in zip(np.flatnonzero(own).tolist(), anchors, read, strict=True):
            ellipsoid.measure(anchor, float(z), bound)
            if number == 0:
                verdict = _graver(verdict, _watch(monitor, tight, anchor, float(z), bound))
                if tight.measure(anchor, float(z), bound).empty:
                    rejected.append(index)

    feasible = ellipsoid.feasible_set()
    place = data.beacons[name]
    return BeaconFinding(
        beacon=name,
        place=place,
        scale=learned.scale,
        offset_m=learned.offset_m,
        bound_m=bound,
        usual_m=calibrate(data.distances[~own], data.ranges[~own], coverage=USUAL_SHARE).bound_m,
        ranges=int(own.sum()),
        feasible=feasible,
        tight=tight.polygons,
        center=ellipsoid.center,
        solved=_solve(anchors, read, tight.centroid, bound),
        tight_m2=tight.area_m2,
        inside=bool(feasible.contains(place)),
        tight_inside=bool(tight.contains(place)),
        verdict=verdict,
        rejected=tuple(sorted(rejected)),
    )


def _solve(anchors: Floats, read: Floats, start: Floats, bound: float) -> Floats:
    """Solve least squares from a nearby start. The Huber loss limits the pull of errors beyond the bound."""
    from scipy.optimize import least_squares

    def misfit(x: Floats) -> Floats:
        return np.asarray(np.hypot(*(anchors - x).T) - read)

    return np.asarray(least_squares(misfit, start, loss="huber", f_scale=bound).x, dtype=np.float64)


def _watch(monitor: ContainmentMonitor, tight: TightSet, anchor: Floats, z: float, bound: float) -> Verdict:
    """Give the monitor a range, and the set as it was before that range."""
    if not tight.started:
        return monitor.verdict()
    nearest, farthest = measure_polygons(tight.polygons, anchor)
    return monitor.observe(z, bound, nearest, farthest)


def _graver(one: Verdict, other: Verdict) -> Verdict:
    return other if other.chance < one.chance else one


def measure_polygons(polygons: tuple[Floats, ...], point: Floats) -> tuple[float, float]:
    """Return the least and greatest distance from a point to convex polygons, in metres.

    Their corners run counter-clockwise.
    """
    nearest = math.inf
    farthest = 0.0
    for ring in polygons:
        away = ring - point
        edges = np.roll(ring, -1, axis=0) - ring
        farthest = max(farthest, float(np.hypot(*away.T).max()))
        if (edges[:, 0] * away[:, 1] - edges[:, 1] * away[:, 0] <= 0).all():
            return 0.0, max(farthest, *(float(np.hypot(*(other - point).T).max()) for other in polygons))
        lengths = np.maximum((edges**2).sum(axis=1), 1e-300)
        share = np.clip(-(away * edges).sum(axis=1) / lengths, 0, 1)
        nearest = min(nearest, float(np.hypot(*(away + share[:, None] * edges).T).min()))
    return nearest, farthest


def find_fastest(path: Floats) -> float:
    """Return the greatest speed of a path (p, 3) in m/s. It is a mean over a second, because positions are noisy."""
    times = np.arange(path[0, 0], path[-1, 0], 1.0)
    x, y = (np.interp(times, path[:, 0], path[:, axis]) for axis in (1, 2))
    return float(np.hypot(np.diff(x), np.diff(y)).max(initial=0.0))


def find_target(data: RangeData, speed_m_s: float | None = None, bound_m: float | None = None) -> TargetFinding:
    """Follow the moving node from the known beacons.

    If the error bound ε is not given, it is learned with the offsets. If the greatest speed is not given, the path's
    greatest speed plus a tenth is used. The :class:`LearningSet` does not know the path, so it then learns the speed
    from the ranges.

    Raises:
        BadData: a beacon has fewer than three ranges in the learning time, or no ranges come after it.
    """
    told_m_s = speed_m_s
    speed_m_s = SPEED_MARGIN * find_fastest(data.path) if speed_m_s is None else speed_m_s
    early = data.times <= data.times[int(LEARNED_SHARE * (len(data.times) - 1))]

    readings: dict[str, Calibration] = {}
    outliers: list[int] = []
    for name in data.beacons:
        some = np.flatnonzero(early & (data.names == name))
        if len(some) < 3:
            raise BadData(
                f"{data.name}: beacon '{name}' has {len(some)} of the first fifth of all ranges, and its offset is "
                "learned there; it takes three"
            )
        readings[name] = calibrate(data.distances[some], data.ranges[some], scale=1.0, coverage=None)
        outliers += some[list(readings[name].rejected)].tolist()

    # The fewer errors were seen, the more a later error may exceed the largest of them.
    largest_m = max((1.0 + 2.0 / one.kept) * one.bound_m for one in readings.values())
    bound = MARGIN * largest_m if bound_m is None else bound_m
    late = np.flatnonzero(~early)
    if not len(late):
        raise BadData(f"{data.name}: no range comes after the learning time; record for longer")

    ellipsoid = RangeFilter()
    tight = TightSet()
    monitor = ContainmentMonitor()
    rows: list[tuple[float, float, float, bool, bool]] = []
    centers = []
    moments = []
    rejected: list[int] = []
    last_s = data.times[late[0]]
    verdict = monitor.verdict()

    for place, index in enumerate(late):
        moved = speed_m_s * float(data.times[index] - last_s)
        ellipsoid.predict(moved)
        tight.predict(moved)
        last_s = data.times[index]
        name = str(data.names[index])
        z = float(readings[name].read(data.ranges[index]))
        anchor = data.beacons[name]
        verdict = _graver(verdict, _watch(monitor, tight, anchor, z, bound))
        if ellipsoid.measure(anchor, z, bound).empty:
            rejected.append(int(index))
        tight.measure(anchor, z, bound)

        if place + 1 == len(late) or data.times[late[place + 1]] > last_s:
            feasible = ellipsoid.feasible_set()
            truth = data.places[index]
            inside = bool(feasible.contains(truth)), bool(tight.contains(truth))
            rows.append((float(last_s), feasible.area_m2, tight.area_m2, *inside))
            centers.append(ellipsoid.center)
            moments.append(truth)

    untold_m = USUAL_BOUND_M if bound_m is None else bound_m
    times, areas, tight_areas, holds, tight_holds = (np.array(column) for column in zip(*rows, strict=True))
    untold_speed_m_s, untold_inside, untold_areas = _follow_untold(data, told_m_s, untold_m)
    return TargetFinding(
        bound_m=bound,
        speed_m_s=speed_m_s,
        times=times,
        truth=np.array(moments),
        centers=np.array(centers),
        areas=areas,
        tight_areas=tight_areas,
        inside=holds,
        tight_inside=tight_holds,
        untold_bound_m=untold_m,
        untold_speed_m_s=untold_speed_m_s,
        untold_inside=untold_inside,
        untold_areas=untold_areas,
        readings=readings,
        outliers=tuple(sorted(outliers)),
        rejected=tuple(rejected),
        ranges=len(late),
        verdict=verdict,
    )


def _area_m2(untold: LearningSet) -> float:
    if untold.parts == (untold.held,):
        return untold.held.area_m2
    return float(shapely.intersection(_shape([untold.held]), _shape(untold.parts)).area)


def _shape(sets: Sequence[TightSet]) -> shapely.Geometry:
    """Return the union of some sets, which may overlap."""
    pieces = [piece for one in sets for piece in one.polygons]
    owners = np.repeat(np.arange(len(pieces)), [len(piece) for piece in pieces])
    return shapely.union_all(shapely.polygons(shapely.linearrings(np.concatenate(pieces), indices=owners)))


def _follow_untold(data: RangeData, speed_m_s: float | None, bound_m: float) -> tuple[float, NDArray[np.bool_], Floats]:
    """Follow the node as a running team does, without using the known path to learn anything."""
    untold = LearningSet(bound_m, speed_m_s)
    inside = []
    areas = []
    for index, time_s in enumerate(data.times.tolist()):
        name = str(data.names[index])
        untold.measure(time_s, data.beacons[name], float(data.ranges[index]), name)
        ends = index + 1 == len(data.times) or data.times[index + 1] > time_s
        if ends and time_s > data.times[0] + FINDS_OUT_S:
            place = data.places[index]
            inside.append(bool(untold.held.contains(place)) and any(part.contains(place) for part in untold.parts))
            areas.append(_area_m2(untold))
    return untold.speed_m_s, np.array(inside, dtype=np.bool_), np.array(areas)
