"""The error that all ranges have in common is found, and so is how certain it is: on ranges made with known errors."""

from __future__ import annotations

import numpy as np
import pytest

from estimation.measurements.common_error import CommonError, Correction, Middle, Remainder

Floats = np.typing.NDArray[np.float64]

AROUND = np.array([(0.0, 0.0), (10.0, 0.0), (5.0, 8.0)])
ALONE = np.array([(0.0, 0.0)])
IN_LINE = np.array([(0.0, 0.0), (5.0, 0.0), (10.0, 0.0)])
SPEED_M_S = 0.6


def follow(
    anchors: Floats, offset_m: float, scale: float, seed: int, outliers: float = 0.0, side: float = 1.0
) -> CommonError:
    """The filter after 20 s of ranges, twelve a second, to somebody who walks a curve.

    With ``side`` = -1 it begins at the mirror image beyond the x axis.
    """
    rng = np.random.default_rng(seed)
    phase = rng.uniform(0.0, 6.0)
    common = None
    for number in range(240):
        t = number / 12.0
        place = np.array([5.0 + 2.0 * np.cos(phase + t / 5.0), 4.0 + 2.0 * np.sin(phase + t / 4.0)])
        anchor = anchors[number % len(anchors)]
        away = float(np.hypot(*(place - anchor)))
        z = away * (1.0 + scale) + offset_m + rng.uniform(-0.15, 0.15) + 3.0 * (rng.random() < outliers)
        if common is None:
            x, y = (place + rng.normal(0.0, 0.5, 2)).tolist()
            common = CommonError.begin(t, Middle(x, side * y, 0.2, 0.0, 0.2), Correction(), 0.3, SPEED_M_S)
        else:
            common = common.follow(t, (float(anchor[0]), float(anchor[1])), z, SPEED_M_S, checked=True)
        assert common is not None
    return common


@pytest.mark.long
@pytest.mark.parametrize(("offset_m", "scale"), [(0.0, 0.0), (0.35, 0.0), (-0.6, 0.0), (0.1, 0.07)])
@pytest.mark.parametrize("outliers", [0.0, 0.03])
def test_offset_and_scale_are_found(offset_m: float, scale: float, outliers: float) -> None:
    """At 5 m from three places around, in ten walks; and as surely as the filter says."""
    deviations = []
    for seed in range(10):
        common = follow(AROUND, offset_m, scale, seed, outliers)
        at = np.array([0.0, 0.0, 0.0, 0.0, 1.0, 5.0])
        error_m = float(at @ common.mean) - offset_m - 5.0 * scale
        assert abs(error_m) < 0.12
        deviations.append(error_m / float(np.sqrt(at @ common.covariance @ at)))
    assert np.sqrt(np.mean(np.square(deviations))) < 2.0


@pytest.mark.parametrize("seed", range(20))
def test_a_single_observer_near_by_feigns_no_common_error(seed: int) -> None:
    """Somebody walks to and fro around an honest radio, 2 m away: it never tells on which side."""
    rng = np.random.default_rng(seed)
    angle = goal = float(rng.uniform(0.0, 6.0))
    middle = Middle(2.0 * np.cos(angle), 2.0 * np.sin(angle), 0.3, 0.0, 0.3)
    common = CommonError.begin(0.0, middle, Correction(), 0.3, 1.0, checked=True)
    for number in range(1, 72):
        if abs(goal - angle) < 0.1:
            goal = angle + float(rng.choice([-1.0, 1.0]) * rng.uniform(1.0, 3.0))
        angle += float(np.sign(goal - angle)) / 16.0  # eight ranges a second, at 1 m/s
        assert common is not None
        common = common.follow(number / 8.0, (0.0, 0.0), 2.0 + rng.uniform(-0.15, 0.15), 1.0, checked=True)
    assert common is not None
    assert abs(common.mean[4]) < 3.0 * np.sqrt(common.covariance[4, 4])


def test_a_single_observer_learns_nothing_and_the_filter_knows() -> None:
    common = follow(ALONE, 0.6, 0.0, 1)
    assert np.sqrt(common.covariance[4, 4]) > 0.3
    allowed = (-0.3, 0.3)
    assert common.judge(allowed, 1.5, 0.2, Correction()) == Correction()


def test_an_uncertain_error_counts_before_it_is_sure() -> None:
    """Errors of a common offset alone, known to 0.2 m: beyond a bound of 0.3 m, or within it."""
    covariance = np.diag([0.1, 0.1, 0.1, 0.1, 0.2**2, 0.0])
    for offset_m, breaks in ((0.4, True), (-0.4, True), (0.3, False)):
        mean = np.array([0.0, 0.0, 0.0, 0.0, offset_m, 0.0])
        common = CommonError(0.0, mean, covariance, 0.1**2, (Remainder(5.0, 0.0, 1.0),) * 16)
        now = common.judge((-0.3, 0.3), 1.5, 0.05, Correction(), checked=True)
        assert (now != Correction()) == breaks
        assert now.offset_m == (offset_m if breaks else 0.0)


def test_a_bound_that_holds_again_is_taken_again() -> None:
    common = follow(AROUND, 0.0, 0.0, 2)
    assert common.judge((-0.3, 0.3), 1.5, 0.2, Correction(0.4, 0.0, 0.5)) == Correction()


def test_a_common_error_that_outliers_have_feigned_is_forgotten() -> None:
    """Although ranges still reach the bound, if it is as large as it can be."""
    feigned = Correction(0.3, 0.0, 0.9)
    left = tuple(Remainder(5.0, error_m, 1.0) for error_m in np.linspace(-0.25, 0.25, 64).tolist())
    for offset_m, deviation_m, forgotten in ((0.02, 0.1, True), (0.25, 0.1, False), (0.02, 0.2, False)):
        mean = np.array([0.0, 0.0, 0.0, 0.0, offset_m, 0.0])
        covariance = np.diag([0.1, 0.1, 0.1, 0.1, deviation_m**2, 0.0])
        common = CommonError(0.0, mean, covariance, 0.15**2, left)
        assert (common.judge((-0.3, 0.3), 1.5, 0.05, feigned, checked=True) == Correction()) == forgotten


def test_a_correction_allows_for_the_bound_about_the_common_error() -> None:
    common = follow(AROUND, 0.5, 0.0, 3)
    correction = common.judge((-0.2, 0.2), 1.0, 0.2, Correction())
    assert abs(correction.error_m(5.0) - 0.5) <= correction.wider_m < 0.5
    assert common.judge((-0.2, 0.2), 1.0, 0.2, correction) is correction, "nothing new"


def test_a_target_that_is_elsewhere_is_lost() -> None:
    common: CommonError | None = follow(AROUND, 0.0, 0.0, 4)
    for number in range(40):
        if common is None:
            return
        anchor = AROUND[number % 3]
        common = common.follow(20.0 + number / 12.0, (float(anchor[0]), float(anchor[1])), 200.0, SPEED_M_S)
    pytest.fail("it follows nobody")


def test_who_followed_the_mirror_image_keeps_the_common_error() -> None:
    """Ranges from places in line are the same from there, so they tell the same of the radio."""
    misled = follow(IN_LINE, 0.35, 0.0, 5, side=-1.0)
    middle = Middle(5.0, 4.0, 0.5, 0.0, 0.5)
    assert misled.mean[1] < -1.0 and misled.is_lost(middle)
    common = CommonError.begin(20.0, middle, Correction(), 0.3, SPEED_M_S, lost=misled)
    anew = CommonError.begin(20.0, middle, Correction(), 0.3, SPEED_M_S)
    assert common is not None and anew is not None
    assert common.mean[:2].tolist() == [5.0, 4.0]
    assert abs(common.mean[4] - 0.35) < 0.15 < abs(anew.mean[4] - 0.35)
    assert common.covariance[4, 4] == pytest.approx(4.0 * misled.covariance[4, 4]), "half as sure"
    assert common.covariance[4, 4] < anew.covariance[4, 4]


def test_wide_sets_are_no_beginning() -> None:
    assert CommonError.begin(0.0, Middle(0.0, 0.0, 2.0, 0.0, 2.0), Correction(), 0.3, 1.0) is None


def test_the_filter_tells_where_the_target_is_and_when_it_is_lost() -> None:
    common = follow(AROUND, 0.0, 0.0, 5)
    place = common.mean[:2]
    corners = common.outline(common.time_s, SPEED_M_S)
    away = corners - place
    distances = np.einsum("ni,ij,nj->n", away, np.linalg.inv(common.covariance[:2, :2]), away)
    np.testing.assert_allclose(np.sqrt(distances), 3.0)
    assert np.linalg.norm(common.outline(common.time_s + 2.0, SPEED_M_S) - place, axis=1).min() > 1.0, "it has walked"
    x, y = place.tolist()
    assert not common.is_lost(Middle(x + 0.5, y, 0.2, 0.0, 0.2))
    assert common.is_lost(Middle(x + 3.0, y, 0.2, 0.0, 0.2))


@pytest.mark.long
def test_errors_that_last_do_not_pass_for_an_offset() -> None:
    """Four anchors on a car, a person who walks away from it, and radios that are off by 0.1 m for seconds at a time.

    From there the ranges hardly tell an offset, and the filter has to know that.
    """
    anchors = np.array([[0.7, 0.9], [2.6, 0.9], [2.6, -0.9], [0.7, -0.9]])
    deviations = []
    for seed in range(6):
        rng = np.random.default_rng(seed)
        lasting = rng.normal(0.0, 0.1, 4)
        common = None
        for number in range(1200):
            time_s = number / 30.0
            place = np.array([4.0 + 0.7 * time_s, 3.0 * np.sin(time_s / 6.0)])
            if number % 60 == 0:
                lasting = rng.normal(0.0, 0.1, 4)
            at = number % 4
            z = float(np.hypot(*(place - anchors[at]))) + float(lasting[at]) + rng.normal(0.0, 0.02)
            if common is None:
                common = CommonError.begin(time_s, Middle(*place, 0.2, 0.0, 0.2), Correction(), 0.2, SPEED_M_S)
            else:
                common = common.follow(time_s, (float(anchors[at][0]), float(anchors[at][1])), z, SPEED_M_S)
            assert common is not None
        deviations.append(float(common.mean[4]) / float(np.sqrt(common.covariance[4, 4])))
    assert np.sqrt(np.mean(np.square(deviations))) < 2.0


def test_what_the_target_walked_meanwhile_is_no_error_of_a_radio() -> None:
    """A range that took long to come is as old. Here that explains up to 0.3 m of 0.5 m."""
    begun = CommonError.begin(0.0, Middle(5.0, 0.0, 0.01, 0.0, 0.01), Correction(), 0.3, SPEED_M_S)
    assert begun is not None
    left_m = []
    for moved_m in (0.0, 0.3, 0.6):
        after = begun.follow(0.1, (0.0, 0.0), 5.5, SPEED_M_S, moved_m=moved_m)
        assert after is not None
        left_m.append(after.remainders[-1].error_m / after.remainders[-1].share)
    assert left_m[0] - left_m[1] == pytest.approx(0.3)
    assert left_m[2] == 0.0


@pytest.mark.parametrize("anchors", [[(3.0, 0.0), (0.0, 3.0)], [(3.0, 0.0), (2.0, 2.0)], [(1.5, 0.0), (0.0, 2.5)]])
def test_two_radios_and_a_target_that_stands_feign_no_offset(anchors: list[tuple[float, float]]) -> None:
    """Every offset fits two ranges, with another place. So a minute of them has to leave the offset unknown."""
    rng = np.random.default_rng(1)
    common = CommonError.begin(0.0, Middle(0.0, 0.0, 0.1, 0.0, 0.1), Correction(), 0.2, 1.3, checked=True)
    for number in range(480):
        anchor = anchors[number % 2]
        range_m = float(np.hypot(*anchor)) + rng.uniform(-0.1, 0.1)
        common = common.follow(number // 2 / 4.0, anchor, range_m, 1.3, checked=True)
    assert common.covariance[4, 4] ** 0.5 > 0.3
    assert common.judge((-0.2, 0.2), 1.5, 0.05, Correction(), checked=True) == Correction()
