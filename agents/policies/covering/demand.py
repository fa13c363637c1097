"""How much each spot of the floor needs coverage: the chance that the person passes it, and how soon."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Final

import numpy as np

from agents.tracking.target import Target
from planning.arrays import Floats
from planning.paths.geodesic import NO_WAY_M, GeodesicMap
from planning.paths.geodesic_table import GeodesicTable
from protocol.messages import Point

GUESSES: Final = 12
"""So many particles stand for the person's position."""

TRAIL_M: Final = 3.0
"""The person's heading is read from their last one or two steps of this length. So it outlasts a wait."""

DETOUR_M = 1.5
TURNS = 0.04
"""A goal is e times less likely for each such detour that those steps would be, but keeps this share of its chance."""

ASIDE_M: Final = 0.5
"""A spot lies on the path to a goal if it is no greater a detour."""

SOON_M: Final = 20.0
"""A spot that lies so much farther ahead counts e times less."""

STOPPED_M: Final = 6.0
"""A person who is so near behind the place where their link has failed has been sent back, and still wants to go on."""

GOES_BACK_S: Final = 10.0
"""A person who is sent back needs at most so long to regain contact."""

FADES_S: Final = 1.0
"""The demand is the mean of about so long a time, which evens out the noise of the track."""


@dataclass(frozen=True, eq=False)
class Demand:
    """The demand of one person on the n spots of a table. Positions are metres in the map frame."""

    spots: GeodesicTable
    time_s: float
    guesses: Floats
    """(g, 2): where the person may be."""
    middle: Floats
    """(2,): the guess that is nearest to the others."""
    trail: tuple[Floats, Floats]
    """Two earlier positions, the older one first."""
    away_m: Floats
    """(n,): how far the person has to walk to each spot."""
    weights: Floats
    """(n,), sum 1."""
    linked: Floats
    """(3, 2): the trail and the middle when the person last had contact."""
    linked_s: float

    @property
    def is_overdue(self) -> bool:
        """Whether the person has been out of contact for longer than it takes to go back."""
        return self.time_s > self.linked_s + GOES_BACK_S

    @property
    def kept(self) -> tuple[Floats, ...]:
        """The groups of positions (m, 2) whose cover the robots must not give up."""
        return (self.guesses,) if self.linked_s == self.time_s or self.is_overdue else (self.guesses, self.linked)


def guess_positions(person: Target) -> Floats:
    """Where (g, 2) a person may be who has a track or an announced path."""
    places = np.array(person.announced_path[:1]) if person.track is None else person.track.places
    return places[np.linspace(0, len(places) - 1, GUESSES).astype(np.int64)]


def find_demand(
    spots: GeodesicTable,
    person: Target,
    before: Demand | None,
    now_s: float,
    *,
    is_linked: bool,
    failed_at: Point | None = None,
) -> Demand:
    """The demand of a person who has a track or an announced path, and whose link may have failed at a place. O(n²)."""

    def measure_m(start: Floats) -> Floats:
        return np.minimum(spots.lengths(spots.geodesics.nearest(start)), NO_WAY_M)

    guesses = guess_positions(person)
    apart_m = np.linalg.norm(guesses[:, None] - guesses, axis=2).mean(axis=1)
    middle = guesses[apart_m.argmin()]
    trail = (middle, middle) if before is None else before.trail
    error_m = float(np.hypot(*spots.geodesics.environment.space.offsets(middle, guesses).T).mean())
    waits = failed_at is not None and _is_sent_back(spots.geodesics, trail[0], failed_at, middle, error_m)
    if not waits and np.linalg.norm(middle - trail[1]) > TRAIL_M + apart_m.min():
        trail = trail[1], middle
    away_m = measure_m(middle)
    if goal := person.announced_path[-1] if person.has_route else person.leaves_at:
        chances = np.exp(-measure_m(np.array(goal)) / DETOUR_M) + 1e-4
    else:
        detours_m = (measure_m(np.array(failed_at)) if waits else away_m) - measure_m(trail[0])
        chances = np.exp((detours_m.min() - detours_m) / DETOUR_M) + TURNS
    passes = away_m[:, None] + spots.between <= away_m + ASIDE_M
    weights = (passes @ chances) * np.exp((away_m.min() - away_m) / SOON_M)
    weights /= weights.sum()
    if before is not None and before.spots is spots:
        weights += np.exp((before.time_s - now_s) / FADES_S) * (before.weights - weights)
    linked = (np.array([*trail, middle]), now_s) if is_linked or before is None else (before.linked, before.linked_s)
    return Demand(spots, now_s, guesses, middle, trail, away_m, weights, *linked)


def _is_sent_back(paths: GeodesicMap, came_from: Floats, failed_at: Point, position: Floats, error_m: float) -> bool:
    """Whether a person is near the place where their link has failed, and has not got past it."""
    start, place, here = (paths.nearest(one) for one in (came_from, failed_at, position))
    is_near = paths.length(here, place) < STOPPED_M + error_m
    return is_near and paths.length(start, here) < paths.length(start, place) + error_m
