"""Computes the *demand* of each spot of the floor: how likely the person passes it, and how soon.

A *spot* is a sample point of the floor, and each spot may be the person's goal. A goal is likely if the person's last
steps have led towards it. With d as the length of the shortest path:

    detour(goal)  = d(person, goal) - d(start of the trail, goal)
    chance(goal)  = exp(-(detour(goal) - least detour) / DETOUR_M) + TURNING_CHANCE
    weight(spot)  ∝ exp(-d(person, spot) / DISCOUNT_M) · Σ chance(goal), over the goals whose path passes the spot

If the person's destination is known, chance(goal) = exp(-d(destination, goal) / DETOUR_M) + 0.0001 instead. The weights
add up to 1, and pass a low-pass filter with the time constant ``SMOOTHING_S``.
"""

from __future__ import annotations

from dataclasses import dataclass
from typing import Final

import numpy as np

from agents.belief.tracking.target import Target
from planning.arrays import Floats
from planning.paths.geodesic import NO_WAY_M, GeodesicMap
from planning.paths.geodesic_table import GeodesicTable
from planning.samples.goals import sum_passing
from protocol.messages import Point

GUESSES: Final = 12
"""Number of the track's particles that represent the person's position."""

TRAIL_M: Final = 3.0
"""Distance between the two past positions (the *trail*) that give the person's heading. The trail advances by distance
and not by time, so the heading stays known while the person waits."""

DETOUR_M = 1.5
"""Scale for the chance of a goal. The person's last steps may be a detour on the path to that goal. The chance then
falls by the factor exp(-detour / ``DETOUR_M``)."""
TURNING_CHANCE = 0.04
"""Relative chance that is added to every goal, because the person may turn round."""

ASIDE_M: Final = 0.5
"""A spot lies on the path to a goal if passing it makes that path at most this much longer."""

DISCOUNT_M: Final = 20.0
"""The weight of a spot falls to 1/e over this distance from the person."""

SENT_BACK_M: Final = 6.0
"""When a person's link fails, the team tells them to go back. Within this distance of the failure, the person is
assumed to follow that advice, and still to want to go on."""

GOES_BACK_S: Final = 10.0
"""Longest time that a person who is sent back needs to regain contact."""

SMOOTHING_S: Final = 1.0
"""Time constant with which the demand is smoothed against the noise of the track."""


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
    """Two past positions of the person, the older one first."""
    away_m: Floats
    """(n,): how far the person has to walk to each spot."""
    weights: Floats
    """(n,), sum 1: the demand of each spot."""
    linked: Floats
    """(3, 2): the values of ``trail`` and ``middle`` at the time when the person last had contact."""
    linked_s: float
    """The mission time at which the person last had contact."""

    @property
    def is_overdue(self) -> bool:
        """Whether the person has been out of contact for longer than it takes to go back."""
        return self.time_s > self.linked_s + GOES_BACK_S

    @property
    def kept(self) -> tuple[Floats, ...]:
        """The groups of positions (m, 2) that the robots must keep covered."""
        return (self.guesses,) if self.linked_s == self.time_s or self.is_overdue else (self.guesses, self.linked)


def guess_positions(person: Target) -> Floats:
    """Equally likely positions (g, 2) of a person who has a track or an announced path."""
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
    """The demand of a person who has a track or an announced path, by the equations of the module.

    Args:
        spots: the n spots, with the path lengths between them.
        person: the person to cover.
        before: the person's demand in the last plan; None if there is none.
        now_s: mission time.
        is_linked: whether the person has contact.
        failed_at: the position at which the person's link has failed, if it has.

    Complexity: O(n²).
    """

    def measure_m(start: Floats) -> Floats:
        return np.minimum(spots.lengths(spots.geodesics.nearest(start)), NO_WAY_M)

    guesses = guess_positions(person)
    apart_m = np.linalg.norm(guesses[:, None] - guesses, axis=2).mean(axis=1)
    middle = guesses[apart_m.argmin()]

    # Extend the trail. Walking back to regain contact says nothing about the person's goal.
    trail = (middle, middle) if before is None else before.trail
    error_m = float(np.hypot(*spots.geodesics.environment.space.offsets(middle, guesses).T).mean())
    is_sent_back = failed_at is not None and _is_sent_back(spots.geodesics, trail[0], failed_at, middle, error_m)
    if not is_sent_back and np.linalg.norm(middle - trail[1]) > TRAIL_M + apart_m.min():
        trail = trail[1], middle

    away_m = measure_m(middle)
    if goal := person.announced_path[-1] if person.has_route else person.leaves_at:
        chances = np.exp(-measure_m(np.array(goal)) / DETOUR_M) + 1e-4
    else:
        detours_m = (measure_m(np.array(failed_at)) if is_sent_back else away_m) - measure_m(trail[0])
        chances = np.exp((detours_m.min() - detours_m) / DETOUR_M) + TURNING_CHANCE

    weights = sum_passing(chances, away_m, spots.between, ASIDE_M) * np.exp((away_m.min() - away_m) / DISCOUNT_M)
    weights /= weights.sum()
    if before is not None and before.spots is spots:
        weights += np.exp((before.time_s - now_s) / SMOOTHING_S) * (before.weights - weights)

    linked = (np.array([*trail, middle]), now_s) if is_linked or before is None else (before.linked, before.linked_s)
    return Demand(spots, now_s, guesses, middle, trail, away_m, weights, *linked)


def _is_sent_back(paths: GeodesicMap, came_from: Floats, failed_at: Point, position: Floats, error_m: float) -> bool:
    """Whether a person is near the position where their link has failed, and has not got past it."""
    start, place, here = (paths.nearest(one) for one in (came_from, failed_at, position))
    is_near = paths.length(here, place) < SENT_BACK_M + error_m
    return is_near and paths.length(start, here) < paths.length(start, place) + error_m
