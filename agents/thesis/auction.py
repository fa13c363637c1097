"""The auction: all voters search together for the next tree, which differs from the present tree by one edge.

The leader publishes an auction lot (:mod:`agents.thesis.deployments.auction_lot`). Every voter searches for the best
chain that replaces one of the voter's own links (:meth:`agents.thesis.deployments.bidding.Bidder.offers`). The voters
search at the same time, in background jobs. The best offer is the chain that the leader would have found alone with the
search ``"one-edge"`` (thesis §3.6, algorithm 7). The leader's plan uses that offer, and skips the search.

An auction closes when all voters have bid, or after :data:`OPEN_S` at the latest. Late bids are dropped, since the next
auction follows soon. Lots and bids are repeated, so that lost messages cost only time.

The team drives on while an auction is open. The next plan begins at the positions that the robots have when the auction
closes. If the team stood still during auctions, lost messages would break the chain for several per cent of the time.
"""

from __future__ import annotations

import math
from collections.abc import Callable, Iterable
from dataclasses import dataclass, field
from typing import Final, Protocol

from agents.belief.team.election import AT_ONCE_S, Allegiance
from agents.core.records import LogLine
from agents.core.role import Compute, Effect, Event, Heard, JobDone, Publish, Record
from agents.leader.planner.team_planner import TeamPlanner
from agents.policies.request import Bids, PlanRequest
from agents.thesis.deployments.auction_lot import AuctionLot, from_auction, to_auction
from agents.thesis.deployments.of_roadmap import deployments_of
from protocol.messages import Auction, Authority, Bid, Offer

DESCRIBING: Final = "describing what is auctioned"
"""Name of the job that builds the auction lot, beside the control loop."""

BIDDING: Final = "looking for an offer"
"""Name of the job that searches for offers, beside the control loop."""

OPEN_S: Final = 0.25
"""Longest time that an auction is open."""

AGAIN_S: Final = 0.08
"""Time after which the leader repeats an open auction."""


class LotPlanner(Protocol):
    """The part of ``Planners`` that is used here. Its methods are pure, so that jobs can run them."""

    def auction_lot(self, request: PlanRequest) -> AuctionLot:
        """Return the lot to auction before the leader plans."""

    def bid(self, auction_lot: AuctionLot, bidder: str) -> tuple[Offer, ...]:
        """The offers of one bidder."""


@dataclass(slots=True)
class _OpenAuction:
    """An open auction that this peer holds as the leader."""

    number: int = -1
    auction_lot: AuctionLot | None = None
    """The lot; None until the job has built it."""
    bidders: frozenset[str] = frozenset()
    bids: dict[str, tuple[Offer, ...]] = field(default_factory=dict)
    closes_s: float = math.inf
    again_s: float = math.inf


class PresentLots:
    """Makes lots and bids on the present map.

    Args:
        planner: returns the team planner of the present map.
    """

    def __init__(self, planner: Callable[[], TeamPlanner]) -> None:
        self._planner = planner

    def auction_lot(self, request: PlanRequest) -> AuctionLot:
        """Return the lot to auction before the leader plans for the same request."""
        planner = self._planner()
        situation = planner.situation_of(request)
        deployments = deployments_of(planner.roadmap)
        return deployments.auction_lot(situation.whereabouts, situation.robots, situation.previous, situation.obstacles)

    def bid(self, auction_lot: AuctionLot, bidder: str) -> tuple[Offer, ...]:
        """The offers of one bidder."""
        return deployments_of(self._planner().roadmap).bid(auction_lot, bidder)


class Auctioneer:
    """Bids in the leader's auctions, and holds auctions while this peer leads.

    Args:
        allegiance: says whose auctions count, and whether this peer leads.
        planner: this peer's planner.
        base: name of the base station.
    """

    hears = frozenset({"auction", "bid"})

    def __init__(self, allegiance: Allegiance, planner: LotPlanner, base: str) -> None:
        self.latest: Auction | None = None
        """The last auction of another leader that this peer took part in."""
        self._allegiance = allegiance
        self._planner = planner
        self._base = base
        self._name = allegiance.name
        self._numbers = self._sequence = 0
        self._held: _OpenAuction | None = None
        self._bids: Bids | None = None
        """Outcome of an auction that has closed, until the leader takes it."""
        self._closed = False
        """Whether an auction has closed during the present event."""
        self._wanted: tuple[int, int, AuctionLot] | None = None
        """Epoch, number and lot of the latest auction. They are kept until a job begins to search for offers."""
        self._bidding: tuple[int, int] | None = None
        """Epoch and number of the auction for which a job searches now."""
        self._bid: Bid | None = None
        """This peer's last bid."""
        self._missed: frozenset[str] = frozenset()
        self._effects: list[Effect] = []

    @property
    def next_s(self) -> float:
        """The time at which the open auction is repeated or closes. After it closes, the leader is woken at once."""
        if self._closed:
            return AT_ONCE_S
        return math.inf if self._held is None else min(self._held.again_s, self._held.closes_s)

    @property
    def busy(self) -> bool:
        """Whether an auction is open, or its outcome waits to be taken."""
        return self._held is not None or self._bids is not None

    def hold(self, request: PlanRequest) -> list[Effect]:
        """Begin an auction before the leader plans. Call this only while :attr:`busy` is false."""
        self._held = _OpenAuction()
        return [Compute(DESCRIBING, self._planner.auction_lot, (request,))]

    def take(self) -> Bids | None:
        """Return the outcome of a closed auction, once. It has no offers if the auction could not be held."""
        bids = self._bids
        self._bids = None
        return bids

    def handle(self, event: Event, now_s: float) -> Iterable[Effect]:
        """Bid in auctions, take bids, and repeat or close an open auction."""
        self._closed = False
        if self._bids is not None and not self._allegiance.leads(now_s):
            self._bids = None

        match event:
            case Heard(_, envelope) if isinstance(envelope.body, Auction):
                self._hear(envelope.body, envelope.sender, envelope.incarnation, now_s)
            case Heard(_, envelope) if isinstance(envelope.body, Bid):
                self._count(envelope.sender, envelope.body)
            case JobDone(job=name) if name == DESCRIBING:
                self._open(event, now_s)
            case JobDone(job=name) if name == BIDDING:
                self._offer(event)

        held = self._held
        if held is not None and held.auction_lot is not None:
            if now_s >= held.closes_s or held.bids.keys() >= held.bidders or not self._allegiance.leads(now_s):
                self._close(held)
            elif now_s >= held.again_s:
                self._publish(held, now_s)

        self._look_for_an_offer()
        effects = self._effects
        self._effects = []
        return effects

    def _open(self, done: JobDone, now_s: float) -> None:
        """Publish the auction, now that its lot is described."""
        held = self._held
        term = self._allegiance.term
        if held is None:
            return
        if done.failure or term is None:
            self._close(held)
            return

        auction_lot: AuctionLot = done.result
        self._numbers += 1
        held.number = self._numbers
        held.auction_lot = auction_lot
        held.bidders = frozenset((self._base, *auction_lot.robots))
        held.closes_s = now_s + OPEN_S
        self._wanted = (term.epoch, held.number, auction_lot)
        self._publish(held, now_s)

    def _publish(self, held: _OpenAuction, now_s: float) -> None:
        term = self._allegiance.term
        warrant = self._allegiance.warrant(now_s)
        held.again_s = now_s + AGAIN_S
        if term is not None and warrant is not None and held.auction_lot is not None:
            self._sequence += 1
            authority = Authority(epoch=term.epoch, leader=self._name, sequence=self._sequence)
            self._effects.append(Publish(to_auction(held.auction_lot, held.number, authority, warrant)))

    def _hear(self, auction: Auction, sender: str, incarnation: int, now_s: float) -> None:
        """Search for offers if the auction is new. If this peer has bid in it already, repeat the bid."""
        if self._allegiance.take("auction", auction.authority, sender, incarnation, auction.warrant, now_s):
            return
        self.latest = auction
        order = (auction.authority.epoch, auction.auction)
        if self._bid is not None and order == (self._bid.epoch, self._bid.auction):
            self._effects.append(Publish(self._bid))
        elif order != self._bidding and (self._wanted is None or order != self._wanted[:2]):
            try:
                self._wanted = (*order, from_auction(auction))
            except ValueError as problem:
                self._log(f"cannot bid in auction {auction.auction} of {sender}: {problem}")

    def _look_for_an_offer(self) -> None:
        if self._wanted is not None and self._bidding is None:
            epoch, number, auction_lot = self._wanted
            self._bidding = (epoch, number)
            self._wanted = None
            self._effects.append(Compute(BIDDING, self._planner.bid, (auction_lot, self._name)))

    def _offer(self, done: JobDone) -> None:
        """Bid the offers that the job has found."""
        order = self._bidding
        self._bidding = None
        if done.failure or order is None:
            self._log(f"could not compute a bid: {done.failure}")
            return
        self._bid = Bid(epoch=order[0], auction=order[1], offers=done.result)
        term = self._allegiance.term
        if term is not None and term.epoch == self._bid.epoch:
            self._count(self._name, self._bid)
        else:
            self._effects.append(Publish(self._bid))

    def _count(self, bidder: str, bid: Bid) -> None:
        held = self._held
        term = self._allegiance.term
        if held is None or term is None or (bid.epoch, bid.auction) != (term.epoch, held.number):
            return
        if bidder in held.bidders and all(self._is_sound(offer, held) for offer in bid.offers):
            held.bids[bidder] = bid.offers

    def _is_sound(self, offer: Offer, held: _OpenAuction) -> bool:
        """Whether an offer names an aim of the auction, and only robots of the lot, with no robot named twice."""
        assert held.auction_lot is not None
        relays = [relay.robot for relay in offer.relays]
        known = len(set(relays)) == len(relays) and all(robot in held.auction_lot.robots for robot in relays)
        return offer.aim < len(held.auction_lot.aims) and known and bool(relays)

    def _close(self, held: _OpenAuction) -> None:
        """Close the auction, and keep its outcome until the leader takes it."""
        self._held = None
        missed = held.bidders - held.bids.keys()
        if missed and missed != self._missed:
            self._log(f"auction {held.number} closed without the bids of {', '.join(sorted(missed))}")
        self._missed = missed
        self._closed = True
        self._bids = Bids(() if held.auction_lot is None else held.auction_lot.aims, dict(sorted(held.bids.items())))

    def _log(self, text: str) -> None:
        self._effects.append(Record(LogLine(level="warning", text=text)))
