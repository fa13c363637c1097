"""From a scenario to the steps of a real person, by their phone's page or by a sensor, and what contradicts that."""

from __future__ import annotations

import asyncio
import json
import math
import time
from contextlib import closing
from pathlib import Path
from typing import Any

import pytest
from msgspec import structs

from agents.belief.locating.height import Barometer, HeightWatch
from agents.core.role import Publish, Woken
from agents.mission import brief
from agents.peer import phone_inlet
from agents.peer.peer_sensors import counts_by_phone
from agents.sensor import MotionReading
from launcher.describe.scenario_file.preparation import prepare
from launcher.describe.scenario_file.scenario import ScenarioFault
from launcher.watch.tak.events import to_degrees
from protocol.messages import Steps
from tests.agents.peer.scripted_sensors import HERE, Scripted, mission_of, opened, said
from tests.phone_walks import made_up_walk, step_times_s
from tests.places import ROOT

BY_PHONE = """
map = "office"
base.position = [1.5, 14.6]
radio = { model = "path-loss", links = "radio" }
ranging.kit = false
network = { address = "127.0.0.1", hosts.agent = "127.0.0.2" }
[agent]
start = [3.0, 14.6]
simulated = false
device = true
steps = true
"""
IMU = f'sensors.imu.driver = "{__name__}:Imu"\n'
ANCHOR = "anchor = { latitude_deg = 40, longitude_deg = 8"


class Imu(Scripted):
    def __init__(self, name: str) -> None:
        pass

    def motion(self) -> Any:
        return self.say("motion")


def prepared(folder: Path, text: str) -> Any:
    (file := folder / "walk.toml").write_text(text)
    return prepare(file, lambda _: None)


@pytest.mark.long
def test_the_persons_peer_publishes_what_the_page_hands_over_and_survives_the_rest(tmp_path: Path) -> None:
    casting = prepared(tmp_path, BY_PHONE).casting
    casting = casting.recast(structs.replace(casting.mission, epoch_unix_s=time.time() - 10.0))
    address = phone_inlet.inlet_address(casting.mission, "agent")

    def hand_over(batch: bytes) -> str:
        return asyncio.run(phone_inlet.hand_over(address, batch))

    batch = json.dumps({"page": "a", "sent_s": 4.0, "readings": made_up_walk(0.0, 4.0)}).encode()
    assert hand_over(batch) == phone_inlet.NO_PEER
    with closing(casting.equipment("agent", tmp_path)) as equipment:
        role, _ = casting.cast("agent", equipment=equipment)
        for wrong in (b"", b"\xff", b"[]", batch.replace(b"9.81", b"NaN"), batch.replace(b"4.0", b"1e99"), batch * 6):
            assert hand_over(wrong).startswith("The readings are malformed")
        assert hand_over(batch) == ""
        effects = role.handle(Woken((3.0, 14.6)), 11.0)
        (steps,) = (one.body for one in effects if isinstance(one, Publish) and isinstance(one.body, Steps))
    assert (steps.count, steps.has_north) == (len(step_times_s(made_up_walk(0.0, 4.0))), True)
    assert hand_over(batch) == phone_inlet.NO_PEER


def test_a_sensor_takes_the_phones_place(answers: dict[str, Any]) -> None:
    assert counts_by_phone(mission_of(BY_PHONE), "agent")
    assert not counts_by_phone(mission_of(BY_PHONE + IMU), "agent")
    sensors = opened("agent", BY_PHONE + IMU)
    answers["motion"] = made_up_walk(500.0, 504.0)
    assert not said(sensors.add_to(HERE, (), 10.0))
    times_s = [step.time_s for strides in sensors.steps.take() for step in strides.steps]
    assert times_s
    assert times_s == pytest.approx([one - 503.98 + 10.0 for one in step_times_s(answers["motion"])], abs=0.03)
    answers |= {"motion": [], "now_s": 20.0}
    assert "motion() gives no readings" in said(sensors.add_to(HERE, (), 29.0))


@pytest.mark.parametrize(
    ("answer", "words"),
    [
        (MotionReading(0.0, (0, 0, 9.8), (0, 0, 0)), "instead of a list"),
        ([(0.0, (0, 0, 9.8), (0, 0, 0))], "instead of a MotionReading"),
        ([MotionReading(math.nan, (0, 0, 9.8), (0, 0, 0))], "instead of a possible reading"),
        ([MotionReading(0.0, (0, 9.8), None)], "instead of a possible reading"),
        ([MotionReading(0.0, (0, 0, 9.8), (0, 0, 90))], "rad/s"),
        ([MotionReading(0.0, (0, 0, 9.8), (0, 0, 0), "north")], "degrees"),
        ([MotionReading(0.0, (0, 0, 1.0), (0, 0, 0))], "not in m/s²"),
    ],
)
def test_wrong_readings_of_a_sensor_are_named(answers: dict[str, Any], answer: Any, words: str) -> None:
    sensors = opened("agent", BY_PHONE + IMU)
    answers["motion"] = answer
    assert words in said(sensors.add_to(HERE, (), 0.0))
    assert not sensors.steps.take()


@pytest.mark.parametrize(
    ("old", "new", "words"),
    [
        ("device = true", "", "add device = true"),
        ("steps = true", "barometer = true", "add steps = true, or remove barometer"),
        ("steps = true", IMU, r"measures only motion.*add steps = true to \[agent\]"),
        ("steps = true", f"steps = true\n{IMU}{IMU.replace('imu', 'other')}", "both measure motion"),
        ("[agent]", f"base.{IMU}[agent]", "move that line to a person"),
        ("[agent]", f"north_deg = 90\n{ANCHOR}, bearing_deg = 30 }}\n[agent]", "puts north at 120; remove one"),
    ],
)
def test_what_contradicts_steps_is_named(old: str, new: str, words: str) -> None:
    with pytest.raises(ScenarioFault, match=words):
        mission_of(BY_PHONE.replace(old, new))


def test_a_person_with_steps_announces_nothing_and_has_a_device() -> None:
    text = 'map = "office"\nbase.position = [1, 1]\nrobots.count = 2\n[agent]\nstart = [3, 3]\nsteps = true\n'
    assert not mission_of(text).announces
    with pytest.raises(ScenarioFault, match=r"agent\.steps and agent\.announces are both true"):
        mission_of(text + "announces = true")
    with pytest.raises(ScenarioFault, match="nothing counts the steps; add device = true"):
        mission_of(text + "simulated = false")


@pytest.mark.parametrize(
    "stated",
    [
        f"north_deg = 120\n{ANCHOR} }}",
        f"{ANCHOR}, bearing_deg = 30 }}",
        f"north_deg = -240\n{ANCHOR}, bearing_deg = 30}}",
    ],
)
def test_compass_and_globe_have_the_same_north(stated: str) -> None:
    mission = mission_of(stated + BY_PHONE)
    north_rad = brief(mission).team.persons["agent"].north_rad
    latitude_deg, longitude_deg = to_degrees(mission.anchor, (100 * math.cos(north_rad), 100 * math.sin(north_rad)))
    assert (latitude_deg, longitude_deg) == pytest.approx((40.0009, 8.0), abs=1e-5)


def test_an_anchor_without_a_bearing_tells_no_north() -> None:
    assert mission_of(f"{ANCHOR} }}{BY_PHONE}").north_deg is None


@pytest.mark.long
def test_real_barometers_reach_the_track_of_a_team_without_a_kit(tmp_path: Path) -> None:
    storeys = (
        f'storeys.ground.map = "{ROOT}/launcher/scenarios/townhouse/ground.json"\n'
        f'storeys.first = {{ map = "{ROOT}/launcher/scenarios/townhouse/first.json", elevation_m = 3.5 }}\n'
        'stairs = [{ ends = [[17.7, 7.0, "ground"], [19.3, 7.0, "first"]], turns = [[17.7, 10.3], [19.3, 10.3]] }]\n'
        "base.sensors.barometer = {}"
    )
    text = BY_PHONE.replace('map = "office"', storeys).replace("1.5, 14.6", "10, 5.5").replace("3.0, 14.6", "13, 5.5")
    casting = prepared(tmp_path, text + "sensors.barometer = {}").casting
    for name, kinds in {"agent": {Barometer}, "base": {Barometer, HeightWatch}}.items():
        with closing(casting.equipment(name, tmp_path)) as equipment:
            assert kinds <= {type(part) for part in casting.cast(name, equipment=equipment)[0].parts}
