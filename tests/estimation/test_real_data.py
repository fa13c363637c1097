"""The filters on other people's ranges: radio beacons around a vehicle, and a tagged trolley among anchors."""

from __future__ import annotations

from dataclasses import dataclass

import numpy as np
import pytest

from estimation.ellipsoids.range_filter import RangeFilter
from estimation.exact_sets.tight_set import TightSet
from estimation.measurements.outlier_rule import Relaxation
from tests.estimation.beacon_data import Floats, positions, read


def test_plaza_beacons() -> None:
    beacons, path, ranges = read("plaza1")
    samples = {}
    for beacon, xy in beacons.items():
        rows = np.array([(t, z) for t, b, z in ranges if b == beacon])
        anchors = positions(path, rows[:, 0])
        samples[beacon] = anchors, rows[:, 1], np.hypot(*(anchors - xy).T)
    centers = []
    areas = []
    for beacon, xy in beacons.items():
        # Scale and offset from the *other* beacons.
        z = np.concatenate([samples[other][1] for other in beacons if other != beacon])
        truth = np.concatenate([samples[other][2] for other in beacons if other != beacon])
        scale, offset = np.linalg.lstsq(np.column_stack([z, np.ones_like(z)]), truth, rcond=None)[0]
        anchors, measured, _ = samples[beacon]
        f = RangeFilter()
        tight = TightSet()
        for passing in range(5):
            for anchor, z_m in zip(anchors, scale * measured + offset, strict=True):
                f.measure(anchor, z_m, 2.0)
                if not passing:
                    tight.measure(anchor, z_m, 2.0)
        assert f.feasible_set().contains(xy) and tight.contains(xy), beacon
        assert tight.area_m2 <= 2.0, (beacon, tight.area_m2)
        centers.append(float(np.hypot(*(f.center - xy))))
        areas.append(tight.area_m2)
    print(f"plaza1: centre errors {np.round(centers, 3)} m, tight areas {np.round(areas, 2)} m²")
    assert np.mean(centers) <= 0.25, centers


@dataclass(frozen=True)
class Trolley:
    """The fast trolley's ranges, in the order of time, without the bias of each anchor; metres and seconds."""

    times: Floats
    anchors: Floats
    ranges: Floats
    truth: Floats

    @property
    def errors(self) -> Floats:
        return self.ranges - np.hypot(*(self.truth - self.anchors).T)

    def follow(self, held: RangeFilter | TightSet) -> tuple[list[int], float, float]:
        """Ranges after which it is outside; RMSE and median area (every ninth: all anchors) after the first fifth."""
        lost = []
        errors = []
        areas = []
        before = self.times[0]
        for i, (t, anchor, z) in enumerate(zip(self.times, self.anchors, self.ranges, strict=True)):
            held.predict(TROLLEY_SPEED_M_S * (t - before))
            held.measure(anchor, z, TROLLEY_BOUND_M)
            before = t
            if held.started:
                inside = held.feasible_set() if isinstance(held, RangeFilter) else held
                estimate = held.center if isinstance(held, RangeFilter) else held.centroid
                if not inside.contains(self.truth[i]):
                    lost.append(i)
                errors.append(np.hypot(*(estimate - self.truth[i])))
                if i % 9 == 0:
                    areas.append(inside.area_m2)
        late = np.square(errors[len(errors) // 5 :])
        return lost, float(np.sqrt(np.mean(late))), float(np.median(areas[len(areas) // 5 :]))


TROLLEY_BOUND_M = 0.39
TROLLEY_SPEED_M_S = 1.0


@pytest.fixture(scope="module")
def trolley() -> Trolley:
    beacons, path, ranges = read("lias_fast")
    times = np.array([t for t, _, _ in ranges])
    truth = positions(path, times)
    names = np.array([beacon for _, beacon, _ in ranges])
    anchors = np.array([beacons[name] for name in names])
    measured = np.array([z for _, _, z in ranges])
    residual = measured - np.hypot(*(truth - anchors).T)
    early = times <= times[0] + (times[-1] - times[0]) / 5.0
    # The bias of each anchor, on the first fifth: the middle of what was seen, as bounds and not means are promised.
    for name in beacons:
        seen = residual[early & (names == name)]
        measured[names == name] -= (seen.min() + seen.max()) / 2.0
    return Trolley(times, anchors, measured, truth)


def test_the_trolley_is_never_outside_the_ellipsoid(trolley: Trolley) -> None:
    lost, rmse, area = trolley.follow(RangeFilter())
    print(f"lias_fast, ellipsoid: RMSE {rmse:.3f} m, median area {area:.2f} m²")
    assert not lost
    assert rmse <= 0.18


def test_the_tight_set_loses_the_trolley_only_to_ranges_that_break_their_bound(trolley: Trolley) -> None:
    """The ellipsoid's slack hides them; a tight set has none. Every loss begins at a false range."""
    false = np.flatnonzero(np.abs(trolley.errors) > TROLLEY_BOUND_M)
    assert len(false) == 8
    lost, rmse, area = trolley.follow(TightSet())
    begins = [i for i in lost if i - 1 not in lost]
    print(f"lias_fast, tight set: outside {len(lost)} times, RMSE {rmse:.3f} m, median area {area:.2f} m²")
    print(f"false ranges {false}, losses begin at {begins}")
    assert set(begins) <= set(false.tolist())
    assert len(lost) <= 0.01 * len(trolley.times)
    assert rmse <= 0.18


@pytest.mark.long
def test_a_relaxed_tight_set_never_loses_the_trolley(trolley: Trolley) -> None:
    """Eight anchors take turns; one of them may be wrong each time round."""
    lost, rmse, area = trolley.follow(TightSet(Relaxation(tolerated=1, block=8)))
    print(f"lias_fast, relaxed: RMSE {rmse:.3f} m, median area {area:.2f} m²")
    assert not lost
    assert rmse <= 0.18
