"""The words for a gap in the chain: for the log, the operator and the person."""

from __future__ import annotations

from typing import Final

from agents.core.wording import list_robots
from protocol.messages import Gap

CLOSING: Final = "Wait here. A robot"
"""The beginning of the advice while a gap is being closed."""

TOO_FEW: Final = "Go back. The robots are too few to close the gap from here."


def advise_at_gap(gap: Gap) -> str:
    """Return the advice for a person whom a gap has cut off."""
    if gap.closes_in_s is None:
        return TOO_FEW
    if not gap.closers:
        return "Wait here. The robots are listening for the base station."
    if gap.is_assumed:  # no peer on this side knows whether the closing robot is on its way
        return f"{CLOSING} may be closing the gap from the other side."
    return f"{CLOSING} is closing the gap, about {max(round(gap.closes_in_s), 1)} s."


def name_gap(gap: Gap) -> str:
    """Return a short description of a gap, without the figures that change while it is being closed."""
    cause = f"{gap.silent[0].robot} is silent" if gap.silent else "the team has split"
    if gap.closers:
        return f"{cause}: {gap.closers[0]} {'should close' if gap.is_assumed else 'closes'} the gap"
    return cause


def describe_closing(gap: Gap) -> str:
    """Return a text that says which robots close a gap, and when. It is empty if no robot has to drive.

    The console's ``gap.js`` has the same words.
    """
    if gap.closes_in_s is None:
        return "the robots seem too few to close the gap" if gap.agents else ""
    if not gap.closers:
        return ""

    closers = list_robots(gap.closers)
    left_s = int(gap.closes_in_s + 0.5)
    if gap.is_assumed:
        when = f", in about {left_s} s" if left_s > 0 else ""
        return f"{closers} should be closing the gap from the other side{when}"
    verb = "closes" if len(gap.closers) == 1 else "close"
    return f"{closers} {verb} the gap in about {max(left_s, 1)} s"


def describe_gap(gap: Gap) -> str:
    """Return the operator's text on a gap: the robot that fell silent last, and the closers. It may be empty."""
    return "; ".join(filter(None, (f"{gap.silent[0].robot} is silent" if gap.silent else "", describe_closing(gap))))
