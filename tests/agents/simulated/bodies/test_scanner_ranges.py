"""A simulated scanner sees over the ends of a flight. The review agrees, and the map takes no offence."""

import math
from collections import Counter

import numpy as np
import pytest

from agents.simulated.bodies.scanner import RAYS, SimulatedScanner
from agents.simulated.bodies.scanner_ranges import find_ranges
from launcher.review.judging.safety.scanner_view import ScannerView
from planning.plane import step_m
from tests.agents.mapping.mapped_team import MappedTeam, walks
from tests.further import FURTHER
from tests.small_building import HOUSE, house_floor
from tests.tower import tower

FLOOR = house_floor()


def hits_on(floor, origin, body):
    """How many rays end on a body of 0.2 m."""
    bare, with_it = (find_ranges(origin, 0.0, floor.walls, discs, floor.building) for discs in ((), [(*body, 0.2)]))
    return np.count_nonzero(with_it < bare)


@pytest.mark.parametrize(
    ("origin", "body", "is_seen"),
    [
        (((8.15, 5.9), 2), ((8.9, 6.5), 1), True),
        (((8.0, 5.0), 2), ((8.0, 8.5), 1), True),
        (((8.0, 2.5), 2), ((8.0, 3.5), 2), True),
        (((8.0, 0.5), 0), ((8.0, 3.5), 2), False),
        (((8.0, 5.0), 2), ((9.5, 6.3), 1), False),
        (((8.0, 5.9), 2), ((8.0, 7.0), 0), False),
        (((8.0, 1.0), 0), ((8.0, 7.0), 1), False),
    ],
    ids=[
        "beside the last step",
        "far on the landing",
        "on the steps",
        "above the first steps",
        "behind the rail",
        "below",
        "a storey above",
    ],
)
def test_a_body_beyond_a_gate_is_scanned_and_in_view_alike(origin, body, is_seen):
    origin = HOUSE.place(*origin)
    body = HOUSE.place(*body)
    assert bool(hits_on(FLOOR, origin, body)) == is_seen
    assert ScannerView(lambda _: FLOOR.walls, (), HOUSE).shows(origin, body, 0.2, 0.0) == is_seen


@pytest.mark.parametrize("floor", [FLOOR, tower()], ids=["straight", "turning"])
def test_whoever_the_review_finds_in_view_across_a_gate_is_hit_by_rays(floor):
    building = floor.building
    chance = np.random.default_rng(0)
    seen = Counter()
    view = ScannerView(lambda _: floor.walls, (), building)
    room = floor.inflated(0.2)
    for gate in building.gates * 150:
        ends = [gate.at(gate.storey, *chance.uniform((-2.0, -2.0), (0.0, 2.0)))]
        ends.append(gate.at(gate.flight, *chance.uniform((0.0, -0.3), (2.5, 0.3))))
        origin, body = ends[:: chance.choice((1, -1))]
        if room.contains(ends).all() and step_m(origin, body) > 0.4:
            seen[shows := view.shows(origin, body, 0.2, 0.0)] += 1
            assert not shows or hits_on(floor, origin, body) >= 2
    assert min(seen[True], seen[False]) > 20


def test_a_ray_goes_on_to_the_true_wall_beyond_a_gate():
    assert find_ranges(HOUSE.place((8.0, 5.5), 2), 0.0, FLOOR.walls, (), HOUSE)[RAYS // 4] == pytest.approx(4.5)


def test_a_sweep_across_a_gate_lies_in_one_layer():
    scanner = SimulatedScanner(FLOOR, "seed")
    places = [HOUSE.place((8.0, 5.95), 2)] * 2 + [HOUSE.place((8.0, 6.05), 1)]
    *_, scan = (scanner.scan(place, lambda at=place: at, 0.1 * step) for step, place in enumerate(places))
    assert math.dist(scan.origin, places[-1]) < 0.1 and np.ptp(scan.origins, axis=0).max() < 0.11


@pytest.mark.parametrize("until_s", [3.0, pytest.param(25.0, marks=FURTHER)])
def test_a_robot_that_looks_along_the_stairs_and_takes_them_finds_no_fault_in_the_map(until_s):
    upstairs = walks(HOUSE.place((2.0, 8.0), 1), after_s=0.0)
    starts = [(8.0, 0.6), (7.0, 0.9)]
    team = MappedTeam(FLOOR, (6.0, 0.5), (8.0, 1.5), starts, climb_m_s=0.7, behaviour=upstairs).until(until_s)
    assert not team.trace.corrections
    assert until_s < 25.0 or any(HOUSE.layer_of(team.peers[one].place) == 1 for one in ("robot1", "robot2"))
