"""The planner's upper layer: who walks with whom, where to search, and which robots serve whom."""

from __future__ import annotations

import math
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from typing import Final

import numpy as np

from agents.policies.foresight.branches import Allotment, BranchDemand, Brancher, BranchState
from agents.policies.foresight.moves import RobotMoves
from agents.policies.foresight.scene_maker import Expected
from agents.policies.roadmap import Roadmap
from agents.tracking.search_map import SearchMap
from planning.arrays import Bools, Floats, Ints
from planning.environment.certain_sight import pulled_inside
from planning.paths.geodesic import GeodesicMap
from planning.trees.relays import count_links
from protocol.messages import Point

JOINS_M: Final = 3.5
PARTS_M: Final = 6.0
"""Two persons walk together from when the path between them is so short until it is so long."""

ALLOTS_S: Final = 1.4
"""The branches stand for so long, unless persons or robots come or go."""

SOON_S: Final = 2.0
LATER_S: Final = 7.0
"""The tree is for where the persons will be after the first time. The second gives the warning."""

HIDEOUT_M: Final = 3.0
"""A search goes where the person is most likely to be within this distance."""

FADES_M: Final = 20.0
"""A place so much farther from the robots counts 1/e."""

KEEPS: Final = 3.0
"""The search turns to another place only if that is so many times as good."""


@dataclass(frozen=True, eq=False)
class CrewMemory:
    """What one plan hands on to the next."""

    allotment: Allotment | None = None
    allotted_s: float = -math.inf
    allotted_for: object = None
    """The persons, their parties and the robots of that allotment."""
    parties: Mapping[str, frozenset[str]] = field(default_factory=dict)
    hideouts: Mapping[str, Point] = field(default_factory=dict)
    """Person who is sought → where the robots go to look."""
    kept: Mapping[str, object] = field(default_factory=dict)


def choose_hideout(
    roadmap: Roadmap, search_map: SearchMap, now_s: float, robots: Floats, before: Point | None
) -> Point:
    """Where robots at these positions (k, 2) should look for a person next; metres, map frame."""
    table = roadmap.destinations
    chances = roadmap.search_maps.chances(search_map, now_s)
    away_m = np.min([table.lengths_again(table.geodesics.nearest(robot)) for robot in robots], axis=0)
    worth = (chances > 0.0) * ((table.between < HIDEOUT_M) @ chances) * np.exp(-away_m / FADES_M)
    worth *= np.where((table.places == before).all(axis=1), KEEPS, 1.0)
    x, y = table.places[worth.argmax()].tolist()
    return x, y


def find_parties(
    crew: Sequence[Expected], geodesics: GeodesicMap, before: Mapping[str, frozenset[str]]
) -> dict[str, frozenset[str]]:
    """Person → all who walk together with that person, the person included."""
    parties = {one.target.name: frozenset({one.target.name}) for one in crew}
    places = {
        one.target.name: geodesics.nearest(one.forecast.during(slice(1)).middle) for one in crew if not one.is_sought
    }
    for name, place in places.items():
        for other in (other for other in places if other < name):
            within_m = PARTS_M if other in before.get(name, ()) else JOINS_M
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
    """Give robots to persons.

    Args:
        crew: by falling priority.
        moves: of each robot that chains may count on.
        placements: number of the last stops, which are the map's placements.
        times_s: (t,) the times of the forecasts.
        parties: who walks with whom.
        before: the last allotment.
    """
    if len(crew) == 1:  # there is nothing to share out
        name = crew[0].target.name
        state: BranchState = "sought" if crew[0].is_sought else "kept"
        return Allotment({name: tuple(moves)}, {name: state}, crew[0].relays_needed or 0)
    network = crew[0].network
    # The tree needs no finer stops than the placements, and those where the base station and the robots are.
    rows = np.array([0, *(1 + robot.row for robot in moves.values()), *range(-placements, 0)])
    linked = network.linked[np.ix_(rows, rows)]
    joined = _joined(linked)
    # A search takes no robots from those who are held, unless it is urgent.
    ranked = sorted(crew, key=lambda one: one.is_sought and not one.target.is_urgent)
    demands = []
    for one in ranked:
        first, second = np.searchsorted(times_s, (SOON_S, LATER_S)).tolist()
        soon = _reached_from(one, rows, joined, one.forecast.during(slice(first + 1)).middle)
        later = _reached_from(one, rows, joined, one.forecast.during(slice(second + 1)).middle)
        is_located = one.target.is_located
        demands.append(BranchDemand(one.target.name, parties[one.target.name], soon, later, one.is_sought, is_located))
    drives_s = {name: np.sqrt(robot.efforts_s2[0, rows], dtype=np.float64) for name, robot in moves.items()}
    return Brancher(linked, drives_s, before).allot(demands)


def _joined(linked: Bools) -> Bools:
    """Which stops (n,) some chain joins to the first."""
    return np.asarray(count_links(linked, np.arange(len(linked)) == 0) >= 0)


def _reached_from(person: Expected, rows: Ints, joined: Bools, position: Floats) -> Bools:
    """Which of some stops are linked with a position (2,) of the person; the nearest one if no chain reaches it."""
    network = person.network
    position = pulled_inside(network.links.sight, position)
    reaching = network.reaching(position)[rows, 0] & joined
    if not reaching.any():
        reaching[np.where(joined, np.hypot(*(network.stops.positions[rows] - position).T), np.inf).argmin()] = True
    return np.asarray(reaching)
