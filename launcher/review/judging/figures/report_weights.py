"""Measures how much of a mission the weights and terms of the default policy could decide."""

from __future__ import annotations

from bisect import bisect_right
from collections.abc import Mapping, Sequence
from statistics import fmean
from typing import Final

import msgspec

from launcher.review.trace.mission_trace import MissionTrace
from launcher.review.trace.robot_waits import list_periods

WEIGHED_SOURCES: Final = ("policy", "posts")
"""The sources of the tasks whose goals are chosen by cost terms."""

LEAST_NAMED_SHARE: Final = 0.005
"""A verdict names another source of tasks only if it has at least this share."""


class WeightFigures(msgspec.Struct, frozen=True, kw_only=True):
    """The options of the default policy, and their reach."""

    given: dict[str, float]
    """The name of each term in the options → its weight."""
    unused: tuple[str, ...]
    """The given terms that applied in no plan."""
    share: float | None
    """Share, from 0 to 1, of the time in which robots had a task, during which a given term had taken part in choosing
    the robot's goal. None if no robot had a task, as when they drive in stages."""


def measure_weights(trace: MissionTrace) -> WeightFigures | None:
    """Return the figures of a mission's weights and terms; None if it has none."""
    if not trace.weights:
        return None

    applied: set[str] = set()
    plans: dict[str, list[tuple[float, bool]]] = {robot: [] for robot in trace.steered}
    for time_s, planned in trace.planned:
        applied.update(*planned.costs.values())
        for robot, of_robot in plans.items():
            of_robot.append((time_s, not trace.weights.keys().isdisjoint(planned.costs.get(robot, ()))))

    tasked_s = 0.0
    weighed_s = 0.0
    for robot, of_robot in plans.items():
        for period in list_periods(trace, robot):
            lasted_s = period.until_s - period.from_s
            latest = bisect_right(of_robot, period.from_s, key=lambda plan: plan[0]) - 1
            if period.driving.source:
                tasked_s += lasted_s
            if period.driving.source in WEIGHED_SOURCES and latest >= 0 and of_robot[latest][1]:
                weighed_s += lasted_s

    return WeightFigures(
        given=dict(trace.weights),
        unused=tuple(name for name in trace.weights if name not in applied),
        share=weighed_s / tasked_s if tasked_s else None,
    )


def describe_weights(missions: Sequence[WeightFigures], task_sources: Sequence[Mapping[str, float]]) -> str:
    """Say on which share of the tasks the weights acted, and who gave the other tasks, as a mean over some missions."""
    given = missions[0].given
    unused = [name for name in given if all(name in figures.unused for figures in missions)]
    used = ", ".join(f"{name}={weight:g}" for name, weight in given.items() if name not in unused)
    shares = [figures.share for figures in missions if figures.share is not None]

    clauses = []
    if used:
        clauses.append(f"{used} acted on {100.0 * fmean(shares):.0f} % of the tasks" if shares else used)
    if unused:
        clauses.append(f"no plan used {' or '.join(unused)}")

    others = {source for sources in task_sources for source in sources} - {*WEIGHED_SOURCES}
    means = sorted((fmean(sources.get(source, 0.0) for sources in task_sources), source) for source in others)
    if named := [f"{source} {100.0 * share:.0f} %" for share, source in means[::-1] if share >= LEAST_NAMED_SHARE]:
        clauses.append(f"no term decides the tasks of {', '.join(named)}")
    return "; ".join(clauses)
