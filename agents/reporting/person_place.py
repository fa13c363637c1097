"""Gathers all that the team's estimates say about one person's position at one time, for the views."""

from __future__ import annotations

from bisect import bisect_right
from collections.abc import Sequence
from dataclasses import dataclass

from agents.reporting.likely_disc import LikelyDisc, likely_around
from agents.reporting.nearest_radio import nearest_at
from agents.reporting.whereabouts import PersonDisc, disc_at, tell_where
from planning.building import Building
from protocol.messages import EstimateReport, NearestRadio


@dataclass(frozen=True, slots=True)
class PersonPlace:
    """Where a person must be, which radio hears them best, and where they probably are.

    Each field may be None. :func:`place_at` gives ``nearest`` only if there is no ``disc``.
    """

    disc: PersonDisc | None = None
    nearest: NearestRadio | None = None
    likely: LikelyDisc | None = None

    @property
    def mark(self) -> LikelyDisc | PersonDisc | None:
        """The disc for a view that draws only one mark for a person.

        This is ``likely`` if there is a track, and otherwise ``disc``. A lost track is used only if ``disc`` is None.
        """
        if self.likely is None or (self.likely.is_lost and self.disc is not None):
            return self.disc
        return self.likely

    @property
    def text(self) -> str:
        """The person's position in sentences."""
        return tell_where(self.disc, self.nearest, self.likely)


def place_at(
    told: Sequence[tuple[float, EstimateReport]], at_s: float, speed_m_s: float, building: Building | None = None
) -> PersonPlace:
    """Where a person is at a mission time. Of the estimates just before and after, the smaller disc is taken.

    The nearest radio is only a substitute for a position. So it is left out if there is a guaranteed disc.

    Args:
        told: the estimates of one person, each with its mission time in seconds, the oldest first.
        at_s: the time that is asked about.
        speed_m_s: the person's greatest speed.
        building: None on a single floor.
    """
    disc = disc_at([one for one in told if one[1].center is not None], at_s, speed_m_s, building)

    tracks = [(time_s, one.track) for time_s, one in told if one.track]
    after = bisect_right(tracks, at_s, key=lambda entry: entry[0])
    around = tracks[max(after - 1, 0) : after + 1]
    discs = (likely_around(track, speed_m_s, at_s - time_s, building) for time_s, track in around)
    likely = min(discs, key=lambda one: one.radius_m, default=None)
    return PersonPlace(disc, None if disc else nearest_at(told, at_s), likely)
