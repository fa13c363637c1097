"""The term of a voter that acts as the leader of its part (:mod:`agents.team.direction`).

It plans as a leader does. But it decides on no tree and drops no nodes, since those have to be unique in the team.
"""

from __future__ import annotations

from agents.leading.steered_term import SteeredTerm
from agents.leading.term_of_office import REPEAT_S
from agents.role import Publish
from protocol.messages import Plan


class ActingTerm(SteeredTerm):
    """Takes the arguments of its base."""

    def _mind_tree(self, now_s: float) -> None:
        pass

    def _adopt(self, plan: Plan, planning_s: float, now_s: float) -> None:  # noqa: ARG002 - only decisions are recorded
        self._plan = plan
        self._give_order(now_s)

    def _give_order(self, now_s: float) -> None:
        self._order_at_s = now_s + REPEAT_S
        self._effects.append(Publish(self._direction.give(self._tasks_to_give(now_s), self._gap, now_s)))
