"""The entry of a verdict on the loss or the change of a leader."""

from __future__ import annotations

from collections.abc import Iterator
from itertools import pairwise
from typing import Final

from launcher.review.judging.report import Metrics
from launcher.review.judging.text.figure_text import tell_stand_in
from launcher.review.judging.text.measured_missions import Entry, MeasuredMissions
from launcher.wording import counted

SPLITS_S: Final = 10.0
"""A fault that splits the team leads to another leader within this time."""


def tell_leader(missions: MeasuredMissions) -> Iterator[Entry]:
    """Yield an entry if a fault took a leader away, or the leader changed for another reason, such as a gap."""
    takeovers = [takeover for metrics in missions.values() for takeover in metrics.takeovers]
    took_s = [takeover.took_s for takeover in takeovers if takeover.took_s is not None]

    if len(takeovers) == 1:
        yield "Leader", _takeover(next(metrics for metrics in missions.values() if metrics.takeovers))
    elif takeovers:
        parts = [f"lost {len(takeovers)} times"]
        if took_s:
            parts.append(f"all followed the next leader within {max(took_s):.1f} s")
        if failed := len(takeovers) - len(took_s):
            parts.append(f"{counted(failed, 'time')} the team did not agree on a leader again")
        if acted := sum(takeover.acting is not None for takeover in takeovers):
            parts.append(f"{counted(acted, 'time')} another voter acted as a leader meanwhile")
        yield "Leader", "; ".join(parts)
    elif changes := [
        f"from {before.peer} to {after.peer} at {after.from_s:.1f} s"
        + (f" with seed {seed}" if len(missions) > 1 else "")
        + _tell_circumstances(metrics, after.from_s)
        for seed, metrics in missions.items()
        for before, after in pairwise(metrics.reigns)
        if before.peer != after.peer
    ]:
        first = "first " if len(changes) > 1 else ""
        yield "Leader", f"changed {counted(len(changes), 'time')}, {first}{changes[0]}"


def _tell_circumstances(metrics: Metrics, at_s: float) -> str:
    """Return the end of a sentence on what may have split the team before a change of leader; empty if unknown."""
    if faults := [fault for fault in metrics.faults if at_s - SPLITS_S <= fault.at_s <= at_s]:
        return f", {at_s - faults[-1].at_s:.1f} s after a fault: {faults[-1].text}"
    if any(one.at_s <= at_s <= one.at_s + one.lasted_s for one in metrics.chain_breaks or ()):
        return ", while the chain was broken"
    return ""


def _takeover(metrics: Metrics) -> str:
    """Describe the only takeover of a mission. Peers that are cut off follow the new leader some time later."""
    (one,) = metrics.takeovers
    lost = f"{one.before} was lost at {one.at_s:.1f} s"
    lost += f"; {tell_stand_in(one)}" if one.acting else ""
    if one.took_s is None:
        return f"{lost}; the team did not agree on a leader again"
    begins_s = (term.from_s - one.at_s for term in metrics.reigns if term.peer == one.after and term.from_s >= one.at_s)
    leads = "led again" if one.after == one.before else "took over"
    elected_s = min(begins_s, default=one.took_s)
    return f"{lost}; {one.after} {leads} after {elected_s:.1f} s, and all followed after {one.took_s:.1f} s"
