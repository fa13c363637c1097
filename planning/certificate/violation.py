"""A violation found by the certificate, and its description in words."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from typing import Literal

ViolationKind = Literal["wall", "collision", "speed", "connection", "progress"]


@dataclass(frozen=True, slots=True)
class Violation:
    """One rule that is broken during one interval of time."""

    time_s: float
    """The time at which the violation begins, if no member is late."""
    until_s: float
    """The time at which the violation ends; inf if it lasts."""
    kind: ViolationKind
    members: tuple[str, ...]
    """The members concerned: one for walls and speed, else two; for a split team, one from either side."""
    text: str
    """One sentence that describes the violation."""
    stage: int | None = None
    """The first of the two stages in which it can happen, counted from 0; None if it does not depend on stages."""


def name_parts(members: Sequence[str], parts: Sequence[int], lost: Sequence[tuple[int, int]]) -> tuple[str, str]:
    """Words for a split network: a clause on the lost links, empty if there are none, and the list of components.

    Args:
        members: all names.
        parts: component of each member, numbered from 0.
        lost: pairs of rows whose link was lost.
    """
    joined = [
        " + ".join(name for name, label in zip(members, parts, strict=True) if label == part)
        for part in range(max(parts) + 1)
    ]
    return ", ".join(f"{members[i]} and {members[j]}" for i, j in lost), " | ".join(joined)


def name_lack(reach_m: float) -> str:
    """Return the words that say that two members are not linked, as the predicate of a sentence."""
    return "do not see each other" + (f" within {reach_m:.4g} m" if reach_m < float("inf") else "")
