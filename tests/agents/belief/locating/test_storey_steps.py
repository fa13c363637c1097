"""The feasible set holds a person who takes stairs and lifts, whatever ceilings the ranges pass."""

import numpy as np
import pytest
import shapely

from agents.belief.locating.sighted_set import AgentSight
from agents.core.briefing import Ranging
from agents.slant import horizontal
from planning.paths.geodesic import GeodesicMap
from planning.paths.polyline import length, walk
from planning.plane import all_beside
from tests.further import further
from tests.planning.buildings.houses import draw, house

STEP_M = 0.45
BOUND_M = 0.2


def follow(ranging, seed, *, lift):
    """The true position and the set at each step of a walk from the ground up to the second storey."""
    floor = house(seed, lift=lift)
    chance = np.random.default_rng(seed)
    building = floor.building
    room = floor.inflated(0.15)
    held = AgentSight(floor, room, ranging=ranging, speed_m_s=1.3).begin()
    path = GeodesicMap(floor.inflated(0.2)).path((11.5, 1.0), building.place((4.5, 5.0), 2))
    places = walk(path, np.arange(0.0, length(path), STEP_M))
    standing = [*draw(room, 3, seed), *(gate.at(gate.storey, -1.2) for gate in building.gates[::2])]
    for number, (x, y) in enumerate(places.tolist()):
        held.predict(STEP_M)
        for u, v in [*standing, places[max(number - 4, 0)]]:
            is_seen = floor.sees((float(u), float(v)), (x, y))
            if is_seen or not ranging.needs_sight:
                error_m = chance.uniform(-BOUND_M, BOUND_M) + (0.0 if is_seen else chance.uniform(0.0, 3.0))
                held.measure((u, v), max(building.distance_m((u, v), (x, y)) + error_m, 0.0), BOUND_M)
        yield (x, y), held


@pytest.mark.long
@pytest.mark.parametrize("lift", [False, True])
@pytest.mark.parametrize("ranging", [Ranging(bound_m=BOUND_M), Ranging(bound_m=BOUND_M, needs_sight=True)])
@pytest.mark.parametrize("seed", [0, *further(1)])
def test_the_set_always_holds_the_person_and_stays_small(ranging, seed, lift):
    areas_m2 = []
    for position, held in follow(ranging, seed, lift=lift):
        assert shapely.dwithin(held.region, shapely.Point(position), 1e-6), position
        assert held.held.restarts == 0
        areas_m2.append(held.region.area)
    assert np.median(areas_m2) < 12.0


def test_a_set_grows_up_a_flight_and_not_through_a_ceiling():
    floor = house()
    building = floor.building
    held = AgentSight(floor, floor.inflated(0.15), speed_m_s=1.3).begin()
    held.measure((13.0, 2.0), 0.1, 0.1)

    def layers():
        return {*building.layers_of(shapely.get_coordinates(held.region)).tolist()}

    assert layers() == {0}
    held.predict(5.0)
    assert layers() == {0, 3}
    held.predict(1.5)
    assert layers() == {0, 3, 1}
    walked = held.region
    held.hurry()
    assert shapely.buffer(held.region, 0.2).covers(walked), "a leap holds all that a walk reaches"


def test_the_first_range_of_a_radio_that_ends_at_walls_holds_whatever_it_sees_across_a_gate():
    floor = house()
    chance = np.random.default_rng(0)
    building = floor.building
    room = floor.inflated(0.15)
    sight = AgentSight(floor, room, ranging=Ranging(bound_m=0.05, needs_sight=True))
    near_gates = [
        gate.at(gate.flight, inside_m, chance.uniform(-0.4, 0.4))
        for gate in building.gates
        for inside_m in (0.02, 0.5, 1.5)
    ]
    places = draw(room, 600)
    pairs = 0
    for near in near_gates:
        seen = places[floor.sees(near, places) & (building.layers_of(places) != building.layer_of(near))]
        bearings = np.arctan2(*(all_beside(seen, near) - near).T)
        for x, y in seen[np.argsort(bearings)[np.linspace(0, len(seen) - 1, min(len(seen), 4), dtype=int)]].tolist():
            for anchor, person in ((near, (x, y)), ((x, y), near)):
                held = sight.begin()
                held.measure(anchor, building.distance_m(anchor, person), 0.05)
                assert shapely.dwithin(held.region, shapely.Point(person), 1e-6), (anchor, person)
                pairs += 1
    assert pairs > 60


@pytest.mark.parametrize(("antenna_m", "tag_m"), [(0.3, 1.7), (0.3, 0.1), (2.0, 0.1), (2.0, 1.7)])
@pytest.mark.parametrize("seed", [0, 1])
def test_a_distance_in_space_keeps_the_person_on_any_storey_or_flight(seed, antenna_m, tag_m):
    floor = house(seed)
    building = floor.building
    room = floor.inflated(0.15)
    sight = AgentSight(floor, room, ranging=Ranging(rise_m=max(antenna_m, 1.7 - antenna_m)), speed_m_s=1.3)
    gate = building.gates[0]
    pairs = [(building.place((4.5, 5.0), one), building.place((4.5, 5.0), 1 - one)) for one in (0, 1)]
    pairs += [(gate.at(gate.storey, -0.5), gate.at(gate.flight, along_m)) for along_m in (0.5, 1.5, 2.5, 3.5)]
    for anchor, position in [*pairs, *(pair[::-1] for pair in pairs)]:
        climb_m = float(np.diff(building.elevations_m([anchor, position]))[0])
        level_m = np.hypot(*(all_beside(position, anchor) - anchor))
        range_m, bound_m, _ = horizontal(np.hypot(level_m, climb_m + tag_m - antenna_m), 0.01, antenna_m, 1.7)
        held = sight.begin()
        held.measure(anchor, range_m, bound_m)
        assert shapely.dwithin(held.region, shapely.Point(position), 1e-6), (anchor, position)
