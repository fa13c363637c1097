"""The measures of the table `building`, against cases whose answers are known."""

from __future__ import annotations

import math

import numpy as np
import pytest
import shapely
from shapely import box

from agents.belief.map_areas import area_of
from planning.environment import Environment
from protocol.messages import MapCorrections
from tests.figures.building import TITLES, Row, cells, common_aims
from tests.figures.building_missions import Outcome
from tests.figures.furnishing import BOXES, CLEAR_M, furnish
from tests.figures.map_quality import Sighting, find_ghosts, find_sightings, nine_in_ten_s, unplanned_things
from tests.figures.true_views import STEP_S, TrueThing, TrueViews, Truth

HALL = box(0, 0, 30, 4)
CART = box(5, 1.5, 6, 2.5)
TIMES_S = np.arange(1, 151) * STEP_S
FAR = (29.0, 1.0)


def views_of(things=(), *, floor=HALL, robot_x=2.0, bystander=FAR):
    """One robot on the middle line of the hall, the person far away, and one bystander."""
    robots = np.full((len(TIMES_S), 1, 2), 2.0)
    people = np.full((len(TIMES_S), 2, 3), 0.2)
    robots[:, 0, 0] = robot_x
    people[:, 0, :2] = FAR
    people[:, 1, :2] = bystander
    return TrueViews(Truth(floor, things, TIMES_S, robots, 0.17, people))


def revision(time_s, *shapes, kind="obstacle"):
    return time_s, MapCorrections(areas=tuple(area_of(kind, shape) for shape in shapes))


def test_a_thing_is_first_seen_when_it_comes_within_reach_and_is_mapped_by_a_near_area():
    floor = HALL - box(15, 1, 16, 3)
    views = views_of(floor=floor, robot_x=np.minimum(TIMES_S + 0.1, 12.0))
    revisions = [
        revision(7.2, box(14.5, 1, 14.8, 3)),
        revision(7.6, box(14.9, 1, 15.1, 3), kind="doubted"),
        revision(8.5, box(14.8, 1, 14.95, 3)),
    ]
    (found,) = find_sightings(views, unplanned_things(HALL, floor), revisions)
    assert (found.seen_s, found.delay_s) == pytest.approx((7.0, 1.5))


def test_things_that_are_hidden_too_thin_or_seen_too_late_do_not_count():
    things = [
        TrueThing(CART, from_s=2.9),
        TrueThing(box(7, 1.8, 7.5, 2.2), from_s=2.9),
        TrueThing(box(5, 3.5, 5.05, 3.55)),
        TrueThing(box(0.5, 1.5, 1, 2.5), from_s=27.0),
    ]
    assert find_sightings(views_of(things), things, []) == [(things[0], pytest.approx(3.0), math.inf)]
    assert find_sightings(views_of(things, bystander=(2.5, 2.0)), things, []) == []


def test_things_that_were_never_mapped_count_against_nine_in_ten():
    assert nine_in_ten_s([*range(9), math.inf]) == 8
    assert nine_in_ten_s([*range(8), math.inf, math.inf]) == math.inf


def test_an_area_is_a_ghost_10_s_after_its_cause_has_gone_even_if_it_is_drawn_anew():
    views = views_of([TrueThing(CART, until_s=5.1)])
    revisions = [revision(1.0, CART), revision(9.0, box(5.1, 1.5, 6, 2.6))]
    assert [ghost.at_s for ghost in find_ghosts(views, revisions)] == pytest.approx([15.0])
    assert find_ghosts(views, [*revisions, revision(14.0)]) == []


def test_an_open_door_that_stays_in_the_map_is_a_ghost_although_it_touches_walls():
    door = box(5, 0, 5.1, 4)
    assert len(find_ghosts(views_of([TrueThing(door, until_s=5.1)]), [revision(1.0, door)])) == 1
    assert find_ghosts(views_of([TrueThing(door)]), [revision(1.0, door)]) == []


def test_no_ghost_is_by_a_wall_out_of_view_or_on_a_bystander_who_stands():
    assert find_ghosts(views_of(), [revision(1.0, box(5, 0.2, 6, 1), box(11, 1.5, 12, 2.5))]) == []
    assert find_ghosts(views_of([TrueThing(box(4, 1, 4.1, 3))]), [revision(1.0, CART)]) == []
    assert find_ghosts(views_of(bystander=(6.3, 2.0)), [revision(1.0, CART)]) == []
    pacing = np.column_stack([np.full(len(TIMES_S), 6.3), 2.0 + 0.3 * np.sin(TIMES_S)])
    assert len(find_ghosts(views_of(bystander=pacing), [revision(1.0, CART)])) == 1


def test_furnishing_closes_a_ring_of_corridors_cuts_nothing_off_and_keeps_the_starts_clear():
    plan = Environment(box(0, 0, 30, 24).exterior.coords, [box(8, 2, 22, 22).exterior.coords])
    starts = [(2.0, 2.0), (5.0, 2.0)]
    floor = furnish(plan, starts, 1).polygon
    things = shapely.get_parts(plan.polygon - floor)
    assert (len(things), len(floor.interiors)) == (BOXES + 1, BOXES)
    assert max(shapely.area(things)) < 2.0
    assert min(shapely.distance(things, shapely.multipoints(starts))) >= CLEAR_M
    assert furnish(plan, starts, 1).polygon == floor
    assert len(furnish(plan, starts, 1, on_legs=8).polygon.interiors) == BOXES - 8 + 4 * 8


def test_a_row_is_judged_by_its_aims():
    sightings = [Sighting(TrueThing(CART), 1.0, delay_s) for delay_s in [1.0] * 9 + [math.inf]]
    found = [Outcome(0.95, 0.8, (0, 1, 0), 3.0, sightings, [], 1500.0, 28.0, [], 0.99, 20.0)]
    row = cells(Row("boxes", [], contact=0.9), found)
    assert len(row) == len(TITLES)
    assert row[2:-1] == ("95.0", "-4.0", "80.0", "0, 1, 0", "3.0", "1.0", "10.0 of 10", "0", "1.40", "1.50")
    assert row[-1] == "3 points: **missed**; 1.5 times: met; 90 %: met; 2 s: met"
    assert ["missed" in aim for aim in common_aims(found)] == [True, False, False, False]
