"""The progress of all robots in a plan, and the members that one robot has to wait for.

The rule (:mod:`planning.motion_plan`): no robot begins stage n + 2 before all have finished stage n. Each robot keeps
the rule by itself, from the progress that the others report. A lost message only makes robots wait.

There are two exceptions, so that no robot waits in vain:

- A member that does not move in a stage counts as having finished the stage, because it already is at the stage's end.
- A robot may leave others behind if it surely keeps clear of them, and if the network stays connected meanwhile
  (:mod:`planning.certificate.precedence`).
"""

from __future__ import annotations

from collections.abc import Callable
from typing import TypeAlias

from msgspec import structs

from planning.certificate import Precedence
from protocol.messages import MemberWay, OrderedMotion, Progress

Precedences: TypeAlias = Callable[[OrderedMotion], Precedence]
"""Returns which members wait for which others in a certified motion (:mod:`agents.thesis.stages.certificate_judge`)."""


class TeamProgress:
    """One robot's knowledge of the others' progress. Within a plan, that knowledge only grows.

    Args:
        name: this robot's name.
        precedences: says when the robot may leave others behind. If None, the robot waits for all others.
    """

    def __init__(self, name: str, precedences: Precedences | None = None) -> None:
        self._name = name
        self._precedences = precedences
        self._precedence: Precedence | None = None
        """The precedence of the present motion. It is computed only when this robot may have to wait, and is None until
        then."""
        self._motion: OrderedMotion | None = None
        self._plan = (-1, -1)
        """Epoch and number of the present plan."""
        self._ways: dict[str, MemberWay] = {}
        self._first = 0
        """Number of the first stage that the motion contains."""
        self._all_finished = 0
        """Number of stages that all have finished, according to the leader."""
        self._heard: dict[str, Progress] = {}
        """The last reported progress of each other robot, in any plan."""
        self._finished: dict[str, int] = {}
        """Number of stages of this plan that each robot has finished. The number stays valid when that robot leaves the
        plan."""
        self._may_begin: dict[int, bool] = {}
        """Cached answers since the last news. A robot asks many times a second, and for several stages ahead."""

    def begin(self, plan: tuple[int, int]) -> None:
        """Begin a plan, given as epoch and number. :meth:`follow` comes next."""
        self._plan = plan
        self._all_finished = 0
        self._finished.clear()

    def follow(self, motion: OrderedMotion) -> None:
        """Take over a revision of the plan."""
        self._ways = {way.member: way for way in motion.ways}
        self._first = motion.first_stage
        self._may_begin.clear()
        self._motion = motion
        self._precedence = None
        for member, progress in self._heard.items():
            self._note(member, progress)

    def learn(self, finished: int) -> None:
        """Note the number of stages that all have finished, according to the leader."""
        if finished > self._all_finished:
            self._all_finished = finished
            self._may_begin.clear()

    def hear(self, member: str, progress: Progress) -> bool:
        """Note another robot's progress. Returns whether it is news."""
        known = self._heard.get(member)
        news = known is None or (progress != known and _order(progress) > _order(known))  # most reports are repetitions
        if news:
            self._heard[member] = progress
            self._note(member, progress)
        return news

    def _note(self, member: str, progress: Progress) -> None:
        if (progress.epoch, progress.plan) == self._plan:
            self._finished[member] = progress.finished
            self._may_begin.clear()

    def finished(self) -> dict[str, int]:
        """Member → number of stages of the present plan that it has certainly finished."""
        return {name: max(self._all_finished, self._finished.get(name, 0)) for name in self._ways}

    def waits_for(self, stage: int) -> tuple[str, ...]:
        """Return the members that must advance before this robot begins a stage.

        Complexity: O(k) for k members, if no member is far behind.
        """
        return tuple(name for name in self._ways if self._keeps_back(name, stage))

    def may_begin(self, stage: int) -> bool:
        """Whether this robot can begin a stage without waiting for another member."""
        known = self._may_begin.get(stage)
        if known is None:
            known = True
            for name in self._ways:
                if self._keeps_back(name, stage):
                    known = False
                    break
            self._may_begin[stage] = known
        return known

    def _keeps_back(self, name: str, stage: int) -> bool:
        way = self._ways[name]
        first = self._first
        if name == self._name or not way.scheduled:
            return False
        finished = max(self._all_finished, self._finished.get(name, 0))
        if finished > stage - 2:  # as nearly always
            return False

        moves = (n - first for n in range(finished, stage - 1) if way.stages[n - first] < way.stages[n - first + 1])
        since = next(moves, None)
        if since is None or self._precedences is None or self._motion is None:
            return since is not None

        if self._precedence is None:
            self._precedence = self._precedences(structs.replace(self._motion, released=first - 1))
        begins = stage - first
        if not self._precedence.keeps_clear(self._name, begins, name, since, begins - 2):
            return True
        # Each member may also be in the previous stage, because retreating robots are spread over two stages.
        known = self.finished() | {self._name: stage}
        firsts = {member: max(min(own - first, begins - 1), 0) for member, own in known.items()}
        return not self._precedence.stays_joined(firsts, begins)


def _order(progress: Progress) -> tuple[int, int, int]:
    return progress.epoch, progress.plan, progress.finished
