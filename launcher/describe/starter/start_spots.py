"""Finds the spots at which robots may start on a building's storeys, and chooses spots that are linked to the base.

Positions are in metres, in the building's plane.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping, Sequence
from functools import cached_property
from typing import TYPE_CHECKING, Final

import numpy as np
import shapely
from scipy.sparse import csr_array
from scipy.sparse.csgraph import dijkstra

from agents.mission import brief
from launcher.describe.scenario_file.preparation import make_mission
from launcher.describe.scenario_file.robot_tables import MOST_ROBOTS
from launcher.describe.scenario_file.starts import GAP, RADIUS, places_around
from launcher.describe.starter.in_the_way import LANDING_M, are_in_swing, are_on_landing
from launcher.describe.starter.storey_ways import find_arrivals, level_floor
from planning.environment.building_floor import HELD_BACK_M, BuildingFloor
from planning.trees.relays import count_links
from planning.world.world import World

if TYPE_CHECKING:
    from launcher.describe.scenario_file.ground import Ground
    from launcher.describe.scenario_file.scenario import Scenario
    from planning.arrays import Bools, Floats
    from protocol.messages import Point

APART_M: Final = 0.3
"""Least gap between a person's body and the circle that a robot keeps clear."""

SPREAD: Final = 150
"""Approximate number of spots that are spread evenly over each storey."""

SLACK_M: Final = 0.002
"""Extra clearance of a start. It is needed because a scenario file rounds positions to millimetres."""

LANDING_COST: Final = 0.6
"""Extra cost of a relay on a landing, where 1 is the cost of a robot. So a relay stands on a landing only if that saves
a robot."""

SWING_COST: Final = 0.1
"""Extra cost of a relay in the swing of a door, where 1 is the cost of a robot."""

METRE_COST: Final = 0.002
"""Extra cost of each metre between a relay and the position at which a person arrives on the relay's storey. The cost
of a robot is 1."""


class StartSpots:
    """The spots at which the robots of a scenario may start. Robots on different spots do not overlap.

    Args:
        scenario: gives the base station, the persons, the robots' size and the radio. The number of robots is ignored.
        ground: the scenario's building.
    """

    def __init__(self, scenario: Scenario, ground: Ground) -> None:
        floor = ground.environment
        base = scenario.base.position
        assert isinstance(floor, BuildingFloor)
        self._scenario = scenario
        self._floor = floor
        self._building = floor.building
        self._base = base
        self._radius_m = scenario.clear_radius_m
        self._home = floor.building.storey_of(base)
        self._free = ground.room(RADIUS, self._radius_m + SLACK_M, base, "base.position")
        self._arrivals = find_arrivals(floor.building, base)
        radio = brief(make_mission(scenario, (), None, {}, None)).radio
        self._links = radio.planned_links(World(floor, base).sight(radio.margin_m))

    def at_arrival(self, storey: int) -> list[Point]:
        """Return starts near the position at which a person arrives on a storey, nearest first.

        On the storey of the base station, the starts are near the base station.
        """
        places = places_around(self._floor, self._free, self._arrivals[storey], self._radius_m, MOST_ROBOTS)
        places = places[self._have_room(storey, places) & ~are_on_landing(self._building, places, self._radius_m)]
        return [(x, y) for x, y in places[:MOST_ROBOTS].round(3).tolist()]

    def are_linked(self, starts: Sequence[Point]) -> bool:
        """Whether links join robots at all these starts to the base station, as ``sightline check`` requires."""
        peers = np.array([self._base, *starts])
        return bool((count_links(self._links.strained.linked(peers, peers), np.arange(len(peers)) == 0) >= 0).all())

    def count_needed(self, storeys: Sequence[int]) -> int | None:
        """Count the robots that :meth:`choose` needs to serve each storey; None if links cannot reach a storey."""
        return len(self._join(storeys)) if set(storeys) <= self._reached else None

    def choose(self, at_base: int, shared: int, wanted: Mapping[int, int]) -> list[Point]:
        """Choose starts that are all linked to the base station. If room is lacking, fewer starts are returned.

        Each storey gets a robot if a chain of these robots reaches that storey. The earlier storeys of ``wanted`` are
        served first.

        Args:
            at_base: the number of robots that start around the base station. Their starts come first.
            shared: the number of robots that are shared among the storeys.
            wanted: storey → its weight in the sharing.
        """
        spots = self._spots
        storeys = self._storeys
        reached = [storey for storey in wanted if storey in self._reached]
        joined = (self._join(reached[:number]) for number in range(len(reached), 0, -1))
        taken = next((relays for relays in joined if len(relays) <= shared), [])
        gathered = self._find_free(taken, self._home)[:at_base]

        while len(taken) < shared:
            counts = Counter(storeys[spot] for spot in taken)
            found = []
            for storey in sorted(reached, key=lambda storey: counts[storey] / wanted[storey]):
                if found := self._find_free(taken + gathered, storey):
                    break
            else:
                break
            taken.append(found[0])

        taken.sort(key=lambda spot: (reached.index(storeys[spot]) if storeys[spot] in reached else len(reached), spot))
        return [(x, y) for x, y in spots[gathered + taken].tolist()]

    def _find_free(self, taken: list[int], storey: int) -> list[int]:
        """The free spots of a storey that are linked to the base station or to a taken spot, best first."""
        linked = np.flatnonzero(self._linked[[0, *taken]].any(axis=0)).tolist()
        return [spot for spot in linked if spot and spot not in taken and self._storeys[spot] == storey]

    def _join(self, storeys: Sequence[int]) -> list[int]:
        """Return the spots of a tree of links from the base station, with a robot on each of the given storeys.

        The last storey gets the cheapest chain, which often serves the earlier storeys too. Each other storey gets the
        cheapest chain from the tree so far, as in the Steiner heuristic of Takahashi and Matsuyama.
        """
        tree = [0]
        for storey in reversed(storeys):
            if all(self._storeys[spot] != storey for spot in tree[1:]):
                costs, before, _ = dijkstra(self._graph, indices=tree, return_predecessors=True, min_only=True)
                costs[0] = np.inf
                spot = int(np.where(np.equal(self._storeys, storey), costs, np.inf).argmin())
                while spot not in tree:
                    tree.append(spot)
                    spot = int(before[spot])
        return tree[1:]

    @cached_property
    def _reached(self) -> set[int]:
        hops = count_links(self._linked, np.arange(len(self._spots)) == 0)
        return {self._storeys[spot] for spot in np.flatnonzero(hops > 0)}

    @cached_property
    def _linked(self) -> Bools:
        return self._links.add_routers(self._links.matrix(self._spots), self._spots, self._spots)

    @cached_property
    def _graph(self) -> csr_array[np.float64, tuple[int, int]]:
        """The graph of the links between spots. A link costs as much as the robot at its far end."""
        return csr_array(self._linked * self._cost(self._spots))

    @cached_property
    def _storeys(self) -> list[int]:
        return [self._building.storey_of((x, y)) for x, y in self._spots.tolist()]

    @cached_property
    def _spots(self) -> Floats:
        """The positions (n, 2) of the base station, and then of the spots, the cheapest first."""
        spots = np.vstack([self._base, *map(self._propose, self._arrivals)])
        tree = shapely.STRtree(np.asarray(shapely.points(spots)))
        is_kept = np.ones(len(spots), dtype=np.bool_)
        for spot, point in enumerate(tree.geometries):
            if is_kept[spot]:
                near = tree.query(point, "dwithin", (2.0 + GAP / 2.0) * self._radius_m)
                is_kept[near[near > spot]] = False
        spots = spots[is_kept][1:]
        return np.vstack([self._base, spots[np.argsort(self._cost(spots), kind="stable")]])

    def _propose(self, storey: int) -> Floats:
        """Propose starts (n, 2) on a storey: in front of stairs, where a person arrives, at corners, and on a grid."""
        in_line = [
            gate.at(storey, -(before_m + self._radius_m + 10.0 * SLACK_M))
            for gate in self._building.gates_of[storey]
            for before_m in (LANDING_M, HELD_BACK_M)
        ]
        level = level_floor(self._floor, storey)
        x0, y0, x1, y1 = level.bounds
        step_m = np.sqrt(max(level.area, (x1 - x0) * (y1 - y0) / 100.0) / SPREAD)
        grid = np.meshgrid(np.arange(x0 + step_m / 2, x1, step_m), np.arange(y0 + step_m / 2, y1, step_m))
        inside = level.polygon.buffer(-(1.0 + GAP) * self._radius_m, join_style="mitre").simplify(self._radius_m / 10.0)
        groups = in_line, self.at_arrival(storey), shapely.get_coordinates(inside), np.stack(grid, axis=-1)
        places = np.vstack([np.reshape(group, (-1, 2)) for group in groups]).round(3)
        return np.asarray(places[self._have_room(storey, places) & self._on_wheels.contains(places)])

    @cached_property
    def _on_wheels(self) -> BuildingFloor:
        return self._floor.without_flights(self._radius_m + SLACK_M)

    def _have_room(self, storey: int, places: Floats) -> Bools:
        """Whether a robot at each position (n, 2) of a storey is clear of walls, lifts, persons and things."""
        scenario = self._scenario
        building = self._building
        taken = [
            *(cabin.buffer(LANDING_M) for lift in building.lifts for cabin in building.cabins(lift)),
            *(shapely.Point(one.start).buffer(one.radius_m + APART_M) for one in scenario.persons.values()),
            *(shapely.Polygon(table.thing.outline) for table in scenario.world.things if table.from_s == 0.0),
        ]
        is_taken = shapely.dwithin(shapely.union_all(taken), shapely.points(places), self._radius_m)
        return np.asarray(self._free.contains(places) & level_floor(self._floor, storey).contains(places) & ~is_taken)

    def _cost(self, spots: Floats) -> Floats:
        """The cost of a robot at each spot (n, 2). A robot at an ideal spot costs 1."""
        arrivals = [self._arrivals[self._building.storey_of((x, y))] for x, y in spots.tolist()]
        away_m = np.linalg.norm(spots - np.reshape(arrivals, (-1, 2)), axis=1)
        on_landing = are_on_landing(self._building, spots, self._radius_m)
        in_swing = are_in_swing(self._floor, spots)
        return np.asarray(1.0 + LANDING_COST * on_landing + SWING_COST * in_swing + METRE_COST * away_m)
