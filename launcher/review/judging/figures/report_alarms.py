"""The alarms that a team has raised, each from its first message to its last."""

from __future__ import annotations

import math
from collections.abc import Sequence
from typing import Final

import msgspec
from msgspec import structs

from agents.reporting.alarms import TOGETHER_S
from launcher.review.trace.contact_spells import LASTS_S
from launcher.review.trace.mission_trace import MissionTrace
from launcher.wording import printable

MOST_NAMED: Final = 3
"""Greatest number of alarms that a verdict names."""


class RaisedAlarm(msgspec.Struct, frozen=True, kw_only=True):
    """One alarm. ``cause``, ``who`` and ``text`` come from its first ``alarm`` message."""

    at_s: float
    lasted_s: float
    """Time until the last message in which the problem was present."""
    cause: str
    who: str | None
    text: str


def list_alarms(trace: MissionTrace) -> tuple[RaisedAlarm, ...]:
    """Return the alarms by time.

    As on the console, an alarm is left out if it is only a consequence of a silent peer. Such an alarm counts only if
    it outlasts the silence by some seconds, because a chain needs a moment to recover.
    """
    raised: list[RaisedAlarm] = []
    latest: dict[tuple[str, str | None], tuple[int, float]] = {}
    """Cause and subject → the row of the latest such alarm, and the time of the last message that contained it."""
    followed_s: dict[tuple[str, str | None], float] = {}
    """Cause and subject → the last time at which such an alarm was a consequence of a silent peer."""

    for time_s, report in trace.alarms:
        for alarm in report.alarms if time_s <= trace.duration_s else ():
            if alarm.follows_from is not None:
                followed_s[alarm.cause, alarm.who] = time_s
            if time_s <= followed_s.get((alarm.cause, alarm.who), -math.inf) + TOGETHER_S:
                continue

            row, told_s = latest.get((alarm.cause, alarm.who), (None, time_s))
            if row is None or time_s > told_s + LASTS_S:
                if alarm.abated and (alarm.cause, alarm.who) in followed_s:
                    continue
                row = len(raised)
                raised.append(RaisedAlarm(at_s=time_s, lasted_s=0.0, cause=alarm.cause, who=alarm.who, text=alarm.text))
            elif not alarm.abated:
                raised[row] = structs.replace(raised[row], lasted_s=time_s - raised[row].at_s)
            latest[alarm.cause, alarm.who] = row, time_s

    return tuple(raised)


def describe_alarm(one: RaisedAlarm) -> str:
    """Return a line with an alarm's time, duration and text."""
    return f"{one.at_s:.1f} s, for {describe_length(one)}: {printable(one.text)}"


def describe_length(one: RaisedAlarm) -> str:
    """Return the duration of an alarm in words. An alarm that appeared in a single message lasted "a moment"."""
    return f"{one.lasted_s:.1f} s" if round(one.lasted_s, 1) else "a moment"


def describe_alarms(alarms: Sequence[RaisedAlarm]) -> str:
    """Return the number of some alarms, and the causes of the first ones, in words."""
    first = (f"{one.cause}{f' ({one.who})' if one.who else ''} at {one.at_s:.1f} s" for one in alarms[:MOST_NAMED])
    suffix = ", first" if len(alarms) > MOST_NAMED else ""
    return f"{len(alarms)}{suffix}: {', '.join(first)}"
