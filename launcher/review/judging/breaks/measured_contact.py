"""The contact that a team has measured itself.

A real run has only this measure. A simulation also has the true contact.
"""

from __future__ import annotations

import math
from collections.abc import Sequence
from statistics import fmean

import msgspec

from launcher.review.judging.breaks.measured_breaks import MeasuredBreak
from launcher.review.trace.contact_spells import list_spells
from launcher.review.trace.mission_trace import MissionTrace


class ReportedContact(msgspec.Struct, frozen=True, kw_only=True):
    """What the team itself has reported, from its first report of contact on."""

    share: float
    """Share of the time in contact, from 0 to 1."""
    by_map: float
    """Share of the time in which the team reported contact by the map alone."""
    longest_break_s: float


class MeasuredContact(ReportedContact, frozen=True, kw_only=True):
    """The reported contact, with its evidence and its breaks."""

    began_s: float | None
    """Mission time of the first report of contact; None if there was none."""
    seconds: float
    """Time since ``began_s`` in which somebody was inside, and of which no record is missing."""
    by_probes: bool
    """Whether the team reported contact only while its probes came back from each person's device."""
    breaks: tuple[MeasuredBreak, ...]


def measure_contact(trace: MissionTrace, breaks: Sequence[MeasuredBreak]) -> MeasuredContact | None:
    """Return the contact with all persons of a trace, given their breaks; None if :func:`rests_on_reports` is false."""
    if not rests_on_reports(trace):
        return None
    spells = [one for one in list_spells(trace) if one.state not in ("outside", "unrecorded")]
    seconds = math.fsum(one.lasted_s for one in spells)
    lost_s = [one.lasted_s for one in spells if not one.holds]
    return MeasuredContact(
        share=1.0 - sum(lost_s) / seconds if spells else 0.0,
        by_map=math.fsum(one.lasted_s / seconds for one in spells if one.state == "map"),
        longest_break_s=max(lost_s, default=0.0) if spells else trace.duration_s,
        began_s=spells[0].from_s if spells else None,
        seconds=seconds,
        by_probes=all(person.is_probed for person in trace.persons.values()),
        breaks=tuple(sorted(breaks, key=lambda one: one.at_s)),
    )


def rests_on_reports(trace: MissionTrace) -> bool:
    """Whether contact is measured by the team's reports.

    That is so if the team has sent probes, or if the true links are unknown.
    """
    is_probed = all(person.is_probed for person in trace.persons.values())
    return bool(trace.chains) and (is_probed or not trace.are_links_known)


def as_reported(trace: MissionTrace, measured: MeasuredContact | None) -> ReportedContact | None:
    """Return the value for the key ``reported`` of ``--json``. It is None where the true links are known."""
    if trace.are_links_known:
        return None
    if measured is None:
        return ReportedContact(share=0.0, by_map=0.0, longest_break_s=trace.duration_s)
    return ReportedContact(share=measured.share, by_map=measured.by_map, longest_break_s=measured.longest_break_s)


def name_truth(reported: ReportedContact | None) -> str:
    """Return the words that introduce a figure computed from positions and walls.

    The argument is the result of :func:`as_reported`.
    """
    return "in truth" if reported is None else "by positions and walls"


def describe_evidence(one: MeasuredContact) -> str:
    """Return a phrase that says how the team knew of its contact."""
    return "measured by probes" if one.by_probes else "as the team reported it"


def describe_contact(missions: Sequence[MeasuredContact], *, lacks_records: bool = False) -> str:
    """Return the mean share of contact in some missions in words, with its evidence and the time that it covers."""
    first = missions[0]
    by_map = fmean(one.by_map for one in missions)
    if all(one.began_s is None for one in missions):
        return f"never{' in the recorded time' if lacks_records else ''}, {describe_evidence(first)}"
    unmeasured = f" ({100.0 * by_map:.1f} % by the map alone)" if round(by_map, 3) else ""
    share = fmean(one.share for one in missions)
    time = "the recorded time" if lacks_records else "the time"
    return f"{100.0 * share:.1f} % of {time} since first contact, {describe_evidence(first)}{unmeasured}"
