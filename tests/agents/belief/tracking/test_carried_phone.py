"""The track of a person whose phone has a compass, and need not point ahead. Only walls tell where they walk."""

import math
from dataclasses import replace

import numpy as np
import pytest

from agents.belief.tracking.late_steps import LateSteps
from agents.belief.tracking.likely_place import find_likely_place
from planning.environment import Environment
from tests.agents.belief.tracking.stepped_walk import ExactPhone, SteppedWalk, filter_on, person_at

START = (12.0, 1.0)
CORRIDOR = Environment([(0, 0), (40, 0), (40, 2), (0, 2)])
"""It ends 12 m to the west of the start, and 28 m to the east."""


def walk_east(held_deg):
    phone = ExactPhone(held_rad=lambda _: math.radians(held_deg), has_compass=True)
    walk = SteppedWalk([START, (39.0, 1.0)], phone, CORRIDOR)
    walk.voter = LateSteps(person_at(START, north_rad=0.5 * math.pi))
    return walk


def test_a_phone_that_points_backwards_keeps_its_particles_until_a_wall_decides():
    walk = walk_east(180.0)
    assert walk.until(6.0) > 10.0, "the position presumes that the phone points ahead"
    settled = walk.voter.settled
    is_right = settled.places[:, 0] > START[0] + 3.0
    assert settled.gait.weights[is_right].sum() < 0.05
    assert np.count_nonzero(is_right) > 100

    assert walk.until(18.0) < walk.report.radius_m


@pytest.mark.parametrize("is_askew", [False, True])
def test_the_radius_holds_an_unlikely_cloud_only_if_it_stands_for_another_way_to_carry_the_phone(is_askew):
    follower = filter_on(CORRIDOR)
    track = follower.begin_at(START, 0.3, 0.0)
    is_far = np.arange(len(track.places)) % 30 == 0
    places = track.places + np.outer(is_far, (20.0, 0.0))
    track = replace(track, places=places, gait=replace(track.gait, is_askew=is_far & is_askew))
    present = replace(track, places=places[~is_far], gait=None)

    place = find_likely_place(present, track, CORRIDOR.space)
    assert math.dist(place.position, START) < 0.5 and not place.is_lost
    assert (place.radius_m > 20.0) == (place.moved_to(START, CORRIDOR.space).radius_m > 20.0) == is_askew
