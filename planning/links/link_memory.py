"""A cache of the direct links among fixed placements and a few changing points."""

from __future__ import annotations

from functools import lru_cache
from typing import Final

import numpy as np

from planning.arrays import Bools, Floats
from planning.links.link_model import LinkModel

KEPT_POINTS: Final = 2048
"""Number of points whose links to all placements are cached."""


class LinkMemory:
    """Remembers the links of one model. Positions are metres in the map frame.

    Args:
        placements: (N, 2) float.
        links: the model.
    """

    def __init__(self, placements: Floats, links: LinkModel) -> None:
        self._links = links
        self._among = links.matrix(placements)
        self._row = lru_cache(KEPT_POINTS)(lambda x, y: links.between([(x, y)], placements)[0])

    def matrix(self, points: Floats) -> Bools:
        """Return the direct links among m points (m, 2), followed by the N placements: (m + N, m + N) bool."""
        rows = np.array([self._row(x, y) for x, y in points.tolist()])
        return np.block([[self._links.matrix(points), rows], [rows.T, self._among]])
