"""A person turns round just beyond a door in which their escort is. Judged on true positions."""

import json

import numpy as np
import pytest
import shapely

from agents.core.advice_text import STEP_BACK
from agents.robot.steering import terms
from launcher.describe.scenario_file.preparation import prepare
from launcher.review.judging.report import measure
from launcher.review.trace.hold_ups import longest_hold_up_s
from launcher.simulate.virtual_team import simulate

pytestmark = pytest.mark.long

DOOR = 6.1 + 3.0j
FLOOR = shapely.union_all([shapely.box(0, 0, 6, 6), shapely.box(5, 2.6, 7, 3.4), shapely.box(6.2, 0, 14, 6)])


def play(folder, far_x, *, pause_s=0.2, agent="", robots="", duration_s=12):
    """The trace of two Jackals behind a person who walks straight through the door, and all tracks from that door."""
    (folder / "floor.json").write_text(json.dumps({"outer": FLOOR.exterior.coords[:-1], "holes": []}))
    (file := folder / "door.toml").write_text(f"""
map = "floor.json"
duration_s = {duration_s}
base = {{ position = [0.5, 3.0] }}
[agent]
start = [5.6, 3.0]
behaviour = "script"
goals = [[{far_x}, 3.0], [4.0, 0.6]]
start_after_s = 1.5
pause_s = {pause_s}
speed_m_s = 1.3
announces = false
manners = {{ steps_aside = false }}
{agent}
[robots]
profile = "jackal"
scanner = true
starts = [[3.6, 3.0], [2.2, 3.0]]
{robots}""")
    ready = prepare(file, lambda _: None)
    trace = simulate(ready.mission, ready.environment, casting=ready.casting)
    assert not measure(trace, ready.environment).failures
    times_s = np.arange(0.0, duration_s, 0.1)
    return trace, {one.peer: np.interp(times_s, one.times_s, one.positions @ (1, 1j)) - DOOR for one in trace.trails}


def meet_in_door(folder, turns_x, beyond_m=(-0.4, 0.15), **scene):
    """The first scene in which the person turns just when the first robot has to stop so far beyond the door."""
    for far_x in turns_x:
        trace, tracks = play(folder, far_x, **scene)
        met = np.argmax(np.abs(tracks["agent"] - tracks["robot1"]) < 1.2)
        if beyond_m[0] < tracks["robot1"][met].real < beyond_m[1]:
            return trace, {name: track[met:] for name, track in tracks.items()}
    raise AssertionError("they never meet in the door")


def test_a_jackal_backs_out_and_its_follower_leaves_it_the_room(tmp_path):
    trace, tracks = meet_in_door(tmp_path, (9.3, 9.1, 9.7, 9.8, 9.6, 9.9, 9.5))
    through = np.argmax(tracks["agent"].real < -0.5)
    first = tracks["robot1"][:through].real
    assert through and 0.3 < first[0] - first[-1] <= 1.0
    assert np.abs(tracks["robot2"][:through] - tracks["robot1"][through - 1]).min() > 0.668, "behind it, or aside"
    assert longest_hold_up_s(trace) <= 3.0


def test_the_phone_asks_the_person_to_step_back_for_a_robot_that_cannot_reverse(tmp_path):
    turns_x = 8.5, 8.25, 8.0, 8.75, 7.75, 9.0
    trace, tracks = meet_in_door(tmp_path, turns_x, robots="reverses = false", agent="heeds = true", duration_s=20)
    assert STEP_BACK in [one.text for _, one in trace.persons["agent"].advised]
    assert tracks["agent"][-1].real < -1.0


def test_a_jackal_does_not_follow_so_closely_that_the_person_can_stop_it_just_beyond_the_door(tmp_path):
    trace, tracks = play(tmp_path, 8.8, duration_s=10)
    assert tracks["agent"][-1].real < -1.0 and longest_hold_up_s(trace) <= 3.0


@pytest.mark.further
def test_the_phone_asks_the_person_to_step_back_for_a_jackal_that_is_caught_there_all_the_same(tmp_path, monkeypatch):
    monkeypatch.setattr(terms, "CAUGHT_COST", 0.0)
    monkeypatch.setattr(terms, "CORRIDOR_COST", 0.0)
    trace, tracks = meet_in_door(tmp_path, (8.6, 8.7, 8.8, 8.5), (0.2, 0.7), agent="heeds = true", duration_s=18)
    assert STEP_BACK in [one.text for _, one in trace.persons["agent"].advised]
    assert tracks["agent"][-1].real < -1.0


def test_no_robot_parks_in_the_door_although_its_place_behind_the_person_is_there(tmp_path):
    trace, tracks = play(tmp_path, 8.5, pause_s=60, duration_s=18)
    assert min(abs(tracks[name][-20:]).min() for name in ("robot1", "robot2")) > 0.85
    assert STEP_BACK not in [one.text for _, one in trace.persons["agent"].advised]
