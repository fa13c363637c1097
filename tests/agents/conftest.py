"""A small mission on a small map, and roads that are straight lines."""

from __future__ import annotations

import numpy as np
import pytest
from numpy.typing import ArrayLike, NDArray

from agents.mission import Mission
from planning.environment import Environment
from tests import missions
from tests.agents.peer.scripted_sensors import answers as answers


class StraightRoutes:
    """Geodesics of a square of 100 m without walls in it."""

    def path(self, p: ArrayLike, q: ArrayLike) -> NDArray[np.float64]:
        places = np.array([p, q], dtype=np.float64)
        if np.abs(places).max() > 50.0:
            raise ValueError("not in free space")
        return places


@pytest.fixture
def routes() -> StraightRoutes:
    return StraightRoutes()


@pytest.fixture
def corner() -> Environment:
    """An L: the square of 10 m without its upper right quarter. The corner is at (5, 5)."""
    return Environment([(0, 0), (10, 0), (10, 5), (5, 5), (5, 10), (0, 10)], name="corner")


@pytest.fixture
def mission() -> Mission:
    return make_mission()


def make_mission() -> Mission:
    return missions.make_mission(
        (1.0, 1.0),
        (2.0, 1.0),
        [(1.0, 2.0), (1.0, 3.0)],
        map_path="corner.json",
        agent_speed_m_s=0.5,
        duration_s=30.0,
        seed=1,
        epoch_unix_s=1.7e9,
    )
