"""The words for a gap in the chain: for the log, the operator and the person."""

from __future__ import annotations

from typing import Final

from protocol.messages import Gap

CLOSING: Final = "Wait here. A robot"
"""How the advice begins while a gap is being closed."""


def advise_at_gap(gap: Gap) -> str:
    """What a person is told whom a gap has cut off."""
    if gap.closes_in_s is None:
        return "Go back. The robots are too few to close the gap from here."
    closes = "should be closing" if gap.is_assumed else "is closing"
    return f"{CLOSING} {closes} the gap, about {max(round(gap.closes_in_s), 1)} s."


def name_gap(gap: Gap) -> str:
    """What a gap is about, without the figures that change while it is closed."""
    cause = f"{gap.silent[0].robot} is silent" if gap.silent else "the team has split"
    if gap.closers:
        return f"{cause}: {gap.closers[0]} {'should close' if gap.is_assumed else 'closes'} the gap"
    return cause
