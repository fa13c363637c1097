"""The map of a team that has no plan: a patch of floor where it starts, in the middle of unexplored space."""

from __future__ import annotations

from collections.abc import Sequence
from typing import TYPE_CHECKING, Final

if TYPE_CHECKING:
    from planning.environment import Environment

import shapely

NO_PLAN: Final = "no plan"
"""The name of such a map."""

FARTHEST_M: Final = 500.0
"""How far the unexplored space reaches from the first position, along each axis."""


def start_floor(positions: Sequence[tuple[float, float]], clear_m: float) -> Environment:
    """The convex floor that is taken to be free within ``clear_m`` of some positions (metres, map frame)."""
    from planning.environment import Environment  # it imports numba, and a router's recorder imports this module

    around = shapely.buffer(shapely.convex_hull(shapely.multipoints(positions)), 1.1 * clear_m, quad_segs=2)
    x, y = positions[0]
    corners = [(x + u * FARTHEST_M, y + v * FARTHEST_M) for u, v in ((-1, -1), (1, -1), (1, 1), (-1, 1))]
    return Environment(shapely.get_coordinates(around), name=NO_PLAN, unwalled=Environment(corners, name=NO_PLAN))


def has_plan(environment: Environment) -> bool:
    """Whether a map is a plan of a building, as opposed to a :func:`start_floor`."""
    return environment.name != NO_PLAN or environment.unwalled is None
