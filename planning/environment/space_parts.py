"""Selects one connected part from the result of a polygon overlay, and returns the rings of that part."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Final

import numpy as np
import shapely
from numpy.typing import ArrayLike

from planning.arrays import Floats
from planning.environment.polygon_validation import InvalidEnvironment, bound_rings

MARGINS_M: Final = (0.0, 0.001, 0.003, 0.01, 0.03)
"""Margins by which a space is shrunk. They are tried in turn until the boundary no longer touches itself."""

_THINNEST_M: Final = 1e-6
"""Least width of a part. Thinner parts are artefacts of rounding."""


class NoSpace(ValueError):
    """Nothing is left of a space."""


@dataclass(frozen=True, slots=True)
class SpacePart:
    """Rings that bound a part, and do not touch."""

    outer: Floats
    holes: tuple[Floats, ...]
    share: float
    """The part's share of the area of the whole space, from 0 to 1."""
    rest: tuple[shapely.Polygon, ...] = ()
    """The other parts of the space."""


@np.errstate(invalid="ignore")  # shapely's buffer may warn although its result is right
def find_part(
    space: shapely.Geometry, containing: ArrayLike | None, *, widen: bool = False, least_width_m: float = 0.0
) -> SpacePart:
    """The part of a space that holds a point, else the largest.

    Args:
        space: the polygons, metres.
        containing: the point (2,), metres, or None.
        widen: if True, a space whose boundary touches itself is grown. Otherwise it is shrunk.
        least_width_m: a part that is nowhere this wide counts as no space.

    Raises:
        NoSpace: there is no space, or it is only a few centimetres wide.
    """
    point = None if containing is None else shapely.Point(np.asarray(containing, dtype=np.float64))
    for margin_m in MARGINS_M:
        left = shapely.buffer(space, margin_m if widen else -margin_m, join_style="mitre") if margin_m else space
        parts = [part for part in shapely.get_parts(left) if part.area > _THINNEST_M * part.length]
        if not parts:
            break
        part = max(parts, key=lambda part: (point is not None and part.covers(point), part.area))
        holes = [ring for ring in part.interiors if shapely.Polygon(ring).area > _THINNEST_M * ring.length]
        try:
            (outer, *inner), _ = bound_rings([ring.coords for ring in (part.exterior, *holes)])
        except InvalidEnvironment:
            continue
        if shapely.is_empty(shapely.buffer(part, -least_width_m / 2)):
            break
        rest = tuple(other for other in parts if other is not part)
        return SpacePart(outer, tuple(inner), part.area / sum(part.area for part in parts), rest)
    raise NoSpace
