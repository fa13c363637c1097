"""The zones of a mission as all pictures show them: each polygon with its label."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable
from typing import Final

import msgspec
import shapely
from shapely.geometry.base import BaseGeometry

from planning.world.zone import Ring, Zone
from planning.world.zones import shape_of

LABELLED_SHARE: Final = 0.25
"""A polygon has a label if its area is at least this share of the largest polygon with the same label. So the specks of
a mask have none."""


class ShownZone(msgspec.Struct, frozen=True, kw_only=True):
    """One polygon of a zone. Positions are metres, as in :class:`~planning.world.zone.Zone`."""

    outline: Ring
    holes: tuple[Ring, ...]
    """The outline runs counter-clockwise, and the holes run clockwise, as a canvas needs them."""
    keeps_out: bool
    label: str
    """The zone's name and its limit, as plain text; empty for a small piece of a zone."""
    middle: tuple[float, float]
    """The position for the label, as far inside the shown part as possible."""

    @property
    def shape(self) -> shapely.Polygon:
        """The polygon."""
        return shapely.Polygon(self.outline, self.holes)


def show_zones(zones: Iterable[Zone], within: BaseGeometry | None = None) -> list[ShownZone]:
    """Return the zones to draw, the keep-out zones last.

    With ``within``, such as the floor of one storey, only the zones that overlap this shape are returned, and their
    labels stand on it.
    """
    parts = {zone: shape_of(zone) if within is None else _largest_overlap(zone, within) for zone in zones}
    largest_m2: defaultdict[str, float] = defaultdict(float)
    for zone, part in parts.items():
        largest_m2[_label(zone)] = max(largest_m2[_label(zone)], part.area)

    shown = [
        ShownZone(
            outline=_wind(zone.outline, is_ccw=True),
            holes=tuple(_wind(hole, is_ccw=False) for hole in zone.holes),
            keeps_out=zone.keeps_out,
            label=_label(zone) if part.area >= LABELLED_SHARE * largest_m2[_label(zone)] else "",
            middle=_find_middle(part),
        )
        for zone, part in parts.items()
        if part.area > 0.0
    ]
    return sorted(shown, key=lambda zone: zone.keeps_out)


def _label(zone: Zone) -> str:
    return f"{zone.name}: no robots" if zone.speed_m_s is None else f"{zone.name}: {zone.speed_m_s:g} m/s"


def _wind(ring: Ring, *, is_ccw: bool) -> Ring:
    return ring if shapely.LinearRing(ring).is_ccw == is_ccw else ring[::-1]


def _largest_overlap(zone: Zone, within: BaseGeometry) -> shapely.Polygon:
    overlaps: list[shapely.Polygon] = [*shapely.get_parts(shapely.intersection(shape_of(zone), within))]
    return max(overlaps, key=lambda overlap: overlap.area, default=shapely.Polygon())


def _find_middle(polygon: shapely.Polygon) -> tuple[float, float]:
    """The centroid if it is nearly as far inside as any point, as in a rectangle; otherwise the innermost point."""
    radius = shapely.maximum_inscribed_circle(polygon, 0.05)
    is_central = polygon.contains(polygon.centroid.buffer(0.8 * radius.length))
    x, y = (polygon.centroid if is_central else radius).coords[0]
    return x, y
