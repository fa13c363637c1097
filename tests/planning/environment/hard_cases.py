"""Positions on and near walls, at which geometry fails most easily."""

from __future__ import annotations

import numpy as np

from planning.arrays import Floats
from planning.environment import Environment
from tests.planning.polygons import free_points, wall_points


def hard_places(environment: Environment, count: int, rng: np.random.Generator) -> Floats:
    """Free places, places on walls and vertices and about a tolerance off, and some in line with two vertices."""
    on_walls = wall_points(environment, count, rng)
    reach = environment.tolerance_m * rng.choice([0.3, 1.0, 3.0, 10.0], (count, 1))
    one, other = environment.vertices[rng.integers(0, len(environment.vertices), (2, count))]
    in_line = one + rng.uniform(-0.5, 1.5, (count, 1)) * (other - one)
    beside = on_walls + rng.normal(size=(count, 2)) * reach
    return np.concatenate([free_points(environment, count, rng), on_walls, beside, in_line])
