"""Explains a break of contact: its cause, the link's measured margin, the robots' tasks, the advice, and a remedy.

All of it comes from the peers' own records, so a real run has it too.
"""

from __future__ import annotations

from collections.abc import Sequence
from typing import Final

import msgspec

from agents.naming import PERSONS, Naming
from agents.records import Advised
from agents.wording import AS_SPARE, describe_reason
from launcher.review.judging.break_causes import Cause
from launcher.review.judging.break_evidence import BreakEvidence, RobotAtBreak
from launcher.review.judging.break_rules import UNDER_WAY_M, find_cause

MOST_ROBOTS: Final = 3

_ADVICE: Final = {"go": "go on", "slow": "slow down", "wait": "wait", "back": "go back"}


class BreakDiagnosis(msgspec.Struct, frozen=True, kw_only=True):
    """What the team had measured and decided when contact broke."""

    margin_db: float | None = None
    """The last margin that an end measured while the link carried; None if neither end could measure one."""
    margin_age_s: float | None = None
    """How long before the break that was."""
    robots: tuple[RobotAtBreak, ...] = ()
    """The robots at the link's ends, and then those nearest to the person."""
    advice: Advised | None = None
    """What the person's device showed, before it reacted to the break by itself."""
    advised_s: float | None = None
    """For how long it had told the person to do that."""
    cause: Cause = "unknown"
    """Why contact broke, by the peers' own records. ``CAUSE_LABELS`` has a few words for each cause."""
    evidence: str = ""
    """What shows the cause, in whole sentences. :func:`describe_diagnosis` begins with them."""
    remedy: str = ""
    """What the user could change. It is a rule of thumb, which the review has not tried."""


def diagnose(seen: BreakEvidence, failed: Sequence[str] = ()) -> BreakDiagnosis | None:
    """Explain a break; None if the recording has neither tasks nor measured links.

    Args:
        seen: the records around the break.
        failed: the ends of the link that a simulation knows to have been down, or whose radios were dead.
    """
    if not seen.trace.obeyed and not seen.trace.measured:
        return None
    found = find_cause(seen, failed)
    advice, advised_s = seen.advice or (None, None)
    margin_db, age_s = (None if found.cause.endswith("_silent") else seen.last_margin) or (None, None)
    return BreakDiagnosis(
        margin_db=margin_db,
        margin_age_s=age_s,
        robots=tuple(one for one in seen.robots if one.robot not in failed)[:MOST_ROBOTS],
        advice=advice,
        advised_s=advised_s,
        cause=found.cause,
        evidence=found.evidence,
        remedy=found.remedy,
    )


def describe_diagnosis(found: BreakDiagnosis, *, is_brief: bool = False, naming: Naming = PERSONS) -> list[str]:
    """Whole sentences. The brief form has only the first robot, and no advice."""
    sentences = [found.evidence] if found.evidence else []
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
    reason = "was relaying, though not by plan" if one.is_relay and one.reason.endswith(AS_SPARE) else one.reason
    return f"{one.robot} was {one.activity}{where}{left} (task from {describe_reason(one.source, reason)})."


def with_diagnosis(text: str, found: BreakDiagnosis | None, *, is_brief: bool = False, naming: Naming = PERSONS) -> str:
    """The words for a break, followed by its diagnosis if it has one."""
    return (
        text if found is None else " ".join((f"{text}.", *describe_diagnosis(found, is_brief=is_brief, naming=naming)))
    )
