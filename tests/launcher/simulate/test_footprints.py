"""Tests that the built-in body and the judges go by a robot's footprint. The expected poses are worked out by hand."""

import math
from contextlib import nullcontext
from types import SimpleNamespace

import numpy as np
import pytest

from agents.ros2.mission_markers import MissionMarkers
from agents.simulated.bodies.differential import DifferentialDriver
from agents.simulated.bodies.hull import Hull
from agents.simulated.bodies.hull_bumper import HullBumper
from agents.simulated.changing_floor import ChangingFloor
from agents.simulator import SimulatedDisc, SimulatorSetup
from launcher.describe.scenario_file.preparation import prepare
from launcher.describe.scenario_file.scenario import find_scenario
from launcher.review.judging.report import measure
from launcher.review.judging.safety.contacts import find_agent_contacts, find_overlaps
from launcher.review.judging.safety.hits import describe_hits
from launcher.review.judging.safety.wall_contacts import find_wall_contacts
from launcher.review.trace.mission_trace import Trail
from launcher.simulate.virtual_team import simulate
from planning.environment import Environment
from planning.footprint import rectangle
from protocol.messages import State
from tests.faults.invariants import body_rules
from tests.faults.invariants.violation import BrokenRule

HULL = Hull(0.5, rectangle(0.8, 0.6))
ALLEY = Environment([(0, 0), (5, 0), (5, 0.8), (0, 0.8)])
"""Narrower than the robot's disc."""


def drive(speed_m_s, turning_rad_s):
    body = DifferentialDriver((1.0, 0.4), 2.0, bumper=HullBumper(HULL, ALLEY.walls, ChangingFloor(ALLEY, ())))
    body.advance(0.0)
    body.turn_wheels(speed_m_s, turning_rad_s, 9.0)
    body.advance(4.0)
    return body


@pytest.mark.parametrize(("speed_m_s", "x_m"), [(2.0, 4.6), (-0.5, 0.4)])
def test_a_body_drives_along_an_alley_until_its_end_meets_the_wall(speed_m_s, x_m):
    body = drive(speed_m_s, 0.0)
    assert body.is_blocked
    assert body.place == pytest.approx((x_m, 0.4), abs=1e-4)


def test_a_body_turns_on_the_spot_until_a_corner_meets_the_wall():
    body = drive(0.0, 1.0)
    assert body.is_blocked
    assert body.heading_rad == pytest.approx(math.asin(0.4 / 0.5) - math.asin(0.3 / 0.5), abs=1e-4)


@pytest.mark.parametrize(("turned_rad", "hits"), [(0.0, 0), (0.9, 1)])
def test_a_person_at_the_flank_is_hit_only_if_the_robot_turns(turned_rad, hits):
    times_s = np.linspace(0.0, 1.0, 11)
    places = np.tile([(0.0, 0.0), (0.0, 0.6)], (11, 1, 1))
    shape = {"headings_rad": turned_rad * times_s, "footprint": HULL.footprint}
    trails = (
        Trail("robot1", "robot", 0.5, 1.0, times_s, places[:, 0], **shape),
        Trail("agent", "tracked_agent", 0.25, 1.0, times_s, places[:, 1]),
    )
    found = find_agent_contacts(trails, places, np.ones((11, 2), bool), times_s, np.full(11, 0.1))
    assert (len(found.robot_drove), found.agent_walked) == (hits, ())


@pytest.mark.parametrize(("turned_rad", "overlaps"), [(0.0, 0), (0.9, 1)])
def test_two_robots_side_by_side_overlap_only_if_they_turn(turned_rad, overlaps, monkeypatch):
    times_s = np.linspace(0.0, 1.0, 11)
    places = np.tile([(0.0, 0.0), (0.0, 0.85)], (11, 1, 1))
    shape = {"headings_rad": turned_rad * times_s, "footprint": HULL.footprint}
    names = ("robot1", "robot2")
    trails = tuple(Trail(name, "robot", 0.5, 1.0, times_s, places[:, row], **shape) for row, name in enumerate(names))
    assert len([*find_overlaps(trails, places, np.ones((11, 2), bool), times_s, np.full(11, 0.1))]) == overlaps

    monkeypatch.setattr(body_rules, "hulls_of", lambda _: dict.fromkeys(names, HULL))
    robots = [SimpleNamespace(name=one.peer, place=one.position(0), heading_rad=0.0) for one in trails]
    looks = []
    time = SimpleNamespace(now_s=0.0, call_at=lambda _, look: looks.append(look))
    team = SimpleNamespace(peers={one.name: one for one in robots}, time=time)
    body_rules.BodyRules(SimpleNamespace(robots=robots), team)
    looks.pop()()
    robots[0].heading_rad = robots[1].heading_rad = turned_rad
    with pytest.raises(BrokenRule, match="robot1 and robot2") if overlaps else nullcontext():
        looks.pop()()


def test_mujoco_stops_the_same_body_at_its_front():
    pytest.importorskip("mujoco")
    from launcher.simulate.virtual_team.mujoco_simulator import MujocoSimulator

    robots = {"robot1": SimulatedDisc((3.5, 0.4), 0.5, HULL.footprint)}
    simulator = MujocoSimulator(SimulatorSetup(0, ALLEY, (), robots, {}))
    simulator._data.qpos[3] = 0.0  # the heading, which the seed has drawn
    simulator.step(2.0, {"robot1": (0.3, 0.0)}, {})
    assert simulator.contacts() == []
    simulator.step(4.5, {"robot1": (0.3, 0.0)}, {})
    assert simulator.contacts() == [("robot1", "wall")]
    assert simulator.pose("robot1").x_m == pytest.approx(4.6, abs=0.01)


def test_rviz_draws_the_outline_at_the_reported_heading():
    markers = MissionMarkers("map", 0.5, footprints={"robot1": HULL.footprint})
    state = State(position=(1.0, 2.0), velocity=(0.0, 0.0), mode="arrived", heading_rad=0.5 * math.pi)
    markers.hear(SimpleNamespace(sender="robot1", body=state), 0.0)
    drawn = {one.ns: {(round(at.x, 6), round(at.y, 6)) for at in one.points} for one in markers.draw(0.0).markers}
    assert (drawn["footprints"], drawn["team"]) == ({(0.7, 1.6), (0.7, 2.4), (1.3, 1.6), (1.3, 2.4)}, set())


def test_the_review_finds_the_corner_that_touches_a_wall():
    times_s = np.linspace(0.0, 1.0, 11)
    shape = {"headings_rad": times_s.clip(max=drive(0.0, 1.0).heading_rad), "footprint": HULL.footprint}
    trail = Trail("robot1", "robot", 0.5, 1.0, times_s, np.tile((1.0, 0.4), (11, 1)), **shape)
    trace = SimpleNamespace(testimony=None, true_floor=ALLEY, trails=[trail], control_hz=10.0, routers=(), bumps=())
    (sentence,) = describe_hits(trace, find_wall_contacts(trace, ALLEY), None)
    assert sentence.startswith("robot1 hit a wall 1 time, first at 0.3 s")


@pytest.mark.long
@pytest.mark.further
def test_two_go2_follow_a_person_over_stairs(tmp_path):
    packaged = find_scenario("storeys")
    text = packaged.read_text().replace("townhouse/", f"{packaged.parent}/townhouse/")
    robots = 'count = 2\nprofile = "go2"\nscanner = true\nscan_reach_m = 20\nclimbs = true'
    text = text.replace("count = 3\nclimbs = true\nspeed_m_s = 1.5", robots)
    text = text.replace('[11.5, 2.0, "first"], ', "").replace("announces = false\nbarometer = true", "")
    (tmp_path / "go2.toml").write_text(text.partition("[ranging]")[0])
    ready = prepare(tmp_path / "go2.toml", lambda _: None)
    assert (len(ready.mission.footprints), ready.mission.robot_radius_m) == (2, 0.493)
    trace = simulate(ready.mission, ready.environment, casting=ready.casting, duration_s=60.0)
    assert measure(trace, ready.environment).failures == ()
    for trail in trace.trails:
        assert trail.role != "robot" or trace.space.elevations_m(trail.positions).max() >= 3.5
