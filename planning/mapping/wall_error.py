"""Estimates from scans how far the walls of a map are from the true walls.

SLAM marks every cell in which a ray has ended. So the walls of its maps protrude beyond the true walls, by an amount
that varies along each wall. Walls are (w, 2, 2) in metres, with the floor on their left.
"""

from __future__ import annotations

import math
from typing import Final, NamedTuple

import numpy as np
from scipy import ndimage

from planning.arrays import Floats

WALL_ERROR_M: Final = 0.15
"""The walls of a map are taken to be at most this far from the true ones."""

NOISE_M: Final = 0.02
"""A run of hits may miss an exact wall by this much."""

SHALLOW_M: Final = 0.06
"""Hits up to this far behind a wall may be noise. The tolerances for a ray's range and bearing allow for them."""

RUN: Final = 5
"""Number of neighbouring hits whose median is taken, to suppress noise and stray hits."""

FORGETS_M: Final = 15.0
"""An error of the walls fades to 1/e over this distance driven."""


class WallError(NamedTuple):
    """The error of the walls around a robot."""

    thickness_m: float | None = None
    """Mean distance by which the map's walls protrude beyond the true walls; None until a scan has shown opposite
    walls."""
    scatter_m: float = 0.0
    """How far single walls differ from that average."""
    depth_m: float = 0.0
    """Greatest distance by which hits lie behind the map's walls."""

    @property
    def shift_m(self) -> float:
        """How far these walls can shift a fitted position.

        Two walls that face each other show only the sum of their errors, and the whole sum may belong to one wall. A
        wall without an opposite wall may not be too thick at all.
        """
        if self.thickness_m is None:
            return WALL_ERROR_M
        return min(max(0.5 * self.thickness_m + self.scatter_m, self.thickness_m), WALL_ERROR_M)

    def updated(self, thickness_m: float | None, offsets_m: Floats) -> WallError:
        """Return the error after one more scan.

        The scan's hits lie ``offsets_m`` (m,) in front of the walls, once these are set back by ``thickness_m``.
        """
        if len(offsets_m) < RUN:
            return self
        runs_m = ndimage.median_filter(offsets_m, RUN, mode="mirror")
        scatter_m = float(np.sort(np.abs(runs_m))[int(0.9 * len(runs_m))]) - NOISE_M
        deepest_m = (thickness_m or 0.0) - float(runs_m.min())
        depth_m = min(deepest_m - NOISE_M, WALL_ERROR_M) if deepest_m > SHALLOW_M else 0.0
        return WallError(thickness_m, max(self.scatter_m, min(scatter_m, WALL_ERROR_M)), max(self.depth_m, depth_m))

    def faded(self, driven_m: float) -> WallError:
        """The error to expect some metres farther on."""
        share = math.exp(-driven_m / FORGETS_M)
        return WallError(self.thickness_m, share * self.scatter_m, share * self.depth_m)


def set_back(walls: Floats, by_m: float) -> Floats:
    """The walls, moved away from the floor with mitred corners. Walls that shrink to nothing are left out.

    Unlike in a buffered polygon, a thin partition stays opaque: its two faces pass through each other.
    """
    if by_m == 0.0 or not len(walls):
        return walls

    starts, ends = (walls @ (1.0, 1.0j)).T
    along = (ends - starts) / np.abs(ends - starts)
    order = np.argsort(starts)
    following = order[np.searchsorted(starts[order], ends) % len(walls)]
    joins = starts[following] == ends

    mitres = np.zeros((len(walls), 2))
    mitres[joins, 1] = np.clip(np.tan(0.5 * np.angle(along[following] / along)), -2.0, 2.0)[joins]
    mitres[following[joins], 0] = -mitres[joins, 1]
    moved = np.column_stack([starts, ends]) + by_m * along[:, None] * (mitres - 1.0j)
    moved = moved[((moved[:, 1] - moved[:, 0]) / along).real > 0.0]
    return np.stack([moved.real, moved.imag], axis=2)
