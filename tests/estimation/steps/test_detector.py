"""The step detector on made-up walks whose truth is known, and on other people's logs."""

import math
from itertools import pairwise

import numpy as np
import pytest
from scipy.spatial.transform import Rotation

from estimation import StepDetector
from estimation.steps.attitude import Attitude
from estimation.steps.reckoning import DeadReckoning
from launcher.simulate.studies.steps.log import read_motion_log
from tests.campaigns import real_walks, step_counts
from tests.estimation.steps.made_walks import corners_rad, make_readings, make_stowing, ramp

READINGS = make_readings()
TRUE_S = 1.125 + 0.5 * np.arange(30)


def find_steps(readings):
    return [step for span in StepDetector().feed(readings) for step in span.steps]


def heading_errors_deg(steps, heading_rad=corners_rad):
    return np.degrees([step.turned_rad - heading_rad(step.time_s) for step in steps])


def about(x=0.0, y=0.0, z=0.0):
    return Rotation.from_rotvec(np.column_stack(np.broadcast_arrays(x, y, z)))


def inverted(readings):
    return [one._replace(force_m_s2=tuple(-value for value in one.force_m_s2)) for one in readings]


@pytest.mark.parametrize("rate_hz", [15, 30, 60, 200])
def test_each_step_and_turn_is_found_at_any_rate_with_uneven_times(rate_hz):
    steps = find_steps(make_readings(rate_hz))
    assert [step.time_s for step in steps] == pytest.approx(TRUE_S, abs=0.15)
    assert np.abs(heading_errors_deg(steps)).max() < 2.0
    assert np.mean([step.length_m for step in steps]) == pytest.approx(find_steps(READINGS)[9].length_m, rel=0.05)
    assert not any(step.is_regripped for step in steps)


@pytest.mark.parametrize("is_real", [False, pytest.param(True, marks=pytest.mark.long)])
def test_a_rotated_sensor_gives_the_same_steps_and_turns(is_real):
    file = real_walks.WALKS / "site2_F2" / "06e23f9d_motion.csv"
    if is_real and not file.is_file():
        pytest.skip(real_walks.MISSING)
    readings = read_motion_log(file).readings if is_real else READINGS
    expected = np.array([step[:3] for step in find_steps(readings)])
    assert len(expected) >= 30
    for rotation in Rotation.random(4, 0):
        forces, rates = (rotation.apply([one[field] for one in readings]).tolist() for field in (1, 2))
        rotated = (
            one._replace(force_m_s2=force, turning_rad_s=rate, compass_deg=None)
            for one, force, rate in zip(readings, forces, rates, strict=True)
        )
        assert np.array([step[:3] for step in find_steps(rotated)]) == pytest.approx(expected, abs=1e-6)


def test_a_person_who_stands_and_turns_makes_no_step():
    (span,) = StepDetector().feed(make_readings(bounce_m_s2=0.0))
    assert (span.steps, span.until_s) == ((), pytest.approx(17.0))


def test_steps_are_confirmed_soon_and_batches_change_nothing():
    detector = StepDetector()
    spans = []
    for reading in READINGS:
        for span in detector.feed([reading]):
            spans.append(span)
            assert reading.time_s - span.until_s < 0.25
            for step in span.steps:
                assert span.since_s < step.time_s <= span.until_s
                assert reading.time_s - TRUE_S[reading.time_s > TRUE_S].max() < 0.3
    assert all(one.until_s == other.since_s for one, other in pairwise(spans))
    assert [step for span in spans for step in span.steps] == find_steps(READINGS)


def test_a_gap_parts_the_spans():
    first, second = StepDetector().feed(one for one in READINGS if not 6.9 < one.time_s < 8.9)
    assert (first.until_s, second.since_s) == pytest.approx((6.9, 8.9), abs=0.2)
    assert len(first.steps) + len(second.steps) == pytest.approx(26, abs=1)


@pytest.mark.parametrize(
    "fault",
    [
        *({"time_s": value} for value in (math.nan, math.inf, -math.inf, 1e12, 0.0)),
        *({"force_m_s2": (value, 0.0, 0.0)} for value in (math.nan, math.inf, 1e308, 500.0, 0.0)),
        *({"turning_rad_s": (0.0, 0.0, value)} for value in (math.nan, -math.inf, 100.0)),
    ],
    ids=str,
)
def test_faulty_readings_are_dropped(fault):
    mixed = [one._replace(**fault) if row % 50 == 49 else one for row, one in enumerate(READINGS)]
    assert StepDetector().feed(mixed) == StepDetector().feed(one for row, one in enumerate(READINGS) if row % 50 != 49)


def test_a_faulty_compass_costs_no_step():
    steps = find_steps(one._replace(compass_deg=math.nan) for one in READINGS)
    assert [step.compass_rad for step in steps] == [None] * 30


def test_readings_without_gravity_do_not_pass_for_standing():
    assert StepDetector().feed(one._replace(force_m_s2=(0.0, 0.0, one.force_m_s2[2] - 9.81)) for one in READINGS) == []


def test_a_swinging_leg_neither_changes_the_grip_nor_drifts():
    def held(times_s):
        phase = 2.0 * np.pi * times_s
        return about(0.6 * np.sin(phase), 0.15 * np.cos(phase)) * about(-1.5)

    steps = find_steps(make_readings(held=held))
    assert len(steps) == 30
    assert not any(step.is_regripped for step in steps)
    assert np.abs(heading_errors_deg(steps)).max() < 10.0
    assert all(step.compass_rad is None for step in steps)


@pytest.mark.parametrize("tilt_rad", [1.2, -1.6, 3.1])
def test_a_lasting_tilt_marks_one_step_and_later_turns_are_right(tilt_rad):
    steps = find_steps(make_readings(held=lambda times_s: about(tilt_rad * ramp(times_s, 7.0))))
    (regripped,) = (step for step in steps if step.is_regripped)
    assert 7.5 < regripped.time_s < 9.2
    assert np.ptp(heading_errors_deg(steps[steps.index(regripped) :])) < 3.0


def test_stowing_the_phone_while_standing_gives_few_steps_and_marks_the_next_one(monkeypatch):
    stowings = [make_stowing(seed) for seed in range(10)]
    walk = [one._replace(time_s=one.time_s + 12.0) for one in make_readings(held=lambda _: about(-1.6), lasts_s=4.0)]
    counts = [len(find_steps(readings)) for readings in stowings]
    assert any(step.is_regripped for step in find_steps(stowings[0] + walk))

    monkeypatch.setattr(Attitude, "is_tilting", False)
    peaks = [len(find_steps(readings)) for readings in stowings]
    assert min(peaks) >= 6
    assert sum(counts) < 0.5 * sum(peaks)


def test_a_person_who_sets_off_while_stowing_the_phone_keeps_all_steps():
    readings = make_readings(held=lambda times_s: about(-2.0 * ramp(times_s, 0.0, 6.0)))
    detector = StepDetector()
    spans = [(reading.time_s, span) for reading in readings for span in detector.feed([reading])]
    steps = [(told_s, span, step) for told_s, span in spans for step in span.steps]
    assert max(told_s - step.time_s for told_s, _, step in steps) > 1.0, "no step was held back"
    assert [step.time_s for _, _, step in steps] == pytest.approx(TRUE_S, abs=0.15)
    assert all(span.since_s < step.time_s <= span.until_s for _, span, step in steps)


def test_a_swinging_leg_costs_a_short_walk_no_step():
    def held(times_s):
        return about(0.5 * np.sin(2.0 * np.pi * times_s) * ((times_s > 1.0) & (times_s < 3.0)) - 1.5)

    assert len(find_steps(make_readings(held=held, lasts_s=4.0))) == 4


@pytest.mark.parametrize(("tilt_deg", "counts"), [(0, True), (45, True), (75, False), (-90, False)])
def test_the_compass_counts_unless_the_top_points_up_or_down(tilt_deg, counts):
    step = find_steps(make_readings(held=lambda _: about(math.radians(tilt_deg))))[14]
    assert (step.compass_rad and math.cos(step.compass_rad)) == (pytest.approx(-1.0) if counts else None)  # west


def test_a_compass_reveals_inverted_gravity_at_a_corner():
    steps = find_steps(inverted(READINGS))
    (corrected,) = (row for row, step in enumerate(steps) if step.is_regripped)
    assert 5.0 < steps[corrected].time_s < 7.0
    assert np.ptp(heading_errors_deg(steps[corrected:])) < 2.0


def test_a_compass_that_jumps_does_not_mirror_the_turns():
    jumping = [one._replace(compass_deg=100.0 * (one.time_s // 0.5 % 3)) for one in READINGS if one.time_s < 5.0]
    assert np.abs(heading_errors_deg(find_steps(jumping + READINGS[len(jumping) :]))).max() < 2.0


def test_the_path_stays_straight_after_the_compass_has_moved_with_a_new_grip():
    def held(times_s):
        return about(y=1.4 * ramp(times_s, 5.0)) * about(z=0.8 * ramp(times_s, 5.0))

    (span,) = StepDetector().feed(make_readings(held=held, heading_rad=np.zeros_like))
    marks = [mark for mark in DeadReckoning(0.0).add(span) if mark.grips]
    legs = np.diff([complex(mark.x_m, mark.y_m) for mark in marks])
    assert np.ptp(np.degrees(np.angle(legs[legs != 0.0]))) < 2.0


@pytest.mark.long
def test_real_steps_are_as_long_as_the_track_assumes():
    if not (files := sorted(real_walks.WALKS.glob("*/*_motion.csv"))):
        pytest.skip(real_walks.MISSING)
    steps = [step for file in files for step in find_steps(read_motion_log(file).readings)]
    assert np.mean([step.length_m for step in steps]) == pytest.approx(0.7, abs=0.01)
    assert not any(step.is_regripped for step in steps)


@pytest.mark.long
def test_real_steps_are_counted_for_each_way_of_carrying():
    if not (counts := [*step_counts.count_validation(step_counts.LOGS, "user1_*.csv")]):
        pytest.skip(step_counts.MISSING.format(step_counts.LOGS))
    errors = np.abs([one.error_percent for one in counts])
    assert (len(errors), errors.mean() < 5.0, errors.max() < 10.0) == (6, True, True)
