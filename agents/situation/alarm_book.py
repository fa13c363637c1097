"""Which alarms last: none is raised for a moment's concern, none is raised twice while it lasts, and each one ends.

A concern becomes an alarm when it has lasted for as long as it says. It is over when it has been absent for a while, so
that one that comes and goes is one alarm. Meanwhile the alarm is marked as abated.
"""

from __future__ import annotations

import math
from dataclasses import dataclass
from typing import Final, TypeAlias

from agents.wording import LONGEST
from protocol.messages import Alarm

CALM_S: Final = 2.0
"""An alarm is over when its concern has been absent for so long."""

REMEMBERED_S: Final = 10.0
"""For so long an alarm that is over is told."""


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


Subject: TypeAlias = tuple[str, str | None]
"""Cause and robot of a concern."""


@dataclass(slots=True)
class _Entry:
    concern: Concern
    began_s: float
    seen_s: float
    """When the concern was last there."""
    raised: bool = False


class AlarmBook:
    """Raises an alarm for each concern that lasts, and ends it with that concern."""

    def __init__(self) -> None:
        self._entries: dict[Subject, _Entry] = {}
        self._over: list[tuple[float, Alarm]] = []
        self._noted_s = -math.inf

    def note(self, concerns: list[Concern], now_s: float) -> tuple[list[Concern], list[Concern]]:
        """Note all concerns of this moment; return those that have become alarms now, and those whose alarm is over."""
        self._noted_s = now_s
        for concern in concerns:
            subject = concern.cause, concern.who
            entry = self._entries.setdefault(subject, _Entry(concern, now_s, now_s))
            entry.concern, entry.seen_s = concern, now_s
        raised, ended = [], []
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


def _alarm(concern: Concern, since_s: float, *, abated: bool = True) -> Alarm:
    text, remedy = concern.text[:LONGEST], concern.remedy[:LONGEST]
    return Alarm(
        cause=concern.cause, who=concern.who, text=text, remedy=remedy, since_s=max(0.0, since_s), abated=abated
    )
