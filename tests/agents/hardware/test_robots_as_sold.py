"""A profile, or the same keys from a user, is one robot in the built-in body, MuJoCo, rollouts, guard and driver."""

from __future__ import annotations

from pathlib import Path

import msgspec
import numpy as np
import pytest

from agents.core.plug_ins import DriverChoice
from agents.core.wheel_limits import BUILT_IN_LIMITS, TICK_S
from agents.mission import Mission
from agents.peer.composition import Casting
from agents.ros2.options import Ros2Options
from agents.simulated.bodies.simulator_body import SimulatorBody
from launcher.describe.scenario_file.preparation import make_mission, prepare
from launcher.describe.scenario_file.robot_tables import drivers_of
from launcher.describe.scenario_file.scenario import ScenarioFault, parse_scenario
from launcher.simulate.virtual_team import simulate
from planning.environment import Environment
from planning.footprint import Box
from planning.guard.body import BodyState
from planning.guard.outlines import Margin
from planning.steering.rollouts import STEP_S, STEPS, roll_out
from planning.steering.routes import Room
from tests.missions import steered_body

HALL = Environment([(-40, -2), (40, -2), (40, 40), (-40, 40)])
OWN = (
    'body = "differential"\nspeed_m_s = 0.7\ndeceleration_m_s2 = 0.5\nturning_rad_s = 1.2\nturning_rad_s2 = 2\n'
    "wheel_m_s = 0.8\naxle_m = 0.5\nlatency_s = 0.4\nusual_latency_s = 0.25\n"
    "scan_hz = 4\nscan_reach_m = 6\nscan_field_deg = 240"
)
SHEETS = {
    # speed, acceleration, turning, its acceleration, wheel, axle; latency; rate, reach and field of the scanner
    'profile = "turtlebot3"': ((0.205, 2.5, 2.56, 3.2, 0.205, 0.16), 0.15, (5, 3.5, 360)),
    'profile = "turtlebot4"': ((0.306, 0.9, 1.9, 3.2, 0.306, 0.233), 0.15, (7.4, 12, 360)),
    'profile = "jackal"': ((2.0, 2.0, 2.0, 4.0, 2.0, 0.0), 0.15, (40, 30, 270)),
    OWN: ((0.7, 0.5, 1.2, 2.0, 0.8, 0.5), 0.25, (4, 6, 240)),
}
BRAKES_M_S2 = dict(zip(SHEETS, (2.5, 0.9, 3.0, 0.5), strict=True))
every_robot = pytest.mark.parametrize("keys", SHEETS, ids=["turtlebot3", "turtlebot4", "jackal", "own"])


def read(keys):
    head = 'map = "office"\nbase.position = [0, 9]\nagent.start = [3, 9]\n[robots]\ncount = 1\nscanner = true\n'
    return parse_scenario(head + keys, Path("trial.toml"))


def mission_of(keys):
    """The mission as a peer reads it from its file."""
    made = make_mission(read(keys), ((0.0, 0.0),), None, {}, None)
    return msgspec.json.decode(msgspec.json.encode(made), type=Mission)


def body_of(keys):
    return Casting(mission := mission_of(keys), HALL).truth.body(mission, "robot1", 0)


def measure_peaks(speeds, turnings, step_s, axle_m):
    """The first six figures of a data sheet, from velocities over time."""
    wheels = np.abs(speeds) + 0.5 * axle_m * np.abs(turnings)
    is_steady = (np.abs(np.diff(speeds)) < 1e-9) & (np.abs(np.diff(turnings)) < 1e-9)
    series = speeds, np.diff(speeds) / step_s, turnings, np.diff(turnings) / step_s, wheels[..., 1:][is_steady]
    return (*(float(np.abs(one).max()) for one in series), axle_m)


@every_robot
def test_a_built_in_body_that_is_told_too_much_does_what_its_data_sheet_says(keys):
    sheet, latency_s, _ = SHEETS[keys]
    body = body_of(keys)
    poses = []
    for tick in range(450):
        body.advance(tick * TICK_S)
        body.turn_wheels(9.0, (0.0, 0.9, 9.0)[tick // 150], 1.0)
        poses.append((*body.place, body.heading_rad))
    steps = np.diff(poses, axis=0) / TICK_S
    speeds = np.hypot(steps[:, 0], steps[:, 1])
    assert measure_peaks(speeds, steps[:, 2], TICK_S, sheet[-1]) == pytest.approx(sheet)
    assert np.flatnonzero(speeds)[0] * TICK_S == pytest.approx(latency_s, abs=TICK_S)


@pytest.mark.parametrize(
    ("keys", "acceleration_m_s2", "deceleration_m_s2"),
    [
        ('profile = "jackal"', 2.0, 3.0),
        ('profile = "jackal"\ndeceleration_m_s2 = 1', 1.0, 1.0),
        ('profile = "jackal"\ndeceleration_m_s2 = 4', 2.0, 4.0),
        ('profile = "jackal"\nacceleration_m_s2 = 5', 5.0, 3.0),
        ('body = "differential"\nacceleration_m_s2 = 0.5', 0.5, 3.0),
        ('body = "differential"\ndeceleration_m_s2 = 4', 4.0, 4.0),
    ],
)
def test_body_and_guard_accelerate_and_brake_as_stated(keys, acceleration_m_s2, deceleration_m_s2):
    body = body_of(keys)
    for direction in (1.0, -1.0):
        places = []
        for tick in range(300):
            body.advance((tick + (300 if direction < 0.0 else 0)) * TICK_S)
            body.turn_wheels(direction if tick < 150 else 0.0, 0.0, 1.0)
            places.append(body.place)
        changes_m_s2 = np.diff(np.hypot(*np.diff(places, axis=0).T)) / TICK_S**2
        assert (changes_m_s2.max(), -changes_m_s2.min()) == pytest.approx((acceleration_m_s2, deceleration_m_s2))

    for wheels in (body.wheel_limits, None):
        dynamics = steered_body(mission_of(keys), wheels).dynamics
        assert (dynamics.gain_m_s2, dynamics.brake_m_s2) == pytest.approx((acceleration_m_s2, deceleration_m_s2))


def test_a_drivers_stated_acceleration_is_also_its_deceleration():
    scenario = read('profile = "jackal"\ndriver = "ros2"\noptions.acceleration_m_s2 = 1')
    _, options = drivers_of(scenario.robots, scenario.own)["robot1"]
    assert Ros2Options("robot1", zenoh_router="tcp/127.0.0.1:7447", **options).limits.deceleration_m_s2 == 1.0


@every_robot
def test_the_guard_and_the_rollouts_count_on_that_body(keys):
    (speed, gain, turning, turn_gain, wheel, axle), latency_s, (*_, field_deg) = SHEETS[keys]
    body = steered_body(mission_of(keys), body_of(keys).wheel_limits)
    assert (body.top_m_s, *body.dynamics[2:6]) == pytest.approx((speed, gain, BRAKES_M_S2[keys], turning, turn_gain))
    assert body.usual_s == latency_s and (field_deg == 360 or body.dynamics.reverse_m_s == 0.0)

    aims = np.array([(heading, speed, -heading, speed, 1.2) for heading in np.linspace(0.0, 3.0, 16)])
    free = (np.full((3, 3), 9.0), -50.0, -50.0, 50.0)
    still = BodyState(0.0, 0.0, 0.0, 0.0, 0.0)
    tracks, told, _ = roll_out(
        still,
        body.dynamics,
        aims,
        np.zeros((1, 2)),
        np.ones(1),
        free,
        Room(Box.around((), 0.2), Margin(0.3)),
        np.empty((0, STEPS, 8)),
    )
    assert (told[:, 0] + 0.5 * axle * np.abs(told[:, 1])).max() <= wheel + 1e-9
    assert np.abs(np.diff(tracks[..., 4])).max() / STEP_S == pytest.approx(turn_gain)


@every_robot
def test_the_ros_driver_counts_on_that_body(keys):
    keys += "\ncommand_timeout_s = 0.3"
    scenario = read(f'{keys}\ndriver = "ros2"\noptions.zenoh_router = "tcp/127.0.0.1:7447"')
    _, options = drivers_of(scenario.robots, scenario.own)["robot1"]
    assert Ros2Options("robot1", **options).limits == body_of(keys).wheel_limits


@pytest.mark.parametrize(
    ("keys", "driver", "timeout_s"),
    [
        ('profile = "jackal"', "", 0.2),
        ('profile = "jackal"', "ros2", 0.5),
        ('profile = "jackal"\ncommand_timeout_s = 0.25', "ros2", 0.25),
        ('profile = "turtlebot3"', "", 0.5),
        (OWN, "ros2", 0.5),
        (OWN, "lab:Robot", 0.0),
    ],
)
def test_only_a_simulated_robot_is_taken_to_have_a_shortened_timeout(keys, driver, timeout_s):
    drivers = {"robot1": DriverChoice(driver=driver)} if driver else {}
    assert make_mission(read(keys), ((0.0, 0.0),), None, drivers, None).wheel_limits.timeout_s == timeout_s


@pytest.mark.parametrize(("stated_s", "timeout_s"), [(0.2, 0.55), (1.0, 1.0)])
def test_a_path_lasts_until_the_follower_or_the_base_ends_it(stated_s, timeout_s):
    drivers = {"robot1": DriverChoice(driver="ros2", options={"command": "path", "command_timeout_s": stated_s})}
    body = steered_body(make_mission(read('profile = "jackal"'), ((0.0, 0.0),), None, drivers, None), None)
    assert body.obeys_s == pytest.approx(body.lasts_s + timeout_s)


@pytest.mark.parametrize(("dies", "kept_s"), [(False, 0.13), (True, 0.5)])
def test_a_built_in_body_whose_peer_dies_drives_until_its_timeout(dies, kept_s):
    body = body_of('profile = "jackal"\ncommand_timeout_s = 0.5')
    body.advance(0.0)
    body.turn_wheels(0.2, 0.0, 0.13)
    body.advance(0.08)
    if dies:
        body.abandon()
    lost_m = 0.5 * 0.2**2 * (1 / 2.0 - 1 / 3.0)  # a Jackal brakes harder than it accelerates
    assert body.place_at(2.0)[0] == pytest.approx(0.2 * kept_s - lost_m, abs=0.3 * TICK_S)


@every_robot
def test_the_scanner_has_its_rate_its_reach_and_its_field(keys):
    rate_hz, reach_m, field_deg = SHEETS[keys][2]
    body = body_of(keys)
    scans = []
    for period in range(100):
        body.advance(0.1 * period)
        scans += filter(None, [body.scan()])
    assert len(scans) == pytest.approx(10.0 * min(rate_hz, 10.0), abs=1.0)
    assert 0.9 * reach_m < max(np.hypot(*one.hits.T).max() for one in scans) <= reach_m
    widest_deg = max(np.abs(np.angle(np.exp(1j * one.angles_rad), deg=True)).max() for one in scans)
    assert widest_deg == pytest.approx(0.5 * field_deg, abs=1.0)


def test_a_short_sighted_robot_drives_just_so_fast_that_it_stands_before_a_passer_by_arrives():
    body = steered_body(mission_of('profile = "jackal"\nscan_reach_m = 3.5\nscan_hz = 5'), BUILT_IN_LIMITS)
    driven_m = body.stopping_m(body.top_m_s) + 0.4 * body.top_m_s
    walked_m = 1.5 * (body.stands_after_s + 0.4)
    assert body.top_m_s < 2.0 and driven_m + walked_m + body.clear_m == pytest.approx(3.5)


def test_a_robot_of_another_model_inherits_no_limit_and_one_without_a_profile_has_the_built_in_ones():
    mixed = mission_of('profile = "turtlebot4"\n[robots.robot1]\nprofile = "jackal"').build_of("robot1")
    alone = mission_of('profile = "jackal"').build_of("robot1")
    assert (mixed.wheel_limits, mixed.scanner_limits) == (alone.wheel_limits, alone.scanner_limits)
    assert body_of('body = "differential"').wheel_limits == BUILT_IN_LIMITS


@pytest.mark.parametrize(
    ("keys", "said"),
    [
        ("turning_rad_s = 1", "robots.turning_rad_s is given, and a disc has no such limit"),
        ('body = "differential"\nwheel_m_s = 2', "only one of wheel_m_s and axle_m"),
        ('profile = "turtlebot4"\nwheel_m_s = 0.2', "wheel_m_s is less than speed_m_s"),
        ('profile = "jackal"\nusual_latency_s = 0.5', "more than latency_s"),
        ("[robots.robot1]\nscanner = false\nscan_hz = 8", "robots.robot1.scan_hz is given without a scanner"),
    ],
)
def test_a_limit_that_cannot_hold_is_refused(keys, said):
    with pytest.raises(ScenarioFault, match=said):
        read(keys)


@pytest.mark.long
def test_a_turtlebot_in_mujoco_turns_no_faster_than_its_profile(tmp_path, monkeypatch):
    pytest.importorskip("mujoco")
    headings = []
    moved = SimulatorBody.moved

    def note(body, place, heading_rad, *rest, **more):
        headings.append(heading_rad)
        moved(body, place, heading_rad, *rest, **more)

    monkeypatch.setattr(SimulatorBody, "moved", note)
    (file := tmp_path / "walk.toml").write_text(
        'map = "office"\nworld.simulator = "mujoco"\nbase.position = [1.5, 14.6]\n'
        'agent = { start = [7.0, 14.6], speed_m_s = 0.3, behaviour = "script", goals = [[11.0, 14.6]] }\n'
        'robots = { profile = "turtlebot4", scanner = true, starts = [[3.0, 14.6]] }'
    )
    ready = prepare(file, lambda _: None)
    simulate(ready.mission, ready.environment, casting=ready.casting, duration_s=8.0)
    rates = np.diff(headings[::10]) / 0.2
    assert 0.3 < np.abs(rates).max() <= 1.9 * 1.05 and np.abs(np.diff(rates)).max() / 0.2 <= 3.2 * 1.05
