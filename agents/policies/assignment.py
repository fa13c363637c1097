"""A robot's state as its leader keeps it: its task, with its mode, since when, and why.

Planners read the mode. A task's ``source`` and ``reason`` are outputs for people, and only :func:`rebuild` reads them.
"""

from __future__ import annotations

from collections.abc import Iterable, Sequence

from msgspec import structs

from agents.policies.robot_modes import Mode, Transition
from protocol.messages import Point, RobotTask


class Assignment(RobotTask, frozen=True, kw_only=True):
    """A task with the state behind it. It never leaves the leader: peers get its :attr:`message`."""

    why: Transition
    """The transition that the last plan has taken."""
    since_s: float = 0.0
    """The mission time at which the robot came into its mode, as far as this leader knows."""

    @property
    def mode(self) -> Mode:
        """What the robot is doing."""
        return self.why.row.mode

    @property
    def message(self) -> RobotTask:
        """The task as it is published."""
        return RobotTask(**{field: getattr(self, field) for field in RobotTask.__struct_fields__})


def assign(
    robot: str,
    why: Transition,
    goal: Point,
    detail: str = "",
    *,
    escorts: str | None = None,
    behind: int = 0,
    insists: bool = False,
) -> Assignment:
    """The assignment of a robot that takes a transition.

    Args:
        robot: its name.
        why: gives the mode, the source, and the beginning of the reason.
        goal: metres, map frame.
        detail: the rest of the reason.
        escorts: the person whom the robot follows.
        behind: how many robots drive between it and that person.
        insists: whether it is to reach the goal even if links break.
    """
    reason = " ".join(filter(None, (why.row.reason, detail)))
    return Assignment(
        robot=robot,
        goal=goal,
        escorts=escorts,
        behind=behind,
        insists=insists,
        source=why.row.source,
        reason=reason,
        why=why,
    )


def rebuild(task: RobotTask, now_s: float) -> Assignment:
    """The state behind a task, for a peer that has only the message, such as a new leader.

    The message tells the mode. Where several transitions lead to it, the last is taken. A task of an unknown source,
    as a later version may send, counts as the policy's.
    """
    if isinstance(task, Assignment):
        return task
    of_source = [one for one in Transition if one.row.source == task.source] or [Transition.POLICY_PLANS]
    why = ([one for one in of_source if task.reason.startswith(one.row.reason)] or of_source)[-1]
    return Assignment(**structs.asdict(task), why=why, since_s=now_s)


def date_modes(planned: Iterable[Assignment], before: Sequence[Assignment], now_s: float) -> tuple[Assignment, ...]:
    """The assignments of a new plan, in which a robot that keeps its mode keeps the time at which that began."""
    since_s = {(one.robot, one.mode): one.since_s for one in before}
    return tuple(structs.replace(one, since_s=since_s.get((one.robot, one.mode), now_s)) for one in planned)


def describe_changes(planned: Iterable[Assignment], before: Sequence[Assignment], now_s: float) -> list[str]:
    """A sentence for each robot that a new plan has taken through another transition than the plan before."""
    earlier = {one.robot: one for one in before}
    sentences = []
    for one in planned:
        last = earlier.get(one.robot)
        if last is not None and last.why is one.why:
            continue
        has_changed = last is not None and last.mode is not one.mode
        after = f" after {now_s - last.since_s:.1f} s {last.mode.value}" if last and has_changed else ""
        sentences.append(f"{one.robot} is {one.mode.value}{after}: {one.why.row.condition}")
    return sentences
