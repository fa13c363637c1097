"""Robots that cannot spare an escort take the posts that cover most, and keep the links that they measure."""

from dataclasses import replace
from types import SimpleNamespace

import numpy as np
import pytest
from msgspec import structs

from agents.belief.links.link_margins import Margins, Reading
from agents.belief.tracking.demand import find_demand
from agents.belief.tracking.target import Target
from agents.core.records import Obeyed
from agents.leader.covering.memory import recall
from agents.leader.planner.leash import hold_on_leash
from agents.peer.composition import Casting
from agents.policies.assignment import assign
from agents.policies.robot_modes import Mode
from launcher.describe.scenario_file.preparation import prepare
from launcher.describe.scenario_file.scenario import find_scenario
from launcher.simulate.virtual_team import simulate
from planning.environment import Environment
from planning.radio.coverage import LIVE_SHARE, Coverage
from planning.radio.radio_model import RadioModel
from protocol.messages import Placement
from tests.agents.leader.covering.corner_floor import BASE, CORNER, GOAL
from tests.agents.thesis.stages.planned_motions import stand
from tests.campaigns.ordinary import judge_mission, run_mission
from tests.further import further
from tests.missions import make_mission
from tests.plan_requests import make_request
from tests.yardstick.decisions import count_goal_jumps


@pytest.fixture(scope="module")
def team():
    radio = RadioModel(model="path-loss", links="radio", wall_db=18.0)
    return Casting(make_mission(BASE, (6.0, 1.5), [(3.0, 1.5)], radio=radio, robot_speed_m_s=0.3), CORNER)


def test_a_slow_robot_goes_ahead_to_the_corner_and_stays_there(team):
    planner = team.team_planner()
    first = planner.plan(make_request(team, stand(BASE, robot1=(3.0, 1.5)), [(6.0, 1.5), (21.3, 2.7), GOAL]))
    (task,) = first.tasks
    assert task.escorts is None and CORNER.sees(task.goal, BASE) and CORNER.sees(task.goal, GOAL)
    later = make_request(team, stand(BASE, robot1=task.goal), [(22.5, 15.0), GOAL], memory=first.memory, time_s=70.0)
    (task,) = planner.plan(later).tasks
    assert CORNER.sees(task.goal, BASE) and CORNER.sees(task.goal, GOAL)


def test_a_slow_robot_does_not_turn_round_whenever_the_person_seems_to():
    floor = Environment([(0, 0), (40, 0), (40, 20), (37, 20), (37, 3), (3, 3), (3, 20), (0, 20)])
    base = (20.0, 0.6)
    radio = RadioModel(model="path-loss", links="radio", wall_db=30.0)
    team = Casting(make_mission(base, (20.0, 2.4), [(21.0, 1.5)], radio=radio, robot_speed_m_s=0.3), floor)
    planner = team.team_planner()
    before = {}
    obeyed = []
    for time_s in range(30):
        walk = [(20.0, 2.4), (38.5 if time_s // 3 % 2 else 1.5, 19.0)]
        result = planner.plan(make_request(team, stand(base, robot1=(21.0, 1.5)), walk, time_s=time_s, **before))
        before = {"previous": result.plan, "memory": result.memory}
        obeyed.append((time_s, "robot1", Obeyed(task=result.tasks[0])))
    assert {one.task.goal[0] > 20.0 for _, _, one in obeyed} == {False, True} and count_goal_jumps(obeyed) == 0


def test_posts_that_robots_have_swapped_in_a_corridor_stay_swapped(team):
    first = (10.0, 1.5)
    second = (21.0, 1.5)
    request = make_request(team, stand(BASE, robot1=(3.0, 1.5)), [GOAL])
    result = team.team_planner().plan(request)
    memory = replace(result.memory, of_posts=replace(result.memory.of_posts, posts={"a": first, "b": second}))
    swapped = Placement(robot="a", position=second), Placement(robot="b", position=first)
    request = replace(request, memory=memory, previous=structs.replace(result.plan, placements=swapped))
    assert recall(request).posts == {"a": second, "b": first}


def test_a_robot_keeps_the_way_back_of_a_person_who_has_just_lost_contact(team):
    def find(before, now_s, position, is_linked):
        person = Target(name="agent", announced_path=(position,))
        return find_demand(team.roadmap.destinations, person, before, now_s, is_linked=is_linked)

    linked = find(None, 0.0, GOAL, True)
    request = make_request(team, stand(BASE, robot1=(21.3, 1.5)), [GOAL])
    task = assign("robot1", Mode.DEPLOYED, (5.0, 1.5))
    (soon,), (late,) = (
        hold_on_leash(team.roadmap, request, [task], (), *find(linked, now_s, (3.0, 1.5), False).kept)
        for now_s in (2.0, 15.0)
    )
    assert CORNER.sees(soon.goal, GOAL) and soon.reason == "keeps the link of the person" and late == task


@pytest.mark.parametrize(("failed_at", "goes_on"), [((21.5, 4.0), True), (None, False)])
def test_a_person_whom_a_failed_link_has_sent_back_still_wants_to_go_on(team, failed_at, goes_on):
    spots = team.roadmap.destinations
    demand = None
    walk = [(x_m, 2.5) for x_m in (10.0, 14.0, 18.0)] + [(21.5, 4.0)] + [(17.5, 2.5)] * 5
    for now_s, position in enumerate(walk):
        person = Target(name="agent", track=SimpleNamespace(places=np.array([position])))
        demand = find_demand(spots, person, demand, now_s, is_linked=True, failed_at=failed_at if now_s > 3 else None)
    assert (demand.weights[spots.places[:, 1] > 3.0].sum() > 0.5) == goes_on


@pytest.mark.parametrize(("goal", "is_held"), [((22.5, 1.5), False), ((22.5, 20.0), True)])
def test_a_robot_on_a_failing_link_may_drive_only_to_a_good_one(team, goal, is_held):
    ends = (BASE, (22.5, 8.0))
    task = assign("robot1", Mode.DEPLOYED, goal)
    margins = Margins("base", {frozenset(("base", "robot1")): 1.0}, readings=(Reading(ends, ends, 1.0),))
    request = replace(make_request(team, stand(BASE, robot1=ends[1]), [GOAL]), margins=margins)
    assert (hold_on_leash(team.roadmap, request, [task], ["robot1"]) != (task,)) == is_held


def test_one_slow_robot_takes_the_corner_for_the_second_person_of_a_crew(tmp_path):
    CORNER.save(tmp_path / "corner.json")
    (file := tmp_path / "crew.toml").write_text("""map = "corner.json"
base.position = [1.0, 1.5]
agents.anna = { start = [5.0, 0.7], behaviour = "script", goals = [[9.0, 0.7]] }
agents.ben = { start = [19.0, 2.3], behaviour = "script", goals = [[22.5, 24.0]], heeds = true }
robots = { count = 1, profile = "turtlebot4", starts = [[18.5, 0.8]] }
radio = { model = "path-loss", links = "radio", wall_db = 18 }
""")
    ready = prepare(file, lambda _: None)
    trace = simulate(ready.mission, ready.environment, duration_s=20.0, casting=ready.casting)
    ends = {one.peer: one.position(-1) for one in trace.trails}
    shares = Coverage(trace.radio, CORNER).shares([(18.5, 0.8), *[ends["robot1"]] * 2], [GOAL, GOAL, BASE])
    assert (shares >= LIVE_SHARE).tolist() == [False, True, True] and ends["ben"][1] > 8.0
    assert trace.chains[-1][1].holds and not trace.failed_jobs


@pytest.mark.long
@pytest.mark.parametrize("seed", [0, *further(1, 2)])
def test_the_first_ordinary_missions_keep_the_rules(seed):
    assert not run_mission(seed, duration_s=45.0).problems


@pytest.mark.long
@pytest.mark.further
def test_the_person_of_lab_tour_reaches_rooms_and_the_team_keeps_the_rules():
    outcome = judge_mission(prepare(find_scenario("lab_tour"), lambda _: None), 0, 90.0)
    assert not outcome.problems and outcome.goals > outcome.given_up
