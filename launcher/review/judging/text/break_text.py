"""The words for a break of contact. The verdict, the report and the recording all take them from here.

A measured break gets its time, place and cause from the team's own records, as it would in a real run. What truly
happened is told separately, in the last of the details. Only a cause that the records do not tell comes from the truth.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass
from itertools import chain
from typing import Final

from agents.core.naming import PERSONS, Naming
from agents.core.wording import AS_SPARE, describe_reason
from launcher.describe.scenario_file.scenario import BASE
from launcher.review.judging.breaks.beliefs import describe_belief
from launcher.review.judging.breaks.break_causes import CAUSE_CLAUSES
from launcher.review.judging.breaks.break_diagnosis import BreakDiagnosis
from launcher.review.judging.breaks.break_evidence import RobotAtBreak
from launcher.review.judging.breaks.break_response import describe_response
from launcher.review.judging.breaks.break_rules import CUT_SHORT, UNDER_WAY_M
from launcher.review.judging.breaks.chain_breaks import BEFORE_S, ChainBreak
from launcher.review.judging.breaks.injected_faults import SILENCING, InjectedFault
from launcher.review.judging.breaks.measured_breaks import MeasuredBreak
from launcher.review.judging.figures.contact_breaks import Break
from launcher.review.trace.robot_waits import RobotWait, describe_wait
from launcher.review.trace.shown_positions import on_storey
from launcher.wording import is_named

_ADVICE: Final = {"go": "go on", "slow": "slow down", "wait": "wait", "back": "go back"}

_INJECTIONS: Final = {
    "kill": "killed {}",
    "pause": "paused {}",
    "radio": "killed the radio of {}",
    "stuck": "blocked the wheels of {}",
    "slow": "slowed {}",
    "loss": "dropped messages",
    "corrupt": "corrupted messages",
}

_ADD_RADIO: Final = "add a robot or a router for that place"

RECOVERY_S: Final = 5.0
"""Contact is back within this time after the end of a fault, unless something else keeps it away."""


@dataclass(frozen=True)
class BreakWords:
    """One break in words. All fields except ``details`` are parts of a sentence."""

    time: str
    """Start and duration of the break, such as "20.6 s, for 9.0 s"."""
    place: str
    """The person's position, such as "probably in Kitchen". In a crew, the text begins with the person's name."""
    cause: str
    remedy: str
    """The suggested change. Its first clause can stand alone."""
    details: tuple[str, ...]
    """Whole sentences: the link, the evidence, the robots, the advice and the truth."""

    @property
    def headline(self) -> str:
        """The break's time, place and cause in one line."""
        return f"{self.time}, {self.place}: {self.cause}"


def word_break(one: Break, naming: Naming = PERSONS) -> BreakWords:
    """Return the time, place, cause, remedy and details of a break in words."""
    shown = one.shown
    whose = f"{shown.agent} " if is_named(shown.agent) else ""
    pieces = _count_pieces(len(one.pieces))
    unmeasured = " (unmeasured)" if one.is_missed else ""

    details = [*_tell_measured(one.measured, naming)] if one.measured else []
    if shown.diagnosis is not None:
        details += _tell_diagnosis(shown.diagnosis, naming)
    details += _tell_truth(one, naming)

    return BreakWords(
        time=f"{shown.at_s:.1f} s, for {shown.lasted_s:.1f} s{pieces}{unmeasured}",
        place=whose + _name_place(shown),
        cause=name_cause(one, naming),
        remedy=_name_remedy(one, naming),
        details=tuple(details),
    )


def name_cause(one: Break, naming: Naming = PERSONS) -> str:
    """Return in a few words why a break began, and what else made it last."""
    shown = one.shown
    beginning = _name_beginning(one, naming)
    if (wait := _find_blind_wait(shown)) is not None:
        return f"{beginning}, and {wait.robot} waited {wait.lasted_s:.0f} s for {naming.call(shown.agent)}"
    if outlasted_s := _count_outlasted_s(shown):
        return f"{beginning}, and contact stayed away for {outlasted_s:.0f} s after that fault"
    return beginning


def name_closers(true: ChainBreak, naming: Naming = PERSONS) -> str:
    """Return a clause that names the members who ended a true break; empty unless the team responded to the break."""
    if true.response is None or not true.closed_by:
        return ""
    if robots := [name for name in true.closed_by if name != true.agent]:
        return f"{' and '.join(robots)} closed the gap"
    return f"{naming.call(true.agent)} {'drove' if true.agent in naming.robots else 'walked'} back into contact"


# --- The headline


def _count_pieces(count: int) -> str:
    return f" in {count} breaks" if count > 1 else ""


def _name_place(shown: MeasuredBreak | ChainBreak) -> str:
    is_belief = isinstance(shown, MeasuredBreak)
    if shown.room:
        place = f"probably in {shown.room}" if is_belief else f"in {shown.room}"
    elif shown.position is not None:
        x, y = shown.position
        place = f"{'near' if is_belief else 'at'} ({x:.1f}, {y:.1f}) m"
    else:
        place = "at an unknown position"
    return place + on_storey(shown.storey)


def _name_beginning(one: Break, naming: Naming) -> str:
    shown = one.shown
    if shown.fault is not None:
        return _name_injection(shown.fault, naming, shown.agent)

    diagnosis = shown.diagnosis
    if diagnosis is not None and diagnosis.cause != "unknown":
        return CAUSE_CLAUSES[diagnosis.cause].format(who=naming.call(diagnosis.who), agent=naming.call(shown.agent))
    if isinstance(shown, ChainBreak):
        return _name_true_beginning(shown, naming)
    if one.true:
        return f"{one.basis}, {_name_true_beginning(one.true[0], naming)}"
    if one.basis:
        return f"messages failed, although {one.basis} the links allowed contact"
    return "the records do not tell why"


def _name_true_beginning(true: ChainBreak, naming: Naming) -> str:
    """Return what truly began a break. A member that only happened to keep the last link is not named."""
    if not true.is_off_route or not true.moved or true.dead_radio or true.shut or true.agent not in true.link:
        return name_true_failure(true, naming)
    person = naming.call(true.agent)
    return f"all links to {person} grew too weak" if true.by_radio else f"the chain lost sight of {person}"


def _find_blind_wait(shown: MeasuredBreak | ChainBreak) -> RobotWait | None:
    """Return a robot's wait for the unheard person, unless a fault kept the person out of contact for all that time."""
    wait = shown.diagnosis.blind_wait if shown.diagnosis else None
    fault = shown.fault
    if wait is None or fault is None or shown.agent not in chain(fault.who, *fault.cut):
        return wait
    outlasts_fault = fault.until_s is not None and wait.at_s + wait.lasted_s > fault.until_s + RECOVERY_S
    return wait if outlasts_fault else None


def _count_outlasted_s(shown: MeasuredBreak | ChainBreak) -> float:
    """Return the time for which a break went on after the end of its fault; 0 if the team recovered as usual."""
    if shown.fault is None or shown.fault.until_s is None:
        return 0.0
    outlasted_s = shown.at_s + shown.lasted_s - shown.fault.until_s
    return outlasted_s if outlasted_s > RECOVERY_S else 0.0


def _name_injection(fault: InjectedFault, naming: Naming, agent: str) -> str:
    names = [naming.call(peer) for peer in fault.who]
    if fault.kind in ("kill", "pause") and tuple(fault.who) == (agent,):  # it strikes the peer, and never its carrier
        names[0] = f"the {'peer' if agent in naming.robots else 'device'} of {names[0]}"
    action = _INJECTIONS.get(fault.kind, "cut the link").format(*names)
    return f"{'the scenario' if fault.is_planned else 'an injected fault'} {action}"


def name_true_failure(true: ChainBreak, naming: Naming = PERSONS) -> str:
    """Return a clause on what happened to the link that truly failed."""
    a, b = map(naming.call, true.link)
    if true.lacks_pose:
        return "the pose was missing"
    if true.gone:
        return f"{' and '.join(map(naming.call, true.gone))} {'was' if len(true.gone) == 1 else 'were'} down"
    if true.dead_radio:
        return f"the radio of {naming.call(true.dead_radio)} was dead"
    if not true.moved:  # stored outcomes may lack `gone`
        return f"{a} or {b} was down"
    if true.shut:
        return f"an obstacle appeared between {a} and {b}"
    if true.by_radio:
        return f"the radio between {a} and {b} grew too weak"
    if true.in_sight:
        return f"{a} and {b} saw each other, but their link carried no messages"
    if len(true.moved) == 2:
        return f"{a} and {b} lost sight of each other"
    mover = naming.call(true.moved[0])
    return f"{mover} went out of sight of {a if mover == b else b}"


def _name_remedy(one: Break, naming: Naming) -> str:
    shown = one.shown
    remedy = _name_first_remedy(one, naming)
    if _find_blind_wait(shown) is None:
        return remedy
    person = naming.call(shown.agent)
    scanners = f"give the robots scanners; without one, a robot waits wherever {person} may be until it hears them"
    return scanners if shown.fault is not None else f"{scanners}; {remedy}"


def _name_first_remedy(one: Break, naming: Naming) -> str:
    """Return the remedy for what began a break."""
    shown = one.shown
    if (fault := shown.fault) is not None:
        is_silence = fault.kind in SILENCING
        is_relay = is_silence and fault.who[0] not in (shown.agent, BASE)
        if is_silence and not is_relay and fault.until_s is None:
            return f"end that fault sooner; no robot can replace {naming.call(fault.who[0])}"
        spare = "; to outlast such a loss, add a spare relay and redundancy = 2" if is_relay else ""
        return (_ADD_RADIO if _count_outlasted_s(shown) else "nothing needs repair") + spare
    if one.measured and one.true and (shown.diagnosis is None or shown.diagnosis.cause == "unknown"):
        return _name_first_remedy(Break(true=one.true), naming)
    if shown.diagnosis is not None and not (one.true and shown.diagnosis.remedy == CUT_SHORT.remedy):
        return shown.diagnosis.remedy
    if shown.gone:
        return f"check the power and the radio of {' and '.join(map(naming.call, shown.gone))}"
    return _ADD_RADIO


# --- The details


def _tell_measured(measured: MeasuredBreak, naming: Naming) -> Iterator[str]:
    if measured.link is None:
        yield "The records do not show which link failed."
    else:
        gone = " and ".join(map(naming.call, measured.gone))
        stop = f", and the records of {gone} stop there" if gone else ""
        yield f"The link between {' and '.join(map(naming.call, measured.link))} failed{stop}."

    if measured.position is not None:
        x, y = measured.position
        near = "at" if measured.radius_m is None else f"within {measured.radius_m:.1f} m of"
        yield f"The team believed {naming.call(measured.agent)} to be {near} ({x:.1f}, {y:.1f}) m."


def _tell_diagnosis(diagnosis: BreakDiagnosis, naming: Naming) -> Iterator[str]:
    if diagnosis.evidence:
        yield diagnosis.evidence
    if diagnosis.margin_db is not None:
        age = f"{diagnosis.margin_age_s:.1f} s"
        yield f"The link's last measured margin was {diagnosis.margin_db:z.0f} dB, {age} before the break."

    yield from (_tell_robot(robot, naming) for robot in diagnosis.robots)

    if (advice := diagnosis.advice) is not None:
        why = f" ({describe_reason(advice.source, advice.reason)})" if advice.source else ""
        yield f'The advice had been "{_ADVICE[advice.what]}" for {diagnosis.advised_s:.1f} s{why}.'


def _tell_robot(robot: RobotAtBreak, naming: Naming) -> str:
    where = "" if robot.from_person_m is None else f" {robot.from_person_m:.0f} m from {naming.the}"
    if not robot.source:
        return f"{robot.robot} was{where} without a task."

    left = f", {robot.from_goal_m:.0f} m short of its goal" if (robot.from_goal_m or 0.0) > UNDER_WAY_M else ""
    reason = "was relaying, though not by plan" if robot.is_relay and robot.reason.endswith(AS_SPARE) else robot.reason
    return f"{robot.robot} was {robot.activity}{where}{left} (task from {describe_reason(robot.source, reason)})."


def _tell_truth(one: Break, naming: Naming) -> Iterator[str]:
    basis = one.basis.capitalize()
    if not one.true:
        if basis:
            yield f"{basis}, the links allowed contact."
        return

    first = one.true[0]
    told = ("", "" if one.measured else _name_beginning(one, naming))
    clauses = "; ".join(clause for clause in _list_true_clauses(first, one.true[-1], naming) if clause not in told)
    if one.is_missed:
        yield "The team did not measure this break."
    if one.measured is None:
        yield f"{basis or 'In truth'}, {clauses}."
        return

    lasted_s = sum(piece.lasted_s for piece in one.true)
    time = f"{first.at_s:.1f} s, for {lasted_s:.1f} s{_count_pieces(len(one.true))}"
    yield f"{basis}, contact broke at {time}, {_name_place(first)}: {clauses}."


def _list_true_clauses(first: ChainBreak, last: ChainBreak, naming: Naming) -> Iterator[str]:
    """Yield clauses on what failed, what the team did and believed, and what held robots up. Some may be empty."""
    yield name_true_failure(first, naming)
    if first.is_off_route:
        yield "that was the last link, and the team's route did not use it"
    if first.response is not None:
        yield describe_response(first.response)

    closers = name_closers(last, naming)
    yield closers
    if first.short_m is not None or not closers:
        yield _name_shortfall(first)

    if first.held_up:
        yield "before and during the break, " + ", and ".join(describe_wait(wait, naming) for wait in first.held_up)
    if first.believed is not None:
        yield describe_belief(first.believed, naming)


def _name_shortfall(true: ChainBreak) -> str:
    """Return a clause on the distance by which the team failed to keep the chain."""
    if true.by_radio:
        return "no other link made up for it"
    if true.short_m is None:
        return f"no single robot could have closed the gap{on_storey(true.storey)}"

    short = f"{true.short_m:.1f} m" if true.short_m >= 0.05 else "less than 0.1 m"
    text = f"{true.late} was {short} from a position that would have closed the gap"
    if true.stood_s is not None and true.stood_s >= 0.5:
        text += f", and had stood still for {true.stood_s:.1f} of the last {BEFORE_S:g} s"
    return text
