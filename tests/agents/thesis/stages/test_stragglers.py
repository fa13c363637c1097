"""Who does not get on is told from who waits, from who is late, and from who turns, by reports made by hand."""

from __future__ import annotations

import math
from collections.abc import Callable
from itertools import pairwise

import numpy as np
import pytest

from agents.thesis.stages.stragglers import LONGEST_REST_S, REST_S, WINDOW_S, Stragglers
from protocol.messages import Point, State

STEP_S = 0.1
SPEED_M_S = 1.2


SLOW_M_S = 0.22
BRAKING_S = 0.39
"""Of a TurtleBot 3."""


def report(position: Point, velocity: Point, heading_rad: float | None = None) -> State:
    return State(position=position, velocity=velocity, mode="moving", heading_rad=heading_rad)


def slow_robot_named_after_s(at: Callable[[float], tuple[float, bool, float]]) -> float:
    """``at`` gives for a time the reported x, whether the robot is told to drive along x, and its heading."""
    reports = [report((x, 0.0), (SLOW_M_S * drives, 0.0), rad) for x, drives, rad in map(at, STEP_S * np.arange(200))]
    stragglers = Stragglers(BRAKING_S)
    named = (step for step, pair in enumerate(pairwise(reports)) if stragglers.watch("robot1", *pair, STEP_S))
    return STEP_S * next(named, math.inf)


def named_after_s(pace: float, for_s: float = 20.0, noise_m: float = 0.0, braking_s: float = 0.0) -> float:
    """How long a robot that drives at a share of its speed, on a way that bends every metre, is not named."""
    chance = np.random.default_rng(1)
    stragglers = Stragglers(braking_s)
    driven_m = 0.0
    before = None
    for step in range(round(for_s / STEP_S)):
        leg = int(driven_m)
        along = (1.0, 0.0) if leg % 2 == 0 else (0.0, 1.0)
        x = math.ceil(leg / 2)
        y = leg // 2
        rest_m = driven_m - leg
        u, v = chance.normal(0.0, noise_m, 2)
        place = (x + rest_m * along[0] + u, y + rest_m * along[1] + v)
        state = report(place, (SPEED_M_S * along[0], SPEED_M_S * along[1]))
        if before is not None and stragglers.watch("robot1", before, state, STEP_S):
            return step * STEP_S
        before = state
        driven_m += pace * SPEED_M_S * STEP_S
    return math.inf


@pytest.mark.parametrize("noise_m", [0.0, 0.02])
def test_who_drives_several_times_slower_is_named_soon_and_nobody_else(noise_m: float) -> None:
    for pace in (0.0, 0.05, 0.15, 0.25):
        assert WINDOW_S <= named_after_s(pace, noise_m=noise_m) < 2.0 * WINDOW_S
    for pace in (0.4, 0.7, 1.0):
        assert named_after_s(pace, noise_m=noise_m) == math.inf


def test_a_slow_body_with_wheels_has_longer_than_one_that_is_stuck() -> None:
    assert named_after_s(0.0, braking_s=0.5) < 3.0 < named_after_s(0.25, braking_s=0.5) < 8.0
    assert named_after_s(0.5, braking_s=0.5) == math.inf


def test_a_body_may_turn_before_it_drives() -> None:
    """Back and forth by 4 m: each time it turns for 1.5 s on the spot, then gains speed by 2 m/s²."""
    for stuck_s in (math.inf, 12.0):
        stragglers = Stragglers()
        x = 0.0
        speed_m_s = 0.0
        turned_s = 9.0
        before = None
        sign = 1.0
        named_s = math.inf
        for step in range(400):
            if step * STEP_S < stuck_s:
                speed_m_s = 0.0 if turned_s < 1.5 else min(speed_m_s + 2.0 * STEP_S, SPEED_M_S)
                x = x + sign * speed_m_s * STEP_S
                turned_s = turned_s + STEP_S
            if (x > 4.0 and sign > 0.0) or (x < 0.0 and sign < 0.0):
                sign = -sign
                turned_s = 0.0
            state = report((x, 0.0), (sign * SPEED_M_S, 0.0))
            if before is not None and stragglers.watch("robot1", before, state, STEP_S):
                named_s = min(named_s, step * STEP_S)
            before = state
        assert named_s == math.inf if stuck_s == math.inf else stuck_s < named_s < stuck_s + 2.0 * WINDOW_S


def test_a_robot_that_reports_its_advance_as_it_ends_each_stage_is_not_stuck() -> None:
    """It drives at full speed. Within 0.12 m of the end of a stage of 0.16 m, it reports that end and stands."""

    def at(time_s: float) -> tuple[float, bool, float]:
        stage, gone_m = divmod(SLOW_M_S * time_s + 0.12, 0.16)
        return 0.16 * stage + max(gone_m - 0.12, 0.0), gone_m > SLOW_M_S * STEP_S, 0.0

    assert slow_robot_named_after_s(at) == math.inf


@pytest.mark.parametrize("pace", [1.0, 0.0])
def test_a_robot_that_obeys_short_steps_late_is_not_stuck(pace: float) -> None:
    """It is told to drive for 0.3 s in every second, and does so 0.3 s later."""

    def at(time_s: float) -> tuple[float, bool, float]:
        steps, since_s = divmod(time_s + 1e-9, 1.0)
        return pace * SLOW_M_S * (0.3 * steps + min(max(since_s - 0.3, 0.0), 0.3)), since_s < 0.3, 0.0

    assert (slow_robot_named_after_s(at) == math.inf) == bool(pace)


@pytest.mark.parametrize("turning_rad_s", [0.5, 1.0, 2.8])
def test_a_robot_that_turns_round_first_is_stuck_only_if_it_then_stays(turning_rad_s: float) -> None:
    turned_s = 0.3 + math.pi / turning_rad_s

    def at(pace: float, time_s: float) -> tuple[float, bool, float]:
        left_s = turned_s - time_s
        return pace * SLOW_M_S * max(-left_s, 0.0), True, min(max(turning_rad_s * left_s, 0.0), math.pi)

    assert slow_robot_named_after_s(lambda time_s: at(1.0, time_s)) == math.inf
    assert turned_s < slow_robot_named_after_s(lambda time_s: at(0.0, time_s)) < turned_s + WINDOW_S + BRAKING_S


def test_a_robot_may_swing_for_a_moment_but_not_swing_or_spin_for_good() -> None:
    def swings(for_s: float, time_s: float) -> tuple[float, bool, float]:
        return SLOW_M_S * max(time_s - for_s, 0.0), True, math.sin(math.pi * min(time_s, for_s))

    assert slow_robot_named_after_s(lambda time_s: swings(3.0, time_s)) == math.inf
    assert slow_robot_named_after_s(lambda time_s: swings(99.0, time_s)) < 6.0
    assert slow_robot_named_after_s(lambda time_s: (0.0, True, 2.0 * time_s)) < 8.0


def test_who_stands_or_is_not_heard_is_not_named() -> None:
    stragglers = Stragglers()
    waits = report((0.0, 0.0), (0.0, 0.0))
    drives = report((0.0, 0.0), (1.0, 0.0))
    assert not any(stragglers.watch("robot1", waits, waits, STEP_S) for _ in range(1000))
    assert not any(stragglers.watch("robot1", drives, drives, 5.0) for _ in range(1000))


def test_rests_double_until_it_gets_on() -> None:
    stragglers = Stragglers()
    now_s = 0.0
    rests_s = []
    for _ in range(6):
        stragglers.set_aside("robot1", now_s)
        begun_s = now_s
        while stragglers.rests("robot1", now_s):
            now_s += 0.5
        rests_s.append(now_s - begun_s)
    assert rests_s == [REST_S, 2 * REST_S, 4 * REST_S, 8 * REST_S, LONGEST_REST_S, LONGEST_REST_S]
    for step in range(25):
        before, after = (report((0.1 * number, 0.0), (1.0, 0.0)) for number in (step, step + 1))
        assert not stragglers.watch("robot1", before, after, 0.1)
    assert "robot1" not in stragglers


def test_nothing_that_a_robot_says_is_too_much() -> None:
    stragglers = Stragglers()
    speeds = (0.0, 5e-324, 1e-200, 1e-5, 1.0, 1e300)
    states = [report((x, -x), (speed, 0.0)) for x in (0.0, 1e300, -1e300) for speed in speeds]
    for before in states:
        for state in states:
            for passed_s in (0.0, 0.1, 1e9):
                stragglers.watch("robot1", before, state, passed_s)
