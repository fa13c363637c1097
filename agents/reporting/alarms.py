"""Turns concerns into alarms: a brief concern raises no alarm, no alarm is raised twice, and each alarm ends.

A *concern* is something that is wrong at one moment. It becomes an alarm when it has lasted for its ``patience_s``. The
alarm is over when the concern has been absent for a while, so a concern that comes and goes makes one alarm. During
such an absence, the alarm is marked as abated.

A dead relay causes several concerns at once. The relay's alarm names all these concerns. Their own alarms are marked as
following from the relay's alarm.
"""

from __future__ import annotations

import math
from dataclasses import dataclass, replace
from typing import Final, TypeAlias

from agents.core.naming import PERSONS, Naming
from agents.core.wording import LONGEST
from protocol.messages import Alarm

CALM_S: Final = 2.0
"""An alarm is over when its concern has been absent for this long."""

REMEMBERED_S: Final = 10.0
"""An alarm that is over is still reported for this long."""

TOGETHER_S: Final = 3.0
"""Concerns that begin within this time of each other may come from one failure. They do not begin at the same moment,
because links, leases and presence each have their own timeout."""

SILENCES: Final = ("robot_silent", "router_silent")
"""The causes that mean a silent relay. If such a concern names a peer, its alarm also lists the effects of the
silence."""

EFFECTS: Final = {
    "out_of_reach": "the other robots do not reach {}",
    "chain_broken": "the chain to {} is broken",
    "team_split": "the team has split",
    "nobody_leads": "no elected leader is reachable",
    "few_voters": "one more failure would prevent an election",
}
"""The concerns that a silent relay can cause: ``cause`` → the words for it in the relay's alarm. That alarm also takes
the remedy of the first such concern, in this order."""


@dataclass(frozen=True, slots=True)
class Concern:
    """Something that is wrong at this moment."""

    cause: str
    """Names the kind of concern for programs."""
    text: str
    remedy: str
    who: str | None = None
    """The robot, router or person that the concern is about, if any."""
    patience_s: float = 2.0
    """How long the concern has to last before it becomes an alarm."""
    follows_from: str | None = None
    """The silent relay whose alarm also reports this concern. :class:`AlarmBook` sets it."""


Subject: TypeAlias = tuple[str, str | None]
"""What identifies a concern: its ``cause`` and its ``who``."""


@dataclass(slots=True)
class _Entry:
    """A concern, and its history."""

    concern: Concern
    began_s: float
    seen_s: float
    """When the concern was last present."""
    returned_s: float
    """When the concern came back after its last absence; at first, when it began."""
    raised: bool = False


class AlarmBook:
    """Raises an alarm for each concern that lasts, and ends the alarm when the concern has gone."""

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
        """The active alarms, the newest first."""
        entries = sorted((entry for entry in self._entries.values() if entry.raised), key=lambda entry: -entry.began_s)
        return tuple(_alarm(one.concern, now_s - one.began_s, abated=one.seen_s < self._noted_s) for one in entries)

    @property
    def over(self) -> tuple[Alarm, ...]:
        """The alarms that have ended lately, the newest first, each with how long it lasted."""
        return tuple(alarm for _, alarm in self._over)


def _effects_of(silent: _Entry, present: list[_Entry]) -> list[_Entry]:
    """The concerns that a relay's silence explains.

    These concerns began or came back together with the relay's silence. If one of them is a broken chain to a person,
    the later silence of that person counts too.
    """
    since = [one for one in present if one.returned_s >= silent.began_s - TOGETHER_S and not one.concern.follows_from]
    together = [
        entry
        for entry in since
        if any(abs(time_s - silent.began_s) <= TOGETHER_S for time_s in (entry.began_s, entry.returned_s))
    ]
    effects = [one for cause in EFFECTS for one in together if one.concern.cause == cause]
    unheard = {("agent_unheard", one.concern.who) for one in effects if one.concern.cause == "chain_broken"}
    return effects + [one for one in since if (one.concern.cause, one.concern.who) in unheard]


def _take_over(silent: _Entry, effects: list[_Entry], now_s: float, naming: Naming) -> None:
    """Let a silent relay's alarm list its effects. That alarm is raised no later than the alarm of any effect."""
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
