"""The floor beyond a team's reach, on maps whose answer can be seen by eye."""

import threading

import pytest
from msgspec import structs

from agents.belief.links.known_radio import message_of
from launcher.watch.console.expected_reach import ExpectedReach, Means, find_beyond, find_means
from planning.environment import Environment
from planning.radio.radio_model import RadioModel
from protocol.messages import Alarm, AlarmReport, ChainReport, Envelope, Instruction
from tests.agents.reporting.reported_cases import AROUND, BASE, TURNS
from tests.missions import make_mission

MISSION = make_mission(BASE, (1.5, 9.0), [(0.7, 11.0), (2.3, 11.0)])
CORRIDORS = [(1.5, 6.0), (7.0, 1.5), AROUND]
"""A position in each corridor of the U. Each takes one more relay."""


def is_beyond(frame, point):
    return any(x0 <= point[0] <= x1 and abs(point[1] - y) <= frame.pitch_m for x0, x1, y in frame.beyond)


def said(body, sender="base", at_s=0.0):
    return Envelope(sender=sender, incarnation=0, sequence=0, sent_at_s=at_s, body=body)


def silent(robot):
    return AlarmReport(epoch=1, alarms=(Alarm(cause="robot_silent", who=robot, text="", remedy="", since_s=1.0),))


def settled(reach, latest):
    reach.look(latest)
    for thread in threading.enumerate():
        if thread.name == "console reach":
            thread.join()
    return reach.look(latest)


@pytest.mark.parametrize("count", [0, 1, 2])
def test_each_robot_adds_a_corridor(count):
    frame = find_beyond(MISSION, TURNS, Means(frozenset(["robot1", "robot2"][:count])))
    assert [is_beyond(frame, point) for point in CORRIDORS] == [relays > count for relays in range(3)]
    assert bool(frame.beyond) == (count < 2)


@pytest.mark.parametrize(("wall_db", "is_out"), [(0.0, False), (60.0, True)])
def test_the_learned_walls_decide_how_far_radio_reaches(wall_db, is_out):
    mission = structs.replace(MISSION, radio=RadioModel(model="path-loss", links="radio"))
    learned = structs.replace(message_of(mission.radio.known), wall_db=wall_db, wall_doubt_db=0.1)
    assert is_beyond(find_beyond(mission, TURNS, Means(frozenset({"robot1"}), learned)), AROUND) == is_out


def test_a_robot_that_was_sent_away_does_not_serve_and_a_former_leaders_alarm_does_not_count():
    leave = Instruction(what="leave", robot="robot2")
    chain = ChainReport(epoch=1, leader="base", holds=True, since_s=0.0, links=(), text="", instructions=(leave,))
    latest = [said(silent("robot1"), "robot2"), said(AlarmReport(epoch=1, alarms=()), at_s=9.0), said(chain, at_s=9.0)]
    assert find_means(MISSION, latest).robots == {"robot1"}


def test_pages_are_told_once_when_a_robot_falls_silent_and_when_it_is_back():
    reach = ExpectedReach(MISSION, lambda: TURNS)
    latest = [said(silent("robot2"))]
    assert [is_beyond(frame, AROUND) for frame in settled(reach, latest)] == [True]
    assert settled(reach, latest) == []
    assert [frame.beyond for frame in settled(reach, [])] == [()]


def test_nothing_is_drawn_without_the_map_file(tmp_path):
    reach = ExpectedReach(MISSION, lambda: Environment.load(tmp_path / "map.json"))
    assert settled(reach, [said(silent("robot2"))]) == []
