"""The two keys that say where north is: ``north_deg`` and ``anchor.bearing_deg``. Each follows from the other."""

from __future__ import annotations

import math
from typing import Final

from msgspec.structs import replace

from agents.mission import GeographicAnchor

TOLERANCE_DEG: Final = 0.5
"""The two keys may differ by this much, as either may be rounded."""


def with_north(
    north_deg: float | None, anchor: GeographicAnchor | None, *, has_bearing: bool
) -> tuple[float | None, GeographicAnchor | None]:
    """Return the values of both keys. If the file states only one key, the other is derived from it.

    ``has_bearing`` says whether the file states ``anchor.bearing_deg``. North is never derived from the default
    bearing.
    """
    if anchor is None or has_bearing == (north_deg is not None):
        return north_deg, anchor
    if north_deg is None:
        return _north_of(anchor), anchor
    return north_deg, replace(anchor, bearing_deg=math.remainder(north_deg - 90.0, 360.0))


def find_north_fault(north_deg: float | None, anchor: GeographicAnchor | None) -> str:
    """Say how the two keys contradict each other, and what to do; empty if they do not."""
    if (
        north_deg is None
        or anchor is None
        or abs(math.remainder(north_deg - _north_of(anchor), 360.0)) <= TOLERANCE_DEG
    ):
        return ""
    return (
        f"north_deg is {north_deg:g} and anchor.bearing_deg is {anchor.bearing_deg:g}, which puts north at "
        f"{_north_of(anchor):g}; remove one of the two"
    )


def _north_of(anchor: GeographicAnchor) -> float:
    return (90.0 + anchor.bearing_deg) % 360.0
