"""What is learned from readings is what made them, and the doubts say how far off it may be."""

from __future__ import annotations

import math

import numpy as np
import pytest
import shapely

from planning.environment import Environment
from planning.links.link_model import LinkModel
from planning.links.radio_links import PLANNED, RadioLinks
from planning.radio.coverage import Coverage
from planning.radio.learning import Reading, expected_loss_db, learn
from planning.radio.path_loss import fading_margin_db
from planning.radio.radio_model import RadioModel

BELIEVED = RadioModel(model="path-loss", links="radio")

HALLS = Environment(
    [(0, 0), (30, 0), (30, 12), (0, 12)], [shapely.box(x, 1, x + 0.2, 11).exterior.coords for x in (6, 12, 18, 24)]
)
"""Five halls in a row."""

DOOR = shapely.box(14.9, 5.0, 15.1, 7.0)


def links_of(seed, count=160):
    chance = np.random.default_rng(seed)
    places = chance.uniform((0.5, 1.5), (29.5, 10.5), (3 * count, 2))
    places = places[HALLS.contains(places)]
    return places[:count], places[count : 2 * count]


def measured(seed, wall_db, lossy=(), bounds=lambda loss_db: (loss_db, loss_db)):
    """Readings on the simulated radio, with its shadows and 3 dB of noise."""
    p, q = links_of(seed)
    truth = Coverage(RadioModel(model="path-loss", wall_db=wall_db), HALLS, seed).on(HALLS, lossy)
    losses_db = truth.losses_db(p, q) + np.random.default_rng(seed).normal(0.0, 3.0, len(p))
    return [Reading(tuple(a), tuple(b), *bounds(loss_db)) for a, b, loss_db in zip(p, q, losses_db, strict=True)]


@pytest.mark.long
def test_the_loss_of_a_wall_is_learned_within_its_doubt_and_no_place_is_blamed():
    maps = [learn(BELIEVED, HALLS, BELIEVED.known, measured(seed, 12.0)) for seed in range(12)]
    errors = np.array([(one.wall_db - 12.0) / one.wall_doubt_db for one in maps])
    assert max(one.wall_doubt_db for one in maps) < 1.0
    assert np.mean(np.abs(errors) < 2.0) >= 0.75
    assert np.abs(errors).max() < 3.5
    assert not any(one.lossy_places for one in maps)


@pytest.mark.long
def test_it_is_learned_from_links_that_only_work_or_fail():
    def bounds(loss_db):
        return (-math.inf, 85.0) if loss_db < 85.0 else (85.0, math.inf)

    for seed in range(4):
        known = learn(BELIEVED, HALLS, BELIEVED.known, measured(seed, 12.0, bounds=bounds))
        assert known.offset_db + 2.0 * known.wall_db == pytest.approx(24.0, abs=4.0)


@pytest.mark.long
@pytest.mark.parametrize("seed", range(8))
def test_a_steel_door_is_found_where_it_is(seed):
    known = learn(BELIEVED, HALLS, BELIEVED.known, measured(seed, 7.0, ((DOOR, 25.0),)))
    assert DOOR.distance(shapely.Point(known.lossy_places[0])) < 2.0
    p, q = links_of(seed + 100, 600)
    truth = Coverage(BELIEVED, HALLS).on(HALLS, ((DOOR, 25.0),))
    errors_db = truth.losses_db(p, q) - expected_loss_db(BELIEVED, HALLS, known, p, q)
    passes = shapely.intersects(shapely.linestrings(np.stack([p, q], axis=1)), DOOR)
    # A place is a square and the door a line, so links near its edges are misjudged either way.
    assert errors_db[passes].mean() < 25.0 / 2.0
    assert np.mean(errors_db**2) < np.mean((25.0 * passes) ** 2)
    assert known.wall_db == pytest.approx(7.0, abs=2.0)


def test_readings_in_sight_leave_the_doubt_of_a_wall():
    readings = [Reading((1.0, y), (5.0, y), 52.0, 52.0) for y in np.linspace(1.0, 11.0, 40)]
    known = learn(BELIEVED, HALLS, BELIEVED.known, readings)
    assert known.wall_db == BELIEVED.wall_db
    assert known.wall_doubt_db >= BELIEVED.known.wall_doubt_db
    assert known.offset_doubt_db < BELIEVED.known.offset_doubt_db


def test_many_readings_of_one_link_are_not_taken_for_much_knowledge():
    one = Reading((5.0, 6.0), (7.0, 6.0), 60.0, 60.0)
    few, many = (learn(BELIEVED, HALLS, BELIEVED.known, [one] * count) for count in (5, 150))
    assert many.wall_doubt_db > 0.95 * few.wall_doubt_db


def test_absurd_readings_leave_a_finite_map():
    readings = [Reading((1.0, 6.0), (29.0, 6.0), 0.0, 0.0), Reading((1.0, 6.0), (1.0, 6.0), 160.0, math.inf)] * 20
    known = learn(BELIEVED, HALLS, BELIEVED.known, readings)
    assert np.isfinite([known.offset_db, known.wall_db, known.doubt_db(3), *np.ravel(known.places)]).all()
    assert known.wall_db >= 0.0


@pytest.mark.parametrize("seed", range(4))
def test_a_single_link_that_is_measured_too_weak_is_planned_no_more(seed):
    ends = (8.0, 6.0), (22.0, 6.0)
    weak_db = BELIEVED.budget_db - fading_margin_db(0.6)
    before, after = (
        LinkModel(HALLS, radio=RadioLinks(BELIEVED, learn(BELIEVED, HALLS, BELIEVED.known, readings), PLANNED))
        for readings in (measured(seed, 5.0)[:60], [*measured(seed, 5.0)[:60], Reading(*ends, weak_db, weak_db)])
    )
    assert before.direct(*ends)
    assert not after.direct(*ends)
