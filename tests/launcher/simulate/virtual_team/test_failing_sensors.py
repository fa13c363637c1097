"""Robots whose drivers have a narrow scanner or a failing Wi-Fi card, in whole missions."""

import math

import pytest

from agents.driver import Scan
from examples.two_wheels import TwoWheels
from launcher.api import simulate_scenario
from protocol.messages import AlarmReport

pytestmark = [pytest.mark.long, pytest.mark.filterwarnings("ignore:.*some positions on this map need")]

SCENARIO = """
map = "office"
duration_s = {duration_s}
base.position = [1.5, 11.0]
agent = {{ start = [4.5, 10.5], behaviour = "script", goals = [[10.0, 7.4]], speed_m_s = 1.0, announces = false }}
robots = {{ count = 1, driver = "{driver}", scanner = {scanner} }}
radio.model = "sight"
"""


class DepthCamera(TwoWheels):
    def laser_scan(self):
        return Scan(self.pose(), math.radians(-60.0), math.radians(1.0), [math.inf] * 121)


class LooseCard(TwoWheels):
    def signal_strengths(self):
        if 4.0 < self.now_s < 9.0:
            raise OSError("no such device")
        return {}


def run(folder, driver, *, scanner=False, duration_s=6):
    """The figures, and the report of alarms at the end of each second."""
    text = SCENARIO.format(
        driver=f"{driver.__module__}:{driver.__name__}", scanner=str(scanner).lower(), duration_s=duration_s
    )
    (file := folder / "mission.toml").write_text(text)
    sent = []
    metrics = simulate_scenario(file, on_message=lambda at_s, one: sent.append((at_s, one.body)))
    return metrics, {int(at_s): body.alarms for at_s, body in sent if isinstance(body, AlarmReport)}


def test_a_robot_with_a_narrow_scanner_follows_like_one_without_and_a_warning_says_so(tmp_path):
    narrow, _ = run(tmp_path, DepthCamera)
    without, _ = run(tmp_path, TwoWheels)
    assert without.total_distance_m > 2.0
    assert narrow.total_distance_m == pytest.approx(without.total_distance_m, rel=0.1)
    assert (narrow.failures, narrow.driver_troubles) == ((), ())
    assert (
        sum("sees less than 180°, so it drives like a robot without one" in one for one in narrow.first_warnings) == 1
    )


def test_a_narrow_scanner_on_which_the_team_relies_is_an_incident_and_an_alarm(tmp_path):
    metrics, alarms = run(tmp_path, DepthCamera, scanner=True, duration_s=7)
    assert metrics.total_distance_m == 0.0
    assert "sees only 121°, so it does not drive" in {one.kind: one.text for one in metrics.setbacks}["narrow_scanner"]
    assert ("sensor_failed", "robot1") in {(one.cause, one.who) for one in alarms[6]}


def test_the_alarm_of_a_sensor_stands_while_it_fails(tmp_path):
    _, alarms = run(tmp_path, LooseCard, duration_s=15)
    texts = {at_s: [one.text for one in standing if one.cause == "sensor_failed"] for at_s, standing in alarms.items()}
    assert not texts[5] and not texts[14]
    assert {text for at_s in range(7, 10) for text in texts[at_s] or ("",)} == {
        "the sensor signal_strengths of robot1 fails: signal_strengths() raised OSError: no such device; "
        "that answer is ignored"
    }
