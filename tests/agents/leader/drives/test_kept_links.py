"""One test says whether a drive keeps its links, and the planners avoid goals that it bars."""

import math
from dataclasses import replace

import numpy as np
import pytest

from agents.belief.links.link_margins import Margins, Reading
from agents.belief.links.silences import Unheard
from agents.leader.drives.kept_links import KeptLinks, find_break, find_step_m
from agents.leader.drives.stop_graph import StopGraph
from agents.leader.planner.gap_chains import GapChains
from agents.leader.planner.leash import hold_on_leash
from agents.peer.composition import Casting
from agents.policies.assignment import assign
from agents.policies.robot_modes import Mode
from planning.environment import Environment
from tests.agents.leader.covering.corner_floor import BASE
from tests.agents.leader.planner.radio_requests import GONE_DB, RADIO, WALK, cast
from tests.agents.thesis.stages.planned_motions import stand
from tests.missions import make_mission
from tests.plan_requests import make_request

WHY = Mode.DEPLOYED


def with_readings(request, margins_db, base=BASE):
    """The request of a leader that has measured the base station's links to some places of the corridor."""
    ends = {x_m: (base, (x_m, 1.5)) for x_m in margins_db}
    readings = tuple(Reading(ends[x_m], ends[x_m], margin_db) for x_m, margin_db in margins_db.items())
    return replace(request, margins=Margins("base", readings=readings))


@pytest.mark.parametrize(("relay_m", "front_m"), [(2.0, 5.0), (4.0, 7.0), (6.0, 7.0)])
def test_the_front_robot_gets_as_far_as_its_relay_reaches(relay_m, front_m):
    team = cast(speed_m_s=0.3)
    request = make_request(team, stand(BASE, robot1=(3.0, 1.5), robot2=(2.0, 1.5)), WALK)
    request = replace(request, links=replace(request.links, radio=None, max_length_m=3.0))
    links = KeptLinks(team.roadmap, request, ())
    found = links.drive({"robot1": (12.0, 1.5), "robot2": (relay_m, 1.5)})
    assert found.robot == "robot1" and found.left_m == pytest.approx(12.0 - front_m, abs=0.3)


@pytest.mark.parametrize(
    ("dip_db", "steps", "passes"), [(5.0, 1, True), (5.0, 2, True), (5.0, 3, False), (1.0, 1, False)]
)
def test_a_robot_drives_through_a_short_shadow_unless_its_link_fails_there(dip_db, steps, passes):
    team = cast(1, speed_m_s=2.0)
    step_m = find_step_m(2.0)
    margins_db = {5.0 + step_m * step: dip_db if 3 <= step < 3 + steps else 20.0 for step in range(14)}
    request = with_readings(make_request(team, stand(BASE, robot1=(5.0, 1.5)), WALK), margins_db)
    task = assign("robot1", WHY, (10.0, 1.5))
    assert (hold_on_leash(team.roadmap, request, [task], ["robot1"]) == (task,)) == passes
    assert (find_break(team.roadmap, request, {"robot1": task.goal}) is None) == passes


def test_the_leash_lets_robots_finish_the_drives_that_the_test_permits():
    team = cast(speed_m_s=2.0)
    random = np.random.default_rng(0)
    permitted = 0
    for _ in range(12):
        places = {"robot1": (8.0, 1.5), "robot2": (3.0, 1.5)}
        goals = {"robot1": (22.5, random.uniform(4.0, 24.0)), "robot2": (random.uniform(14.0, 23.0), 1.5)}
        if find_break(team.roadmap, make_request(team, stand(BASE, **places), WALK), goals) is not None:
            continue
        tasks = [assign(name, WHY, goal) for name, goal in goals.items()]
        permitted = permitted + 1
        for _ in range(60):
            for task in hold_on_leash(team.roadmap, make_request(team, stand(BASE, **places), WALK), tasks, goals):
                path = team.roadmap.graph.geodesics.path(places[task.robot], task.goal)
                ahead = path[1] - path[0]
                places[task.robot] = tuple((path[0] + ahead / max(np.hypot(*ahead), 1.0)).tolist())
        assert all(math.dist(places[name], goal) < 0.1 for name, goal in goals.items())
    assert 0 < permitted < 12


@pytest.mark.parametrize(("speed_m_s", "source"), [(0.3, "posts"), (2.0, "policy")])
def test_no_planner_sends_a_robot_through_a_place_where_its_link_is_known_to_be_weak(speed_m_s, source):
    team = cast(1, speed_m_s=speed_m_s)
    goals_m = []
    request = make_request(team, stand(BASE, robot1=(5.0, 1.5)), [(12.0, 1.5), *WALK[1:]])
    for weak_db in (40.0, 4.0):
        margins_db = {5.0: 40.0, 5.5: 40.0} | dict.fromkeys((6.5, 7.0, 7.5, 8.0), weak_db) | {9.0: 40.0}
        result = team.team_planner().plan(with_readings(request, margins_db))
        assert [one.source for one in result.tasks] == [source]
        goals_m.append(result.plan.placements[0].position[0])
    assert goals_m[1] < 6.5 < goals_m[0]


def test_a_gap_is_closed_from_the_side_to_which_the_leash_lets_the_closer_drive():
    floor = Environment([(0, 0), (40, 0), (40, 20), (37, 20), (37, 3), (3, 3), (3, 20), (0, 20)])
    base = (20.0, 1.5)
    robot = (22.0, 1.5)
    ends = [(1.5, 19.0), (38.5, 19.0)]
    team = Casting(make_mission(base, (20.0, 2.4), [robot], radio=RADIO, robot_speed_m_s=2.0), floor)
    for weak_db, end in ((40.0, ends[1]), (GONE_DB, ends[0])):
        request = with_readings(make_request(team, stand(base, robot1=robot), ends[:1]), {26.0: weak_db}, base)
        request = replace(request, unheard={name: Unheard(at, 0.0, at) for name, at in zip("ab", ends, strict=True)})
        chain = GapChains(StopGraph(team.roadmap, request)).chain([base], ends, {"robot1": robot}, {})
        assert chain.is_whole and chain.end == end


def test_of_two_relays_that_could_each_be_spared_only_one_leaves():
    team = cast(3, speed_m_s=0.5)
    places = {"robot1": (6.0, 1.0), "robot2": (6.0, 2.0), "robot3": (11.0, 1.5)}
    request = make_request(team, stand(BASE, **places), WALK)
    request = replace(request, links=replace(request.links, radio=None, max_length_m=6.0))
    tasks = [assign("robot1", WHY, (2.0, 1.0)), assign("robot2", WHY, (2.0, 2.0))]
    assert all(hold_on_leash(team.roadmap, request, [one], ()) == (one,) for one in tasks)
    first, second = hold_on_leash(team.roadmap, request, tasks, ())
    assert first == tasks[0] and second.reason == "keeps the link of robot3"


@pytest.mark.parametrize(("margin_db", "stays"), [(10.0, True), (7.0, False)])
def test_a_robot_keeps_a_post_whose_link_is_only_a_little_short(margin_db, stays):
    team = cast(1)
    planner = team.team_planner()
    first = planner.plan(make_request(team, stand(BASE, robot1=(20.0, 1.5)), WALK))
    post = first.tasks[0].goal
    request = make_request(team, stand(BASE, robot1=post), WALK, memory=first.memory, time_s=1.0)
    readings = (Reading((BASE, post), (BASE, post), margin_db),)
    (task,) = planner.plan(replace(request, margins=Margins("base", readings=readings))).tasks
    assert (task.goal == post) == stays
