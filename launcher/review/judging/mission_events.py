"""The events of a mission that a reviewer wants to jump to, in the words of the review's figures."""

from __future__ import annotations

from collections.abc import Iterator

from agents.naming import Naming
from agents.peer.recording.recorder_account import MissionEvent
from launcher.review.judging.break_response import LEAST_ACTING_S, describe_response
from launcher.review.judging.chain_breaks import ChainBreak, describe_cause, describe_closers
from launcher.review.judging.figures_in_words import tell_succession
from launcher.review.judging.measured_contact import (
    MeasuredBreak,
    describe_evidence,
    describe_measured_break,
    name_truth,
)
from launcher.review.judging.report import Metrics
from launcher.review.judging.report_alarms import describe_alarm
from launcher.review.judging.setbacks import BRIEF_S
from launcher.review.trace.maydays import MaydayCall, describe_mayday
from launcher.review.trace.mission_trace import MissionTrace
from launcher.review.trace.robot_waits import describe_wait
from launcher.review.trace.shown_positions import tell_position
from launcher.wording import in_prose, printable
from planning.environment import Environment
from planning.environment.named_rooms import room_at
from protocol.messages import Point


def list_events(trace: MissionTrace, environment: Environment, metrics: Metrics) -> list[MissionEvent]:
    """Breaks of contact and their ends, alarms, faults, changes of leader, maydays and setbacks, by time."""
    events = [*_summary(trace, environment, metrics), *_faults(trace), *_contact(trace, metrics), *_leaders(metrics)]
    events += _measured_contact(trace, metrics)
    events += (MissionEvent(one.at_s, "alarm", "warning", f"Alarm at {describe_alarm(one)}") for one in metrics.alarms)
    events += (event for call in metrics.maydays for event in _mayday(trace, environment, call))
    events += (MissionEvent(one.at_s or 0.0, "setback", "error", f"Incident: {one.text}.") for one in metrics.setbacks)
    return sorted(events, key=lambda event: event.at_s)


def true_position(trace: MissionTrace, call: MaydayCall) -> Point | None:
    """Where the caller of a mayday was, in the plane; None for a real person, and for a program."""
    trail = next((one for one in trace.trails if one.peer == call.caller and len(one.times_s)), None)
    return None if trail is None else trail.position_at(call.at_s)


def _summary(trace: MissionTrace, environment: Environment, metrics: Metrics) -> Iterator[MissionEvent]:
    """The longest break and the last mayday, at both ends of the list. Brief breaks would scroll them out of view."""
    lines = []
    if metrics.measured is not None and metrics.measured.breaks:
        measured = max(metrics.measured.breaks, key=lambda one: one.lasted_s)
        text = describe_measured_break(measured, is_brief=True, naming=trace.naming)
        lines.append(f"The longest measured break began at {text}")
    elif (longest := max(metrics.chain_breaks or (), key=lambda one: one.lasted_s, default=None)) is not None:
        lines.append(f"The longest break: {_tell_break(trace, metrics, longest)}")
    if metrics.maydays:
        call = metrics.maydays[-1]
        believed = f"The team believed: {call.where_later or call.where}"
        lines.append(f"Mayday at {call.at_s:.1f} s. {_tell_true_place(trace, environment, call) or believed}")
    if lines:
        yield from (MissionEvent(at_s, "summary", "warning", "\n".join(lines)) for at_s in (0.0, trace.duration_s))


def _faults(trace: MissionTrace) -> Iterator[MissionEvent]:
    for at_s, mishap in trace.leader_terms.mishaps:
        yield MissionEvent(at_s, "fault", "info" if mishap.over else "warning", f"Fault: {mishap.text}.")


def _measured_contact(trace: MissionTrace, metrics: Metrics) -> Iterator[MissionEvent]:
    if (measured := metrics.measured) is None:
        if metrics.chain_breaks is None:
            yield MissionEvent(0.0, "contact", "info", "The team has recorded no report of contact.")
        return
    if measured.began_s is not None:
        yield MissionEvent(measured.began_s, "contact", "info", f"Contact began, {describe_evidence(measured)}.")
    for one in measured.breaks:
        text = f"Measured: contact broke at {describe_measured_break(one, is_brief=True, naming=trace.naming)}"
        yield MissionEvent(one.at_s, "contact", "warning" if one.lasted_s < BRIEF_S else "error", text)
        if _has_ended(trace, one):
            whose = f" with {one.agent}" * bool(metrics.persons)
            yield MissionEvent(one.at_s + one.lasted_s, "contact", "info", f"Measured: contact{whose} came back.")


def _contact(trace: MissionTrace, metrics: Metrics) -> Iterator[MissionEvent]:
    if metrics.chain_made_s is not None:
        whom = f" with all {metrics.naming.noun}s" * bool(metrics.persons)
        yield MissionEvent(metrics.chain_made_s, "contact", "info", f"{_name_true(metrics)}{whom} began.")
    half_s = 0.5 / trace.control_hz  # links are judged and drawn at the middle of each control period
    for one in metrics.chain_breaks or ():
        broke = _tell_break(trace, metrics, one)
        if one.lasted_s < BRIEF_S:
            yield MissionEvent(one.at_s + half_s, "contact", "warning", broke)
            continue
        meanwhile = [describe_response(one.response)] if one.response else []
        meanwhile += (describe_wait(wait, trace.naming) for wait in one.held_up[:1])
        text = f"{broke}\nMeanwhile, {'; '.join(meanwhile)}." if meanwhile else broke
        yield MissionEvent(one.at_s + half_s, "contact", "error", text)
        if _has_ended(trace, one):
            text = f"{_name_contact(metrics, one)} came back: {_who_mended(one, trace.naming)}."
            yield MissionEvent(one.at_s + one.lasted_s + half_s, "contact", "info", text)


def _tell_break(trace: MissionTrace, metrics: Metrics, one: ChainBreak) -> str:
    cause = describe_cause(one, trace.naming)
    broke = f"{_name_contact(metrics, one)} broke at {one.at_s:.1f} s, for {one.lasted_s:.1f} s: {cause}"
    return f"{broke}; {_who_mended(one, trace.naming) if _has_ended(trace, one) else 'it did not come back'}."


def _name_contact(metrics: Metrics, one: ChainBreak) -> str:
    return _name_true(metrics) + f" with {one.agent}" * bool(metrics.persons)


def _name_true(metrics: Metrics) -> str:
    """How a sentence on the true contact begins. It names its basis if measured contact stands beside it."""
    return "Contact" if metrics.measured is None else f"{name_truth(metrics.reported).capitalize()}, contact"


def _has_ended(trace: MissionTrace, one: ChainBreak | MeasuredBreak) -> bool:
    until_s = min(trace.duration_s, trace.persons[one.agent].inside_s[1])
    return one.at_s + one.lasted_s < until_s - 0.5 / trace.control_hz


def _who_mended(one: ChainBreak, naming: Naming) -> str:
    if not one.closed_by:
        return "a fault ended or an obstacle went away, so that a link held"
    return (
        describe_closers(one, naming) or f"{' and '.join(map(naming.call, one.closed_by))} moved, so that a link held"
    )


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
