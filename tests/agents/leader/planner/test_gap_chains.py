"""The mender asks the belief where a robot can replace a dead relay, and knows how little room that one takes."""

import math
from dataclasses import replace

import pytest

from agents.belief.links.margin_monitor import KEPT_S
from agents.belief.links.silences import SIGHTING_ERROR_M, Unheard
from agents.belief.tracking.target import Target
from agents.leader.bodies_in_the_way import find_by_sight
from agents.leader.drives.stop_graph import StopGraph
from agents.leader.drives.travel_time import drive_m
from agents.leader.planner.gap_chains import GapChains
from agents.leader.planner.mender import mend
from agents.peer.composition import Casting
from planning.environment import Environment
from planning.footprint import rectangle
from protocol.messages import Sighting
from tests.agents.belief.links.measured_team import MeasuredTeam
from tests.agents.leader.covering.corner_floor import BASE, CORNER
from tests.agents.leader.planner.radio_requests import GONE_DB, ask, cast
from tests.agents.thesis.stages.planned_motions import stand
from tests.missions import make_mission
from tests.plan_requests import make_request

RELAY = (22.5, 12.0)
FAR = (22.5, 22.0)


@pytest.mark.parametrize(("after_s", "is_remembered"), [(1.0, True), (KEPT_S + 1.0, False)])
def test_a_closer_goes_where_the_dead_relay_had_a_link_that_the_model_denies(after_s, is_remembered):
    team = cast(speed_m_s=2.0)
    watch = MeasuredTeam(team.roadmap.team)
    unheard = {"base": Unheard(BASE, 3.0, BASE)}
    unheard["robot1"] = Unheard(RELAY, 3.0, RELAY, missed_from=(FAR,))
    watch.measure(3.0, {"base robot1": 35.0, "robot1 robot2": 35.0}, robot1=RELAY, robot2=FAR)
    request = ask(team, watch, watch.measure(after_s, {"robot2 robot1": GONE_DB}, unheard), unheard=unheard)
    assert not request.links.direct(BASE, RELAY)
    post = GapChains(StopGraph(team.roadmap, request)).nearest_link("robot2", FAR, [BASE], (), math.inf)
    assert post[1] > 10.0 if is_remembered else post[1] < 4.0


def test_a_lone_closer_drives_a_little_farther_to_a_post_that_keeps_the_person():
    team = cast(speed_m_s=2.0)
    robot = (19.0, 1.5)
    watch = MeasuredTeam(team.roadmap.team)
    request = ask(team, watch, watch.measure(1.0, {}, robot2=robot), [FAR])
    chains = GapChains(StopGraph(team.roadmap, request))
    assert chains.nearest_link("robot2", robot, [BASE], (), math.inf) == robot
    post = chains.nearest_link("robot2", robot, [BASE], (), math.inf, [FAR])
    assert CORNER.sees(post, BASE) and CORNER.sees(post, FAR)


@pytest.mark.parametrize(("spare_m", "passes"), [(0.08, True), (-0.08, False)])
def test_a_robot_needs_its_own_margin_and_the_scanners_error_to_pass_a_dead_one(spare_m, passes):
    mission = make_mission((1.0, 0.5), (2.0, 0.5), [(3.0, 0.5), (4.0, 0.5)], robot_radius_m=0.3, pose_error_m=0.15)
    robot = Casting(mission, Environment([(0, 0), (12, 0), (12, 3), (0, 3)])).roadmap.team.robots["robot1"]
    width_m = 0.5 + robot.radius_m + SIGHTING_ERROR_M + 2.0 * robot.clear_radius_m + spare_m
    roadmap = Casting(mission, Environment([(0, 0), (12, 0), (12, width_m), (0, width_m)])).roadmap
    dead = Unheard((6.0, 0.5), 0.0, None, sighting=Sighting(robot="robot1", position=(6.0, 0.5)))
    blocked = find_by_sight(roadmap.team, {}, {"robot1": dead}, ()).blocked
    assert robot.margin_m > abs(spare_m)
    assert math.isfinite(drive_m(roadmap.fleet["robot2"], (4.0, 0.5), (9.0, 0.5), blocked)) == passes


@pytest.mark.parametrize(("spare_m", "passes"), [(0.08, True), (-0.08, False)])
def test_a_long_robot_needs_only_its_width_to_pass_a_dead_one(spare_m, passes):
    outline = {"robot_radius_m": 0.34, "footprint": rectangle(0.5, 0.44)}
    mission = make_mission((1.0, 0.6), (2.0, 0.6), [(3.0, 0.6), (4.5, 0.6)], pose_error_m=0.15, **outline)
    robot = Casting(mission, Environment([(0, 0), (12, 0), (12, 3), (0, 3)])).roadmap.team.robots["robot1"]
    width_m = 0.6 + 0.34 + SIGHTING_ERROR_M + 0.44 + 2.0 * robot.margin_m + spare_m
    roadmap = Casting(mission, Environment([(0, 0), (12, 0), (12, width_m), (0, width_m)])).roadmap
    dead = Unheard((6.0, 0.6), 0.0, None, sighting=Sighting(robot="robot1", position=(6.0, 0.6)))
    blocked = find_by_sight(roadmap.team, {}, {"robot1": dead}, ()).blocked
    assert math.isfinite(drive_m(roadmap.fleet["robot2"], (4.0, 0.6), (9.0, 0.6), blocked)) == passes


@pytest.mark.parametrize("is_base_heard", [True, False])
def test_each_side_times_the_drives_of_the_robots_that_it_does_not_hear(is_base_heard):
    team = cast(4, 2.0, scanner=True)
    near = {"robot1": (3.0, 1.5), "robot2": (5.0, 1.5)}
    far = {"robot3": (22.5, 19.0), "robot4": FAR}
    heard, silent = (near, far) if is_base_heard else (far, near | {"base": BASE})
    unheard = {name: Unheard(at, 0.0, at) for name, at in silent.items()}
    person = Target(name="agent", announced_path=((22.5, 23.5),), is_heard=not is_base_heard)
    request = make_request(team, stand(BASE, **heard), unheard=unheard, time_s=1.0)

    gap = mend(StopGraph(team.roadmap, replace(request, targets=(person,))), heard).gap

    assert gap.closers and gap.closes_in_s > 0.0
