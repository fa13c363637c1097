"""Sentences about a person are reworded for a robot, and nothing else is."""

from __future__ import annotations

from types import SimpleNamespace

import pytest

from agents.agent_wording import PERSONS, AgentWording
from agents.peer.reworded import reworded
from agents.situation.advice.advice_words import STEP_BACK, make_advice
from agents.situation.advice.rules import STRANDED
from agents.situation.concerns import chain_concerns
from agents.situation.open_calls import alarm_of
from agents.wording import LONGEST, PERSON
from protocol.messages import Alarm, AlarmReport, OpenCall, RobotTask

UNNAMED, ROVER = AgentWording(("agent",), False), AgentWording(("rover",), False)
TWO, MIXED = AgentWording(("rover", "scout"), False), AgentWording(("rover",), True)


@pytest.mark.parametrize(
    ("wording", "text", "reworded_text"),
    [
        (UNNAMED, "The person walks to the door", "The agent drives to the door"),
        (UNNAMED, "robots that drove into a person", "robots that drove into an agent"),
        (UNNAMED, STRANDED, "the agent has not turned back, and its link has not broken for long here"),
        (ROVER, "The person's link is good.", "rover's link is good."),
        (ROVER, "ask rover to wait, or to go towards robot1", "have rover wait, or go towards robot1"),
        (TWO, "Crosses: where the person was", "Crosses: where the agent was"),
        (
            MIXED,
            "all persons; rover walked back, and anna walked on",
            "all agents; rover drove back, and anna walked on",
        ),
    ],
)
def test_a_robot_is_called_by_its_name_and_does_not_walk(wording: AgentWording, text: str, reworded_text: str) -> None:
    assert wording.reword(text) == wording.reword(reworded_text) == reworded_text
    assert PERSONS.reword(text) == text


@pytest.mark.parametrize(
    "text",
    [
        "runs/person/report.html, person.toml and my-person_2",
        'add --person, or write kind = "person"',
        "mayday: “the person under the stairs is alive”",
        "the scan can miss a lying person, and only persons enter lifts",
    ],
)
def test_paths_keys_quotations_and_other_people_stay(text: str) -> None:
    assert UNNAMED.reword(text) == text


def test_in_a_crew_only_what_is_about_the_robot_changes() -> None:
    for escorted, reason in ("anna", "follows the person"), ("rover", "follows rover"):
        task = RobotTask(robot="robot1", goal=(0.0, 0.0), escorts=escorted, reason="follows the person")
        assert reworded(task, MIXED).reason == reason


def test_an_alarm_asks_for_no_ranging_radio_and_a_mayday_keeps_its_words() -> None:
    chain = SimpleNamespace(dead=(), silent=(), by_map=False, holds=None, joined={"base"})
    (unheard,) = chain_concerns(chain, None, PERSON, None, {}, "")
    alarm = Alarm(cause=unheard.cause, text=unheard.text, remedy=unheard.remedy, since_s=0.0)
    mayday = alarm_of(OpenCall(caller="agent", at_s=1.0, text="I see the person"), 2.0)
    call, silence = reworded(AlarmReport(epoch=1, alarms=(mayday, alarm)), UNNAMED).alarms
    assert call.text == 'MAYDAY from the agent at 1.0 s: "I see the person"'
    assert silence.text == "no signal from the agent yet"
    assert silence.remedy == "check that the agent is on and localised, and that its pose driver runs"


def test_an_advice_keeps_the_text_that_programs_compare_and_a_reason_fits_its_message() -> None:
    advice = reworded(make_advice("back", "the person " * 45, STEP_BACK), AgentWording(("a" * 32,), False))
    assert advice.text == STEP_BACK
    assert len(advice.reason) == LONGEST
