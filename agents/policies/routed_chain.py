"""Finds the routers that a chain uses as relays, and the single links that result.

A search for a chain returns only the positions of robots. It treats a connection over routers as one link
(:mod:`planning.placements.router_links`). This module splits such a link into its lines of sight.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from itertools import pairwise
from typing import TypeAlias

import numpy as np

from agents.policies.whereabouts import Whereabouts
from planning.arrays import Floats
from planning.placements.placement_graph import PlacementGraph
from planning.placements.router_links import RoutedSight, link_over_routers
from protocol.messages import NamedEdge, Point, Router

Stop: TypeAlias = tuple[str, Point]
"""The name and the position of a chain's member or of a router."""


class RoutedChain:
    """Finds the routers between the robots of a chain.

    Args:
        graph: placements of the relays, linked by sight.
        base: name and position of the base station.
        agent: name of the person.
        routers: name of each router → its position, metres.
        may_end: whether a chain may end at a router. A router cannot range the person.
        robot: the part of each link's weight that is the cost of one robot.
    """

    def __init__(
        self,
        graph: PlacementGraph,
        base: Stop,
        agent: str,
        routers: Mapping[str, Point],
        *,
        may_end: bool,
        robot: float,
    ) -> None:
        self._base = base
        self._agent = agent
        self._names = tuple(routers)
        self.routers = np.array(list(routers.values()), dtype=np.float64).reshape(-1, 2)
        """(R, 2) float, metres: the positions of the routers."""
        self.may_end = may_end
        self.graph = graph
        """The placements with all links, also over routers."""
        if routers:
            self.graph = link_over_routers(graph, self.routers, robot, None if may_end else base[1])

    def reaches(self, place: Point, agent: Whereabouts) -> bool:
        """Whether routers link ``place`` with a position where the person may be or go. False unless ``may_end``."""
        if not self._names or not self.may_end:
            return False
        return any(np.isfinite(self.graph.direct_weights(place, aim.places)).any() for aim in agent.aims)

    def stops(self, relays: Sequence[Stop], agent: Whereabouts | None) -> list[Stop]:
        """All members and routers of a chain, from the base station to the last relay, or to a person."""
        stops = [self._base, *relays]
        if agent is not None:
            stops.append((self._agent, self._meeting_place(stops[-1][1], agent)))

        sight = self.graph.sight
        if not isinstance(sight, RoutedSight):
            return stops

        found = stops[:1]
        for (_, before), stop in pairwise(stops):
            if stop[0] != self._agent or self.may_end:
                found += [(self._names[row], _point(self.routers[row])) for row in sight.between(before, stop[1])]
            found.append(stop)
        return found

    def links(
        self, relays: Sequence[Stop], agent: Whereabouts | None
    ) -> tuple[tuple[NamedEdge, ...], tuple[Router, ...]]:
        """The lines of sight of a chain, from the base station outward, and the routers that it uses as relays.

        A relay may already stand where the person will need it soon. A chain over that relay may pass a router twice.
        That relay then becomes a side branch, so the links still form a tree.
        """
        stops = self.stops(relays, agent)
        joined = {stops[0][0]}
        links = []
        for (before, _), (name, _) in pairwise(stops):
            if name not in joined:
                links.append((before, name))
                joined.add(name)

        routers = {name: place for name, place in stops if name in self._names}
        return tuple(links), tuple(Router(name=name, position=place) for name, place in routers.items())

    def _meeting_place(self, end: Point, agent: Whereabouts) -> Point:
        """The person's position for the chain's last link: their current position, if ``end`` is linked with it."""
        if not self._names or not self.may_end:
            return agent.center
        places = np.concatenate([[agent.center], *(aim.places for aim in agent.aims)])
        return _point(places[np.isfinite(self.graph.direct_weights(end, places)).argmax()])


def _point(place: Floats) -> Point:
    return float(place[0]), float(place[1])
