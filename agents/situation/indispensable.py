"""Which robots and routers the chain cannot do without: no links join the base station and a person without them.

What is measured of a link decides, and the map decides elsewhere. A link that is in doubt does not count. Persons pass
nothing on, so each is judged without the others. Only the peer that reports needs this, and only while the chain holds.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping
from itertools import combinations

import numpy as np

from agents.team.team_links import LinkFinding
from planning.arrays import Bools
from planning.environment.connectivity import component_labels
from planning.links.link_model import LinkModel
from planning.links.separators import separating_nodes
from protocol.messages import Point


class BelievedLinks:
    """The direct links between the members of the team at one moment, as one peer believes them.

    Args:
        links: the link model on the present map.
        places: position of the base station, of each robot that is heard, and of each router that works; metres.
        routers: the names of the routers.
        measured: says what has been measured of the link between two members; None: nothing.

    Complexity: O(n²) lines of sight for n members.
    """

    def __init__(
        self,
        links: LinkModel,
        places: Mapping[str, Point],
        routers: Collection[str],
        measured: Callable[[str, str], LinkFinding | None],
    ) -> None:
        self._links, self._places, self._names = links, places, list(places)
        self._routers = [row for row, name in enumerate(places) if name in routers]
        self._by_map = links.matrix(list(places.values()))
        self._linked = self._by_map.copy()
        for one, other in combinations(range(len(places)), 2):
            if (found := measured(self._names[one], self._names[other])) is not None:
                self._linked[one, other] = self._linked[other, one] = self._is_direct(found, one, self._by_map[other])

    def indispensable(
        self, base: str, position: Point | None, link_of: Callable[[str, Point], LinkFinding]
    ) -> tuple[str, ...] | None:
        """The members that every chain to one person has, from the base station outward; None: there is no chain.

        Args:
            base: name of the base station.
            position: where the person is likeliest; None: unknown.
            link_of: says whether the base station or a robot, which is somewhere, has a link to the person.
        """
        count = len(self._names)
        by_map = np.zeros(count, dtype=np.bool_)
        if self._routers and position is not None:
            by_map = self._links.between([position], list(self._places.values()))[0]
        linked = np.pad(self._linked, (0, 1))
        for row, (name, place) in enumerate(self._places.items()):
            holds = by_map[row] if row in self._routers else self._is_direct(link_of(name, place), row, by_map)
            linked[row, count] = linked[count, row] = holds
        rows = separating_nodes(linked, self._names.index(base), count)
        return None if rows is None else tuple(self._names[row] for row in rows)

    def _is_direct(self, found: LinkFinding, member: int, others_links: Bools) -> bool:
        """Whether a link holds without a router, given the links (n,) that the map gives its other end.

        Peers hear each other over routers too, and cannot tell that.
        """
        if not (found.holds and found.rests_on == "heard" and self._routers) or others_links[member]:
            return bool(found.holds)
        groups = component_labels(self._by_map[np.ix_(self._routers, self._routers)])
        return {*groups[self._by_map[member, self._routers]]}.isdisjoint(groups[others_links[self._routers]])
