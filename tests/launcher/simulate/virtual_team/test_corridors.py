"""Robots let a person past in a narrow corridor. The scenes are those of ``tests.campaigns.corridors``."""

import json
import math

import numpy as np
import pytest
import shapely
from PIL import Image

from agents.core.advice_text import STEP_BACK
from agents.policies import Posts
from launcher.describe.scenario_file.preparation import prepare
from launcher.review.judging.report import measure
from launcher.review.trace.hold_ups import find_hold_ups, longest_hold_up_s
from launcher.simulate.virtual_team import simulate
from planning.paths.polyline import walk
from tests.campaigns.corridors import EXIT, LONGEST_S, Scene, draw_floor, draw_scene, play, stage, write_scenario
from tests.further import further

pytestmark = pytest.mark.long

BRIEF_S = 5.0
DEAD_END = [(5, 4), (15, 4)]


class AllFollow:
    """Sends the robots after the person, on the path from the base station."""

    def __init__(self, site):
        self.site = site

    def plan(self, situation):
        path = self.site.geodesics.path(self.site.inside(situation.agent), self.site.base)
        return Posts({}, dict(zip(sorted(situation.robots), walk(path, [1.5, 3.0]), strict=True)))


class FarGoal(AllFollow):
    def plan(self, _situation):
        return Posts({}, {"robot1": (14.0, 2.5), "robot2": (8.0, 2.5)})


def track_of(trace, name, times_s):
    return next(one for one in trace.trails if one.peer == name).positions_at(np.asarray(times_s, dtype=float))


def find_passes(trace, person="agent"):
    """The robots that the person walks past on their way west, while these are in the corridor."""
    times_s = np.arange(0.0, trace.duration_s, 0.1)
    own_x = track_of(trace, person, times_s)[:, 0]
    robots = {one.peer: track_of(trace, one.peer, times_s)[:, 0] for one in trace.trails if one.role == "robot"}
    return {name for name, x in robots.items() if ((np.diff(np.sign(own_x - x)) < 0) & (x[1:] > 6.5)).any()}


def play_until_arrival(scene):
    return play(scene, ends_at_arrival=True)


def run(file):
    ready = prepare(file, lambda _: None)
    trace = simulate(ready.mission, ready.environment, casting=ready.casting)
    figures = measure(trace, ready.environment)
    assert (figures.failures, figures.errors) == ((), 0)
    return trace


def has_reached(trace, name, goal):
    return np.hypot(*(track_of(trace, name, np.arange(0.0, trace.duration_s, 0.1)) - goal).T).min() < 0.2


@pytest.mark.parametrize(
    ("profile", "width_m", "starts", "duration_s"),
    [("jackal", 1.2, [(2.6, 4.0), (2.0, 2.8)], 42.0), ("turtlebot4", 1.0, [(8.5, 4.0), (7.0, 4.0)], 52.0)],
)
def test_a_person_gets_out_of_a_dead_end_past_two_robots_that_then_follow_again(profile, width_m, starts, duration_s):
    """Both robots follow the person, who goes on round a corner of the hall."""
    floor = draw_floor(DEAD_END, width_m, shapely.box(4, 7, 6, 10), shapely.box(4, 8.2, 12, 10))
    goals = [(14.5, 4.0), (9.0, 9.0)]
    scene = Scene("dead end", floor, goals, duration_s, profile, starts=starts, pause_s=4.0)
    outcome = play(scene._replace(tables=f'[planning]\npolicy = "{__name__}:AllFollow"'))
    assert outcome.arrives and outcome.held_s <= BRIEF_S and not outcome.failures
    assert find_passes(outcome.trace) == {"robot1", "robot2"}

    tracks = [one.positions for one in outcome.trace.trails if one.role == "robot"]
    assert all(np.hypot(*(one[one[:, 0].argmax() :] - (6.0, 4.0)).T).min() < 1.0 for one in tracks), "both come back"
    assert any(one[-1, 1] > 8.0 for one in tracks), "one follows round the corner"


def test_a_person_steps_into_the_lane_from_a_side_door():
    """One robot's post is right before the door, and the other's is on the person's way out."""
    scene = stage("side", 1.2)._replace(starts=[(15.45, 4.0), (12.5, 4.0)], goals=[EXIT], duration_s=24.0)
    outcome = play_until_arrival(
        scene._replace(start=(15.45, 0.0), tables='[planning]\npolicy = "still"\nwithout = "all"')
    )
    assert outcome.arrives and outcome.held_s <= LONGEST_S and not outcome.failures  # they step back for robot2 to turn
    assert "robot2" in find_passes(outcome.trace)


def test_two_jackals_that_stand_abreast_open_a_gap():
    """Neither of them alone bars the corridor of 2.2 m."""
    scene = Scene("", draw_floor(DEAD_END, 2.2), [EXIT], 16.0, starts=[(10.0, 3.45), (10.0, 4.55)], start=(14.5, 4.0))
    outcome = play_until_arrival(scene._replace(tables='[planning]\npolicy = "still"\nwithout = "all"'))
    assert outcome.arrives and outcome.held_s <= BRIEF_S and not outcome.failures


def test_a_jackal_on_its_lane_lets_a_teammate_out_of_a_stretch_without_one():
    floor = draw_floor(DEAD_END, 1.1, shapely.box(4, 3.4, 11, 4.62))
    scene = Scene("", floor, [EXIT], 30.0, starts=[(11.6, 4.0), (10.3, 4.0)], start=(14.5, 4.0))
    outcome = play_until_arrival(scene._replace(tables='[planning]\npolicy = "still"\nwithout = "all"'))
    assert outcome.arrives and outcome.held_s <= LONGEST_S and not outcome.failures


def test_a_robot_ahead_of_the_person_drives_on_to_a_room_if_there_is_no_lane():
    outcome = play(stage("ahead", 1.1))
    assert outcome.arrives and outcome.held_s <= BRIEF_S and not outcome.failures
    x = track_of(outcome.trace, "robot1", np.arange(22.0))[:, 0]
    assert x.max() > 15.0, "it drives on at least to the door of the room at the side"


def test_the_phone_asks_the_person_to_step_back_for_a_jackal_that_cannot_turn():
    scene = Scene("", draw_floor(DEAD_END, 1.1), [EXIT], 28.0, starts=[(11.0, 4.0), (2.2, 5.0)], start=(12.0, 4.0))
    outcome = play_until_arrival(scene._replace(agent="heeds = true\nmanners = { steps_aside = false }"))
    assert STEP_BACK in [one.text for _, one in outcome.trace.persons["agent"].advised]
    assert outcome.arrives and 0.0 < outcome.held_s <= LONGEST_S and not outcome.failures


def test_a_jackal_that_is_caught_at_a_corner_backs_off_for_a_run_up_to_its_lane():
    """The person comes round the corner, steps back and rests. The robot keeps out of the way until they return."""
    floor = draw_floor([(5, 4), (12, 4), (12, 9)], 1.22)
    outcome = play_until_arrival(
        Scene("", floor, [EXIT], 30.0, starts=[(10.6, 4.0), (2.2, 5.0)], start=(12.0, 5.5), pause_s=8.0)
    )
    assert outcome.arrives and not outcome.failures
    assert len(find_hold_ups(outcome.trace)) == 1


def test_lanes_on_a_grid_with_rough_walls_and_a_cabinet(tmp_path):
    floor = draw_floor(DEAD_END, 1.5).difference(shapely.box(9.0, 3.0, 10.0, 3.45))
    x, y = np.meshgrid(np.arange(-0.475, 16.0, 0.05), np.arange(8.475, -0.5, -0.05))
    is_rough = ~shapely.contains_xy(floor.buffer(-0.05), x, y) & (np.random.default_rng(0).random(x.shape) < 0.3)
    Image.fromarray(np.uint8(254 * (shapely.contains_xy(floor, x, y) & ~is_rough))).save(tmp_path / "grid.png")
    (tmp_path / "grid.yaml").write_text("image: grid.png\nresolution: 0.05\norigin: [-0.5, -0.5, 0.0]\n")

    file = write_scenario(Scene("", floor, [(14.4, 4.0), EXIT], 30.0, pause_s=4.0), tmp_path)
    file.write_text(file.read_text().replace("floor.json", "grid.yaml"))
    trace = run(file)
    assert find_passes(trace) and has_reached(trace, "agent", EXIT) and longest_hold_up_s(trace) <= BRIEF_S


def test_a_driven_robot_gets_out_past_the_jackals():
    scene = Scene("", draw_floor(DEAD_END, 1.4), [(14.4, 4.0), EXIT], 30.0, pause_s=4.0)
    outcome = play_until_arrival(scene._replace(agent='kind = "robot"\nradius_m = 0.28'))
    assert find_passes(outcome.trace) and outcome.arrives and outcome.held_s <= BRIEF_S and not outcome.failures


def test_a_crew_gets_out_one_after_the_other(tmp_path):
    second = 'start = [3.5, 5.0]\nbehaviour = "script"\ngoals = [[13.5, 4.0], [3.0, 7.0]]\npause_s = 7.0'
    scene = Scene("", draw_floor(DEAD_END, 1.3), [(14.5, 4.0), EXIT], 34.0, pause_s=4.0)
    file = write_scenario(
        scene._replace(tables=f"[agents.ben]\n{second}\nspeed_m_s = 1.3\nannounces = false"), tmp_path
    )
    file.write_text(file.read_text().replace("[agent]", "[agents.ada]"))
    trace = run(file)
    assert find_passes(trace, "ada") and find_passes(trace, "ben") and longest_hold_up_s(trace) <= BRIEF_S
    assert has_reached(trace, "ada", EXIT) and has_reached(trace, "ben", (3.0, 7.0))


@pytest.mark.parametrize("robots", ["speed_m_s = 1.0", 'profile = "jackal", scanner = true'])
def test_a_resting_robot_lets_a_teammate_pass_and_returns(tmp_path, robots):
    """The policy steers alone, so the leader does not swap the two goals."""
    floor = shapely.union_all([shapely.box(0, 0, 5, 5), shapely.box(4, 1.95, 12, 3.05), shapely.box(11, 0, 16, 5)])
    (tmp_path / "floor.json").write_text(json.dumps({"outer": floor.exterior.coords[:-1]}))
    (file := tmp_path / "pass.toml").write_text(f"""
map = "floor.json"
duration_s = 18.0
base = {{ position = [1.0, 1.0] }}
agent = {{ start = [1.0, 4.2], behaviour = "goals" }}
robots = {{ starts = [[2.5, 2.5], [8.0, 2.5]], {robots} }}
planning = {{ policy = "{__name__}:FarGoal", without = "all" }}
""")
    trace = run(file)
    assert math.dist(track_of(trace, "robot1", [15.0])[0], (14.0, 2.5)) < 0.3
    assert math.dist(track_of(trace, "robot2", [18.0])[0], (8.0, 2.5)) < 0.4


def test_a_resting_jackal_pulls_over_for_a_teammate_whose_goal_is_in_the_same_corridor(tmp_path):
    """Two Jackals can pass each other in 2.3 m, but not while one of them stands in the middle."""
    floor = shapely.union_all([shapely.box(0, 0, 5, 5), shapely.box(4, 1.35, 20, 3.65)])
    (tmp_path / "floor.json").write_text(json.dumps({"outer": floor.exterior.coords[:-1]}))
    (file := tmp_path / "pass.toml").write_text(f"""
map = "floor.json"
duration_s = 20.0
base = {{ position = [1.0, 1.0] }}
agent = {{ start = [1.0, 4.2], behaviour = "goals" }}
robots = {{ starts = [[2.5, 2.5], [8.0, 2.5]], profile = "jackal", scanner = true }}
planning = {{ policy = "{__name__}:FarGoal", without = "all" }}
""")
    trace = run(file)
    assert math.dist(track_of(trace, "robot1", [20.0])[0], (14.0, 2.5)) < 0.7
    assert math.dist(track_of(trace, "robot2", [20.0])[0], (8.0, 2.5)) < 0.7


@pytest.mark.parametrize("seed", [1, 2, *further(*range(3, 9))])
def test_nobody_stays_penned_in_a_drawn_corridor(seed):
    outcome = play_until_arrival(draw_scene(seed))
    assert outcome.arrives and outcome.held_s <= LONGEST_S and not outcome.failures
