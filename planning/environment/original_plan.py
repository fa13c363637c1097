"""The picture that a map was made from."""

from __future__ import annotations

from dataclasses import dataclass
from pathlib import Path


@dataclass(frozen=True, slots=True)
class OriginalPlan:
    """A picture of a plan, and where it lies. :mod:`planning.map_files.pictures.underlay` opens it.

    The axes of the map frame are those of the picture, even if the building is drawn at an angle to them.
    """

    file: Path
    """An image, a PDF, an SVG, a DXF plan, or the YAML file of an occupancy grid."""
    bounds: tuple[float, float, float, float]
    """(x_min, y_min, x_max, y_max) of the whole picture: metres, map frame."""
    page: int | None = None
    """The page of a PDF, counted from 1; None if the PDF has only one."""
    unit_m: float = 1.0
    """For a DXF plan, the length of one drawing unit in metres."""
