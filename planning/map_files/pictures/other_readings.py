"""Picks the other interpretations of a picture, called readings, that are worth offering to the user."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from typing import Final

import numpy as np
import shapely

from planning.map_files.pictures.cell_grid import SheetGrid
from planning.map_files.pictures.layout import Layout

MOST_OFFERED: Final = 4

_DIFFERENT: Final = 0.03
"""Two floors count as different if they differ in at least this share of their area."""


@dataclass(frozen=True, slots=True)
class OtherReading:
    """Another way to read a picture.

    Attributes:
        label: a readable text that says how this reading differs.
        choices: the keys and values behind ``#`` that select it.
        floor: its connected floor, to about 0.2 m; metres, map frame.
    """

    label: str
    choices: tuple[tuple[str, str], ...]
    floor: shapely.Geometry


def pick_readings(
    taken: Layout, tried: Sequence[tuple[str, str, str, Layout]], top_m: float
) -> tuple[OtherReading, ...]:
    """Return the readings whose floors differ from the chosen floor and from each other, and are not much smaller.

    Args:
        taken: the layout of the chosen walls.
        tried: the label, the key, the value and the layout of each other reading, the most promising first.
        top_m: the height of the sheet.
    """
    floors = [taken.floor()[0]]
    readings: list[OtherReading] = []
    for label, key, value, layout in tried:
        floor, cell_m = layout.floor()
        area = np.count_nonzero(floor)
        is_new = all(np.count_nonzero(floor != other) > _DIFFERENT * area for other in floors)
        if is_new and area > 0.3 * np.count_nonzero(floors[0]) and len(readings) < MOST_OFFERED:
            floors.append(floor)
            outlines = SheetGrid(floor.shape, cell_m, 0.0, top_m).outlines(floor)
            readings.append(OtherReading(label, ((key, value),), shapely.union_all(outlines)))
    return tuple(readings)
