"""The zones of a mission on one sheet of a map."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Final, NamedTuple

import shapely

from launcher.review.pages.label_layout import Box, LabelLayout, Placed
from launcher.review.pages.map_sheet import MapSheet
from planning.environment import Environment
from planning.world.shown_zone import show_zones
from planning.world.zone import Zone

HATCH_GAP: Final = 14.0
"""Distance between the crossed lines of a keep-out zone, in units of the picture."""


class ZoneMark(NamedTuple):
    """One polygon of a zone, in units of the picture."""

    kind: str
    """The CSS class: ``keep-out`` or ``slow``."""
    outline: str
    hatch: str
    """``outline`` and ``hatch`` are SVG paths. A speed zone has no hatching."""
    text: str
    label: Placed | None
    """Where the text stands; None if there is no text, or no room for it."""


class ZonePicture:
    """Lays out the zones that a sheet shows. Their labels avoid the names of rooms, which have the height ``letter``.

    Attributes:
        marks: the polygons, in the order in which they are drawn.
        written: the boxes of all names and labels on the sheet.
    """

    def __init__(self, sheet: MapSheet, floor: Environment, zones: Sequence[Zone], letter: float = 12.0) -> None:
        layout = LabelLayout(sheet.width, sheet.height, sheet.written(floor, letter))
        self.marks: list[ZoneMark] = []
        for zone in show_zones(zones, shapely.intersection((floor.unwalled or floor).polygon, sheet.section)):
            mark = ZoneMark(
                kind="keep-out" if zone.keeps_out else "slow",
                outline=sheet.outline(zone.shape),
                hatch=sheet.hatch(zone.shape, HATCH_GAP, is_crossed=True) if zone.keeps_out else "",
                text=zone.label,
                label=layout.place(zone.label, letter, Box(*sheet.point(zone.middle), 0.0, 0.0))
                if zone.label
                else None,
            )
            self.marks.append(mark)
        self.written = layout.taken
