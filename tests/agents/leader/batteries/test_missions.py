"""Whole teams with batteries, on a floor where the person stands behind one corner."""

from __future__ import annotations

import json
import math

import pytest

from agents.core.records import Charge, Told, Track
from launcher.describe.scenario_file.fault_timetable import Timetable
from launcher.describe.scenario_file.preparation import prepare
from launcher.review.judging.report import measure
from launcher.review.judging.text.measured_missions import counted_shares
from launcher.simulate.virtual_team import simulate
from protocol.messages import AlarmReport, ReliefReport
from tests.further import further
from tests.launcher.simulate.virtual_team.operated_team import Trial

FLOOR = {"type": "Polygon", "coordinates": [[[0, 0], [12, 0], [12, 9], [9, 9], [9, 3], [0, 3], [0, 0]]]}

SCENARIO = """\
map = "floor.geojson"
[base]
position = [1.5, 1.5]
[agent]
start = [10.5, 8.0]
behaviour = "script"
goals = [[10.5, 8.0]]
announces = true
[robots]
speed_m_s = 2.0
battery_s = 100
charge_s = 8
{robots}
[robots.robot1]
charge = {charge}
{more}
"""


class Listener:
    def __init__(self):
        self.charges = []
        self.duties = []
        self.alarms = []
        self.track = []

    def record(self, time_s, peer, record):
        if isinstance(record, Charge) and peer == "robot1":
            self.charges.append(record.charge)
        elif isinstance(record, Track) and peer == "robot1":
            self.track.append((time_s, record.position))
        elif isinstance(record, Told) and isinstance(record.body, AlarmReport):
            self.alarms += [(time_s, alarm.cause) for alarm in record.body.alarms if alarm.who == "robot1"]
        elif isinstance(record, Told) and isinstance(record.body, ReliefReport):
            duties = [one.duty for one in record.body.robots if one.robot == "robot1"]
            self.duties += [duty for duty in duties if [duty] != self.duties[-1:]]


def run(folder, duration_s, robots, charge, more=""):
    (folder / "floor.geojson").write_text(json.dumps(FLOOR))
    (folder / "scenario.toml").write_text(SCENARIO.format(robots=robots, charge=charge, more=more))
    prepared = prepare(folder / "scenario.toml", lambda _: None)
    heard = Listener()
    trace = simulate(
        prepared.mission,
        prepared.environment,
        recorder=heard,
        duration_s=duration_s,
        casting=prepared.casting,
        faults=Timetable(faults=prepared.scenario.faults),
    )
    metrics = measure(trace, prepared.environment)
    assert not metrics.failures
    return heard, counted_shares(metrics)[0].chain_connected


THREE = "starts = [[10.5, 1.5], [2.5, 0.6], [2.5, 2.4]]"
KILL_LEADER = '[[faults]]\nkind = "kill"\nat_s = 2.5\nfor_s = 1.0\nwho = "leader"'


@pytest.mark.long
@pytest.mark.parametrize(
    "more", [*further("", '[planning]\npolicy = "convoy"'), KILL_LEADER], ids=["default", "convoy", "kill"]
)
def test_a_relay_is_relieved_at_its_post_and_charges(tmp_path, more):
    heard, contact = run(tmp_path, 21.0, THREE, 0.4, more)
    assert [duty for duty in heard.duties if duty != "in_use"][:3] == ["being_relieved", "going_home", "charging"]
    assert 0.1 < min(heard.charges) < 0.4
    assert heard.charges[-1] > 0.9
    down_s = 1.0 if more == KILL_LEADER else 0.0  # the leader is the base station
    assert contact > 0.99 - down_s / 21.0  # no certificate: the handover may lose one sample of 0.1 s


@pytest.mark.long
def test_without_relief_the_alarm_comes_first_and_the_robot_returns(tmp_path):
    heard, _ = run(tmp_path, 48.0, "starts = [[10.5, 1.5]]", 0.28)
    left_s = next(time_s for time_s, (x, _) in heard.track if x < 7.0)
    assert heard.alarms[0][1] == "no_relief"
    assert heard.alarms[0][0] < left_s - 5.0
    assert min(heard.charges) > 0.0
    assert min(x for _, (x, _) in heard.track) < 5.5 < heard.track[-1][1][0]


@pytest.mark.long
def test_an_empty_robot_stands_and_is_reported(tmp_path):
    heard, _ = run(tmp_path, 12.0, THREE, 0.01)
    assert heard.duties[-1] == "empty"
    assert "battery_empty" in {cause for _, cause in heard.alarms}
    assert math.dist(heard.track[-1][1], (10.5, 1.5)) < 2.5


@pytest.mark.long
def test_a_robot_that_an_operator_has_sent_away_comes_home_in_time():
    trial = Trial(start_after_s=99.0, robot_speed_m_s=2.0, battery_s=100.0, charge_s=1e5, charge=0.24)
    assert trial.ask("a", what="go", robot="robot1", place=(1.5, 2.0)).accepted
    farthest_m = 0.0
    for _ in range(16):
        trial.run(1.0)
        farthest_m = max(farthest_m, math.dist(trial.places()["robot1"], (1.5, 11.0)))
    assert math.dist(trial.places()["robot1"], (1.5, 11.0)) < 4.0 < farthest_m


@pytest.mark.long
def test_a_robot_that_has_gone_to_charge_early_obeys_an_operator():
    trial = Trial(start_after_s=99.0, robot_speed_m_s=1.0, battery_s=200.0, charge_s=600.0, charge=0.45)
    trial.run(10.0)
    assert trial.task_of("robot1").source == "battery"

    assert trial.ask("a", what="go", robot="robot1", place=(1.5, 3.0)).accepted
    trial.run(12.0)
    assert trial.task_of("robot1").source == "operator"
    assert trial.places()["robot1"] == pytest.approx((1.5, 3.0), abs=0.1)


@pytest.mark.long
def test_a_sent_robot_that_has_to_charge_is_reported_refuses_orders_and_returns_when_it_is_full():
    trial = Trial(start_after_s=99.0, robot_speed_m_s=2.0, battery_s=100.0, charge_s=15.0, charge=0.24)
    assert trial.ask("a", what="go", robot="robot1", place=(1.5, 2.0)).accepted

    def wait_for(source):
        for _ in range(60):
            trial.run(0.5)
            if trial.task_of("robot1").source == source:
                return
        pytest.fail(f"robot1 gets no task from {source}")

    wait_for("operator")
    wait_for("battery")
    refused = trial.ask("b", what="go", robot="robot1", place=(1.5, 4.0))
    assert not refused.accepted
    assert refused.reason.endswith("% charge, and has to charge first: send another robot")

    left_s = trial.team.time.now_s
    wait_for("operator")
    assert trial.team.time.now_s - left_s > 0.7 * 15.0, "it has charged from a fifth to full"
    assert trial.task_of("robot1").goal == (1.5, 2.0)
    assert any("returns to the position to which it was sent" in text for text in trial.alarms)


def test_a_robot_with_an_empty_battery_is_sent_nowhere():
    trial = Trial(start_after_s=99.0, battery_s=100.0, charge_s=1e9, charge=0.0)
    trial.run(3.0)
    refused = trial.ask("a", what="go", robot="robot3", place=(1.5, 2.0))
    assert not refused.accepted
    assert refused.reason.endswith("send another robot")
