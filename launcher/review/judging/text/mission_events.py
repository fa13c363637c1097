"""The events of a mission that a reviewer wants to jump to, in the words of the review's figures."""

from __future__ import annotations

from collections.abc import Iterator

from agents.core.naming import Naming
from agents.reporting.recording.recorder_account import MissionEvent
from launcher.review.judging.breaks.break_response import LEAST_ACTING_S
from launcher.review.judging.breaks.chain_breaks import LEAST_S, ChainBreak
from launcher.review.judging.figures.contact_breaks import Break, list_breaks
from launcher.review.judging.figures.report_alarms import describe_alarm
from launcher.review.judging.figures.setbacks import BRIEF_S
from launcher.review.judging.report import Metrics
from launcher.review.judging.storage.told_breaks import ToldBreak, ToldBreaks
from launcher.review.judging.text.break_text import BreakWords, name_closers, word_break
from launcher.review.judging.text.figure_text import tell_succession
from launcher.review.trace.maydays import MaydayCall, describe_mayday
from launcher.review.trace.mission_trace import MissionTrace
from launcher.review.trace.shown_positions import tell_position
from launcher.wording import in_prose, printable
from planning.environment import Environment
from planning.environment.named_rooms import room_at
from protocol.messages import Point


def list_events(trace: MissionTrace, environment: Environment, metrics: Metrics) -> list[MissionEvent]:
    """Return the breaks of contact and their ends, alarms, faults, leader changes, maydays and incidents, by time."""
    events = [*_summary(trace, environment, metrics), *_faults(trace), *_contact(trace, metrics), *_leaders(metrics)]
    events += (MissionEvent(one.at_s, "alarm", "warning", f"Alarm at {describe_alarm(one)}") for one in metrics.alarms)
    events += (event for call in metrics.maydays for event in _mayday(trace, environment, call))
    events += (MissionEvent(one.at_s or 0.0, "setback", "error", f"Incident: {one.text}.") for one in metrics.incidents)
    return sorted(events, key=lambda event: event.at_s)


def list_told_breaks(metrics: Metrics) -> ToldBreaks:
    """Return the breaks that the verdict and the report list, for the console's replay."""
    told = []
    for number, one in enumerate(list_breaks(metrics), 1):
        shown = one.shown
        until_s = one.until_s
        has_ended = until_s < metrics.duration_s - LEAST_S
        text = _announce(number, word_break(one, metrics.naming))
        told.append(ToldBreak(agent=shown.agent, at_s=shown.at_s, until_s=until_s if has_ended else None, text=text))
    return ToldBreaks(tuple(told))


def _announce(number: int, words: BreakWords) -> str:
    return f"Break {number} at {words.headline}."


def true_position(trace: MissionTrace, call: MaydayCall) -> Point | None:
    """Return the true position of a mayday's caller, in the plane; None for a real person, and for a program."""
    trail = next((one for one in trace.trails if one.peer == call.caller and len(one.times_s)), None)
    return None if trail is None else trail.position_at(call.at_s)


def _summary(trace: MissionTrace, environment: Environment, metrics: Metrics) -> Iterator[MissionEvent]:
    """Yield the last mayday for both ends of the list, so that other events do not scroll it out of view."""
    if metrics.maydays:
        call = metrics.maydays[-1]
        believed = f"The team believed: {call.where_later or call.where}"
        text = f"Mayday at {call.at_s:.1f} s. {_tell_true_place(trace, environment, call) or believed}"
        yield from (MissionEvent(at_s, "summary", "warning", text) for at_s in (0.0, trace.duration_s))


def _faults(trace: MissionTrace) -> Iterator[MissionEvent]:
    for at_s, fault in trace.leader_terms.mishaps:
        yield MissionEvent(at_s, "fault", "info" if fault.over else "warning", f"Fault: {fault.text}.")


def _contact(trace: MissionTrace, metrics: Metrics) -> Iterator[MissionEvent]:
    if metrics.contact_began_s is not None:
        whom = f" with all {metrics.naming.noun}s" if metrics.persons else ""
        yield MissionEvent(metrics.contact_began_s, "contact", "info", f"Contact{whom} began.")
    elif metrics.measured is None and metrics.chain_breaks is None:
        yield MissionEvent(0.0, "contact", "info", "The team has recorded no report of contact.")

    for number, contact_break in enumerate(list_breaks(metrics), 1):
        yield from _break(trace, number, contact_break)


def _break(trace: MissionTrace, number: int, contact_break: Break) -> Iterator[MissionEvent]:
    """Yield the beginning of a break, and its end unless the break was brief."""
    shown = contact_break.shown
    words = word_break(contact_break, trace.naming)
    half_s = 0.5 / trace.control_hz
    at_s = shown.at_s if contact_break.measured else shown.at_s + half_s  # true links are drawn in mid-period

    headline = _announce(number, words)
    if shown.lasted_s < BRIEF_S:
        yield MissionEvent(at_s, "contact", "warning", headline)
        return
    yield MissionEvent(at_s, "contact", "error", f"{headline}\nRemedy: {words.remedy}.")

    until_s = min(trace.duration_s, trace.persons[shown.agent].inside_s[1])
    if contact_break.until_s < until_s - half_s:
        how = _tell_ending(contact_break.true[-1], trace.naming) if contact_break.true else ""
        ended_s = at_s + contact_break.until_s - shown.at_s
        yield MissionEvent(ended_s, "contact", "info", f"Break {number} ended{how}.")


def _tell_ending(true: ChainBreak, naming: Naming) -> str:
    """Return the end of a sentence that says whose motion ended a true break; empty if no motion ended it."""
    if not true.closed_by:
        return ""
    return ": " + (name_closers(true, naming) or f"{' and '.join(map(naming.call, true.closed_by))} moved")


def _leaders(metrics: Metrics) -> Iterator[MissionEvent]:
    for term in metrics.reigns:
        yield MissionEvent(term.from_s, "leader", "info", f"Leader: {term.peer} was elected in epoch {term.epoch}.")
    for takeover in metrics.takeovers:
        text = f"Leader: {takeover.before} was lost; {tell_succession(takeover)}."
        yield MissionEvent(takeover.at_s, "leader", "warning", text)
    for acting in metrics.acting:
        if (lasted_s := acting.until_s - acting.from_s) >= LEAST_ACTING_S:
            text = f"Leader: {acting.peer} acted as the leader of its partition for {lasted_s:.1f} s."
            yield MissionEvent(acting.from_s, "leader", "info", text)


def _mayday(trace: MissionTrace, environment: Environment, call: MaydayCall) -> Iterator[MissionEvent]:
    truth = _tell_true_place(trace, environment, call)
    lines = filter(None, (f"MAYDAY: {printable(call.text)}", truth, f"As the team had it, {describe_mayday(call)}"))
    yield MissionEvent(call.at_s, "mayday", "error", "\n".join(lines))
    if call.ended_s is not None:
        yield MissionEvent(call.ended_s, "mayday", "info", f"The mayday of {in_prose(call.caller)} has ended.")


def _tell_true_place(trace: MissionTrace, environment: Environment, call: MaydayCall) -> str:
    if (position := true_position(trace, call)) is None:
        return ""
    room = room_at(environment.rooms, position)
    place = f"{'' if room is None else f'in {room.name}, '}at {tell_position(position, environment.space)}"
    return f"In truth, {in_prose(call.caller)} was {place}."
