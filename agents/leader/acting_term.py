"""The term of an acting leader, which plans for a partition of the team without an elected leader.

An acting leader (:mod:`agents.belief.team.direction`) plans as an elected leader does. But it decides on no tree of
links, and tells no robot to drop a router, because the whole team has to agree on those decisions.
"""

from __future__ import annotations

from agents.core.role import Publish
from agents.leader.steered_term import SteeredTerm
from agents.leader.term import REPEAT_S
from protocol.messages import Plan


class ActingTerm(SteeredTerm):
    """The term of an acting leader. It takes the arguments of :class:`~agents.leader.steered_term.SteeredTerm`."""

    def _mind_tree(self, now_s: float) -> None:
        pass

    def _adopt(self, plan: Plan, planning_s: float, now_s: float) -> None:  # noqa: ARG002 - only decisions are recorded
        self._plan = plan
        self._give_order(now_s)

    def _give_order(self, now_s: float) -> None:
        self._order_at_s = now_s + REPEAT_S
        self._effects.append(Publish(self._direction.give(self._tasks_to_give(now_s), self._gap, now_s)))
