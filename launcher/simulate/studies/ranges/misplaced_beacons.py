"""Finds beacons whose ranges do not fit their positions in ``beacons.csv``, for example two swapped beacons.

While the node stands, a learned offset hides such a mistake. So the check uses all ranges along the path.
"""

from __future__ import annotations

import math
from dataclasses import dataclass
from typing import Final

import numpy as np

from launcher.simulate.studies.ranges.data import RangeData
from planning.arrays import Floats

_LEAST_RANGES: Final = 10
_SHARE: Final = 0.8
"""Share of the ranges that count; the others may be outliers."""
_SCALES: Final = (0.85, 1.15)
"""The least and the greatest scale factor of a radio's distances."""
_WORSE: Final = 3.0
_LEAST_M: Final = 0.15
"""A position counts as wrong only if its misfit is at least this large. The misfit must also be `_WORSE` times that of
the best position."""
_APART_M: Final = 0.5


@dataclass(frozen=True, eq=False)
class MisplacedBeacon:
    """A beacon whose ranges fit another position much better.

    Attributes:
        beacon: its name.
        misfit_m, best_misfit_m: the error bound that holds for 80 % of its ranges, with the best scale and offset. The
            first value is for the given position, and the second for ``place``.
        place: (2,) float, metres: the position that fits.
        like: the other beacon that ``beacons.csv`` puts at ``place``; empty if there is none.
    """

    beacon: str
    misfit_m: float
    best_misfit_m: float
    place: Floats
    like: str

    def describe(self) -> str:
        """One sentence with the remedy."""
        where = f"the position of {self.like}" if self.like else f"({self.place[0]:.1f}, {self.place[1]:.1f})"
        return (
            f"beacon {self.beacon}: its position does not fit its ranges, which are {self.misfit_m:.2f} m off there "
            f"and {self.best_misfit_m:.2f} m at {where}; correct beacons.csv"
        )


def find_misplaced(data: RangeData) -> list[MisplacedBeacon]:
    """The beacons whose positions do not fit their ranges."""
    found = (_examine(data, name) for name in data.beacons if (data.names == name).sum() >= _LEAST_RANGES)
    return [one for one in found if one is not None]


def _examine(data: RangeData, name: str) -> MisplacedBeacon | None:
    from scipy.optimize import least_squares

    nodes = data.places[data.names == name]
    ranges = data.ranges[data.names == name]

    def errors(place: Floats) -> Floats:
        distances = np.hypot(*(nodes - place).T)
        centred = distances - distances.mean()
        left = ranges - np.clip(centred @ ranges / max(centred @ centred, 1e-12), *_SCALES) * distances
        return np.asarray(left - np.median(left))

    def misfit_m(place: Floats) -> float:
        return float(np.quantile(np.abs(errors(place)), _SHARE))

    given_m = misfit_m(data.beacons[name])
    if given_m < _LEAST_M:
        return None

    like = min(data.beacons, key=lambda other: misfit_m(data.beacons[other]))
    starts = (data.beacons[name], data.beacons[like], nodes[np.argmin(ranges)])
    place = min((least_squares(errors, it, loss="soft_l1", f_scale=0.1, max_nfev=50).x for it in starts), key=misfit_m)
    if (
        like != name
        and _WORSE * misfit_m(data.beacons[like]) < given_m
        and misfit_m(data.beacons[like]) < 2 * misfit_m(place)
    ):
        place = data.beacons[like]
    else:
        like = ""

    if _WORSE * misfit_m(place) > given_m or math.dist(place, data.beacons[name]) < _APART_M:
        return None
    return MisplacedBeacon(name, given_m, misfit_m(place), place, like)
