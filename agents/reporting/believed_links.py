"""Finds the radio route from the base station to a person, and the robots and routers that every route needs.

A link's measurement decides whether it holds, and the map decides where nothing is measured. A link that is in doubt
does not count. Persons relay nothing, so each person is judged without the others. Only the peer that publishes the
reports needs the route, and only while the chain holds.

The route is the path with the least sum of link costs::

    cost = min(1 / delivery, UNMEASURED_COST)    for a measured link
    cost = UNMEASURED_COST                       for a link that only the map shows
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping, Sequence
from functools import lru_cache
from itertools import combinations
from typing import Final, NamedTuple, TypeVar

import numpy as np
from numpy.typing import NDArray
from scipy.sparse.csgraph import dijkstra

from agents.belief.links.team_links import LinkFinding
from planning.arrays import Bools
from planning.environment.connectivity import component_labels
from planning.links.link_model import LinkModel
from planning.links.separators import separating_nodes
from protocol.messages import NamedEdge, Point

UNMEASURED_COST: Final = 100.0
"""Cost of a link that only the map shows. A measured link costs the expected number of transmissions."""

PREFERRED_SHARE: Final = 0.8
"""The cost of a preferred link is multiplied by this, so that the route does not alternate between equally good
robots."""

Entry = TypeVar("Entry", bound=np.generic)


class Connection(NamedTuple):
    """How one person is joined to the base station. The fields are those of the message ``chain``."""

    route: tuple[str, ...] = ()
    indispensable: tuple[str, ...] | None = None


class BelievedLinks:
    """The direct links between the members of the team at one moment, as one peer believes them.

    Args:
        links: the link model on the present map.
        places: position of the base station, of each robot that is heard, and of each router that works; metres.
        routers: the names of the routers that are no peers, and so measure nothing.
        measured: says what has been measured of the link between two members; None: nothing.
        unplaced: the routers that relay at an unknown position. Only their measured links count.

    Complexity: O(n²) lines of sight for n members.
    """

    def __init__(
        self,
        links: LinkModel,
        places: Mapping[str, Point],
        routers: Collection[str],
        measured: Callable[[str, str], LinkFinding | None],
        unplaced: Collection[str] = (),
    ) -> None:
        self._links = links
        self._places = places
        self._names = [*places, *unplaced]
        self._measured = measured
        self._routers = [row for row, name in enumerate(places) if name in routers]
        self._by_map = with_unlinked(links.matrix(list(places.values())), len(unplaced))
        self._costs = UNMEASURED_COST * self._by_map
        """(n, n): the cost of each link; 0 where there is no link."""
        for one, other in combinations(range(len(self._names)), 2):
            if (found := measured(self._names[one], self._names[other])) is not None:
                self._costs[one, other] = self._costs[other, one] = self._cost(found, one, self._by_map[other])

    def connect(
        self,
        base: str,
        person: str,
        position: Point | None,
        link_of: Callable[[str, Point], LinkFinding],
        preferred: Collection[NamedEdge] = (),
    ) -> Connection:
        """The cheapest route to one person, and the members through which every route leads.

        Args:
            base: name of the base station.
            person: name of the person.
            position: where the person is likeliest; None: unknown.
            link_of: says whether a peer at a position has a link to the person.
            preferred: links that the route keeps unless others are clearly better.
        """
        count = len(self._names)
        by_map = np.zeros(count, dtype=np.bool_)
        if self._routers and position is not None:
            by_map[: len(self._places)] = self._links.between([position], list(self._places.values()))[0]

        # The person is one more node of the graph, in the last row.
        names = [*self._names, person]
        costs = with_unlinked(self._costs, 1)
        for row, name in enumerate(self._names):
            if (place := self._places.get(name)) is None:
                found = self._measured(name, person) or LinkFinding(None)
            else:
                found = LinkFinding(bool(by_map[row])) if row in self._routers else link_of(name, place)
            costs[row, count] = costs[count, row] = self._cost(found, row, by_map)

        for one, other in preferred:
            if one in names and other in names:
                costs[names.index(one), names.index(other)] *= PREFERRED_SHARE

        if (found_route := _find_route(tuple(map(tuple, costs.tolist())), names.index(base))) is None:
            return Connection()
        rows, separating = found_route
        return Connection(tuple(names[row] for row in rows), tuple(names[row] for row in separating))

    def _cost(self, found: LinkFinding, member: int, others_links: Bools) -> float:
        """The cost of a link; 0 unless the link is direct (:meth:`_is_direct`)."""
        if not self._is_direct(found, member, others_links):
            return 0.0
        return UNMEASURED_COST if found.rests_on == "map" else min(1.0 / (found.delivery or 1.0), UNMEASURED_COST)

    def _is_direct(self, found: LinkFinding, member: int, others_links: Bools) -> bool:
        """Whether a link from ``member`` holds without a router.

        ``others_links`` (n,) marks the members to which the map links the other end.

        Two peers also hear each other through a router that is no peer, and cannot tell that from a direct link.
        """
        may_be_relayed = found.holds and found.rests_on == "heard" and self._routers
        if not may_be_relayed or others_links[member]:
            return bool(found.holds)
        groups = component_labels(self._by_map[np.ix_(self._routers, self._routers)])
        return {*groups[self._by_map[member, self._routers]]}.isdisjoint(groups[others_links[self._routers]])


def with_unlinked(links: NDArray[Entry], count: int) -> NDArray[Entry]:
    """Return a matrix of links (n, n) with ``count`` further nodes, which have no links."""
    size = len(links)
    larger = np.zeros((size + count, size + count), links.dtype)
    larger[:size, :size] = links
    return larger


@lru_cache(maxsize=16)  # the links seldom change between two reports
def _find_route(costs: tuple[tuple[float, ...], ...], source: int) -> tuple[Sequence[int], Sequence[int]] | None:
    """The nodes of the cheapest route to the last node, and the nodes on every route; None if there is no route."""
    matrix = np.array(costs)
    target = len(costs) - 1
    if (separating := separating_nodes(matrix > 0.0, source, target)) is None:
        return None

    _, (onward,) = dijkstra(matrix, directed=False, indices=[target], return_predecessors=True)
    rows = [source]
    while rows[-1] != target:
        rows.append(int(onward[rows[-1]]))
    return rows, separating
