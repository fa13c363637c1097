"""Keeps the calls for help that no operator has ended, and makes their alarms.

The base station reads the calls and their answers from the texts that it stores, so the calls survive its restart. The
base station repeats the calls to the robots, because any robot may become the leader, and the leader publishes the
alarms.
"""

from __future__ import annotations

import math
from collections.abc import Callable, Collection, Iterable, Sequence
from typing import Final

from agents.core.briefing import Team
from agents.core.naming import PERSONS, Naming
from agents.core.periodic import Rhythm
from agents.core.role import Called, Effect, Event, Heard, Publish
from protocol.carrying.channels import MAYDAY
from protocol.carrying.mayday_answers import acknowledgement_of, ending_of, is_answer
from protocol.carrying.notices import PastText
from protocol.keys import AGENT
from protocol.messages import Alarm, CallReport, OpenCall

REPEAT_S: Final = 1.0
"""Time between two reports of the open calls."""

MOST_QUOTED_CHARACTERS: Final = 200
"""Greatest number of characters of a call that are repeated. The report of the calls has to be short, because it is
sent with priority over voice messages."""


class OpenCalls:
    """Knows the open calls for help. At the base station it also publishes them.

    Args:
        team: names the base station and the robots.
        name: the name of this voter.
        texts: returns the texts that this voter has sent and received, the oldest first.
    """

    hears = frozenset({"calls"})
    next_s = math.inf

    def __init__(self, team: Team, name: str, texts: Callable[[], Sequence[PastText]]) -> None:
        self._naming = team.naming
        self._team = team
        self._name = name
        self._texts = texts
        self._calls: tuple[OpenCall, ...] = ()
        self._repeating = Rhythm(REPEAT_S, 0.0)

    def alarms(self, now_s: float) -> tuple[Alarm, ...]:
        """One alarm for each caller. The alarms remain while the base station is out of reach."""
        return tuple(alarm_of(call, now_s, self._naming) for call in self._calls)

    def handle(self, event: Event, now_s: float) -> Iterable[Effect]:
        """Take in the base station's report, or publish it. An empty report is repeated too, as robots may miss it."""
        if isinstance(event, Heard):
            if isinstance(event.envelope.body, CallReport) and event.envelope.sender == self._team.base:
                self._calls = event.envelope.body.calls
        elif self._name == self._team.base and (isinstance(event, Called) or self._repeating.due(now_s)):
            texts = [text for text in self._texts() if text.channel == MAYDAY]
            self._calls = find_open_calls(texts, self._team.robots)
            return (Publish(CallReport(calls=self._calls)),) if texts else ()
        return ()


def find_open_calls(texts: Sequence[PastText], robots: Collection[str]) -> tuple[OpenCall, ...]:
    """The latest open call of each caller, given the base station's texts on the channel ``mayday``, oldest first."""
    answers = {(text.text, text.agent) for text in texts if text.state != "received"}

    def has(call: PastText, answer: Callable[[float], str]) -> bool:
        return any((answer(call.at_s), addressee) in answers for addressee in (call.agent, ""))

    calls = {}
    for text in texts:
        if text.state == "received" and not is_answer(text.text) and not has(text, ending_of):
            caller = text.agent or (text.sender if text.sender in robots else AGENT)
            quoted = (
                text.text if len(text.text) <= MOST_QUOTED_CHARACTERS else f"{text.text[: MOST_QUOTED_CHARACTERS - 1]}…"
            )
            calls[caller] = OpenCall(
                caller=caller, at_s=text.at_s, text=quoted, is_acknowledged=has(text, acknowledgement_of)
            )
    return tuple(sorted(calls.values(), key=lambda call: -call.at_s))


def alarm_of(call: OpenCall, now_s: float, naming: Naming = PERSONS) -> Alarm:
    """The alarm of an open call at a mission time."""
    who = None if call.caller == AGENT else call.caller
    acknowledged = ", acknowledged" if call.is_acknowledged else ""
    text = f"MAYDAY from {who or naming.the} at {call.at_s:.1f} s{acknowledged}"
    remedy = "end it in the console when the caller is safe" if call.is_acknowledged else "answer it in the console"
    words = "".join(
        sign if sign.isprintable() else " " for sign in call.text[:MOST_QUOTED_CHARACTERS]
    )  # programs print alarms
    return Alarm(
        cause="mayday",
        who=who,
        text=f'{text}: "{words}"' if words else text,
        remedy=remedy,
        since_s=max(0.0, now_s - call.at_s),
    )
