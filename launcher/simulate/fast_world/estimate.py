"""Models the leader's estimate of the person's position, because the real tracker is too slow for the fast world.

Each range moves the estimate onto the circle of that range around the radio. So a single radio corrects only the
distance, and the error across that direction stays until a second radio or a wall corrects it. While nobody ranges the
person, the estimate does not depend on the person's true position. The estimate is then the middle of the places where
the person may hide, by the leader's search map. The whole simulation does the same.
"""

from __future__ import annotations

import math
from collections.abc import Sequence
from typing import Final

import numpy as np

from agents.belief.tracking.constants import SEARCH
from agents.belief.tracking.search_map import SearchMap
from agents.policies.roadmap import Roadmap
from planning.arrays import Floats
from planning.environment.certain_sight import pulled_inside
from protocol.messages import Point

HALVINGS: Final = 4
"""Greatest number of times that the estimate's error is halved. If a radio sees the person, an estimate out of that
radio's sight is impossible. So the error is halved until the radio sees the estimate."""

SEARCH_PERIOD_S: Final = 1.0
"""Time between two updates of the search map."""


class ModelledEstimate:
    """The estimate of one mission. Positions are metres in the map frame.

    Args:
        roadmap: the team's roadmap.
        chance: the generator that draws the errors of the ranges.

    Attributes:
        position: the estimate. Before the first range, it is at the base station, or where the person may hide.
        ranged_s: the mission time of the last range; -inf before the first.
        ranged_at: the estimate at that time.
    """

    def __init__(self, roadmap: Roadmap, chance: np.random.Generator) -> None:
        self.position = roadmap.team.base_position
        self.ranged_s = -math.inf
        self.ranged_at = self.position

        self._roadmap = roadmap
        self._sight = roadmap.links.sight
        self._chance = chance
        ranging = roadmap.briefing.ranging
        self._errors_m = -0.5 * ranging.bound_m, 0.5 * (ranging.bound_m + ranging.longer_m)
        self._searched: SearchMap | None = None
        self._looked_s = -math.inf

    def measure(self, radios: Sequence[Sequence[float]], is_in_sight: bool, person: Point, now_s: float) -> None:
        """Take one range from each of some radios (n, 2), n ≥ 1.

        ``is_in_sight`` says whether the first radio sees the person.
        """
        x, y = person if now_s == 0.0 and is_in_sight else self.position  # a mission begins with a known position
        errors_m = self._chance.uniform(*self._errors_m, len(radios)).tolist()
        for (radio_x, radio_y), error_m in zip(radios, errors_m, strict=True):
            range_m = max(math.hypot(person[0] - radio_x, person[1] - radio_y) + error_m, 0.0)
            stretch = range_m / max(math.hypot(x - radio_x, y - radio_y), 1e-9)
            x, y = radio_x + stretch * (x - radio_x), radio_y + stretch * (y - radio_y)

        radio = radios[0][0], radios[0][1]
        for _ in range(HALVINGS if is_in_sight else 0):
            if self._roadmap.world.free.sees(radio, (x, y)):
                break
            x, y = 0.5 * (x + person[0]), 0.5 * (y + person[1])

        self._move_to((x, y))
        self.ranged_s = now_s
        self.ranged_at = self.position
        self._searched = None

    def miss(self, radios: Sequence[Sequence[float]], now_s: float) -> None:
        """Note that none of the radios (n, 2) gets a range."""
        if now_s < max(self.ranged_s + SEARCH.silent_s, self._looked_s + SEARCH_PERIOD_S):
            return

        maps = self._roadmap.search_maps
        if self._searched is None:
            paths = self._roadmap.destinations.geodesics
            was_at = [] if self.ranged_s == -math.inf else [paths.nearest(self.position)]
            self._searched = maps.begin(np.reshape(was_at, (-1, 2)), max(self.ranged_s, 0.0))
        self._searched = maps.look(self._searched, np.array(radios).reshape(-1, 2), now_s)
        self._looked_s = now_s

        if len(hiding := maps.hiding_places(self._searched, None, now_s)):
            xs, ys = hiding.T
            east_m = xs - 0.5 * (xs.min() + xs.max())
            north_m = ys - 0.5 * (ys.min() + ys.max())
            self._move_to(hiding[(east_m**2 + north_m**2).argmin()])

    def _move_to(self, position: Point | Floats) -> None:
        ((x, y),) = pulled_inside(self._sight, position).tolist()
        self.position = x, y
