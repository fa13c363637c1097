"""Messages about the tree of links: proposals, confirmations, auctions and bids (docs/design/election.md)."""

from __future__ import annotations

from typing import Annotated

import msgspec

from protocol.messages.leading import Authority, Warrant
from protocol.messages.moving import Placement
from protocol.messages.traffic import Audience, Traffic, Urgency
from protocol.messages.wire_types import (
    Count,
    Extent,
    LinkVerdict,
    MessageBody,
    Name,
    NamedEdge,
    Point,
    Share,
    Text,
    TreeMethod,
    TreeNumber,
)


class MemberTree(msgspec.Struct, frozen=True, kw_only=True):
    """The links of a team: a spanning tree of its members."""

    number: TreeNumber
    """The tree's version. Later trees have higher numbers."""
    members: Annotated[tuple[Name, ...], msgspec.Meta(min_length=1, max_length=64)]
    """The names of the tree's nodes."""
    edges: Annotated[tuple[NamedEdge, ...], msgspec.Meta(max_length=63)]
    """The tree's links, each as a pair of names."""
    reason: Text
    """Why this tree replaced the previous one."""


class Milestone(msgspec.Struct, frozen=True, kw_only=True):
    """The beginning of a stage, which is one synchronised step of the motion that the leader plans for all robots."""

    epoch: Count
    """The number of the leader's term."""
    plan: Count
    """The number of the motion plan in the leader's term."""
    revision: Count
    """The revision of the motion plan."""
    stage: Count
    """The number of the stage in the motion plan."""


class NewLink(msgspec.Struct, frozen=True, kw_only=True):
    """A link of a proposed tree that the previous tree lacks."""

    ends: NamedEdge
    """The names of the link's two ends."""
    since: Milestone | None = None
    """The stage of the motion from which the two ends see each other; null: they see each other now."""


class TreeProposal(msgspec.Struct, frozen=True, kw_only=True):
    """A proposed tree of links. The leader puts it into force once both ends of every new link have confirmed it."""

    tree: MemberTree
    """The proposed tree of links."""
    links: Annotated[tuple[NewLink, ...], msgspec.Meta(max_length=63)]
    """The links that the proposal adds. In a new leader's first proposal, all links count as new."""
    released: Annotated[tuple[NamedEdge, ...], msgspec.Meta(max_length=63)]
    """Links of the previous tree that this one lacks."""
    method: TreeMethod
    """How the leader has found the proposed tree."""
    round: Count
    """How often the proposal was sent before. The leader abandons it after a few rounds."""


class Topology(MessageBody, frozen=True, kw_only=True, tag="topology"):
    """The tree of links that the team has agreed to keep, and at most one proposal to change it.

    The robots keep the links of the agreed tree until the proposed tree is confirmed.
    """

    traffic = Traffic(
        Urgency.DRIVING,
        Audience.VOTERS,
        "the leader",
        "four times a second, and with every change",
        others_s=1.0,
        is_periodic=True,
        stands=True,
    )

    authority: Authority
    """The leader that has sent this message, its term, and the message's number in that term."""
    warrant: Warrant
    """Tells each receiver whether, and for how long, to obey this message."""
    committed: MemberTree | None = None
    """The tree of links that the team has agreed to keep; null before the first agreement."""
    proposal: TreeProposal | None = None
    """The tree of links that the leader proposes next; null once the proposal is agreed or abandoned."""


class LinkView(msgspec.Struct, frozen=True, kw_only=True):
    """One end's verdict on a new link."""

    peer: Name
    """The other end."""
    verdict: LinkVerdict
    """Whether this end ``sees`` the other now, ``will`` see it after the planned motion, or ``refuses`` the link."""
    reason: Text = ""
    """Why the end refuses."""


class Confirmation(MessageBody, frozen=True, kw_only=True, tag="confirmation"):
    """Tells the leader whether the sender can keep the new links that the leader has proposed in ``topology``.

    The sender publishes this message periodically, and leaves out the links that it has not checked yet.
    """

    traffic = Traffic(
        Urgency.DRIVING,
        Audience.VOTERS,
        "base station, robots",
        "once a second, with each repetition of an open proposal, and with every change",
        others_s=1.0,
        is_periodic=True,
        stands=True,
    )

    proposal: TreeNumber | None = None
    """The number of the proposed tree that ``views`` refer to: the leader's term, and a count within that term."""
    views: Annotated[tuple[LinkView, ...], msgspec.Meta(max_length=63)] = ()
    """Verdicts on the new links that end at the sender."""
    committed: MemberTree | None = None
    """The latest tree in force that the sender knows. A new leader starts from it."""


class AuctionAim(msgspec.Struct, frozen=True, kw_only=True):
    """What a chain should see: positions where the person may be, now or after a few metres."""

    places: Annotated[tuple[Point, ...], msgspec.Meta(min_length=1, max_length=2000)]
    shares: Annotated[tuple[Share, ...], msgspec.Meta(min_length=1, max_length=2000)]
    """Weight of each position. The weights add up to 1."""
    ahead_m: Extent
    """How far the person has to walk to the farthest of the positions."""


class Auction(MessageBody, frozen=True, kw_only=True, tag="auction"):
    """The leader asks the robots for offers to improve the chain by replacing one of its links.

    Each robot evaluates the replacements for its own link towards the base station, and the last relay also those for
    the link to the person. The robots reply with ``bid``.
    """

    traffic = Traffic(
        Urgency.DRIVING,
        Audience.VOTERS,
        "the leader",
        "before a plan by auction; repeated until it closes",
        is_periodic=True,
    )

    authority: Authority
    """The leader that has sent this message, its term, and the message's number in that term."""
    warrant: Warrant
    """Tells each receiver whether, and for how long, to obey this message."""
    auction: Count
    """Number of the auction in this epoch."""
    center: Point
    """The person's estimated position."""
    aims: Annotated[tuple[AuctionAim, ...], msgspec.Meta(min_length=1, max_length=16)]
    """The sets of positions that a chain should see. The leader asks for a chain for each set."""
    robots: Annotated[tuple[Placement, ...], msgspec.Meta(max_length=64)]
    """Positions of the available robots."""
    standing: Annotated[tuple[Name, ...], msgspec.Meta(max_length=64)]
    """The relays of the current chain, from the base station outward."""
    obstacles: Annotated[tuple[Point, ...], msgspec.Meta(max_length=1000)] = ()
    """Positions where no robot can stand."""


class Offer(msgspec.Struct, frozen=True, kw_only=True):
    """The best chain that a bidder has found for an aim."""

    aim: Count
    """Index of the aim in the auction's list."""
    whole: bool
    """Whether the last relay sees all positions of the aim."""
    total_cost_m: Extent
    """Cost of the chain in metres: driving, relays and links."""
    cost: Extent
    """Sum of the links' virtual weights."""
    relays: Annotated[tuple[Placement, ...], msgspec.Meta(max_length=64)]
    """The relays, from the base station outward."""
    removed: NamedEdge | None = None
    """The link that the exchange removes; null: the tree stays as it is."""
    added: NamedEdge | None = None
    """The link that replaces the removed one."""


class Bid(MessageBody, frozen=True, kw_only=True, tag="bid"):
    """A peer's reply to each ``auction`` message: the best relay chains that it has found by replacing one link."""

    traffic = Traffic(Urgency.DRIVING, Audience.VOTERS, "base station, robots", "for each auction", is_periodic=True)

    epoch: Count
    """The number of the leader's term."""
    auction: Count
    """The number of the auction that this bid answers."""
    offers: Annotated[tuple[Offer, ...], msgspec.Meta(max_length=64)]
    """At most one offer for each aim, and none for an aim for which the bidder has found no chain."""
