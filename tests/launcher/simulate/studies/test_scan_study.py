"""`sightline study scans` on bags whose truth is known."""

import json
import re
import sqlite3
import sys
from contextlib import closing

import numpy as np
import pytest
import shapely
from typer.testing import CliRunner

from launcher.cli import app
from launcher.simulate.studies.scans.bag import read_bag
from launcher.simulate.studies.scans.replay import Replay
from launcher.simulate.studies.scans.robot import make_robot
from planning.environment import Environment
from tests.launcher.simulate.studies.bags import BEARINGS_DEG, ROOM, SPEED_M_S, write_bag


@pytest.fixture(autouse=True)
def _beside_the_map(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    Environment(ROOM).save("room.json")


def run(bag, *words):
    return CliRunner().invoke(app, ["study", "scans", str(bag), *words], catch_exceptions=False)


def study(bag, *words):
    result = run(bag, "--json", *words)
    assert result.exit_code == 0, result.output
    return json.loads(result.stdout)


def refusal(bag, *words):
    result = run(bag, *words)
    assert result.exit_code == 2, result.output
    (line,) = result.output.splitlines()
    return line


def setting_in(remedy):
    return re.search(r"Set (.*)\.$", remedy)[1]


@pytest.mark.parametrize(
    ("storage", "topics", "start"),
    [
        ("bag", ["/scan", "/odom", "/tf", "/tf_static"], None),
        ("db3", ["/scan", "/tf", "/tf_static"], None),
        ("mcap", ["/a/scan", "/a/odom", "/b/odom", "/a/tf_static"], (2.0, 2.0, 0.0)),
    ],
)
def test_the_echoes_of_each_kind_of_bag_lie_on_the_walls(tmp_path, storage, topics, start):
    robot = make_robot(None)
    log = read_bag(write_bag(tmp_path, storage, topics), None, robot.options, in_map=True, start=start)
    periods = list(Replay(log, robot, None).periods())
    hits = np.vstack([one.scan.hits for one in periods if one.scan is not None])
    assert len(log.scans) == 40
    assert shapely.distance(shapely.LinearRing(ROOM), shapely.points(hits)).max() < 1e-3
    assert periods[0].speed_m_s == pytest.approx(SPEED_M_S)


def test_a_sound_scanner_in_a_bare_room_slows_nobody_and_needs_no_dds(tmp_path, monkeypatch):
    monkeypatch.setitem(sys.modules, "agents.ros2.node", None)
    said = run(write_bag(tmp_path), "--map", "room.json", "--profile", "turtlebot4").stdout
    assert "slowed the robot for 0.0 % of its 3 s" in said
    assert "denied 0.31 m/s straight ahead for 0.0 %" in said
    assert "Nothing in this bag calls for a remedy." in said
    folder = tmp_path / "runs" / "studies" / "scans-drive"
    assert (folder / "summary.txt").read_text() in said
    assert b"floor/echoes" in (folder / "scans.rrd").read_bytes()


def test_a_walker_who_comes_at_the_robot_slows_it(tmp_path):
    found = study(write_bag(tmp_path, walker=lambda time_s: (8.6 - 0.7 * time_s, 2.0)))
    assert next(iter(found["as_driven"]["causes"])) == "passer_by"
    assert 0.1 < found["as_driven"]["share"] < found["at_top_speed"]["share"]


@pytest.mark.parametrize("late_s", [0.8, 4.0, -30.0])
def test_late_scans_stop_the_robot(tmp_path, late_s):
    found = study(write_bag(tmp_path, late_s=late_s))
    assert found["as_driven"]["causes"] == {"no_scan": 1.0}
    assert "clock" in found["remedies"][0]


def test_the_remedy_for_zeros_helps(tmp_path):
    bag = write_bag(tmp_path, spoil=lambda ranges_m: np.where(abs(BEARINGS_DEG) < 30, 0.0, ranges_m))
    found = study(bag)
    assert found["without_echo"] == pytest.approx({"inf": 0.0, "zero": 59 / 360, "nan": 0.0})
    assert found["at_top_speed"]["causes"] == {"unseen": 1.0}
    assert study(bag, "--set", setting_in(found["remedies"][0]))["at_top_speed"]["share"] == 0.0


def test_the_remedy_for_rays_on_the_body_of_a_standing_robot_helps(tmp_path):
    on_body = (abs(BEARINGS_DEG - 60) <= 2) | (abs(BEARINGS_DEG) >= 175)
    bag = write_bag(tmp_path, speed_m_s=0.0, spoil=lambda ranges_m: np.where(on_body, 0.08, ranges_m))
    found = study(bag, "--profile", "turtlebot4")
    assert found["body_sectors_deg"] == [[57, 63], [174, -174]]
    assert (found["as_driven"]["share"], found["at_top_speed"]["share"]) == (None, 1.0)
    mended = study(bag, "--profile", "turtlebot4", "--set", setting_in(found["remedies"][0]))
    assert (mended["at_top_speed"]["share"], mended["remedies"]) == (0.0, [])


def test_what_is_assumed_of_a_bare_scanner_is_said(tmp_path):
    found = study(write_bag(tmp_path, topics=["/scan"], speed_m_s=0.0), "--profile", "jackal")
    assert re.search("options.scanner_at.*no odometry.*Without --map", " ".join(found["assumptions"]))
    assert [*map(setting_in, found["remedies"])] == ["scan_hz = 8.0", "scan_reach_m = 12.0"]


def test_a_wrong_first_pose_is_not_trusted(tmp_path):
    found = study(write_bag(tmp_path), "--map", "room.json", "--start", "2,3,0")
    assert found["as_driven"]["causes"] == {"pose": 1.0}
    assert "1.0 m from its pose" in found["remedies"][0]


@pytest.mark.parametrize("storage", ["bag", "db3", "mcap"])
def test_a_bag_that_is_cut_short_gets_one_sentence(tmp_path, storage):
    bag = write_bag(tmp_path, storage)
    (file,) = tmp_path.rglob(f"*.{storage}")
    whole = file.read_bytes()
    for share in (0.9, 0.0):
        file.write_bytes(whole[: int(share * len(whole))])
        assert f"{bag}: the bag is cut short or damaged" in refusal(bag)


def test_a_bag_that_has_lost_messages_or_its_index_is_cut_short(tmp_path):
    bag = write_bag(tmp_path)
    with closing(sqlite3.connect(next(bag.glob("*.db3")))) as database, database:
        database.execute("DELETE FROM messages WHERE id > 100")
    assert "lacks 21 of the messages" in refusal(bag)
    (bag / "metadata.yaml").unlink()
    assert "ros2 bag reindex" in refusal(bag)


@pytest.mark.parametrize(
    ("written", "words", "said"),
    [
        ({"topics": ["/odom"]}, "", "has no sensor_msgs/LaserScan"),
        ({"topics": ["/scan"]}, "", "moves, and the bag has no odometry"),
        ({"topics": ["/left_scan", "/right_scan"]}, "", "--topic among /left_scan, /right_scan"),
        ({"topics": ["/scan", "/a/odom", "/b/odom"]}, "", "odometry on several topics"),
        ({"topics": ["/scan", "/odom"]}, "--map room.json", "no transform leads from 'map'"),
        ({"seconds": 1.0}, "", "last less than 3 s"),
        ({}, "--topic /front", "no scans on /front"),
        ({}, "--map room.json --start 40,2,0", "off this map's floor"),
    ],
)
def test_a_bag_that_lacks_something_gets_one_sentence(tmp_path, written, words, said):
    assert said in refusal(write_bag(tmp_path, **written), *words.split())


@pytest.mark.parametrize(
    ("words", "said"),
    [
        ("--set options.no_echo=inf", "absent: there is no bag"),
        ("--set options.no_echo=none", "no_echo = 'none' is invalid"),
        ("--set radius=1", "radius_m"),
        ("--set options=1", "set single keys"),
        ("--set driver=zenoh", "leave this out"),
        ("--start 1,2,3", "give --map"),
        ("--map room.json --start 1,2", "is not a pose"),
    ],
)
def test_wrong_arguments_get_one_sentence(words, said):
    assert said in refusal("absent", *words.split())


def test_the_missing_extra_is_named(monkeypatch):
    monkeypatch.setitem(sys.modules, "rosbags.highlevel", None)
    assert "sightline[bags]" in refusal("drive.bag")
