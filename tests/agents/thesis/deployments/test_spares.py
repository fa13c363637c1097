"""Spares stay where they are, follow in time, and stand in nobody's way."""

from __future__ import annotations

import math
from dataclasses import replace
from itertools import combinations

import numpy as np
import pytest

from agents.policies.whereabouts import Whereabouts, announce
from agents.thesis.deployments.constants import SPARES
from agents.thesis.deployments.ranging_places import RangingPlaces
from agents.thesis.deployments.spares import Waiting
from planning.environment import Environment
from planning.links.link_model import LinkModel
from planning.paths.geodesic import GeodesicMap
from planning.paths.polyline import length, walk
from protocol.messages import Point

RADIUS_M = 0.2
AGENT = (9.0, 2.0)
CHAIN = [(2.0, 9.0), (4.0, 4.0)]
HALL = Environment([(0, 0), (60, 0), (60, 6), (0, 6)], name="hall")


def make_waiting(
    environment: Environment, speed_ratio: float, most_relays: int = 9, *, joined: bool = False
) -> Waiting:
    geodesics = GeodesicMap(environment.inflated(RADIUS_M))
    west, south, east, north = environment.bounds
    refuges = np.array([(x, y) for x in np.arange(west + 0.5, east) for y in np.arange(south + 0.5, north)])
    refuges = refuges[geodesics.environment.contains(refuges)]
    ranging_places = RangingPlaces(
        LinkModel(environment), geodesics, apart_m=0.5, agent_speed_m_s=1.0, bound_m=0.2, joined=joined
    )
    return Waiting(geodesics, ranging_places, RADIUS_M, refuges, most_relays=most_relays, speed_ratio=speed_ratio)


@pytest.fixture
def waiting(corner: Environment) -> Waiting:
    return make_waiting(corner, 1.0)


def at(place: Point) -> Whereabouts:
    """An agent that rests."""
    return announce([place])


def _spares(number: int) -> dict[str, Point]:
    return {f"robot{place}": (0.5 + 0.45 * place, 8.0) for place in range(number)}


def test_nobody_moves_while_the_agent_is_near(waiting: Waiting) -> None:
    spares = {"near": (8.0, 1.0), "far": (7.5, 2.5), "farther": (7.0, 1.0)}
    assert waiting.places(at(AGENT), CHAIN, spares, {}) == spares
    turned = (AGENT[0] - 0.7, AGENT[1] + 0.7)
    assert waiting.places(at(turned), CHAIN, spares, spares) == spares


def test_who_is_near_enough_already_does_not_turn_round(waiting: Waiting) -> None:
    """One was sent far away before, and the agent has come to it."""
    spares = {"first": (9.6, 1.4), "second": (8.35, 1.7)}
    places = waiting.places(at(AGENT), CHAIN, spares, {"first": (9.6, 1.4), "second": (2.0, 8.0)})
    assert places == spares


def test_the_nearest_goes_first_and_no_more_than_chains_can_need(corner: Environment) -> None:
    spares = {"far": (1.0, 9.0), "near": (4.0, 1.0), "between": (2.5, 4.0)}
    for most_relays, going in enumerate([set(), {"near"}, {"near", "between"}, set(spares)], len(CHAIN) - 1):
        places = make_waiting(corner, 1.0, most_relays).places(at(AGENT), CHAIN, spares, {})
        assert {name for name, place in places.items() if place != spares[name]} == going
        assert all(math.dist(places[name], AGENT) < math.dist(spares[name], AGENT) for name in going)


def test_one_goes_along_with_an_agent_that_announces_nothing(corner: Environment) -> None:
    spares = {"far": (1.0, 9.0), "near": (4.0, 1.0)}
    agent = replace(at(AGENT), announced=False)
    places = make_waiting(corner, 1.0, most_relays=len(CHAIN) - 1).places(agent, CHAIN, spares, {})
    assert places["far"] == spares["far"]
    assert math.dist(places["near"], AGENT) < SPARES.near_m


def test_where_radio_ends_at_walls_spares_wait_in_sight_of_the_chain(corner: Environment) -> None:
    """The chain is round the corner. Who is left behind it hears nobody."""
    chain = [(9.5, 0.5), (7.0, 2.5)]
    agent = replace(at((8.5, 1.5)), announced=False)
    spares = {"ahead": (8.0, 1.0), "behind": (2.0, 9.5)}

    def unheard(*, joined: bool) -> set[str]:
        places = make_waiting(corner, 1.0, len(chain) - 1, joined=joined).places(agent, chain, spares, {})
        return {name for name, place in places.items() if not any(corner.line_of_sight(place, one) for one in chain)}

    assert unheard(joined=False) == {"behind"}
    assert unheard(joined=True) == set()


@pytest.mark.parametrize("speed_ratio", [1.0, 1.5, 2.5])
def test_spares_follow_in_time_and_drive_no_farther_than_the_agent(speed_ratio: float) -> None:
    """It walks up a hall. The first spare is always at hand; each further one may be a growth of the chain later."""
    waiting = make_waiting(HALL, speed_ratio)
    way = np.array([(3.0, 3.0), (55.0, 3.0)])
    spares: dict[str, Point] = {"robot1": (2.0, 2.0), "robot2": (2.0, 4.0), "robot3": (1.0, 3.0)}
    driven_m = dict.fromkeys(spares, 0.0)
    for walked_m in np.arange(0.0, length(way), 0.5):
        x, y = walk(way, np.array([walked_m]))[0].tolist()
        places = waiting.places(announce([(x, y), (x + 2.0, y)]), [(0.5, 3.0)], spares, spares)
        for name, place in places.items():
            driven_m[name] += math.dist(spares[name], place)
        spares = places
        away_m = sorted(math.dist(place, (x, y)) for place in spares.values())
        for rank, behind_m in enumerate(away_m):
            made_up_m = rank * SPARES.growth_m * (speed_ratio - 1.0)
            queue_m = 2 * rank * (2 * RADIUS_M + SPARES.stand_off_m) + waiting.apart_m  # places may be taken
            assert behind_m <= max(SPARES.near_m, made_up_m, queue_m) + 1e-6
    # A hop to a place beside the way is a little longer than the way.
    assert max(driven_m.values()) < 1.2 * length(way)


def test_those_that_there_is_no_room_for_stay(waiting: Waiting) -> None:
    beside_the_base = (2.5, 9.0)
    spares = {f"robot{place}": (4.5, 0.5 + 0.6 * place) for place in range(4)}
    places = waiting.places(at(beside_the_base), CHAIN[:1], spares, {})
    assert sum(place == spares[name] for name, place in places.items()) == 3


@pytest.mark.parametrize("seed", range(10))
def test_all_places_are_apart(waiting: Waiting, corner: Environment, seed: int) -> None:
    """Wherever the spares are and were sent, even in one place: nobody is to stand where another or a relay stands."""
    chance = np.random.default_rng(seed)
    free = corner.inflated(RADIUS_M)
    drawn = chance.uniform(0.0, 10.0, (200, 2))
    places: list[Point] = [(x, y) for x, y in drawn[free.contains(drawn)].tolist()]
    agent, *rest = places
    relays = [(2.0, 9.0), (4.0, 4.0), *rest[: seed % 2]]
    obstacles = rest[2:4]
    spares = {f"robot{number}": relays[number % len(relays)] for number in range(5)}
    before = {name: rest[4 + number // 2] for number, name in enumerate(spares)} if seed % 3 else {}
    found = waiting.places(at(agent), relays, spares, before, obstacles)
    assert free.contains(list(found.values())).all()
    fixed = [*relays[1:], *obstacles]
    for place in found.values():
        assert all(math.dist(place, other) > waiting.apart_m - 1e-5 for other in fixed)
    for one, other in combinations(found.values(), 2):
        assert math.dist(one, other) > waiting.apart_m - 1e-5


def test_nobody_spare_asks_for_nothing(waiting: Waiting) -> None:
    assert waiting.places(at(AGENT), CHAIN, {}, {}) == {}
