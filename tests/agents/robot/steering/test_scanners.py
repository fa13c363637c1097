"""One robot on its way to a post round a corner meets what the map lacks, or its body fails it."""

import numpy as np
import pytest
import shapely

from agents.simulated.bodies.differential import DifferentialDriver
from planning.environment import Environment
from planning.local_grid.door_openings import find_doorway
from tests.agents.mapping.mapped_team import WHEELS, MappedTeam, box
from tests.further import further
from tests.launcher.describe.starter.floors import floor_of, rooms

CORNER = Environment([(0, 0), (10, 0), (10, 12), (7, 12), (7, 3), (0, 3)])


def on_the_way(*things, robots=((2.0, 2.0),)):
    return MappedTeam(CORNER, (0.5, 1.5), (8.5, 10.0), robots, *things, **WHEELS)


@pytest.mark.long
@pytest.mark.parametrize("takes_paths", [False, *further(True)])
@pytest.mark.parametrize("appears_s", [(0.0,), (1.35, 1.5, 1.6)], ids=["a thing", "a stranger"])
def test_a_robot_goes_round_what_only_its_own_scanner_knows(monkeypatch, takes_paths, appears_s):
    monkeypatch.setattr("agents.mapping.map_maker.MapMaker.observe", lambda *_: None)
    if takes_paths:
        monkeypatch.setattr(DifferentialDriver, "wheel_limits", None)
    is_in_time = []
    for from_s in appears_s:
        thing = box(5.0, 1.4, 5.4, 2.6, from_s=from_s, stops_sight=False)
        team = on_the_way(thing).until(10.0)
        track = shapely.LineString(team.trace.trails[2].positions)
        assert not team.trace.corrections and track.distance(shapely.Polygon(thing.outline)) > 0.17 + 0.03
        assert track.bounds[2] > 5.4 and not team.figures.failures
        is_in_time.append(team.figures.chain_made_s is not None)
    # A side of the stranger that comes into view only from close by may stop the robot once more.
    assert 2 * sum(is_in_time) > len(is_in_time)


@pytest.mark.long
@pytest.mark.parametrize("fault", ["scanner", "wheels"])
def test_a_teammate_takes_over_from_a_robot_that_is_stuck(monkeypatch, fault):
    team = on_the_way(robots=((3.0, 2.0), (1.0, 0.6))).until(1.0)
    peer = team.peers["robot1"]
    if fault == "wheels":
        peer.set_pace(0.0)
    else:
        monkeypatch.setattr(peer._body, "scan", lambda: None)
    place = team.until(2.5).peers["robot1"].place
    assert team.until(14.0).logged("stuck")[0] < 5.5
    assert peer.place == pytest.approx(place, abs=1e-6) and team.peers["robot2"].place[0] > 6.5


def walls_of(shape):
    walls = floor_of(shape).walls.reshape(-1, 4)
    return np.column_stack([walls, np.zeros(len(walls))])


def test_a_door_and_a_long_passage_are_found_and_a_pillar_is_not():
    door = find_doorway(walls_of(rooms(0.9)), (2.2, 1.5), 0.75, 1.07)
    assert (*door.middle, door.width_m, abs(door.across[0])) == pytest.approx((2.45, 2.2, 0.9, 1.0))
    assert find_doorway(walls_of(rooms(1.2)), (2.2, 1.5), 0.75, 1.07) is None
    passage = find_doorway(walls_of(shapely.box(0, 0, 20, 1)), (10.0, 0.45), 0.75, 1.07)
    assert (*passage.middle, passage.width_m) == pytest.approx((10.0, 0.5, 1.0))
    hall = shapely.box(0, 0, 9, 9) - shapely.box(4, 4, 4.9, 4.9)
    assert find_doorway(walls_of(hall), (4.45, 3.6), 0.75, 1.07) is None
