"""Measures how long the advice held an agent, how often the advice changed, and when the team stalled.

An agent is *held* from a "wait" or a "go back" until the advice has let them walk for 5 s. A part of a hold counts as a
stall if it lasts 30 s or more, and the team neither makes progress nor says that it is at its limit. The team makes
progress while a robot drives where it has not been since the hold began. So a team stalls even if its robots keep
driving back and forth. An agent who walks on against the advice is not stalled.
"""

from __future__ import annotations

from collections.abc import Iterator
from itertools import pairwise
from typing import Final, NamedTuple

import msgspec
import numpy as np

from agents.core.advice_text import AT_THE_END, GIVEN_UP, NEEDED_ELSEWHERE, OUT_OF_REACH, PACES
from agents.core.gap_text import TOO_FEW
from agents.core.naming import PERSONS, Naming
from agents.core.records import Advised
from launcher.review.trace.mission_trace import MissionTrace, Trail
from planning.arrays import Bools, Floats

WALKS_S: Final = 5.0
"""A hold ends when the advice has let the agent walk for this long."""

STALL_S: Final = 30.0

STEP_S: Final = 0.5
"""Time between two samples of the tracks."""

NEW_GROUND_M: Final = 1.0
"""A body makes progress when it is this far from all positions at which it has been before."""

MINUTE_S: Final = 60.0

LIMITS: Final = (AT_THE_END, OUT_OF_REACH, NEEDED_ELSEWHERE, GIVEN_UP, TOO_FEW)
"""The phrases with which the team says that it is at its limit."""


class Stall(msgspec.Struct, frozen=True, kw_only=True):
    """An interval in which the advice held an agent, and the team neither made progress nor reported its limit."""

    at_s: float
    """Mission time at which the stall began."""
    lasted_s: float
    reason: str
    """The reason of the advice that applied at the end of the stall."""


class HoldingFigures(msgspec.Struct, frozen=True, kw_only=True):
    """What the advice asked of one agent inside the building, whether or not the agent followed the advice."""

    held_s: float
    at_limit_s: float
    """Time for which the agent was told that the team was at its limit."""
    most_changes: int
    """How often the advice changed between go, slow, wait and back in the worst minute."""
    stalls: tuple[Stall, ...]


class _Span(NamedTuple):
    """The interval in which one advice applied."""

    from_s: float
    until_s: float
    advice: Advised


def measure_holding(trace: MissionTrace) -> dict[str, HoldingFigures]:
    """Return the figures of each agent who got advice. The leader's advice and the device's own both count."""
    found = {}
    for name in trace.persons:
        if spans := _list_spans(trace, name):
            holds = _list_holds(spans)
            found[name] = HoldingFigures(
                held_s=sum(until_s - from_s for from_s, until_s in holds),
                at_limit_s=sum(one.until_s - one.from_s for one in spans if one.advice.text.endswith(LIMITS)),
                most_changes=_count_most_changes(spans),
                stalls=tuple(stall for hold in holds for stall in _find_stalls(trace, name, spans, *hold)),
            )
    return found


def describe_stall(name: str, stall: Stall, naming: Naming = PERSONS) -> str:
    """Return a sentence on a stall of the agent ``name``."""
    text = (
        f"the team stalled for {stall.lasted_s:.0f} s, from {stall.at_s:.1f} s on: it held {naming.call(name)}, "
        "got no nearer to helping, and did not say that it was at its limit"
    )
    return f"{text}; {stall.reason}" if stall.reason else text


def _list_spans(trace: MissionTrace, name: str) -> list[_Span]:
    person = trace.persons[name]
    enters_s = person.inside_s[0]
    leaves_s = min(person.inside_s[1], trace.duration_s)

    times_s = [*(at_s for at_s, _ in person.advised), leaves_s]
    spans = (
        _Span(max(from_s, enters_s), min(until_s, leaves_s), advice)
        for (from_s, until_s), (_, advice) in zip(pairwise(times_s), person.advised, strict=True)
    )
    return [one for one in spans if one.from_s < one.until_s]


def _list_holds(spans: list[_Span]) -> list[tuple[float, float]]:
    """Return the mission times at which each hold began and ended."""
    holds: list[tuple[float, float]] = []
    for span in (one for one in spans if not PACES[one.advice.what]):
        if holds and span.from_s < holds[-1][1] + WALKS_S:
            holds[-1] = holds[-1][0], span.until_s
        else:
            holds.append((span.from_s, span.until_s))
    return holds


def _count_most_changes(spans: list[_Span]) -> int:
    changes_s = np.array([new.from_s for old, new in pairwise(spans) if new.advice.what != old.advice.what])
    in_a_minute = np.searchsorted(changes_s, changes_s + MINUTE_S) - np.arange(len(changes_s))
    return int(in_a_minute.max(initial=0))


def _find_stalls(trace: MissionTrace, name: str, spans: list[_Span], from_s: float, until_s: float) -> Iterator[Stall]:
    """Yield the stalls within one hold."""
    if until_s - from_s < STALL_S:
        return

    times_s = np.arange(from_s, until_s, STEP_S)
    rows = np.searchsorted([one.from_s for one in spans], times_s, side="right") - 1
    advice = [spans[row].advice for row in rows]
    is_excused = np.array([one.text.endswith(LIMITS) for one in advice])
    for trail in trace.trails:
        if (trail.role == "robot" or trail.peer == name) and len(trail.times_s):
            is_excused |= _find_progress(trail, times_s)

    for first, last in pairwise([0, *np.flatnonzero(is_excused).tolist(), len(times_s)]):
        if (lasted_s := (last - first) * STEP_S) >= STALL_S:
            yield Stall(at_s=float(times_s[first]), lasted_s=lasted_s, reason=advice[last - 1].reason)


def _find_progress(trail: Trail, times_s: Floats) -> Bools:
    """Return (t,) bool: whether a body has reached a new position at each of some times.

    A position is new if the body has not been there since the first of these times.
    """
    places = trail.positions_at(times_s)
    visited = [places[0]]
    is_new = np.zeros(len(times_s), dtype=np.bool_)
    for row, place in enumerate(places):
        if np.hypot(*(visited - place).T).min() >= NEW_GROUND_M:
            visited.append(place)
            is_new[row] = True
    return is_new
