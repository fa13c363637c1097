"""The map as a message: what it leaves out does not show."""

from __future__ import annotations

import numpy as np
import pytest
import shapely

import maps
from agents.reporting import map_report
from agents.reporting.map_report import SIMPLER_M, describe_map, rebuild
from planning.environment import Environment
from protocol.messages import Envelope, MapReport, decode, encode
from tests.tower import UPPER_FLIGHT, at, tower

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


def test_a_building_can_be_rebuilt_from_its_message() -> None:
    whole = tower()
    said = decode(
        encode(Envelope(sender="base", incarnation=0, sequence=0, sent_at_s=0.0, body=describe_map(whole)))
    ).body
    assert rebuild(said.building) == whole.building
    assert said.building.flights[1].path[0] == at(7.5, 3, UPPER_FLIGHT)
    assert [one.layer for one in said.layers] == [1, 2, 3, 4]
    for drawn, layer in zip((said, *said.layers), whole.layers, strict=True):
        assert shapely.hausdorff_distance(floor(drawn).boundary, layer.polygon.boundary) <= 2 * SIMPLER_M
    assert {room.name: whole.building.layer_of(room.outline[0]) for room in said.rooms} == {
        "Lobby": 0,
        "Store": 1,
        "Lab": 2,
    }


def test_a_single_floor_is_no_building() -> None:
    said = describe_map(Environment(ROOM))
    assert (said.building, said.layers) == (None, ())
