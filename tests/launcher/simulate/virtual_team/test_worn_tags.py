"""Whole teams that follow a person with a worn tag, judged on the true positions."""

import math

import numpy as np
import pytest

from agents.policies.foresight import spread_term
from agents.sensing.tag_side import TagSide
from agents.steering import pilot
from launcher.describe.scenario_file.fault_timetable import Timetable
from launcher.describe.scenario_file.preparation import prepare
from launcher.review.judging.report import measure
from launcher.simulate.virtual_team import simulate
from tests.campaigns import maydays
from tests.campaigns.manoeuvres import write_manoeuvre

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


def in_hall(folder, more):
    (folder / "hall.json").write_text('{"name": "hall", "outer": [[0, 0], [26, 0], [26, 12], [0, 12]], "holes": []}')
    (file := folder / "hall.toml").write_text(HALL + BUILDING + more)
    return file


@pytest.mark.parametrize("tag", ["helmet", "body"])
@pytest.mark.parametrize("name", ["side_door", "turning_round"])
def test_no_robot_drives_into_the_person_and_the_position_is_near(tmp_path, name, tag):
    file = write_manoeuvre(name, 1.2, 0.0, tmp_path)
    file.write_text(f'{file.read_text()}{BUILDING}tag = "{tag}"\n')
    _, estimate = run(file)
    assert estimate.error_median_m < 1.0 and estimate.longest_miss_s <= 1.0


def test_an_escort_on_the_flank_keeps_the_set_smaller(tmp_path, monkeypatch):
    file = in_hall(tmp_path, 'tag = "helmet"')

    def area_m2():
        return np.mean([run(file, duration_s=18.0, seed=seed)[1].area_median_m2 for seed in (0, 1)])

    spread_m2 = area_m2()
    monkeypatch.setattr(pilot, "find_flank", lambda *_: None)
    assert spread_m2 < 0.8 * area_m2()


def test_the_planner_prefers_goals_that_range_the_person_from_another_side(tmp_path, monkeypatch):
    seen, cost = [], spread_term.RangingSpread.cost
    monkeypatch.setattr(
        spread_term.RangingSpread, "cost", lambda term, robot: seen.append((robot.goals, cost(term, robot)))
    )
    file = in_hall(tmp_path, 'tag = "helmet"')
    file.write_text(file.read_text().replace("count = 4", "starts = [[3.5, 6.0]]"))
    run(file, duration_s=2.5)
    goals, costs = seen[-1]
    aside_m = np.abs(goals[:, 1] - 6.0)  # the base station and the person stand on this line
    assert costs[aside_m > 1.5].mean() < costs[aside_m < 0.5].mean()


def test_robots_come_to_rest_around_a_person_who_stands(tmp_path):
    """In about one mission of three, a robot goes on. Processors round differently, and so differ in which."""

    def rests(seed):
        trace, _ = run(in_hall(tmp_path, 'tag = "body"'), duration_s=54.0, seed=seed)
        (person,) = (one.positions[-1] for one in trace.trails if one.peer == "agent")
        assert sum(math.dist(one.positions[-1], person) < 4.0 for one in trace.trails if one.role == "robot") >= 2
        return all(np.hypot(*np.diff(one.positions[one.times_s > 42.0], axis=0).T).sum() < 1.0 for one in trace.trails)

    assert any(map(rests, (2, 0, 1)))


def test_a_tag_that_ranges_three_radios_keeps_the_nearest_robot_and_a_restarted_peer_gets_the_set(
    tmp_path, monkeypatch
):
    chosen, handle = [], TagSide.handle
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
