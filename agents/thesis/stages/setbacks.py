"""Exponential backoff for trees. A tree that was given up *rests*: it is not proposed for a time that grows.

A peer that refuses a tree usually refuses it again a moment later. But the planner does not know the reason, and wants
the same tree again. Without the rest, the leader would do nothing but propose that tree.
"""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import dataclass
from typing import Final

from agents.core.periodic import EARLY_S
from protocol.messages import NamedEdge
from protocol.tree.topologies import links_of

REST_S: Final = 0.1
"""Rest after the first time that a tree is given up. It doubles each further time."""

LONGEST_S: Final = 2.0
"""Longest rest of a tree. The rest is limited because the reason for the refusal may have gone."""

FORGOTTEN_S: Final = 10.0
"""If a tree is not given up again for this time after its rest, its next rest is the shortest again."""


@dataclass(slots=True)
class _Setback:
    times: int
    until_s: float
    over: bool = False
    """Whether the end of the rest has been reported."""

    def ends(self, now_s: float) -> bool:
        return now_s >= self.until_s - EARLY_S


class Setbacks:
    """Keeps the leader from proposing a tree again soon after it has failed.

    Two trees are the same if they have the same links, in any order and direction.
    """

    def __init__(self) -> None:
        self._setbacks: dict[frozenset[frozenset[str]], _Setback] = {}

    @property
    def next_s(self) -> float:
        """The time at which the next rest ends."""
        if not self._setbacks:
            return float("inf")
        return min((setback.until_s for setback in self._setbacks.values() if not setback.over), default=float("inf"))

    def note(self, edges: Collection[NamedEdge], now_s: float) -> None:
        """Begin the rest of a tree that has just been given up."""
        self._setbacks = {
            tree: setback for tree, setback in self._setbacks.items() if now_s < setback.until_s + FORGOTTEN_S
        }
        tree = links_of(edges)
        times = self._setbacks[tree].times + 1 if tree in self._setbacks else 1
        self._setbacks[tree] = _Setback(times, now_s + min(REST_S * 2.0 ** min(times - 1, 16), LONGEST_S))

    def may_try(self, edges: Collection[NamedEdge], now_s: float) -> bool:
        """Whether a tree may be proposed now, because it is not resting."""
        setback = self._setbacks.get(links_of(edges))
        return setback is None or setback.ends(now_s)

    def due(self, now_s: float) -> bool:
        """Whether a rest has ended since the last call."""
        over = [setback for setback in self._setbacks.values() if not setback.over and setback.ends(now_s)]
        for setback in over:
            setback.over = True
        return bool(over)

    def forget(self, edges: Collection[NamedEdge] | None = None) -> None:
        """Forget the setbacks of a tree that is in force now, or of all trees when the team has changed."""
        if edges is None:
            self._setbacks.clear()
        else:
            self._setbacks.pop(links_of(edges), None)
