"""Derives the headings of persons from their steps. A person's body shadows the radio worn on the chest."""

from __future__ import annotations

import math
from collections.abc import Iterable, Mapping
from typing import Final, TypeAlias

import numpy as np

from planning.arrays import Floats

Headings: TypeAlias = Mapping[tuple[float, float], float]
"""The exact position of a person, metres → their heading there, radians counter-clockwise from the x axis."""

LEAST_STEP_M: Final = 0.1
"""Least length of a step that changes a person's heading."""

BODY_DB: Final = 12.0
"""The loss of a link that leaves through a person's back. The value is chosen, and not measured."""


class Facing:
    """Tracks the headings of the named persons. A person faces along their last step, and at first has no heading."""

    def __init__(self, persons: Iterable[str]) -> None:
        self._persons = tuple(persons)
        self._steps: dict[str, tuple[float, float, float]] = {}
        """Where each person's last step ended, and its direction."""

    def note(self, places: Mapping[str, tuple[float, float]]) -> Headings:
        """Take the present positions of some bodies, and return the persons' headings; NaN before the first step."""
        headings = {}
        for name in (name for name in self._persons if name in places):
            x, y = places[name]
            u, v, _ = self._steps.setdefault(name, (x, y, math.nan))
            if math.hypot(x - u, y - v) > LEAST_STEP_M:
                self._steps[name] = x, y, math.atan2(y - v, x - u)
            headings[x, y] = self._steps[name][2]
        return headings


def headings_along(walk: Floats) -> Floats:
    """The heading at each position of a walk (t, 2), metres: (t,) radians; NaN before the first step."""
    facing = Facing(["walker"])
    return np.array([facing.note({"walker": (x, y)})[x, y] for x, y in walk.tolist()])


def body_losses_db(headings: Headings, p: Floats, q: Floats) -> Floats:
    """Return the loss in the body of a person at ``p[i]`` on the link to ``q[i]``, each (n, 2) metres: (n,) dB.

    The loss begins 90° off the heading, and has its full value from 135°. It is 0 where ``p[i]`` has no heading.
    """
    off_rad = np.arctan2(*(q - p).T[::-1]) - [headings.get((x, y), math.nan) for x, y in p.tolist()]
    losses_db: Floats = BODY_DB * np.clip(np.arccos(np.cos(np.nan_to_num(off_rad))) / (0.25 * np.pi) - 2.0, 0.0, 1.0)
    return losses_db
