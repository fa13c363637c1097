"""Sight that holds for inexact bodies, against sight lines between points drawn near its ends."""

from __future__ import annotations

import numpy as np
import pytest
import shapely

import maps
from planning.arrays import Floats
from planning.environment import Environment
from planning.environment.certain_sight import certain_sight, pulled_inside
from planning.environment.visible_region import seen_from_near

OFFICE = Environment.load(maps.path("office"))
BASE = (1.5, 11.0)


def points_in(environment: Environment, number: int, chance: np.random.Generator) -> Floats:
    low = np.array(environment.bounds[:2])
    high = np.array(environment.bounds[2:])
    points = low + chance.random((40 * number, 2)) * (high - low)
    return points[environment.contains(points)][:number]


def near(places: Floats, distance_m: float, chance: np.random.Generator) -> Floats:
    """A point within a distance of each place, half of them at that distance."""
    angles = 2.0 * np.pi * chance.random(len(places))
    away = distance_m * np.minimum(1.0, 2.0 * chance.random(len(places)))
    return places + away[:, None] * np.column_stack([np.cos(angles), np.sin(angles)])


@pytest.mark.parametrize("margin_m", [0.05, 0.2, 0.35])
def test_a_certain_line_of_sight_holds_for_all_points_near_its_ends(margin_m: float) -> None:
    chance = np.random.default_rng(1)
    certain = certain_sight(OFFICE, margin_m, BASE)
    starts = points_in(certain, 3000, chance)
    ends = points_in(certain, 3000, chance)
    held = np.asarray(certain.line_of_sight(starts, ends))
    assert held.sum() > 100
    for _ in range(20):
        seen = OFFICE.line_of_sight(near(starts[held], margin_m, chance), near(ends[held], margin_m, chance))
        assert np.all(seen)


def test_without_a_margin_certain_sight_is_sight() -> None:
    assert certain_sight(OFFICE, 0.0, BASE) is OFFICE


def test_points_by_a_wall_are_pulled_by_no_more_than_they_must_be() -> None:
    certain = certain_sight(OFFICE, 0.2, BASE)
    points = points_in(OFFICE, 500, np.random.default_rng(2))
    pulled = pulled_inside(certain, points)
    assert certain.contains(pulled).all()
    inside = certain.contains(points)
    assert 0 < np.count_nonzero(~inside) < len(points)
    assert np.array_equal(pulled[inside], points[inside])
    expected = shapely.distance(certain.polygon, shapely.points(points))
    assert np.hypot(*(pulled - points).T) == pytest.approx(expected, abs=1e-9)


def test_points_farther_than_a_limit_are_not_pulled() -> None:
    certain = certain_sight(OFFICE, 0.2, BASE)
    points = points_in(OFFICE, 500, np.random.default_rng(2))
    is_near = shapely.distance(certain.polygon, shapely.points(points)) < 0.1
    assert not is_near.all()
    expected = np.where(is_near[:, None], pulled_inside(certain, points), points)
    assert np.array_equal(pulled_inside(certain, points, 0.1), expected)


def test_whatever_is_seen_from_near_a_place_is_in_its_region() -> None:
    chance = np.random.default_rng(3)
    error_m = 0.15
    targets = points_in(OFFICE, 2000, chance)
    left_out = 0
    for place in points_in(OFFICE, 12, chance):
        region = seen_from_near(OFFICE, (place[0], place[1]), error_m)
        inside = shapely.covers(region, shapely.points(targets))
        left_out += np.count_nonzero(~inside)
        around = near(np.repeat(place[None], 40, axis=0), error_m, chance)
        for other in around[OFFICE.contains(around)]:
            seen = np.asarray(OFFICE.line_of_sight(other, targets))
            assert inside[seen].all()
    assert left_out > 12 * 1000, "most of the office is out of sight from any place"


@pytest.mark.parametrize("name", ["office", "l457", "room1"])
def test_points_deep_in_walls_or_off_the_map_are_pulled_to_the_nearest_place(name: str) -> None:
    environment = Environment.load(maps.path(name))
    bounds = np.array(environment.bounds)
    points = np.vstack([np.random.default_rng(4).uniform(bounds[:2] - 20.0, bounds[2:] + 20.0, (2000, 2)), (1e6, -1e6)])
    pulled = pulled_inside(environment, points)
    assert environment.contains(pulled).all()
    expected = shapely.distance(environment.polygon, shapely.points(points))
    assert np.hypot(*(pulled - points).T) == pytest.approx(expected, abs=1e-8)
