"""Tells the person what to do: the leader's advice, or the device's own advice if the leader's does not arrive.

The *device* is the computer that the person carries. It publishes the advice under its own name, for the page on the
person's phone and for other programs.
"""

from __future__ import annotations

import math
from collections.abc import Callable, Collection, Iterable
from typing import Final

from msgspec import structs

from agents.core import advice_text as words
from agents.core.briefing import Person, Rates, Team
from agents.core.gap_text import CLOSING
from agents.core.records import Advised
from agents.core.role import Effect, Event, Heard, Publish, Record, Woken
from agents.leader.advice.rule_names import RuleName
from planning.radio.coverage import LIVE_SHARE
from protocol.messages import Advice, Heartbeat, Point, State

SILENT_S: Final = 0.7
"""A device is out of contact if it has heard no voter (the base station or a robot) for this long. Peers publish at
least twice a second."""

AWAIT_CONTACT_S = 1.3
"""With links by sight, a person who has lost contact waits for this long before the device sends them back."""

AWAIT_ESCORT_S = 3.5
"""Replaces ``AWAIT_CONTACT_S`` if a robot has just been escorting the person. The robot needs this time to come round
the corner, and it does not expect the person to walk back towards it."""

REPEAT_S: Final = 0.5
"""Time between two repetitions of the advice for other programs."""

RETRACES_S: Final = 3.0
"""If the person has walked back for this long and the radio link has not returned, their walk did not cause the break.
A relay may have failed."""

RESUMES_S: Final = 1.0
"""The device sends the person back until a radio link has worked for this long. At the limit of its reach, a link
flickers."""

LONG_WAIT_S: Final = 60.0
"""A person who has had no leader's advice for this long is told that they may leave instead of waiting."""


def _make_own(what: words.Counsel, reason: str, text: str) -> Advice:
    """An advice that the device gives by itself."""
    advice = words.make_advice(what, reason, text)
    return structs.replace(advice, valid_for_s=3.0 * REPEAT_S, source=RuleName.DEVICE.value)


_ALONE: Final = _make_own("back", "the device has no working link", words.OUT_OF_CONTACT)
_STRANDED: Final = _make_own("back", "the chain seems to have lost a relay", words.WAY_OUT)
_SILENT: Final = _make_own("wait", "the device has just stopped hearing the team", words.INTERRUPTED)
_NO_BASE: Final = _make_own("wait", "the device does not hear the base station", words.NO_BASE)
_UNLED: Final = _make_own("wait", "no leader's advice arrives", words.UNLED)
_LONG_NO_BASE: Final = _make_own("wait", "the device does not hear the base station", words.LONG_NO_BASE)
_LONG_UNLED: Final = _make_own("wait", "no leader's advice arrives", words.LONG_UNLED)
_LEAVES: Final = _make_own("go", "the person is leaving", words.LEAVE)
_LEAVES_ALONE: Final = _make_own("go", "the person is leaving, and has no contact", words.LEAVE_ALONE)

_NEWS: Final = (
    words.NEEDED_ELSEWHERE,
    words.GIVEN_UP,
    words.AT_THE_END,
    words.OUT_OF_REACH,
    words.LATE,
    words.STEP_ASIDE,
)
"""The texts that are recorded when they appear, even if the kind of advice and its rule stay the same."""


class Device:
    """Shows the person the leader's advice, or its own when none arrives.

    Args:
        team: names the voters.
        person: the person who carries the device.
        rates: say how often the voters are heard.
        now_s: the present time.
        by_radio: whether links are by radio, so that no robot need be near.
        carried: returns the routers that are still carried. A link to such a router does not count as contact.
        is_leaving: says whether the person has said that they are leaving. The team may not know that yet.
    """

    hears = frozenset({"advice", "state", "heartbeat", "probe"})

    def __init__(
        self,
        team: Team,
        person: Person,
        rates: Rates,
        now_s: float,
        *,
        by_radio: bool = False,
        carried: Callable[[], Collection[str]] = tuple,
        is_leaving: Callable[[], bool] = lambda: False,
    ) -> None:
        self._carried = carried
        self._is_leaving = is_leaving
        self.advice = _UNLED
        """What the person should do now."""
        self._silent_s = max(SILENT_S, 1.4 / max(rates.control_hz, rates.heartbeat_hz))
        self._found_s = 0.0 if by_radio or team.is_outpaced else AWAIT_CONTACT_S
        self._escorted_s = -math.inf
        self._linked_s = now_s
        self._by_radio = by_radio
        """Whether links are by radio."""
        self._is_failing = False
        """Whether the best radio link that this device measures loses most of its frames."""
        self._resumes_s = -math.inf
        """Until when the person goes back, although a link has returned."""
        self._is_sent_out = False
        """Whether the person has been sent towards the entrance. A link that flickers must not turn them round."""
        self._beats = not (person.simulated or person.is_robot)
        """Whether the device sends heartbeats for this peer. An agent that reports its own state needs none."""
        self._name = person.name
        self._voters = frozenset(team.voters.voters)
        self._base = team.base
        self._base_s = now_s
        """When the base station was last heard."""
        self._given: Advice | None = None
        """The last advice that the device has accepted from a leader."""
        self._advisor = ""
        """The sender of the last accepted advice."""
        self._void_s = now_s
        """When the last accepted advice expires."""
        self._heard_s = now_s
        self._tells_s = now_s
        self.next_s = now_s
        """When the advice is repeated, or expires."""

    def waits_at(self) -> Point | None:
        """Where the advice tells the person to wait or to go back to, metres; None if it names no position."""
        advice = self.advice
        ends_in_wait = advice.what == "wait" or advice.source in (RuleName.DOOR, RuleName.GAP)
        return advice.way[-1] if advice.way and ends_in_wait else None

    def _counts(self, sender: str, advice: Advice, now_s: float) -> bool:
        """Whether to accept an advice.

        The device stays with one sender until that sender's advice expires, or a newer leader sends an advice.
        """
        if (given := self._given) is None or now_s >= self._void_s:
            return True
        if advice.is_acting:
            return sender == self._advisor
        return given.is_acting or advice.epoch >= given.epoch

    def handle(self, event: Event, now_s: float) -> Iterable[Effect]:
        """Note which voters are heard, publish the advice when it changes, and repeat it."""
        self._note(event, now_s)
        before = self.advice
        ends_s = self._update_advice(now_s)

        effects: list[Effect] = []
        if self._is_news(before):
            new = self.advice
            record = Advised(what=new.what, text=new.text, is_own=not new.epoch, source=new.source, reason=new.reason)
            effects.append(Record(record))
        if effects or now_s >= self._tells_s:
            self._tells_s = now_s + REPEAT_S
            effects.append(
                Publish(structs.replace(self.advice, valid_for_s=3.0 * REPEAT_S, agent=self._name), repeats=True)
            )
            if self._beats:
                effects.append(Publish(Heartbeat(role="tracked_agent", mode="waiting")))

        self.next_s = min(ends_s, self._tells_s)
        return effects

    def _note(self, event: Event, now_s: float) -> None:
        """Take in a voter's message, or the measured delivery of the device's radio links."""
        if isinstance(event, Heard) and event.envelope.sender in self._voters:
            self._heard_s = now_s
            body = event.envelope.body
            if event.envelope.sender == self._base:
                self._base_s = now_s
            if isinstance(body, State) and body.driving is not None and body.driving.escorts == self._name:
                self._escorted_s = now_s
            if (
                isinstance(body, Advice)
                and body.agent == self._name
                and self._counts(event.envelope.sender, body, now_s)
            ):
                self._given = body
                self._void_s = now_s + body.valid_for_s
                self._advisor = event.envelope.sender
        elif isinstance(event, Woken) and self._by_radio and event.delivery is not None:
            shares = (share for peer, share in event.delivery.items() if peer not in self._carried())
            self._is_failing = max(shares, default=1.0) < LIVE_SHARE

    def _update_advice(self, now_s: float) -> float:
        """Choose between the leader's advice and the device's own. Returns the time at which that choice expires."""
        before = self.advice
        silent_s = self._heard_s + self._silent_s
        found_s = (
            AWAIT_ESCORT_S if self._found_s and self._heard_s < self._escorted_s + AWAIT_CONTACT_S else self._found_s
        )
        is_alone = now_s >= silent_s + found_s or self._is_failing
        self._linked_s = self._linked_s if is_alone and self._by_radio else now_s

        if is_alone:
            source = "" if self._given is None else self._given.source
            is_no_use_back = source == RuleName.WAY_OUT or (self._by_radio and source == RuleName.GAP)
            self._is_sent_out |= is_no_use_back or now_s > self._linked_s + RETRACES_S
            self.advice, ends_s = _STRANDED if self._is_sent_out else _ALONE, math.inf
            self._resumes_s = now_s + RESUMES_S * self._by_radio
        elif now_s < self._resumes_s and before.what == "back":
            ends_s = self._resumes_s
        elif now_s >= silent_s:
            self.advice = _SILENT
            ends_s = silent_s + found_s
        elif self._given is None or now_s >= self._void_s:
            no_base, unled = (_LONG_NO_BASE, _LONG_UNLED) if now_s > self._void_s + LONG_WAIT_S else (_NO_BASE, _UNLED)
            self.advice = no_base if now_s > self._base_s + 2.0 * self._silent_s else unled
            ends_s = silent_s
        else:
            self.advice, ends_s = self._given, min(silent_s, self._void_s)

        if self._is_leaving() and not words.PACES[self.advice.what] and self.advice.source != RuleName.DOOR:
            self.advice = _LEAVES_ALONE if self.advice.text in words.WITHOUT_CONTACT else _LEAVES
        self._is_sent_out &= not words.PACES[self.advice.what]
        return ends_s

    def _is_news(self, before: Advice) -> bool:
        """Whether the advice differs enough from the previous advice to be recorded and published at once."""
        is_news = self.advice.text != before.text and self.advice.text in _NEWS
        is_news |= self.advice.text.startswith(CLOSING) and not before.text.startswith(CLOSING)
        is_news |= self.advice.put_down != before.put_down
        is_news |= (self.advice.for_s is None) != (before.for_s is None)
        has_other_rule = (self.advice.what, self.advice.source) != (before.what, before.source)
        has_own_changed = self.advice is not before and 0 in (self.advice.epoch, before.epoch)  # 0: the device's own
        return is_news or has_other_rule or has_own_changed
