"""Links by radio in the kernels, beside the simulated radio and the learner, which work the loss out by other code."""

from __future__ import annotations

from dataclasses import replace

import numpy as np
import pytest
import shapely

import maps
from planning.environment import Environment
from planning.environment.walls_crossed import walls_crossed
from planning.links.covered_floor import find_covered
from planning.links.link_memory import LinkMemory
from planning.links.link_model import LinkModel
from planning.links.radio_links import KEPT, PLANNED, RadioLinks
from planning.radio.coverage import Coverage
from planning.radio.learning import expected_loss_db
from planning.radio.path_loss import fading_margin_db
from planning.radio.radio_model import RadioModel
from tests.tower import ATTIC, GROUND, UPPER, at, tower

RADIO = RadioModel(model="path-loss", links="radio")
OFFICE = Environment.load(maps.path("office"))

LEARNED = replace(
    RADIO.known,
    offset_db=1.5,
    wall_db=9.0,
    wall_doubt_db=0.6,
    correlation=-0.5,
    places=((11.25, 11.25, 18.0), (20.25, 14.25, 6.0), (21.75, 8.25, -2.0), (900.75, 0.75, 30.0)),
)


def links_by(known=RADIO.known, caution=PLANNED, **more):
    return LinkModel(OFFICE, radio=RadioLinks(RADIO, known, caution), **more)


def places(count, seed=0):
    found = np.random.default_rng(seed).uniform(OFFICE.bounds[:2], OFFICE.bounds[2:], (4 * count, 2))
    return found[OFFICE.contains(found)][:count]


@pytest.mark.parametrize("known", [RADIO.known, LEARNED])
@pytest.mark.parametrize("caution", [PLANNED, KEPT])
def test_a_link_has_its_margin_beyond_the_expected_loss(known, caution):
    p = places(600)
    q = places(600, 1)
    doubts_db = np.array([known.doubt_db(walls) for walls in walls_crossed(OFFICE, p, q)])
    spare_db = RADIO.budget_db - fading_margin_db(caution.share) - caution.deviations * doubts_db
    spare_db -= expected_loss_db(RADIO, OFFICE, known, p, q)
    links = links_by(known, caution)
    assert 0.2 < np.mean(spare_db >= 0.0) < 0.8
    assert links.direct(p, q).tolist() == (spare_db >= 0.0).tolist()
    assert links.spare_db(p, q)[spare_db >= 0.0] == pytest.approx(spare_db[spare_db >= 0.0])


def test_planned_links_pass_walls_and_deliver_under_the_true_shadows():
    p = places(1500)
    q = places(1500, 1)
    linked = links_by().direct(p, q)
    assert np.mean(~OFFICE.line_of_sight(p[linked], q[linked])) > 0.4
    shares = np.concatenate([Coverage(RADIO, OFFICE, seed).shares(p[linked], q[linked]) for seed in range(4)])
    assert np.mean(shares >= PLANNED.share) > 0.95


def test_every_way_to_ask_gives_the_same_links():
    points = places(40)
    links = links_by(LEARNED, max_length_m=15.0)
    expected = links.direct(points[:, None], points[None, :])
    assert np.array_equal(expected, expected.T)
    assert np.array_equal(links.matrix(points), expected)
    assert np.array_equal(links.between(points[:7], points), expected[:7])
    assert np.array_equal(LinkMemory(points[3:]).matrix(links, points[:3]), expected)
    assert not expected[np.linalg.norm(points[:, None] - points, axis=2) > 15.0].any()


def test_the_walls_that_were_counted_for_one_radio_serve_the_next():
    points = places(80)
    memory = LinkMemory(points[10:])
    for wall_db in (20.0, 3.0, 9.0, 30.0, 0.0):
        links = links_by(replace(LEARNED, wall_db=wall_db))
        assert np.array_equal(memory.matrix(links, points[:10]), links.direct(points[:, None], points))


def test_the_team_keeps_every_link_that_it_would_plan_and_ranges_over_fewer():
    points = places(60)
    links = links_by()
    planned, kept, seen = (one.matrix(points) for one in (links, links.strained, links.in_sight))
    assert (kept >= planned).all()
    assert kept.sum() > planned.sum() > seen.sum()
    assert np.array_equal(seen, OFFICE.visibility_matrix(points))


def test_the_covered_floor_is_where_a_joined_member_reaches():
    links = links_by()
    members = [(1.5, 11.0), (12.0, 11.0)]
    assert links.direct(*members)
    strips = find_covered(links, members)
    half_m = strips.pitch_m / 2
    covered = shapely.union_all([shapely.box(left, y - half_m, right, y + half_m) for left, right, y in strips.rows])
    points = places(800)
    reached = links.between(members, points).any(axis=0)
    assert 0.2 < reached.mean() < 0.9
    assert np.mean(shapely.contains_xy(covered, *points.T) == reached) > 0.9


def test_each_layer_of_a_building_has_its_own_covered_floor():
    floor = tower()
    members = [at(3, 2, GROUND)]
    links = LinkModel(floor, radio=RadioLinks(RADIO, RADIO.known, PLANNED))
    strips = find_covered(links, members)
    half_m = strips.pitch_m / 2
    covered = shapely.union_all([shapely.box(left, y - half_m, right, y + half_m) for left, right, y in strips.rows])
    assert strips.pitch_m < 0.5 and max(right - left for left, right, _ in strips.rows) < 11.0
    shares = []
    for layer in floor.layers:
        points = np.random.default_rng(0).uniform(layer.bounds[:2], layer.bounds[2:], (300, 2))
        points = points[layer.contains(points)]
        reached = links.between(members, points)[0]
        assert np.mean(shapely.contains_xy(covered, *points.T) == reached) > 0.9
        shares.append(reached.mean())
    assert shares[GROUND] > 0.5 and shares[UPPER] > 0.1 and shares[ATTIC] < shares[UPPER]
