"""Types of the messages' fields, with limits that are checked on decoding, and the base class of all bodies."""

from __future__ import annotations

from typing import Annotated, ClassVar, Final, Literal, NamedTuple, TypeAlias

import msgspec

from protocol.messages.traffic import Traffic

MOST_LAYERS: Final = 50
"""Most storeys and flights of stairs that a building has together."""


class InLayers(NamedTuple):
    """Marks a list of numbers that holds positions. In a building, their layers follow it on the wire."""

    length: int
    """The length of the list without the layers."""
    groups: tuple[tuple[int, ...], ...] = ((0,),)
    """For each layer that follows the numbers, the indices of the x coordinates that lie in that layer."""


Coordinate: TypeAlias = Annotated[float, msgspec.Meta(ge=-1e7, le=1e7)]
"""A coordinate. It is bounded, so that arithmetic on received values cannot overflow."""

Layer: TypeAlias = Annotated[int, msgspec.Meta(ge=0, le=MOST_LAYERS - 1)]
"""A storey or a flight of stairs. The storeys count from 0 in the order in which they are listed, and the flights
of stairs come after them."""

Point: TypeAlias = Annotated[tuple[Coordinate, Coordinate], InLayers(2)]
"""A position (x, y) in metres, in the map frame. In a building that is the frame which all storeys share, and a
position without a layer is on the storey that is listed first."""

Vector: TypeAlias = tuple[Coordinate, Coordinate]
"""A velocity in metres per second, or an offset in metres, along x and y of the map frame. It never names a storey."""

Outline: TypeAlias = Annotated[tuple[Point, ...], msgspec.Meta(min_length=3, max_length=50000)]
"""The vertices of a polygon, in order. The first vertex is not repeated at the end."""

Name: TypeAlias = Annotated[str, msgspec.Meta(pattern=r"^(?!operator$)[a-z][a-z0-9_]{0,31}$(?!\n)")]
"""Name of a team, peer or operator. It can be used as one segment of a zenoh key."""

Text: TypeAlias = Annotated[str, msgspec.Meta(max_length=500)]
"""Human-readable text."""

Correlation: TypeAlias = Annotated[str, msgspec.Meta(min_length=1, max_length=64)]
"""An identifier that the sender chooses anew for each request. The reply repeats it."""

Count: TypeAlias = Annotated[int, msgspec.Meta(ge=0, le=2**53 - 1)]
"""A whole number. It is bounded, so that every JSON reader represents it exactly."""

Seconds: TypeAlias = Annotated[float, msgspec.Meta(ge=0.0)]
"""A duration in seconds."""

Share: TypeAlias = Annotated[float, msgspec.Meta(ge=0.0, le=1.0)]
"""A fraction from 0 to 1."""

Signal: TypeAlias = Annotated[float, msgspec.Meta(ge=-130.0, le=0.0)]
"""A received power in dBm."""

Extent: TypeAlias = Annotated[float, msgspec.Meta(ge=0.0, le=1e7)]
"""A quantity that cannot be negative, such as a distance, an area or a speed."""

RoleName: TypeAlias = Literal["base_station", "robot", "tracked_agent", "router"]
"""Role of a peer."""

Mode: TypeAlias = Literal["waiting", "moving", "yielding", "arrived", "holding", "retreating"]
"""What a robot or the person is doing. ``waiting``: it has no order yet. ``moving``: it drives or walks. ``yielding``:
it lets others pass first. ``arrived``: it has reached its goal. ``holding``: it has stopped because it was ordered to,
or has no order that it can follow. ``retreating``: the team has no leader, and the robot drives back along its path.
By default, a robot reports ``yielding`` whenever it makes no progress towards its goal, and ``state.driving`` says why.
A robot that follows a person reports ``arrived`` while it is near enough to them."""

NamedEdge: TypeAlias = tuple[Name, Name]
"""A link of a tree between two members, in either order."""

TreeNumber: TypeAlias = tuple[Count, Count]
"""Number of a tree: the epoch of the leader that proposed it, and a count within that epoch. Later trees have higher
numbers."""

MapRevision: TypeAlias = tuple[Count, Count]
"""Number of a revision of the map: the term of the leader that made it, and a count. Later revisions have higher
numbers. [0, 0] is the uncorrected floor plan."""

LinkVerdict: TypeAlias = Literal["sees", "will", "refuses"]
"""Verdict of one end of a link. ``sees``: it sees the other end now. ``will``: it will see the other end from the
proposed stage on or, if robots steer themselves, at the end of their intentions or at their goals. ``refuses``: neither
is true."""

Evidence: TypeAlias = Literal["heard", "ranged", "driver", "map"]
"""How the team knows whether a link works. ``heard``: whether its ends receive each other directly. ``ranged``: whether
they range each other, with radios that need line of sight. ``driver``: a driver reports its quality. ``map``: nothing
is measured, and the map says whether there is a line of sight."""

TreeMethod: TypeAlias = Literal["optimum", "auction"]
"""How a tree was found: ``optimum``, by the leader's planner alone, or ``auction``, from the bids of all robots."""

Connection: TypeAlias = Literal["team", "joined", "none"]
"""The connectivity that is certified for a motion. ``team``: the whole team stays connected by lines of sight at all
times. ``joined``: the members listed in ``joined`` stay connected, via any other members. ``none``: nothing is
certified."""


class MessageBody(msgspec.Struct, frozen=True, kw_only=True, tag_field="kind"):
    """Base class of all bodies."""

    traffic: ClassVar[Traffic]
