"""The static chains that a team can form in a building, and how many of their robots stand on each storey."""

from __future__ import annotations

from functools import cached_property
from typing import TYPE_CHECKING, Final

import numpy as np

from launcher.describe.scenario_file.preparation import roadmap_of
from launcher.describe.scenario_file.storey_reach import are_reached
from launcher.describe.scenario_file.team_reach import needs_sight
from launcher.describe.starter.storey_ways import find_arrivals, on_wheels
from planning.environment.building_floor import BuildingFloor
from planning.environment.certain_sight import pulled_inside
from planning.space import Space
from planning.trees.deployment import NO_CHAIN
from planning.world.world import World

if TYPE_CHECKING:
    from launcher.describe.scenario_file.scenario import Scenario
    from planning.arrays import Bools, Floats, Ints
    from planning.environment import Environment
    from planning.placements.placement_graph import PlacementGraph

AHEAD_ON_STOREY: Final = 1
"""Number of wheeled robots that each storey gets besides the relays that it needs. They go ahead of a walking person.
The value is a rule of thumb."""


class StoreyChains:
    """The shortest chains from the base station, over the placements that the robots can get to.

    Wheeled robots are assumed to have been carried to their storeys. If any robot climbs, all are assumed to climb.

    Args:
        scenario: gives the base station, the robots and the radio. The number of robots is ignored.
        floor: the scenario's building.

    Attributes:
        climbs: whether any robot takes stairs.
        storeys: the numbers of the storeys that the person can get to. The base station's storey comes first.
    """

    def __init__(self, scenario: Scenario, floor: Environment) -> None:
        assert isinstance(floor, BuildingFloor)
        self._building = floor.building
        self._base = np.array(scenario.base.position)
        self.climbs = len(on_wheels(scenario)) < scenario.robot_count
        self.storeys = [*find_arrivals(floor.building, scenario.base.position)]

        roadmap = roadmap_of(scenario, World(floor, scenario.base.position))
        self._graph = roadmap.graph
        self._sight = roadmap.links.sight
        graph = roadmap.linked_graph
        self._last = roadmap.sighted_graph if roadmap.ends_in_sight else graph
        self._last_for_contact = self._last if needs_sight(roadmap.team) else graph

        left = self._find_open(scenario, floor, graph.positions)
        own = np.eye(len(floor.building.storeys), dtype=np.int64)[
            [floor.building.storey_of((x, y)) for x, y in graph.positions.tolist()]
        ]
        self._relays = np.zeros_like(own)
        """(placements, storeys): for the chain that ends at each placement, its number of relays on each storey."""

        reached = np.flatnonzero(left & np.isfinite(graph.sight.weights(self._base)))
        rounds = [reached]
        while len(reached):
            self._relays[reached] += own[reached]
            left[reached] = False
            before = reached
            linked = np.isfinite(graph.weights[reached]) & left
            rounds.append(reached := np.flatnonzero(linked.any(axis=0)))
            self._relays[reached] = self._relays[before[linked[:, reached].argmax(axis=0)]]
        self._fewest_first = np.concatenate(rounds)

    def relays_needed(self, points: Floats) -> Ints:
        """The fewest relays (n,) that link and range a person at each position (n, 2), metres; or ``NO_CHAIN``."""
        return self._count(points, self._last)

    def count_for_contact(self, points: Floats) -> Ints:
        """As :meth:`relays_needed`, but a link to the person's device suffices."""
        return self._count(points, self._last_for_contact)

    @property
    def served(self) -> list[int]:
        """The :attr:`storeys`, without those on which no link could reach a wheeled robot."""
        home = self.storeys[0]
        return [storey for storey in self.storeys if self.climbs or storey == home or self._relays[:, storey].any()]

    @cached_property
    def needs(self) -> dict[int, int]:
        """Map each :attr:`served` storey to the most robots that any chain has on that storey, but at least one."""
        most = self._by_storey(self._probes, self._last)[0].max(axis=0, initial=1)
        return {storey: int(most[storey]) for storey in self.served}

    @cached_property
    def by_stairs(self) -> set[int]:
        """The storeys that robots of this size could reach from the base station by climbing stairs."""
        reached = self._graph.positions[are_reached(self._graph, [self._base])]
        return {storey for storey in self.storeys if Space.of(self._building).are_on_storey(reached, storey).any()}

    @cached_property
    def most_needed(self) -> int:
        """The fewest robots that suffice for every position of the person that a chain can reach."""
        return int(self.relays_needed(self._probes).max()) if self.climbs else sum(self.needs.values())

    @property
    def wanted(self) -> dict[int, int]:
        """The numbers of :attr:`needs`, plus the robots that go ahead of a walking person."""
        return {storey: robots + AHEAD_ON_STOREY for storey, robots in self.needs.items()}

    @cached_property
    def _probes(self) -> Floats:
        probes = self._last.probes
        return probes[np.isin([self._building.storey_of((x, y)) for x, y in probes.tolist()], self.storeys)]

    def _find_open(self, scenario: Scenario, floor: BuildingFloor, positions: Floats) -> Bools:
        """Whether a robot can be at each placement (n, 2)."""
        storeys = find_arrivals(floor.building, scenario.base.position, by_lift=False) if self.climbs else self.storeys
        is_open = np.zeros(len(positions), dtype=np.bool_)
        for storey in storeys:
            is_open |= floor.space.are_on_storey(positions, storey, with_stairs=self.climbs)
        return is_open if self.climbs else is_open & floor.without_flights(scenario.clear_radius_m).contains(positions)

    def _count(self, points: Floats, last_links: PlacementGraph) -> Ints:
        relays, is_reached = self._by_storey(points, last_links)
        return np.where(is_reached, relays.sum(axis=1), NO_CHAIN)

    def _by_storey(self, points: Floats, last_links: PlacementGraph) -> tuple[Ints, Bools]:
        """Count the relays (n, storeys) of the chain to each position (n, 2), and say whether a chain reaches it."""
        points = pulled_inside(self._sight, points)
        last = last_links.first_to_see(points, self._fewest_first)
        is_direct = np.isfinite(last_links.direct_weights(self._base, points))
        return self._relays[last] * ((last >= 0) & ~is_direct)[:, None], is_direct | (last >= 0)
