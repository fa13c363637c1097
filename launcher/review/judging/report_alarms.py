"""The alarms that a team has raised, each from its first message to its last."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Final

import msgspec
from msgspec import structs

from launcher.review.trace.contact_spells import LASTS_S
from launcher.review.trace.mission_trace import MissionTrace
from launcher.wording import printable

MOST_NAMED: Final = 3
"""So many alarms are named in a verdict."""


class RaisedAlarm(msgspec.Struct, frozen=True, kw_only=True):
    """One alarm. ``cause``, ``who`` and ``text`` are those of its first message ``alarm``."""

    at_s: float
    lasted_s: float
    """Until the last message in which the problem was present."""
    cause: str
    who: str | None
    text: str


def list_alarms(trace: MissionTrace) -> tuple[RaisedAlarm, ...]:
    """The alarms by time. As on the console, one that only follows from a silent peer's alarm is left out."""
    raised: list[RaisedAlarm] = []
    latest: dict[tuple[str, str | None], tuple[int, float]] = {}
    """Cause and subject → the row of the latest such alarm, and when a message last had it."""
    for time_s, report in trace.alarms:
        for alarm in (one for one in report.alarms if one.follows_from is None and time_s <= trace.duration_s):
            row, told_s = latest.get((alarm.cause, alarm.who), (None, time_s))
            if row is None or time_s > told_s + LASTS_S:
                row = len(raised)
                raised.append(RaisedAlarm(at_s=time_s, lasted_s=0.0, cause=alarm.cause, who=alarm.who, text=alarm.text))
            elif not alarm.abated:
                raised[row] = structs.replace(raised[row], lasted_s=time_s - raised[row].at_s)
            latest[alarm.cause, alarm.who] = row, time_s
    return tuple(raised)


def describe_alarm(one: RaisedAlarm) -> str:
    """When the alarm was raised, for how long, and its text."""
    return f"{one.at_s:.1f} s, for {one.lasted_s:.1f} s: {printable(one.text)}"


def describe_alarms(alarms: Sequence[RaisedAlarm]) -> str:
    """The number of some alarms, and the first ones by their causes."""
    first = (f"{one.cause}{f' ({one.who})' if one.who else ''} at {one.at_s:.1f} s" for one in alarms[:MOST_NAMED])
    return f"{len(alarms)}{', first' * (len(alarms) > MOST_NAMED)}: {', '.join(first)}"
