"""Explains a break of contact: its cause, the link's measured margin, the robots' tasks, the advice, and a remedy.

The diagnosis uses only the peers' own records, so it also works for a real run.
"""

from __future__ import annotations

from collections.abc import Sequence
from typing import Final

import msgspec

from agents.core.records import Advised
from launcher.review.judging.breaks.break_causes import Cause
from launcher.review.judging.breaks.break_evidence import BreakEvidence, RobotAtBreak
from launcher.review.judging.breaks.break_rules import find_cause
from launcher.review.trace.robot_waits import RobotWait

MOST_ROBOTS: Final = 3


class BreakDiagnosis(msgspec.Struct, frozen=True, kw_only=True):
    """What the team had measured and decided when contact broke."""

    margin_db: float | None = None
    """The last margin that either end measured while the link worked; None if neither end could measure one."""
    margin_age_s: float | None = None
    """Age of ``margin_db`` at the break."""
    robots: tuple[RobotAtBreak, ...] = ()
    """The robots at the link's ends, followed by the robots nearest to the person."""
    advice: Advised | None = None
    """The advice that the person's device showed before the device reacted to the break by itself."""
    advised_s: float | None = None
    """Time for which the device had shown ``advice``."""
    cause: Cause = "unknown"
    """The cause of the break according to the peers' own records. ``CAUSE_CLAUSES`` has a clause for each cause."""
    who: str = ""
    """The peer that fell silent, was stuck, was called away or came too late; empty for the other causes."""
    evidence: str = ""
    """The evidence for the cause, in whole sentences."""
    remedy: str = ""
    """A change that the user could make. The change is a rule of thumb, and the review has not tested it."""
    blind_wait: RobotWait | None = None
    """The longest wait during the break of a robot without a scanner for the person, to whom it had no range."""


def diagnose(seen: BreakEvidence, failed: Sequence[str] = ()) -> BreakDiagnosis | None:
    """Explain a break; None if the recording has neither tasks nor measured links.

    Args:
        seen: the records around the break.
        failed: those ends of the link that were down or had a dead radio, as far as a simulation knows.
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
        who=found.who,
        evidence=found.evidence,
        remedy=found.remedy,
        blind_wait=seen.find_blind_wait(),
    )
