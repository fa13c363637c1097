"""A robot's mode is a value. Messages tell it to a new leader, and no planner reads it from their words."""

import re

import msgspec
import pytest

from agents.policies.assignment import assign, date_modes, describe_changes, rebuild
from agents.policies.robot_modes import Mode, Transition
from protocol.messages import RobotTask
from tests.places import ROOT

GOAL = (1.0, 2.0)


@pytest.mark.parametrize("why", Transition)
def test_a_new_leader_rebuilds_each_mode_from_the_message(why):
    given = assign("robot1", why, GOAL, "its own link")
    heard = msgspec.json.decode(msgspec.json.encode(given.message), type=RobotTask)
    rebuilt = rebuild(heard, 7.0)
    assert (rebuilt.mode, rebuilt.since_s, rebuilt.message) == (why.row.mode, 7.0, heard)


def test_the_message_has_nothing_of_the_state():
    message = assign("robot1", Transition.LINK_AT_RISK, GOAL, "its own link").message
    assert message == RobotTask(robot="robot1", goal=GOAL, source="leash", reason="keeps its own link")


@pytest.mark.parametrize(
    ("source", "mode"), [("", Mode.DEPLOYED), ("later", Mode.DEPLOYED), ("mender", Mode.STANDING_BY)]
)
def test_unknown_words_give_a_mode_that_claims_nothing(source, mode):
    assert rebuild(RobotTask(robot="robot1", goal=GOAL, source=source, reason="does something new"), 0.0).mode is mode


def test_a_mode_lasts_through_plans_and_through_transitions_that_lead_to_it():
    before = ()
    said = []
    for now_s, why in enumerate(["NO_SPARE_ESCORT", "NO_SPARE_ESCORT", "POSTS_KEPT", "LINK_AT_RISK"], 1):
        planned = date_modes([assign("robot1", Transition[why], GOAL)], before, now_s)
        said += [one.partition(":")[0] for one in describe_changes(planned, before, now_s)]
        before = planned
    assert said == ["robot1 is at a post", "robot1 is at a post", "robot1 is held after 3.0 s at a post"]
    assert before[0].since_s == 4


def test_every_mode_has_a_transition():
    assert {one.row.mode for one in Transition} == set(Mode)


def test_no_planning_code_reads_the_words_of_a_task():
    files = [*(ROOT / "agents/leader").rglob("*.py"), *(ROOT / "agents/policies").rglob("*.py")]
    files = [file for file in files if file.parent.name != "advice"]  # advice has reasons of its own
    reading = {one.name for one in files if re.search(r"\.(source|reason)\b", one.read_text(encoding="utf-8"))}
    assert reading == {"assignment.py"}
