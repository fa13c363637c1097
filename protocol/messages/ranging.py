"""Messages that locate an agent that announces nothing: ranges, and who has which (docs/estimation.md)."""

from __future__ import annotations

from typing import Annotated, TypeAlias

import msgspec

from protocol.messages.wire_types import Coordinate, Correlation, Count, Extent, MessageBody, Name, Point, Share


class RangeRequest(MessageBody, frozen=True, kw_only=True, tag="range_request"):
    """Asks the agent's radio for its distance. Base station and robots send it at ``ranging.rate_hz``.

    The agent's process plays the built-in radio; with a real radio neither this message nor the reply is sent.
    """

    position: Point
    """Where the sender is. The radio answers only if it is in line of sight of this point, and within reach."""
    correlation: Correlation


class RangeReply(MessageBody, frozen=True, kw_only=True, tag="range_reply"):
    """The answer to a :class:`RangeRequest`: the distance at the time of the answer."""

    asker: Name
    correlation: Correlation
    """Of the request."""
    range_m: Extent
    bound_m: Extent
    """The true distance lies in [range_m - bound_m, range_m + bound_m]."""


class RangeCheck(msgspec.Struct, frozen=True, kw_only=True):
    """What a radio read to a team member that stood, whose place was known."""

    range_m: Extent
    distance_m: Extent
    """The true distance."""
    hidden: bool = False
    """Whether a wall was between."""
    answered: bool = True
    """Whether there was a range at all; if not, `range_m` says nothing."""


class SharedRange(msgspec.Struct, frozen=True, kw_only=True):
    """One range, as all peers keep it. (owner, start, number) identifies it."""

    owner: Name
    """Who measured it."""
    start: Count
    """Incarnation of the process that measured it; a restarted process counts from 0 again."""
    number: Count
    """That process's own count of its ranges, from 0."""
    time_s: float
    """Mission time by the owner's clock; never falls with the number."""
    anchor: Point
    """Where the owner was when it measured."""
    range_m: Extent
    bound_m: Extent
    """At ``time_s`` the agent's true distance from the anchor differs from ``range_m`` by at most this."""
    checks: Annotated[tuple[RangeCheck, ...], msgspec.Meta(max_length=8)] = ()
    """Of the same radio, since the owner's range before. If they break ``bound_m``, peers correct its ranges."""


class Ranges(MessageBody, frozen=True, kw_only=True, tag="ranges"):
    """Ranges that others may lack: the sender's new ones, and any that another peer's digest lacks."""

    ranges: Annotated[tuple[SharedRange, ...], msgspec.Meta(min_length=1, max_length=64)]


class HeardRanges(msgspec.Struct, frozen=True, kw_only=True):
    """Which ranges of one measuring process a peer has."""

    owner: Name
    start: Count
    below: Count
    """The peer has all ranges with lower numbers."""
    beyond: Annotated[tuple[Count, ...], msgspec.Meta(max_length=256)] = ()
    """The peer also has the ranges with these numbers."""


class RangeDigest(MessageBody, frozen=True, kw_only=True, tag="range_digest"):
    """Which ranges the sender has. Peers that have others send them. Sent once a second."""

    clock_s: float
    """Mission time by the sender's clock; the time stamps of its future ranges are no earlier."""
    heard: Annotated[tuple[HeardRanges, ...], msgspec.Meta(max_length=256)]


class ConvexPiece(msgspec.Struct, frozen=True, kw_only=True):
    """A convex part of the feasible set."""

    corners: Annotated[tuple[Point, ...], msgspec.Meta(min_length=3, max_length=16)]
    """Counter-clockwise, relative to the set's origin."""
    checked_m: Extent
    """Width of the piece when it was last cut with all remembered rings."""


class Ring(msgspec.Struct, frozen=True, kw_only=True):
    """The places that agree with one range: the ring between two circles."""

    center: Point
    """Relative to the set's origin."""
    inner_m: Coordinate
    """Radius of the inner circle; negative: there is none."""
    outer_m: Extent


Signed: TypeAlias = Coordinate
"""An error in metres: what a radio read, less the true distance."""

Real: TypeAlias = Annotated[float, msgspec.Meta(ge=-1e12, le=1e12)]

Errors: TypeAlias = Annotated[tuple[Signed, ...], msgspec.Meta(max_length=512)]


class RadioErrors(msgspec.Struct, frozen=True, kw_only=True):
    """What one radio's last checks were off."""

    owner: Name
    errors_m: Errors = ()
    span_m: tuple[Signed, Signed] | None = None
    """The errors that its ranges may have, if they break the stated bound."""


class SharedError(msgspec.Struct, frozen=True, kw_only=True):
    """A Kalman filter that follows the agent and the error that all ranges have in common."""

    time_s: float
    """Of its last range."""
    mean: Annotated[tuple[Real, ...], msgspec.Meta(min_length=6, max_length=6)]
    """Place and velocity of the agent, offset of the ranges, and the share of the distance by which they are longer."""
    covariance: Annotated[tuple[Real, ...], msgspec.Meta(min_length=36, max_length=36)]
    """Row by row."""
    scatter_m2: Extent
    """Variance of the errors of single ranges."""
    remainders_m: Annotated[tuple[tuple[Extent, Signed, Share], ...], msgspec.Meta(max_length=512)] = ()
    """Of the last ranges: the distance, what they were off besides, and which share of that is surely their own."""
    surprises: Annotated[int, msgspec.Meta(ge=0, le=64)] = 0
    """Number of last ranges in a row that were far off."""


class KnownRadios(msgspec.Struct, frozen=True, kw_only=True):
    """What the ranges so far tell of the radios that measured them."""

    radios: Annotated[tuple[RadioErrors, ...], msgspec.Meta(max_length=128)] = ()
    hidden_m: Errors = ()
    """What the last checks through walls were off."""
    silences: Annotated[int, msgspec.Meta(ge=0, le=8)] = 0
    """Number of checks through walls without an answer, as far as they are counted."""
    hidden_span_m: tuple[Signed, Signed] | None = None
    unseen: bool = False
    """Whether a range came from a place that saw nothing of the set."""
    contradictions: Count = 0
    """A bit for each of the last ranges, the newest lowest: 1 if it agreed with no point of the set."""
    counted: Annotated[int, msgspec.Meta(ge=0, le=48)] = 0
    """Number of these bits."""
    distrusted: bool = False
    """Whether these were more than outliers explain."""
    common: SharedError | None = None
    """The error that all ranges have in common, as far as it is known;"""
    correction: tuple[Signed, Annotated[float, msgspec.Meta(ge=-0.9, le=10.0)], Extent] = (0.0, 0.0, 0.0)
    """how ranges are read for it: they are too long by an offset and a share, and may be so much further off;"""
    misread: Count = 0
    """how often that turned out to be false;"""
    next_s: float = -1e6
    """and when it is judged again."""


class RangeBase(MessageBody, frozen=True, kw_only=True, tag="range_base"):
    """The feasible set after the oldest ranges, which nobody keeps any more.

    Sent to peers that join late or were away for long.
    """

    time_s: float
    """Time of the last range in the set; the next three fields identify it."""
    owner: Name
    start: Count
    number: Count
    heard: Annotated[tuple[HeardRanges, ...], msgspec.Meta(max_length=256)]
    """Which ranges are in the set, or are too old to be added."""
    fingerprint: Count
    """Checksum of all ranges in the set."""
    origin: Point
    pieces: Annotated[tuple[ConvexPiece, ...], msgspec.Meta(min_length=1, max_length=512)]
    """Their union is the set: the agent was in one of them."""
    rings: Annotated[tuple[Ring, ...], msgspec.Meta(max_length=64)]
    """Rings of the last ranges; the set is cut with them again as it shrinks."""
    rejections: Count
    """How many of the last ranges in a row have contradicted the set."""
    anchor: Point | None = None
    """Where the last range was measured; null if that range contradicted the set."""
    slack_m: Extent = 0.0
    """The agent is within this distance of the region in sight of the anchor."""
    known: KnownRadios | None = None
    """What the ranges in the set tell of the radios; null: nothing."""
