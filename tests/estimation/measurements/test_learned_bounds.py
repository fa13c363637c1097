"""What ranges tell of radios: nothing while the bound holds, and a true bound soon after it is broken."""

from __future__ import annotations

from dataclasses import dataclass, replace

import numpy as np
import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from estimation.exact_sets.learning_set import LearningSet
from estimation.exact_sets.tight_set import TightSet
from estimation.measurements.common_error import Correction, Middle
from estimation.measurements.learned_bounds import ENOUGH, LATE_M, AnchoredRange, Check, LearnedBounds
from tests.estimation.beacon_data import positions, read
from tests.further import FURTHER, further

Floats = np.typing.NDArray[np.float64]


def checks_of(rng: np.random.Generator, count: int, low: float, high: float, hidden: bool = False) -> list[Check]:
    distances = rng.uniform(1.0, 30.0, count)
    return [Check(d + e, d, hidden) for d, e in zip(distances, rng.uniform(low, high, count), strict=True)]


@settings(max_examples=100, deadline=None)
@given(st.floats(0.05, 1.0), st.integers(0, 10_000))
def test_a_bound_that_holds_stays_as_it_is(bound_m: float, seed: int) -> None:
    rng = np.random.default_rng(seed)
    known = LearnedBounds(bound_m)
    for hidden in (False, True):
        after = known.checked("robot1", checks_of(rng, 40, -bound_m, bound_m, hidden))
        assert after.read("robot1", 5.0, (0.4, 0.3)) == (5.0, (0.4, 0.3)) or (hidden and len(after.hidden) < ENOUGH)
        assert hidden == after.through_walls


@settings(max_examples=100, deadline=None)
@given(st.floats(-2.0, 2.0), st.floats(0.02, 0.5), st.integers(0, 10_000))
def test_a_broken_bound_is_replaced_by_one_that_holds(bias_m: float, noise_m: float, seed: int) -> None:
    """Two seconds of checks; then hardly any range of that radio is outside, and other radios are read as before."""
    rng = np.random.default_rng(seed)
    low = bias_m - noise_m
    high = bias_m + noise_m
    known = LearnedBounds(0.2).checked("robot1", checks_of(rng, 32, low, high))
    errors = rng.uniform(low, high, 1000)
    read_m, (below, above) = known.read("robot1", 10.0, (0.2, 0.2))
    assert above + below >= 0.4 - 1e-9, "never narrower"
    kept = (10.0 - errors >= read_m - below) & (10.0 - errors <= read_m + above)
    outside = np.abs(errors) > 0.2
    assert kept.mean() >= 0.99 or (outside.mean() < 0.25 and kept.mean() >= 1.0 - outside.mean())
    assert above + below <= max(0.4, 3.0 * noise_m) + 1e-9
    assert known.read("robot2", 10.0, (0.2, 0.2)) == (10.0, (0.2, 0.2))


def test_outliers_are_no_reason_to_doubt_a_bound() -> None:
    rng = np.random.default_rng(3)
    checks = checks_of(rng, 32, -0.1, 0.1)
    for at in (3, 12, 25):
        checks[at] = checks[at]._replace(range_m=checks[at].range_m + 2.0)
    known = LearnedBounds(0.2)
    for check in checks:
        known = known.checked("robot1", [check])
    assert not known.changes(LearnedBounds(0.2))


def test_a_range_may_be_late_wherever_a_wall_may_be_until_walls_have_stopped_many() -> None:
    stated = LearnedBounds(0.2)
    assert stated.read("robot1", 10.0, (0.2, 0.2), in_sight=True) == (10.0, (0.2, 0.2))
    read_m, (below, above) = stated.read("robot1", 10.0, (0.2, 0.2), in_sight=False)
    assert (read_m - below, read_m + above) == pytest.approx((10.0 - 0.2 - LATE_M, 10.2))
    silent = [Check(0.0, 5.0, hidden=True, answered=False)] * ENOUGH
    assert not stated.checked("robot1", silent[1:]).stopped_by_walls
    stopped = stated.checked("robot1", silent)
    assert stopped.stopped_by_walls and not stopped.through_walls and not stated.changes(stopped)
    assert not stopped.checked("robot2", [Check(5.1, 5.0, hidden=True)]).stopped_by_walls, "one was heard"


def test_what_comes_through_walls_concerns_all_radios() -> None:
    rng = np.random.default_rng(4)
    stated = LearnedBounds(0.2)
    few = stated.checked("robot1", checks_of(rng, 3, 0.2, 0.4, hidden=True))
    many = few.checked("robot2", checks_of(rng, 20, 0.2, 0.4, hidden=True))
    for known in (few, many):
        read_m, (below, above) = known.read("robot3", 10.0, (0.2, 0.2))
        assert known.through_walls and read_m - below <= 9.6 + 1e-9 and read_m + above >= 10.2 - 1e-9
    assert sum(many.read("robot3", 10.0, (0.2, 0.2))[1]) < sum(few.read("robot3", 10.0, (0.2, 0.2))[1])


@dataclass(frozen=True)
class Log:
    """Ranges from known places to a target that moves; metres, seconds."""

    times: Floats
    names: list[str]
    anchors: Floats
    ranges: Floats
    truth: Floats
    speed_m_s: float

    def follow(self, learning: bool, bound_m: float) -> tuple[float, float]:
        """Share of time outside from 10 s after the first range on, and the median area, m²."""
        untold = LearningSet(bound_m, self.speed_m_s)
        fixed = TightSet()
        last_s = float(self.times[0])
        inside = []
        areas = []
        for t, name, anchor, z, place in zip(
            self.times.tolist(), self.names, self.anchors, self.ranges.tolist(), self.truth, strict=True
        ):
            if learning:
                untold.measure(t, anchor, z, name)
            else:
                fixed.predict(self.speed_m_s * (t - last_s))
                fixed.measure(anchor, z, bound_m)
            last_s = t
            held, parts = (untold.held, untold.parts) if learning else (fixed, (fixed,))
            if t > self.times[0] + 10.0:
                inside.append(held.contains(place) and any(part.contains(place) for part in parts))
                areas.append(held.area_m2)
        return 1.0 - float(np.mean(inside)), float(np.median(areas))


@pytest.mark.long
@pytest.mark.parametrize(
    ("name", "speed_m_s", "seconds"),
    [pytest.param("lias_fast", 1.0, 60.0, marks=FURTHER), ("plaza1", 2.0, 700.0)],
    ids=["lias_fast", "plaza1"],
)
def test_real_radios_that_nobody_has_calibrated(name: str, speed_m_s: float, seconds: float) -> None:
    """Half of one set's ranges, and nearly all of the other's, are off by more than 0.2 m."""
    beacons, path, ranges = read(name)
    ranges = [one for one in ranges if one[0] <= ranges[0][0] + seconds]
    times = np.array([t for t, _, _ in ranges])
    z = np.array([z for _, _, z in ranges])
    anchors = np.array([beacons[beacon] for _, beacon, _ in ranges])
    names = [str(beacon) for _, beacon, _ in ranges]
    log = Log(times, names, anchors, z, positions(path, times), speed_m_s)
    outside, area = log.follow(learning=True, bound_m=0.2)
    known_m = float(np.quantile(np.abs(z - np.hypot(*(log.truth - anchors).T)), 0.999))
    _, known_area = log.follow(learning=False, bound_m=known_m)
    print(f"{name}: outside {outside:.2%}, {area:.2f} m²; with a known bound of {known_m:.2f} m {known_area:.2f} m²")
    assert outside <= 0.01
    assert area <= 2.0 * known_area


AROUND = ((0.0, 0.0), (10.0, 0.0), (10.0, 8.0), (0.0, 8.0), (5.0, 0.0), (5.0, 8.0))
ALONG_A_WALL = ((0.0, 0.0), (3.0, 0.0), (7.0, 0.0), (10.0, 0.0))
ON_ONE_SIDE = ((0.0, 0.0), (1.0, 0.0), (0.0, 1.0), (0.0, 8.0), (5.0, 0.0), (2.0, 2.0))


def walk(places: tuple[tuple[float, float], ...], bias_m: float, outliers: float = 0.0, outlier_m: float = 2.0) -> Log:
    """A minute of ranges to somebody whose own radio makes all of them longer."""
    rng = np.random.default_rng(5)
    times = np.arange(0.0, 60.0, 0.05)
    truth = np.column_stack([5.0 + 3.0 * np.cos(times / 9.0), 4.0 + 3.0 * np.sin(times / 7.0)])
    which = np.arange(len(times)) % len(places)
    anchors = np.array(places)[which]
    z = np.hypot(*(truth - anchors).T) + bias_m + rng.uniform(-0.1, 0.1, len(times))
    z += outlier_m * (rng.random(len(times)) < outliers)
    return Log(times, [str(one) for one in which], anchors, z, truth, speed_m_s=0.6)


@pytest.mark.long
@pytest.mark.parametrize("bias_m", [-0.8, *further(0.35, 1.5)])
def test_a_target_whose_own_radio_is_wrong_is_not_lost(bias_m: float) -> None:
    """No check can show that, but ranges from all sides contradict each other."""
    log = walk(AROUND, bias_m)
    outside, area = log.follow(learning=True, bound_m=0.2)
    assert outside <= 0.01 and area <= 1.5
    assert log.follow(learning=False, bound_m=0.2)[0] > 0.2, "a set that believes its bound loses it"


@pytest.mark.long
@pytest.mark.parametrize("bias_m", [-0.5, *further(0.0, 0.35), 0.8])
def test_a_mirror_image_does_not_hide_what_a_radio_is_like(bias_m: float) -> None:
    """Behind the wall that all anchors hang on, ranges are the same. So the set has two parts for good."""
    log = walk(ALONG_A_WALL, bias_m)
    outside, area = log.follow(learning=True, bound_m=0.2)
    assert outside <= 0.01
    _, known_area = log.follow(learning=False, bound_m=max(0.2, abs(bias_m) + 0.1))
    assert area <= 2.5 * known_area


def test_radios_that_break_their_bound_now_and_then_are_found_out() -> None:
    """Any of their errors can be motion, but all together scatter too much for the bound."""
    log = walk(AROUND, 0.0)
    errors = np.random.default_rng(8).normal(0.1, 0.08, len(log.times))
    ranges = np.hypot(*(log.truth - log.anchors).T) + errors
    every_other = slice(None, None, 2)
    log = Log(*(some[every_other] for some in (log.times, log.names, log.anchors, ranges, log.truth)), log.speed_m_s)
    assert np.mean(errors > 0.2) < 0.15
    assert log.follow(learning=True, bound_m=0.2)[0] <= 0.01
    assert log.follow(learning=False, bound_m=0.2)[0] > 0.1


@pytest.mark.long
@pytest.mark.parametrize("outliers", [0.0, 0.03])
def test_nothing_is_learned_without_need(outliers: float) -> None:
    log = walk(AROUND, 0.0, outliers)
    outside, area = log.follow(learning=True, bound_m=0.2)
    assert outside == 0.0
    assert (0.0, pytest.approx(area, rel=0.01)) == log.follow(learning=False, bound_m=0.2)


def test_radios_on_one_side_may_be_off_alike_as_long_as_little_is_known() -> None:
    """So the set is larger at first. As the target gets around, it becomes what it is for a bound that is believed."""
    log = walk(ON_ONE_SIDE, 0.0)
    outside, area = log.follow(learning=True, bound_m=0.2)
    believing, believed = log.follow(learning=False, bound_m=0.2)
    assert outside == believing == 0.0
    assert 0.99 * believed <= area <= 1.25 * believed


@pytest.mark.long
def test_a_person_that_turns_round_does_not_leave_the_set() -> None:
    """Behind a body, all radios read 0.35 m longer. From one side, nothing tells that from a longer way."""
    log = walk(((0.0, 0.0), (1.0, 0.0), (0.0, 1.0), (1.0, 1.0)), -0.1)
    turned = log.times % 24.0 > 12.0
    log = replace(log, ranges=log.ranges + 0.35 * turned)
    assert log.follow(learning=True, bound_m=0.2)[0] <= 0.01
    assert log.follow(learning=False, bound_m=0.2)[0] > 0.01


@pytest.mark.long
@pytest.mark.parametrize("outlier_m", [-0.5, 0.35, 0.5])
def test_a_wrong_range_that_agrees_with_the_set_does_not_narrow_it(outlier_m: float) -> None:
    """It is too little off to contradict the set, and too much for all other ranges."""
    log = walk(AROUND, 0.0, 0.03, outlier_m)
    outside, area = log.follow(learning=True, bound_m=0.2)
    believing, narrowed = log.follow(learning=False, bound_m=0.2)
    assert outside < 0.5 * believing
    assert area <= 1.1 * narrowed


def test_the_common_error_is_sought_anew_once_a_radio_is_corrected() -> None:
    """What all have in common was mixed up with what a radio reads wrong. So is a correction that came of it."""
    rng = np.random.default_rng(4)
    middle = Middle(5.0, 0.0, 0.1, 0.0, 0.1)
    placed = AnchoredRange(0.0, 0.0, 0.0, 5.0)
    known = LearnedBounds(0.3, 1.0).checked("robot1", checks_of(rng, 16, -0.1, 0.1))
    known = known.ranged("robot1", placed, False, middle=middle)
    assert known.common is not None
    known = replace(known, correction=Correction(0.0, 0.0, 1.5))
    same = known.checked("robot1", checks_of(rng, 16, -0.1, 0.1))
    assert (same.common, same.correction) == (known.common, known.correction)
    corrected = known.checked("robot2", checks_of(rng, 16, 0.3, 0.5))
    assert (corrected.common, corrected.correction) == (None, Correction())
    assert known.changes(corrected)


@given(st.floats(-3.0, 3.0), st.floats(-0.1, 0.1), st.floats(0.0, 1.0))
def test_whatever_a_team_takes_for_a_common_error_it_allows_for_honest_ranges_too(offset_m, scale, wider_m) -> None:
    correction = Correction(offset_m, scale, wider_m)
    known = replace(LearnedBounds(0.2).checked("robot1", [Check(5.0, 5.0, False)]), correction=correction)
    read_m, (below, above) = known.read("robot1", 10.0, (0.3, 0.25))
    corrected_m = 10.0 - correction.error_m(10.0)
    assert read_m - below == pytest.approx(min(10.0, corrected_m - wider_m) - 0.3)
    assert read_m + above == pytest.approx(max(10.0, corrected_m + wider_m) + 0.25)


def test_a_set_that_ranges_contradict_does_not_take_the_filter_with_it() -> None:
    """Ranges from all round read 0.6 m long. So the set is false, and says that the filter is in the wrong place."""
    known = LearnedBounds(0.3, 0.5).checked("robot1", [Check(5.0, 5.0, False)])
    for number in range(60):
        placed = AnchoredRange(number / 16.0, 6.0 * np.cos(2.0 * number), 6.0 * np.sin(2.0 * number), 6.6)
        known = known.ranged("robot1", placed, number % 3 == 0, False, Middle(1.2, 0.0, 0.001, 0.0, 0.001), True)
    assert known.correction.error_m(6.6) == pytest.approx(0.6, abs=0.1)
