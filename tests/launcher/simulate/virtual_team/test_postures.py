"""A person kneels, crawls or falls: the set holds them, and no robot drives against their body."""

import math

import numpy as np
import pytest

from agents.belief.locating.lying_detector import LyingWatch
from launcher.describe.scenario_file.preparation import prepare
from launcher.review.judging.report import measure
from launcher.simulate.virtual_team.simulation import simulate
from planning.environment import Environment
from tests.further import further

SCENARIO = """
map = "hall.json"
[base]
position = [1, 2]
[agent]
start = [5, 2]
behaviour = "script"
goals = [[28, 2]]
start_after_s = 2
speed_m_s = 1.2
announces = {announces}
manners.postures = [{postures}]
{person}
[robots]
count = 1
starts = [[3, 2]]
body = "differential"
{robots}
[ranging]
{ranging}
"""
FALLS = '{ at_s = 5, posture = "lie", for_s = 6 }'
WORN = 'tag = "helmet"\nsimulated.model = "building"'


def play(folder, postures, seconds, person="", robots="", ranging="", announces="false"):
    """The figures, and the distance between robot and tag at a time."""
    Environment([(0, 0), (30, 0), (30, 4), (0, 4)], name="hall").save(folder / "hall.json")
    file = folder / "fall.toml"
    file.write_text(
        SCENARIO.format(postures=postures, person=person, robots=robots, ranging=ranging, announces=announces)
    )
    ready = prepare(file, lambda _: None)
    trace = simulate(ready.mission, ready.environment, casting=ready.casting, duration_s=seconds)
    places = {trail.peer: trail.position_at for trail in trace.trails}
    return (
        measure(trace, ready.environment),
        places,
        lambda at_s: math.dist(*(places[one](at_s) for one in ("robot1", "agent"))),
    )


@pytest.mark.long
def test_a_robot_stops_a_body_s_length_behind_a_fallen_person_and_follows_again(tmp_path):
    metrics, places, gap_m = play(tmp_path, FALLS, 16.0)
    assert places["agent"](6.5) == pytest.approx(places["agent"](10.9))
    assert 1.9 < min(map(gap_m, np.arange(6.0, 11.0, 0.1))) < 3.5
    assert places["robot1"](16.0)[0] > places["robot1"](11.0)[0] + 2.0
    assert (metrics.estimate.contained, metrics.robot_drove, metrics.failures) == (1.0, (), ())


@pytest.mark.long
def test_without_the_rule_the_robot_drives_over_the_legs_and_the_verdict_says_so(tmp_path, monkeypatch):
    monkeypatch.setattr(LyingWatch, "may_lie", lambda *_: False)
    metrics, _, gap_m = play(tmp_path, FALLS, 11.0)
    assert gap_m(11.0) < 1.9
    assert [touch.peers for touch in metrics.robot_drove] == [("agent", "robot1")]
    assert metrics.failures


@pytest.mark.long
@pytest.mark.parametrize("ranging", [WORN, *further(f"{WORN}\nat_tag = true")], ids=["at the robots", "at the tag"])
def test_the_set_holds_a_worn_tag_in_every_posture(tmp_path, ranging):
    postures = '{ at_s = 4, posture = "kneel", for_s = 3 }, { at_s = 7, posture = "crawl", for_s = 4 }, '
    metrics, places, _ = play(
        tmp_path, postures + '{ at_s = 11, posture = "lie" }', 16.0, robots="scanner = true", ranging=ranging
    )
    assert math.dist(places["agent"](7.5), places["agent"](10.5)) == pytest.approx(3 * 0.35, abs=0.05)
    assert (metrics.estimate.contained, metrics.robot_drove, metrics.failures) == (1.0, (), ())


@pytest.mark.long
def test_a_mayday_keeps_a_robot_with_a_scanner_away_too(tmp_path):
    kneels = '{ at_s = 5, posture = "kneel" }'
    call = 'says = [{ at_s = 5, text = "Help", mayday = true }]'
    gaps_m = [play(tmp_path, kneels, 11.0, person, "scanner = true")[2](11.0) for person in ("", call)]
    assert gaps_m[0] < 2.0 < gaps_m[1]


def test_the_greatest_rise_covers_the_built_in_radio_beside_higher_antennas(tmp_path):
    Environment([(0, 0), (30, 0), (30, 4), (0, 4)], name="hall").save(tmp_path / "hall.json")
    tag = "sensors.dwm3001 = { height_m = 1.7 }"
    radio = 'sensors.dwm3001 = { port = "/dev/ttyACM0", height_m = 1.0 }'
    (file := tmp_path / "fall.toml").write_text(
        SCENARIO.format(postures="", person=tag, robots=radio, ranging="", announces="false")
    )
    assert prepare(file, lambda _: None).mission.ranging.rise_m == pytest.approx(1.7 - 0.3)


def test_a_person_who_announces_a_route_announces_a_fall_too(tmp_path):
    metrics, _, gap_m = play(tmp_path, FALLS, 11.0, announces="true")
    assert 1.9 < gap_m(11.0) < 3.0
    assert not metrics.failures
