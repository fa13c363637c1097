"""The files of ``sightline gazebo`` fit their scenario and each other. `make gazebo` runs them."""

import ast
import json
import math
from types import SimpleNamespace
from xml.etree import ElementTree

import pytest
import shapely
import yaml
from shapely import affinity
from typer.testing import CliRunner

from agents.ros2.options import Ros2Options
from agents.simulated.bodies.body_places import BODIES, BodyPlaces
from launcher.cli import app
from launcher.describe.scenario_file.ground import read_with_map
from launcher.describe.scenario_file.preparation import prepare
from launcher.run.live.puppeteer import Puppeteer
from launcher.run.live.real_time_factor import simulator_domain
from tests.campaigns.gazebo.judge import count_reversals, find_touches
from tests.campaigns.gazebo.own_robot import judge_locks
from tests.zone_masks import write_mask

pytest.importorskip("cyclonedds")

FLOOR = {"outer": [[0, 0], [9, 0], [8, 6], [0, 6]], "holes": [[[4, 3], [4, 4], [4.06, 4], [4.06, 3]]]}
SCENARIO = """
map = "floor.json"
base = { position = [1, 1], sensors.wifi = {} }
agent = { start = [6, 1] }
[robots]
profile = "turtlebot4"
starts = [[2, 1], [4, 1]]
robot2 = { profile = "jackal", driver = "ros2", options = { domain = 7, start_heading_deg = 90 } }
[world]
bystanders = 1
things = [{ box = [1, 4, 2, 5] }, { box = [6, 4, 7, 5], from_s = 5, until_s = 9, stops_scans = false }]
"""


def export(home, text=SCENARIO, *options):
    (home / "floor.json").write_text(json.dumps(FLOOR))
    (home / "mine.toml").write_text(text)
    words = ["gazebo", str(home / "mine.toml"), str(home / "out"), *options]
    return CliRunner().invoke(app, words, catch_exceptions=False)


@pytest.fixture(scope="module")
def out(tmp_path_factory):
    result = export(home := tmp_path_factory.mktemp("gazebo"))
    assert result.exit_code == 0, result.output
    return SimpleNamespace(
        folder=home / "out",
        said=result.output,
        world=ElementTree.parse(home / "out/world.sdf").find("world"),
        bridge=yaml.safe_load((home / "out/bridge.yaml").read_text()),
        ready=prepare(home / "out/scenario.toml", lambda _: None),
    )


def numbers(element, path):
    return [*map(float, element.findtext(path).split())]


def cut_at_lidar(world, model, kind):
    """What the boxes of a model cover at the height of the lidars."""
    height_m = numbers(world, ".//sensor[@name='lidar']/pose")[2]
    shapes = []
    for box in world.findall(f"model[@name='{model}']/link/{kind}"):
        x, y, z, _, _, yaw = numbers(box, "pose")
        long, wide, high = numbers(box, "geometry/box/size")
        if abs(height_m - z) < high / 2:
            shape = shapely.box(x - long / 2, y - wide / 2, x + long / 2, y + wide / 2)
            shapes.append(affinity.rotate(shape, yaw, use_radians=True))
    return shapely.union_all(shapes)


@pytest.mark.parametrize("kind", ["collision", "visual"])
def test_walls_line_the_floor_and_its_holes_and_take_none_of_it(out, kind):
    floor = shapely.Polygon(FLOOR["outer"], FLOOR["holes"])
    walls = cut_at_lidar(out.world, "Floor", kind)
    assert walls.buffer(1e-6).covers(floor.boundary)
    assert walls.intersection(floor).area < 1e-6
    assert cut_at_lidar(out.world, "thing1", kind).bounds == pytest.approx((1, 4, 2, 5))


def test_glass_stops_bodies_and_no_rays(out):
    assert cut_at_lidar(out.world, "thing2", "collision").bounds == pytest.approx((6, 4, 7, 5))
    assert cut_at_lidar(out.world, "thing2", "visual").is_empty


def test_each_robot_has_its_profile_and_its_start(out):
    paths = "cylinder/radius", "min_linear_velocity", "max_linear_velocity", "samples", "range/max", "update_rate"
    turtlebot, jackal = (out.world.find(f"model[@name='robot{number}']") for number in (1, 2))
    assert [numbers(turtlebot, f".//{path}")[0] for path in paths] == [0.175, 0, 0.306, 360, 12, 7.4]
    assert [numbers(jackal, f".//{path}")[0] for path in paths[1:]] == [-2, 2, 270, 30, 40]
    assert numbers(jackal, ".//collision[@name='hull']//box/size")[:2] == [0.508, 0.432]
    assert numbers(jackal, "pose") == pytest.approx([4, 1, 0, 0, 0, math.pi / 2])


def test_the_bridge_joins_the_topics_of_the_world_to_those_of_the_drivers(out):
    in_world = {one.text for one in out.world.iter() if one.tag.endswith("topic") and "contacts" not in one.text}
    assert {entry["gz_topic_name"] for entry in out.bridge} == in_world | {"/clock"}
    directions = {entry["ros_topic_name"]: entry["direction"] for entry in out.bridge}
    for name in "robot1", "robot2":
        options = Ros2Options(name, **out.ready.mission.drivers[name].options)
        topics = options.commands_to, options.resolve(options.odometry), options.resolve(options.scan)
        assert [directions[topic] for topic in topics] == ["ROS_TO_GZ", "GZ_TO_ROS", "GZ_TO_ROS"]
        assert (options.use_sim_time, options.domain) == (True, 221)
    assert "without your base.sensors, robots.robot2.driver, robots.robot2.options" in out.said


def test_the_launch_file_and_the_layout_name_what_exists(out):
    launch = ast.parse((out.folder / "gazebo.launch.py").read_text())
    named = {node.right.value for node in ast.walk(launch) if isinstance(getattr(node, "op", None), ast.Div)}
    assert named | {"gazebo.launch.py", "scenario.toml"} == {file.name for file in out.folder.iterdir()}
    displays = yaml.safe_load((out.folder / "sightline.rviz").read_text())["Visualization Manager"]["Displays"]
    shown = [display["Topic"]["Value"] for display in displays]
    assert shown == ["/sightline/map", "/sightline/markers", "/robot1/scan", "/robot2/scan"]


def test_a_run_moves_the_person_and_the_things_by_the_bridged_topics(out, tmp_path):
    mission = out.ready.mission
    said = {}
    node = SimpleNamespace(publisher=lambda topic, _: SimpleNamespace(write=lambda one: said.update({topic: one.data})))
    puppeteer = Puppeteer(mission, out.ready.casting.truth, tmp_path)
    puppeteer.publish(node, 0.0)
    assert not said
    BodyPlaces(tmp_path / BODIES, mission.bodies, create=True).put("agent", (6.5, 3.0))
    for now_s, is_there in (4.0, False), (6.0, True), (10.0, False):
        puppeteer.publish(node, now_s)
        assert (said["/sightline/bodies/thing2/z"] == 0.0) == is_there
    assert set(said) == {entry["ros_topic_name"] for entry in out.bridge if entry["gz_type_name"] == "gz.msgs.Double"}
    start = numbers(out.world, "model[@name='agent']/pose")
    assert [start[i] + said[f"/sightline/bodies/agent/{axis}"] for i, axis in enumerate("xyz")] == [6.5, 3.0, 0.0]


def test_a_changed_file_stays_and_nothing_else_is_written(tmp_path):
    assert [export(tmp_path).exit_code for _ in range(2)] == [0, 0]
    (tmp_path / "out/world.sdf").unlink()
    (tmp_path / "out/scenario.toml").write_text("mine")
    assert "scenario.toml has other content, and is not overwritten" in export(tmp_path).output
    assert (tmp_path / "out/scenario.toml").read_text() == "mine"
    assert not (tmp_path / "out/world.sdf").exists()


def test_zones_stay_and_a_mask_is_found_from_the_new_folder(tmp_path):
    write_mask(tmp_path, (9, 6), (2, 4, 4, 6))
    export(tmp_path, SCENARIO + '[[zones]]\nmask = "mask.yaml"\n[[zones]]\nbox = [5, 0, 7, 2]\nspeed_m_s = 0.2\n')

    given, written = (read_with_map(tmp_path / file)[0].laid_zones for file in ("mine.toml", "out/scenario.toml"))
    assert written == given and [zone.name for zone in written] == ["mask", "zone 2"]


def test_a_real_person_and_a_building_are_refused_in_a_sentence(tmp_path):
    real = export(tmp_path, SCENARIO.replace("[6, 1]", "[6, 1], simulated = false").partition("[world]")[0])
    building = CliRunner().invoke(app, ["gazebo", "storeys", str(tmp_path / "out")])
    for result, words in (real, "cannot follow a real person"), (building, "has one floor"):
        assert (result.exit_code, result.output.count("\n")) == (2, 1)
        assert words in result.output
    assert not (tmp_path / "out").exists()


def test_a_real_robot_as_the_agent_gets_wheels_and_keeps_the_topics_of_its_advice(tmp_path):
    rover = 'radius_m = 0.3, speed_m_s = 0.8, pose_driver = "ros2", pose_options = { domain = 7, lock = "hold" }'
    result = export(tmp_path, SCENARIO.replace("[6, 1]", f"[6, 1], {rover}").partition("[world]")[0])
    assert "agent.pose_options.domain" in result.output and "your own node on /agent/cmd_vel" in result.output
    model = ElementTree.parse(tmp_path / "out/world.sdf").find("world/model[@name='agent']")
    assert [numbers(model, f".//{path}")[0] for path in ("cylinder/radius", "max_linear_velocity")] == [0.3, 0.8]
    bridged = {entry["gz_topic_name"] for entry in yaml.safe_load((tmp_path / "out/bridge.yaml").read_text())}
    assert {one for one in bridged if "agent" in one} == {f"/agent/{one}" for one in ("cmd_vel", "odom", "tf", "scan")}
    mission = prepare(tmp_path / "out/scenario.toml", lambda _: None).mission
    in_gazebo = {"namespace": "agent", "use_sim_time": True, "scan": "", "domain": 221}
    assert mission.drivers["agent"].options == {"lock": "hold", **in_gazebo}
    assert simulator_domain(mission) is not None, "the team follows Gazebo's clock"


def test_a_simulated_robot_as_the_agent_has_a_hull_and_no_legs(tmp_path):
    export(tmp_path, SCENARIO.replace("[6, 1]", '[6, 1], kind = "robot"').partition("[world]")[0])
    model = ElementTree.parse(tmp_path / "out/world.sdf").find("world/model[@name='agent']")
    assert [one.get("name") for one in model.iter("collision")] == ["hull"]
    bridged = {entry["gz_topic_name"] for entry in yaml.safe_load((tmp_path / "out/bridge.yaml").read_text())}
    assert {one for one in bridged if "agent" in one} == {one.text for one in model.iter("topic")}


@pytest.mark.parametrize(("options", "domain"), [((), 221), (("--domain", "42"), 42)])
def test_all_programs_get_the_exports_domain_whatever_the_terminal_has(options, domain, tmp_path, monkeypatch):
    monkeypatch.setenv("ROS_DOMAIN_ID", "7")
    said = export(tmp_path, SCENARIO, *options).output
    assert f"ROS_DOMAIN_ID={domain}" in said and f"sightline rviz --domain {domain}" in said
    assert f'SetEnvironmentVariable("ROS_DOMAIN_ID", "{domain}")' in (tmp_path / "out/gazebo.launch.py").read_text()
    assert simulator_domain(prepare(tmp_path / "out/scenario.toml", lambda _: None).mission)["domain"] == domain


def test_the_domain_of_one_of_the_scenarios_real_robots_is_refused(tmp_path):
    result = export(tmp_path, SCENARIO, "--domain", "7")
    assert (result.exit_code, (tmp_path / "out").exists()) == (2, False)
    assert "robot2 is in ROS domain 7" in result.output


def test_the_user_is_told_of_added_scanners(out, tmp_path):
    assert "adds a scanner to robot1;" in out.said, "robot2 has that of its driver"
    plain = SCENARIO.partition("profile")[0] + "starts = [[2, 1], [4, 1]]\nscanner = false"
    result = export(tmp_path, plain)
    assert result.exit_code == 0 and "adds a scanner" not in result.output


def test_the_judge_counts_large_reversals_and_separate_touches():
    assert count_reversals([0.5, -0.2, 0.4, 0.0, -0.4, -1.0, 0.31]) == 2
    assert count_reversals([]) == 0
    rows = [(at_s, 0.0, "hull", "wall") for at_s in (1.0, 1.8, 2.6, 7.0)]
    assert [*find_touches(rows)] == ["hull with wall at 1.0 s", "hull with wall at 7.0 s"]


@pytest.mark.parametrize(
    ("stops_s", "locks", "verdict"),
    [
        (6.0, [(5.0, math.inf)], (["locked at 1.00 m/s for 5.0 s, the agent stood after 1.00 m"], [])),
        (8.0, [(5.0, math.inf)], ([], ["the agent moved 1.00 m while it was locked, from 5.0 s on"])),
        (4.0, [(5.0, math.inf)], ([], ["no lock has stopped the agent"])),
        (6.0, [(5.0, 5.5)], ([], ["no lock has stopped the agent"])),
    ],
)
def test_the_judge_wants_a_lock_that_stops_a_driving_agent(stops_s, locks, verdict):
    poses = [(at_s, at_s, min(at_s, stops_s), 0.0, 0.0, float(at_s < stops_s), 0.0) for at_s in range(11)]
    assert judge_locks(locks, poses) == verdict
