"""What a robot says of being held up, given what it was told and what its body did."""

import cmath
import math
from dataclasses import replace
from itertools import cycle
from random import Random

import numpy as np
import pytest

from agents.core.role import Drive
from agents.core.wheel_limits import WheelLimits
from agents.hardware.profiles import PROFILES
from agents.robot.steering.activity import ActivityWatch
from agents.robot.steering.commander import Command
from agents.robot.steering.deference import defers
from agents.robot.steering.pilot import Manoeuvre
from agents.robot.steering.terms import TERM_NAMES
from agents.simulated.bodies.differential import DifferentialDriver
from agents.simulated.bodies.localisation import Localisation
from planning.guard.body import Body, Dynamics
from tests.planning.guard.scenes import hazard_at

FORTH = Drive((1.0, 0.0), 0.15, wheels=(1.0, 0.0))
STAND = Drive((0.0, 0.0), 0.15)
TURN = Drive((0.0, 0.0), 0.15, wheels=(0.0, 1.5))
ALONG = Drive((1.0, 0.0), 0.2, ((9.0, 0.0),))
ON_ITS_WAY = Manoeuvre(left_m=5.0)

BODIES = {"built-in": (1.5, WheelLimits())} | {
    name: (
        one.speed_m_s,
        WheelLimits(
            one.deceleration_m_s2, one.turning_rad_s, one.turning_rad_s2, None, one.wheel_m_s, one.axle_m, one.reverses
        ),
    )
    for name, one in PROFILES.items()
}


def body_of(top_m_s=1.0, limits=BODIES["built-in"][1], takes="velocities"):
    dynamics = Dynamics(
        top_m_s,
        0.4 * top_m_s * limits.reverses,
        limits.gain_m_s2,
        limits.gain_m_s2,
        limits.turning_rad_s,
        limits.turn_gain_rad_s2,
        0.1,
        limits.wheel_m_s or math.inf,
        limits.axle_m or 0.0,
    )
    room = {"radius_m": 0.2, "pose_error_m": 0.05, "wall_m": 0.3, "ground_m": 0.3}
    return Body(takes=takes, dynamics=dynamics, late_s=0.3, usual_s=0.15, lasts_s=0.13, **room)


def activities(command, pose, limit="", pose_error_m=0.05, cause=None):
    """One for each tenth of twelve seconds."""
    watch = ActivityWatch(body_of(takes="paths" if command.way else "velocities"), pose_error_m)
    found = []
    for tenth in range(120):
        x_m, heading_rad = pose(0.1 * tenth)
        watch.note(
            (x_m, 0.0),
            heading_rad,
            (20.0, 0.0),
            Command(command, limit=limit, because_of=cause),
            ON_ITS_WAY,
            None,
            0.1 * tenth,
        )
        found.append(watch.activity)
    return found


@pytest.mark.parametrize("command", [FORTH, ALONG])
@pytest.mark.parametrize(("share", "is_stuck"), [(0.0, True), (0.2, True), (0.35, False), (1.0, False)])
def test_a_robot_is_stuck_below_three_tenths_of_its_commands(command, share, is_stuck):
    found = activities(command, lambda time_s: (share * time_s, 0.0))
    assert "stuck" not in found[:20] and set(found[30:]) == {"stuck" if is_stuck else "driving"}


def test_a_robot_whose_wheels_do_not_even_turn_it_is_stuck():
    assert activities(TURN, lambda _: (0.0, 0.0))[30] == "stuck"
    assert "stuck" not in activities(TURN, lambda time_s: (0.0, cmath.phase(cmath.rect(1.0, 1.4 * time_s))))


def test_a_driver_may_turn_slowly_towards_its_path():
    assert "stuck" not in activities(ALONG, lambda time_s: (max(time_s - 5.0, 0.0), min(0.6 * time_s, 3.0)))


def test_the_errors_of_a_pose_do_not_hide_that_a_robot_is_stuck():
    assert activities(FORTH, lambda time_s: (0.25 * (time_s % 2.0 > 1.0), 0.0), pose_error_m=0.3)[-1] == "stuck"


@pytest.mark.parametrize(("limit", "later"), [("person", "blocked"), ("ground", "blocked"), ("scan", "stuck")])
def test_a_robot_that_waits_is_stuck_only_if_its_scanner_holds_it(limit, later):
    found = activities(STAND, lambda _: (0.0, 0.0), limit)
    assert set(found[:29]) == {"waiting"} and set(found[32:]) == {later}


def test_a_robot_that_gives_way_to_a_passer_by_is_not_stuck():
    assert activities(STAND, lambda _: (0.0, 0.0), "scan", cause=hazard_at(1.0, 0.0, who=None))[-1] == "blocked"


@pytest.mark.parametrize(
    ("left_m", "intention", "activity"),
    [(0.22, None, "resting"), (0.22, np.array([(0.0, 0.0), (0.2, 0.0)]), "blocked"), (0.5, None, "blocked")],
    ids=["stays just short", "is held just short", "stays well short"],
)
def test_a_robot_that_chooses_to_stay_just_short_of_its_goal_has_arrived(left_m, intention, activity):
    watch = ActivityWatch(body_of(), 0.05)
    manoeuvre = Manoeuvre(left_m=left_m, intention=intention)
    for tenth in range(50):
        watch.note((0.0, 0.0), 0.0, (left_m, 0.0), Command(STAND, limit="ground"), manoeuvre, None, 0.1 * tenth)
    assert watch.activity == activity


def test_a_robot_that_sets_off_after_dithering_is_not_stuck_for_obeying_late():
    watch = ActivityWatch(body_of(), 0.05)
    creep = Drive((0.03, 0.0), 0.15, wheels=(0.03, 0.0))
    for tenth in range(80):
        command = Command(creep if tenth < 50 else FORTH)
        watch.note((0.1 * max(tenth - 55, 0), 0.0), 0.0, (20.0, 0.0), command, ON_ITS_WAY, None, 0.1 * tenth)
        assert watch.activity != "stuck"


def stuck_at_s(name, seed, jams_s=math.inf):
    """Drives a body at random for a minute. It slips, has a noisy pose, and obeys sooner or later than stated."""
    chance = Random(seed)
    top_m_s, limits = BODIES[name]
    error_m = chance.choice([0.02, 0.1, 0.2])
    changes = chance.choice([0.1, 0.4, 1.0])
    pace = chance.choice([0.0, 0.2, 1.0]) if jams_s == math.inf else 1.0
    poses = Localisation(str(seed), noise_m=0.1 * error_m, jump_m=0.5 * error_m, bound_m=error_m)
    late = replace(limits, latency_s=chance.uniform(0.02, 0.3))
    driver = DifferentialDriver((0.0, 0.0), top_m_s, None, poses, slip=0.1, seed=str(seed), limits=late)
    watch = ActivityWatch(body_of(top_m_s, limits), error_m)
    wheels = (0.0, 0.0)
    for now_s in (0.1 * tenth for tenth in range(600)):
        driver.pace = float(now_s < jams_s)
        driver.advance(now_s)
        if chance.random() < changes:
            wheels = pace * top_m_s * chance.uniform(-0.4, 1.0), limits.turning_rad_s * chance.uniform(-1.0, 1.0)
        driver.turn_wheels(*wheels, 0.13)
        velocity = cmath.rect(wheels[0], driver.heading_rad)
        command = Command(Drive((velocity.real, velocity.imag), 0.13, wheels=wheels))
        watch.note(driver.pose(), driver.heading_rad, None, command, ON_ITS_WAY, None, now_s)
        if watch.activity == "stuck":
            return now_s
    return math.inf


@pytest.mark.parametrize("name", BODIES)
def test_no_commands_make_a_healthy_body_stuck(name):
    assert {stuck_at_s(name, seed) for seed in range(10)} == {math.inf}


@pytest.mark.parametrize("name", BODIES)
def test_a_body_that_jams_is_stuck(name):
    """The commands get on at a fifth of the top speed, and a jam shows within 1.5 m at the greatest error of pose."""
    for seed in range(10):
        assert 5.0 < stuck_at_s(name, seed, jams_s=5.0) < 5.0 + 3.0 + 1.5 / (0.2 * BODIES[name][0])


def stalls(limits, manoeuvre=ON_ITS_WAY, holder=None, speed_m_s=0.0):
    """Whether a robot is stalled in each tenth of 20 s, in which these limits bind in turn."""
    watch = ActivityWatch(body_of(), 0.05)
    found = []
    for tenth, limit in zip(range(200), cycle(limits)):
        command = Command(STAND, limit=limit)
        watch.note((0.1 * tenth * speed_m_s, 0.0), 0.0, None, command, manoeuvre, holder, 0.1 * tenth)
        found.append(watch.is_stalled)
        assert watch.activity != "stuck", "the leader would take its task"
    return found


@pytest.mark.parametrize("limits", [[""], ["walls"], ["unseen"], ["ground"], ["walls", ""] * 5 + ["person"]])
def test_a_robot_that_stands_without_a_reason_is_stalled_and_one_that_crawls_is_not(limits):
    found = stalls(limits)
    assert not any(found[:79]) and all(found[100:])
    assert not any(stalls(limits, speed_m_s=0.1))


def test_a_robot_that_has_a_reason_to_stand_is_not_stalled():
    assert not any(stalls(["person", "stairs", "operator", "lease"]))
    assert not any(stalls(["ground"], holder="robot2"))
    assert not any(stalls(["", "", "walls"], ON_ITS_WAY._replace(defers=True)))
    assert not any(stalls([""], Manoeuvre(left_m=0.2)))


@pytest.mark.parametrize(("term", "is_reason"), [("chain", True), ("near_person", True), ("near_wall", False)])
def test_a_robot_defers_to_links_and_persons_but_not_to_walls(term, is_reason):
    costs = {"progress": (2.0, 0.0), term: (0.0, 5.0)}
    assert defers(np.array([costs.get(name, (0.0, 0.0)) for name in TERM_NAMES]), wish=0) == is_reason
