"""Finds the longest time for which the team sent a person back, and whether weak signals were the only reason."""

from __future__ import annotations

from itertools import groupby, pairwise
from statistics import fmean, median
from typing import Final, NamedTuple

from agents.belief.links.link_margins import FAILING_DB, WHOLE_SHARE
from launcher.review.trace.mission_trace import MissionTrace

SENT_BACK_S: Final = 10.0
"""A person who goes back for this long has walked more than the few steps that restore a link."""


class SentBack(NamedTuple):
    """A time in which a person's device passed on the team's advice to go back."""

    at_s: float
    lasted_s: float
    reason: str
    """The reason of the advice at ``at_s``."""


def find_sent_back(trace: MissionTrace, name: str) -> SentBack | None:
    """Return the longest time for which a person was sent back; None if it is shorter than :data:`SENT_BACK_S`.

    Advice that a device gives by itself, for lack of contact, does not count.
    """
    person = trace.persons[name]
    until_s = min(person.inside_s[1], trace.duration_s)
    found = []
    ends_s = [min(end_s, until_s) for _, end_s in pairwise([*(at_s for at_s, _ in person.advised), until_s])]
    spans = zip(person.advised, ends_s, strict=True)
    for is_back, same in groupby(spans, key=lambda span: span[0][1].what == "back" and not span[0][1].is_own):
        if is_back:
            ((at_s, advice), end_s), *later = same
            found.append(SentBack(at_s, (later[-1][1] if later else end_s) - at_s, advice.reason))
    return max((one for one in found if one.lasted_s >= SENT_BACK_S), key=lambda one: one.lasted_s, default=None)


def describe_sent_back(trace: MissionTrace, name: str, sent: SentBack) -> str:
    """Return a sentence on how long a person was sent back, and why."""
    text = f"{trace.naming.call(name)} was sent back for {sent.lasted_s:.0f} s, from {sent.at_s:.1f} s on"
    why = _describe_weak_signals(trace, name, sent) or sent.reason
    return f"{text}: {why}" if why else text


def _describe_weak_signals(trace: MissionTrace, name: str, sent: SentBack) -> str:
    """Return a clause if the person's strongest link delivered packets meanwhile, although its signal was failing.

    Otherwise return an empty text.
    """
    links: dict[str, list[tuple[float, float]]] = {}
    for at_s, peer, record in trace.measured if trace.radio.links == "radio" else ():
        for one in record.links if sent.at_s <= at_s <= sent.at_s + sent.lasted_s else ():
            if one.to == name and one.signal_dbm is not None:
                links.setdefault(peer, []).append((one.signal_dbm, one.delivery))
    if not links:
        return ""
    signal_dbm, delivery = max(
        (median(dbm for dbm, _ in one), fmean(share for _, share in one)) for one in links.values()
    )
    if signal_dbm >= trace.radio.sensitivity_dbm + FAILING_DB or delivery <= WHOLE_SHARE:
        return ""
    return (
        f"signals were weak ({signal_dbm:.0f} dBm) while {100.0 * delivery:.0f} % of the packets arrived; "
        f"check the cards' readings against radio.sensitivity_dbm = {trace.radio.sensitivity_dbm:g}"
    )
