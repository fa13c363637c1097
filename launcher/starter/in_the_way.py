"""Where a base station would be in the way."""

from __future__ import annotations

from typing import TYPE_CHECKING, Final

import numpy as np
import shapely

if TYPE_CHECKING:
    from planning.arrays import Bools, Floats
    from planning.environment import Environment

SWING_M: Final = 1.0
"""A door sweeps the floor within this distance of its posts. Any corner that juts out may be such a post."""


def are_in_swing(floor: Environment, positions: Floats) -> Bools:
    """Which of some positions (n, 2), metres, a door may sweep over: (n,) bool."""
    return np.asarray(shapely.dwithin(shapely.MultiPoint(floor.reflex_vertices), shapely.points(positions), SWING_M))
