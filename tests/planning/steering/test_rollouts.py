"""Rollouts, against closed forms and the limits of the body."""

import math

import numpy as np
import pytest

from planning.footprint import Box
from planning.guard.body import BodyState, Dynamics
from planning.guard.outlines import Margin
from planning.plane import PITCH_M
from planning.steering.rollouts import (
    ALONG_ROUTE,
    STEP_S,
    STEPS,
    describe_paths,
    roll_out,
    sample_aims,
)
from planning.steering.routes import Room
from planning.steering.window import measure_clearances

WHEELS = Dynamics(1.5, 0.6, 2.0, 2.0, 2.5, 6.0, 0.1)
NIMBLE = Dynamics(1.5, 0.0, math.inf, math.inf, 2.5, 6.0, 0.1)
ROOM = Room(Box.around((), 0.2), Margin(0.25))
PACES = np.full(26, 1.5)
NOBODY = np.empty((0, STEPS, 8))
WALL = (measure_clearances(np.array([(2.0, -5.0, 2.0, 5.0, 0.0)]), -5.0, -5.0, 0.05, 201, 1.0), -5.0, -5.0, 0.05)
"""A wall along x = 2."""

NORTH = np.column_stack([np.zeros(26), np.linspace(0.0, 2.0, 26)])


@pytest.mark.parametrize("seed", range(5))
def test_no_rollout_exceeds_the_body_or_comes_near_a_wall(seed):
    chance = np.random.default_rng(seed)
    state = BodyState(0.0, 0.0, chance.uniform(-math.pi, math.pi), chance.uniform(0.0, 1.5), chance.uniform(-1.0, 1.0))
    aims = sample_aims(state, WHEELS, np.zeros((1, 5)), WALL, chance.random((200, 8)))
    tracks, _, crashes = roll_out(state, WHEELS, aims, NORTH, PACES, WALL, ROOM, NOBODY)
    assert tracks[:, :, 0].max() <= 2.0 - ROOM.margin.full_m + 1e-9
    assert tracks[:, :, 3].max() <= 1.5
    assert tracks[:, :, 3].min() >= -0.6
    changes = np.abs(np.diff(tracks[crashes[:, 0] == 0.0, :, 3:], axis=1)).max(axis=(0, 1))
    assert changes == pytest.approx((2.0 * STEP_S, 6.0 * STEP_S))
    assert np.ptp(tracks[:, -1, :2], axis=0).min() > 1.5, "the rollouts spread"


@pytest.mark.parametrize("dynamics", [WHEELS, NIMBLE])
def test_a_rollout_along_the_route_stops_at_its_end(dynamics):
    aims = np.array([(ALONG_ROUTE, 1.5, ALONG_ROUTE, 1.5, 1.0)])
    tracks, _, crashes = roll_out(
        BodyState(0.0, 0.0, math.pi / 2, 0.0, 0.0), dynamics, aims, NORTH, PACES, WALL, ROOM, NOBODY
    )
    assert tracks[0, -1, :2] == pytest.approx((0.0, 2.0), abs=0.1)
    assert not crashes.any()


def test_a_rollout_slows_behind_a_person_who_stands():
    person = np.tile((0.0, 2.0, 0.0, 0.0, 0.4, 0.3, 1.3, 1.3), (1, STEPS, 1))
    aims = np.array([(math.pi / 2, 1.5, math.pi / 2, 1.5, 1.0)])
    start = BodyState(0.0, 0.0, math.pi / 2, 0.0, 0.0)
    alone, behind = (
        roll_out(start, WHEELS, aims, NORTH, PACES, WALL, ROOM, one)[0][0, -1, 1] for one in (NOBODY, person)
    )
    assert alone == pytest.approx(1.5 * 2.4 - 1.5**2 / (2 * 2.0), abs=0.01)
    assert 0.5 < behind < 2.0 - 0.4


def test_a_forecast_keeps_its_speed_across_a_jump_between_layers():
    steps = np.arange(STEPS + 5)
    paths = np.column_stack([STEP_S * steps + PITCH_M * (steps > 10), np.ones(len(steps))])[None]
    likely, at_moments = describe_paths(paths, 2, 0.5, 0.3, 1.4)
    assert np.array_equal(likely[:, :2], paths[0, 2 : STEPS + 2])
    assert likely[:, 2:] == pytest.approx(np.tile((1.0, 0.0, 0.5, 0.3, 1.4, math.inf), (STEPS, 1)))
    assert np.array_equal(at_moments, paths[:, 5 : STEPS + 3 : 3])
