"""Robots that differ: what a scenario says of each, and what `check` and the judge make of it."""

import pytest
from msgspec import structs

from agents.mission import brief
from launcher.describe.scenario_file.fleet_reach import describe_reach
from launcher.describe.scenario_file.preparation import prepare
from launcher.describe.scenario_file.scenario import ScenarioFault, read_scenario
from protocol.messages import MemberWay, OrderedMotion
from tests.agents.thesis.stages.judges import judge_of
from tests.planning.motion.floors import FLOOR

TEAM = """map = "floor.json"
[base]
position = [1.0, 1.0]
[agent]
start = [4.0, 5.0]
[robots]
starts = [[2.0, 0.25], [3.0, 3.0], [1.0, 4.0]]
speed_m_s = 1.5
"""

MIXED = """[robots.robot2]
radius_m = 0.5
speed_m_s = 0.4
ranges = false
[robots.robot3]
pose_error_m = 0.15
tracking_error_m = 0.1
range_bound_m = 0.5
"""


def write(folder, tables):
    FLOOR.save(folder / "floor.json")
    (file := folder / "team.toml").write_text(TEAM + tables, encoding="utf-8")
    return file


@pytest.fixture(scope="module")
def mixed(tmp_path_factory):
    return prepare(write(tmp_path_factory.mktemp("fleet"), MIXED), lambda _: None)


def test_each_robot_has_its_own_values_and_the_mission_has_bounds_for_all(mixed):
    mission = mixed.mission
    team = brief(mission).team
    assert [(own.speed_m_s, own.clear_radius_m, own.ranges, own.range_bound_m) for own in team.robots.values()] == [
        (1.5, 0.2, True, 0.2),
        (0.4, 0.5, False, 0.2),
        (1.5, 0.45, True, 0.5),
    ]
    assert (mission.robot_speed_m_s, mission.robot_radius_m, mission.margin_m) == (1.5, 0.5, 0.25)
    assert (team.envelope.speed_m_s, team.envelope.clear_radius_m) == (1.5, 0.75)


def test_check_blames_the_radius_of_one_robot_and_the_margin_of_another(mixed):
    small, inexact, margin, wide, radius = describe_reach(mixed)
    assert "robot1" in small and "100 %" in small
    assert "robot3" in inexact and "0.80 m wide. The margin is to blame" in margin
    assert "robot2" in wide and "61 %" in wide and "0.80 m wide. The size is to blame" in radius


@pytest.mark.parametrize(
    ("robot", "radius_m", "speed_m_s", "fault"),
    [("robot1", 0.2, 1.5, ""), ("robot2", 0.5, 0.4, ""), ("robot2", 0.2, 0.4, "radius"), ("robot2", 0.5, 1.5, "limit")],
)
def test_the_judge_holds_each_robot_to_its_own_size_and_speed(mixed, robot, radius_m, speed_m_s, fault):
    base = MemberWay(member="base", radius_m=0.0, speed_m_s=1.0, waypoints=((1.0, 1.0),), stages=(0, 0))
    way = structs.replace(
        base, member=robot, radius_m=radius_m, speed_m_s=speed_m_s, waypoints=((3.0, 3.0), (4.0, 3.0)), stages=(0, 1)
    )
    motion = OrderedMotion(plan=0, revision=0, first_stage=0, released=-1, ways=(base, way), connection="none")
    verdict = judge_of(mixed.mission, FLOOR)(motion)
    assert fault in verdict and bool(verdict) == bool(fault)


def test_check_warns_of_a_battery_that_is_all_reserve(tmp_path):
    # By the manual: 4 m out, 1.5 times that for the relief and for the way home, and twice 10 s are 95 % of the least.
    # That is 32.3 s at 1.5 m/s, and 63.2 s at 0.4 m/s.
    tables = "battery_s = 33\n[robots.robot1]\nbattery_s = 32\n[robots.robot2]\nspeed_m_s = 0.4\n"
    (warning,) = (one for one in prepare(write(tmp_path, tables), lambda _: None).warnings if "battery_s" in one)
    assert warning.startswith("battery_s of robot1, robot2 is all reserve") and warning.endswith("more than 64 s")


@pytest.mark.parametrize(
    ("keys", "sentence"),
    [
        ("latency_s = 0.3", "robots.robot2.latency_s is given, and a disc has no such limit"),
        ("ranges = false\nrange_bound_m = 0.3", "robot2 has no ranging radio"),
        ("pose_noise_m = 0.2\npose_error_m = 0.1", r"more than robots.robot2.pose_error_m"),
        ('body = "tracks"', "robots.robot2.body is 'tracks'"),
    ],
)
def test_what_does_not_fit_one_robot_names_its_table(tmp_path, keys, sentence):
    with pytest.raises(ScenarioFault, match=sentence):
        read_scenario(write(tmp_path, f"[robots.robot2]\n{keys}\n"))
