"""Proposes the positions of routers for a team with any number of robots.

The routers are joined to the base station without any robot. Let c be the chance that a router or the base station has
a link to a spot of the floor. If that link fails, a chain of k robots from the router may serve the spot. But each
robot arrives in time only with a chance t. So the spot's value is c + (1 − c) tᵏ, for the router that serves the spot
best.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from dataclasses import dataclass
from functools import cached_property
from itertools import islice
from typing import TYPE_CHECKING, Final

import numpy as np
import shapely
from scipy.sparse.csgraph import breadth_first_order
from scipy.spatial.distance import cdist

from launcher.describe.scenario_file.radio_table import MOST_ROUTERS
from launcher.describe.scenario_file.robot_tables import MOST_ROBOTS
from launcher.describe.scenario_file.storey_reach import are_reached
from launcher.simulate.sizing.router_sites import find_router_sites
from planning.environment.certain_sight import pulled_inside
from planning.links.fixed_links import find_link_chances, find_trunk_links
from planning.links.router_cover import count_relays_between, grow_cover
from planning.placements.limited_links import link_positions
from planning.world.doorways import NARROWEST_M, find_doors

if TYPE_CHECKING:
    from launcher.describe.starter.chain_reach import ChainReach
    from planning.arrays import Bools, Floats, Ints
    from protocol.messages import Point

IN_TIME: Final = 0.8
"""The chance t for a robot that keeps up with the person. For a slower robot it falls with the speed. The value is
chosen, not measured."""

OFF_STARTS_M: Final = 1.5
"""Least distance of a router from the base station, and from each start that the scenario states."""

NO_GAIN: Final = 0.001
"""A gain in coverage that is too small to be worth another router."""

SEARCHED_SPOTS: Final = 1000
"""Approximate number of spots that the search uses. The figures of its result are computed on all spots."""


@dataclass(frozen=True, eq=False)
class RouterPlan:
    """The positions of r routers, and what they do for n spots. Positions are metres in the map frame."""

    robots: int
    members: Floats
    """(1 + r, 2): the base station, and then the routers from there outwards."""
    parents: tuple[int, ...]
    """For each router, the row of the member through which it is joined."""
    spots: Floats
    """(n, 2): points that stand for equal areas of the person's floor."""
    chances: Floats
    """(n,): the chance that the best of the members has a link to each spot."""
    values: Floats
    """(n,): the chance of contact at each spot, with the robots' help."""

    @property
    def routers(self) -> int:
        """The number r of routers."""
        return len(self.parents)

    @property
    def coverage(self) -> float:
        """The expected share of the floor on which a person is in contact."""
        return float(self.values.mean())

    @property
    def worst_spot(self) -> Floats:
        """The spot (2,) with the least value. Of several such spots, the one farthest from all members is taken."""
        worst = self.spots[self.values == self.values.min()]
        return np.asarray(worst[cdist(worst, self.members).min(axis=1).argmax()])


class RouterPlanner:
    """The tables from which the plans for all mixes of robots and routers on one floor follow.

    Args:
        reach: the floor and its spots. Its scenario gives the kind of robots, and the persons. The routers and the
            number of the robots count only for :meth:`judge_team`.
    """

    def __init__(self, reach: ChainReach) -> None:
        self._scenario = scenario = reach.scenario
        self._roadmap = roadmap = reach.roadmap
        self._spots = reach.spots
        # The team's planners grow the walls by the pose error, so two walls can merge into one.
        self._drawn = roadmap.briefing.radio.nominal_links(roadmap.world.free)
        paces = [scenario.robots.speed_m_s / one.speed_m_s for one in scenario.persons.values() if not one.heeds]
        self._in_time = IN_TIME * min([1.0, *paces])

    @property
    def has_sites(self) -> bool:
        """Whether the floor has any position at which a router may lie."""
        return len(self._sites) > 1

    def judge_team(self) -> RouterPlan:
        """The plan of the scenario's own robots and placed routers.

        A router is included only if planned links join it to the base station without any robot.
        """
        scenario = self._scenario
        links = self._roadmap.links
        members = np.array([scenario.base.position, *scenario.placed_routers.values()])
        inside = pulled_inside(links.sight, members)
        chances = find_link_chances(self._drawn, members, self._spots)
        values = self._add_robots(chances, scenario.robot_count, lambda: self._count_relays(inside))
        return self._plan(scenario.robot_count, members, links.matrix(inside), chances, values)

    def place(self, robots: int, routers: int, *, uses_all: bool = False) -> RouterPlan:
        """The plan for the given number of routers, or for fewer if the others cannot be joined.

        Unless the plan ``uses_all``, it also leaves out the routers that add nothing.
        """
        plans = [*islice(self._grow(robots), routers + 1)]
        return plans[-1] if uses_all else next(plan for plan in plans if plan.coverage > plans[-1].coverage - NO_GAIN)

    def reach_aim(self, robots: int, aim: float) -> RouterPlan | None:
        """The plan with the fewest routers that covers a share of the floor; None if a team cannot have that many."""
        return next((plan for plan in islice(self._grow(robots), MOST_ROUTERS + 1) if plan.coverage >= aim), None)

    def find_needed_doors(self, plan: RouterPlan) -> list[list[Point]]:
        """For each router, the middles of the doors that have to stay open for its link towards the base station.

        A link needs no door if it would also be planned with its doors shut. Links between storeys are not checked.
        """
        floor = self._roadmap.world.free
        doors = find_doors(floor)
        halves = 0.5 * doors.widths_m[:, None] * doors.across
        leaves = shapely.linestrings(np.stack([doors.middles - halves, doors.middles + halves], axis=1))
        needed = []
        for row, parent in enumerate(plan.parents, 1):
            ends = plan.members[[parent, row]]
            crossed = doors.middles[shapely.intersects(leaves, shapely.LineString(ends))]
            # Both jambs list the same door.
            crossed = crossed[~np.tril(cdist(crossed, crossed) < NARROWEST_M, -1).any(axis=1)]
            is_level = len({floor.space.name_storey(end) for end in ends.tolist()}) == 1
            is_needed = is_level and not find_trunk_links(self._drawn, ends, len(crossed))[0, 1]
            needed.append([(x, y) for x, y in crossed.tolist()] if is_needed else [])
        return needed

    def _grow(self, robots: int) -> Iterator[RouterPlan]:
        """The plans for 0, 1, 2 ... routers."""
        values = self._add_robots(self._chances, robots, lambda: self._relays)
        searched = values[:, :: max(1, round(len(self._spots) / SEARCHED_SPOTS))].copy()
        for choice, _ in grow_cover(self._linked, searched):
            rows = [*choice]
            yield self._plan(
                robots, self._sites[rows], self._linked[np.ix_(rows, rows)], self._chances[rows], values[rows]
            )

    def _plan(self, robots: int, members: Floats, linked: Bools, chances: Floats, values: Floats) -> RouterPlan:
        """Return the plan of the members (m, 2) that the links (m, m) join to the first member.

        Chances and values are (m, n).
        """
        rows, before = breadth_first_order(linked, 0)
        parents = tuple(rows.tolist().index(parent) for parent in before[rows[1:]])
        return RouterPlan(
            robots=robots,
            members=members[rows],
            parents=parents,
            spots=self._spots,
            chances=chances[rows].max(axis=0),
            values=values[rows].max(axis=0),
        )

    def _add_robots(self, chances: Floats, robots: int, count_relays: Callable[[], Ints]) -> Floats:
        """The values (s, n) of the spots from some sites. The relays (s, n) are counted only if there are robots."""
        if not robots:
            return chances
        in_time = np.zeros(MOST_ROBOTS + 1)
        in_time[1 : robots + 1] = self._in_time ** np.arange(1, robots + 1)
        return chances + (1.0 - chances) * in_time[count_relays()]

    @cached_property
    def _sites(self) -> Floats:
        """(s, 2): the base station, and then the positions at which a router may lie."""
        scenario = self._scenario
        roadmap = self._roadmap
        world = roadmap.world
        base = scenario.base.position
        persons = scenario.persons.values()
        clear_m = max(scenario.clear_radius_m, *(one.radius_m for one in persons))
        sites = find_router_sites(world.passable or world.free, clear_m, roadmap.team.envelope.margin_m)
        starts = [base, *scenario.robots.starts, *(one.start for one in persons)]
        fits = roadmap.links.sight.contains(sites) & (cdist(sites, starts).min(axis=1) > OFF_STARTS_M)
        return np.vstack([base, sites[fits]])

    @cached_property
    def _linked(self) -> Bools:
        return find_trunk_links(self._roadmap.links, self._sites) & find_trunk_links(self._drawn, self._sites)

    @cached_property
    def _chances(self) -> Floats:
        return find_link_chances(self._drawn, self._sites, self._spots)

    @cached_property
    def _relays(self) -> Ints:
        return self._count_relays(self._sites)

    def _count_relays(self, sites: Floats) -> Ints:
        """Count the robots of the planned chain from each site to each spot, (sites, spots).

        The count is 0 if there is no chain. All robots set out from the base station.
        """
        links = self._roadmap.links
        graph = self._roadmap.graph
        base = self._scenario.base.position
        posts = graph.positions
        if (building := links.sight.building) is not None:
            on_storey = links.sight.space.are_on_storey(posts, building.storey_of(base))
            posts = posts[are_reached(graph, [base]) & (on_storey | bool(self._scenario.robots.climbs))]
        spots = pulled_inside(links.sight, self._spots)

        def find_last(rows: Ints, columns: Ints) -> Bools:
            return links.between(posts[rows], spots[columns])

        first = links.between(sites, posts)
        return count_relays_between(first, link_positions(links, posts), find_last, len(spots), MOST_ROBOTS)
