"""Whole teams on floors with zones. The robots' true tracks are held against the zones' polygons."""

import math

import numpy as np
import pytest
import shapely

from agents.core.plug_ins import PolicyChoice
from agents.leader.drives.travel_time import drive_s
from agents.mission import brief
from agents.peer.planners import roadmap_for
from agents.policies import Posts, Site
from planning.environment import Environment
from planning.footprint import enclosing_radius_m, rectangle
from planning.world.world import World
from planning.world.zone import Zone
from planning.world.zones import Zones
from tests.agents.mapping.mapped_team import WHEELS, MappedTeam, walks
from tests.further import further
from tests.missions import make_mission
from tests.small_building import HOUSE, house_floor

_WALLS = (0, 2.4, 2, 2.6), (3.2, 2.4, 8.5, 2.6), (9.7, 2.4, 12, 2.6), (5.9, 2.5, 6.1, 7)
_FREE = shapely.box(0, 0, 12, 7).difference(shapely.union_all([shapely.box(*wall) for wall in _WALLS]))
ROOMS = Environment(_FREE.exterior.coords, [hole.coords for hole in _FREE.interiors])
"""A corridor, and two rooms with a door each. A thin wall parts the rooms."""

EAST_ROOM = shapely.box(6.0, 2.5, 12, 7)

HALL = Environment([(0, 0), (10, 0), (10, 6), (0, 6)])
ISLAND = shapely.box(3.5, 1.5, 6.0, 4.5)

FOOTPRINT = rectangle(0.508, 0.432)
BODIES = {
    "disc": {"scanner": False},
    "wheels": WHEELS | {"scanner": False},
    "footprint": WHEELS
    | {"footprint": FOOTPRINT, "robot_radius_m": enclosing_radius_m(FOOTPRINT), "pose_error_m": 0.3},
}
"""The last has a scanner, which makes its margin smaller than the error of its pose."""


class Across:
    """A policy that knows nothing of zones."""

    def __init__(self, _site):
        pass

    def plan(self, _situation):
        return Posts({}, {"robot1": (8.5, 3.0), "robot2": (4.0, 3.0)})


def zone(shape, speed_m_s=None):
    return Zone(name="Lab", outline=tuple(shape.exterior.coords[:-1]), speed_m_s=speed_m_s)


def trails_of(team):
    return [trail for trail in team.trace.trails if trail.role == "robot"]


def least_gap_m(team, shape):
    return min(shape.distance(shapely.multipoints(trail.positions)) - trail.radius_m for trail in trails_of(team))


@pytest.mark.long
def test_a_policy_cannot_send_a_robot_into_a_zone_or_through_it():
    policy = PolicyChoice(policy=f"{__name__}:Across")
    robots = (1.0, 3.0), (1.0, 4.5)
    team = MappedTeam(HALL, (0.5, 0.5), (1.5, 0.5), robots, zones=(zone(ISLAND),), policy=policy, **BODIES["wheels"])
    team.until(12.0)

    assert least_gap_m(team, ISLAND) > 0.0 and not team.figures.failures
    assert math.dist(team.peers["robot1"].place, (8.5, 3.0)) < 0.3
    assert math.dist(team.peers["robot2"].place, (3.5, 3.0)) < 0.6


def test_a_policys_site_sees_into_a_zone_and_keeps_goals_at_its_door():
    mission = make_mission((3.5, 0.6), (7.5, 1.2), [(5.5, 1.2)], zones=(zone(EAST_ROOM),))
    site = Site(roadmap_for(brief(mission), World(ROOMS, (3.5, 0.6))))

    assert site.sees((9.6, 1.8), (6.9, 5.5))
    assert not shapely.contains_xy(EAST_ROOM, *site.placements.positions.T).any()
    assert math.dist(site.inside((6.9, 5.5)), (9.1, 2.5)) < 1.5
    assert site.inside((9.1, 3.0)) == pytest.approx((9.1, 2.3), abs=0.05)


@pytest.mark.long
def test_robots_serve_a_person_in_a_zone_through_its_door_and_let_them_out():
    """At the first goal, the nearest position for a robot lies in the other room."""
    person = walks((8.5, 4.0), (6.9, 5.5), (11.0, 1.0))
    robots = (5.5, 1.2), (4.5, 1.2)
    settings = {"behaviour": person, "announces": False, "agent_speed_m_s": 0.8, **BODIES["wheels"]}
    team = MappedTeam(ROOMS, (3.5, 0.6), (7.5, 1.2), robots, zones=(zone(EAST_ROOM),), **settings).until(20.0)

    assert least_gap_m(team, EAST_ROOM) > 0.0 and not team.figures.failures
    assert all(trail.positions[:, 1].max() < 2.5 for trail in trails_of(team))
    assert team.figures.whole_run.chain_connected > 0.9
    assert math.dist(team.peers["agent"].place, (11.0, 1.0)) < 0.2


@pytest.mark.long
@pytest.mark.parametrize("body", ["disc", "footprint", *further("wheels")])
@pytest.mark.parametrize("place", [(6.9, 5.0), *further((9.1, 2.45), (9.1, 2.1))])
def test_a_robot_that_is_pushed_into_a_zone_crawls_out_by_the_door(body, place):
    team = MappedTeam(ROOMS, (5.0, 0.6), (3.5, 1.2), [(6.5, 1.2)], zones=(zone(EAST_ROOM),), **BODIES[body]).until(1.0)
    driver = team.peers["robot1"]._body
    driver._position = driver._place = driver._known = place
    team.until(18.0)

    (trail,) = trails_of(team)
    speeds_m_s = np.hypot(*np.diff(trail.positions, axis=0).T) / np.diff(trail.times_s)
    is_inside = shapely.contains_xy(EAST_ROOM, *trail.positions.T)
    has_braked = trail.times_s > 1.0 + WHEELS["braking_s"]  # it was driving when it was pushed
    assert speeds_m_s[(is_inside & has_braked)[:-1]].max(initial=0.0) < 0.41
    assert EAST_ROOM.distance(shapely.Point(team.peers["robot1"].place)) > trail.radius_m + 0.05
    assert not team.figures.failures


@pytest.mark.long
def test_no_order_leads_into_a_zone_or_removes_it():
    strip = shapely.box(7.0, -1.0, 7.5, 7.0)
    team = MappedTeam(HALL, (0.5, 0.5), (1.5, 0.5), [(2.0, 3.0)], zones=(zone(ISLAND), zone(strip)), scanner=False)
    team.until(1.0)

    everywhere = (0.0, 0.0), (10.0, 0.0), (10.0, 6.0), (0.0, 6.0)
    assert team.order("close", ((0.0, 5.0), (1.0, 5.0), (1.0, 6.0), (0.0, 6.0))).accepted
    assert team.order("open", everywhere).accepted
    assert team.tables().world.is_revised
    assert not team.tables().world.drivable.contains([(4.0, 3.0), (9.0, 3.0)]).any()

    inside = team.order("go", None, robot="robot1", place=(3.6, 3.0))
    assert not inside.accepted and "(3.6, 3.0) m is in the keep-out zone 'Lab'" in inside.reason
    behind = team.order("meet", None, place=(9.0, 3.0))
    assert not behind.accepted and "a keep-out zone cuts the robots off" in behind.reason


def test_a_speed_zone_delays_only_the_paths_on_its_own_storey():
    floor = house_floor()
    up = np.array([floor.space.position(5.0, 2.0), (8.0, 2.0), HOUSE.place((8.0, 2.0), 2), HOUSE.place((8.0, 6.0), 2)])

    def delay_s(storey):
        (west, _), (east, _) = (floor.space.position(x, 0.5, storey) for x in (5.5, 6.5))
        return Zones((zone(shapely.box(west, 0, east, 4), 0.25),), 0.0, floor.building).measure_delay_s(up, 1.0)

    assert delay_s("ground") == pytest.approx(1.0 / 0.25 - 1.0) and delay_s("first") == 0.0


@pytest.mark.long
@pytest.mark.parametrize("body", ["wheels", *further("disc", "footprint")])
def test_a_robot_crosses_a_speed_zone_at_its_limit_as_the_leader_expects(body):
    strip = shapely.box(4.0, -1.0, 6.0, 7.0)
    team = MappedTeam(HALL, (0.5, 0.5), (1.5, 0.5), [(1.0, 3.0)], zones=(zone(strip, 0.3),), **BODIES[body]).until(1.0)
    expected_s = drive_s(team.tables().roadmap.fleet["robot1"], team.peers["robot1"].place, (9.0, 3.0), ())
    assert team.order("go", None, robot="robot1", place=(9.0, 3.0)).accepted
    team.until(1.0 + 1.3 * expected_s)

    (trail,) = trails_of(team)
    speeds_m_s = np.hypot(*np.diff(trail.positions, axis=0).T) / np.diff(trail.times_s)
    is_inside = shapely.contains_xy(strip, *trail.positions.T)
    inside_m_s = speeds_m_s[is_inside[:-1] & is_inside[1:]]
    assert 0.25 < np.median(inside_m_s) <= inside_m_s.max() < 0.301 < 0.9 < speeds_m_s.max()
    assert math.dist(team.peers["robot1"].place, (9.0, 3.0)) < 0.3 and not team.figures.failures
