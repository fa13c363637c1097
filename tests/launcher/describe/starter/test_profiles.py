"""The key ``profile``: what it sets, what overrides it, and which doors its robots pass."""

from __future__ import annotations

import re

import pytest

from agents.mission import brief
from agents.peer.planners import roadmap_for
from launcher.describe.scenario_file.fleet_reach import warn_of_doors
from launcher.describe.scenario_file.ground import Ground
from launcher.describe.scenario_file.preparation import make_mission, prepare
from launcher.describe.scenario_file.scenario import ScenarioFault
from planning.world.world import World
from tests.launcher.describe.starter.floors import offices
from tests.launcher.describe.starter.profile_scenarios import FILE, read
from tests.places import ROOT

CORNERS = "[ [0.4, 0.3], [-0.4, 0.3], [-0.4, -0.3], [0.4, -0.3] ]"

JAZZY_JACKAL = "[[0.18, 0.15], [-0.18, 0.15], [-0.18, -0.15], [0.18, -0.15]]"
"""The size that clearpath_nav2_demos gives a Jackal on Jazzy."""


def test_a_robots_keys_go_before_its_profile_and_that_before_the_teams() -> None:
    scenario = read(
        'profile = "jackal"\nspeed_m_s = 1.2\n[robots.robot2]\nprofile = "turtlebot3"\n'
        '[robots.robot3]\nprofile = "turtlebot4"\nspeed_m_s = 0.46\n'
    )
    mission = make_mission(scenario, ((1.0, 1.0), (2.0, 1.0), (3.0, 1.0)), None, {}, None)
    robots = [mission.build_of(f"robot{number}") for number in (1, 2, 3)]
    sizes = [(one.robot_radius_m, one.robot_speed_m_s) for one in robots]
    assert sizes == [
        (0.334, 1.2),
        (0.105, 0.205),
        (0.175, 0.46),
    ]
    assert robots[2].braking_m == pytest.approx(0.46 * 0.3 + 0.46**2 / (2 * 0.9))


def test_a_profile_fits_robots_with_and_without_drivers() -> None:
    assert read('[robots.robot2]\nprofile = "turtlebot4"\ndriver = "ros2"\n').body == "differential"
    assert read('profile = "jackal"\ndriver = "ros2"\ndeceleration_m_s2 = 1\n').robots.deceleration_m_s2 == 1.0


@pytest.mark.parametrize(
    ("robots", "said"),
    [
        ('profile = "turtlebot"', "robots.profile is 'turtlebot'; did you mean 'turtlebot"),
        ('[robots.robot1]\nprofile = "husky"', "robots.robot1.profile is 'husky'; choose one of turtlebot3,"),
        ("profile = [1]", "robots.profile is a list"),
        ("door_margin_m = 0.1", "robots.door_margin_m is given, and only a scanner finds the jambs"),
        ("[robots.robot2]\ndoor_margin_m = 0.1", "robots.robot2.door_margin_m is given, and only a scanner"),
        ("scanner = true\ndoor_margin_m = 0.05", "robots.door_margin_m is out of range; it must be at least 0.1"),
        ("deceleration_m_s2 = 9", "a disc has no such limit"),
        ('footprint = "[[1, 1], [2"', "robots.footprint is not a list of corners"),
        ("robot2.footprint = [[1, 1], [-1, 1]]", "robots.robot2.footprint has fewer than three"),
        ("footprint = [[254, 0], [-254, 216], [-254, -216]]", "give the corners in metres"),
        ("footprint = [[nan, 0], [-1, 1], [-1, -1]]", "give the corners in metres"),
        ("footprint = [[1, 1], [-1, -1], [-1, 1], [1, -1]]", "crosses itself"),
        ("footprint = [[0, 0], [1, 0], [1, 1], [0, 1]]", "does not surround [0, 0]"),
        (f"footprint = {CORNERS}\nradius_m = 0.3", "the footprint reaches 0.5 m; remove radius_m"),
        ('profile = "jackal"\nradius_m = 0.2', "robots.radius_m is 0.2, and a Clearpath Jackal sweeps 0.334 m"),
        ('profile = "turtlebot4"\nrobot2.radius_m = 0.17', "robots.robot2.radius_m is 0.17, and a TurtleBot 4"),
        ('profile = "go2"\nradius_m = 0.35', "a Unitree Go2 sweeps 0.383 m"),
        (f'profile = "jackal"\nfootprint = {JAZZY_JACKAL}', "which is 0.508 m long and 0.432 m wide"),
        (f'robot3 = {{ profile = "turtlebot4", footprint = {JAZZY_JACKAL} }}', "robots.robot3.footprint does not"),
        ('profile = "jackal"\nfootprint = [[0.7, 0.3], [-0.1, 0.3], [-0.1, -0.3], [0.7, -0.3]]', "does not cover"),
    ],
)
def test_faults_are_named(robots: str, said: str) -> None:
    with pytest.raises(ScenarioFault, match=re.escape(said)):
        read(robots)


@pytest.mark.parametrize(
    ("keys", "radius_m"),
    [
        ('profile = "jackal"\nfootprint = [[0.254, 0.215], [-0.254, 0.215], [-0.254, -0.215], [0.254, -0.215]]', 0.333),
        ('profile = "go2"\nfootprint = [[0.35, 0.155], [-0.35, 0.155], [-0.35, -0.155], [0.35, -0.155]]', 0.383),
        (f'profile = "turtlebot4"\nfootprint = {CORNERS}', 0.5),
        ('radius_m = 0.1\nrobot1.profile = "jackal"', 0.334),
    ],
    ids=["data sheet", "at rest", "with a payload", "beside smaller robots"],
)
def test_a_size_that_covers_the_profiles_robot_is_taken(keys: str, radius_m: float) -> None:
    assert read(keys).by_robot["robot1"].robots.radius_m == pytest.approx(radius_m, abs=0.001)


def test_robots_pass_the_doors_that_the_manual_names_and_no_narrower_ones() -> None:
    page = (ROOT / "docs" / "reference" / "fleets.md").read_text(encoding="utf-8")
    rows = re.findall(r'^\| `"(\w+)"` \|.* \| ([\d.]+) m \| ([\d.]+) m \|$', page, re.MULTILINE)
    assert len(rows) == 4
    for profile, *doors_m in rows:
        for scanner, door_m in zip(("true", "false"), map(float, doors_m), strict=True):
            scenario = read(f'profile = "{profile}"\nscanner = {scanner}')
            assert scenario.door_width_m == pytest.approx(door_m, abs=0.005)
            mission = make_mission(scenario, ((2.0, -1.0), (3.0, -1.0), (4.0, -1.0)), None, {}, None)
            for more_m in (-0.01, 0.01):
                free = roadmap_for(brief(mission), World(offices(door_m + more_m, rooms=1), (1.0, -1.0))).graph.free
                assert free.contains([(3.0, 3.0)])[0] == (more_m > 0.0)


@pytest.mark.parametrize(
    ("keys", "door_m"),
    [
        ("tracking_error_m = 0.15", 2 * (0.216 + 0.1 + 0.05)),
        ("pose_noise_m = 0.1", 2 * (0.216 + 0.1 + 0.2)),  # a scanner does not correct noise
        ("tracking_error_m = 0.15\ndoor_margin_m = 0.12", 2 * (0.216 + 0.12)),
        ("door_margin_m = 1", 2 * (0.216 + 0.2)),
    ],
)
def test_larger_errors_than_those_of_the_profile_need_wider_doors(keys: str, door_m: float) -> None:
    assert read(f'profile = "jackal"\nscanner = true\n{keys}').door_width_m == pytest.approx(door_m)


class PathDriver:
    def __init__(self, name): ...

    pose = drive = stop = print


@pytest.mark.parametrize(
    ("keys", "widths_m"),
    [
        (f"footprint = {CORNERS}", [0.6, 0.6]),
        (f'robot2.footprint = "{CORNERS}"', [0.4, 0.6]),
        (f'footprint = {CORNERS}\nbody = "disc"', [1.0, 1.0]),
        (f'footprint = {CORNERS}\n[planning]\nmotion = "stages"', [1.0, 1.0]),
        ('profile = "jackal"\nrobot2.radius_m = 0.35', [0.432, 0.7]),
        ('profile = "jackal"\ndriver = "zenoh"', [0.668, 0.668]),
        ('profile = "jackal"\ndriver = "ros2"\nrobot2.options.command = "path"', [0.432, 0.668]),
    ],
)
def test_a_robot_has_its_footprint_only_if_sightline_steers_its_heading(keys: str, widths_m: list[float]) -> None:
    scenario = read(keys)
    team = brief(make_mission(scenario, ((1.0, 1.0), (3.0, 1.0), (5.0, 1.0)), None, {}, None)).team
    assert [2.0 * team.robots[name].box.side_m for name in ("robot1", "robot2")] == widths_m
    assert scenario.door_radii == team.door_radii


def test_a_driver_without_velocities_is_planned_as_a_disc() -> None:
    scenario = read(f'profile = "jackal"\nscanner = true\ndriver = "{__name__}:PathDriver"')
    ready = prepare(FILE, lambda _: None, (scenario, Ground(FILE, offices(0.8))))
    assert ready.scenario.door_radii == ready.mission.door_radii
    assert "0.80 m wide, and the robots need more than 0.87 m" in warn_of_doors(ready)[0]


def test_a_team_that_is_much_slower_than_the_person_is_warned_of() -> None:
    scenario = read('profile = "turtlebot4"\nscanner = true')
    (warning,) = prepare(FILE, lambda _: None, (scenario, Ground(FILE, offices(0.8)))).warnings
    assert "no robot drives faster than 0.306 m/s" in warning and "agent.heeds = true" in warning
