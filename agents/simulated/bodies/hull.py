"""The true shape of a body as seen from above. Simulated bodies and the judges use it, but the guard does not."""

from __future__ import annotations

from dataclasses import dataclass

import numpy as np
import shapely
from numpy.typing import ArrayLike, NDArray

from planning.arrays import Floats
from planning.footprint import Footprint


@dataclass(frozen=True, slots=True)
class Hull:
    """A footprint within its enclosing disc. Without a footprint, or with a NaN heading, the hull is that disc."""

    radius_m: float
    footprint: Footprint = ()

    @property
    def inner_m(self) -> float:
        """The radius of the disc that the hull covers at every heading."""
        return shapely.LinearRing(self.footprint).distance(shapely.Point(0, 0)) if self.footprint else self.radius_m

    def place(self, positions: ArrayLike, headings_rad: ArrayLike) -> NDArray[np.object_]:
        """The footprint as polygons (n,) at positions (n, 2) with headings (n,); metres, map frame."""
        arms = np.exp(1j * np.asarray(headings_rad))[:, None] * (np.array(self.footprint) @ (1.0, 1j))
        return np.asarray(shapely.polygons(np.asarray(positions)[:, None] + np.stack([arms.real, arms.imag], axis=2)))

    def gaps_m(self, shape: shapely.Geometry, positions: ArrayLike, headings_rad: ArrayLike, exact_m: float) -> Floats:
        """Return the hull's distances (n,) from a shape at the poses of :meth:`place`; at most 0 where they touch.

        A result above ``exact_m`` is only a lower bound: it is the distance of the enclosing disc.
        """
        centres = np.asarray(positions)
        headings_rad = np.asarray(headings_rad, dtype=np.float64)
        gaps_m: Floats = shapely.distance(shape, np.asarray(shapely.points(centres))) - self.radius_m
        if self.footprint and (is_near := (gaps_m <= exact_m) & ~np.isnan(headings_rad)).any():
            gaps_m[is_near] = shapely.distance(shape, self.place(centres[is_near], headings_rad[is_near]))
        return gaps_m

    def beyond_m(self, arms: ArrayLike, headings_rad: ArrayLike, exact_m: float = np.inf) -> Floats:
        """Return the distances (n,) by which points are outside the hull, in metres; at most 0 inside.

        Args:
            arms: (n, 2) metres, map frame: the vectors from the hull's centre to the points.
            headings_rad: (n,): the hull's heading for each point.
            exact_m: as for :meth:`gaps_m`.
        """
        if not self.footprint:
            return np.asarray(np.hypot(*np.transpose(arms)) - self.radius_m)
        return self.gaps_m(shapely.Point(0, 0), np.negative(arms), headings_rad, exact_m)
