"""Robots that touch come clear by moves that the certificate accepts, and by no longer ones than needed."""

from __future__ import annotations

import numpy as np
import pytest

import maps
from planning.arrays import Floats
from planning.certificate import certify
from planning.environment import Environment
from planning.motion.coming_clear import GAP, Clearing, come_clear
from planning.motion_plan import TimedPath
from planning.paths.geodesic import GeodesicMap
from planning.scheduling.continuation import assemble

RADIUS_M = 0.2
APART_M = 2 * RADIUS_M
ROOM = Environment([(0, 0), (10, 0), (10, 10), (0, 10)])
CORRIDOR = Environment([(0, 0), (10, 0), (10, 0.5), (0, 0.5)])


def _certified(env: Environment, places: Floats, clearing: Clearing) -> bool:
    """Whether the certificate accepts the moves, while those without room stand where they are."""
    names = [str(row) for row in range(len(places))]
    free = [row for row in range(len(places)) if row not in clearing.hemmed_in]
    pieces = clearing.pieces(places)
    others = {names[row]: TimedPath.standing(places[row]) for row in clearing.hemmed_in}
    ways = assemble([names[row] for row in free], [pieces[row] for row in free], RADIUS_M, 1.0, unscheduled=others)
    return certify(ways, env, links=[], touching=True).valid


def test_two_part_by_what_they_lack() -> None:
    places = np.array([[5.0, 5.0], [5.39, 5.0], [1.0, 1.0]])
    clearing = come_clear(GeodesicMap(ROOM.inflated(RADIUS_M)), places, RADIUS_M)
    assert sorted(clearing.moves) == [0, 1] and not clearing.hemmed_in
    assert np.hypot(*(clearing.places - places).T).sum() == pytest.approx(GAP * APART_M - 0.39)
    assert _certified(ROOM, places, clearing)


def test_who_is_clear_stays() -> None:
    places = np.array([[5.0, 5.0], [5.4, 5.0], [0.2, 0.2]])
    assert come_clear(GeodesicMap(ROOM.inflated(RADIUS_M)), places, RADIUS_M).moves == []


def test_a_row_parts_from_its_ends() -> None:
    places = np.array([[3.0 + 0.39 * number, 0.25] for number in range(5)])
    clearing = come_clear(GeodesicMap(CORRIDOR.inflated(RADIUS_M)), places, RADIUS_M)
    assert not clearing.hemmed_in
    assert _certified(CORRIDOR, places, clearing)


def test_who_has_no_room_is_named_and_the_others_come_clear() -> None:
    """Two fill a niche as long as 0.75 m, two others touch elsewhere."""
    niche = Environment([(0, 0), (10, 0), (10, 10), (0.75, 10), (0.75, 9.0), (0, 9.0)])
    space = GeodesicMap(niche.inflated(RADIUS_M))
    tight = Environment([(0, 0), (0.75, 0), (0.75, 0.45), (0, 0.45)])
    places = np.array([[0.2, 0.22], [0.55, 0.22]])
    stuck = come_clear(GeodesicMap(tight.inflated(RADIUS_M)), places, RADIUS_M)
    assert (stuck.moves, stuck.hemmed_in) == ([], [0, 1])
    free = come_clear(space, np.array([[5.0, 5.0], [5.2, 5.0]]), RADIUS_M, [np.array([[5.3, 5.0]])])
    assert not free.hemmed_in and _certified(niche, np.array([[5.0, 5.0], [5.2, 5.0]]), free)


@pytest.mark.parametrize("name", ["office", "maze"])
def test_crowds_on_maps_with_walls(name: str) -> None:
    """Discs thrown close to each other and to walls: whoever comes clear is clear, and got there as certified."""
    env = Environment.load(maps.path(name))
    space = GeodesicMap(env.inflated(RADIUS_M))
    chance = np.random.default_rng(3)
    west, south, east, north = space.environment.bounds
    cleared = 0
    for _ in range(40):
        middle = space.nearest(chance.uniform((west, south), (east, north)))
        places = middle + chance.uniform(-0.5, 0.5, (5, 2))
        places = np.array([place for place in places if np.hypot(*(space.nearest(place) - place)) < 0.15])
        if len(places) < 2:
            continue
        clearing = come_clear(space, places, RADIUS_M)
        after = clearing.places
        settled = [row for row in range(len(places)) if row not in clearing.hemmed_in]
        for row in settled:
            others = np.delete(after, row, axis=0)
            assert np.hypot(*(others - after[row]).T).min() > APART_M - 1e-6
        cleared += bool(clearing.moves) and not clearing.hemmed_in and _certified(env, places, clearing)
    assert cleared > 20


def test_who_cannot_leave_a_wall_is_named() -> None:
    """Another one bars the way, and to pass it the disc would have to come nearer to it."""
    places = np.array([[0.15, 5.0]])
    barrier = [np.array([[0.55, 5.0]])]
    space = GeodesicMap(ROOM.inflated(RADIUS_M))
    assert come_clear(space, places, RADIUS_M, barrier).hemmed_in == [0]
    free = come_clear(space, places, RADIUS_M)
    assert free.hemmed_in == [] and free.places[0] == pytest.approx([0.2, 5.0])
