"""Records when this voter acts as a leader, and what it plans for a gap while it leads or acts."""

from __future__ import annotations

import math
from collections.abc import Iterable

from agents.belief.team.direction import Direction
from agents.core.records import Directed
from agents.core.role import Effect, Event, Record


class DirectionLog:
    """Records when this voter begins or ceases to act, and each new plan for a gap. New numbers alone are not recorded.

    This component needs no wake-ups of its own, because a peer is woken often for its body anyway.

    Args:
        direction: holds the tasks that this voter gives.
    """

    hears = frozenset[str]()
    next_s = math.inf

    def __init__(self, direction: Direction) -> None:
        self._direction = direction
        self._recorded: object = (False, None)

    def handle(self, event: Event, now_s: float) -> Iterable[Effect]:  # noqa: ARG002 - any event may change the state
        """Record the state if it has changed."""
        direction = self._direction
        last = self._direction.last
        gap = None if last is None or last.gap is None or last.term != direction.term else last.gap
        news = direction.acts, gap and (gap.silent, gap.closers, gap.is_assumed, gap.closes_in_s is None, gap.agents)
        if news == self._recorded:
            return ()
        self._recorded = news
        posts = {}
        if last is not None and gap is not None:
            posts = {task.robot: task.goal for task in last.tasks if task.robot in gap.closers}
        return (Record(Directed(acts=direction.acts, gap=gap, posts=posts)),)
