"""Messages that locate a person by ranges, and that share those ranges in the team (docs/estimation.md)."""

from __future__ import annotations

from typing import Annotated, Final, TypeAlias

import msgspec

from protocol.messages.traffic import Audience, Traffic, Urgency
from protocol.messages.wire_types import (
    Coordinate,
    Correlation,
    Count,
    Extent,
    MessageBody,
    Name,
    Point,
    Seconds,
    Share,
    Vector,
)

MOST_TAG_RANGES: Final = 256
"""Most radios that one message of a tag, or to a tag, names."""


class RangeRequest(MessageBody, frozen=True, kw_only=True, tag="range_request"):
    """Asks the person's simulated radio for a range. The base station and the robots send it at ``ranging.rate_hz``.

    The person's peer simulates the radio. With real ranging radios, neither this message nor its reply is sent.
    """

    traffic = Traffic(
        Urgency.LEADING, Audience.PERSON, "base station, robots",
        "in a live run at `ranging.rate_hz`, if the person announces no route", is_periodic=True,
    )  # fmt: skip

    position: Point
    """The sender's position. The radio replies only if it has line of sight to this position, and is within reach."""
    correlation: Correlation
    agent: Name = "agent"
    """The person whose radio is asked."""


class RangeReply(MessageBody, frozen=True, kw_only=True, tag="range_reply"):
    """The reply to a ``range_request``: the distance at the time of the reply."""

    traffic = Traffic(
        Urgency.LEADING, Audience.ADDRESSEE, "a person, to the requester",
        "for each request from a position with line of sight",
    )  # fmt: skip

    asker: Name
    """The peer that sent the request."""
    correlation: Correlation
    """Copied from the request."""
    range_m: Extent
    bound_m: Extent
    """The true distance lies in [range_m - bound_m, range_m + bound_m]."""


class Slant(msgspec.Struct, frozen=True, kw_only=True):
    """A distance in space between a radio and a person's tag."""

    range_m: Extent
    rise_m: Annotated[float, msgspec.Meta(ge=-200, le=200)]
    """How much higher the tag is than the radio, while the person stands."""


class TagRange(msgspec.Struct, frozen=True, kw_only=True):
    """A range that a person's tag has measured."""

    radio: Name
    """The peer whose radio is at the other end."""
    range_m: Extent
    bound_m: Extent
    """The range is too short by at most this. Walls and the wearer's body can make it much too long."""
    slant: Slant | None = None
    """The measured distance in space, if ``range_m`` is made from one."""


class TagRanges(MessageBody, frozen=True, kw_only=True, tag="tag_ranges"):
    """With ``ranging.at_tag``: the newest ranges of a person's tag. Each peer republishes its own in ``ranges``."""

    traffic = Traffic(
        Urgency.RANGING, Audience.VOTERS, "a person", "at `ranging.rate_hz`, if the tag measures the ranges"
    )

    time_s: float
    """Mission time at which the ranges and their bounds hold, by the sender's clock."""
    ranges: Annotated[tuple[TagRange, ...], msgspec.Meta(min_length=1, max_length=MOST_TAG_RANGES)]


class TagRadios(MessageBody, frozen=True, kw_only=True, tag="tag_radios"):
    """The radios that a person's tag is to range, with ``ranging.radios_at_once``."""

    traffic = Traffic(
        Urgency.RANGING, Audience.PERSON, "the leader or an acting leader",
        "twice a second, if the tag cannot range all radios at a time", is_periodic=True,
    )  # fmt: skip

    epoch: Count
    """Epoch of the leader that has chosen the radios."""
    radios: Annotated[tuple[Name, ...], msgspec.Meta(min_length=1, max_length=MOST_TAG_RANGES)]
    """The names of the peers that carry these radios, the most important first."""
    valid_for_s: Seconds
    """After this time the person's peer chooses the radios by itself, unless the message has been repeated."""
    agent: Name = "agent"
    """The person who wears the tag."""


class AirPressure(MessageBody, frozen=True, kw_only=True, tag="pressure"):
    """What the barometer of a person or of the base station reads. The difference gives the person's storey."""

    traffic = Traffic(
        Urgency.RANGING, Audience.VOTERS, "a person with a barometer, and the base station",
        "twice a second, in a building", is_periodic=True,
    )  # fmt: skip

    pressure_pa: Annotated[float, msgspec.Meta(ge=3e4, le=1.2e5)]
    """Pascals. The two barometers need not agree: the team finds their difference where it knows the storey."""


class RangeCheck(msgspec.Struct, frozen=True, kw_only=True):
    """A calibration measurement: a range to a team member that stood still at a known position."""

    range_m: Extent
    distance_m: Extent
    """The true distance."""
    hidden: bool = False
    """Whether a wall was between the two radios."""
    answered: bool = True
    """Whether a range was measured at all. If not, ``range_m`` has no meaning."""


class SharedRange(msgspec.Struct, frozen=True, kw_only=True):
    """One range, as all peers store it. (owner, start, number) identifies it."""

    owner: Name
    """The peer that measured the range."""
    start: Count
    """Incarnation of the process that measured the range. A restarted process counts from 0 again."""
    number: Count
    """That process's own count of its ranges, from 0."""
    time_s: float
    """Mission time by the owner's clock. It never decreases as ``number`` increases."""
    anchor: Point
    """The owner's position at the time of the measurement."""
    range_m: Extent
    bound_m: Extent
    """At ``time_s``, the person's true distance from the anchor differs from ``range_m`` by at most this."""
    checks: Annotated[tuple[RangeCheck, ...], msgspec.Meta(max_length=8)] = ()
    """Calibration measurements of the same radio since the owner's previous range. If their errors exceed ``bound_m``,
    the peers correct that radio's ranges."""
    spare: bool = False
    """True if this range is not used for the feasible set. If four or more peers range the person, the ranges of those
    that stand still are used in turns."""
    clear_m: Extent | msgspec.UnsetType = msgspec.UNSET
    """With ``ranging.tag``: beyond this distance from the anchor, an obstacle that scanners have found may hide the
    person, so that the range may be too long as through a wall. Left out if the owner knows of no such obstacle."""


class Ranges(MessageBody, frozen=True, kw_only=True, tag="ranges"):
    """Ranges that other peers may lack: the sender's new ones, and any that are missing from another peer's digest."""

    traffic = Traffic(
        Urgency.RANGING, Audience.VOTERS, "base station, robots",
        "with each range measured, and when another peer lacks some",
    )  # fmt: skip

    ranges: Annotated[tuple[SharedRange, ...], msgspec.Meta(min_length=1, max_length=64)]
    agent: Name = "agent"
    """The person to whom the ranges were measured."""


class HeardRanges(msgspec.Struct, frozen=True, kw_only=True):
    """Which ranges of one measuring process a peer has."""

    owner: Name
    start: Count
    below: Count
    """The peer has all ranges with lower numbers than this one."""
    beyond: Annotated[tuple[Count, ...], msgspec.Meta(max_length=256)] = ()
    """The peer also has the ranges with these numbers."""


class RangeDigest(MessageBody, frozen=True, kw_only=True, tag="range_digest"):
    """Lists the ranges that the sender has, so that other peers send the missing ones. Sent once a second."""

    traffic = Traffic(
        Urgency.REPORTS, Audience.VOTERS, "base station, robots", "once a second", others_s=1.0, is_periodic=True,
        stands=True,
    )  # fmt: skip

    clock_s: float
    """Mission time by the sender's clock. None of its future ranges will have an earlier time stamp."""
    heard: Annotated[tuple[HeardRanges, ...], msgspec.Meta(max_length=256)]
    agent: Name = "agent"
    """The person to whom the ranges were measured."""


class ConvexPiece(msgspec.Struct, frozen=True, kw_only=True):
    """A convex part of the feasible set."""

    corners: Annotated[tuple[Vector, ...], msgspec.Meta(min_length=3, max_length=16)]
    """The vertices, counter-clockwise, relative to the feasible set's origin. In a building they use the peers'
    internal coordinates, in which x is greater by 1009 m for each layer beyond the origin's."""
    checked_m: Extent
    """Width of the piece when it was last intersected with all stored rings."""


class Ring(msgspec.Struct, frozen=True, kw_only=True):
    """The positions that agree with one range: the annulus between two circles."""

    center: Vector
    """Relative to the feasible set's origin, as the corners of a piece are."""
    inner_m: Coordinate
    """Radius of the inner circle; negative: there is none."""
    outer_m: Extent


Signed: TypeAlias = Coordinate
"""A range error in metres: the measured range minus the true distance."""

Real: TypeAlias = Annotated[float, msgspec.Meta(ge=-1e12, le=1e12)]

Errors: TypeAlias = Annotated[tuple[Signed, ...], msgspec.Meta(max_length=512)]


class RadioErrors(msgspec.Struct, frozen=True, kw_only=True):
    """The errors of one radio's latest calibration measurements."""

    owner: Name
    errors_m: Errors = ()
    span_m: tuple[Signed, Signed] | None = None
    """The interval of errors that the radio's ranges may have; null while they keep the stated bound."""


class SharedError(msgspec.Struct, frozen=True, kw_only=True):
    """State of a Kalman filter that tracks the person and the error that all ranges have in common."""

    time_s: float
    """Time of the filter's last range."""
    mean: Annotated[tuple[Real, ...], msgspec.Meta(min_length=6, max_length=6)]
    """The person's position and velocity, and the ranges' common offset and relative scale error. In a building it uses
    the peers' internal coordinates, in which x is greater by 1009 m for each layer."""
    covariance: Annotated[tuple[Real, ...], msgspec.Meta(min_length=36, max_length=36)]
    """The 6 by 6 covariance matrix, row by row."""
    scatter_m2: Extent
    """Variance of the errors of single ranges."""
    remainders_m: Annotated[tuple[tuple[Extent, Signed, Share], ...], msgspec.Meta(max_length=512)] = ()
    """For each of the latest ranges: the distance, the residual, and the fraction of the residual that is certainly
    that range's own error."""
    surprises: Annotated[int, msgspec.Meta(ge=0, le=64)] = 0
    """Number of consecutive latest ranges that were far from the prediction."""


class KnownRadios(msgspec.Struct, frozen=True, kw_only=True):
    """What the ranges so far have shown about the radios that measured them."""

    radios: Annotated[tuple[RadioErrors, ...], msgspec.Meta(max_length=128)] = ()
    hidden_m: Errors = ()
    """The errors of the latest calibration measurements through walls."""
    silences: Annotated[int, msgspec.Meta(ge=0, le=8)] = 0
    """Number of calibration measurements through walls that got no reply, counted up to 8."""
    hidden_span_m: tuple[Signed, Signed] | None = None
    unseen: bool = False
    """Whether a range was measured from a position that had no line of sight to the feasible set."""
    contradictions: Count = 0
    """One bit for each of the latest ranges, the newest lowest: 1 if the range agreed with no point of the feasible
    set."""
    counted: Annotated[int, msgspec.Meta(ge=0, le=48)] = 0
    """Number of valid bits in ``contradictions``."""
    distrusted: bool = False
    """Whether there were more contradictions than outliers can explain."""
    common: SharedError | None = None
    """The error that all ranges have in common, as far as it is known."""
    correction: tuple[Signed, Annotated[float, msgspec.Meta(ge=-0.9, le=10.0)], Extent] = (0.0, 0.0, 0.0)
    """The correction for the common error: the offset and the relative amount by which ranges are too long, and the
    additional error bound."""
    misread: Count = 0
    """How often the correction has turned out to be wrong."""
    next_s: float = -1e6
    """Mission time at which the correction is checked again."""


Outline: TypeAlias = Annotated[tuple[Point, ...], msgspec.Meta(min_length=3, max_length=2048)]


class OneSidedRegion(msgspec.Struct, frozen=True, kw_only=True):
    """The feasible set of a person whose ranges have one-sided errors, because the scenario gives ``ranging.tag``."""

    polygons: Annotated[
        tuple[Annotated[tuple[Outline, ...], msgspec.Meta(min_length=1, max_length=512)], ...],
        msgspec.Meta(min_length=1, max_length=512),
    ]
    """Each polygon is its outline followed by those of its holes, in the map frame."""
    misfits: Annotated[int, msgspec.Meta(ge=0, le=0xFFFF)] = 0
    """One bit for each of the latest ranges, the newest lowest: 1 if the range was too long for all of the feasible
    set."""
    restarts: Count = 0
    """How often the feasible set has been reset."""


class RangeBase(MessageBody, frozen=True, kw_only=True, tag="range_base"):
    """A snapshot of the feasible set after the oldest ranges, which no peer stores any more.

    It is sent to peers that join late or were out of contact for long.
    """

    traffic = Traffic(
        Urgency.REPORTS, Audience.VOTERS, "base station, robots",
        "when another peer lacks ranges that no peer stores any more", is_periodic=True,
    )  # fmt: skip

    time_s: float
    """Time of the last range in the feasible set. ``owner``, ``start`` and ``number`` identify that range."""
    owner: Name
    start: Count
    number: Count
    heard: Annotated[tuple[HeardRanges, ...], msgspec.Meta(max_length=256)]
    """The ranges that are in the feasible set, or are too old to be added."""
    fingerprint: Count
    """Checksum of all ranges in the feasible set."""
    origin: Point
    pieces: Annotated[tuple[ConvexPiece, ...], msgspec.Meta(min_length=1, max_length=512)]
    """The feasible set is the union of these pieces."""
    rings: Annotated[tuple[Ring, ...], msgspec.Meta(max_length=64)]
    """The annulus of each of the latest ranges. The feasible set is intersected with them again as it shrinks."""
    rejections: Count
    """Number of consecutive latest ranges that contradicted the feasible set."""
    anchor: Point | None = None
    """Where the last range was measured; null if that range contradicted the feasible set."""
    slack_m: Extent = 0.0
    """The person is within this distance of the region that is visible from the anchor."""
    known: KnownRadios | None = None
    """What the ranges in the feasible set have shown about the radios; null: nothing."""
    agent: Name = "agent"
    """The person whose feasible set this is."""
    region: OneSidedRegion | None = None
    """With ``ranging.tag``: the person is within ``slack_m`` of this region, and ``pieces`` is a box around the
    feasible set."""
