"""Particles that move by steps, at doors and walls."""

import math

import numpy as np
import pytest

from agents.belief.tracking.stepped_motion import SteppedMotion, Walked
from agents.belief.tracking.track import Gait, ParticleTrack
from tests.agents.belief.tracking.stepped_walk import FLOOR

NUMBER = 300
ROOM = FLOOR.inflated(0.2)


def walk_north(x_m, metres):
    """The particles and their summed log-likelihood, from the corridor. A door's middle is at x = 12.05."""
    places = np.tile((x_m, 1.0), (NUMBER, 1))
    none = np.zeros(NUMBER)
    gait = Gait(none, np.ones(NUMBER), np.zeros((NUMBER, 2)), none, places[:, None])
    motion = SteppedMotion(ROOM)
    chance = np.random.default_rng(0)
    fits = []
    for _ in range(round(metres / 0.5)):
        track = ParticleTrack(0.0, places, np.zeros((NUMBER, 2)))
        step = Walked(np.array([(0.0, 0.0), (0.0, 0.5)]))
        tracks, _, fit, gait = motion.move(track, gait, step, 0.4, chance)
        places = tracks[:, -1]
        fits.append(fit)
    return places, sum(fits), gait


@pytest.mark.parametrize(("x_m", "least", "most"), [(12.05, 0.95, 1.0), (12.9, 0.9, 1.0), (15.0, 0.0, 0.05)])
def test_a_cloud_beside_a_door_passes_it_and_one_far_from_it_stays_behind(x_m, least, most):
    places, _, _ = walk_north(x_m, 3.0)
    assert least <= np.mean(places[:, 1] > 2.2) <= most
    assert ROOM.contains(places).all()


def test_a_door_ahead_is_likelier_than_one_aside_and_that_than_a_wall():
    ahead, aside, blocked = (np.median(walk_north(x_m, 3.0)[1]) for x_m in (12.05, 12.9, 15.0))
    assert ahead > aside > blocked + 2.0


def test_a_swing_of_the_hand_spreads_the_cloud_and_leaves_its_offsets():
    places, _, gait = walk_north(29.0, 10.0)
    assert places[:, 1].std() > 0.07 * 10.0, "the median error of a real leg's length"
    assert gait.offsets_rad.std() < math.radians(5.0) < gait.slips[:, 1].std()
