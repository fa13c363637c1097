"""Predicts how far the feasible set will reach from a standing person, for given positions of the ranging radios.

The feasible set grows as if the person walked. So with one radio, the set is a ring around that radio, which only walls
cut. It does not matter how long the radio has measured, or from where. Only a second radio that looks from another side
keeps the set small.

The *reach* along one radio's ring is the longest chord from the person to a point of the ring that remains::

    chord = 2 · range · |sin(½ arc / range)|,   for each arc in ARCS_M

A point remains if three conditions hold. First, the radio sees the point. Second, no other radio that sees the person
can tell the point from the person: their ranges differ by less than ``SAME_RANGE_M``. Third, the point is connected to
the person along the ring, or lies within the reach of the present set. The reach of the set is the least reach along
any ring, and at most ``WORST_M``. The result is the mean of that reach over the person's likely positions.
"""

from __future__ import annotations

from collections.abc import Sequence
from typing import Final

import numpy as np

from planning.arrays import Bools, Floats, Ints
from planning.links.link_model import LinkModel

SAME_RANGE_M: Final = 0.85
"""Least difference in range by which a second radio can tell two positions apart. It covers the errors of both radios,
and the distance that the person can walk in one ranging period."""

ARCS_M: Final[Floats] = 0.35 * np.outer((-1.0, 1.0), np.arange(1, 19))
"""(2, a): the arc lengths from the person, to both sides, of the points that represent a ring."""

ASIDE_M: Final = 0.12
"""Distance by which a radio may stand beside its planned position. So a line of sight that grazes a corner is not
relied on."""

BEHIND_M: Final = 0.55
"""Distance by which the feasible set reaches into the shadow of a corner, and through a wall."""

WORST_M: Final = 5.0
"""Upper limit of the reach. It is also the reach if no radio ranges the person."""


class Ambiguity:
    """The reach of the feasible set, for any choice out of p positions of radios. Metres, map frame.

    Args:
        radios: (p, 2): the candidate positions of radios. The methods name them by their rows.
        person: (h, 2): equally likely positions of the person.
        possible: (s, 2): samples of the present feasible set. The set gets no new pieces, so a mirror image counts only
            if the set already reaches that far.
        links: the link model between a radio and the person.
    """

    def __init__(self, radios: Floats, person: Floats, possible: Floats, links: LinkModel) -> None:
        self._radios = radios
        arms = person - radios[:, None]
        self.sees: Bools = np.all(
            [_look(links, radios[:, None], arms, side * ASIDE_M, 0.0) for side in (-1, 1)], axis=0
        )
        """(p, h): whether each radio surely ranges the person."""
        self.ranges_m: Floats = np.maximum(np.linalg.norm(arms, axis=2), 1e-6)
        """(p, h): the distance from each radio to each position of the person."""

        ranges_m = self.ranges_m[..., None, None]
        turns_rad = np.clip(ARCS_M / ranges_m, -np.pi, np.pi)
        angles_rad = np.arctan2(arms[..., 1], arms[..., 0])[..., None, None] + turns_rad
        spokes = ranges_m[..., None] * np.stack([np.cos(angles_rad), np.sin(angles_rad)], axis=-1)
        self._rings = radios[:, None, None, None] + spokes
        """(p, h, 2, a, 2): the ring around each radio through each position of the person."""
        self._chords_m = 2.0 * ranges_m * np.abs(np.sin(0.5 * turns_rad))

        # A point of a ring counts as in sight if a ray to its left, to its right or just before it is free.
        self._in_sight = np.zeros(turns_rad.shape, dtype=np.bool_)
        eyes = radios[np.nonzero(self.sees)[0], None, None]
        shorter = (spokes * np.maximum(1.0 - BEHIND_M / ranges_m[..., None], 0.0))[self.sees]
        for side, arms in ((-1, spokes[self.sees]), (0, shorter), (1, spokes[self.sees])):
            self._in_sight[self.sees] |= _look(links, eyes, arms, side * ASIDE_M, side * BEHIND_M)

        reach_m = np.linalg.norm(possible - person[:, None], axis=2).max(axis=1)
        self._is_reached = self._chords_m < reach_m[:, None, None] + SAME_RANGE_M

    def with_each(self, rows: Ints, others: Sequence[int]) -> Floats:
        """The mean reach (r,), metres, with one radio at each of ``rows`` in turn, and radios at all ``others``."""
        reach_m = np.minimum(self._along_m(rows, others), WORST_M)
        if others:
            reach_m = np.minimum(reach_m, self._along_m(np.array(others), others).min(axis=0))
        return np.asarray(reach_m.mean(axis=1))

    def of(self, rows: Sequence[int]) -> float:
        """The mean reach of the set, metres, with a radio at every one of ``rows``."""
        return float(self.with_each(np.array(rows[:1]), rows)[0]) if rows else WORST_M

    def _along_m(self, rows: Ints, others: Sequence[int]) -> Floats:
        """How far the set reaches along the ring of each of r radios, which walls and other radios cut: (r, h)."""
        rings = self._rings[rows]
        kept = self._in_sight[rows]
        for row in others:
            if self.sees[row].any():
                x, y = self._radios[row]
                off_m = np.hypot(rings[..., 0] - x, rings[..., 1] - y) - self.ranges_m[row, :, None, None]
                kept &= (np.abs(off_m) < SAME_RANGE_M) | ~self.sees[row, :, None, None]

        # Beyond the first cut, a point remains only if the present set reaches it.
        kept = np.logical_and.accumulate(kept, axis=3) | (kept & self._is_reached[rows])
        return np.where(self.sees[rows], (self._chords_m[rows] * kept).max(axis=(2, 3)), WORST_M)


def _look(links: LinkModel, eyes: Floats, arms: Floats, eye_m: float, end_m: float) -> Bools:
    """Whether each vector of ``arms`` (..., 2) from its eye is a link, after a shift to the left.

    The start is shifted by ``eye_m``, and the end by ``end_m``.
    """
    left = arms[..., ::-1] * (-1.0, 1.0) / np.maximum(np.linalg.norm(arms, axis=-1, keepdims=True), 1e-6)
    starts = eyes + eye_m * left
    ends = eyes + arms + end_m * left
    return np.reshape(links.direct(starts.reshape(-1, 2), ends.reshape(-1, 2)), arms.shape[:-1])
