"""A kit's offset, from its ranges at a known distance."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable
from dataclasses import dataclass
from statistics import median, quantiles
from typing import Final

from agents.hardware.uwb.kit import KitRange

FEWEST: Final = 20
"""Least number of ranges for an offset."""

STEADY_M: Final = 0.2
"""Between antennas in sight of each other, nine in ten ranges must lie within this distance of their median."""

GREATEST_M: Final = 2.0
"""Greatest offset that a wrong antenna delay can explain. A greater offset means a mistake in the measurement."""


@dataclass(frozen=True)
class Offset:
    """The amount by which the ranges between two antennas read too long."""

    to: str
    by: str
    """The two ends, as in a :class:`~agents.hardware.uwb.kit.KitRange`."""
    ranges: int
    offset_m: float
    """The median range minus the distance."""
    scatter_m: float
    """Nine in ten ranges lie within this distance of the median range."""
    doubt: str
    """The reason why the offset must not be used, with a remedy; empty if it may."""


def offsets(ranges: Iterable[KitRange], distance_m: float) -> list[Offset]:
    """The offset of each pair of antennas, assuming a true distance of ``distance_m``. The smallest comes first."""
    by_pair: defaultdict[tuple[str, str], list[float]] = defaultdict(list)
    for one in ranges:
        by_pair[one.to, one.by].append(one.range_m)
    found = []
    for (to, by), ranges_m in by_pair.items():
        median_m = median(ranges_m)
        deviations_m = [abs(range_m - median_m) for range_m in ranges_m]
        scatter_m = quantiles(deviations_m, n=10, method="inclusive")[-1] if deviations_m[1:] else 0.0
        doubt = _doubt(len(ranges_m), median_m - distance_m, scatter_m)
        found.append(
            Offset(
                to,
                by,
                ranges=len(ranges_m),
                offset_m=round(median_m - distance_m, 3),
                scatter_m=round(scatter_m, 3),
                doubt=doubt,
            )
        )
    return sorted(found, key=lambda one: abs(one.offset_m))


def _doubt(count: int, offset_m: float, scatter_m: float) -> str:
    if count < FEWEST:
        return f"an offset needs {FEWEST} ranges; measure for longer, with nothing between the antennas"
    if scatter_m > STEADY_M:
        return "the ranges scatter too much; let both antennas stand still, away from bodies and metal"
    if abs(offset_m) > GREATEST_M:
        return "that is too much for an offset; check that these two antennas stand at that distance, in metres"
    return ""
