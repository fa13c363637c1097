"""The leader's record of each robot: its task, its mode, and since when and why it is in that mode.

The modes and their transitions are listed in :mod:`agents.policies.robot_modes`. Planners read the mode. A task's
``source`` and ``reason`` are outputs for people, and only :func:`rebuild` reads them.
"""

from __future__ import annotations

from collections.abc import Iterable, Sequence

from msgspec import structs

from agents.policies.robot_modes import Mode, Transition
from protocol.messages import Point, RobotTask


class Assignment(RobotTask, frozen=True, kw_only=True):
    """A task together with the robot's mode. Only the leader has it: peers receive its :attr:`message`."""

    why: Transition
    """Why the robot is in its mode: the transition that the last plan has chosen for it."""
    since_s: float = 0.0
    """The mission time at which the robot entered its mode, as far as this leader knows."""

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
        robot: the robot's name.
        why: gives the mode, the source, and the beginning of the reason.
        goal: where the robot drives; metres, map frame.
        detail: the rest of the reason.
        escorts: the person whom the robot follows.
        behind: how many robots drive between this robot and that person.
        insists: whether the robot has to reach the goal even if links break.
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
    """Reconstruct the assignment from a published task, for a peer that has only the message, such as a new leader.

    The task's source and reason identify the mode. If several transitions match them, the last one is taken. A task
    with an unknown source, which a later version may send, counts as a task of the policy.
    """
    if isinstance(task, Assignment):
        return task

    of_source = [one for one in Transition if one.row.source == task.source] or [Transition.POLICY_PLANS]
    why = ([one for one in of_source if task.reason.startswith(one.row.reason)] or of_source)[-1]
    return Assignment(**structs.asdict(task), why=why, since_s=now_s)


def date_modes(planned: Iterable[Assignment], before: Sequence[Assignment], now_s: float) -> tuple[Assignment, ...]:
    """Set ``since_s`` in the assignments of a new plan: to ``now_s``, unless the robot keeps its mode."""
    since_s = {(one.robot, one.mode): one.since_s for one in before}
    return tuple(structs.replace(one, since_s=since_s.get((one.robot, one.mode), now_s)) for one in planned)


def describe_changes(planned: Iterable[Assignment], before: Sequence[Assignment], now_s: float) -> list[str]:
    """One sentence for each robot whose transition in the new plan differs from that in the previous plan."""
    earlier = {one.robot: one for one in before}
    sentences = []
    for assignment in planned:
        last = earlier.get(assignment.robot)
        if last is not None and last.why is assignment.why:
            continue

        has_changed = last is not None and last.mode is not assignment.mode
        after = f" after {now_s - last.since_s:.1f} s {last.mode.value}" if last and has_changed else ""
        sentences.append(f"{assignment.robot} is {assignment.mode.value}{after}: {assignment.why.row.condition}")
    return sentences
