"""The services of a prepared folder start all that its host needs. The installer runs with a stand-in for sudo."""

import json
import shutil
import subprocess
from xml.etree.ElementTree import parse

import numpy as np
import pytest
import yaml
from PIL import Image
from typer.testing import CliRunner

from launcher.cli import app
from launcher.describe.scenario_file.ground import Ground
from launcher.describe.scenario_file.preparation import prepare
from launcher.describe.scenario_file.scenario import ScenarioFault
from launcher.run.hosts.services.localiser import write_localiser_map
from launcher.run.hosts.services.units import write_services
from tests.launcher.describe.starter.floors import offices
from tests.launcher.describe.starter.profile_scenarios import read
from tests.launcher.run.hosts.stand_ins import SUDO
from tests.places import ROOT

HALL = '{"units": "metres", "outer": [[0, 0], [10, 0], [10, 6], [0, 6]], "holes": []}'

SCENARIO = """
map = "hall.json"
[base]
position = [1.0, 1.0]
[agent]
start = [8.0, 3.0]
sensors.dwm3001 = { height_m = 1.7 }
[robots]
starts = [[2.5, 3.0], [4.5, 1.5], [4.5, 4.5]]
profile = "turtlebot3"
robot1.driver = "ros2"
robot1.options = { zenoh_router = "tcp/127.0.0.1:7447", namespace = "red", start_heading_deg = -90, cloud = "dots" }
robot1.sensors.dwm3001 = { port = "/dev/ttyACM0", height_m = 0.3 }
robot3.sensors.mesh = { driver = "batman" }
robot2 = { driver = "ros2", profile = "turtlebot4", options = { zenoh_router = "tcp/127.0.0.1:7447", domain = 7 } }
[network]
keys = "keys"
kind = "ad-hoc"
address = "127.0.0.1"
hosts = { robot1 = "127.0.0.2", robot2 = "127.0.0.3", robot3 = "127.0.0.4" }
"""

WITH_NAV2 = """
map = "hall.json"
base = { position = [1.0, 1.0] }
agent = { start = [8.0, 3.0] }
[robots]
starts = [[2.5, 3.0], [4.5, 1.5], [4.5, 4.5]]
profile = "jackal"
driver = "ros2"
options = { command = "path", zenoh_router = "tcp/127.0.0.1:7447" }
robot1.options = { namespace = "j100_0001" }
robot2.options = { namespace = "j100_0002", localisation = "amcl_pose" }
robot3.options = { namespace = "j100_0003" }
[network]
keys = "keys"
address = "127.0.0.1"
hosts = { robot1 = "127.0.0.2", robot2 = "127.0.0.3" }
"""


@pytest.fixture(scope="module")
def prepared(tmp_path_factory):
    folder = tmp_path_factory.mktemp("services")
    (folder / "hall.json").write_text(HALL)
    (file := folder / "trial.toml").write_text(SCENARIO)
    result = CliRunner().invoke(app, ["prepare", str(file), str(folder / "for $my robots")])
    assert result.exit_code == 0, result.output
    return folder / "for $my robots"


def install(folder, home, programs=("sightline", "ros2"), getent="#!/bin/sh\n", **variables):
    (home / "bin").mkdir()
    for name, text in {"sudo": SUDO, "getent": getent, **dict.fromkeys(programs, "#!/bin/sh\n")}.items():
        (home / "bin" / name).write_text(text)
        (home / "bin" / name).chmod(0o755)
    shell = {"HOME": str(home), "PATH": f"{home}/bin:/usr/bin:/bin", **variables}
    return subprocess.run(["sh", folder / "services" / "install.sh"], env=shell, capture_output=True, text=True)


def settings_in(home):
    """The environment file as a shell reads it; systemd reads double quotes alike."""
    lines = subprocess.check_output(["sh", "-ac", ". ./sightline; /usr/bin/env"], cwd=home, env={}, text=True)
    return dict(line.split("=", 1) for line in lines.splitlines())


@pytest.mark.long
def test_each_host_starts_what_its_robot_lacks(prepared):
    def services(host):
        return {file.stem.removeprefix("sightline-") for file in (prepared / host / "services").glob("*.service")}

    assert services("robot1") == {"sightline", "awake", "base", "router", "watchdog", "scan", "localiser"}
    words = set((prepared / "robot1/services/sightline-scan.service").read_text().split())
    assert {"cloud_in:=/red/dots", "scan:=/red/scan", "target_frame:=red/base_link", "range_max:=3.5"} <= words
    assert services("robot2") == {"sightline", "awake", "localiser"}
    assert services("robot3") == {"sightline", "awake"}
    assert "handle-lid-switch" in (prepared / "robot3/services/sightline-awake.service").read_text()
    own = prepared / "robot1" / "services"
    assert (own / "ros2_watchdog.py").read_text() == (ROOT / "examples" / "ros2_watchdog.py").read_text()
    assert (own / "mesh.sh").read_text() == (ROOT / "examples" / "mesh.sh").read_text()
    assert "-r __ns:=/red\n" in (own / "sightline-watchdog.service").read_text()
    amcl = {one.get("name"): one.get("value") for one in parse(own / "localiser.launch.xml").iter("param")}
    assert (amcl["odom_frame_id"], amcl["scan_topic"], amcl["initial_pose.x"]) == ("red/odom", "/red/scan", "2.500")
    assert amcl["initial_pose.yaw"] == "-1.5708"
    assert (own / "map.pgm").is_file()
    assert "respawn" not in (own / "localiser.launch.xml").read_text()
    assert "Restart=no\n" in (own / "sightline-localiser.service").read_text()


@pytest.mark.long
def test_only_ros_nodes_wait_for_the_network(prepared):
    for unit in prepared.glob("*/services/*.service"):
        assert ("network-online" in unit.read_text()) == (unit.stem not in ("sightline", "sightline-awake"))


@pytest.mark.long
def test_prepare_starts_the_follower_or_says_how_and_leaves_a_robot_its_own_amcl(tmp_path):
    (tmp_path / "hall.json").write_text(HALL)
    (tmp_path / "nav2.toml").write_text(WITH_NAV2)

    result = CliRunner().invoke(app, ["prepare", str(tmp_path / "nav2.toml"), str(tmp_path)])

    assert result.exit_code == 0, result.output
    services = tmp_path / "robot1" / "services"
    unit = (services / "sightline-follower.service").read_text()
    assert "/services/ros2_follow_path.py --ros-args -r __ns:=/j100_0001\n" in unit
    assert (services / "ros2_follow_path.py").read_text() == (ROOT / "examples" / "ros2_follow_path.py").read_text()
    assert install(tmp_path / "robot1", tmp_path).returncode == 0
    assert "systemctl enable sightline-follower\n" in (tmp_path / "calls").read_text()
    assert "\nStart beside it: python3 examples/ros2_follow_path.py --ros-args -r __ns:=/j100_0003\n" in result.output

    assert [file.parts[-3] for file in tmp_path.glob("*/services/sightline-localiser.service")] == ["robot1"]
    assert 'If robot1 runs its own, give it the option localisation = "amcl_pose"' in result.output
    assert result.output.count("runs its own") == 1


def equip_go2(home, **options):
    """The words of the scan's service, for a Go2 with these options."""
    floor = offices(0.9)
    file = home / "dog.toml"
    floor.save(home / "floor.json")
    given = ", ".join(f"{key} = {json.dumps(value)}" for key, value in options.items())
    robot = '[robots.robot1]\ndriver = "ros2"\nprofile = "go2"\n'
    robot += f'options = {{ zenoh_router = "tcp/127.0.0.1:7447", {given} }}'
    write_services(home, prepare(file, lambda _: None, (read(robot), Ground(file, floor))), ["robot1"])
    return dict(
        word.split(":=") for word in (home / "services/sightline-scan.service").read_text().split() if ":=" in word
    )


@pytest.mark.long
def test_the_scan_of_a_go2_includes_a_lying_person_and_not_the_floor(tmp_path):
    words = equip_go2(tmp_path, cloud_least_m=0.45)
    assert 0.1 <= 0.4 + float(words["min_height"]) <= 0.2, "its package puts base_link 0.4 m above the floor"
    assert (words["cloud_in"], words["scan"]) == ("/point_cloud2", "/obstacle_scan")
    assert (words["range_min"], words["range_max"]) == ("0.450", "3.0")


@pytest.mark.long
@pytest.mark.parametrize(
    ("key", "name"),
    [*(("base_frame", one) for one in ("a\nUser=root", "a ; /bin/echo", "%h", "${HOME}")), ("frame", "$(command id)")],
)
def test_no_name_of_a_frame_becomes_a_command(tmp_path, key, name):
    with pytest.raises(ScenarioFault, match=rf" {key} (=|of robot1 is) "):
        equip_go2(tmp_path, **{key: name})
    assert not [*tmp_path.glob("services/*.service"), *tmp_path.glob("services/*.xml")]


@pytest.mark.parametrize(("quarters", "origin"), [(0, [1.0, 2.0, 0.0]), (1, [-2.0, 2.0, 0.0])])
def test_the_localiser_gets_every_cell_of_the_users_grid_along_the_maps_axes(tmp_path, quarters, origin):
    greys = np.pad(np.full((28, 48), 254, np.uint8), 1)
    greys[1:-1, 40:] = 205
    greys[8, :40] = 0  # an unexplored end, and a line before a stairwell
    Image.fromarray(greys).save(tmp_path / "own.png")
    (own := tmp_path / "own.yaml").write_text(
        f"image: own.png\nresolution: 0.1\norigin: [1, 2, {quarters * np.pi / 2}]"
    )
    write_localiser_map(tmp_path, own, plan=None)
    keys = yaml.safe_load((tmp_path / "map.yaml").read_text())
    assert (keys["resolution"], keys["origin"]) == (0.1, pytest.approx(origin))
    with Image.open(tmp_path / keys["image"]) as written:
        assert np.array_equal(written, np.rot90(greys, quarters))


@pytest.mark.long
def test_the_services_get_the_settings_of_the_shell_that_installs_them(prepared, tmp_path):
    ros = {"ROS_DOMAIN_ID": "30", "TURTLEBOT3_MODEL": "burger", "LDS_MODEL": "LDS-02", "CYCLONEDDS_URI": '<a b="c"/>'}
    result = install(prepared / "robot1", tmp_path, **ros, PASSWORD="mine")
    assert result.returncode == 0, result.stderr
    settings = settings_in(tmp_path)
    assert settings.items() >= (ros | {"SIGHTLINE_FOLDER": str(prepared / "robot1")}).items()
    assert "PASSWORD" not in settings
    units = sorted(tmp_path.glob("*.service"))
    assert len(units) == (tmp_path / "calls").read_text().count("systemctl enable") == 7
    assert not any("nobody" in unit.read_text() for unit in units)
    if shutil.which("systemd-analyze"):
        verdict = subprocess.run(["systemd-analyze", "verify", *units], capture_output=True, text=True)
        assert "sightline" not in verdict.stderr


@pytest.mark.long
def test_only_the_service_whose_sensors_need_a_right_gets_it(prepared):
    def having(line):
        units = prepared.glob("*/services/*.service")
        return [(unit.parts[-3], unit.stem) for unit in units if line in unit.read_text().splitlines()]

    assert having("SupplementaryGroups=dialout") == [("robot1", "sightline")]
    assert having("AmbientCapabilities=CAP_NET_ADMIN") == [("robot3", "sightline")]


@pytest.mark.long
@pytest.mark.parametrize(
    ("groups", "named"), [("dialout:x:20: uucp:x:10:", "dialout"), ("uucp:x:14:", "uucp"), ("", "")]
)
def test_a_service_names_only_a_group_that_its_host_has(prepared, tmp_path, groups, named):
    getent = f"#!/bin/sh\nprintf '%s\\n' {groups}\nexit 2\n"
    result = install(prepared / "robot1", tmp_path, getent=getent, TURTLEBOT3_MODEL="burger", LDS_MODEL="LDS-02")
    assert result.returncode == 0, result.stderr
    assert f"\nSupplementaryGroups={named}\n" in (tmp_path / "sightline.service").read_text()


@pytest.mark.long
def test_the_domain_of_the_scenario_goes_first(prepared, tmp_path):
    assert install(prepared / "robot2", tmp_path, ROS_DOMAIN_ID="30").returncode == 0
    assert settings_in(tmp_path)["ROS_DOMAIN_ID"] == "7"


@pytest.mark.long
@pytest.mark.parametrize(
    ("programs", "said"),
    [((), "sightline is not found"), (("sightline",), "ros2 is not found"), (("sightline", "ros2"), "LDS_MODEL")],
)
def test_a_shell_that_lacks_something_installs_nothing(prepared, tmp_path, programs, said):
    result = install(prepared / "robot1", tmp_path, programs)
    assert (result.returncode, said in result.stderr) == (1, True)
    assert [file.name for file in tmp_path.iterdir()] == ["bin"]
