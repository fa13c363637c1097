"""A robot's mode is a value. Messages tell it to a new leader, and no planner reads it from their words."""

import re

import msgspec
import pytest
from msgspec import structs

from agents.policies.assignment import assign, date_modes, describe_changes, rebuild
from agents.policies.robot_modes import Mode
from protocol.messages import RobotTask
from tests.places import ROOT

GOAL = (1.0, 2.0)


@pytest.mark.parametrize("mode", Mode)
def test_a_new_leader_rebuilds_each_mode_from_the_message_whatever_its_words(mode):
    given = structs.replace(assign("robot1", mode, GOAL), source="other", reason="does something new")
    heard = msgspec.json.decode(msgspec.json.encode(given.message), type=RobotTask)
    rebuilt = rebuild(heard, 7.0)
    assert rebuilt.mode is mode and (rebuilt.since_s, rebuilt.message) == (7.0, heard)


def test_the_message_has_the_mode_and_the_words_for_people():
    message = assign("robot1", Mode.HELD, GOAL, "its own link").message
    assert message == RobotTask(robot="robot1", goal=GOAL, mode="held", source="leash", reason="keeps its own link")


@pytest.mark.parametrize("word", ["", "later"])
def test_an_unknown_mode_claims_nothing(word):
    assert rebuild(RobotTask(robot="robot1", goal=GOAL, mode=word), 0.0).mode is Mode.DEPLOYED


def test_a_mode_lasts_through_plans():
    before = ()
    said = []
    for now_s, mode in enumerate([Mode.AT_POST, Mode.AT_POST, Mode.AT_POST, Mode.HELD], 1):
        planned = date_modes([assign("robot1", mode, GOAL)], before, now_s)
        said += [one.partition(":")[0] for one in describe_changes(planned, before, now_s)]
        before = planned
    assert said == ["robot1 is at a post", "robot1 is held after 3.0 s at a post"]
    assert before[0].since_s == 4


def test_no_planning_code_reads_the_words_of_a_task():
    files = [*(ROOT / "agents/leader").rglob("*.py"), *(ROOT / "agents/policies").rglob("*.py")]
    files = [file for file in files if file.parent.name != "advice"]  # advice has reasons of its own
    reading = {one.name for one in files if re.search(r"\.(source|reason)\b", one.read_text(encoding="utf-8"))}
    assert reading == {"assignment.py", "robot_modes.py"}, "these two only write the words"
