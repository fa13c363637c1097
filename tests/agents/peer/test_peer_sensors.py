"""A user's own sensors at the seam: from a scenario's lines to what a peer's components are told."""

from __future__ import annotations

import math
import threading
from pathlib import Path
from typing import Any

import pytest

from agents.core.role import Woken
from agents.driver import Ranged
from agents.mission import read_mission, write_mission
from agents.sensor import SlantRange
from launcher.describe.scenario_file.scenario import ScenarioFault
from tests.agents.peer.scripted_sensors import HERE, SCENARIO, mission_of, opened, said


def test_a_robots_own_line_changes_or_removes_the_shared_one(answers: dict[str, Any], tmp_path: Path) -> None:
    opened("robot2").add_to(HERE, (), 0.0)
    port, team = answers["robot2"]
    assert (port, team.carriers, team.addresses) == ("other", ("robot1", "robot2", "agent"), {"agent": "7"})
    assert "card of robot2" not in answers
    mission = mission_of(SCENARIO, tmp_path / "lab.toml")
    write_mission(tmp_path / "mission.json", mission)
    assert read_mission(tmp_path / "mission.json").sensors == mission.sensors


@pytest.mark.parametrize("error_m", [-0.2, 0.0, 0.2])
@pytest.mark.parametrize("true_m", [0.1, 1.0, 9.0])
def test_a_slant_range_holds_the_distance_along_the_floor(
    answers: dict[str, Any], true_m: float, error_m: float
) -> None:
    slant_m = math.hypot(true_m, 1.5) + error_m + 0.4
    answers["ranges"] = [SlantRange("7", 50.0), SlantRange("7", slant_m), SlantRange("stranger", 1.0), "noise"]
    answers["ranges"].append(SlantRange("7", 655.35))
    sensed = opened("robot1").add_to(HERE, (), 0.0)
    (ranged,) = sensed.ranges
    assert (ranged.to, ranged.anchor) == ("agent", HERE.position)
    assert abs(ranged.range_m - true_m) <= ranged.bound_m + 1e-9
    assert "sensor radio of robot1: ranges() returned 'noise' instead of a SlantRange" in said(sensed)


def test_ranges_count_once_and_only_from_a_known_place(answers: dict[str, Any]) -> None:
    answers["ranges"] = [SlantRange("agent", 4.0)]
    assert not opened("robot1").add_to(Woken((2.0, 3.0), lost=True), (), 0.0).ranges
    own = [Ranged((2.0, 3.0), 3.0, 0.2, "agent")]
    assert opened("robot1").add_to(HERE, own, 0.0).ranges == own
    at_tag = SCENARIO + "device = true\n[ranging]\ntag = 'helmet'\nat_tag = true"
    assert not opened("robot1", at_tag).add_to(HERE, (), 0.0).ranges
    answers["ranges"] = [SlantRange("robot2", 4.0), SlantRange("robot1", 4.0, age_s=0.4)]
    assert [one.to for one in opened("agent", at_tag).add_to(HERE, (), 0.0).ranges] == ["robot2"]
    assert not opened("agent", SCENARIO + "device = true").add_to(HERE, (), 0.0).ranges


def test_ranges_that_keep_coming_too_late_are_reported(answers: dict[str, Any]) -> None:
    answers["ranges"], sensors = [SlantRange("agent", 4.0, age_s=0.5)], opened("robot1")
    assert ["0.3 s late" in said(sensors.add_to(HERE, (), now_s)) for now_s in (0.0, 0.1, 0.2)] == [False, False, True]


def test_signals_neighbours_and_pressure_arrive_by_name_or_address(answers: dict[str, Any]) -> None:
    answers |= {"signals": {"aa:01": -60, "robot2": 0, "bb:02": -50}, "neighbours": ["AA:01"], "pressure": 101_000}
    sensors = opened("robot1")
    sensed = sensors.add_to(HERE, (), 0.0)
    assert (sensed.woken.signals_dbm, sensed.woken.neighbours) == ({"base": -60.0}, {"base": 1.0, "robot2": 0.0})
    assert "signal_strengths() returned 0 instead of" in said(sensed)
    assert [sensors.read_pressure(HERE.position, 0.0) for _ in range(2)] == [101_000.0, None]


def test_a_sensor_that_hangs_or_complains_is_reported_and_its_readings_lapse(answers: dict[str, Any]) -> None:
    answers |= {"signals": {"base": -60}, "trouble": "the cable is out; plug it in"}
    sensors = opened("robot1")
    released = threading.Event()
    assert "sensor radio of robot1: the cable is out; plug it in" in said(sensors.add_to(HERE, (), 0.0))
    answers |= {"signals": released.wait, "waits_s": 0.0}
    assert sensors.add_to(HERE, (), 0.1).woken.signals_dbm == {"base": -60.0}
    answers["now_s"] += 3.0
    sensed = sensors.add_to(HERE, (), 3.0)
    released.set()
    assert sensed.woken.signals_dbm is None
    assert "sensor card of robot1" in said(sensed)
    assert "does not return" in said(sensed)


@pytest.mark.parametrize(
    ("old", "new", "sentence"),
    [
        ("height_m = 0.3, ", "", "robots.sensors.radio measures distances in space and lacks height_m"),
        ("height_m = 0.3", "height_m = 'low'", "robots.sensors.radio.height_m is 'low'; give the antenna's height"),
        ('port = "other"', "baud = 3", "robots.robot2.sensors.radio does not fit its options: .*; it takes port$"),
        ("sensors.card = false", "sensors.card = 3", "robots.robot2.sensors.card is not a table"),
        ("sensors.card = false", "sensors.lidar = {}", "robots.robot2.sensors.lidar is not a built-in sensor"),
        ("false\nsensors.radio", "false\nsensors.tag", r"robots.sensors.radio has no other end .* to \[agent\]"),
        ('port = "usual"', "address = 1", "address is '1' for both robot1 and robot2"),
        (':Card", address', ':Scripted", address', "has none of the methods"),
        ("address = 7 }", "address = 7 }\n[ranging]\ntag = 'body'\nat_tag = true", "agent.device is false"),
    ],
)
def test_a_line_that_cannot_work_is_refused_in_one_sentence(old: str, new: str, sentence: str) -> None:
    with pytest.raises(ScenarioFault, match=f"^lab.toml: .*{sentence}"):
        mission_of(SCENARIO.replace(old, new))
