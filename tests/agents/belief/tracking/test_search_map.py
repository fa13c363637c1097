"""Where to look for an agent that nobody has ranged for a while."""

from __future__ import annotations

import numpy as np
import pytest

from agents.belief.locating.target_set import TargetSet
from agents.belief.tracking.constants import SEARCH
from agents.belief.tracking.search_map import SearchMaps
from agents.policies.reachable_ways import ReachableWays
from planning.arrays import Floats
from planning.environment import Environment
from planning.links.link_model import LinkModel
from planning.paths.geodesic import GeodesicMap
from planning.paths.geodesic_table import GeodesicTable
from planning.paths.polyline import length, walk

SPEED_M_S = 1.0
PITCH_M = 1.0

WALLS = [(0.01, 5, 8, 5.2), (12, 5, 19.99, 5.2), (9.9, 7, 10.1, 11.99)]
ROOMS = Environment(
    [(0, 0), (20, 0), (20, 12), (0, 12)],
    [[(left, low), (right, low), (right, high), (left, high)] for left, low, right, high in WALLS],
    name="rooms",
)
"""A corridor below, and two rooms above that can be reached through one gap."""

GEODESICS = GeodesicMap(ROOMS.inflated(0.2))


@pytest.fixture(scope="module")
def search() -> SearchMaps:
    grid = np.stack(np.meshgrid(np.arange(0.5, 20, PITCH_M), np.arange(0.5, 12, PITCH_M)), axis=-1).reshape(-1, 2)
    return SearchMaps(LinkModel(ROOMS), GeodesicTable(GEODESICS, grid[GEODESICS.environment.contains(grid)]), SPEED_M_S)


def test_an_empty_room_that_is_guarded_stays_empty(search: SearchMaps) -> None:
    """One robot looks into the right room, another stands where it sees who comes out of the left."""
    nothing = np.empty((0, 2))
    corridor = np.array([(10.0, 2.0)])
    known = search.look(search.begin(nothing, 0.0), corridor, 0.0)
    left, right = (np.array([(x, 9.0)]) for x in (3.0, 17.0))
    rooms = [place for place in search.hiding_places(known, None, 0.0).tolist() if place[1] > 7.0]
    assert min(rooms)[0] < 3.0 and max(rooms)[0] > 17.0
    for now_s in np.arange(0.5, 20.0, 0.5):
        known = search.look(known, np.concatenate([corridor, right, [(12.5, 6.0)]]), now_s)
    hiding = search.hiding_places(known, None, now_s)
    assert len(hiding) and (hiding[:, 0] < 10.0).all()
    # Once nobody guards it, the agent can have come back, but no sooner than it could walk there.
    later_s = now_s + 3.0
    known = search.look(search.look(known, left, now_s), left, later_s)
    assert not any(ROOMS.line_of_sight(left[0], search.hiding_places(known, None, later_s)))


def test_an_agent_that_has_just_gone_is_sought_near_by(search: SearchMaps) -> None:
    gone = np.array([3.0, 9.0])
    after_s = 4.0
    ways_m = search._table.lengths(gone)
    chances = search.chances(search.begin(gone[None], 0.0), after_s)
    out_of_reach = ways_m > after_s * SPEED_M_S
    assert out_of_reach.any() and not chances[out_of_reach].any()
    nearest_first = np.argsort(np.where(out_of_reach, np.inf, ways_m))[: np.count_nonzero(~out_of_reach)]
    assert len(nearest_first) > 5 and (np.diff(chances[nearest_first]) <= 0.0).all()


def test_an_agent_that_nobody_sees_stays_on_the_map(search: SearchMaps) -> None:
    """It is missed only for moments, between places of the map."""
    errors_m = np.concatenate([errors_of_a_search(search, seed) for seed in range(8)])
    assert len(errors_m) > 200
    assert np.mean(errors_m > 2.5 * PITCH_M) < 0.01


def errors_of_a_search(search: SearchMaps, seed: int) -> Floats:
    """Distance from the agent to the nearest place where it may hide, metres, each half second.

    It walks at random from where it was last ranged, while robots look from somewhere else.
    """
    chance = np.random.default_rng(seed)
    agent = np.array([3.0, 9.0])
    goals = chance.uniform((0.5, 0.5), (19.5, 11.5), (200, 2))
    goals = goals[GEODESICS.environment.contains(goals)]
    known = search.begin(agent[None], 0.0)
    errors_m = []
    way = GEODESICS.path(agent, goals[0])
    for step in range(1, 80):
        now_s = 0.5 * step
        if step % 8 == 0:
            way = GEODESICS.path(agent, goals[step])
        agent = walk(way, np.array([0.5 * SPEED_M_S]))[0]
        way = GEODESICS.path(agent, way[-1]) if length(way) > 0.5 * SPEED_M_S else way[-1:]
        eyes = goals[100 + 2 * (step // 5) : 102 + 2 * (step // 5)]
        eyes = eyes[[not ROOMS.line_of_sight(eye, agent) for eye in eyes]]
        if not len(eyes):
            continue
        known = search.look(known, eyes, now_s)
        hiding = search.hiding_places(known, None, now_s)
        errors_m.append(np.hypot(*(hiding - agent).T).min())
    return np.array(errors_m)


def test_the_team_looks_where_nobody_sees_once_the_agent_is_silent() -> None:
    ways = ReachableWays(GEODESICS, SPEED_M_S, LinkModel(ROOMS), (10.0, 2.0))
    eyes = np.array([(10.0, 2.0), (15.0, 3.0)])
    samples = tuple((x, y) for x in (8.5, 9.5, 10.5) for y in (3.0, 6.0, 9.0))
    target = TargetSet(2.0, samples[4], samples, (), 20.0, 0.0)
    silent_s = SEARCH.silent_s
    assert ways.look(target, None, eyes, silent_s / 2) is None
    known = ways.look(target, None, eyes, 2.0)
    agent = ways.whereabouts(target, (0.0, 0.0), 0.0, known, 2.0)
    sought = agent.aims[0].places[agent.aims[0].shares > 0.0]
    assert len(sought)
    assert not any(np.any(ROOMS.line_of_sight(eye, sought)) for eye in eyes)


def test_whoever_has_never_answered_is_looked_for_after_a_moment() -> None:
    ways = ReachableWays(GEODESICS, SPEED_M_S, LinkModel(ROOMS), (10.0, 2.0))
    eyes = np.array([(10.0, 2.0)])
    known = ways.look(None, None, eyes, 0.0)
    assert ways.whereabouts(None, (0.0, 0.0), 0.0, known, 0.0).center == (10.0, 2.0)
    known = ways.look(None, known, eyes, 2.0)
    agent = ways.whereabouts(None, (0.0, 0.0), 0.0, known, 2.0)
    assert agent.center[1] > 5.0
    assert not np.any(ROOMS.line_of_sight(eyes[0], agent.aims[0].places[agent.aims[0].shares > 0.0]))


def test_nothing_is_empty_because_somebody_without_a_radio_hears_nothing() -> None:
    ways = ReachableWays(GEODESICS, SPEED_M_S, LinkModel(ROOMS), (10.0, 2.0))
    nobody = np.empty((0, 2))
    known = ways.look(None, None, nobody, 0.0)
    for now_s in (1.0, 2.0):
        known = ways.look(None, known, nobody, now_s)
    sought = ways.whereabouts(None, (0.0, 0.0), 0.0, known, 2.0).aims[0].places
    assert np.any(ROOMS.line_of_sight(np.array([10.0, 2.0]), sought))


def test_who_ranges_the_agent_and_who_does_not_says_where_it_is() -> None:
    """The set lies on both sides of a thin wall. A robot in the corridor ranges the agent, one above hears nothing."""
    ways = ReachableWays(GEODESICS, SPEED_M_S, LinkModel(ROOMS), (10.0, 2.0))
    samples = ((4.0, 4.6), (5.0, 4.6), (6.0, 4.6), (5.0, 5.6), (5.0, 6.2))
    target = TargetSet(2.0, samples[3], samples, (), 2.0, 2.0)
    below = np.array([(10.0, 2.0)])
    above = np.array([(3.0, 9.0)])
    apart = np.array([(17.0, 9.0)])
    nobody = np.empty((0, 2))
    for seeing, silent in ((below, above), (below, nobody), (nobody, above)):
        found = ways.likely(target, seeing, silent)
        assert found.samples == samples[:3]
        assert found.center == samples[1]
    # What contradicts everything says nothing.
    assert ways.likely(target, apart, nobody) == target
    assert ways.likely(target, nobody, nobody) == target
