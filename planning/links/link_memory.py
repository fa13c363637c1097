"""A cache of the direct links among fixed placements and a few changing points."""

from __future__ import annotations

from collections.abc import Callable
from functools import lru_cache
from typing import Final, NamedTuple

import numpy as np

from planning.arrays import Bools, Floats, Int16s
from planning.environment import Environment
from planning.links.link_model import LinkModel
from planning.method_cache import cache_method

KEPT_POINTS: Final = 2048
"""Number of points whose links to all placements are cached."""

KEPT_MODELS: Final = 4
"""Number of link models whose links are cached."""


class _Walls(NamedTuple):
    """The walls that were counted on one map: among the placements (N, N), and from a point to them (1, N)."""

    among: Int16s
    row: Callable[[float, float], Int16s]


class LinkMemory:
    """Remembers the links of the latest models. Positions are metres in the map frame.

    The model changes whenever the team learns about its radio. The walls on each link stay the same, and take longest
    to count, so they are remembered too.

    Args:
        placements: (N, 2) float.
    """

    def __init__(self, placements: Floats) -> None:
        self._placements = placements
        self._walls = cache_method(self._begin_count, 1)
        self._rows = cache_method(self._begin_rows, KEPT_MODELS)
        self.among = cache_method(self._link_placements, KEPT_MODELS)
        """The direct links (N, N) among the placements under a model. Do not modify them."""

    def reaching(self, links: LinkModel, points: Floats) -> Bools:
        """Return the direct links from m points (m, 2) to the placements: (m, N) bool."""
        row = self._rows(links)
        return np.array([row(x, y) for x, y in points.tolist()], np.bool_).reshape(len(points), len(self._placements))

    def matrix(self, links: LinkModel, points: Floats) -> Bools:
        """Return the direct links among m points (m, 2), followed by the N placements: (m + N, m + N) bool."""
        rows = self.reaching(links, points)
        return np.block([[links.matrix(points), rows], [rows.T, self.among(links)]])

    def _begin_count(self, _: Environment) -> _Walls:
        count = len(self._placements)
        row = lru_cache(KEPT_POINTS)(lambda _x, _y: np.zeros((1, count), np.int16))
        return _Walls(np.zeros((count, count), np.int16), row)

    def _begin_rows(self, links: LinkModel) -> Callable[[float, float], Bools]:
        placements = self._placements
        walls = self._walls(links.sight)
        return lru_cache(KEPT_POINTS)(lambda x, y: links.between_counting([(x, y)], placements, walls.row(x, y))[0])

    def _link_placements(self, links: LinkModel) -> Bools:
        return links.matrix(self._placements, self._walls(links.sight).among)
