"""Compares what the review says of a walk with the truth, which the team never had."""

from __future__ import annotations

import math
from collections.abc import Iterator, Sequence
from itertools import groupby
from typing import NamedTuple

from launcher.review.judging.breaks.measured_contact import MeasuredContact
from protocol.messages import Point

WITHIN_POINTS = 5.0
"""The truth counts a link that delivers half of its packets, and probes can pass or fail on either side of that."""

LASTING_S = 5.0
"""A true break of this length has to be reported, and a reported one has to be true."""

WITHIN_M = 10.0

CAUSES = {"router": {"router_silent"}, "reach": {"out_of_reach", "advice_ignored"}}
"""A true cause → the review's names for it. The recorded person cannot heed the advice to wait."""


class Moment(NamedTuple):
    """What is true at a mission time."""

    time_s: float
    person: Point
    router_runs: bool
    has_contact: bool


class TrueBreak(NamedTuple):
    from_s: float
    until_s: float
    person: Point
    cause: str

    def __str__(self) -> str:
        x, y = self.person
        why = "the router is off" if self.cause == "router" else "out of reach"
        return f"from {self.from_s:.1f} to {self.until_s:.1f} s, at ({x:.1f}, {y:.1f}) m: {why}"


def list_breaks(truth: Sequence[Moment]) -> list[TrueBreak]:
    spells = ([*group] for has_contact, group in groupby(truth, lambda one: one.has_contact) if not has_contact)
    return [
        TrueBreak(spell[0].time_s, spell[-1].time_s, spell[0].person, "reach" if spell[0].router_runs else "router")
        for spell in spells
    ]


def true_share(truth: Sequence[Moment], measured: MeasuredContact) -> float:
    """Of the time in contact, in the period that the team has measured."""
    return 1.0 - sum(one.until_s - one.from_s for one in list_breaks(truth)) / measured.seconds


def find_mistakes(truth: Sequence[Moment], measured: MeasuredContact) -> Iterator[str]:
    """What the review says wrongly, or does not say, about how much contact there was, where it broke, and why."""
    if abs(miss := 100.0 * (measured.share - true_share(truth, measured))) > WITHIN_POINTS:
        yield f"the measured contact is off by {miss:+.1f} points"
    true = list_breaks(truth)
    for one in (one for one in true if one.until_s - one.from_s >= LASTING_S):
        found = max(measured.breaks, key=lambda told: _overlap_s(one, told), default=None)
        if found is None or _overlap_s(one, found) <= 0.0:
            yield f"the break {one} is not reported"
            continue
        if (cause := found.diagnosis and found.diagnosis.cause) not in CAUSES[one.cause]:
            yield f"the break {one} has the cause {cause}"
        if found.position is None or math.dist(found.position, one.person) > WITHIN_M:
            yield f"the break {one} is put at {found.position}"
    for told in measured.breaks:
        if told.lasted_s >= LASTING_S and not any(_overlap_s(one, told) > 0.0 for one in true):
            yield f"the reported break at {told.at_s:.1f} s is no true one"


def _overlap_s(true: TrueBreak, told) -> float:
    return min(true.until_s, told.at_s + told.lasted_s) - max(true.from_s, told.at_s)
