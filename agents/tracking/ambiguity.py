"""How far the feasible set of a person who stands will reach from that person, if radios stand at some positions.

The set grows as if the person walked. So the ranges of one radio leave a ring, which only walls cut, however long the
radio measures and wherever it has been before. Only a second radio that looks from another side keeps the set small.
"""

from __future__ import annotations

from collections.abc import Sequence
from typing import Final

import numpy as np

from planning.arrays import Bools, Floats, Ints
from planning.links.link_model import LinkModel

SAME_RANGE_M: Final = 0.85
"""A second radio excludes no position whose range differs by less: by the errors of both, and the walk of a period."""

ARCS_M: Final[Floats] = 0.35 * np.outer((-1.0, 1.0), np.arange(1, 19))
"""The points that stand for a ring lie so far along it, to both sides of the person."""

ASIDE_M: Final = 0.12
"""A radio may stand so far beside its position. A line of sight that grazes a corner therefore proves nothing."""

BEHIND_M: Final = 0.55
"""The set reaches so far into the shadow of a corner, and through a wall."""

WORST_M: Final = 5.0
"""No set counts as wider, and this is what it counts if nobody ranges the person."""


class Ambiguity:
    """For p positions of radios and h positions of the person. All are metres in the map frame.

    Args:
        radios: (p, 2).
        person: (h, 2), equally likely.
        possible: (s, 2), samples of the present set. The set gets no new pieces, so a mirror image counts only if the
            set reaches as far already.
        links: between a radio and the person.
    """

    def __init__(self, radios: Floats, person: Floats, possible: Floats, links: LinkModel) -> None:
        self._radios = radios
        arms = person - radios[:, None]
        self.sees: Bools = np.all(
            [_look(links, radios[:, None], arms, side * ASIDE_M, 0.0) for side in (-1, 1)], axis=0
        )
        """(p, h): whether each radio surely ranges the person."""
        self.ranges_m: Floats = np.maximum(np.linalg.norm(arms, axis=2), 1e-6)
        """(p, h)."""
        ranges_m = self.ranges_m[..., None, None]
        turns_rad = np.clip(ARCS_M / ranges_m, -np.pi, np.pi)
        angles_rad = np.arctan2(arms[..., 1], arms[..., 0])[..., None, None] + turns_rad
        spokes = ranges_m[..., None] * np.stack([np.cos(angles_rad), np.sin(angles_rad)], axis=-1)
        self._rings = radios[:, None, None, None] + spokes
        """(p, h, 2, a, 2): the ring around each radio through each position of the person."""
        self._chords_m = 2.0 * ranges_m * np.abs(np.sin(0.5 * turns_rad))
        self._in_sight = np.zeros(turns_rad.shape, dtype=np.bool_)
        eyes = radios[np.nonzero(self.sees)[0], None, None]
        shorter = (spokes * np.maximum(1.0 - BEHIND_M / ranges_m[..., None], 0.0))[self.sees]
        for side, arms in ((-1, spokes[self.sees]), (0, shorter), (1, spokes[self.sees])):
            self._in_sight[self.sees] |= _look(links, eyes, arms, side * ASIDE_M, side * BEHIND_M)
        reach_m = np.linalg.norm(possible - person[:, None], axis=2).max(axis=1)
        self._is_reached = self._chords_m < reach_m[:, None, None] + SAME_RANGE_M

    def with_each(self, rows: Ints, others: Sequence[int]) -> Floats:
        """The mean reach of the set, (r,), metres, with a radio at each of r rows, and radios at all other rows."""
        reach_m = np.minimum(self._along_m(rows, others), WORST_M)
        if others:
            reach_m = np.minimum(reach_m, self._along_m(np.array(others), others).min(axis=0))
        return np.asarray(reach_m.mean(axis=1))

    def of(self, rows: Sequence[int]) -> float:
        """The mean reach of the set with radios at all of some rows."""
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
        kept = np.logical_and.accumulate(kept, axis=3) | (kept & self._is_reached[rows])
        return np.where(self.sees[rows], (self._chords_m[rows] * kept).max(axis=(2, 3)), WORST_M)


def _look(links: LinkModel, eyes: Floats, arms: Floats, eye_m: float, end_m: float) -> Bools:
    """Whether each arm (..., 2) from an eye is a link, if its eye and its end are moved so far to the left."""
    left = arms[..., ::-1] * (-1.0, 1.0) / np.maximum(np.linalg.norm(arms, axis=-1, keepdims=True), 1e-6)
    starts = eyes + eye_m * left
    ends = eyes + arms + end_m * left
    return np.reshape(links.direct(starts.reshape(-1, 2), ends.reshape(-1, 2)), arms.shape[:-1])
