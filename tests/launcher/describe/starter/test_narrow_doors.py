"""Robots with profiles in simulated missions through doors that are too narrow for their whole margin."""

from __future__ import annotations

from typing import NamedTuple

import numpy as np
import pytest
import shapely
from typer.testing import CliRunner

from launcher.cli import app
from launcher.describe.scenario_file.fleet_reach import describe_reach, warn_of_doors
from launcher.describe.scenario_file.preparation import prepare
from launcher.describe.scenario_file.team_reach import describe_share
from launcher.review.judging.report import measure
from launcher.simulate.virtual_team import simulate
from planning.map_files.grid_writer import write_grid
from tests.further import FURTHER, further
from tests.launcher.describe.starter.floors import floor_of, rooms
from tests.launcher.describe.starter.profile_scenarios import read, with_one_line

pytestmark = pytest.mark.filterwarnings("ignore::UserWarning")

PUSHED_S = 0.25

CART = [[0.45, 0.3], [-0.4, 0.3], [-0.4, -0.3], [0.45, -0.3]]

SCENARIO = """
map = "plan.json"
duration_s = {duration_s}
world.map = "true.json"
base.position = [0.6, 0.6]
agent = {{ start = [2.45, 4.0], behaviour = "script", goals = [{goal}], speed_m_s = 0.6, start_after_s = 0 }}
[robots]
starts = [[2.45, 1.3], [1.3, 1.3], [3.6, 1.3]]
profile = "{profile}"
scanner = true
pose_noise_m = 0.02
pose_jump_m = 0.2
{robots}
[planning]
motion = "steering"
{more}
"""

ALONE = """
map = "plan.json"
duration_s = {duration_s}
world.map = "true.json"
base.position = [2.45, 0.3]
agent.start = [4.6, 4.3]
agent.behaviour = "goals"
robots = {{ starts = [[2.45, 1.0]], profile = "{profile}", footprint = [], scanner = true, pose_noise_m = 0.02 }}
"""


def prepared(folder, profile, plan, true=None, more="", duration_s=14.0, goal=(4.4, 5.9), robots="", scenario=SCENARIO):
    floor_of(plan).save(folder / "plan.json")
    floor_of(true or plan).save(folder / "true.json")
    (folder / "doors.toml").write_text(
        scenario.format(profile=profile, duration_s=duration_s, more=more, goal=list(goal), robots=robots)
    )
    return prepare(folder / "doors.toml", lambda _: None)


class Passage(NamedTuple):
    passed: bool
    """Whether a robot has left the first door behind."""
    gap_m: float
    """The least distance between a robot's outline and a true wall."""
    fastest_m_s: float
    """Of a robot whose centre was in the first door."""
    is_paced: bool
    """Whether it kept 0.05 m there at 0.4 m/s, and in proportion up to the 0.15 m that a Jackal needs at 2 m/s."""


def drive(ready, **more) -> Passage:
    trace = simulate(ready.mission, ready.environment, seed=1, casting=ready.casting, **more)
    metrics = measure(trace, ready.environment)
    assert (metrics.wall_contacts, metrics.failures, metrics.errors) == ((), (), 0)
    passed = False
    gap_m = np.inf
    fastest_m_s = 0.0
    is_paced = True
    for trail in (trail for trail in trace.trails if trail.role == "robot"):
        north_m = trail.positions[:, 1]
        walls = ready.true_floor.polygon.boundary
        passed |= north_m.max() > 2.4 + trail.radius_m
        gap_m = min(gap_m, (gaps_m := trail.hull.gaps_m(walls, trail.positions, trail.headings_rad, np.inf)).min())
        speeds = np.hypot(*np.diff(trail.positions, axis=0).T) / np.maximum(np.diff(trail.times_s), 1e-9)
        is_in_door = (np.abs(north_m[1:] - 2.3) < 0.1) & (trail.times_s[:-1] > PUSHED_S)
        fastest_m_s = max(fastest_m_s, speeds[is_in_door].max(initial=0.0))
        is_paced &= (gaps_m[1:] >= np.interp(speeds, (0.4, 2.0), (0.05, 0.15)))[is_in_door].all()
    return Passage(passed, gap_m, fastest_m_s, is_paced)


@pytest.mark.long
@pytest.mark.parametrize(
    ("profile", "door_m"),
    [pytest.param("turtlebot3", 0.8, marks=FURTHER), ("turtlebot4", 0.8), pytest.param("jackal", 0.9, marks=FURTHER)],
)
def test_each_robot_passes_its_door_with_the_margins_of_its_ros_profile(tmp_path, profile, door_m):
    simulated = read(f'profile = "{profile}"\nscanner = true')
    real = with_one_line(profile)
    assert simulated.door_radii == real.door_radii
    error = f"pose_error_m = {real.robots.pose_bound_m}"
    ready = prepared(tmp_path, profile, rooms(door_m), duration_s=14.0 if profile == "jackal" else 22.0, robots=error)
    assert describe_reach(ready) == []
    passage = drive(ready)
    assert passage.passed
    assert passage.gap_m > 0.05
    assert passage.fastest_m_s > 0.1 and passage.is_paced


@pytest.mark.long
def test_a_jackal_steers_by_the_jambs_of_a_door_that_is_not_where_the_plan_has_it(tmp_path):
    passage = drive(prepared(tmp_path, "jackal", rooms(0.9), rooms(0.9, aside_m=0.09)))
    assert passage.passed
    assert passage.gap_m > 0.05, "on the plan's middle it would have 0.026 m"


@pytest.mark.long
def test_a_jackal_stays_out_of_a_door_that_is_narrower_than_the_plan_has_it(tmp_path):
    passage = drive(prepared(tmp_path, "jackal", rooms(0.9), rooms(0.48)))
    assert (passage.passed, passage.fastest_m_s) == (False, 0.0)


@pytest.mark.long
@pytest.mark.parametrize(
    "more",
    [*further('policy = "convoy"', 'placements = "cells"'), '[robots.robot2]\nprofile = "turtlebot3"'],
    ids=["another policy", "cells", "mixed fleet"],
)
def test_a_jackal_passes_with_any_planner_and_beside_smaller_robots(tmp_path, more):
    assert drive(prepared(tmp_path, "jackal", rooms(0.9), more=more)).passed


def test_check_names_the_door_that_is_too_narrow_even_at_a_crawl(tmp_path):
    _, door = describe_reach(prepared(tmp_path, "jackal", rooms(0.61), goal=(2.45, 3.0)))
    assert "is 0.61 m wide" in door and "needs 0.63 m" in door and "widen it on the map" in door
    assert "grid" not in door and "door_margin_m" not in door


@pytest.mark.long
def test_only_a_grid_is_said_to_show_doors_too_narrow(tmp_path):
    write_grid(tmp_path / "scan.yaml", rooms(0.6), shapely.Polygon())
    scenario = (
        ALONE.replace("plan.json", "scan.yaml").replace("[4.6, 4.3]", "[4.6, 1.3]").replace("footprint = [], ", "")
    )
    _, door = describe_reach(prepared(tmp_path, "jackal", rooms(0.6), scenario=scenario))
    assert "A grid shows doors too narrow" in door


@pytest.mark.long
def test_a_robot_without_a_profile_is_told_the_door_margin_that_lets_it_pass(tmp_path):
    cart = ALONE.replace('profile = "{profile}", footprint = []', f"{{robots}}footprint = {CART}")
    barred = prepared(tmp_path, "", rooms(0.9), scenario=cart)
    for told in (describe_reach(barred)[1], *warn_of_doors(barred)):
        assert "0.80 m are enough with door_margin_m = 0.1" in told and "grid" not in told
    with pytest.raises(ValueError, match=r"is too narrow: .* door_margin_m = 0.1"):
        prepared(tmp_path, "", rooms(0.9), scenario=cart.replace("[4.6, 4.3]", "[4.6, 6.5]"))
    assert describe_reach(prepared(tmp_path, "", rooms(0.9), scenario=cart, robots="door_margin_m = 0.1, ")) == []
    assert "door_margin_m" not in warn_of_doors(prepared(tmp_path, "", rooms(0.75), scenario=cart))[0]


def test_a_goal_behind_a_narrow_door_is_refused_for_the_door_and_not_for_the_radio(tmp_path):
    with pytest.raises(ValueError, match=r"door at .* is too narrow: it is 0.60 m wide, .* 0.63 m") as refusal:
        prepared(tmp_path, "jackal", rooms(0.6), more='[radio]\nmodel = "path-loss"')
    assert "radio." not in str(refusal.value)


def test_plan_passes_the_doors_that_a_footprint_passes_and_names_one_that_stops_a_disc(tmp_path):
    prepared(tmp_path, "go2", rooms(0.7), scenario=SCENARIO.replace("[1.3, 1.3], [3.6,", "[1.2, 1.3], [3.7,"))
    words = ["plan", str(tmp_path / "doors.toml")]
    assert CliRunner().invoke(app, words).exit_code == 0
    assert "too narrow: it is 0.70 m wide" in CliRunner().invoke(app, [*words, "--radius", "0.383"]).output


def test_check_says_which_floor_it_means_if_a_door_stops_the_person_too(tmp_path):
    ready = prepared(tmp_path, "jackal", rooms(0.3), scenario=ALONE.replace("[4.6, 4.3]", "[4.6, 1.3]"))
    assert describe_share(ready.casting.roadmap) == "practically all of the floor that the person can get to"


def test_check_does_not_blame_a_door_that_is_wide_enough_for_a_narrow_dead_end_behind_it(tmp_path):
    _, door = describe_reach(prepared(tmp_path, "jackal", shapely.union(rooms(0.9), shapely.box(5.0, 0.5, 15.0, 1.5))))
    assert "is 1.00 m wide. A robot could crawl through" in door


@pytest.mark.long
def test_a_robot_that_was_pushed_into_a_door_drives_out_of_it(tmp_path):
    ready = prepared(tmp_path, "jackal", rooms(0.9))

    def push(team, ends_s):
        team.time.run_until(PUSHED_S)
        team.peers["robot1"]._body._place = (2.48, 2.25)
        team.time.run_until(ends_s)
        return ends_s

    passage = drive(ready, conduct=push)
    assert passage.passed and passage.gap_m > 0.05 and passage.is_paced


@pytest.mark.long
def test_a_jackal_whose_driver_takes_paths_steers_by_the_jambs_too(tmp_path, monkeypatch):
    """It has the door to itself, on its way to a person who stands in the next room."""
    monkeypatch.setattr("agents.simulated.bodies.differential.DifferentialDriver.wheel_limits", None)
    passage = drive(prepared(tmp_path, "jackal", rooms(0.9), rooms(0.9, aside_m=0.09), scenario=ALONE))
    assert passage.passed and passage.fastest_m_s < 0.5
    assert passage.gap_m > 0.05, "on the plan's middle it would have 0.026 m"
