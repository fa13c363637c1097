"""No planner parks a robot where it bars a narrow door. Shapely judges whether the person still gets through."""

from dataclasses import replace
from functools import cache
from types import SimpleNamespace

import numpy as np
import pytest
import shapely

from agents.belief.links.link_margins import Margins, Reading
from agents.leader.drives.stop_graph import StopGraph
from agents.leader.foresight.uncrossing import uncross
from agents.leader.planner.gap_chains import GapChains
from agents.leader.planner.leash import hold_on_leash
from agents.peer.composition import Casting
from agents.policies import Posts, Site, Situation
from agents.policies.assignment import assign
from agents.policies.checked_posts import ask_policy
from agents.policies.robot_modes import Mode
from agents.policies.whereabouts import announce
from launcher.describe.scenario_file.preparation import prepare
from launcher.describe.scenario_file.scenario import find_scenario
from planning.environment import Environment
from planning.radio.radio_model import RadioModel
from planning.trees.deployment import NO_CHAIN
from planning.world.door_mouths import DoorMouths
from tests.agents.thesis.stages.planned_motions import stand
from tests.missions import make_mission
from tests.plan_requests import make_request

SHAPE = shapely.union_all([shapely.box(0, 0, 10, 2), shapely.box(4.6, 1, 5.4, 3), shapely.box(1, 2.2, 9, 6)])
FLOOR = Environment(SHAPE.exterior.coords[:-1])
BASE = (1.0, 1.0)
PERSON = (8.5, 4.5)
IN_DOOR = (5.0, 2.0)
RADIUS_M = 0.25
BY_RADIO = RadioModel(model="path-loss", links="radio", wall_db=60.0)


@cache
def team_of(**settings):
    return Casting(make_mission(BASE, PERSON, [IN_DOOR, (3.0, 1.0)], robot_radius_m=RADIUS_M, **settings), FLOOR)


def bars(position):
    walkable = SHAPE.difference(shapely.Point(position).buffer(RADIUS_M)).buffer(-0.25)
    return not any(part.bounds[1] < 1.0 and part.bounds[3] > 4.0 for part in shapely.get_parts(walkable))


def test_no_placement_bars_the_door():
    roadmap = team_of().roadmap
    assert bars(IN_DOOR) and not any(map(bars, roadmap.graph.positions))


def test_chains_still_reach_every_room_of_the_office():
    roadmap = prepare(find_scenario("office"), lambda _: None).casting.roadmap
    assert NO_CHAIN not in roadmap.relays_needed(roadmap.destinations.places)


@pytest.mark.parametrize("settings", [{}, {"radio": BY_RADIO, "robot_speed_m_s": 0.3}], ids=["fast", "slow"])
def test_a_relay_leaves_the_door_although_it_has_both_links_there(settings):
    team = team_of(**settings)
    places = {"robot1": IN_DOOR, "robot2": (3.0, 1.0)}
    result = None
    for step in range(4):
        before = {} if result is None else {"previous": result.plan, "memory": result.memory}
        request = make_request(team, stand(BASE, **places), [PERSON], time_s=2.0 * step, **before)
        result = team.team_planner().plan(request)
        places = {one.robot: one.position for one in result.plan.placements}
    assert not any(map(bars, places.values()))
    first, second = sorted(places.values(), key=lambda one: one[1])
    assert any(
        FLOOR.sees(BASE, first) and FLOOR.sees(first, one) and FLOOR.sees(one, PERSON) for one in (first, second)
    )


def test_the_chain_for_a_policy_of_ones_own_leaves_the_door():
    site = Site(team_of().roadmap)
    situation = Situation(announce([(5.0, 5.0)]), {"robot1": IN_DOOR})
    chain = site.chain(situation, (5.0, 5.0))
    assert not bars(chain["robot1"])
    assert FLOOR.sees(BASE, chain["robot1"])
    assert FLOOR.sees(chain["robot1"], (5.0, 5.0))


def test_a_spare_that_follows_the_person_does_not_queue_in_the_door():
    site = team_of().team_planner().site
    person = (5.0, 2.8)
    policy = SimpleNamespace(plan=lambda _: Posts({}, {"robot1": person}))
    (spare,) = ask_policy(policy, site, Situation(announce([person]), {"robot1": (3.0, 1.0)})).plan.placements
    assert not bars(spare.position)
    assert spare.position[1] < 2.0, "it waits on its own side"


@pytest.mark.parametrize("start", [(5.0, 0.6), (5.0, 1.1), IN_DOOR])
def test_a_robot_that_may_not_drive_beyond_the_door_waits_in_front_of_it(start):
    team = team_of(radio=BY_RADIO, robot_speed_m_s=0.3)
    request = make_request(team, stand(BASE, robot1=start), [PERSON])
    here = (BASE, start)
    broken = (BASE, (5.0, 4.6 - start[1]))  # the belief changes halfway, just beyond the door
    request = replace(request, margins=Margins(readings=(Reading(here, here, 40.0), Reading(broken, broken, -20.0))))
    goal = hold_on_leash(team.roadmap, request, [assign("robot1", Mode.DEPLOYED, (5.0, 5.0))], ["robot1"])[0].goal
    assert goal[1] < 2.0 and not bars(goal)


def test_a_gap_is_closed_without_a_robot_in_the_door():
    team = team_of()
    robots = {"robot1": IN_DOOR, "robot2": (3.0, 1.0)}
    request = make_request(team, stand(BASE, **robots), [PERSON])
    chain = GapChains(StopGraph(team.roadmap, request)).chain([BASE], [PERSON], robots, {})
    assert chain.is_whole and not any(map(bars, chain.posts.values()))


@pytest.mark.parametrize(("behind_m", "is_barred"), [(0.3, True), (0.9, False)])
def test_the_gap_beside_a_box_is_a_door_if_no_other_way_leads_past(behind_m, is_barred):
    corridor = shapely.box(0, 0, 10, 1.6 + behind_m)
    box = shapely.box(4.5, 0.8, 5.5, 1.6)
    in_gap = (5.0, 0.4)
    walkable = (corridor - box - shapely.Point(in_gap).buffer(RADIUS_M)).buffer(-0.25)
    mouths = DoorMouths(Environment(corridor.exterior.coords[:-1], [box.exterior.coords[:-1]]), RADIUS_M, 0.1)
    assert mouths.contain(np.array([in_gap]))[0] == (len(shapely.get_parts(walkable)) > 1) == is_barred


@pytest.mark.parametrize("goal", [(5.0, 1.6), (5.0, 3.5)])
def test_a_robot_before_the_door_takes_over_a_goal_unless_it_would_park_in_the_door(goal):
    roadmap = team_of().roadmap
    ahead = (5.0, 1.1)
    behind = (5.0, 0.4)
    moves = [
        SimpleNamespace(kind=roadmap.fleet["robot1"], apart_m=0.6, goals=np.array(goals), chosen=len(goals) - 1)
        for goals in ([ahead], [behind, goal])
    ]
    tracks = np.linspace([BASE, ahead, behind], [BASE, ahead, goal], 10, axis=1)
    scene = SimpleNamespace(
        moves=moves, tracks=lambda _: tracks, homeward={}, model=roadmap, team=SimpleNamespace(blocked=())
    )
    assert uncross(scene).tolist() == ([0, 1] if bars(goal) else [1, 0])
