"""Messages that correct the map: what robots observe, and the revisions that the leader makes.

See docs/reference/mapping.md.
"""

from __future__ import annotations

from typing import Annotated, Final, Literal, TypeAlias

import msgspec

from protocol.messages.traffic import Audience, Traffic, Urgency
from protocol.messages.wire_types import Count, MapRevision, MessageBody, Point, Seconds, Vector

MOST_AREAS: Final = 1500
"""Most areas in one revision of the map."""

MOST_TILES: Final = 64
"""Most tiles in one observation."""

AreaKind: TypeAlias = Literal["obstacle", "thin", "blocked", "closed", "floor", "opened", "doubted", "seen_through"]
"""What an area is. ``obstacle``: scanners have seen an object or a shut door; it stops robots and sight. ``thin``: they
have seen something as thin as the leg of a table; it stops only robots. ``blocked``: a robot without a scanner could
not drive on; it stops only robots. ``closed``: an operator has closed it to robots and sight. ``floor``: scanners have
seen floor where the floor plan has a wall or unexplored space; where the floor plan has a wall, lines of sight may
cross the area, but robots may not. ``opened``: an operator has made it free space for robots and sight. ``doubted``:
the floor plan's walls in it may not exist, so the estimate of the person's position ignores them. ``seen_through``: it
marks a wall of the floor plan that scans show to be absent, so that an operator can open it to robots; the mark has at
most 64 vertices, and does not change the free space."""

AreaRing: TypeAlias = Annotated[tuple[Point, ...], msgspec.Meta(min_length=3, max_length=2000)]
"""The vertices of a polygon, in order. The first vertex is not repeated at the end."""

TileNumber: TypeAlias = Annotated[int, msgspec.Meta(ge=-(10**7), le=10**7)]
"""A column or row of the tiles that cover the map frame."""


class MapArea(msgspec.Struct, frozen=True, kw_only=True, omit_defaults=True):
    """An area in which the building differs from its floor plan."""

    kind: AreaKind
    """How the area differs from the floor plan."""
    outline: AreaRing
    """The area's outer boundary."""
    holes: Annotated[tuple[AreaRing, ...], msgspec.Meta(max_length=200)] = ()
    """The boundaries of the holes in the area."""
    walls: Annotated[tuple[Count, ...], msgspec.Meta(max_length=4000)] = ()
    """For ``floor``: the edges along which scanners have seen a wall. Edge n begins at vertex n, counted through
    ``outline`` and then ``holes``. The other edges border on other floor, or on unexplored space."""
    since_s: Seconds = 0.0
    """The mission time at which an area of the kind ``blocked``, ``doubted`` or ``seen_through`` came into effect."""


class MapCorrections(MessageBody, frozen=True, kw_only=True, tag="map_corrections"):
    """All differences that the team has found between the building and the floor plan in the message ``map``.

    To get the corrected free space, add the areas of the kinds ``floor`` and ``opened`` to the floor plan's, and
    subtract those of the kinds ``obstacle`` and ``closed``. Where the floor plan shows a wall, robots drive only if an
    operator has opened the area. If two peers publish this message, use the one with the higher revision.
    """

    traffic = Traffic(
        Urgency.MAPS,
        Audience.PROGRAMS,
        "base station, the leader",
        "with each revision; later they answer queries for this key",
        lasts=True,
    )

    revision: MapRevision = (0, 0)
    """The revision of the map that results from this message."""
    areas: Annotated[tuple[MapArea, ...], msgspec.Meta(max_length=MOST_AREAS)] = ()
    """The areas in which the building differs from its floor plan."""


class MapPatch(MessageBody, frozen=True, kw_only=True, tag="map_patch"):
    """The changes from one revision of the team's map to a later one.

    A peer that has missed a revision gets all changes since the uncorrected floor plan.
    """

    traffic = Traffic(
        Urgency.REPORTS,
        Audience.VOTERS,
        "the leader; any peer that has a later revision",
        "at most once a second, and when a peer lacks it",
    )

    base: MapRevision
    """The only revision to which the patch may be applied; [0, 0] is the uncorrected floor plan."""
    revision: MapRevision
    """The revision of the map that results from this message."""
    removed: Annotated[tuple[Count, ...], msgspec.Meta(max_length=MOST_AREAS)] = ()
    """Indices into the areas of ``base``."""
    added: Annotated[tuple[MapArea, ...], msgspec.Meta(max_length=MOST_AREAS)] = ()
    """The new areas. They are appended to the areas that remain."""


class ScannedTile(msgspec.Struct, frozen=True, kw_only=True):
    """What a robot has scanned of a square of 32 by 32 cells of 0.05 m."""

    column: TileNumber
    """The tile's column in the grid of tiles that covers the map frame."""
    row: TileNumber
    """The tile begins at x = 1.6 m times ``column``, and y = 1.6 m times ``row``. In a building, tiles use the peers'
    internal coordinates, in which x is greater by 1009 m for each layer."""
    cells: Annotated[bytes, msgspec.Meta(max_length=1100)]
    """One byte for each cell, column by column, compressed with zlib. 0: unknown, 1: free, 2: occupied."""


class MapObservation(MessageBody, frozen=True, kw_only=True, omit_defaults=True, tag="map_observation"):
    """Reports where a robot's sensors contradict the map. The robot repeats the report until the map is corrected."""

    traffic = Traffic(
        Urgency.REPORTS, Audience.VOTERS, "robots", "while their sensors contradict the map, at most 2.5 times a second"
    )

    revision: MapRevision
    """The revision of the map that the sensors contradict."""
    tiles: Annotated[tuple[ScannedTile, ...], msgspec.Meta(max_length=MOST_TILES)] = ()
    """The squares of the robot's occupancy grid that contradict the map."""
    blocked: tuple[Point, Vector] | None = None
    """Where a robot without a scanner was stopped, and the velocity at which it wanted to drive on."""
