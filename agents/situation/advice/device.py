"""The part of the person's peer that says what to do: the leader's advice, or its own if that does not come.

It publishes the advice under its own name, for the page on the person's phone and for other programs.
"""

from __future__ import annotations

import math
from collections.abc import Callable, Collection, Iterable
from typing import Final

from msgspec import structs

from agents.briefing import Person, Rates, Team
from agents.gap_words import CLOSING
from agents.records import Advised
from agents.role import Effect, Event, Heard, Publish, Record, Woken
from agents.situation.advice import advice_words as words
from agents.situation.advice.rule_names import RuleName
from planning.radio.coverage import LIVE_SHARE
from protocol.messages import Advice, Heartbeat, Point, State

SILENT_S: Final = 0.7
"""A device that has heard nobody for so long is out of contact. Peers speak at least twice a second."""

FOUND_S = 1.3
ESCORTED_S = 3.5
"""The device tells the person to wait for this time before it sends them back, and for the second if they have just had
an escort. That robot comes round the corner meanwhile, and does not expect to meet them there."""

TELLS_S: Final = 0.5
"""Time between two repetitions for programs."""

RETRACES_S: Final = 3.0
"""A link by radio that has not returned after so long a walk back was not lost by walking. A relay may have died."""

RESUMES_S: Final = 1.0
"""The device sends the person back until a link by radio has worked for so long. At its edge, a link flickers."""

WAITS_S: Final = 60.0
"""A person who has had no leader's advice for so long is told that they may leave instead of waiting."""

_ALONE, _STRANDED, _SILENT, _NO_BASE, _UNLED, _LONG_NO_BASE, _LONG_UNLED, _LEAVES, _LEAVES_ALONE = (
    structs.replace(one, valid_for_s=3.0 * TELLS_S, source=RuleName.DEVICE.value)
    for one in (
        words.make_advice("back", "the device has no working link", words.OUT_OF_CONTACT),
        words.make_advice("back", "the chain seems to have lost a relay", words.WAY_OUT),
        words.make_advice("wait", "the device has just stopped hearing the team", words.INTERRUPTED),
        words.make_advice("wait", "the device does not hear the base station", words.NO_BASE),
        words.make_advice("wait", "no leader's advice arrives", words.UNLED),
        words.make_advice("wait", "the device does not hear the base station", words.LONG_NO_BASE),
        words.make_advice("wait", "no leader's advice arrives", words.LONG_UNLED),
        words.make_advice("go", "the person is leaving", words.LEAVE),
        words.make_advice("go", "the person is leaving, and has no contact", words.LEAVE_ALONE),
    )
)
_NEWS: Final = (
    words.NEEDED_ELSEWHERE,
    words.GIVEN_UP,
    words.AT_THE_END,
    words.OUT_OF_REACH,
    words.LATE,
    words.STEP_ASIDE,
)


class Device:
    """Shows the person the leader's advice, or its own when none arrives.

    Args:
        team: names the voters.
        person: who carries the device.
        rates: say how often the voters are heard.
        now_s: the present time.
        by_radio: whether links are by radio, so that no robot need be near.
        carried: returns the routers that are still carried. A link to one of them is no contact.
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
        self._found_s = 0.0 if by_radio or team.is_outpaced else FOUND_S
        self._escorted_s = -math.inf
        self._linked_s = now_s
        self._by_radio = by_radio
        self._is_failing = False
        """Whether links are by radio, and whether the best one that this device measures loses most of its frames."""
        self._resumes_s = -math.inf
        """Until when the person goes back, although a link has returned."""
        self._is_sent_out = False
        """Whether the person has been sent towards the entrance. A link that flickers must not turn them round."""
        self._beats = not (person.simulated or person.is_robot)
        """Whether it shows that this peer is alive. An agent that reports its body does so itself."""
        self._name = person.name
        self._voters = frozenset(team.voters.voters)
        self._base = team.base
        self._base_s = now_s
        """The base station, and when it was last heard."""
        self._given: Advice | None = None
        self._advisor = ""
        self._void_s = now_s
        self._heard_s = now_s
        self._tells_s = now_s
        self.next_s = now_s
        """When the advice is repeated, or runs out."""

    def waits_at(self) -> Point | None:
        """Where the advice says to wait or to go back to, metres; None if it names no place."""
        advice = self.advice
        ends_in_wait = advice.what == "wait" or advice.source in (RuleName.DOOR, RuleName.GAP)
        return advice.way[-1] if advice.way and ends_in_wait else None

    def _counts(self, sender: str, advice: Advice, now_s: float) -> bool:
        """The device keeps to one advisor until its advice is void, or a later leader speaks."""
        if (given := self._given) is None or now_s >= self._void_s:
            return True
        if advice.is_acting:
            return sender == self._advisor
        return given.is_acting or advice.epoch >= given.epoch

    def handle(self, event: Event, now_s: float) -> Iterable[Effect]:
        """Note who is heard; say the advice when it changes, and repeat it."""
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
        before = self.advice
        silent_s = self._heard_s + self._silent_s
        found_s = ESCORTED_S if self._found_s and self._heard_s < self._escorted_s + FOUND_S else self._found_s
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
            no_base, unled = (_LONG_NO_BASE, _LONG_UNLED) if now_s > self._void_s + WAITS_S else (_NO_BASE, _UNLED)
            self.advice = no_base if now_s > self._base_s + 2.0 * self._silent_s else unled
            ends_s = silent_s
        else:
            self.advice, ends_s = self._given, min(silent_s, self._void_s)
        if self._is_leaving() and not words.PACES[self.advice.what] and self.advice.source != RuleName.DOOR:
            self.advice = _LEAVES_ALONE if self.advice.text in words.WITHOUT_CONTACT else _LEAVES
        self._is_sent_out &= not words.PACES[self.advice.what]
        effects: list[Effect] = []
        is_news = self.advice.text != before.text and self.advice.text in _NEWS
        is_news |= self.advice.text.startswith(CLOSING) and not before.text.startswith(CLOSING)
        is_news |= self.advice.put_down != before.put_down
        is_news |= (self.advice.for_s is None) != (before.for_s is None)
        if (
            is_news
            or (self.advice.what, self.advice.source) != (before.what, before.source)
            or (self.advice is not before and 0 in (self.advice.epoch, before.epoch))
        ):
            new = self.advice
            record = Advised(what=new.what, text=new.text, is_own=not new.epoch, source=new.source, reason=new.reason)
            effects.append(Record(record))
        if effects or now_s >= self._tells_s:
            self._tells_s = now_s + TELLS_S
            effects.append(
                Publish(structs.replace(self.advice, valid_for_s=3.0 * TELLS_S, agent=self._name), repeats=True)
            )
            if self._beats:
                effects.append(Publish(Heartbeat(role="tracked_agent", mode="waiting")))
        self.next_s = min(ends_s, self._tells_s)
        return effects
