"""One planner for every feature: short missions, judged by the links that truly held."""

import math
from itertools import pairwise
from types import SimpleNamespace

import numpy as np
import pytest
from msgspec import structs

from agents.belief.tracking.tracker import RangedTracker
from agents.leader.foresight import cost_terms
from agents.leader.foresight.cost_term import CostTerm
from agents.leader.foresight.standby_terms import InDoor
from agents.mission import Scripted, brief
from agents.peer.composition import Casting
from agents.policies.loading import is_default
from agents.policies.onset import Onset
from launcher.describe.scenario_file.fault_timetable import Partition, Timetable
from launcher.review.judging.report import measure
from launcher.simulate.virtual_team import SimulatedTeam, simulate
from planning.environment import Environment
from planning.radio.radio_model import RadioModel
from planning.segments import NO_CAPSULES
from planning.steering.narrows import Narrows
from planning.world.door_mouths import DoorMouths
from tests.agents.leader.foresight.bends import BASE, BENDS, GOAL, MISSION, casting
from tests.campaigns.healing import DOOR
from tests.contact import ends_in_contact
from tests.further import further
from tests.missions import make_mission
from tests.plan_requests import make_request

TUNNEL = Environment([(0, 0), (60, 0), (60, 3), (0, 3)])
RING = Environment(DOOR["outer"], DOOR["holes"])
TERMS = cost_terms.COST_TERMS

EVERYTHING = {
    "weights": "radio",
    "nodes": 1,
    "redundancy": 2,
    "radio": RadioModel(model="path-loss", routers=((4.0, 2.5),), max_link_m=12.0),
}


@pytest.mark.long
@pytest.mark.parametrize("announces", [*further(True), False])
def test_all_features_together_keep_the_chain_with_the_same_planner(announces):
    mission = structs.replace(MISSION, announces=announces, **EVERYTHING)
    trace = simulate(mission, BENDS, duration_s=19.0)
    figures = measure(trace, BENDS)
    assert not figures.failures and figures.agent_distance_m > 15.0
    assert ends_in_contact(figures)
    assert all(planned.costs for _, planned in trace.planned[2:]), "only the own planner names its costs"


@pytest.mark.parametrize("asked", [{"search": "exact"}, {"placements": "cells"}, {"topology": "auction"}])
def test_only_a_method_of_the_thesis_selects_another_policy(asked):
    assert is_default(brief(structs.replace(MISSION, **EVERYTHING)).planning)
    assert not is_default(brief(structs.replace(MISSION, **asked)).planning)


def tunnel_walk(robots, announces, **radio):
    starts = [(3.0 - 0.7 * n, 0.7) for n in range(robots)]
    walk = Scripted(goals=((34.0, 2.0),), start_after_s=1.0)
    speeds = {"agent_speed_m_s": 2.0, "robot_speed_m_s": 3.0}
    return make_mission(
        BASE, (4.0, 2.0), starts, behaviour=walk, announces=announces, radio=RadioModel(**radio), **speeds
    )


@pytest.mark.long
@pytest.mark.parametrize("announces", [True, *further(False)])
def test_robots_spread_along_a_tunnel_that_is_longer_than_a_link(announces):
    trace = simulate(tunnel_walk(3, announces, max_link_m=10.0), TUNNEL, duration_s=19.0)
    figures = measure(trace, TUNNEL)
    assert not figures.failures and figures.since_first_deployment.chain_connected > 0.98
    stops = sorted(trail.positions[-1].tolist() for trail in trace.trails)
    assert stops[-1][0] == pytest.approx(34.0) and max(math.dist(*pair) for pair in pairwise(stops)) <= 10.0


@pytest.mark.long
def test_a_link_that_is_too_long_is_broken_in_the_figures_and_the_team_says_so():
    trace = simulate(tunnel_walk(1, True, max_link_m=10.0), TUNNEL, duration_s=15.0)
    last = measure(trace, TUNNEL).chain_breaks[-1]
    assert last.in_sight and last.at_s + last.lasted_s == pytest.approx(15.0)
    assert 8.0 < last.at_s <= 1.0 + (20.5 - 4.0) / 2.0 + 0.2, "then the person is two links from the base station"
    assert any("missing" in line.text for _, _, line in trace.logs)


def test_a_link_that_a_fault_cuts_is_broken_in_the_figures():
    cut = Timetable(faults=(Partition(at_s=1.0, for_s=1.5, group=("agent",)),))
    (broken,) = measure(simulate(tunnel_walk(1, True), TUNNEL, duration_s=3.0, faults=cut), TUNNEL).chain_breaks
    assert (broken.at_s, broken.lasted_s) == pytest.approx((1.0, 1.5), abs=0.1)


@pytest.mark.long
def test_the_chain_is_made_to_a_far_person_where_radio_ends_at_walls():
    starts = [robot.start for robot in MISSION.robots]
    mission = make_mission(BASE, GOAL, starts, radio=RadioModel(model="sight"))
    figures = measure(simulate(mission, BENDS, duration_s=16.0), BENDS)
    assert not figures.failures and figures.chain_made_s < 15.0 and not figures.chain_breaks


def test_a_floor_fifty_times_as_long_and_wide_is_planned_move_by_move():
    floor = Environment(50.0 * BENDS.outer)
    team = Casting(MISSION, floor)
    result = team.team_planner().plan(
        make_request(team, Onset(0, 0, 0, {"base": BASE, "robot1": (9.0, 9.0)}), [(400.0, 300.0)])
    )
    (placement,) = result.plan.placements
    assert 1.0 < math.dist(placement.position, (9.0, 9.0)) < 5.0


def test_a_new_cost_is_one_new_term(monkeypatch):
    class KeepNorth(CostTerm):
        name = "keep_north"

        def cost(self, robot):
            return 1e3 * np.maximum(2.0 - robot.goals[:, 1], 0.0)

    monkeypatch.setattr(cost_terms, "COST_TERMS", (*cost_terms.COST_TERMS, KeepNorth))
    onset = Onset(0, 0, 0, {"base": BASE, "robot1": (5.0, 0.7)})
    result = casting().team_planner().plan(make_request(casting(), onset, [(3.0, 1.0)]))
    assert result.plan.placements[0].position[1] >= 2.0
    assert result.costs["robot1"]["keep_north"] == 0.0 < result.costs["robot1"]["driving"]


@pytest.mark.long
def test_every_voter_follows_the_person_so_a_new_leader_has_a_track_at_its_first_plan():
    mission = structs.replace(MISSION, announces=False)
    team = SimulatedTeam(mission, Casting(mission, BENDS), lambda *_: None)
    team.time.run_until(6.4)
    for name in mission.voters.voters:
        track = team.peers[name].part(RangedTracker).target(6.4).track
        assert len(track.footprints) >= 3
        assert math.dist(np.median(track.places, axis=0), team.peers["agent"].place) < 0.6
        assert np.mean(track.velocities[:, 0]) > 0.3, "the person walks east"


def test_the_track_stays_with_a_standing_person_when_the_only_robot_that_sees_them_dies():
    person = (8.5, 8.5)
    stays = Scripted(goals=((8.5, 8.5),))
    mission = make_mission(BASE, person, [(8.5, 1.5)], behaviour=stays, announces=False, robot_speed_m_s=0.01)
    team = SimulatedTeam(mission, Casting(mission, BENDS), lambda *_: None)
    team.time.run_until(4.0)
    team.peers["robot1"].kill(noticed_after_s=3.0)
    team.time.run_until(6.5)
    places = team.peers["base"].part(RangedTracker).target(6.5).track.places
    assert BENDS.line_of_sight(np.array([8.5, 1.5]), places).mean() > 0.5


def settle(monkeypatch, robots, without=None):
    """Where some robots end on a ring with a door, for a person who stands behind that door."""
    monkeypatch.setattr(cost_terms, "COST_TERMS", tuple(one for one in TERMS if one.name != without))
    team = Casting(make_mission((7.0, 1.2), (1.2, 11.0), robots), RING)
    places = {f"robot{number}": one for number, one in enumerate(robots, 1)}
    plan = None
    for step in range(6):
        onset = Onset(0, 0, 0, {"base": (7.0, 1.2), **places})
        plan = (
            team.team_planner()
            .plan(make_request(team, onset, [(1.2, 11.0), (1.2, 11.2)], previous=plan, time_s=2.0 * step))
            .plan
        )
        places = {one.robot: one.position for one in plan.placements}
    return [*places.values()]


def test_a_spare_that_the_person_does_not_need_waits_nearer_to_the_relay(monkeypatch):
    robots = [(1.2, 1.2), (1.2, 9.5), (12.0, 1.2)]
    ready, idle = (math.dist(*settle(monkeypatch, robots, without)[::2]) for without in (None, "standby"))
    assert ready < idle - 2.0


def test_a_goal_in_a_door_costs_more_than_one_before_or_behind_it():
    network = SimpleNamespace(target_links=SimpleNamespace(sight=RING))
    narrows = Narrows(NO_CAPSULES, 0.0, 0.0, 0.0)
    model = SimpleNamespace(apart_m=0.5, move_s=3.0, mouths=DoorMouths(RING, 0.1, 0.0), narrows=narrows)
    goals = np.array([(1.25, 4.5), (1.25, 6.0), (1.25, 7.5)])
    kind = SimpleNamespace(speed_m_s=1.0)
    robot = SimpleNamespace(goals=goals, lengths_m=goals[:, 1] - 4.5, kind=kind)
    before, inside, behind = InDoor(SimpleNamespace(network=network, model=model)).cost(robot)
    assert InDoor in TERMS and inside > before == behind == 0.0
