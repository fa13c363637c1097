"""The leader's record of each robot: its task, and since when it is in that task's mode.

The modes are listed in :mod:`agents.policies.robot_modes`. Planners read the mode. A task's ``source`` and ``reason``
are outputs for people.
"""

from __future__ import annotations

from collections.abc import Iterable, Sequence

from msgspec import structs

from agents.policies.robot_modes import Mode
from protocol.messages import Point, RobotTask


class Assignment(RobotTask, frozen=True, kw_only=True):
    """A task together with the time for which its mode has lasted. Peers receive only its :attr:`message`."""

    mode: Mode = Mode.DEPLOYED
    """What the robot is doing."""
    since_s: float = 0.0
    """The mission time at which the robot entered its mode, as far as this leader knows."""

    @property
    def message(self) -> RobotTask:
        """The task as it is published."""
        fields = {field: getattr(self, field) for field in RobotTask.__struct_fields__}
        return RobotTask(**fields | {"mode": self.mode.value})


def assign(
    robot: str,
    mode: Mode,
    goal: Point,
    detail: str = "",
    *,
    escorts: str | None = None,
    behind: int = 0,
    insists: bool = False,
) -> Assignment:
    """The assignment of a robot in a mode.

    Args:
        robot: the robot's name.
        mode: gives the source, and the beginning of the reason.
        goal: where the robot drives; metres, map frame.
        detail: the rest of the reason.
        escorts: the person whom the robot follows.
        behind: how many robots drive between this robot and that person.
        insists: whether the robot has to reach the goal even if links break.
    """
    return Assignment(
        robot=robot,
        goal=goal,
        escorts=escorts,
        behind=behind,
        insists=insists,
        mode=mode,
        source=mode.source,
        reason=" ".join(filter(None, (mode.reason, detail))),
    )


def rebuild(task: RobotTask, now_s: float) -> Assignment:
    """The assignment of a published task, for a peer that has only the message, such as a new leader.

    A task with an unknown mode, which a later version may send, counts as a task of the policy.
    """
    if isinstance(task, Assignment):
        return task

    mode = next((one for one in Mode if one == task.mode), Mode.DEPLOYED)
    return Assignment(**structs.asdict(task) | {"mode": mode}, since_s=now_s)


def date_modes(planned: Iterable[Assignment], before: Sequence[Assignment], now_s: float) -> tuple[Assignment, ...]:
    """Set ``since_s`` in the assignments of a new plan: to ``now_s``, unless the robot keeps its mode."""
    since_s = {(one.robot, one.mode): one.since_s for one in before}
    return tuple(structs.replace(one, since_s=since_s.get((one.robot, one.mode), now_s)) for one in planned)


def describe_changes(planned: Iterable[Assignment], before: Sequence[Assignment], now_s: float) -> list[str]:
    """One sentence for each robot whose mode in the new plan differs from that in the previous plan."""
    earlier = {one.robot: one for one in before}
    sentences = []
    for task in planned:
        last = earlier.get(task.robot)
        if last is None or last.mode is not task.mode:
            after = "" if last is None else f" after {now_s - last.since_s:.1f} s {_spell(last.mode)}"
            sentences.append(f"{task.robot} is {_spell(task.mode)}{after}: {task.mode.condition}")
    return sentences


def _spell(mode: Mode) -> str:
    return mode.replace("_", " ")
