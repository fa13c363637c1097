"""The traced radio, against Friis' formula and the losses that it states."""

from __future__ import annotations

import numpy as np
import pytest
import shapely

from agents.simulated.changing_floor import ChangingFloor
from agents.simulated.scenery import Thing
from planning.radio.coverage import Coverage
from planning.radio.facing import headings_along
from planning.radio.radio_model import RadioModel
from planning.radio.traced_coverage import TracedCoverage
from tests.figures.furnishing import walled

HALL = shapely.box(0.0, 0.0, 10.0, 8.0)
RADIO = RadioModel(model="path-loss", wall_db=15.0)
WEST = (3.5, 4.0)
EAST = (6.5, 4.0)


def loss_db(shape, p=WEST, q=EAST):
    return TracedCoverage(RADIO, walled(shape)).losses_db(p, q)[0]


@pytest.mark.parametrize("frequency_ghz", [2.4, 5.5])
def test_without_walls_the_loss_is_that_of_free_space_less_what_floor_and_ceiling_reflect(frequency_ghz):
    air = TracedCoverage(RadioModel(wall_db=0.0, frequency_ghz=frequency_ghz), walled(HALL))
    ends = np.linspace((4.0, 3.0), (9.0, 7.0), 20)
    starts = np.tile((1.5, 1.5), (20, 1))
    far_m = np.hypot(np.hypot(*(ends - starts).T), 0.8)
    gained_db = 20.0 * np.log10(4.0 * np.pi * far_m * frequency_ghz / 0.3) - air.losses_db(starts, ends)
    assert -0.5 < gained_db.min() <= gained_db.max() < 1.5
    assert air.losses_db(ends, starts) == pytest.approx(air.losses_db(starts, ends))


def test_a_wall_costs_what_is_stated_and_furniture_far_less():
    assert loss_db(HALL - shapely.box(4.9, 0.01, 5.05, 7.99)) - loss_db(HALL) == pytest.approx(15.0, abs=1.5)
    assert loss_db(HALL - shapely.box(4.5, 3.0, 5.5, 5.0)) - loss_db(HALL) == pytest.approx(2.0, abs=0.7)


def test_signals_pass_round_a_corner_where_the_formula_has_a_cliff():
    corner = shapely.box(0, 0, 12, 2) | shapely.box(0, 0, 2, 12)
    p = (10.0, 1.0)
    q = (1.0, 8.0)
    in_sight_db = loss_db(corner, (11.5, 1.0), (0.5, 1.0))
    assert in_sight_db + 10.0 < loss_db(corner, p, q) < Coverage(RADIO, walled(corner)).losses_db(p, q)[0] - 5.0


@pytest.mark.parametrize(("own_db", "costs_db"), [(None, 15.0), (25.0, 25.0)])
def test_a_thing_weakens_the_links_that_cross_it_while_it_is_there(own_db, costs_db):
    thing = Thing(outline=((5, 3), (5.1, 3), (5.1, 5), (5, 5)), from_s=5.0, loss_db=own_db)
    floor = ChangingFloor(walled(HALL), [thing])
    before, after = (floor.cover(TracedCoverage(RADIO, floor.bare), at_s).losses_db(WEST, EAST) for at_s in (0.0, 6.0))
    assert after - before == pytest.approx([costs_db])


@pytest.mark.parametrize(("came_from", "body_db"), [((5.0, 4.0), 12.0), ((8.0, 4.0), 0), ((6.5, 1.0), 0), (EAST, 0)])
def test_a_person_who_has_walked_away_shadows_their_link_in_both_directions(came_from, body_db):
    heading_rad = headings_along(np.array([came_from, EAST, EAST]))[-1]
    air = TracedCoverage(RADIO, walled(HALL)).facing({EAST: heading_rad})
    assert air.losses_db([WEST, EAST], [EAST, WEST]) == pytest.approx(loss_db(HALL) + body_db)


def test_delivery_falls_from_nine_packets_in_ten_to_one_within_four_and_a_half_decibels():
    shares = TracedCoverage(RADIO, walled(HALL)).delivery(1.59 + np.array([2.25, 0.0, -2.25, -900.0]))
    assert shares == pytest.approx([0.9, 0.5, 0.1, 0.0], abs=1e-3)
