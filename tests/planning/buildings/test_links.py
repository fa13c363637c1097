"""Links along flights and through floors, beside closed forms."""

import math

import numpy as np
import pytest
import shapely

from planning.links.link_kernels import linked_from, locate
from planning.links.link_model import LinkModel
from planning.links.radio_links import PLANNED, RadioLinks
from planning.radio.coverage import Coverage
from planning.radio.learning import Reading, learn
from planning.radio.radio_model import RadioModel
from tests.planning.buildings.houses import draw, house

RADIO = RadioModel(model="path-loss", links="radio")


def test_the_landings_of_a_straight_flight_see_each_other_where_the_line_passes_both_gates():
    floor = house()
    chance = np.random.default_rng(0)
    below = chance.uniform((11.5, 0.0), (14.5, 2.95), (2000, 2))
    above = chance.uniform((11.5, 8.05), (14.5, 11.0), (2000, 2))
    lines = shapely.linestrings(np.stack([below, above], axis=1))
    passes = np.all([shapely.intersects(lines, shapely.LineString([(12.4, y), (13.6, y)])) for y in (3.0, 8.0)], axis=0)
    is_near = (np.hypot(*(below - (13.0, 3.0)).T) <= 2.5) & (np.hypot(*(above - (13.0, 8.0)).T) <= 2.5)
    upstairs = np.array([floor.building.place(place, 1) for place in above])
    assert 100 < (passes & is_near).sum() < 1000
    assert np.array_equal(floor.sees(below, upstairs), passes & is_near)
    assert not floor.line_of_sight(below, upstairs).any()


def test_nobody_sees_round_the_turn_of_a_flight_or_through_a_floor():
    floor = house()
    place = floor.building.place
    assert floor.sees(place((4.0, 9.0), 1), place((1.0, 9.0), 4))
    assert not floor.sees(place((4.0, 9.0), 1), place((2.5, 7.5), 4))
    assert not floor.sees(place((4.0, 9.0), 1), place((4.0, 7.5), 2))
    assert not floor.sees(place((2.0, 2.0), 0), place((2.0, 2.0), 1))


@pytest.mark.parametrize("radio", [None, RadioLinks(RADIO, RADIO.known, PLANNED)])
def test_all_ways_to_ask_for_a_link_agree_in_both_directions(radio):
    floor = house()
    links = LinkModel(floor, max_length_m=9.0, radio=radio)
    places = draw(floor, 80)
    linked = links.matrix(places)
    layers = floor.building.layers_of(places)
    assert (linked & (layers[:, None] != layers)).any()
    assert np.array_equal(linked, links.between(places, places))
    assert np.array_equal(linked, [links.direct(place, places) for place in places])
    tables = links.tables
    assert np.array_equal(linked, [[linked_from(locate(*p, tables), *p, *q, tables) for q in places] for p in places])
    assert np.array_equal(linked, linked.T)


def test_the_loss_is_that_of_the_distance_in_space_and_of_each_floor():
    floor = house()
    place = floor.building.place
    coverage = Coverage(RADIO, floor)
    starts = [(2.0, 2.0), (2.0, 2.0), (13.0, 2.0)]
    ends = [place((4.0, 2.0), 1), place((2.0, 2.0), 2), place((13.0, 9.0), 1)]
    lengths_m = [math.hypot(2.0, 3.5), 7.0, math.hypot(7.0, 3.5)]
    floors = [1, 2, 0]
    expected_db = 40.05 + 20.0 * np.log10(lengths_m) + 16.0 * np.array(floors)
    assert coverage.losses_db(starts, ends) == pytest.approx(expected_db)


def test_a_router_on_the_stairs_joins_two_storeys_that_do_not_see_each_other():
    floor = house()
    place = floor.building.place
    routers = tuple((f"router{n}", place(at, 4)) for n, at in enumerate([(0.8, 9.0), (0.8, 7.5)]))
    ends = [place((4.0, 9.0), 1)], [place((4.0, 7.5), 2)]
    assert not LinkModel(floor).linked(*ends).any()
    assert LinkModel(floor, routers=routers).linked(*ends).all()


def test_the_team_learns_what_a_floor_costs_apart_from_what_a_wall_costs():
    floor = house()
    true = RadioModel(model="path-loss", floor_db=24.0, wall_db=4.0, shadowing_db=2.0)
    places = draw(floor, 160)
    losses_db = Coverage(true, floor, seed=1).losses_db(places[::2], places[1::2])
    readings = [
        Reading(tuple(p), tuple(q), db, db) for p, q, db in zip(places[::2], places[1::2], losses_db, strict=True)
    ]
    learned = learn(RADIO, floor, RADIO.known, readings)
    assert (learned.floor_db, learned.wall_db) == pytest.approx((24.0, 4.0), abs=1.5)
    assert learned.floor_doubt_db < 0.5 * RADIO.known.floor_doubt_db
