"""Estimates on a coarse raster what some walls enclose, to compare interpretations of a plan quickly."""

from __future__ import annotations

from typing import Final

import numpy as np
from scipy import ndimage

from planning.arrays import Bools
from planning.map_files.pictures.strokes import Blots, coarse

_CELL_M: Final = 0.1
_GATE_M: Final = 4.0
"""Width below which an opening does not lead outside."""
_DOOR_M: Final = 1.4
"""Width below which an opening separates two rooms."""
_SLIT_M: Final = 0.35
"""Width below which an opening is impassable."""


class Layout:
    """The building, floor and rooms that some walls (h, w) enclose; ``cell_m`` is the side of their cells.

    Attributes:
        area_m2: the area of the largest building, with its walls.
        joined: the share of that building's floor that is connected, from 0 to 1.
        rooms: the number of that building's rooms.
    """

    def __init__(self, walls: Bools, cell_m: float) -> None:
        self._step = step = max(1, round(_CELL_M / cell_m))
        self._shape = walls.shape
        coarse_m = step * cell_m
        self._margin = margin = round(_GATE_M / 2 / coarse_m) + 2
        blocked = np.pad(coarse(walls, step), margin)
        clear_m = ndimage.distance_transform_edt(~blocked) * coarse_m

        open_air, _ = ndimage.label(clear_m > _GATE_M / 2)
        buildings = Blots(ndimage.distance_transform_edt(open_air != open_air[0, 0]) * coarse_m > _GATE_M / 2)
        self._inside = buildings.cells(buildings.areas == buildings.areas.max()) & blocked.any()
        self.area_m2 = float(np.count_nonzero(self._inside) * coarse_m**2)

        parts = Blots(self._inside & (clear_m > _SLIT_M / 2), diagonal=False)
        self.joined = float(parts.areas.max() / max(parts.areas.sum(), 1))
        self._floor = parts.cells(parts.areas == parts.areas.max())
        self._coarse_m = coarse_m

        cores = Blots(self._inside & (clear_m > _DOOR_M / 2), diagonal=False)
        is_room = cores.areas * coarse_m**2 > 0.5
        self._rooms = np.where(cores.cells(is_room), cores.labels, 0)
        self.rooms = int(is_room.sum())

    def inside(self) -> Bools:
        """(h, w) bool: the cells of the building."""
        inside = self._inside[self._margin :, self._margin :]
        return inside[np.ix_(np.arange(self._shape[0]) // self._step, np.arange(self._shape[1]) // self._step)]

    def floor(self) -> tuple[Bools, float]:
        """Return the connected floor as coarse cells, and the side of such a cell in metres.

        The first coarse cell begins at the first cell of the walls.
        """
        return self._floor[self._margin :, self._margin :], self._coarse_m

    def merged_since(self, before: Layout) -> float:
        """Return the share of the rooms' area that was separate in ``before``, and is now a part of a larger room."""
        both = (before._rooms > 0) & (self._rooms > 0)
        count = int(before._rooms.max()) + 1
        pairs, areas = np.unique(self._rooms[both].astype(np.int64) * count + before._rooms[both], return_counts=True)
        largest = np.zeros(int(self._rooms.max()) + 1)
        np.maximum.at(largest, pairs // count, areas)
        return float(1.0 - largest.sum() / max(areas.sum(), 1))
