"""The disc in which a person probably is, if their phone reports their steps.

The disc comes from the field ``track`` of an estimate. It is no guarantee.
"""

from __future__ import annotations

from dataclasses import dataclass

from planning.building import Building
from protocol.messages import LikelyRoom, Point, TrackReport


@dataclass(frozen=True, slots=True)
class LikelyDisc:
    """A disc that holds the person about 95 times in 100, as seen from above. Metres, map frame.

    The fields that have no docstring here are explained in :class:`~protocol.messages.TrackReport`.
    """

    center: Point
    radius_m: float
    likely: tuple[LikelyRoom, ...] = ()
    storey: str = ""
    is_lost: bool = False
    path: tuple[Point, ...] = ()
    age_s: float = 0.0
    """For how long the person's steps had been unknown at the time of the estimate."""
    later_s: float = 0.0
    """Time since the estimate; negative for a moment before it."""
    walked_m: float = 0.0
    """The part of the radius that the person can have walked during ``later_s``."""
    middle_x_m: float = 0.0
    """The x of the building's middle, in the building's frame. It is needed to find the storey or flight of the
    centre."""


def likely_around(track: TrackReport, speed_m_s: float, later_s: float, building: Building | None = None) -> LikelyDisc:
    """The disc some time after a track was reported.

    If steps were missing before the report, the track's radius already includes that uncertainty.

    Args:
        track: the track of the team's estimate.
        speed_m_s: the person's greatest speed.
        later_s: time since the report; negative for a moment before it.
        building: needed for a track that names a storey. If None, the building is assumed to lie within 500 m of the
            origin of its frame.
    """
    walked_m = speed_m_s * abs(later_s)
    return LikelyDisc(
        track.position,
        track.radius_m + walked_m,
        track.likely,
        track.storey,
        track.is_lost,
        track.path,
        track.age_s,
        later_s,
        walked_m,
        0.0 if building is None else building.middle_x_m,
    )
