"""Draws the positions among which a simulated person chooses a goal."""

from __future__ import annotations

import numpy as np

from planning.arrays import Floats
from planning.environment import Environment


def draw_places(free: Environment, chance: np.random.Generator, number: int) -> Floats:
    """Draw ``number`` positions evenly over a map or a building's storeys, and return the free ones (n, 2), metres."""
    if free.building is None:
        places = chance.uniform(free.bounds[:2], free.bounds[2:], (number, 2))
        return places[free.contains(places)]
    boxes = np.array([one.bounds for one in free.layers if not free.space.are_on_stairs(one.outer[0])])
    drawn = boxes[chance.integers(len(boxes), size=number)]
    places = chance.uniform(drawn[:, :2], drawn[:, 2:])
    return np.asarray(places[free.contains(places) & (free.space.settle_all(places) == places).all(axis=1)])
