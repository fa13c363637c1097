"""The map as a message: what it leaves out does not show."""

from __future__ import annotations

import numpy as np
import pytest
import shapely

import maps
from agents.situation import map_report
from agents.situation.map_report import SIMPLER_M, describe_map
from planning.environment import Environment
from protocol.messages import MapReport

ROOM = [(0, 0), (10, 0), (10, 6), (0, 6)]


def floor(said: MapReport) -> shapely.Polygon:
    return shapely.Polygon(said.outer, said.holes)


@pytest.mark.parametrize("name", ["office", "cityblocks", "maze"])
def test_the_floor_is_the_same_to_a_few_centimetres(name: str) -> None:
    environment = Environment.load(maps.path(name))
    said = describe_map(environment)
    assert said.name == environment.name
    assert shapely.hausdorff_distance(floor(said).boundary, environment.polygon.boundary) <= 2 * SIMPLER_M


def test_unexplored_space_is_what_the_unwalled_map_has_besides() -> None:
    free = [(0, 0), (7, 0), (7, 6), (0, 6)]
    said = describe_map(Environment(free, unwalled=Environment(ROOM)))
    (unexplored,) = said.unexplored
    assert shapely.Polygon(unexplored).equals(shapely.box(7, 0, 10, 6))


def test_known_floor_is_a_hole_in_the_unexplored_space_around_it() -> None:
    said = describe_map(Environment([(2, 2), (4, 2), (4, 4), (2, 4)], unwalled=Environment(ROOM)))
    assert shapely.Polygon(said.unexplored[0], said.unexplored_holes).area == pytest.approx(56.0)


def test_a_wall_with_very_many_corners_becomes_short_enough(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(map_report, "MOST_CORNERS", 60)
    angles = np.linspace(0.0, 2.0 * np.pi, 2000, endpoint=False)
    said = describe_map(Environment(np.column_stack([20.0 * np.cos(angles), 20.0 * np.sin(angles)])))
    assert 20 < len(said.outer) <= 60
    assert floor(said).area == pytest.approx(np.pi * 400.0, rel=0.02)
