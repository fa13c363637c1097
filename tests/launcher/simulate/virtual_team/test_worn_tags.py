"""Whole teams that follow a person with a worn tag, judged on the true positions."""

import math

import numpy as np
import pytest

from agents.belief.locating.tag_side import TagSide
from agents.leader.foresight import spread_term
from launcher.describe.scenario_file.fault_timetable import Timetable
from launcher.describe.scenario_file.preparation import prepare
from launcher.review.judging.report import measure
from launcher.simulate.virtual_team import simulate
from tests.campaigns import maydays
from tests.campaigns.manoeuvres import write_manoeuvre
from tests.further import further

pytestmark = pytest.mark.long

BUILDING = '\n[ranging]\nsimulated = { model = "building" }\n'

HALL = """
map = "hall.json"
base = { position = [2.0, 6.0] }
radio = { model = "path-loss", links = "radio" }
[agent]
start = [6.0, 6.0]
behaviour = "script"
goals = [[22.0, 6.0]]
pause_s = 100
announces = false
speed_m_s = 1.0
[robots]
count = 4
speed_m_s = 1.5
"""


def run(file, **options):
    ready = prepare(file, lambda _: None)
    trace = simulate(
        ready.mission,
        ready.environment,
        casting=ready.casting,
        faults=Timetable(faults=ready.scenario.faults),
        **options,
    )
    metrics = measure(trace, ready.environment)
    assert not metrics.failures and not metrics.first_errors
    return trace, metrics.estimate


def in_hall(folder, more, *, starts=None, stands=False):
    """The person walks east from (6, 6) m, or stands there."""
    (folder / "hall.json").write_text('{"name": "hall", "outer": [[0, 0], [26, 0], [26, 12], [0, 12]], "holes": []}')
    text = HALL.replace("count = 4", f"starts = {starts}") if starts else HALL
    text = text.replace("[22.0, 6.0]", "[6.0, 6.0]") if stands else text
    (file := folder / "hall.toml").write_text(text + BUILDING + more)
    return file


@pytest.mark.parametrize("tag", [*further("helmet"), "body"])
@pytest.mark.parametrize("name", ["side_door", "turning_round"])
def test_no_robot_drives_into_the_person_and_the_position_is_near(tmp_path, name, tag):
    file = write_manoeuvre(name, 1.2, 0.0, tmp_path)
    file.write_text(f'{file.read_text()}{BUILDING}tag = "{tag}"\n')
    _, estimate = run(file)
    assert estimate.error_median_m < 1.0 and estimate.longest_miss_s <= 1.0


def test_the_second_escort_follows_on_the_flank(tmp_path):
    """In single file, it would stay within a metre of the person's path."""
    trace, _ = run(in_hall(tmp_path, 'tag = "helmet"', starts=[[4.5, 5.5], [3.5, 7.0]]), duration_s=10.0)
    _, person, *robots = (trail.positions[-1] for trail in trace.trails)
    first_m, second_m = sorted(abs(robot[1] - person[1]) for robot in robots)
    assert first_m < 1.5 < second_m and all(math.dist(robot, person) < 5.0 for robot in robots)


def test_the_planner_prefers_goals_that_range_the_person_from_another_side(tmp_path, monkeypatch):
    seen = []
    cost = spread_term.RangingSpread.cost
    monkeypatch.setattr(
        spread_term.RangingSpread, "cost", lambda term, robot: seen.append((robot.goals, cost(term, robot)))
    )
    run(in_hall(tmp_path, 'tag = "helmet"', starts=[[3.5, 6.0]]), duration_s=2.5)
    goals, costs = seen[-1]
    aside_m = np.abs(goals[:, 1] - 6.0)  # the base station and the person stand on this line
    assert costs[aside_m > 1.5].mean() < costs[aside_m < 0.5].mean()


def test_robots_that_range_a_standing_person_from_several_sides_come_to_rest(tmp_path):
    trace, _ = run(in_hall(tmp_path, 'tag = "body"', starts=[[8.0, 8.0], [8.0, 4.0]], stands=True), duration_s=20.0)
    for robot in trace.trails[2:]:
        assert math.dist(robot.positions[-1], (6.0, 6.0)) < 4.0
        assert np.hypot(*np.diff(robot.positions[robot.times_s > 12.0], axis=0).T).sum() < 1.0


def test_a_tag_that_ranges_three_radios_keeps_the_nearest_robot_and_a_restarted_peer_gets_the_set(
    tmp_path, monkeypatch
):
    chosen = []
    handle = TagSide.handle
    monkeypatch.setattr(
        TagSide, "handle", lambda side, event, now_s: chosen.append((now_s, side.radios)) or handle(side, event, now_s)
    )
    restart = '[[faults]]\nkind = "kill"\nwho = "robot1"\nat_s = 7\nfor_s = 1\n'
    trace, estimate = run(
        in_hall(tmp_path, f'tag = "helmet"\nat_tag = true\nradios_at_once = 3\n{restart}'), duration_s=14.0
    )
    at_end = {trail.peer: trail.positions[-1] for trail in trace.trails}
    person = at_end.pop("agent")
    assert all(len(radios) <= 3 for _, radios in chosen)
    assert min(at_end, key=lambda name: math.dist(at_end[name], person)) in chosen[-1][1]
    assert estimate.error_median_m < 1.0 and estimate.equal == 1.0
    assert [one.folded for _, peer, one in trace.estimates if peer == "robot1"][-1] > 0


def test_the_team_names_the_room_in_which_the_person_has_fallen():
    outcome = maydays.play("floor", 1, calls=1)
    assert not outcome.failures
    assert all(one.is_right and one.chance >= 0.5 for one in (*outcome.at_once, *outcome.later))
    assert np.mean([one.is_right for one in outcome.walking]) > 0.85
