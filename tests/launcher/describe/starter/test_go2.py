"""The Go2 as it is sold: what its lidar allows, what is warned of, and that scenarios for its data sheet still run."""

from __future__ import annotations

import re
from pathlib import Path

import pytest

from agents.mission import brief
from agents.robot.perception.body import SteeredBody
from launcher.describe.scenario_file.drivers import checked_drivers
from launcher.describe.scenario_file.go2_checks import check_go2
from launcher.describe.scenario_file.ground import Ground
from launcher.describe.scenario_file.preparation import make_mission, prepare
from launcher.describe.scenario_file.scenario import ScenarioFault, find_scenario
from tests.campaigns.keeping_up.go2 import follow_walker
from tests.campaigns.keeping_up.queues import WALKS_M_S
from tests.launcher.describe.starter.floors import offices
from tests.launcher.describe.starter.profile_scenarios import FILE, options_of, read
from tests.places import ROOT

ONE_DOMAIN = 'profile = "go2"\ndriver = "ros2"\noptions.zenoh_router = "tcp/127.0.0.1:7447"\n'
REAL = ONE_DOMAIN + "".join(f"robot{number}.options.domain = {number}\n" for number in (1, 2, 3))
STARTS = (1.0, 1.0), (3.0, 1.0), (5.0, 1.0)


def allowed_m_s(keys: str) -> float:
    """The top speed that the guard gives to a Go2 with these keys."""
    briefing = brief(make_mission(read(f'profile = "go2"\nscanner = true\n{keys}'), STARTS, None, {}, None))
    robot = briefing.team.robots["robot1"]
    return SteeredBody.of(robot, briefing.team.door_radii, briefing.rates, robot.wheel_limits).top_m_s


def test_the_profile_and_the_manual_have_the_speeds_that_the_guard_allows() -> None:
    assert allowed_m_s("speed_m_s = 2.5") == read('profile = "go2"').robots.speed_m_s
    page = (ROOT / "docs" / "reference" / "fleets.md").read_text(encoding="utf-8")
    reaches, speeds = (
        re.search(rf"^\| {title} \|(.*)\|$", page, re.M) for title in ("`scan_reach_m`", "top speed, m/s")
    )
    assert reaches and speeds
    allowed = [allowed_m_s(f"scan_reach_m = {cell}") for cell in reaches[1].split("|")]
    assert allowed == pytest.approx([float(cell) for cell in speeds[1].split("|")], abs=0.05)


@pytest.mark.parametrize(
    ("keys", "speeds_m_s"),
    [
        ("scanner = true\nrobot2.scan_reach_m = 20", [0.4, 2.5, 0.4]),
        ("scanner = true\nspeed_m_s = 1.5\nrobot2.scan_reach_m = 20", [1.5, 1.5, 1.5]),
        ('scanner = true\nscan_reach_m = 20\nrobot2.profile = "go2"\nrobot3.profile = "jackal"', [2.5, 0.4, 2.0]),
        ("scan_reach_m = 20", [2.5, 2.5, 2.5]),
    ],
)
def test_an_added_lidar_gives_the_speed_of_the_data_sheet(keys: str, speeds_m_s: list[float]) -> None:
    assert [one.robots.speed_m_s for one in read(f'profile = "go2"\n{keys}').by_robot.values()] == speeds_m_s


def test_only_the_profiles_own_scan_is_made_of_its_cloud() -> None:
    options = options_of(read(f'{REAL}robot2.options.scan = "top"\nrobot3.scanner = false'))
    assert [(one.cloud, one.scan) for one in options] == [("point_cloud2", "obstacle_scan"), ("", "top"), ("", "")]


@pytest.mark.parametrize("keys", [REAL, 'profile = "go2"', 'profile = "go2"\ndriver = "zenoh"'])
def test_it_keeps_a_command_for_a_second_and_takes_no_stairs(keys: str) -> None:
    scenario = read(keys)
    build = make_mission(scenario, STARTS, None, checked_drivers(FILE, scenario), None).build_of("robot1")
    assert (build.wheel_limits.timeout_s, build.climb_m_s) == (1.0, None)


@pytest.mark.parametrize(
    ("keys", "said"),
    [
        ("", ""),
        ('scan_reach_m = 20\noptions.cloud = "livox/lidar"', ""),
        ('options.scan = "scan"\noptions.use_sim_time = true', ""),
        ('options.scan = "/scan"', "misses all below 0.4 m"),
        ("options.cloud_heights_m = [0.05, 0.5]", "can miss a lying person"),
        ("scan_reach_m = 20", "own cloud shows 3 m"),
        ("speed_m_s = 2", "own lidar allows 0.4 m/s"),
        ("command_timeout_s = 0.5", "keeps a command for 1 s"),
        ('options.command = "path"', "has no velocity"),
        ('options.namespace = "dog"', "its own option domain"),
        ("climbs = true", "rated for steps of 0.15 m"),
        ("radius_m = 0.383", "legs may touch jambs"),
    ],
)
def test_what_is_wrong_for_a_stock_robot_gives_one_warning(keys: str, said: str) -> None:
    scenario = read(REAL + keys)
    warnings = [*check_go2(scenario, checked_drivers(FILE, scenario))]
    assert [one.startswith("robot1, robot2, robot3: ") and said in one for one in warnings] == [True] * bool(said)


def test_robots_in_one_domain_get_namespaces_that_their_package_lacks() -> None:
    scenario = read(ONE_DOMAIN)
    (warning,) = check_go2(scenario, checked_drivers(FILE, scenario))
    assert "give each Go2 its own option domain" in warning


@pytest.mark.long
def test_a_start_with_room_only_for_a_standing_go2_is_accepted_with_a_warning() -> None:
    def start_at(y_m: float) -> tuple[float, str]:
        scenario = read(f'profile = "go2"\nscanner = true\nstarts = [[2.5, -1], [4.5, {y_m}], [6.5, -1]]')
        ready = prepare(FILE, lambda _: None, (scenario, Ground(FILE, offices(0.9))))
        return ready.mission.robot_radius_m, " ".join(ready.warnings)

    radius_m, said = start_at(-1.0)
    assert (radius_m, "Go2" in said) == (0.493, False)
    radius_m, said = start_at(-1.4)
    assert radius_m == 0.383
    assert "has its size at rest, because otherwise robots.starts" in said and "legs may touch jambs" in said
    with pytest.raises(ScenarioFault, match=r"robots\.starts"):
        start_at(-1.9)


@pytest.mark.long
def test_a_scenario_that_needs_stairs_is_accepted_unless_it_forbids_them(tmp_path: Path) -> None:
    packaged = find_scenario("storeys")
    text = packaged.read_text().replace("townhouse/", f"{packaged.parent}/townhouse/")
    robots = 'starts = [[17.7, 6.6]]\nprofile = "go2"\nscanner = true'
    text = text.replace("count = 3\nclimbs = true\nspeed_m_s = 1.5", robots)
    (file := tmp_path / "go2.toml").write_text(text)
    ready = prepare(file, lambda _: None)
    assert ready.mission.climb_m_s and "assumes that a Go2 takes stairs" in ready.warnings[0]
    file.write_text(text.replace(robots, f"{robots}\nclimbs = false"))
    with pytest.raises(ScenarioFault, match="too near to the stairs"):
        prepare(file, lambda _: None)


@pytest.mark.long
def test_with_an_added_lidar_it_follows_a_walker() -> None:
    speed_m_s, _, failures = follow_walker(20.0)
    assert (speed_m_s, failures) == (pytest.approx(WALKS_M_S, rel=0.1), ())
