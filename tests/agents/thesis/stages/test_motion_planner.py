"""Motions of the team: certified, to the right places, and weighed by how long the chain holds on them."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace

import numpy as np
import pytest

from agents.belief.team.motion_message import end_stage
from agents.leader.planner.result import Option
from agents.policies.whereabouts import announce
from agents.thesis.deployments.assignment import assign
from agents.thesis.stages.movement_authority import MovementAuthority
from planning.environment import Environment
from planning.environment.connectivity import connected
from planning.radio.radio_model import RadioModel
from protocol.messages import OrderedMotion, Point, Progress
from tests.agents.thesis.stages.planned_motions import BASE, HALL, check_certified, make_planner, stand

ALLEY = Environment([(0, 0), (20, 0), (20, 0.7), (0, 0.7)], name="alley")
"""Too narrow for two to pass."""


def places_at_last(motion: OrderedMotion) -> dict[str, Point]:
    return {way.member: way.waypoints[-1] for way in motion.ways if way.scheduled}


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
        "base": True,
        "robot1": True,
        "robot2": True,
        "robot3": True,
        "agent": False,
    }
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
        planner.geodesics,
        {"a": (3.0, 0.3), "b": (3.1, 0.4)},
        [(9.0, 0.35), (9.3, 0.35)],
        {"a": (9.3, 0.35), "b": (8.9, 0.35)},
    )
    assert kept == ["a", "b"]


@pytest.mark.parametrize(("late", "skips"), [("robot1", True), ("robot2", False)])
def test_a_late_robot_skips_stages_unless_another_would_run_into_it(late: str, skips: bool) -> None:
    planner, _ = make_planner(HALL, robots=2)
    onset = replace(stand(BASE, robot1=(2.0, 1.0), robot2=(3.5, 1.0)), backlog_s={late: 2.2})
    goals = {"robot1": (5.0, 1.0), "robot2": (6.5, 1.0)}
    motion = planner.plan(onset, [Option(goals, [])], None, {}, hasty=True).motion
    check_certified(motion, HALL, None)
    assert places_at_last(motion) == {"base": BASE, **goals}
    assert {way.member for way in motion.ways if way.stages[4] == 0} == ({"base", late} if skips else {"base"})
