"""Motions of the team: certified, to the right places, and weighed by how long the chain holds on them."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace

import numpy as np
import pytest
from msgspec import structs

from agents.driving.certificate_judge import certificate_judge
from agents.driving.motion_message import end_stage, to_schedule
from agents.driving.movement_authority import MovementAuthority, Onset
from agents.mission import Mission, RosterEntry
from agents.planner.assignment import assign
from agents.planner.deployment_planner import DeploymentPlanner
from agents.planner.motion_planner import MotionPlanner, Option
from agents.planner.planning_job import Question
from agents.planner.reachable_ways import ReachableWays
from agents.planner.team_planner import TeamPlanner
from agents.planner.whereabouts import announce
from agents.sensing.target_set import TargetSet
from planning.certificate import certify
from planning.environment import Environment
from planning.environment.connectivity import connected
from planning.placements.compiled_map import CompiledMap
from planning.placements.dead_links import DeadLinks
from planning.radio.radio_model import RadioModel
from protocol.messages import OrderedMotion, Placement, Plan, Point, Progress
from tests.agents.conftest import make_mission

HALL = Environment([(0, 0), (20, 0), (20, 4), (12, 4), (12, 12), (8, 12), (8, 4), (0, 4)], name="hall")
"""A corridor of 20 m, 4 m wide, with a room of its own width up in the middle."""

ALLEY = Environment([(0, 0), (20, 0), (20, 0.7), (0, 0.7)], name="alley")
"""Too narrow for two to pass."""

BASE = (1.0, 1.0)

IDEAL = RadioModel()


def make_planner(
    environment: Environment, base: Point = BASE, robots: int = 3, radio: RadioModel = IDEAL
) -> tuple[MotionPlanner, Mission]:
    mission = make_mission()
    mission = structs.replace(
        mission,
        radio=radio,
        roster=(
            structs.replace(mission.base_station, start=base),
            mission.tracked_agent,
            *(RosterEntry(name=f"robot{n}", role="robot", start=base) for n in range(1, robots + 1)),
        ),
    )
    graph = CompiledMap(environment, "inflection", 0.2, containing=base).point_placements(None)
    return MotionPlanner(mission, environment, graph, certificate_judge(mission, environment)), mission


def stand(base: Point, **robots: Point) -> Onset:
    return Onset(0, 0, 0, {"base": base, **robots})


def places_at_last(motion: OrderedMotion) -> dict[str, Point]:
    return {way.member: way.waypoints[-1] for way in motion.ways if way.scheduled}


def check_certified(motion: OrderedMotion, environment: Environment, ends: tuple[str, ...] | None) -> None:
    certificate = certify(to_schedule(motion), environment, ends=ends or None, links=[] if ends == () else None)
    assert certificate.valid, certificate.violations[0].text


def test_a_motion_is_one_network_with_the_next_moments_of_the_agent() -> None:
    planner, _ = make_planner(HALL)
    goals = {"robot1": (5.0, 3.0), "robot2": (9.0, 2.0), "robot3": (13.0, 1.0)}
    way = np.array([(15.0, 2.0), (19.0, 2.0)])
    onset = stand(BASE, robot1=(2.0, 1.0), robot2=(2.0, 2.0), robot3=(2.0, 3.0))
    planned = planner.plan(onset, [Option(goals, ["robot3"])], announce(way), {})
    motion = planned.motion
    assert planned.arrives
    assert planned.reason == ""
    assert motion.connection == "team"
    assert {way.member: way.scheduled for way in motion.ways} == {
        "base": True, "robot1": True, "robot2": True, "robot3": True, "agent": False,
    }  # fmt: skip
    agent = next(way for way in motion.ways if way.member == "agent")
    assert agent.waypoints == ((15.0, 2.0), (15.5, 2.0))  # one second at 0.5 m/s
    assert {name: place for name, place in places_at_last(motion).items() if name != "base"} == goals
    check_certified(motion, HALL, None)


def test_a_robot_that_stands_at_its_goal_but_for_rounding_has_nothing_to_drive() -> None:
    planner, _ = make_planner(HALL)
    goals = {"robot1": (5.0, 3.0), "robot2": (9.0, 2.0), "robot3": (13.0, 1.0)}
    onset = stand(BASE, robot1=(5.0, 3.0 + 5e-16), robot2=(9.0, 1.5), robot3=(13.0, 1.0 - 1e-15))
    planned = planner.plan(onset, [Option(goals, ["robot3"])], announce(np.array([(15.0, 2.0)])), {})
    assert planned.arrives
    assert places_at_last(planned.motion)["robot2"] == goals["robot2"]


@pytest.mark.parametrize("model", ["ideal", "sight"])
def test_robots_that_need_not_see_each_other_part_unless_that_ends_their_radio(model) -> None:
    planner, _ = make_planner(HALL, robots=2, radio=RadioModel(model=model))
    agent = announce(np.array([(2.0, 2.0)]))
    search = Option({"robot1": (11.5, 11.5), "robot2": (3.0, 3.0)}, [])
    here = {"robot1": (4.0, 1.0), "robot2": (3.0, 3.0)}
    planned = planner.plan(stand(BASE, **here), [search], agent, {}, searches=True)
    assert planned.arrives == (model == "ideal")
    assert connected(HALL.visibility_matrix([*places_at_last(planned.motion).values()])) == (model == "sight")
    cut_off = stand(BASE, robot1=(11.5, 8.0), robot2=(3.0, 3.0))
    assert planner.plan(cut_off, [search], agent, {}, searches=True).arrives


def test_whoever_is_in_the_way_exchanges_places() -> None:
    planner, _ = make_planner(ALLEY, (1.0, 0.35))
    onset = stand((1.0, 0.35), robot1=(3.0, 0.35), robot2=(5.0, 0.35))
    crossing = Option({"robot1": (12.0, 0.35), "robot2": (9.0, 0.35)}, ["robot1"])
    way = np.array([(16.0, 0.35)])
    alone = planner.plan(onset, [crossing], announce(way), {})
    assert not alone.arrives
    assert alone.reason
    check_certified(alone.motion, ALLEY, ())
    exchanged = Option({"robot2": (12.0, 0.35), "robot1": (9.0, 0.35)}, ["robot2"])
    planned = planner.plan(onset, [crossing, exchanged], announce(way), {})
    assert planned.option is exchanged
    assert planned.arrives
    check_certified(planned.motion, ALLEY, None)


def test_a_lost_robot_is_gone_around() -> None:
    planner, mission = make_planner(HALL)
    onset = stand(BASE, robot1=(3.0, 2.0))
    option = Option({"robot1": (17.0, 2.0)}, ["robot1"])
    for lost in ([(10.0, 2.0)], [(9.0, 2.0), (11.0, 2.2)]):
        planned = planner.plan(onset, [option], announce(np.array([(18.0, 2.0)])), {"robot2": np.array(lost)})
        assert planned.arrives
        ways = {way.member: way for way in planned.motion.ways}
        assert not ways["robot2"].scheduled
        assert ways["robot2"].waypoints == tuple(lost)
        assert ways["robot2"].radius_m == mission.robot_radius_m
        assert planned.motion.connection == "joined"
        check_certified(planned.motion, HALL, planned.motion.joined)


def test_a_revision_keeps_what_was_released_and_is_certified_with_it() -> None:
    planner, _ = make_planner(HALL)
    robots = {"robot1": (2.0, 1.0), "robot2": (2.0, 2.0)}
    first = Option({"robot1": (9.0, 1.0), "robot2": (9.0, 3.0)}, ["robot1"])
    planned = planner.plan(stand(BASE, **robots), [first], announce(np.array([(15.0, 2.0)])), {})
    authority = MovementAuthority(0, planned.motion, robots)
    for robot in robots:
        authority.hear(robot, Progress(epoch=0, plan=0, revision=0, finished=0))
    authority.release(0.6)
    onset = authority.onset()
    assert onset.kept is not None
    second = Option({"robot1": (5.0, 3.0), "robot2": (12.0, 2.0)}, ["robot2"])
    revised = planner.plan(onset, [second], announce(np.array([(15.5, 2.0)])), {}).motion
    assert (revised.plan, revised.revision, revised.first_stage) == (0, 1, 0)
    check_certified(revised, HALL, None)
    before = {way.member: way for way in planned.motion.ways}
    for way in revised.ways:
        if way.scheduled:
            end = way.stages[authority.released + 1]
            assert way.waypoints[: end + 1] == before[way.member].waypoints[: end + 1]
    assert end_stage(revised) > authority.released + 1


def test_nobody_overtakes_whoever_is_sent_where() -> None:
    planner, _ = make_planner(ALLEY, (1.0, 0.35))
    robots: Mapping[str, Point] = {"a": (3.0, 0.35), "b": (5.0, 0.35), "c": (7.0, 0.35)}
    places = [(12.0, 0.35), (9.0, 0.35), (15.0, 0.35)]
    assert assign(planner.geodesics, robots, places, {}) == ["b", "a", "c"]
    # Two beside each other keep the places that they had, though a little would be won.
    assert assign(planner.geodesics, {"a": (3.0, 0.3), "b": (3.1, 0.4)}, [(9.0, 0.35), (9.3, 0.35)], {}) == ["a", "b"]
    kept = assign(
        planner.geodesics, {"a": (3.0, 0.3), "b": (3.1, 0.4)}, [(9.0, 0.35), (9.3, 0.35)],
        {"a": (9.3, 0.35), "b": (8.9, 0.35)},
    )  # fmt: skip
    assert kept == ["a", "b"]


@pytest.fixture(scope="module")
def team_planner() -> TeamPlanner:
    motions, mission = make_planner(HALL)
    deployments = DeploymentPlanner(
        HALL, BASE, 0.2, "inflection", robot_speed_m_s=mission.robot_speed_m_s, agent_speed_m_s=mission.agent_speed_m_s
    )
    return TeamPlanner(HALL, deployments, motions, mission.agent_speed_m_s)


def test_what_leads_to_the_goals_is_not_planned_again(team_planner: TeamPlanner) -> None:
    onset = stand(BASE, robot1=(2.0, 1.0), robot2=(2.0, 2.0), robot3=(2.0, 3.0))
    question = Question(way=((10.0, 11.0),), onset=onset, lead_s=0.0, previous=None, heading={})
    answer = team_planner.plan(question)
    assert answer.failure == ""
    assert answer.motion is not None
    assert answer.plan.serves
    goals = {place.robot: place.position for place in answer.plan.placements}
    assert answer.motion.option.goals == goals
    again = team_planner.plan(
        Question(way=((10.0, 11.0),), onset=onset, lead_s=0.0, previous=answer.plan, heading=goals)
    )
    assert again.motion is None
    assert again.plan.edges == answer.plan.edges


def test_a_chain_does_without_dead_links_as_long_as_there_is_another(team_planner: TeamPlanner) -> None:
    onset = stand(BASE, robot1=(2.0, 1.0), robot2=(2.0, 2.0), robot3=(2.0, 3.0))
    question = Question(way=((10.0, 11.0),), onset=onset, lead_s=0.0, previous=None, heading={})
    usual = team_planner.plan(question).plan
    assert len(usual.relays) == 1
    dead = ((BASE, usual.relays[0].position),)
    for previous in (None, usual):
        plan = team_planner.plan(replace(question, previous=previous, dead_links=dead)).plan
        stops = np.array([BASE, *(relay.position for relay in plan.relays), (10.0, 11.0)])
        assert plan.serves and not DeadLinks.of(dead).like(stops[:-1], stops[1:]).any()
    around = [(BASE[0] + 0.9 * np.cos(angle), BASE[1] + 0.9 * np.sin(angle)) for angle in np.arange(0.0, 6.3, 0.3)]
    hopeless = replace(question, dead_links=tuple((BASE, place) for place in around))
    assert team_planner.plan(hopeless).plan == usual


def test_how_long_the_agent_is_certain_to_be_seen(team_planner: TeamPlanner) -> None:
    """In the corridor everything is in sight of the base but the room above; its door is 7 m and 14 s from here."""
    onset = stand(BASE, robot1=(2.0, 1.0))
    for lead_s, left_s in ((0.0, 14.0), (2.0, 12.0)):
        answer = team_planner.plan(Question(way=((1.0, 3.5),), onset=onset, lead_s=lead_s, previous=None, heading={}))
        door = float(np.hypot(8.0 - 1.0, 4.0 - 3.5))
        assert answer.in_sight_s == pytest.approx(door / 0.5 - lead_s, abs=0.2)
        assert answer.in_sight_s == pytest.approx(left_s, abs=0.5)


def test_of_an_agent_that_is_only_measured_no_sight_is_promised_but_how_long_it_lasts() -> None:
    motions, mission = make_planner(HALL)
    deployments = DeploymentPlanner(HALL, BASE, 0.2, "inflection", agent_speed_m_s=mission.agent_speed_m_s)
    reachable_ways = ReachableWays(motions.geodesics, mission.agent_speed_m_s, HALL, BASE)
    planner = TeamPlanner(HALL, deployments, motions, mission.agent_speed_m_s, reachable_ways)
    onset = stand(BASE, robot1=(2.0, 1.0), robot2=(2.0, 2.0))
    samples = ((1.0, 3.5), (1.5, 3.5), (1.5, 3.0), (1.0, 3.0))
    near = TargetSet(0.0, samples[0], samples, (), 0.25, 0.0)
    question = Question(way=(), onset=onset, lead_s=1.0, previous=None, heading={}, target=near)
    door = float(np.hypot(8.0 - 1.5, 4.0 - 3.5))
    assert planner.plan(question).in_sight_s == pytest.approx(door / 0.5 - 1.0, abs=0.2)
    above = TargetSet(0.0, (10.0, 11.0), ((10.0, 11.0), (10.5, 11.0)), (), 0.25, 0.0)
    answer = planner.plan(Question(way=(), onset=onset, lead_s=0.0, previous=None, heading={}, target=above))
    assert answer.failure == ""
    assert answer.motion is not None
    assert answer.motion.motion.connection == "team"
    assert "agent" not in {way.member for way in answer.motion.motion.ways}
    check_certified(answer.motion.motion, HALL, None)
    nothing = planner.plan(Question(way=(), onset=onset, lead_s=0.0, previous=None, heading={}))
    assert nothing.in_sight_s == 0.0


def test_who_says_that_it_is_where_none_can_be_is_left_out_and_keeps_nobody(team_planner: TeamPlanner) -> None:
    """Off the map, or deep in a wall; so near to a wall that its disc reaches into it, it leaves the wall first."""
    places = {"robot1": (2.0, 0.1), "robot2": (1e7, -1e7)}
    spare = Placement(robot="robot1", position=(-9.0, -9.0), spare=True)
    before = Plan(placements=(spare,), edges=(("base", "agent"),), cost=1.0, relays_needed=0)
    relay = structs.replace(before, placements=(structs.replace(spare, spare=False),))
    for previous, others in ((None, ()), (before, ((4.0, 3.0),)), (relay, ((4.0, 3.0), (4.5, 3.0)))):
        lost = {"robot3": np.array([(-50.0, 1.0), *others])}
        question = Question(
            way=((10.0, 11.0),), onset=stand(BASE, **places), lead_s=0.0, previous=previous, heading={}, lost=lost
        )
        answer = team_planner.plan(question)
        assert answer.failure == "" and answer.motion is not None
        assert [place.robot for place in answer.plan.placements] == ["robot1"]
        assert HALL.inflated(0.2).contains([place.position for place in answer.plan.placements]).all()
        ways = {way.member: way for way in answer.motion.motion.ways}
        assert "robot2" not in ways and ("robot3" in ways) == bool(others)
        assert ways["robot1"].waypoints[0] == places["robot1"]
        assert ways["robot1"].waypoints[1] == pytest.approx((2.0, 0.2))
        assert not others or set(ways["robot3"].waypoints) == set(others)
        assert answer.left_out == {"robot2": (1e7, -1e7)}
    nobody = team_planner.plan(replace(question, onset=stand(BASE, robot2=(1e7, -1e7)), previous=None))
    assert nobody.motion is None and nobody.left_out == {"robot2": (1e7, -1e7)}


def test_goals_keep_apart_from_each_other_and_from_the_lost(team_planner: TeamPlanner) -> None:
    onset = stand(BASE, robot1=(2.0, 1.0), robot2=(2.0, 2.0))
    lost = {"robot3": np.array([(9.5, 4.5), (9.8, 4.2)])}
    answer = team_planner.plan(
        Question(way=((10.0, 11.0),), onset=onset, lead_s=0.0, previous=None, heading={}, lost=lost)
    )
    assert answer.failure == ""
    places = [*(place.position for place in answer.plan.placements), *map(tuple, lost["robot3"].tolist())]
    for index, one in enumerate(places[:2]):
        for other in places[index + 1 :]:
            assert np.hypot(one[0] - other[0], one[1] - other[1]) > 0.4
    assert answer.plan.why is not None and answer.plan.why.exchanged == ()


@pytest.mark.parametrize(("late", "skips"), [("robot1", True), ("robot2", False)])
def test_a_late_robot_skips_stages_unless_another_would_run_into_it(late: str, skips: bool) -> None:
    planner, _ = make_planner(HALL, robots=2)
    onset = replace(stand(BASE, robot1=(2.0, 1.0), robot2=(3.5, 1.0)), backlog_s={late: 2.2})
    goals = {"robot1": (5.0, 1.0), "robot2": (6.5, 1.0)}
    motion = planner.plan(onset, [Option(goals, [])], None, {}, hasty=True).motion
    check_certified(motion, HALL, None)
    assert places_at_last(motion) == {"base": BASE, **goals}
    assert {way.member for way in motion.ways if way.stages[4] == 0} == ({"base", late} if skips else {"base"})
