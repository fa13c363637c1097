"""Teams that plan move by move: single plans against what every plan must be, and missions by true lines of sight."""

import math
import re
from itertools import combinations

import numpy as np
import pytest
from msgspec import structs

from agents.core.wording import describe_plan
from agents.leader.foresight.choice import ChosenMove
from agents.peer.composition import Casting
from agents.policies.onset import Onset
from launcher.describe.scenario_file.fault_timetable import Kill, Slow, Stuck, Timetable
from launcher.describe.scenario_file.preparation import prepare
from launcher.describe.scenario_file.scenario import find_scenario
from launcher.review.judging.report import measure
from launcher.review.judging.text.figure_text import tell_figures
from launcher.simulate.virtual_team import simulate
from planning.environment import Environment
from planning.radio.radio_model import RadioModel
from tests.agents.leader.foresight.bends import BASE, BENDS, MISSION, casting
from tests.contact import ends_in_contact
from tests.further import FURTHER, further
from tests.missions import make_mission
from tests.plan_requests import make_request

STAGED = structs.replace(MISSION, motion="stages")


@pytest.mark.parametrize("seed", range(12))
def test_a_plan_is_a_chain_or_its_beginning_and_leaves_room_for_everybody(seed):
    grid = np.mgrid[0.5:18, 0.5:10].reshape(2, -1).T
    drawn = np.random.default_rng(seed).permutation(grid[BENDS.contains(grid)])[:5]
    agent, lost, *robots = map(tuple, drawn.tolist())
    onset = Onset(0, 0, 0, {"base": BASE, **{f"robot{n}": place for n, place in enumerate(robots, 1)}})
    question = make_request(casting(), onset, [agent], lost={"x": np.array([lost])})
    plan = casting().team_planner().plan(question).plan
    assert plan == casting().team_planner().plan(question).plan
    goals = {one.robot: one.position for one in plan.placements}
    places = {"base": BASE, "agent": agent, **goals}
    assert len(goals) == 3
    assert plan.serves or not BENDS.line_of_sight(places[plan.edges[-1][1] if plan.edges else "base"], agent)
    assert all(BENDS.line_of_sight(places[one], places[other]) for one, other in plan.edges)
    assert min(math.dist(*pair) for pair in combinations([lost, *goals.values()], 2)) > 0.4
    if plan.serves:
        assert plan.lower_bound_m <= plan.total_cost_m and plan.relays_needed <= len(plan.relays)
    else:
        assert "do not reach the person yet" in describe_plan(plan)


@pytest.mark.long
@pytest.mark.parametrize("motion", ["steering", *further("stages")])
def test_a_silent_agent_as_fast_as_the_robots_is_held_round_two_corners_where_radio_ends_at_walls(motion):
    """Only the stages certify that the team stays connected."""
    mission = structs.replace(MISSION, announces=False, radio=RadioModel(model="sight"), motion=motion)
    figures = measure(simulate(mission, BENDS, duration_s=19.0), BENDS)
    assert not figures.failures
    assert figures.agent_distance_m > 15.0 and ends_in_contact(figures)
    if motion == "stages":
        assert figures.since_first_deployment.team_connected == pytest.approx(1.0)


@pytest.mark.long
def test_robots_drive_on_although_plans_take_most_of_the_time():
    figures = measure(simulate(structs.replace(MISSION, planning_delay_s=0.35), BENDS, duration_s=19.0), BENDS)
    assert not figures.failures and ends_in_contact(figures)
    assert sum("the leader plans less often" in warning for warning in figures.first_warnings) == 1


def test_a_robot_waits_at_the_corner_before_the_agent_sets_out_and_then_all_stand():
    """In stages, as a robot that steers itself would escort the person."""
    mission = make_mission(BASE, (6.0, 2.5), [(2.5, 0.7)], motion="stages")
    robot = simulate(mission, BENDS, duration_s=12.0).trails[2]
    assert BENDS.line_of_sight(robot.positions[-1], np.array([BASE, (8.5, 8.0)])).all()
    assert np.ptp(robot.positions[robot.times_s > 9.0], axis=0).max() == 0.0


@pytest.mark.long
def test_nobody_drives_where_the_base_station_sees_everything():
    """In stages, as robots that steer themselves would escort the person."""
    hall = Environment([(0, 0), (18, 0), (18, 10), (0, 10)])
    assert measure(simulate(STAGED, hall, duration_s=6.0), hall).total_distance_m == 0.0


@pytest.mark.long
@pytest.mark.parametrize("fault", [Kill, Stuck])
@pytest.mark.parametrize("motion", ["steering", *further("stages")])
def test_the_others_take_over_from_the_robot_in_front(fault, motion):
    mission = structs.replace(MISSION, motion=motion)
    trace = simulate(mission, BENDS, duration_s=22.0, faults=Timetable(faults=(fault(at_s=2.0, who="robot1"),)))
    figures = measure(trace, BENDS)
    assert not figures.failures
    assert figures.agent_distance_m > 15.0 and ends_in_contact(figures)


@pytest.mark.long
def test_a_robot_at_a_quarter_of_its_speed_is_named_left_out_and_taken_in_again():
    slow = Timetable(faults=(Slow(at_s=2.0, for_s=5.0, who="robot1", pace=0.25),))
    trace = simulate(STAGED, BENDS, duration_s=12.0, faults=slow)
    drives = [(at_s, any(w.member == "robot1" and w.scheduled for w in one.motion.ways)) for at_s, one in trace.motions]
    assert 2.0 < min(at_s for at_s, does in drives if not does) < 5.0
    assert drives[-1][1]
    assert any("robot1 is stuck or very slow" in text for text in measure(trace, BENDS).first_warnings)


@pytest.mark.parametrize(("motion", "plans"), [("steering", 0), ("stages", 1)])
def test_nobody_tries_to_pass_an_agent_that_stands_where_there_is_no_room(motion, plans):
    alley = Environment([(0, 0), (6.8, 0), (6.8, 4), (6, 4), (6, 0.8), (0, 0.8)])
    mission = make_mission((0.5, 0.4), (3.5, 0.4), [(1.3, 0.4), (2.0, 0.4)], motion=motion)
    figures = measure(simulate(mission, alley, duration_s=8.0), alley)
    assert (figures.plans, figures.warnings) == (plans, 0)


@pytest.mark.long
@pytest.mark.parametrize(("duration_s", "dead"), [(14.0, []), pytest.param(75.0, ["relay"], marks=FURTHER)])
def test_the_demo_finds_the_person_before_they_set_off_and_runs_through_its_faults_without_a_failure(duration_s, dead):
    """What the faults cost varies with the seed. The tests of healing stage a relay's death and a leader's."""
    ready = prepare(find_scenario("rescue"), lambda _: None)
    faults = Timetable(faults=ready.scenario.faults)
    trace = simulate(ready.mission, ready.environment, casting=ready.casting, faults=faults, duration_s=duration_s)
    figures = measure(trace, ready.environment)
    assert figures.duration_s == duration_s and not figures.failures
    assert 0.0 < figures.found_s <= figures.chain_made_s < ready.scenario.agent.start_after_s
    assert [one.role for one in figures.role_faults] == dead
    assert trace.corrections or not dead, "the team has found the fire door by then"
    lost_s = figures.chain_made_s - figures.found_s + sum(one.lasted_s for one in figures.chain_breaks)
    said = re.search(r"connected for ([\d.]+) ?% of the time since", dict(tell_figures(figures))["person found"])
    assert float(said[1]) == pytest.approx(100.0 * (1.0 - lost_s / (duration_s - figures.found_s)), abs=0.3)


def test_an_agent_that_is_joined_over_a_router_has_been_found():
    mission = structs.replace(make_mission(BASE, (8.5, 9.0), [(1.5, 0.7)]), radio=RadioModel(routers=((8.5, 1.5),)))
    figures = measure(simulate(mission, BENDS, duration_s=2.0), BENDS)
    assert (figures.whole_run.agent_visible, figures.found_s, figures.since_found) == (
        0.0,
        pytest.approx(0.0, abs=0.1),
        None,
    )


def test_a_robot_goes_round_a_silent_agent_that_stands_between_it_and_the_door():
    """In stages, as a robot that steers itself would escort the person."""
    room = Environment(
        [
            (0, 0),
            (9, 0),
            (9, 2.5),
            (9.2, 2.5),
            (9.2, -9),
            (11, -9),
            (11, 15),
            (9.2, 15),
            (9.2, 3.5),
            (9, 3.5),
            (9, 6),
            (0, 6),
        ]
    )
    mission = make_mission((0.5, 1.0), (4.2, 3.0), [(1.8, 3.0), (0.6, 5.3)], announces=False, motion="stages")
    robot = simulate(mission, room, duration_s=6.0).trails[2]
    assert robot.positions[-1, 0] > 5.0, "it has got past the agent"


def test_a_robot_that_would_stay_in_the_only_way_of_another_goes_instead(monkeypatch):
    alley = Environment([(0, 0), (9, 0), (9, 0.75), (0, 0.75)])
    behind = (1.5, 0.54)
    before = (3.0, 0.21)
    goal = (4.4, 0.54)
    team = Casting(make_mission((0.3, 0.4), (8.0, 0.4), [behind, before], motion="stages"), alley)
    monkeypatch.setattr(
        "agents.leader.foresight.scene_maker.choose_moves",
        lambda *_: [ChosenMove(np.array(one), {}) for one in (goal, before)],
    )
    onset = Onset(0, 0, 0, {"base": (0.3, 0.4), "robot1": behind, "robot2": before})
    answer = team.team_planner().plan(make_request(team, onset, [(8.0, 0.4)]))
    assert {one.robot: one.position for one in answer.plan.placements} == {"robot1": before, "robot2": goal}
    assert answer.motion.arrives and answer.motion.option.goals == {"robot1": before, "robot2": goal}
