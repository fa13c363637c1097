"""The guard as a whole: each limit binds and is named, and no command or missing part gets past it."""

import math
from dataclasses import replace

import numpy as np
import pytest
from msgspec import structs

from agents.core.hold_ups import HOLD_UPS
from agents.core.wheel_limits import BUILT_IN_LIMITS
from agents.robot.steering.lateness import DURATIONS
from planning.guard.body import BodyState
from planning.guard.limits import LIMITS
from planning.guard.scene import Commands, FlightEntry, Motion, ScanScene, Scene, SpeedZone
from planning.guard.verdict import judge, length_on_ground, turning_s
from tests.missions import steered_body
from tests.planning.guard.scenes import BODY, MISSION, hazard_at, permitted, scene_of

AHEAD = np.array([(0.7, -5.0, 0.7, 5.0, 0.0)])
STEPS = FlightEntry((0.6, 0.0), (1.0, 0.0), 1.0, 0.5)


def zone_between(west_m, east_m, limit_m_s):
    corners = np.array([(west_m, -5.0), (east_m, -5.0), (east_m, 5.0), (west_m, 5.0)])
    return SpeedZone(np.column_stack([corners, np.roll(corners, -1, axis=0), np.zeros(4)]), limit_m_s)


BINDING = [
    ("lease", {"lease_s": 0.0}),
    ("lease", {"lease_s": math.nan}),
    ("operator", {"is_held": True}),
    ("odometry", {"motion": scene_of(1.2).motion._replace(trusted_m_s=0.0)}),
    ("odometry", {"motion": scene_of(1.2).motion._replace(trusted_m_s=1.0)}),
    ("walls", {"walls": AHEAD}),
    ("scan", {"scan": ScanScene(0.1, np.array([(0.6, 0.0, 0.6, 0.0, 0.2)]))}),
    ("scan", {"scan": ScanScene(0.7)}),
    ("scan", {"scan": ScanScene(0.1, passers_by=[hazard_at(1.8, 0.0, who=None)])}),
    ("unseen", {"scan": ScanScene(0.1, unseen=np.array([(0.6, 0.0)]))}),
    ("person", {"persons": [hazard_at(1.8, 0.0)]}),
    ("stairs", {"flights": [STEPS._replace(middle=(0.2, 0.0))]}),
    ("stairs", {"flights": [STEPS._replace(barred_by="agent")]}),
    ("stairs", {"pace_m_s": 0.5}),
    ("keep_out", {"barriers": AHEAD}),
    ("keep_out", {"is_in_keep_out": True}),
    ("speed_zone", {"speed_zones": [zone_between(0.3, 9.0, 0.5)]}),
    ("speed_zone", {"speed_zones": [zone_between(-9.0, 9.0, 1.0)]}),
    ("ground", {"ground": np.array([(0.0, 0.0, 0.3, 0.0, BODY.ground_m)])}),
]


def test_the_names_of_the_limits_stay():
    promised = ["lease", "operator", "walls", "scan", "person", "stairs", "ground"]
    assert [one.__name__ for one in LIMITS if one.__name__ in promised] == promised


def test_each_limit_has_words_and_a_case():
    names = {one.__name__ for one in LIMITS}
    assert HOLD_UPS.keys() - {"teammate", "passer_by", "choice", "stuck"} == names, "see agents/core/hold_ups.py"
    names.remove("backing")  # it binds only in reverse: see test_backing.py
    assert {name for name, _ in BINDING} == names, "add a scene in which the limit binds to BINDING"


@pytest.mark.parametrize(("name", "part"), BINDING)
def test_each_limit_slows_the_robot_and_is_named(name, part):
    assert permitted(scene_of(1.2)) == (1.5, 0.0, "")
    speed_m_s, _, limit = permitted(scene_of(1.2, **part))
    assert speed_m_s < 1.2 and limit == name


def test_a_scene_that_lacks_its_parts_forbids_all_motion():
    assert permitted(Scene(body=BODY, motion=scene_of().motion), 1.0, 1.0)[:2] == (0.0, 0.0)


@pytest.mark.parametrize("part", [{"lease_s": 0.0}, {"is_held": True}, {"scan": ScanScene(math.inf)}])
def test_turning_on_the_spot_needs_a_lease_no_hold_and_scans(part):
    hemmed_in = {"persons": [hazard_at(0.3, 0.0)], "ground": np.empty((0, 5))}
    assert permitted(scene_of(**hemmed_in), 0.0, 2.0)[1] == 2.0 and turning_s(scene_of(**hemmed_in)) == 1.0
    assert permitted(scene_of(**part), 0.0, 2.0)[1] == turning_s(scene_of(**part)) == 0.0
    assert turning_s(scene_of(0.2)) == 0.0, "a robot that still rolls does not turn on the spot"


@pytest.mark.parametrize("speed_m_s", [math.nan, math.inf, -math.inf, 1e30, -9.0, 0.02])
@pytest.mark.parametrize("turning_rad_s", [math.nan, math.inf, -50.0, 0.0])
def test_no_command_exceeds_the_body_or_creeps(speed_m_s, turning_rad_s):
    body = replace(BODY, dynamics=BODY.dynamics._replace(wheel_m_s=1.0, axle_m=0.3))
    speed_m_s, turning_rad_s, _ = permitted(scene_of(0.9, body=body), speed_m_s, turning_rad_s)
    assert abs(speed_m_s) + 0.15 * abs(turning_rad_s) <= 1.0 and abs(turning_rad_s) <= 3.0
    assert speed_m_s == 0.0 or abs(speed_m_s) > 0.03


@pytest.mark.parametrize("first", [(-9.0, 0.0), (math.nan, 0.0)])
def test_a_path_is_judged_from_where_the_robot_is(first):
    scene = scene_of(body=steered_body(MISSION), walls=AHEAD - (0.35, 0, 0.35, 0, 0))
    verdict = judge(scene, Commands(np.array([1.5]), np.zeros(1), np.array([[first, (9.0, 0.0)]])))
    assert verdict.speeds_m_s.item() < 0.2


def test_a_driver_gets_a_path_only_as_far_as_the_ground_reaches():
    scene = scene_of(ground=np.array([(0.0, 0.0, 1.0, 0.0, BODY.ground_m + 0.01)]))
    assert length_on_ground(scene, np.array([(0.0, 0.0), (0.5, 0.0), (3.0, 0.0)])) == pytest.approx(1.0)
    assert length_on_ground(scene, np.array([(0.0, 0.0), (0.0, 3.0)])) == 0.0


def test_a_body_that_slides_sideways_needs_room_there():
    beside = np.array([(-5.0, 0.45, 5.0, 0.45, 0.0)])
    for sideways_m_s, limit in ((-1.2, ""), (1.2, "walls")):
        sliding = Motion(BodyState(0.0, 0.0, 0.0, 1.0, 0.0), 1.0, sideways_m_s)
        assert permitted(scene_of(motion=sliding, walls=beside), 1.0)[2] == limit


def test_a_robot_may_always_drive_away_from_a_barred_flight():
    barred = [STEPS._replace(middle=(0.1, 0.0), barred_by="agent")]
    assert permitted(scene_of(flights=barred))[0] == 0.0
    assert permitted(scene_of(1.2, heading_rad=math.pi, flights=barred))[0] == 1.5


def test_a_robot_has_its_pace_before_the_error_of_its_pose_can_put_it_onto_a_flight():
    def permitted_m_s(before_m):
        return permitted(scene_of(0.5, flights=[STEPS._replace(middle=(before_m, 0.0))]))[0]

    assert permitted_m_s(0.2) <= STEPS.pace_m_s < permitted_m_s(0.6)


@pytest.mark.parametrize("part", ["walls", "scan"])
def test_a_body_that_may_stray_from_its_track_needs_more_room(part):
    beside = np.array([(0.3, 0.4, 5.0, 0.4, 0.0 if part == "walls" else BODY.wall_m)])
    parts = {part: beside if part == "walls" else ScanScene(0.1, beside)}
    for astray_m, limit in ((0.0, ""), (0.2, part)):
        motion = Motion(BodyState(0.0, 0.0, 0.0, 1.2, 0.0), 1.2, astray_m=astray_m)
        assert permitted(scene_of(motion=motion, **parts))[2] == limit


@pytest.mark.parametrize("periods", DURATIONS)
@pytest.mark.parametrize(("control_hz", "oldest_s"), [(10.0, 0.6), (5.0, 0.6), (2.0, 1.3)])
def test_longer_commands_allow_no_older_scans(periods, control_hz, oldest_s):
    body = steered_body(structs.replace(MISSION, control_hz=control_hz), BUILT_IN_LIMITS, lasts_periods=periods)
    assert permitted(scene_of(body=body, scan=ScanScene(oldest_s - 0.01)))[0] > 0.0
    assert permitted(scene_of(body=body, scan=ScanScene(oldest_s + 0.01))) == (0.0, 0.0, "scan")
