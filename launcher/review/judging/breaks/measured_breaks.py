"""Finds the breaks of contact that a team has measured itself. A real run has no ground truth to show other breaks."""

from __future__ import annotations

import math
from collections.abc import Iterator, Sequence
from dataclasses import replace
from itertools import pairwise

import msgspec

from launcher.review.judging.breaks.believed_path import BelievedPath
from launcher.review.judging.breaks.break_diagnosis import BreakDiagnosis, diagnose
from launcher.review.judging.breaks.break_evidence import REPORT_DELAY_S, BreakEvidence, list_carrying, records_between
from launcher.review.judging.breaks.chain_breaks import LEAST_S
from launcher.review.judging.breaks.injected_faults import InjectedFault, find_breaking_fault
from launcher.review.trace.contact_spells import ContactSpell, list_spells
from launcher.review.trace.mission_trace import MissionTrace
from planning.environment.named_rooms import Room, room_at
from planning.radio.coverage import LIVE_SHARE
from protocol.messages import ChainReport, NamedEdge, Point


class MeasuredBreak(msgspec.Struct, frozen=True, kw_only=True):
    """An interval in which the team reported no contact with a person, after it had reported contact."""

    at_s: float
    lasted_s: float
    agent: str
    link: NamedEdge | None
    """The first link from the base station that the team found broken; None if the records show none."""
    gone: tuple[str, ...] = ()
    """The ends of ``link`` whose records stop at the break."""
    diagnosis: BreakDiagnosis | None = None
    position: Point | None = None
    """The person's believed position; metres, map frame. None if the team had no position, or had lost its track."""
    radius_m: float | None = None
    """Radius around ``position`` that contains the person with a probability of 95 %; None for a person without
    steps."""
    room: str = ""
    storey: str = ""
    fault: InjectedFault | None = None
    """The injected fault that caused the break."""


def find_measured_breaks(trace: MissionTrace, rooms: Sequence[Room] = ()) -> tuple[MeasuredBreak, ...]:
    """Return the breaks of a trace's only person, by time."""
    lapses = [
        spell
        for before, spell in pairwise(list_spells(trace))
        if (before.holds or before.state == "unrecorded") and spell.state == "lost" and spell.lasted_s >= LEAST_S
    ]
    path = BelievedPath.of(trace) if lapses else None
    return tuple(_locate(_explain(trace, lapse), trace, path, rooms) for lapse in lapses)


def _explain(trace: MissionTrace, lapse: ContactSpell) -> MeasuredBreak:
    from_s = lapse.from_s
    held = next(chain for _, chain in reversed(records_between(trace.chains, -math.inf, from_s)) if chain.holds)
    seen = BreakEvidence(trace, from_s, lapse.lasted_s, None)
    seen = replace(seen, link=next(_list_broken(seen, held), None))
    diagnosis = diagnose(seen)

    links = [*list_carrying(held), *filter(None, [seen.link])]
    return MeasuredBreak(
        at_s=from_s,
        lasted_s=seen.lasted_s,
        agent=trace.first_person,
        link=seen.link,
        gone=tuple(one for one in seen.ends if one in seen.peers and seen.is_down(one)),
        diagnosis=diagnosis,
        fault=find_breaking_fault(trace, from_s, links, diagnosis.who if diagnosis else ""),
    )


def _locate(
    found: MeasuredBreak, trace: MissionTrace, path: BelievedPath | None, rooms: Sequence[Room]
) -> MeasuredBreak:
    """Return the break with the person's believed position added, if the team had one."""
    if path is None or (position := path.position_at(found.at_s)) is None:
        return found

    room = room_at(rooms, position)
    return msgspec.structs.replace(
        found,
        position=trace.space.in_frame(position),
        radius_m=path.radius_at(found.at_s),
        room="" if room is None else room.name,
        storey=trace.space.name_level(position),
    )


def _list_broken(seen: BreakEvidence, held: ChainReport) -> Iterator[NamedEdge]:
    """Yield the links that had carried the contact and then failed.

    The links found in their ends' records come first, and then the links found in reports.
    """
    carried = list_carrying(held)
    from_s = seen.at_s
    until_s = seen.at_s + min(REPORT_DELAY_S, seen.lasted_s)
    for link in carried:
        if any(one.delivery < LIVE_SHARE for _, one in seen.readings(link, from_s - REPORT_DELAY_S, until_s)):
            yield link
    for _, chain in records_between(seen.trace.chains, math.nextafter(from_s, -math.inf), until_s):
        yield from (one.ends for one in chain.links if one.holds is False and one.ends in carried)
