"""A person at the team's limit turns back along the corridor, and not into a room that lies beside it."""

from agents.simulated.person.way_come import WayCome
from planning.environment import Environment
from planning.paths.geodesic import GeodesicMap


def test_a_room_behind_a_hairpin_door_is_not_the_way_back():
    way = WayCome(GeodesicMap(Environment([(0, 0), (9, 0), (9, 3), (1, 3), (1, 3.2), (9, 3.2), (9, 5), (0, 5)])), 1.3)
    for x_m in range(8, 0, -1):
        way.forward((float(x_m), 3.4))
    assert way.leads_back((0.9, 3.4), [(8.0, 4.0)])
    assert not way.leads_back((0.9, 3.4), [(0.9, 2.9), (8.0, 2.0)])
