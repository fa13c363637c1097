"""The words for a gap in the chain: for the log, the operator and the person."""

from __future__ import annotations

from typing import Final

from agents.wording import list_robots
from protocol.messages import Gap

CLOSING: Final = "Wait here. A robot"
"""How the advice begins while a gap is being closed."""

TOO_FEW: Final = "Go back. The robots are too few to close the gap from here."


def advise_at_gap(gap: Gap) -> str:
    """What a person is told whom a gap has cut off."""
    if gap.closes_in_s is None:
        return TOO_FEW
    if not gap.closers:
        return "Wait here. The robots are listening for the base station."
    if gap.is_assumed:  # nobody on this side knows that it is on its way
        return f"{CLOSING} may be closing the gap from the other side."
    return f"{CLOSING} is closing the gap, about {max(round(gap.closes_in_s), 1)} s."


def name_gap(gap: Gap) -> str:
    """What a gap is about, without the figures that change while it is closed."""
    cause = f"{gap.silent[0].robot} is silent" if gap.silent else "the team has split"
    if gap.closers:
        return f"{cause}: {gap.closers[0]} {'should close' if gap.is_assumed else 'closes'} the gap"
    return cause


def describe_closing(gap: Gap) -> str:
    """Who closes a gap, and when; empty if nobody has to drive. The console's ``gap.js`` has the same words."""
    if gap.closes_in_s is None:
        return "the robots seem too few to close the gap" if gap.agents else ""
    if not gap.closers:
        return ""
    who = list_robots(gap.closers)
    left_s = int(gap.closes_in_s + 0.5)
    if gap.is_assumed:
        return f"{who} should be closing the gap from the other side" + f", in about {left_s} s" * (left_s > 0)
    return f"{who} close{'s' * (len(gap.closers) == 1)} the gap in about {max(left_s, 1)} s"


def describe_gap(gap: Gap) -> str:
    """What an operator is told of a gap: the robot that fell silent last, and who closes the gap. It may be empty."""
    return "; ".join(filter(None, (f"{gap.silent[0].robot} is silent" if gap.silent else "", describe_closing(gap))))
