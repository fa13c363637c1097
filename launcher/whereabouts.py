"""Where a person is for certain, as a disc and in words."""

from __future__ import annotations

import math
from dataclasses import dataclass

from protocol.messages import EstimateReport, Point


@dataclass(frozen=True, slots=True)
class PersonDisc:
    """A disc that contains the team's whole estimate of where the person is. Metres, map frame."""

    center: Point
    radius_m: float


def disc_around(estimate: EstimateReport, speed_m_s: float, later_s: float) -> PersonDisc | None:
    """The disc that contains the person some time after an estimate; None if the team has not found the person.

    Args:
        estimate: the team's report.
        speed_m_s: the person's greatest speed.
        later_s: time since the report; negative for a moment before it.
    """
    if (center := estimate.center) is None:
        return None
    if not estimate.outline:  # the team lets a region grow until it reports it, but not an announced position
        return PersonDisc(center, speed_m_s * abs(later_s + (estimate.age_s or 0.0)))
    farthest_m = max(math.dist(center, corner) for ring in estimate.outline for corner in ring)
    return PersonDisc(center, farthest_m + speed_m_s * abs(later_s))


def describe_disc(disc: PersonDisc | None, room: str | None) -> str:
    """Such as "within 1.3 m of (12.1, 4.0), a point in Office 3". Rounding keeps the bound."""
    if disc is None:
        return "at an unknown position"
    x, y = (round(value, 1) + 0.0 for value in disc.center)
    bound_m = max(math.ceil(10.0 * (disc.radius_m + math.dist(disc.center, (x, y))) - 1e-9), 1) / 10.0
    return f"within {bound_m:.1f} m of ({x:.1f}, {y:.1f})" + (f", a point in {room}" if room else "")
