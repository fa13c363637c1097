"""Messages about the tree of links: proposals, confirmations, auctions and bids (docs/election.md)."""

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
    members: Annotated[tuple[Name, ...], msgspec.Meta(min_length=1, max_length=64)]
    edges: Annotated[tuple[NamedEdge, ...], msgspec.Meta(max_length=63)]
    reason: Text
    """Why this tree replaced the previous one."""


class Milestone(msgspec.Struct, frozen=True, kw_only=True):
    """The beginning of a stage of the team's motion."""

    epoch: Count
    plan: Count
    revision: Count
    stage: Count


class NewLink(msgspec.Struct, frozen=True, kw_only=True):
    """A link of a proposed tree that the previous tree lacks."""

    ends: NamedEdge
    since: Milestone | None = None
    """The stage of the motion from which the two ends see each other; null: they see each other now."""


class TreeProposal(msgspec.Struct, frozen=True, kw_only=True):
    """The next tree.

    It comes into force when the leader announces that both ends of every new link have confirmed it.
    """

    tree: MemberTree
    links: Annotated[tuple[NewLink, ...], msgspec.Meta(max_length=63)]
    """The new links; in an epoch's first tree all links are new."""
    released: Annotated[tuple[NamedEdge, ...], msgspec.Meta(max_length=63)]
    """Links of the previous tree that this one lacks."""
    method: TreeMethod
    round: Count
    """How often the proposal was sent before. The leader abandons it after a few rounds."""


class Topology(MessageBody, frozen=True, kw_only=True, tag="topology"):
    """The tree of links that is in force, and at most one proposal to change it.

    The leader repeats this message. While a proposal is open, members keep the links of the tree in force.
    """

    traffic = Traffic(
        Urgency.DRIVING, Audience.VOTERS, "the leader", "four times a second, and with every change", others_s=1.0,
        is_periodic=True, stands=True,
    )  # fmt: skip

    authority: Authority
    warrant: Warrant
    committed: MemberTree | None = None
    """The tree in force; null: there has been none yet."""
    proposal: TreeProposal | None = None
    """The open proposal; null once it is in force or has been abandoned."""


class LinkView(msgspec.Struct, frozen=True, kw_only=True):
    """One end's verdict on a new link."""

    peer: Name
    """The other end."""
    verdict: LinkVerdict
    reason: Text = ""
    """Why the end refuses."""


class Confirmation(MessageBody, frozen=True, kw_only=True, tag="confirmation"):
    """A peer's reply to the leader's ``topology``.

    It is repeated, and omits new links that the peer has not checked yet.
    """

    traffic = Traffic(
        Urgency.DRIVING, Audience.VOTERS, "base station, robots",
        "once a second, with each repetition of an open proposal, and with every change", others_s=1.0,
        is_periodic=True, stands=True,
    )  # fmt: skip

    proposal: TreeNumber | None = None
    """The proposal that ``views`` refer to."""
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
    """The leader asks which exchange of one link of the current tree would improve the chain.

    Every robot evaluates all replacements for its own link towards the base station. The last relay also evaluates
    those for the link to the person. The leader repeats the message until the auction closes.
    """

    traffic = Traffic(
        Urgency.DRIVING, Audience.VOTERS, "the leader", "before a plan by auction; repeated until it closes",
        is_periodic=True,
    )  # fmt: skip

    authority: Authority
    warrant: Warrant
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
    """The reply to an ``auction``. It is repeated whenever the auction is repeated."""

    traffic = Traffic(Urgency.DRIVING, Audience.VOTERS, "base station, robots", "for each auction", is_periodic=True)

    epoch: Count
    auction: Count
    offers: Annotated[tuple[Offer, ...], msgspec.Meta(max_length=64)]
    """At most one offer for each aim, and none for an aim for which the bidder has found no chain."""
