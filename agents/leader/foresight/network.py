"""The links among the *stops* of one plan, and the number of relays that a person (the *target*) needs.

A stop is a position at which a member of a chain can stand.
"""

from __future__ import annotations

from dataclasses import replace
from functools import cached_property

import numpy as np

from agents.leader.foresight.moves import Stops
from planning.arrays import Bools, Floats, Ints
from planning.links.link_model import LinkModel
from planning.trees.relays import count_links


class StopNetwork:
    """The links among the n stops of one plan under one link model.

    Args:
        stops: the stops; the base station is the first.
        links: the link model between members of the team.
        target_links: the link model between a member and the target.
        direct: the value of :attr:`direct`, if the caller has computed it.
    """

    def __init__(self, stops: Stops, links: LinkModel, target_links: LinkModel, direct: Bools | None = None) -> None:
        self.stops = stops
        self.links = links
        self.target_links = target_links
        ends = stops.positions
        self.direct: Bools = links.restrict(stops.visible, ends, ends) if direct is None else direct
        """(n, n): which stops are linked without a router."""
        self.linked: Bools = links.add_routers(self.direct, ends, ends)
        """(n, n): which stops are linked, directly or over routers."""

    @cached_property
    def relays(self) -> Ints:
        """(n,): the fewest relays of a chain that ends with a relay at each stop; -1 if no chain reaches it."""
        return count_links(self.linked, np.arange(len(self.linked)) == 0)

    @cached_property
    def as_drawn(self) -> LinkModel:
        """The links between members on the original map, whose walls have no safety margin.

        A link that exists already may pass closer to a corner than a planned link may.
        """
        return replace(self.links, sight=self.target_links.sight)

    def reaching(self, targets: Floats) -> Bools:
        """Which stops are linked with which positions (M, 2) of the target, metres: (n, M) bool."""
        return np.ascontiguousarray(self.target_links.linked(targets, self.stops.positions).T)

    def relays_needed(self, target: Floats) -> int | None:
        """The fewest relays between the base station and a position (2,), metres; None if no chain reaches it."""
        relays = self.relays[self.reaching(target[None])[:, 0] & (self.relays >= 0)]
        return int(relays.min()) if len(relays) else None

    def farthest_towards(self, target: Floats, relays: int) -> Floats:
        """The stop (2,) that follows the first ``relays`` relays on a shortest chain to a target.

        The chain must need more relays than that.
        """
        onward = count_links(self.linked, self.reaching(target[None])[:, 0])
        rows = np.flatnonzero((self.relays == relays + 1) & (onward >= 0))
        positions = self.stops.positions[rows]
        return np.asarray(positions[np.lexsort((np.hypot(*(positions - target).T), onward[rows]))[0]])
