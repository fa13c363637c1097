"""The upper layer of the default policy: which persons walk together, where to search, and which robots serve whom.

Persons who walk together are a *party*. The robots that serve one person are a *branch*. A *hideout* is the position at
which robots search for a lost person.
"""

from __future__ import annotations

import math
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from typing import Final

import numpy as np

from agents.belief.tracking.search_map import SearchMap
from agents.leader.foresight.branches import Allotment, BranchDemand, Brancher, BranchState
from agents.leader.foresight.moves import RobotMoves
from agents.leader.foresight.scene_maker import Expected
from agents.policies.roadmap import Roadmap
from planning.arrays import Bools, Floats, Ints
from planning.environment.certain_sight import pulled_inside
from planning.paths.geodesic import GeodesicMap
from planning.trees.relays import count_links
from protocol.messages import Point

JOINING_M: Final = 3.5
"""Two persons form a party when the path between them is shorter than this length."""
PARTING_M: Final = 6.0
"""Two persons stay a party until the path between them reaches this length."""

ALLOTMENT_S: Final = 1.4
"""Time for which the branches are kept, unless persons or robots come or go."""

SOON_S: Final = 2.0
"""The tree is planned for where the persons will be after this time."""
LATER_S: Final = 7.0
"""A person is reported as at risk if the robots will be too few for them after this time."""

HIDEOUT_M: Final = 3.0
"""Radius around a hideout within which the chances of the search map are added up."""

SEARCH_DISCOUNT_M: Final = 20.0
"""The value of a hideout falls to 1/e over this distance from the nearest robot."""

KEPT_HIDEOUT_FACTOR: Final = 3.0
"""Factor for the value of the current hideout. So the search turns only to a much better hideout."""


@dataclass(frozen=True, eq=False)
class CrewMemory:
    """The state that one plan of the default policy passes to the next."""

    allotment: Allotment | None = None
    allotted_s: float = -math.inf
    """The mission time at which ``allotment`` was made."""
    allotted_for: object = None
    """The parties, the robots and the sought persons for which ``allotment`` was made."""
    parties: Mapping[str, frozenset[str]] = field(default_factory=dict)
    """Person → all who walk together with that person, the person included."""
    hideouts: Mapping[str, Point] = field(default_factory=dict)
    """Person who is sought → where the robots go to look."""
    kept: Mapping[str, object] = field(default_factory=dict)
    """Person → their itinerary or ranging posts (:func:`agents.leader.foresight.scene_maker.keep`)."""


def choose_hideout(
    roadmap: Roadmap, search_map: SearchMap, now_s: float, robots: Floats, before: Point | None
) -> Point:
    """Where robots at these positions (k, 2) should search for a person next; metres, map frame.

    Among the positions at which the person may be, the result has the greatest

        value = (chance that the person is within HIDEOUT_M) · exp(-away_m / SEARCH_DISCOUNT_M)

    ``away_m`` is the path length from the nearest robot. The value of the previous hideout, ``before``, is multiplied
    by ``KEPT_HIDEOUT_FACTOR``.
    """
    table = roadmap.destinations
    chances = roadmap.search_maps.chances(search_map, now_s)
    away_m = np.min([table.lengths_again(table.geodesics.nearest(robot)) for robot in robots], axis=0)
    values = (chances > 0.0) * ((table.between < HIDEOUT_M) @ chances) * np.exp(-away_m / SEARCH_DISCOUNT_M)
    values *= np.where((table.places == before).all(axis=1), KEPT_HIDEOUT_FACTOR, 1.0)
    x, y = table.places[values.argmax()].tolist()
    return x, y


def find_parties(
    crew: Sequence[Expected], geodesics: GeodesicMap, before: Mapping[str, frozenset[str]]
) -> dict[str, frozenset[str]]:
    """Person → all who walk together with that person, the person included."""
    parties = {person.target.name: frozenset({person.target.name}) for person in crew}
    places = {
        person.target.name: geodesics.nearest(person.forecast.during(slice(1)).middle)
        for person in crew
        if not person.is_sought
    }

    for name, place in places.items():
        for other in (other for other in places if other < name):
            within_m = PARTING_M if other in before.get(name, ()) else JOINING_M
            if math.dist(place, places[other]) < within_m and geodesics.length(place, places[other]) < within_m:
                joined = parties[name] | parties[other]
                parties |= dict.fromkeys(joined, joined)
    return parties


def allot_robots(
    crew: Sequence[Expected],
    moves: Mapping[str, RobotMoves],
    placements: int,
    times_s: Floats,
    parties: Mapping[str, frozenset[str]],
    before: Allotment | None,
) -> Allotment:
    """Allot the robots to the persons (:mod:`agents.leader.foresight.branches`).

    Args:
        crew: the persons, by falling priority.
        moves: the moves of each robot that chains may use.
        placements: the number of the map's placements, which are the last of the stops.
        times_s: (t,) the times of the forecasts.
        parties: person → all who walk together with that person.
        before: the last allotment.
    """
    if len(crew) == 1:  # there is nothing to share out
        name = crew[0].target.name
        state: BranchState = "sought" if crew[0].is_sought else "kept"
        return Allotment({name: tuple(moves)}, {name: state}, crew[0].relays_needed or 0)

    network = crew[0].network
    # Coarse stops suffice for the tree: the placements, the base station and the robots' positions.
    rows = np.array([0, *(1 + robot.row for robot in moves.values()), *range(-placements, 0)])
    linked = network.linked[np.ix_(rows, rows)]
    joined = _joined(linked)

    # A search takes no robots from persons who have contact, unless it is urgent.
    ranked = sorted(crew, key=lambda person: person.is_sought and not person.target.is_urgent)
    demands = []
    for person in ranked:
        first, second = np.searchsorted(times_s, (SOON_S, LATER_S)).tolist()
        soon = _reached_from(person, rows, joined, person.forecast.during(slice(first + 1)).middle)
        later = _reached_from(person, rows, joined, person.forecast.during(slice(second + 1)).middle)
        is_located = person.target.is_located
        demands.append(
            BranchDemand(person.target.name, parties[person.target.name], soon, later, person.is_sought, is_located)
        )

    drives_s = {name: np.sqrt(robot.efforts_s2[0, rows], dtype=np.float64) for name, robot in moves.items()}
    return Brancher(linked, drives_s, before).allot(demands)


def _joined(linked: Bools) -> Bools:
    """Which stops (n,) a chain can join to the base station, which is stop 0."""
    return np.asarray(count_links(linked, np.arange(len(linked)) == 0) >= 0)


def _reached_from(person: Expected, rows: Ints, joined: Bools, position: Floats) -> Bools:
    """Which of the stops ``rows`` are linked with the person at ``position``.

    Only stops that a chain can join to the base station count. If none of them is linked, the nearest is marked.
    """
    network = person.network
    position = pulled_inside(network.links.sight, position)
    reaching = network.reaching(position)[rows, 0] & joined
    if not reaching.any():
        reaching[np.where(joined, np.hypot(*(network.stops.positions[rows] - position).T), np.inf).argmin()] = True
    return np.asarray(reaching)
