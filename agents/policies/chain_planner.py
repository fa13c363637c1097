"""The interface through which a :class:`~agents.policies.site.Site` calls a planner of whole relay chains.

:mod:`agents.peer.planners` supplies the planner of the thesis.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Protocol

from agents.policies.routed_chain import RoutedChain
from agents.policies.whereabouts import Aim, Whereabouts
from planning.links.link_model import LinkModel
from planning.placements.placement_graph import PlacementGraph
from protocol.messages import Plan, Point


class ChainPlanner(Protocol):
    """Plans chains between the base station and one person. Positions are metres in the map frame."""

    graph: PlacementGraph
    """The candidate positions of relays, with the links that need no router."""
    links: LinkModel
    """Tells which positions are linked without a router."""
    routing: RoutedChain
    """Finds the routers that a chain uses as relays."""

    def cheapest_relays(
        self, agent: Whereabouts, robots: Mapping[str, Point], standing: Sequence[str], obstacles: Sequence[Point], /
    ) -> dict[str, Point] | None:
        """The relays of the cheapest chain, from the base station outward; None if the robots cannot form a chain.

        ``standing`` names the current relays in that order. No relay is placed at one of the ``obstacles``.
        """

    def relays_for(self, aim: Aim, /) -> int:
        """Least number of relays that reach the positions in ``aim``; ``NO_CHAIN`` if no chain reaches them."""

    def plan(
        self, agent: Whereabouts, robots: Mapping[str, Point], previous: Plan | None, obstacles: Sequence[Point], /
    ) -> Plan:
        """The whole deployment: the chain that holds longest, and the robots that it does not need."""
