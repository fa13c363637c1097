"""A spare checks whether a shut door has opened again: in single plans, and in whole missions."""

import math
from functools import cache
from itertools import groupby

import pytest
import shapely

from agents.leader.planner import door_check
from agents.mapping.map_tables import Atlas
from agents.peer.composition import Casting
from agents.policies.onset import Onset
from agents.policies.request import PlanMemory
from agents.policies.robot_modes import CHECKS_S, DOOR_WAITS_S, LOOKS_S, Mode
from planning.radio.radio_model import RadioModel
from planning.world.shut_doors import find_shut_doors
from protocol.messages import MapCorrections
from tests.agents.leader.planner.shut_door import BASE, DOOR, PERSON, ROBOTS, SHUT
from tests.agents.mapping import mapped_team
from tests.agents.mapping.mapped_team import RING, MappedTeam
from tests.corrected_maps import box
from tests.further import further
from tests.missions import make_mission
from tests.plan_requests import make_request


@cache
def tables_with(*areas, scanner=True):
    mission = make_mission(BASE, PERSON, [*ROBOTS.values()], scanner=scanner)
    return Atlas(Casting(mission, RING).roadmap).tables(MapCorrections(revision=(1, 1), areas=areas))


class Leader:
    """Plans for robots that stand where a test puts them."""

    def __init__(self, *areas, scanner=True):
        self.tables = tables_with(*areas, scanner=scanner)
        self.places = dict(ROBOTS)
        self.last = {"memory": PlanMemory()}

    def check_at(self, time_s, path=(PERSON,), **fields):
        """The task of the robot that checks a door in the plan of that time; None if no robot does."""
        onset = Onset(0, 0, 0, {"base": BASE, **self.places})
        result = self.tables.planner.plan(make_request(self.tables, onset, path, time_s=time_s, **self.last, **fields))
        self.last = {"memory": result.memory, "tasks": result.tasks, "previous": result.plan}
        return next((one for one in result.tasks if one.mode is Mode.CHECKING_DOOR), None)

    def first_check(self, **fields):
        assert self.check_at(0.0, **fields) is None and self.check_at(DOOR_WAITS_S - 0.5, **fields) is None
        return self.check_at(DOOR_WAITS_S, **fields)


@pytest.mark.parametrize(
    ("corners", "bars"),
    [(DOOR, True), ((9.5, 0.3, 9.56, 2.0), True), ((9.5, 0.8, 9.56, 2.0), False), ((5.0, 0.7, 5.6, 1.3), False)],
    ids=["door", "door seen in part", "cabinet", "cart"],
)
def test_an_obstacle_is_a_door_if_no_robot_gets_past_it(corners, bars):
    assert len(find_shut_doors(tables_with(box("obstacle", *corners)).world, 0.2)) == bars


def test_the_spare_is_sent_to_face_the_door_from_outside_its_mouth():
    check = Leader(SHUT).first_check()
    assert (check.robot, check.source, check.insists) == ("robot1", "door", False)
    assert 1.0 < DOOR[0] - check.goal[0] < 4.0 and 0.0 < check.goal[1] < 2.0


@pytest.mark.parametrize(
    "areas", [[box("closed", *DOOR)], [SHUT, box("closed", 9.4, 0.0, 9.7, 0.5)]], ids=["closed", "shut and closed"]
)
def test_a_door_that_an_operator_has_closed_is_never_checked(areas):
    assert Leader(*areas).first_check() is None


def test_no_robot_goes_without_a_scanner_or_while_another_is_away():
    assert Leader(SHUT, scanner=False).first_check() is None
    assert Leader(SHUT).first_check(sent={"robot2": (1.0, 4.0)}) is None


def test_a_door_is_checked_for_the_way_to_an_announced_goal_and_not_for_a_person_who_stays():
    route = (0.4, 0.4), (1.5, 5.5), (10.5, 5.5), (11.0, 1.0)
    for path, goes in ((route[:1], False), (route, True)):
        leader = Leader(SHUT)
        leader.places["robot1"] = (0.5, 4.0)
        assert (leader.first_check(path=path) is not None) == goes


def test_the_spare_returns_in_the_first_plan_that_needs_it():
    leader = Leader(SHUT)
    assert leader.first_check() and leader.check_at(DOOR_WAITS_S + 0.5)
    del leader.places["robot2"]
    assert leader.check_at(DOOR_WAITS_S + 1.0) is None


def test_a_new_leader_goes_on_with_the_check_and_ends_it():
    leader = Leader(SHUT)
    check = leader.first_check()
    leader.last |= {"memory": PlanMemory(), "tasks": tuple(one.message for one in leader.last["tasks"])}
    assert leader.check_at(21.0).message == check.message
    leader.places["robot1"] = check.goal
    assert leader.check_at(30.0) and leader.check_at(29.5 + LOOKS_S) and not leader.check_at(30.0 + LOOKS_S)


@pytest.mark.long
def test_a_spare_that_never_arrives_gives_up_and_each_check_doubles_the_wait():
    leader = Leader(SHUT)
    checks = [leader.check_at(float(time_s)) is not None for time_s in range(0, 340, 10)]
    lasted_s = [10 * len([*same]) for _, same in groupby(checks)]
    assert lasted_s == [DOOR_WAITS_S, CHECKS_S, 2 * DOOR_WAITS_S, CHECKS_S, 4 * DOOR_WAITS_S, CHECKS_S, 20]


@pytest.fixture
def stage(monkeypatch):
    """Makes a mission in which robot1 sees the door shut and drives out of its sight. The wait is cut to 8 s."""
    monkeypatch.setattr(door_check, "DOOR_WAITS_S", 8.0)

    def make(person=PERSON, others=((1.0, 5.8), (10.8, 6.0)), opens_s=7.5):
        door = mapped_team.box(*DOOR, from_s=0.2, until_s=opens_s)
        settings = {"robot_speed_m_s": 1.5, "radio": RadioModel(model="sight")}
        return MappedTeam(RING, BASE, person, [(5.0, 1.0), *others], door, **settings)

    return make


@pytest.mark.long
def test_a_door_opens_unseen_and_a_spare_finds_the_shorter_way(stage):
    def way_m():
        return team.tables().roadmap.graph.geodesics.length(BASE, PERSON)

    team = stage().until(13.0)
    assert not team.shape("obstacle").is_empty and way_m() > 13.9  # the length by the corners of the core
    assert team.until(22.0).shape("obstacle").is_empty and way_m() < 12.0
    assert len(team.logged("robot1 is checking a door")) == 1
    needed = [made.deployment.relays_needed for _, made in team.trace.decisions]
    assert 2 in needed and needed[-1] == 1
    assert not (figures := team.figures).failures and not figures.chain_breaks


@pytest.mark.long
@pytest.mark.further
def test_a_spare_looks_at_a_door_that_stays_shut_and_comes_back(stage):
    team = stage(opens_s=None).until(26.0)
    assert len(team.logged("robot1 is checking a door")) == len(team.logged(" s checking a door:")) == 1
    track = team.trace.trails[2]
    door = shapely.box(*DOOR)
    assert 1.0 < door.distance(shapely.MultiPoint(track.positions[track.times_s > 8.0])) < 4.0
    assert math.dist(track.positions[-1], door.centroid.coords[0]) > 5.0
    assert not team.shape("obstacle").is_empty and not (figures := team.figures).failures and not figures.chain_breaks


@pytest.mark.long
@pytest.mark.parametrize(
    "scene",
    [{"person": (6.0, 6.0), "others": ((1.0, 5.8),)}, *further({"others": ((10.8, 6.0),)})],
    ids=["no gain", "no spare"],
)
def test_a_door_stays_shut_in_the_map_if_no_robot_has_a_reason_or_the_time_to_look(stage, scene):
    team = stage(**scene).until(11.5)
    assert not team.logged("checking a door") and not team.shape("obstacle").is_empty
