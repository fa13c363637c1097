"""Flags for each cell that say what a scanner should find there, according to a map."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Final

import numpy as np

from planning.arrays import Floats, Int8s
from planning.mapping.raster import Index, inside, near

FLOOR = 1
EXPLAINED = 2
PLAN_WALL = 4
FRONTIER = 8
THIN = 16
"""Flags of a cell. `FLOOR`: the cell is floor. `EXPLAINED`: a hit in the cell belongs to a known wall or obstacle.
`PLAN_WALL`: the cell is in a wall of the plan. `FRONTIER`: the cell is at the border of unexplored space. `THIN`: the
cell is at a thin obstacle that far rays miss."""

PLAN_GATE_M: Final = 0.14
"""A hit this near to a wall of the plan belongs to that wall. The value is four standard deviations of pose and range,
plus half a cell."""

SEEN_GATE_M: Final = 0.09
"""A hit this near to a wall or obstacle that scanners have seen before belongs to that wall or obstacle, whose outline
was drawn around such hits."""


FRONTIER_GATE_M: Final = 0.3
"""A hit this near to the frontier shows that the frontier is a wall. The distance is large because far rays that graze
a wall end well before it."""


@dataclass(frozen=True, eq=False)
class Expectation:
    """A map as the edges of rings and of walls, each (e, 2, 2) float, metres, map frame."""

    floor: Floats
    """The rings around the area that rays pass."""
    unwalled: Floats
    """The rings around the area that is no wall in the plan."""
    seen: Floats
    """The borders of walls and obstacles that scanners have seen."""
    thin: Floats
    frontier: Floats

    def flags(self, corner: Index, size: Index) -> Int8s:
        """The flags of a rectangle of cells."""
        window = corner, size
        explained = near(self.unwalled, PLAN_GATE_M, *window) | near(self.seen, SEEN_GATE_M, *window)
        flags = inside(self.floor, *window).view(np.int8)
        for flag, marks in (
            (EXPLAINED, explained),
            (PLAN_WALL, ~inside(self.unwalled, *window)),
            (FRONTIER, near(self.frontier, FRONTIER_GATE_M, *window)),
            (THIN, near(self.thin, SEEN_GATE_M, *window)),
        ):
            flags |= marks.view(np.int8) * np.int8(flag)
        return flags
