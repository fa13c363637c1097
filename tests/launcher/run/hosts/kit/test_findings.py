"""From what the devices say to the lines of ``doctor``, without a clock."""

from __future__ import annotations

import math
from collections.abc import Callable
from pathlib import Path
from random import Random
from typing import Any

import pytest
from msgspec import json

from agents.hardware.checked_sensor import Readings
from agents.sensor import MotionReading, SlantRange
from launcher.run.hosts.finding import Finding
from launcher.run.hosts.kit import processor
from launcher.run.hosts.kit.findings import judge_kit
from launcher.run.hosts.kit.processor_findings import judge_processor
from launcher.run.hosts.kit.starts import Starts
from launcher.run.hosts.kit.survey import DeviceSurvey, HostSurvey, ProcessorSurvey
from launcher.run.hosts.kit.tally import Tally, series
from tests.launcher.run.hosts.kit import devices
from tests.launcher.run.hosts.kit.kit_scenario import IDLE, SCENARIO, WALLED, starts_of, worst

SLANT_M = 2.5  # 2 m along the floor, and 1.5 m up

Look = Callable[[int, Random], dict[str, Any]]


def surveyed(look: Look) -> DeviceSurvey:
    """Of 110 looks in 11 s."""
    tally = Tally(6.0, 0.0)
    chance = Random(1)
    for number in range(110):
        tally.add(Readings((number + 1) / 10, **look(number, chance)))
    return json.decode(json.encode(tally.survey()), type=DeviceSurvey)


def judged(starts: Starts, **looks: dict[str, Look]) -> list[Finding]:
    found = {peer: {name: surveyed(look) for name, look in own.items()} for peer, own in looks.items()}
    surveys = dict.fromkeys(looks, HostSurvey(processor=IDLE, devices=found))
    return [one for one in judge_kit(starts, surveys) if one.what != "processor"]


def radio(off_m: float = 0.0, *, every: int = 2, noise_m: float = 0.03, to: str = "7", age_s: float = 0.0) -> Look:
    return lambda number, chance: {
        "ranges": () if number % every else (SlantRange(to, SLANT_M + off_m + chance.gauss(0, noise_m), age_s=age_s),)
    }


def says(**answers: Any) -> Look:
    return lambda *_: answers


@pytest.mark.parametrize(
    ("look", "grade", "said"),
    [
        (radio(), "good", "the uwb of robot1 ranges the person at 5.0 Hz"),
        (radio(-0.25), "good", "offset is -0.2"),
        (radio(0.7), "note", "add +0.7 to"),
        (radio(1.5), "wrong", "the team allows for -0.35 to +1.05 m"),
        (radio(-0.5), "wrong", "add -0.5 to"),
        (radio(every=4), "note", "at only 2.5 Hz"),
        (radio(every=10), "wrong", "at only 1.0 Hz, and ranging.rate_hz is 4"),
        (radio(every=1, noise_m=0.9), "wrong", "with a scatter of"),
        (radio(noise_m=0.0), "note", "with one value, 30 times"),
        (radio(to="8"), "wrong", "unknown address 8"),
        (radio(age_s=0.5), "wrong", "too old"),
        (says(), "wrong", "has no range to the person: switch both radios on"),
        (says(trouble="the cable is out; plug it in"), "wrong", "the uwb of robot1: the cable is out: plug it in"),
        (says(trouble="__init__() raised OSError: \udcff"), "wrong", "check that the device is plugged in"),
        (lambda n, chance: radio()(n, chance) if n > 70 else {}, "good", " at 5.0 Hz"),
        (lambda n, chance: radio()(n, chance) if n < 65 else {}, "wrong", "at only 1.3 Hz"),
        (lambda n, chance: radio()(n, chance) | {"trouble": "gone; mend" * (n == 99)}, "note", "2 % of the time: gone"),
    ],
)
def test_each_fault_of_a_radio_has_its_line(look: Look, grade: str, said: str) -> None:
    found = worst(judged(starts_of(), robot1={"uwb": look}))
    assert found[0] == grade, found
    assert said in found[1]


def test_no_offset_is_claimed_for_a_sound_radio_that_stands_within_the_stated_tolerance() -> None:
    starts = starts_of()
    chance = Random(2)

    def near(point: tuple[float, ...], within_m: float) -> list[float]:
        way = [chance.gauss(0, 1) for _ in point]
        return [at + within_m * step / math.hypot(*way) for at, step in zip(point, way, strict=True)]

    for _ in range(40):
        true_m = math.dist(near((3, 3, 0.3), 0.1), near((5, 3, 1.8), 0.2))
        assert worst(judged(starts, robot1={"uwb": radio(true_m - SLANT_M, noise_m=0.1)}))[0] == "good"


@pytest.mark.parametrize("count", [6, 30, 60])
def test_the_error_of_a_median_holds_for_skewed_readings(count: int) -> None:
    chance = Random(count)
    found = [series([chance.expovariate(1.0) for _ in range(count)], 1.0) for _ in range(500)]
    assert sum(abs(one.median - math.log(2)) <= one.error for one in found) >= 0.95 * len(found)


def test_an_offset_is_wrong_only_where_the_scenario_can_tell() -> None:
    long = {"uwb": radio(1.5)}
    grade, said = worst(judged(starts_of(floor=WALLED), robot1=long))
    assert (grade, "the wall between them" in said) == ("note", True)
    assert worst(judged(starts_of(floor=WALLED), robot1={"uwb": radio(-0.8)}))[0] == "wrong"
    assert worst(judged(starts_of(floor=WALLED), robot1={"uwb": says()}))[0] == "note"
    grade, said = worst(judged(starts_of(SCENARIO.replace("starts = [[3.0, 3.0]]", "count = 1")), robot1=long))
    assert (grade, "not known, because robots.starts is not given" in said) == ("note", True)
    corrected = SCENARIO + f"bias_m = {{ robot1 = 1.0, agent = {math.sqrt(4.0**2 - 1.5**2) - 3.0} }}"
    assert worst(judged(starts_of(corrected), robot1=long))[0] == "good"
    corrected = SCENARIO.replace("height_m =", "offset_m = 0.75, height_m =")
    assert worst(judged(starts_of(corrected), robot1=long))[0] == "good"


def test_a_tag_that_is_told_its_radios_is_timed_only_while_it_has_each() -> None:
    tally = Tally(6.0, 0.0)
    for number in range(110):
        chosen, other = ("base", "robot1") if number // 30 % 2 else ("robot1", "base")
        tally.add(Readings((number + 1) / 10, (SlantRange(chosen, 3.0),)), [other])
    assert {to: round(one.rate_hz) for to, one in tally.survey().ranges_m.items()} == {"base": 10, "robot1": 10}


@pytest.mark.parametrize(
    ("answers", "grade", "said"),
    [
        ({"signals_dbm": {"aa:01": -40.0, "ff:ff": -30.0}}, "good", "the card of robot1 hears base at -40 dBm:"),
        ({"signals_dbm": {"base": -62.0}}, "note", "31 dB weaker than [radio] expects at 2.0 m"),
        ({"signals_dbm": {"base": -78.0}}, "wrong", "check the antennas of both"),
        ({"signals_dbm": {"ff:ff": -30.0}}, "wrong", "only strangers, such as ff:ff"),
        ({"signals_dbm": {"base": -40.0}, "trouble": "0 dBm; that answer is ignored"}, "note", "0 dBm"),
        ({"neighbours": {"AA:01": 1.0}}, "good", "reaches base directly"),
        ({"neighbours": {}}, "wrong", "hears no teammate"),
    ],
)
def test_each_fault_of_a_card_has_its_line(answers: dict[str, Any], grade: str, said: str) -> None:
    cards = {"robot1": {"card": says(**answers)}, "base": {"card": says(signals_dbm={"robot1": -40.0})}}
    found = worst(judged(starts_of(), **cards))
    assert found[0] == grade, found
    assert said in found[1]


@pytest.mark.parametrize(
    ("look", "said"),
    [
        (lambda _, chance: {"pressure_pa": chance.gauss(101_300, 2)}, ""),
        (lambda _, chance: {"pressure_pa": chance.gauss(101_300, 9)}, "oversampling"),
        (lambda n, _: {"pressure_pa": 101_300.0 + n % 2}, "wiring"),
        (lambda n, _: {"pressure_pa": None if n % 20 else 101_300.0}, "2 Hz or more"),
        (says(), "connect its barometer"),
    ],
)
def test_each_fault_of_a_barometer_has_its_remedy(look: Look, said: str) -> None:
    (found,) = judged(starts_of(), base={"air": look})
    assert bool(found.remedy) == bool(said)
    assert said in found.remedy


@pytest.mark.parametrize(
    ("each_look", "force_m_s2", "noise_m_s2", "said"),
    [
        (5, 9.8, 0.05, ""),
        (0, 9.8, 0.05, "connect its IMU"),
        (1, 9.8, 0.05, "15 readings a second"),
        (5, 32.2, 0.05, "in m/s²"),
        (5, 9.8, 0.0, "wiring"),
    ],
)
def test_each_fault_of_an_imu_has_its_remedy(each_look: int, force_m_s2: float, noise_m_s2: float, said: str) -> None:
    def look(number: int, chance: Random) -> dict[str, Any]:
        forces = ((0.0, 0.0, chance.gauss(force_m_s2, noise_m_s2)) for _ in range(each_look))
        return {"motion": tuple(MotionReading(number / 10, force, (0.0, 0.0, 0.0)) for force in forces)}

    lines = f'steps = true\ndevice = true\nsensors.imu.driver = "{devices.__name__}:Imu"\n[ranging]'
    (found,) = judged(starts_of(SCENARIO.replace("[ranging]", lines)), agent={"imu": look})
    assert bool(found.remedy) == bool(said)
    assert said in found.remedy


@pytest.mark.parametrize(
    ("peers", "cores", "busy", "speed", "grade"),
    [
        (1, 4, 1.0, 1.0, "good"),
        (1, 4, 3.8, 1.0, "note"),
        (1, 4, 0.0, 0.4, "note"),
        (1, 4, 0.0, 0.2, "wrong"),
        (8, 2, 0.0, 1.0, "note"),  # the demo on two cores
        (8, 1, 0.0, 1.0, "wrong"),
    ],
)
def test_the_headroom_of_a_processor(peers: int, cores: int, busy: float, speed: float, grade: str) -> None:
    survey = ProcessorSurvey(cores=cores, busy=busy, speed=speed)
    assert judge_processor(starts_of().mission, "here", ["robot1"] * peers, survey).grade == grade


def test_the_narrowest_control_group_limits_the_cores(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(processor, "PROC", tmp_path)
    monkeypatch.setattr(processor, "CGROUPS", tmp_path)
    assert processor.quota() == math.inf
    files = {"self/cgroup": "0::/a/b\n", "a/b/cpu.max": "max 100000\n", "a/cpu.max": "50000 100000\n"}
    for name, text in files.items():
        (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / name).write_text(text)
    assert processor.quota() == 0.5
