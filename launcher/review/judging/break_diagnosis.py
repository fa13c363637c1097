"""Explains a break of contact: the link's measured margin, the robots' tasks, the advice, and what a user could change.

Margins, tasks and advice come from the peers' own records, so a real run has them too.
"""

from __future__ import annotations

import math
from bisect import bisect_right
from collections.abc import Iterator, Sequence
from typing import Final, TypeVar

import msgspec

from agents.naming import PERSONS, Naming
from agents.records import Advised, Obeyed
from agents.team.link_margins import AMPLE_DB, margin_db
from agents.wording import describe_reason
from launcher.review.judging.beliefs import track_at
from launcher.review.judging.break_causes import Cause
from launcher.review.trace.mission_trace import MissionTrace
from launcher.review.trace.shown_positions import tell_position
from protocol.messages import MeasuredLink, NamedEdge, Point

FRESH_S: Final = 5.0
"""An older measurement says nothing of a break."""

REACTS_S: Final = 2.0
"""A person who was warned less than this time before a break could hardly have prevented it."""

MOST_ROBOTS: Final = 3

UNDER_WAY_M: Final = 2.0
"""A robot that is farther from its goal has not arrived."""

_ADVICE: Final = {"go": "go on", "slow": "slow down", "wait": "wait", "back": "go back"}

_Record = TypeVar("_Record")


class RobotAtBreak(msgspec.Struct, frozen=True, kw_only=True):
    """What a robot was doing when contact broke."""

    robot: str
    from_person_m: float | None
    """As the crow flies; None if the person's position is unknown."""
    from_goal_m: float | None = None
    """As the crow flies; None for an escort, and without a task."""
    activity: str
    """As in :class:`protocol.messages.DrivingReport`."""
    source: str = ""
    reason: str = ""
    """Source and reason are those of the task that the robot obeyed; empty without a task."""
    leader: str | None = None
    """The elected or acting leader that gave the task."""


class BreakDiagnosis(msgspec.Struct, frozen=True, kw_only=True):
    """What the team had measured and decided when contact broke."""

    margin_db: float | None = None
    """The last margin that an end measured while the link carried; None if neither end could measure one."""
    margin_age_s: float | None = None
    """How long before the break that was."""
    robots: tuple[RobotAtBreak, ...] = ()
    """The robots at the link's ends, and then those nearest to the person."""
    advice: Advised | None = None
    """What the person's device showed."""
    advised_s: float | None = None
    """For how long it had told the person to do that."""
    cause: Cause = "unknown"
    """Why contact broke, by the peers' own records. ``CAUSE_LABELS`` has a few words for each cause."""
    evidence: str = ""
    """One whole sentence that states the cause, and what shows it. :func:`describe_diagnosis` begins with it."""
    remedy: str = ""
    """What the user could change. It is a rule of thumb, which the review has not tried."""


def diagnose(
    trace: MissionTrace, at_s: float, link: NamedEdge | None, person_at: Point | None, failed: Sequence[str] = ()
) -> BreakDiagnosis | None:
    """Explain a break; None if the recording has neither tasks nor measured links.

    Args:
        trace: of one person.
        at_s: the mission time at which contact broke.
        link: the link that failed, if that is known.
        person_at: the person's true or estimated position; metres, map frame.
        failed: the ends of the link that were down, or whose radios were dead.
    """
    if not trace.obeyed and not trace.measured:
        return None
    ends = link or ()
    last_db, age_s = _find_margin(trace, link, at_s) if link and not failed else (None, None)
    robots = sorted(
        (one for one in _list_robots(trace, at_s, person_at) if one.robot not in failed),
        key=lambda one: (one.robot not in ends, one.from_person_m or 0.0),
    )
    advice, advised_s = _find_advice(trace, at_s)
    found = BreakDiagnosis(
        margin_db=last_db, margin_age_s=age_s, robots=tuple(robots[:MOST_ROBOTS]), advice=advice, advised_s=advised_s
    )
    where = _locate_router(trace, at_s, ends, person_at)
    remedy = next(_list_remedies(trace, found, ends, failed, where))
    return msgspec.structs.replace(found, remedy=remedy)


def recent_readings(trace: MissionTrace, link: NamedEdge, at_s: float) -> Iterator[tuple[float, MeasuredLink]]:
    """What the ends of a link have measured of it shortly before a mission time, and when; the latest first."""
    for time_s, peer, record in _backwards(trace.measured, at_s):
        if time_s < at_s - FRESH_S:
            return
        yield from ((time_s, one) for one in record.links if {peer, one.to} == {*link})


def _backwards(records: Sequence[tuple[float, str, _Record]], at_s: float) -> Iterator[tuple[float, str, _Record]]:
    return (records[row] for row in reversed(range(bisect_right(records, at_s, key=lambda one: one[0]))))


def _find_margin(trace: MissionTrace, link: NamedEdge, at_s: float) -> tuple[float | None, float | None]:
    """The margin in dB, and its age in seconds. A link by sight breaks at a corner, whatever its margin."""
    for time_s, reading in recent_readings(trace, link, at_s) if trace.radio.links == "radio" else ():
        if math.isfinite(found_db := margin_db(reading, trace.radio.sensitivity_dbm)):
            return round(found_db, 1), round(at_s - time_s, 2)
    return None, None


def _find_advice(trace: MissionTrace, at_s: float) -> tuple[Advised | None, float | None]:
    advice, lasted_s = None, None
    for time_s, one in trace.persons[trace.first_person].advised:
        if time_s < at_s:
            advice, lasted_s = one, lasted_s if advice and advice.what == one.what else round(at_s - time_s, 2)
    return advice, lasted_s


def _list_robots(trace: MissionTrace, at_s: float, person_at: Point | None) -> Iterator[RobotAtBreak]:
    for robot in trace.steered:
        if (track := track_at(trace, robot, at_s)) is None or track.driving is None:
            continue
        obeyed = next((one for _, peer, one in _backwards(trace.obeyed, at_s) if peer == robot), Obeyed())
        task, apart_m = obeyed.task, trace.space.distance_m
        yield RobotAtBreak(
            robot=robot,
            from_person_m=None if person_at is None else round(apart_m(track.position, person_at), 1),
            from_goal_m=None if task is None or task.escorts else round(apart_m(track.position, task.goal), 1),
            activity=track.driving.activity,
            source="" if task is None else task.source,
            reason="" if task is None else task.reason,
            leader=obeyed.leader,
        )


def _list_remedies(
    trace: MissionTrace, found: BreakDiagnosis, ends: Sequence[str], failed: Sequence[str], where: str
) -> Iterator[str]:
    """The remedies that fit a break, the most specific first. The last one fits all. A router would go ``where``."""
    person, has_robots = trace.naming.call(trace.first_person), any(one.role == "robot" for one in trace.trails)
    for name in failed:
        is_robot = any(one.peer == name and one.role == "robot" for one in trace.trails)
        backup = ", or keep a backup chain with spare robots and redundancy = 2" * (is_robot and trace.redundancy < 2)
        yield f"check the power and the radio of {trace.naming.call(name)}{backup}"
    for one in found.robots:
        if one.source == "operator":
            yield f"release {one.robot} from the operator's order"
        if one.source == "battery":
            yield f"add a robot that relieves {one.robot} while it charges"
    is_last_link = trace.first_person in ends
    if is_last_link and found.advice and found.advice.what in ("wait", "back") and (found.advised_s or 0.0) >= REACTS_S:
        yield f"have {person} follow the advice; to reach farther, add {'a robot or ' * has_robots}a router"
    for one in found.robots:
        if one.activity == "stuck":
            yield f"clear the floor where {one.robot} was stuck"
        if one.source == "leash":
            yield f"add a robot or a router, since {one.robot} could not drive on without losing a link"
    if found.margin_db is not None and found.margin_db >= AMPLE_DB:
        yield f"put a router {where}, since a strong link failed at once, as it does behind a thick wall"
    if is_last_link and any(one.activity == "driving" for one in found.robots):
        yield f"have {person} {'drive' if trace.naming.robots else 'walk'} more slowly here, or use faster robots"
    yield f"{'add a robot, or ' * has_robots}put a router {where}"


def _locate_router(trace: MissionTrace, at_s: float, ends: Sequence[str], person_at: Point | None) -> str:
    """Words on where a router would have bridged a break, with the positions that are known."""
    known = {one.peer: one.position_at(at_s) for one in trace.trails if one.peer in ends and len(one.times_s)}
    if person_at is not None:
        known[trace.first_person] = person_at
    names = ends or [trace.first_person]
    places = [
        trace.naming.call(one) + (f" at {tell_position(known[one], trace.space)}" if one in known else "")
        for one in names
    ]
    return f"{'between' if ends else 'near'} {' and '.join(places)}"


def describe_diagnosis(found: BreakDiagnosis, *, is_brief: bool = False, naming: Naming = PERSONS) -> list[str]:
    """Whole sentences. The brief form has only the first robot, and no advice."""
    sentences = []
    if found.margin_db is not None:
        age = f"{found.margin_age_s:.1f} s"
        sentences.append(f"The link's last measured margin was {found.margin_db:z.0f} dB, {age} before the break.")
    sentences += (_describe_robot(one, naming) for one in (found.robots[:1] if is_brief else found.robots))
    if (advice := found.advice) is not None and not is_brief:
        why = f" ({describe_reason(advice.source, advice.reason)})" if advice.source else ""
        sentences.append(f'The advice had been "{_ADVICE[advice.what]}" for {found.advised_s:.1f} s{why}.')
    return [*sentences, f"What may help: {found.remedy}."]


def _describe_robot(one: RobotAtBreak, naming: Naming) -> str:
    where = "" if one.from_person_m is None else f" {one.from_person_m:.0f} m from {naming.the}"
    if not one.source:
        return f"{one.robot} was{where} without a task."
    left = f", {one.from_goal_m:.0f} m short of its goal" if (one.from_goal_m or 0.0) > UNDER_WAY_M else ""
    return f"{one.robot} was {one.activity}{where}{left} (task from {describe_reason(one.source, one.reason)})."


def with_diagnosis(text: str, found: BreakDiagnosis | None, *, is_brief: bool = False, naming: Naming = PERSONS) -> str:
    """The words for a break, followed by its diagnosis if it has one."""
    return (
        text if found is None else " ".join((f"{text}.", *describe_diagnosis(found, is_brief=is_brief, naming=naming)))
    )
