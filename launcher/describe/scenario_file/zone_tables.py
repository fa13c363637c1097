"""The tables ``[[zones]]`` of a scenario: where robots may not drive, or only slowly."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Annotated, Final

import msgspec
from msgspec import Meta

from launcher.describe.scenario_file.shape_keys import find_shape_fault
from protocol.messages import Point

MOST_ZONES: Final = 200

SHAPE_KEYS: Final = ("room", "box", "outline", "mask")


class ZoneTable(msgspec.Struct, frozen=True, kw_only=True, forbid_unknown_fields=True):
    """Each such table keeps the robots out of an area, or limits their speed there (docs/reference/zones.md).

    Give one of ``room``, ``box``, ``outline`` and ``mask``. A scenario may have up to 200 zones.
    """

    room: str = ""
    """The name of a room of the map. If several rooms have that name, the zone is all of them."""
    box: tuple[float, ...] = ()
    """Two opposite corners of a rectangle along the axes: ``[x0, y0, x1, y1]``. The rectangle may reach into walls."""
    outline: tuple[Point, ...] = ()
    """The 3 to 100 corners of a polygon."""
    mask: str = ""
    """The ``.yaml`` file of a keep-out mask of Nav2, relative to the scenario. The zone is its occupied cells."""
    storey: str = ""
    """In a building, the storey of the zone. Default: the first storey, and for a room every storey."""
    speed_m_s: Annotated[float, Meta(ge=0.1, le=10)] | None = None
    """The greatest speed of a robot in the zone. Default: robots keep out."""
    name: str = ""
    """The zone's name in messages and pictures. Default: the name of the room or the mask, or else a number."""


def find_zones_fault(tables: Sequence[ZoneTable]) -> str:
    """Say what is wrong with the tables; empty if nothing is. Checks that need a map are not made here."""
    if len(tables) > MOST_ZONES:
        return f"zones has {len(tables)} entries; give at most {MOST_ZONES}, or draw them into one mask"
    for index, table in enumerate(tables):
        if fault := _find_zone_fault(table):
            return f"zones[{index}]{fault}"
    return ""


def _find_zone_fault(table: ZoneTable) -> str:
    if sum(bool(getattr(table, key)) for key in SHAPE_KEYS) != 1:
        return ' needs one shape; give one of room = "Lab", box = [x0, y0, x1, y1], outline and mask'
    if table.mask and table.speed_m_s is not None:
        return " has a mask, which keeps robots out, and speed_m_s; give a speed zone as a room, a box or an outline"
    return find_shape_fault(table.outline, table.box, "zone") if table.box or table.outline else ""
