"""ROS 2 gets a grid and markers for each storey, in the frame that the storeys share."""

from __future__ import annotations

from unittest.mock import patch

import pytest

from agents.ros2 import ros2_driver
from agents.ros2.map_grid import FREE, WALL, map_grid
from agents.ros2.messages import message
from agents.ros2.mission_markers import MissionMarkers
from protocol.messages import Envelope, MapArea, State
from tests.agents.ros2.stand_ins import Domain
from tests.small_building import HOUSE, house_floor


def cell_at(grid, x, y):
    origin = grid.info.origin.position
    cell_m = grid.info.resolution
    return grid.data[int((y - origin.y) / cell_m) * grid.info.width + int((x - origin.x) / cell_m)]


def test_a_grid_has_one_storey_with_its_own_corrections() -> None:
    closed = MapArea(kind="closed", outline=((1010.0, 1.0), (1011.0, 1.0), (1011.0, 2.0), (1010.0, 2.0)))
    ground, first = (map_grid(house_floor(), "map", [closed], storey) for storey in (0, 1))
    assert [grid.info.height * grid.info.resolution for grid in (ground, first)] == pytest.approx([8, 10], abs=0.3)
    assert first.info.origin.position.x == pytest.approx(0.0, abs=0.2)
    assert (cell_at(ground, 1.5, 1.5), cell_at(first, 1.5, 1.5), cell_at(first, 1.5, 9.0)) == (FREE, WALL, FREE)


@pytest.mark.parametrize(("storey", "shown"), [(0, [(1.0, 1.0), (8.0, 4.0)]), (1, [(8.0, 4.0), (2.0, 3.0)])])
def test_markers_show_a_storey_and_its_flights(storey, shown) -> None:
    markers = MissionMarkers("map", 0.2, HOUSE, storey)
    for name, position in {"base": (1.0, 1.0), "robot1": (2026.0, 4.0), "robot2": (1011.0, 3.0)}.items():
        state = State(position=position, velocity=(0.0, 0.0), mode="arrived")
        markers.hear(Envelope(sender=name, incarnation=0, sequence=0, sent_at_s=0.0, body=state), 0.0)
    team = next(marker for marker in markers.draw(0.0).markers if marker.ns == "team")
    assert [(point.x, point.y) for point in team.points] == shown


def test_the_driver_latches_the_storey_and_reads_the_pressure() -> None:
    domain = Domain()
    with patch.object(ros2_driver, "open_node", lambda *_: domain):
        driver = ros2_driver.Ros2Driver("robot1", pressure="air", zenoh_router="tcp/127.0.0.1:7447")
    try:
        driver.set_storey("ground", "first")
        late = domain.subscription("/robot1/storey", "std_msgs/String", latched=True)
        assert late.take().data == "stairs from ground to first"
        driver.set_storey("first", "")
        assert late.take().data == "first"
        reading = message("sensor_msgs/FluidPressure", fluid_pressure=100812.5)
        domain.publisher("/robot1/air", "sensor_msgs/FluidPressure").write(reading)
        assert (driver.air_pressure(), driver.air_pressure()) == (100812.5, None)
    finally:
        driver.close()
