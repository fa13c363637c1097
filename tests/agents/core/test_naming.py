"""Sentences call an agent that is a robot by its name, and users' words stay."""

from __future__ import annotations

from types import SimpleNamespace

import pytest

from agents.core.naming import PERSONS, Naming
from agents.core.wording import describe_hold_up
from agents.leader.planner.going_back import send_back
from agents.reporting.concerns import chain_concerns
from agents.reporting.open_calls import alarm_of
from protocol.messages import DrivingReport, OpenCall

UNNAMED = Naming(("agent",), False)
ROVER = Naming(("rover",), False)
TWO = Naming(("rover", "scout"), False)
MIXED = Naming(("rover",), True)


@pytest.mark.parametrize(
    ("naming", "words"),
    [
        (PERSONS, "the person, a person, walked"),
        (UNNAMED, "the agent, an agent, drove"),
        (ROVER, "rover, an agent, drove"),
        (TWO, "the agent, an agent, drove"),
        (MIXED, "the agent, an agent, moved"),
    ],
)
def test_the_words_for_any_agent_are_true_of_all(naming: Naming, words: str) -> None:
    assert f"{naming.the}, {naming.a}, {naming.walked}" == words


def test_in_a_crew_only_the_robot_is_no_person() -> None:
    assert (MIXED.about("anna"), MIXED.about("rover")) == ("the person", "rover")
    assert (MIXED.call("anna"), MIXED.call("robot1")) == ("anna", "robot1")


def test_reasons_name_the_robot_and_leave_a_rooms_name() -> None:
    assert send_back("robot1", (0.0, 0.0), "agent", UNNAMED).reason.endswith("of the agent")
    waits = DrivingReport(activity="waiting", limit="person", waits_for="agent")
    text = describe_hold_up("robot1", waits, "the person's office", naming=UNNAMED)
    assert text == "robot1 waits for the agent in the person's office"


def test_an_alarm_asks_for_no_ranging_radio_and_a_mayday_keeps_its_words() -> None:
    chain = SimpleNamespace(dead=(), silent=(), by_map=False, holds=None, joined={"base"})
    (silence,) = chain_concerns(chain, None, UNNAMED.the, None, {}, "", is_robot=True)
    assert silence.text == "no signal from the agent yet"
    assert silence.remedy == "check that the agent is on and localised, and that its pose driver runs"
    call = alarm_of(OpenCall(caller="agent", at_s=1.0, text="I see the person"), 2.0, UNNAMED)
    assert call.text == 'MAYDAY from the agent at 1.0 s: "I see the person"'
