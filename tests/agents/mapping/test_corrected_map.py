"""Whole missions in which the building differs from its plan, judged by the true world."""

import math

import numpy as np
import pytest
import shapely

from agents.core.plug_ins import PolicyChoice
from agents.core.scanned import Scanned
from agents.mission import RangingModel, SimulatedFaults
from agents.simulated.bodies.disc import DiscDriver
from planning.environment import Environment
from planning.radio.radio_model import RadioModel
from planning.world.start_floor import start_floor
from tests.agents.mapping.mapped_team import RING, WHEELS, MappedTeam, box, walks
from tests.further import further

BASE = (1.0, 1.0)
BEHIND_THE_CORE = (11.0, 3.0)
DOOR = 6.0, 0.0, 6.06, 2.0
"""Across the short way there."""


def in_ring(*things, person=BEHIND_THE_CORE, robots=((3.0, 1.0), (1.0, 2.0)), **settings):
    return MappedTeam(RING, BASE, person, robots, *things, **settings)


@pytest.mark.long
@pytest.mark.parametrize(
    "settings",
    [
        *further({}),
        WHEELS,
        {"policy": PolicyChoice(policy="thesis")},
        *further({"topology": "auction"}, {"placements": "cells"}),
    ],
    ids=["discs", "wheels", "thesis", "auction", "cells"],
)
def test_the_team_finds_a_shut_door_and_goes_round(settings):
    team = in_ring(box(*DOOR), **{"robot_speed_m_s": 1.5, **settings})
    assert team.until(2.0).shape("obstacle").buffer(0.01).contains(shapely.LineString([(6.0, 0.0), (6.0, 2.0)]))
    figures = team.until(17.0).figures
    assert figures.chain_made_s is not None and not figures.failures and not figures.thing_contacts
    (revision,) = {team.tables(voter).corrections.revision for voter in team.mission.voters.voters}
    assert revision != (0, 0)


@pytest.mark.long
@pytest.mark.parametrize("settings", [*further({}), WHEELS], ids=["discs", "wheels"])
def test_a_robot_without_a_scanner_tells_where_it_was_blocked(settings):
    team = in_ring(box(*DOOR), scanner=False, **{"robot_speed_m_s": 1.5, **settings}).until(22.0)
    assert len(shapely.get_parts(shapely.box(0, 0, 12, 2) - team.shape("blocked"))) == 2
    assert team.tables().world.free.line_of_sight(BASE, (11.0, 1.0)), "nobody knows yet that it stops sight"
    assert team.figures.chain_made_s is not None and team.figures.failures
    assert all(" hit an obstacle " in failure for failure in team.figures.failures)


def test_a_door_that_opens_leaves_the_map():
    team = in_ring(box(*DOOR, from_s=1.0, until_s=4.0), person=(1.0, 4.0), robots=((3.0, 1.0),), robot_speed_m_s=0.05)
    assert team.until(1.0).shape("obstacle").is_empty and not team.until(3.0).shape("obstacle").is_empty
    assert team.until(7.0).tables().corrections.areas == ()


def test_a_leg_stops_wheels_and_no_sight():
    world = in_ring(box(3.9, 0.98, 3.95, 1.03, stops_sight=False), person=(1.0, 4.0)).until(2.5).tables().world
    assert world.free.line_of_sight(BASE, (11.0, 1.0)) and not world.drivable.line_of_sight(BASE, (11.0, 1.0))


@pytest.mark.long
def test_legs_that_appear_one_by_one_share_a_revision_and_a_door_does_not_wait():
    places = (3.9, 1.0), (3.0, 0.3), (2.2, 1.6), (3.4, 1.7)
    legs = [box(x, y, x + 0.05, y + 0.05, stops_sight=False, from_s=1.2 * n) for n, (x, y) in enumerate(places)]
    team = in_ring(*legs, box(*DOOR, from_s=8.0), person=(1.0, 4.0), robots=((3.0, 1.0),), robot_speed_m_s=0.01)
    assert team.until(8.0).tables().corrections.revision[1] == 2
    assert shapely.dwithin(team.shape("thin"), shapely.points(places), 0.05).all()
    assert not team.until(10.0).shape("obstacle").is_empty


@pytest.mark.long
def test_teammates_the_person_and_passers_by_leave_no_ghosts():
    team = in_ring(person=(4.5, 1.0), behaviour=walks((11.0, 4.0), (3.0, 1.0)), announces=False, **WHEELS).until(14.0)
    assert team.figures.total_distance_m > 5.0 and not team.trace.corrections


@pytest.mark.long
def test_all_voters_get_the_same_map_through_loss_a_restart_and_a_change_of_leader():
    things = box(*DOOR), box(4.0, 0.1, 4.4, 0.6, from_s=6.0)
    team = in_ring(*things, person=(1.0, 3.5), loss=0.15).until(4.0)
    leader = team.team.leader()
    before = team.shape("obstacle")
    team.peers[leader].kill()
    team.until(9.0).peers[leader].start()
    team.until(16.0)  # it has to follow the leader first, and the map is then sent once a second, with losses
    (corrections,) = {team.tables(voter).corrections for voter in team.mission.voters.voters}
    assert corrections.revision[0] > 1 and not before.is_empty
    assert team.shape("obstacle").buffer(0.1).contains(shapely.union(before, shapely.Point(4.0, 0.35)))


@pytest.mark.long
def test_an_operator_closes_and_opens_an_area_whoever_leads():
    team = in_ring(scanner=False, person=(1.0, 4.0)).until(1.0)
    corridor = (6.0, -1.0), (7.0, -1.0), (7.0, 3.0), (6.0, 3.0)
    assert team.order("close", corridor).accepted
    team.peers[leader := team.team.leader()].kill()
    other = next(voter for voter in team.mission.voters.voters if voter != leader)
    assert not team.until(team.team.time.now_s + 3.0).tables(other).world.free.line_of_sight(BASE, (11.0, 1.0))
    assert team.order("open", ((5.5, 0.0), (6.4, 0.0), (6.4, 0.5), (5.5, 0.5))).accepted
    assert team.shape("closed", voter=other).area == pytest.approx(4.0 - 0.4 * 0.5), "the rest stays closed"
    assert team.order("open", corridor, keeps_walls=False).accepted
    assert team.tables(other).world.free.area == pytest.approx(RING.area), "no wall has gone with it"
    assert team.order("open", ((5.0, 1.9), (6.0, 1.9), (6.0, 5.1), (5.0, 5.1)), keeps_walls=False).accepted
    assert team.tables(other).world.free.line_of_sight((5.5, 1.0), (5.5, 6.0))
    assert not team.until(team.team.time.now_s + 2.0).logged("contradict a wall")


@pytest.mark.long
def test_walls_stay_unless_the_order_says_that_they_go():
    team = in_ring(scanner=False, person=(1.0, 4.0)).until(1.0)
    across = (5.0, 1.9), (6.0, 1.9), (6.0, 5.1), (5.0, 5.1)
    for fields in {}, {"keeps_walls": True}, {"keeps_walls": False}:
        assert team.order("open", across, **fields).accepted
        is_gone = team.until(team.team.time.now_s + 0.5).tables().world.free.line_of_sight((5.5, 1.0), (5.5, 6.0))
        assert is_gone == (fields == {"keeps_walls": False})


@pytest.mark.parametrize(
    ("area", "says"),
    [
        (None, "needs an area"),
        (((0, 0), (2, 2), (2, 0), (0, 2)), "crosses itself"),
        (((0, 0), (900, 0), (0, 2)), "longer than 200 m"),
        (((0, 0), (1.5, 0), (1.5, 1.5), (0, 1.5)), "holds base"),
        (((50, 50), (52, 50), (52, 52)), "off the map"),
    ],
)
def test_an_area_that_cannot_be_closed_is_refused(area, says):
    team = in_ring(scanner=False, person=(1.0, 4.0)).until(1.0)
    reply = team.order("close", area)
    assert not reply.accepted and says in reply.reason and not team.trace.corrections


@pytest.mark.long
def test_one_robots_wrong_scans_do_not_wall_the_team_in(monkeypatch):
    team = in_ring(person=(1.0, 4.0), robots=((3.0, 1.4), (2.0, 0.6), (0.5, 2.0)), robot_speed_m_s=0.01)
    honest = DiscDriver.scan

    def lying(body):
        scan = honest(body)
        if scan is None or math.dist(body.place, (3.0, 1.4)) > 0.5:
            return scan
        to_wall_m = (6.0 - scan.origin[0]) / np.maximum(np.cos(scan.angles_rad), 1e-9)
        return Scanned(scan.origin, scan.angles_rad, np.minimum(scan.ranges_m, to_wall_m))

    monkeypatch.setattr(DiscDriver, "scan", lying)
    trace = team.until(20.0).trace
    assert any(corrections.areas for _, corrections in trace.corrections), "it was believed at first"
    assert trace.corrections[-1][0] < 15.0 and team.tables().world.free.line_of_sight(BASE, (11.0, 1.0))


TWO_ROOMS = Environment([(0, 0), (4, 0), (4, 6), (4.2, 6), (4.2, 0), (8, 0), (8, 7), (0, 7)], name="two rooms")
WITH_A_DOOR = Environment(
    [(0, 0), (8, 0), (8, 7), (0, 7)],
    [[(4, 0.01), (4.2, 0.01), (4.2, 1.5), (4, 1.5)], [(4, 2.7), (4.2, 2.7), (4.2, 6), (4, 6)]],
)


def through_the_wall(robots=((0.5, 1.4), (0.5, 2.8)), **settings):
    return MappedTeam(
        TWO_ROOMS,
        (0.5, 2.1),
        (2.5, 2.1),
        robots,
        truth=WITH_A_DOOR,
        announces=False,
        behaviour=walks((7.0, 2.1), after_s=2.0),
        robot_speed_m_s=0.01,
        **settings,
    )


PASSES_WALLS = RangingModel(through_walls=True, simulated=SimulatedFaults(through_walls=True))


@pytest.mark.long
@pytest.mark.parametrize(
    "radios",
    [{"ranging": RangingModel(needs_sight=True)}, {"ranging": PASSES_WALLS, "robots": ((3.0, 0.4), (3.0, 5.5))}],
    ids=["stopped by walls", "passing walls"],
)
def test_ranges_that_contradict_a_wall_raise_an_alarm_and_the_set_holds_the_person_again(radios):
    team = through_the_wall(scanner=False, **radios).until(9.0)
    passed_s = 2.0 + (4.2 - 2.5) / 1.0
    assert passed_s - 0.3 < team.logged("contradict a wall of the plan near (4.")[0] < passed_s + 2.0
    trace = team.trace
    person = trace.trails[1]
    late = [(at_s, one) for at_s, _, one in trace.estimates if at_s > passed_s + 2.0]
    for at_s, estimate in late:
        truly = shapely.Point(np.interp(at_s, person.times_s, person.positions[:, 0]), 2.1)
        assert any(shapely.Polygon(ring).dwithin(truly, 0.03) for ring in estimate.rings), at_s
    assert {peer for at_s, peer, _ in trace.estimates if at_s > passed_s + 2.0} == {*team.mission.voters.voters}


@pytest.mark.long
def test_scanners_find_a_door_that_the_plan_lacks_before_the_person_takes_it():
    team = through_the_wall().until(2.0)
    assert team.tables().world.free.line_of_sight((0.5, 2.1), (7.0, 2.1))
    assert not team.tables().world.free.contains([(4.1, 1.2), (4.1, 3.0)]).any()
    assert not team.until(8.0).figures.failures


@pytest.mark.long
def test_furniture_does_not_shrink_where_the_person_may_be():
    team = in_ring(box(*DOOR), box(4.0, 0.1, 4.8, 0.7), person=(4.5, 1.3), announces=False).until(3.0)
    sight = team.tables().sight_of("agent")
    assert team.shape("obstacle").area > 0.2 and sight.environment is RING
    assert sight.room.contains([(6.03, 1.0), (4.4, 0.4)]).all()


@pytest.mark.long
@pytest.mark.parametrize("announces", [False, True])
def test_a_team_without_a_plan_follows_the_person_round_two_corners(announces):
    robots = [(1.0, 2.0), (2.0, 0.6), (2.0, 1.4)]
    team = MappedTeam(
        start_floor([BASE, *robots], 0.33),
        BASE,
        (4.0, 1.0),
        robots,
        truth=RING,
        announces=announces,
        heeds=True,
        behaviour=walks((11.0, 3.5), (8.5, 6.0)),
        radio=RadioModel(model="sight"),
        ranging=RangingModel(needs_sight=True),
        **WHEELS,
    ).until(38.0)
    figures = team.figures
    floor = team.tables().floor.floor
    assert math.dist(team.peers["agent"].place, (8.5, 6.0)) < 0.1
    assert figures.whole_run.chain_connected > 0.9 and not figures.failures and not figures.wall_contacts
    assert RING.polygon.buffer(0.1).contains(floor) and floor.area > 0.75 * RING.area


@pytest.mark.long
def test_a_policy_may_send_robots_to_a_person_in_unexplored_space():
    robots = [(1.0, 2.0), (2.0, 0.6)]
    team = MappedTeam(
        start_floor([BASE, *robots], 0.33),
        BASE,
        (9.5, 1.0),
        robots,
        truth=RING,
        policy=PolicyChoice(policy="convoy"),
        **WHEELS,
    ).until(6.0)
    assert max(team.peers[robot].place[0] for robot in ("robot1", "robot2")) > 5.0


@pytest.mark.parametrize("seed", range(2))
def test_a_robot_whose_pose_is_good_to_two_decimetres_passes_a_door_of_eight(seed):
    outline = [
        (0, 0),
        (4, 0),
        (4, 1.6),
        (4.2, 1.6),
        (4.2, 0),
        (8, 0),
        (8, 7),
        (4.2, 7),
        (4.2, 2.4),
        (4, 2.4),
        (4, 4),
        (0, 4),
    ]
    floor = Environment(outline)
    settings = {**WHEELS, "pose_error_m": 0.2, "pose_jump_m": 0.17, "pose_noise_m": 0.01, "seed": seed}
    team = MappedTeam(floor, (0.6, 2.0), (4.7, 6.5), [(2.0, 3.0)], truth=floor, **settings)
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr("agents.simulated.bodies.localisation.JUMP_EVERY_S", 2.0)
        team.until(8.0)
    assert team.peers["robot1"].place[0] > 4.3 and not team.figures.wall_contacts and not team.trace.corrections
