"""Draws where the robots and the person start, so that training sees more of a floor than the scenario's beginning.

A robot that is cut off gets no goals, and would teach nothing. So the members are placed one after the other, each
uniformly over the area from which it reaches the base station through those that stand already.
"""

from __future__ import annotations

from typing import Final

import numpy as np

from agents.simulated.person.drawing_places import draw_places
from launcher.simulate.fast_world.air import Air
from planning.arrays import Floats
from planning.environment import Environment
from planning.radio.coverage import Coverage

ROUNDS: Final = 32
"""Greatest number of rounds in which positions are drawn for one member."""

DRAWS: Final = 64
"""Number of positions that are drawn in a round."""


def draw_start(
    free: Environment, standing: Floats, air: Air, coverage: Coverage, apart_m: float, chance: np.random.Generator
) -> Floats | None:
    """A position (2,) that is joined to the base station; None if no draw hits one. Metres, map frame.

    Args:
        free: where the member's centre can be.
        standing: (n, 2): the members that have their starts, the base station first.
        air: the true radio.
        coverage: its delivery, with the mission's shadowing.
        apart_m: the least distance from those members.
        chance: draws the positions.
    """
    for _ in range(ROUNDS):
        places = draw_places(free, chance, DRAWS)
        nearest_m = np.linalg.norm(places[:, None] - standing, axis=2).min(axis=1)

        place: Floats
        for place in places[nearest_m >= apart_m]:
            (connections,) = air.connect(np.vstack([standing, place])[None], [coverage], [0.0])
            if connections.has_route[-1] and connections.is_heard[-1]:
                return place
    return None
