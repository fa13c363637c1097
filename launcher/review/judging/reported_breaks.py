"""The breaks of contact that a team has reported itself. A real run has no truth from which to find others."""

from __future__ import annotations

import math
from collections.abc import Iterator
from dataclasses import replace
from itertools import pairwise

import msgspec

from agents.naming import PERSONS, Naming
from launcher.review.judging.break_diagnosis import BreakDiagnosis, diagnose, with_diagnosis
from launcher.review.judging.break_evidence import NOTICES_S, BreakEvidence, records_between
from launcher.review.judging.chain_breaks import LEAST_S
from launcher.review.trace.contact_spells import LASTS_S
from launcher.review.trace.mission_trace import MissionTrace
from launcher.wording import is_named
from planning.radio.coverage import LIVE_SHARE
from protocol.messages import ChainReport, NamedEdge


class ReportedBreak(msgspec.Struct, frozen=True, kw_only=True):
    """A time in which the team reported no contact with a person, after it had reported contact."""

    at_s: float
    lasted_s: float
    agent: str
    link: NamedEdge | None
    """The first link from the base station that the team found broken; None if the records show none."""
    gone: tuple[str, ...] = ()
    """The ends of that link whose records stop at the break."""
    diagnosis: BreakDiagnosis | None = None


def find_reported_breaks(trace: MissionTrace) -> tuple[ReportedBreak, ...]:
    """The breaks of all persons, by time."""
    found = (
        _explain(view, held, from_s, until_s)
        for view in map(trace.for_person, trace.persons)
        for held, from_s, until_s in _list_lapses(view)
        if until_s - from_s >= LEAST_S
    )
    return tuple(sorted(found, key=lambda one: one.at_s))


def _list_lapses(trace: MissionTrace) -> Iterator[tuple[ChainReport, float, float]]:
    """Each report of contact with the only person, when it ceased to count, and when the next one came."""
    held = None
    lost_s = 0.0
    for time_s, chain in trace.chains:
        lost_s = min(lost_s, time_s)
        is_outside = any(one.state == "outside" for one in chain.persons)
        if chain.holds or is_outside:
            if held is not None:
                yield held, lost_s, time_s
            held = None if is_outside else chain
            lost_s = time_s + LASTS_S
    if held is not None:
        yield held, lost_s, trace.duration_s


def _explain(trace: MissionTrace, held: ChainReport, from_s: float, until_s: float) -> ReportedBreak:
    seen = BreakEvidence(trace, from_s, until_s - from_s, None)
    seen = replace(seen, link=next(_list_broken(seen, held), None))
    return ReportedBreak(
        at_s=from_s,
        lasted_s=seen.lasted_s,
        agent=trace.first_person,
        link=seen.link,
        gone=tuple(one for one in seen.ends if one in seen.peers and seen.is_down(one)),
        diagnosis=diagnose(seen),
    )


def _list_broken(seen: BreakEvidence, held: ChainReport) -> Iterator[NamedEdge]:
    """The links that had carried the contact, and then failed: first by their ends' records, then by the reports."""
    carried = [*pairwise(held.route)] or [one.ends for one in held.links if one.holds]
    from_s = seen.at_s
    until_s = seen.at_s + min(NOTICES_S, seen.lasted_s)
    for link in carried:
        if any(one.delivery < LIVE_SHARE for _, one in seen.readings(link, from_s - NOTICES_S, until_s)):
            yield link
    for _, chain in records_between(seen.trace.chains, math.nextafter(from_s, -math.inf), until_s):
        yield from (one.ends for one in chain.links if one.holds is False and one.ends in carried)


def describe_reported_break(one: ReportedBreak, *, is_brief: bool = False, naming: Naming = PERSONS) -> str:
    """When the team lost contact, on which link, and the diagnosis."""
    cause = "the records do not show which link failed"
    if one.link is not None:
        cause = f"the link between {' and '.join(map(naming.call, one.link))} failed"
    if one.gone:
        cause += f", and the records of {' and '.join(map(naming.call, one.gone))} stop there"
    whose = f", with {one.agent}" if is_named(one.agent) else ""
    return with_diagnosis(
        f"{one.at_s:.1f} s, for {one.lasted_s:.1f} s{whose}: {cause}", one.diagnosis, is_brief=is_brief, naming=naming
    )
