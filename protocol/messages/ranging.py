"""Messages that locate a person by ranges, and that share those ranges in the team (docs/design/estimation.md)."""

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
        Urgency.LEADING,
        Audience.PERSON,
        "base station, robots",
        "in a live run at `ranging.rate_hz`, if the person announces no route",
        is_periodic=True,
    )

    position: Point
    """The sender's position. The radio replies only if it has line of sight to this position, and is within reach."""
    correlation: Correlation
    """The id of this request, which the reply repeats."""
    agent: Name = "agent"
    """The person whose radio is asked."""


class RangeReply(MessageBody, frozen=True, kw_only=True, tag="range_reply"):
    """The reply to a ``range_request``: the simulated distance between the requesting peer and the person."""

    traffic = Traffic(
        Urgency.LEADING,
        Audience.ADDRESSEE,
        "a person, to the requester",
        "for each request from a position with line of sight",
    )

    asker: Name
    """The peer that sent the request."""
    correlation: Correlation
    """The id of the request that this message answers."""
    range_m: Extent
    """The measured distance."""
    bound_m: Extent
    """The true distance lies in [range_m - bound_m, range_m + bound_m]."""


class Slant(msgspec.Struct, frozen=True, kw_only=True):
    """A 3D distance between a radio and a person's tag."""

    range_m: Extent
    """The measured distance."""
    rise_m: Annotated[float, msgspec.Meta(ge=-200, le=200)]
    """How much higher the tag is than the radio, while the person stands."""


class TagRange(msgspec.Struct, frozen=True, kw_only=True):
    """A range that a person's tag has measured."""

    radio: Name
    """The peer whose radio is at the other end."""
    range_m: Extent
    """The measured distance."""
    bound_m: Extent
    """The most by which the range can read too short. Walls and the wearer's body can make it read much too long."""
    slant: Slant | None = None
    """The measured 3D distance, if ``range_m`` is its projection onto the floor."""


class TagRanges(MessageBody, frozen=True, kw_only=True, tag="tag_ranges"):
    """The newest distances that a person's ranging tag has measured to the team's radios.

    The message is sent only if the scenario sets ``ranging.at_tag``. Each peer takes the distance to its own radio, and
    publishes it in ``ranges``.
    """

    traffic = Traffic(
        Urgency.RANGING, Audience.VOTERS, "a person", "at `ranging.rate_hz`, if the tag measures the ranges"
    )

    time_s: float
    """Mission time at which the ranges and their bounds hold, by the sender's clock."""
    ranges: Annotated[tuple[TagRange, ...], msgspec.Meta(min_length=1, max_length=MOST_TAG_RANGES)]
    """The range measurements."""


class TagRadios(MessageBody, frozen=True, kw_only=True, tag="tag_radios"):
    """Tells a person's tag to which radios it should measure ranges, if it cannot measure to all at once."""

    traffic = Traffic(
        Urgency.RANGING,
        Audience.PERSON,
        "the leader or an acting leader",
        "twice a second, if the tag cannot range all radios at a time",
        is_periodic=True,
    )

    epoch: Count
    """The number of the term of the leader that has chosen the radios."""
    radios: Annotated[tuple[Name, ...], msgspec.Meta(min_length=1, max_length=MOST_TAG_RANGES)]
    """The names of the peers that carry these radios, the most important first."""
    valid_for_s: Seconds
    """After this time the person's peer chooses the radios by itself, unless the message has been repeated."""
    agent: Name = "agent"
    """The person who wears the tag."""


class AirPressure(MessageBody, frozen=True, kw_only=True, tag="pressure"):
    """The air pressure at a person or at the base station.

    The team infers the person's storey from the difference between the two pressures.
    """

    traffic = Traffic(
        Urgency.RANGING,
        Audience.VOTERS,
        "a person with a barometer, and the base station",
        "twice a second, in a building",
        is_periodic=True,
    )

    pressure_pa: Annotated[float, msgspec.Meta(ge=3e4, le=1.2e5)]
    """The air pressure in pascals. The team calibrates the offset between the person's barometer and the base station's
    while it knows the person's storey."""


class RangeCheck(msgspec.Struct, frozen=True, kw_only=True):
    """A calibration measurement: a range to a team member that stood still at a known position."""

    range_m: Extent
    """The measured distance."""
    distance_m: Extent
    """The true distance."""
    hidden: bool = False
    """Whether a wall was between the two radios."""
    answered: bool = True
    """Whether a range was measured at all. If not, ``range_m`` has no meaning."""


class SharedRange(msgspec.Struct, frozen=True, kw_only=True):
    """One measured distance to a person. The fields ``owner``, ``start`` and ``number`` together identify it."""

    owner: Name
    """The peer that measured the range."""
    start: Count
    """The ``incarnation`` of the process that measured the range, which increases with each restart."""
    number: Count
    """The sequence number of the measurement. It starts at 0 after each restart of the measuring peer."""
    time_s: float
    """The mission time of the measurement, by the measuring peer's clock. It never decreases as ``number``
    increases."""
    anchor: Point
    """The position of the measuring peer at the time of the measurement."""
    range_m: Extent
    """The measured distance."""
    bound_m: Extent
    """At ``time_s``, the person's true distance from the anchor differs from ``range_m`` by at most this."""
    checks: Annotated[tuple[RangeCheck, ...], msgspec.Meta(max_length=8)] = ()
    """Calibration measurements of the same radio since the owner's previous range. If their errors exceed ``bound_m``,
    the peers correct that radio's ranges."""
    spare: bool = False
    """True if the estimator of the person's position skips this range. If four or more peers measure ranges, the
    estimator uses the stationary ones in turns."""
    clear_m: Extent | msgspec.UnsetType = msgspec.UNSET
    """The distance from the measuring peer beyond which a scanned obstacle may hide the person, and make the range read
    too long. It is 0 if the range has jumped, so that an unknown obstacle is likely. Left out if the peer knows of no
    such obstacle, or if the scenario has no ``ranging.tag``."""


class Ranges(MessageBody, frozen=True, kw_only=True, tag="ranges"):
    """Measured distances to a person: the sender's new measurements, and older ones that another peer lacks."""

    traffic = Traffic(
        Urgency.RANGING,
        Audience.VOTERS,
        "base station, robots",
        "with each range measured, and when another peer lacks some",
    )

    ranges: Annotated[tuple[SharedRange, ...], msgspec.Meta(min_length=1, max_length=64)]
    """The range measurements."""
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
    """Lists the range measurements that the sender has, so that other peers can send it the missing ones."""

    traffic = Traffic(
        Urgency.REPORTS,
        Audience.VOTERS,
        "base station, robots",
        "once a second",
        others_s=1.0,
        is_periodic=True,
        stands=True,
    )

    clock_s: float
    """Mission time by the sender's clock. None of its future ranges will have an earlier time stamp."""
    heard: Annotated[tuple[HeardRanges, ...], msgspec.Meta(max_length=256)]
    """The ranges that the sender has, for each process that measures ranges."""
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
    """Each error is the measured range minus the true distance."""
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
    """A snapshot of the estimator of the person's position, for a peer that joins late or was long out of contact.

    The snapshot takes the place of old range measurements that no peer stores any more.
    """

    traffic = Traffic(
        Urgency.REPORTS,
        Audience.VOTERS,
        "base station, robots",
        "when another peer lacks ranges that no peer stores any more",
        is_periodic=True,
    )

    time_s: float
    """Time of the last range in the feasible set. ``owner``, ``start`` and ``number`` identify that range."""
    owner: Name
    """The peer that measured the last range in the snapshot."""
    start: Count
    """The incarnation of the process that measured the last range in the snapshot."""
    number: Count
    """The number of the last range in the snapshot."""
    heard: Annotated[tuple[HeardRanges, ...], msgspec.Meta(max_length=256)]
    """The ranges that are in the feasible set, or are too old to be added."""
    fingerprint: Count
    """Checksum of all ranges in the feasible set."""
    origin: Point
    """The position to which ``pieces`` and ``rings`` are relative."""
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
