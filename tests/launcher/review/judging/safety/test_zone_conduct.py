"""Tracks that are made by hand enter keep-out zones and speed in slow ones, and the verdict tells them apart."""

import math

import msgspec
import pytest

from agents.core.plug_ins import DriverChoice
from agents.simulated.ground_truth import GroundTruth
from launcher.review.judging.report import Metrics, measure
from launcher.review.judging.safety.speeding import find_speeding
from launcher.review.judging.safety.zone_entries import find_zone_entries
from launcher.review.judging.text.figure_text import tell_figures
from launcher.review.judging.text.verdict import tell_verdict
from launcher.review.trace.mission_trace import MissionTrace
from planning.environment import Environment
from planning.world.world import World
from planning.world.zone import Zone
from tests.launcher.review.judging.two_storeys import FIRST, GROUND, at, house, walks
from tests.missions import make_mission

HALL = Environment([(0, 0), (12, 0), (12, 8), (0, 8)])
REAL = {"drivers": {"robot1": DriverChoice(driver="some:Driver")}, "pose_error_m": 0.1}
PLANK = {"footprint": ((0.5, 0.1), (-0.5, 0.1), (-0.5, -0.1), (0.5, -0.1)), "robot_radius_m": 0.51}


def strip(name, from_x, to_x, speed_m_s=None, layer=GROUND):
    outline = tuple(at(x, y, layer) for x, y in ((from_x, 3.0), (to_x, 3.0), (to_x, 7.0), (from_x, 7.0)))
    return Zone(name=name, outline=outline, speed_m_s=speed_m_s)


LAB = strip("Lab", 5.0, 8.0)
WARD = strip("Ward", 5.0, 8.0, 0.5)


def trace_of(x_at, *zones, end_s=6.0, heading_rad=None, silent_s=(0.0, 0.0), layer=GROUND, floor=HALL, **settings):
    """The trace of a robot of radius 0.2 m, with a top speed of 1 m/s, whose track runs along y = 5."""
    mission = make_mission((1.0, 1.0), (1.0, 2.0), [(3.0, 5.0)], zones=zones, **settings)
    records = [
        (time_s, peer, msgspec.structs.replace(track, heading_rad=heading_rad))
        for time_s, peer, track in walks(end_s, base=(1.0, 1.0), robot1=lambda time_s: at(x_at(time_s), 5.0, layer))
        if not silent_s[0] < time_s < silent_s[1]
    ]
    return MissionTrace.of(records, mission, space=floor.space)


def up_to(last_x):
    """Drives at 1 m/s from x = 3 to another x, and stands there."""
    return lambda time_s: min(3.0 + time_s, last_x)


def kinds(trace):
    return [entry.kind for entry in find_zone_entries(trace)]


def test_the_rim_of_a_disc_enters():
    metrics = measure(trace_of(up_to(4.85), LAB), HALL)

    assert metrics.failures == (
        "robot1 drove into the keep-out zone 'Lab' 1 time, 0.05 m deep and for 4.2 s, first at 1.9 s, at (4.8, 5.0) m",
    )
    assert dict(tell_figures(metrics))["robots in keep-out zones"] == metrics.failures[0]
    assert msgspec.json.decode(msgspec.json.encode(metrics), type=Metrics).zone_entries == metrics.zone_entries
    assert kinds(trace_of(up_to(4.8), LAB)) == []


def test_a_mission_without_zones_says_nothing_of_them():
    metrics = measure(trace_of(up_to(6.0)), HALL)

    assert (metrics.zone_entries, metrics.speeding, metrics.failures) == (None, None, ())
    assert "zone" not in str([*tell_figures(metrics), *tell_verdict({0: metrics}, None)]).lower()


def test_a_footprint_enters_by_its_heading():
    (entry,) = find_zone_entries(trace_of(up_to(4.7), LAB, heading_rad=0.0, **PLANK))

    assert (entry.kind, entry.depth_m) == ("drove", pytest.approx(0.2))
    assert kinds(trace_of(up_to(4.7), LAB, heading_rad=0.5 * math.pi, **PLANK)) == []
    assert kinds(trace_of(up_to(4.7), LAB, **PLANK)) == [], "without a heading, nothing is proven"


def test_a_footprint_that_lies_across_a_thin_zone_has_entered():
    def leaping(time_s):
        return 4.45 if time_s < 1.0 else 4.7

    trace = trace_of(leaping, strip("Tape", 5.0, 5.01), heading_rad=0.0, robot_speed_m_s=3.0, **PLANK)
    assert kinds(trace) == ["drove"]


@pytest.mark.parametrize(("last_x", "expected"), [(4.75, []), (4.85, ["uncertain"]), (4.95, ["drove"])])
def test_a_real_robot_fails_only_beyond_its_stated_error(last_x, expected):
    metrics = measure(trace_of(up_to(last_x), LAB, **REAL), HALL)

    assert [entry.kind for entry in metrics.zone_entries] == expected
    assert len(metrics.failures) == expected.count("drove")
    assert ("may have entered" in dict(tell_verdict({0: metrics})).get("Zones", "")) == ("uncertain" in expected)


def test_a_simulated_robot_is_judged_by_its_true_body_whatever_its_pose_error():
    assert kinds(trace_of(up_to(4.85), LAB, pose_error_m=0.1)) == ["drove"]


def pushed(time_s):
    """Jumps from x = 3 to x = 6 at 1 s, drives back to x = 4 until 3 s, and then turns round."""
    return 3.0 if time_s < 1.0 else 4.0 + abs(time_s - 3.0)


def test_a_robot_that_is_pushed_in_and_drives_out_is_told_and_does_not_fail():
    metrics = measure(trace_of(pushed, LAB, end_s=3.5), HALL)

    assert metrics.failures == ()
    assert dict(tell_verdict({0: metrics}))["Zones"] == (
        "robot1 came into the keep-out zone 'Lab' 1 time by a start or a jump of its position, first at 1.0 s, "
        "at (6.0, 5.0) m, and was out after 1.2 s"
    )


def test_driving_in_again_fails():
    placed, drove = find_zone_entries(trace_of(pushed, LAB))
    assert (placed.kind, drove.kind, drove.first_s, drove.has_left) == ("placed", "drove", 3.9, False)


def test_the_way_out_may_lead_through_the_next_zone():
    (entry,) = find_zone_entries(trace_of(pushed, strip("Hall", 5.0, 5.5), strip("Lab", 5.5, 8.0), end_s=3.5))
    assert (entry.zone, entry.kind) == ("Lab", "placed")


def test_a_restart_in_a_zone_is_no_entry_and_a_later_jump_excuses_none():
    assert kinds(trace_of(up_to(6.0), LAB, silent_s=(1.0, 4.0))) == ["placed"]
    assert kinds(trace_of(lambda time_s: min(3.0 + time_s, 5.0) if time_s < 4 else 7.0, LAB)) == ["drove"]


def test_a_zone_holds_on_its_own_storey():
    attic = strip("Attic", 5.0, 8.0, layer=FIRST)
    (entry,) = find_zone_entries(trace_of(up_to(6.0), attic, layer=FIRST, floor=house()))

    assert (entry.storey, entry.first_position) == ("first", pytest.approx((4.9, 5.0)))
    assert kinds(trace_of(up_to(6.0), attic, floor=house())) == []


def crossing(speed_m_s):
    """Drives at 1 m/s up to the zone's border at x = 5, and on at another speed."""
    return lambda time_s: 3.0 + time_s if time_s < 2.0 else 5.0 + speed_m_s * (time_s - 2.0)


def test_speeding_fails_and_driving_at_the_limit_does_not():
    (failure,) = measure(trace_of(crossing(0.8), WARD), HALL).failures

    assert failure == (
        "robot1 drove too fast in the speed zone 'Ward' 1 time, at 0.795 m/s or more where 0.5 m/s is allowed, "
        "first at 2.2 s, at (5.2, 5.0) m"
    )
    assert find_speeding(trace_of(crossing(0.5), WARD)) == ()
    assert len(find_speeding(trace_of(crossing(0.51), WARD))) == 1


def test_a_burst_of_one_period_is_speeding_and_a_jump_is_not():
    def with_step(step_m):
        return trace_of(lambda time_s: 6.0 + step_m * (time_s > 3.0), WARD)

    assert [speeding.first_s for speeding in find_speeding(with_step(0.07))] == [3.1]
    assert find_speeding(with_step(1.0)) == ()


@pytest.mark.parametrize("control_hz", [7.0, 10.0, 30.0])
def test_the_ticks_of_a_simulated_body_are_no_speeding(control_hz):
    mission = make_mission((1, 1), (1, 2), [(5.2, 5.0)], body="differential", zones=(WARD,), control_hz=control_hz)
    body = GroundTruth(World(HALL, (1.0, 1.0))).body(mission, "robot1", 0)
    records = []
    for period, (_, peer, track) in enumerate(walks(robot1=(0.0, 0.0))):
        body.advance(period / control_hz)
        body.turn_wheels(0.5, 0.0, 1.0)
        records.append((period / control_hz, peer, msgspec.structs.replace(track, position=body.place)))

    assert body.place[0] > 6.5 and find_speeding(MissionTrace.of(records, mission)) == ()


def test_a_real_robots_jitter_and_repeated_poses_are_no_speeding():
    def jittering(time_s):
        return crossing(0.5)(time_s) + 0.1 * (-1) ** round(10 * time_s)

    def twice_a_second(time_s):
        return crossing(0.5)(math.floor(2 * time_s) / 2)

    assert find_speeding(trace_of(jittering, WARD, **REAL)) == ()
    assert find_speeding(trace_of(twice_a_second, WARD, **{**REAL, "pose_error_m": 0.0}, robot_speed_m_s=2.0)) == ()
    (speeding,) = find_speeding(trace_of(crossing(0.8), WARD, **REAL))
    assert 0.5 < speeding.speed_m_s < 0.8
