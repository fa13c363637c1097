"""Which alarms last: none is raised for a moment's concern, none is raised twice while it lasts, and each one ends.

A concern becomes an alarm when it has lasted for as long as it says. It is over when it has been absent for a while, so
that one that comes and goes is one alarm. Meanwhile the alarm is marked as abated.

A dead relay causes several concerns at once. Its own alarm names them all, and theirs are marked as following from it.
"""

from __future__ import annotations

import math
from dataclasses import dataclass, replace
from typing import Final, TypeAlias

from agents.naming import PERSONS, Naming
from agents.wording import LONGEST
from protocol.messages import Alarm

CALM_S: Final = 2.0
"""An alarm is over when its concern has been absent for so long."""

REMEMBERED_S: Final = 10.0
"""For so long an alarm that is over is told."""

TOGETHER_S: Final = 3.0
"""The signs of one failure begin within this time, because links, leases and presence each have their own timeout."""

SILENCES: Final = ("robot_silent", "router_silent")
"""The causes whose alarm also tells of its effects, if it names a peer."""

EFFECTS: Final = {
    "out_of_reach": "the other robots do not reach {}",
    "chain_broken": "the chain to {} is broken",
    "team_split": "the team has split",
    "nobody_leads": "no elected leader is reachable",
    "few_voters": "one more failure would prevent an election",
}
"""What a silent relay can cause, in the words of its alarm. That alarm also has the remedy of the first."""


@dataclass(frozen=True, slots=True)
class Concern:
    """Something that is wrong at this moment."""

    cause: str
    """Names the kind of concern for programs."""
    text: str
    remedy: str
    who: str | None = None
    """The robot that it is about, if it is one."""
    patience_s: float = 2.0
    """For how long it has to last before it is worth an alarm."""
    follows_from: str | None = None
    """The silent relay whose alarm tells of this concern too. The book sets it."""


Subject: TypeAlias = tuple[str, str | None]
"""Cause and robot of a concern."""


@dataclass(slots=True)
class _Entry:
    concern: Concern
    began_s: float
    seen_s: float
    """When the concern was last there."""
    returned_s: float
    """When the concern came back after its last absence; at first, when it began."""
    raised: bool = False


class AlarmBook:
    """Raises an alarm for each concern that lasts, and ends it with that concern."""

    def __init__(self, naming: Naming = PERSONS) -> None:
        self._naming = naming
        self._entries: dict[Subject, _Entry] = {}
        self._over: list[tuple[float, Alarm]] = []
        self._noted_s = -math.inf

    def note(self, concerns: list[Concern], now_s: float) -> tuple[list[Concern], list[Concern]]:
        """Note all concerns of this moment; return those that have become alarms now, and those whose alarm is over."""
        before_s = self._noted_s
        self._noted_s = now_s
        for concern in concerns:
            subject = concern.cause, concern.who
            entry = self._entries.setdefault(subject, _Entry(concern, now_s, now_s, now_s))
            if entry.seen_s < before_s:
                entry.returned_s = now_s
            entry.concern = concern
            entry.seen_s = now_s
        present = [self._entries[subject] for subject in dict.fromkeys((one.cause, one.who) for one in concerns)]
        for entry in present:
            if entry.concern.cause in SILENCES and entry.concern.who is not None:
                _take_over(entry, _effects_of(entry, present), now_s, self._naming)
        raised = []
        ended = []
        for subject, entry in list(self._entries.items()):
            if now_s > entry.seen_s + CALM_S or (not entry.raised and entry.seen_s < now_s):
                del self._entries[subject]
                if entry.raised:
                    ended.append(entry.concern)
                    self._over.insert(0, (now_s, _alarm(entry.concern, entry.seen_s - entry.began_s)))
            elif not entry.raised and now_s >= entry.began_s + entry.concern.patience_s:
                entry.raised = True
                raised.append(entry.concern)
        self._over = [(over_s, alarm) for over_s, alarm in self._over if now_s < over_s + REMEMBERED_S]
        return raised, ended

    @property
    def next_s(self) -> float:
        """When the next concern becomes an alarm, if it lasts."""
        waiting = (entry for entry in self._entries.values() if not entry.raised)
        return min((entry.began_s + entry.concern.patience_s for entry in waiting), default=math.inf)

    def lasting(self, now_s: float) -> tuple[Alarm, ...]:
        """The alarms that last, the newest first."""
        entries = sorted((entry for entry in self._entries.values() if entry.raised), key=lambda entry: -entry.began_s)
        return tuple(_alarm(one.concern, now_s - one.began_s, abated=one.seen_s < self._noted_s) for one in entries)

    @property
    def over(self) -> tuple[Alarm, ...]:
        """The alarms that have ended lately, the newest first, each with how long it lasted."""
        return tuple(alarm for _, alarm in self._over)


def _effects_of(silent: _Entry, present: list[_Entry]) -> list[_Entry]:
    """The concerns that began or came back with a relay's silence, and the later silence of a person cut off then."""
    since = [one for one in present if one.returned_s >= silent.began_s - TOGETHER_S and not one.concern.follows_from]
    together = [
        one
        for one in since
        if any(abs(time_s - silent.began_s) <= TOGETHER_S for time_s in (one.began_s, one.returned_s))
    ]
    effects = [one for cause in EFFECTS for one in together if one.concern.cause == cause]
    unheard = {("agent_unheard", one.concern.who) for one in effects if one.concern.cause == "chain_broken"}
    return effects + [one for one in since if (one.concern.cause, one.concern.who) in unheard]


def _take_over(silent: _Entry, effects: list[_Entry], now_s: float, naming: Naming) -> None:
    """Let a silent relay's alarm tell of its effects. It is raised no later than the first of them."""
    own = silent.concern
    for one in effects:
        one.concern = replace(one.concern, follows_from=own.who)
    if due := [one.concern for one in effects if one.raised or now_s >= one.began_s + one.concern.patience_s]:
        words = [EFFECTS[one.cause].format(one.who or naming.the) for one in due if one.cause in EFFECTS]
        details = own.text.split("; ")[1:]
        text = "; ".join((f"{own.who} has failed or is out of range", *words, *details))
        remedy = f"{due[0].remedy}; check that {own.who} is on"
        silent.concern = replace(own, text=text, remedy=remedy, patience_s=0.0)


def _alarm(concern: Concern, since_s: float, *, abated: bool = True) -> Alarm:
    text = concern.text[:LONGEST]
    remedy = concern.remedy[:LONGEST]
    return Alarm(
        cause=concern.cause,
        who=concern.who,
        text=text,
        remedy=remedy,
        since_s=max(0.0, since_s),
        abated=abated,
        follows_from=concern.follows_from,
    )
