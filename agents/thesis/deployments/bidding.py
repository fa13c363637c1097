"""Bids for the next tree: the offers of one bidder, and the choice of the winning offers.

An auction divides the search ``"one-edge"`` of :mod:`agents.thesis.deployments.proposals` among the team: each bidder
examines the trees that replace one of its own links (:mod:`planning.trees.own_edges`).
"""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import replace
from functools import cached_property, partial
from itertools import pairwise

import numpy as np
from msgspec import structs

from agents.policies.request import Bids
from agents.policies.whereabouts import Aim
from agents.thesis.deployments.auction_lot import AuctionLot
from agents.thesis.deployments.proposals import (
    AGENT,
    BASE,
    FoundChain,
    Proposal,
    Proposer,
    read_chain,
    team_order,
    team_tree,
)
from planning.arrays import Floats, Ints
from planning.trees.own_edges import exchange_own, own_edges
from protocol.messages import Offer, Point


class Bidder(Proposer):
    """A proposer that can also bid, and choose among bids."""

    def offers(self, auction_lot: AuctionLot, base: str, agent: str, bidder: str) -> tuple[Offer, ...]:
        """For each aim, the best chain that replaces at most one link. That link must be one of the bidder's own.

        A robot owns its link towards the base station. The link to the person belongs to the last relay, or to the base
        station if there is no relay. So each link has one owner, and the best of all offers is the chain that
        ``"one-edge"`` finds.

        Args:
            auction_lot: the team, its chain and the aims.
            base: name of the base station.
            agent: name of the person.
            bidder: name of the bidder.
        """
        order = team_order(np.array(auction_lot.center), auction_lot.robots, auction_lot.standing)
        names = [base, agent, *order]
        tree = team_tree(order, auction_lot.standing)
        edges = own_edges(tree, BASE)
        own = [
            edge
            for node, edge in edges.items()
            if names[node] == bidder or (node == AGENT and names[edge[0] + edge[1] - AGENT] == bidder)
        ]

        drive = self._drives(order, auction_lot.robots, auction_lot.obstacles)
        offers = []
        for number, aim in enumerate(auction_lot.aims):
            if self._direct(aim) is not None:
                continue
            found = self._serve(aim, order, drive, partial(self._find_near, tree=tree, own=own))
            if found is None:
                continue
            proposal, whole, exchange = found
            removed, added = (None if edge is None else (names[edge[0]], names[edge[1]]) for edge in exchange)
            offers.append(
                Offer(
                    aim=number,
                    whole=whole,
                    total_cost_m=proposal.total_cost_m or 0.0,
                    cost=proposal.cost,
                    relays=proposal.relays,
                    removed=removed,
                    added=added,
                )
            )
        return tuple(offers)

    def award(self, bids: Bids, robots: Collection[str]) -> list[Proposal]:
        """Return the best offer for each aim. Chains without relays are added here, because no bidder offers them.

        An offer counts only if its relays stand at placements that this peer also knows. The relays must also see as
        much as the offer claims.

        Args:
            bids: the outcome of an auction.
            robots: the robots that still take part.
        """
        won: list[Proposal] = []
        for number, aim in enumerate(bids.aims):
            direct = self._direct(aim)
            offers = [
                (offer, name)
                for name, bidder_offers in bids.offers.items()
                for offer in bidder_offers
                if offer.aim == number
                and all(relay.robot in robots for relay in offer.relays)
                and self._holds(offer, aim)
            ]

            if direct is not None:
                won.append(direct)
            elif offers:
                offer, bidder = min(offers, key=lambda bid: (not bid[0].whole, bid[0].total_cost_m))
                last = self._places[offer.relays[-1].position]
                seen = 1.0 if offer.whole else float(self._view(aim)[1][last])
                why = structs.replace(
                    aim.why, whole=offer.whole, seen=seen, bidder=bidder, added=offer.added, removed=offer.removed
                )
                won.append(
                    Proposal(offer.relays, complete=True, why=why, cost=offer.cost, total_cost_m=offer.total_cost_m)
                )
        return won

    def _holds(self, offer: Offer, aim: Aim) -> bool:
        """Whether all links of an offered chain are in sight, and its end sees as much of the aim as claimed."""
        if not offer.relays:
            return False
        places = [self._places.get(relay.position) for relay in offer.relays]
        stops = [place for place in places if place is not None]
        if len(stops) < len(places) or self._crowded(stops):
            return False
        links = [self._from_base[stops[0]], *(self._links[hop] for hop in pairwise(stops))]
        sees = self._graph.sees_all(aim.places) if offer.whole else self._view(aim)[1] > 0.0
        return bool(np.isfinite(links).all() and sees[stops[-1]])

    @cached_property
    def _places(self) -> dict[Point, int]:
        """Position → the index of its placement. Messages carry positions exactly, to the last bit."""
        return {(x, y): place for place, (x, y) in enumerate(self._graph.positions.tolist())}

    def _find_near(
        self, move: Floats, to_agent: Floats, tree: Ints, own: Collection[tuple[int, int]]
    ) -> FoundChain | None:
        """The best chain in the trees that replace at most one of these edges."""
        costs, W = self._as_tree(move, to_agent)
        found = exchange_own(costs, W, tree, [BASE, AGENT], own)
        if np.isinf(found.cost):
            return None
        return replace(read_chain(costs, found.tree, found.cells, 0.0), exchange=(found.removed, found.added))
