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


def test_a_person_who_has_stopped_on_their_way_back_from_the_limit_may_go_on_back():
    way = WayCome(GeodesicMap(Environment([(0, 0), (30, 0), (30, 3), (0, 3)])), 1.3)
    for x_m in (*range(1, 21), *range(19, 15, -1)):
        way.forward((float(x_m), 1.5))
    way.left_limit = (20.0, 1.5)
    assert [way.leads_back((16.0, 1.5), [(x_m, 1.5)]) for x_m in (1.0, 29.0)] == [True, False]


def test_a_person_who_went_back_needs_a_new_path_also_after_advice_that_they_could_not_follow():
    way = WayCome(GeodesicMap(Environment([(0, 0), (30, 0), (30, 3), (0, 3)])), 1.3)
    assert not any(way.forward((float(x_m), 1.5)) for x_m in range(1, 21))
    way.back((20.5, 1.5), None, lambda _: False)
    assert way.towards((17.0, 1.5), (17.0, 9.0)).target is None
    assert way.forward((17.0, 1.5)) and not way.forward((17.0, 1.5))


def test_the_way_back_does_not_have_to_repeat_a_side_trip():
    way = WayCome(GeodesicMap(Environment([(0, 0), (30, 0), (30, 8), (0, 8)])), 1.3)
    along_hall = [(float(x_m), 1.0) for x_m in range(1, 19)]
    side_trip = [(19.0, 2.5), (20.0, 4.0), (20.0, 3.0), (20.0, 2.0)]
    for position in (*along_hall, *side_trip):
        way.forward(position)
    assert [way.leads_back((20.0, 1.0), [(x_m, 1.0)]) for x_m in (1.0, 29.0)] == [True, False]
