"""Who does not get on is told from who waits, from who is late, and from who turns, by reports made by hand."""

from __future__ import annotations

import math

import numpy as np
import pytest

from agents.leading.stragglers import LONGEST_REST_S, REST_S, WINDOW_S, Stragglers
from protocol.messages import Point, State

STEP_S = 0.1
SPEED_M_S = 1.2


def report(position: Point, velocity: Point) -> State:
    return State(position=position, velocity=velocity, mode="moving")


def named_after_s(pace: float, for_s: float = 20.0, noise_m: float = 0.0, braking_s: float = 0.0) -> float:
    """How long a robot that drives at a share of its speed, on a way that bends every metre, is not named."""
    chance = np.random.default_rng(1)
    stragglers, driven_m, before = Stragglers(braking_s), 0.0, None
    for step in range(round(for_s / STEP_S)):
        leg = int(driven_m)
        along = (1.0, 0.0) if leg % 2 == 0 else (0.0, 1.0)
        x, y = math.ceil(leg / 2), leg // 2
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
        stragglers, x, speed_m_s, turned_s, before = Stragglers(), 0.0, 0.0, 9.0, None
        sign, named_s = 1.0, math.inf
        for step in range(400):
            if step * STEP_S < stuck_s:
                speed_m_s = 0.0 if turned_s < 1.5 else min(speed_m_s + 2.0 * STEP_S, SPEED_M_S)
                x, turned_s = x + sign * speed_m_s * STEP_S, turned_s + STEP_S
            if (x > 4.0 and sign > 0.0) or (x < 0.0 and sign < 0.0):
                sign, turned_s = -sign, 0.0
            state = report((x, 0.0), (sign * SPEED_M_S, 0.0))
            if before is not None and stragglers.watch("robot1", before, state, STEP_S):
                named_s = min(named_s, step * STEP_S)
            before = state
        assert named_s == math.inf if stuck_s == math.inf else stuck_s < named_s < stuck_s + 2.0 * WINDOW_S


def test_who_stands_or_is_not_heard_is_not_named() -> None:
    stragglers, waits, drives = Stragglers(), report((0.0, 0.0), (0.0, 0.0)), report((0.0, 0.0), (1.0, 0.0))
    assert not any(stragglers.watch("robot1", waits, waits, STEP_S) for _ in range(1000))
    assert not any(stragglers.watch("robot1", drives, drives, 5.0) for _ in range(1000))


def test_rests_double_until_it_gets_on() -> None:
    stragglers, now_s, rests_s = Stragglers(), 0.0, []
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
