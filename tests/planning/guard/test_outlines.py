"""The guard of a robot with corners, beside shapely."""

from dataclasses import replace

import numpy as np
import pytest
import shapely

from planning.footprint import Box
from planning.guard.body import BodyState
from planning.guard.outlines import HEADING_ERROR_RAD, Margin
from planning.guard.scene import Motion, ScanScene
from planning.guard.stopping import track_velocities
from planning.guard.tracks import NO_SPEEDS, keep_clear
from planning.guard.verdict import turning_s
from tests.planning.guard.scenes import BODY, hazard_at, permitted, scene_of

CORNERS = np.array([0.4 + 0.15j, -0.3 + 0.15j, -0.3 - 0.15j, 0.4 - 0.15j])
LONG = replace(BODY, radius_m=0.428, wall_m=0.478, outline=Box(0.4, 0.3, 0.15, 0.428))


def passage(width_m):
    return np.array([(-5.0, y, 5.0, y, 0.0) for y in (width_m / 2, -width_m / 2)])


def test_permitted_tracks_keep_the_margin_and_refused_ones_come_near_it():
    chance = np.random.default_rng(0)
    kept = []
    refused = []
    for _ in range(60):
        motion = Motion(BodyState(0.0, 0.0, chance.uniform(-1, 1), chance.choice([0.0, 1.2]), chance.uniform(-2, 2)))
        tracks = track_velocities(LONG, motion, chance.choice([0.0, 1.5], 3), chance.uniform(-3, 3, 3))
        ends = chance.uniform(-0.7, 1.1, (2, 2))[[0, chance.integers(2)]]
        corners = (tracks.places @ (1, 1j))[..., None] + np.exp(1j * tracks.headings_rad)[..., None] * CORNERS
        outlines = shapely.polygons(np.stack([corners.real, corners.imag], axis=-1))
        gaps_m = shapely.distance(outlines, shapely.MultiPoint(ends).convex_hull)
        if gaps_m[0, 0, 0] > 0.1:
            is_clear = keep_clear(tracks, LONG.box, np.append(ends, 0.0)[None], Margin(LONG.wall_m), NO_SPEEDS)
            kept += [*gaps_m.min(axis=2)[is_clear]]
            refused += [*gaps_m.min(axis=2)[~is_clear]]
    assert min(len(kept), len(refused)) > 100
    assert min(kept) >= 0.05 and max(refused) < 0.05 + HEADING_ERROR_RAD * LONG.radius_m + 0.01


def test_a_robot_drives_through_a_passage_in_which_it_cannot_turn():
    scene = scene_of(body=LONG, walls=passage(0.44))
    assert permitted(scene, 0.3) == (0.3, 0.0, "")
    assert permitted(scene, 0.0, 3.0) == (0.0, 0.0, "walls")
    assert turning_s(scene) == 0.0 < turning_s(scene_of(body=LONG, walls=passage(1.0)))


def test_a_robot_that_is_too_near_to_a_jamb_turns_away_from_it_slowly():
    jamb = np.array([(0.35, -0.18, 0.35, -1.0, 0.0)])
    assert 0.0 < permitted(scene_of(body=LONG, walls=jamb, door_slack_m=0.001), 0.0, 3.0)[1] <= 0.5
    assert permitted(scene_of(body=LONG, walls=jamb), 0.0, 3.0)[1] == 3.0


def test_a_turn_is_slowed_to_what_the_room_allows():
    assert 0.0 < permitted(scene_of(body=LONG, walls=passage(0.55)), 0.0, 3.0)[1] < 3.0


def test_a_corner_swings_no_faster_than_a_crawl_beside_legs_that_may_set_off():
    beside_legs = ScanScene(0.0, has_legs_beside=True)
    assert 0.0 < permitted(scene_of(body=LONG, scan=beside_legs), 0.0, 3.0)[1] * LONG.radius_m <= 0.2
    assert permitted(scene_of(body=BODY, scan=beside_legs), 0.0, 3.0)[1] == 3.0

    alone = scene_of(body=LONG, scan=ScanScene(0.0))
    assert permitted(alone, 0.0, 3.0)[1] == 3.0
    assert permitted(replace(alone, scan=beside_legs)) == permitted(alone), "it drives straight on as before"


@pytest.mark.parametrize(("body", "aside_m", "turns"), [(LONG, 0.5, False), (LONG, 2.0, True), (BODY, 0.5, True)])
def test_only_a_disc_turns_with_somebody_at_its_flank(body, aside_m, turns):
    assert permitted(scene_of(body=body, persons=[hazard_at(0.0, aside_m)]), 0.0, 2.0)[1] == 2.0 * turns
