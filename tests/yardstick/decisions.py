"""How well a team decides: whether its robots' goals waver, and whether it gives up goals that it could cover."""

from __future__ import annotations

import math
from collections import defaultdict
from collections.abc import Callable, Iterable, Sequence

import numpy as np

from agents.core.records import Obeyed
from planning.environment import Environment
from protocol.messages import Point

JUMP_M = 10.0
JUMP_S = 10.0

COVERS_DB = 12.0
"""A chain covers a goal if each of its links has this margin."""

SPACING_M = 1.5
"""Between the positions that are tried for relays."""


def count_goal_jumps(obeyed: Iterable[tuple[float, str, Obeyed]]) -> int:
    """How often a robot's goal jumped by over `JUMP_M`, and within `JUMP_S` jumped as far towards where it had been.

    An escort has no goal, and neither has a robot that waits on the leash.
    """
    goals = {}
    jumps = defaultdict(list)
    count = 0
    for time_s, robot, record in obeyed:
        if (task := record.task) is None or task.escorts or task.source == "leash":
            continue
        before = goals.get(robot, task.goal)
        goals[robot] = task.goal
        if (far_m := math.dist(before, task.goal)) > JUMP_M:
            count += any(time_s - at_s <= JUMP_S and math.dist(left, task.goal) < far_m for at_s, left in jumps[robot])
            jumps[robot].append((time_s, before))
    return count


def count_coverable(margins_db: Callable, driven: Environment, base: Point, goals: Sequence[Point], robots: int) -> int:
    """How many of some goals a chain of ``robots`` robots covers. Contact on the path to a goal is not checked.

    ``margins_db`` gives the margins (n,) between pairs of positions, and ``driven`` is where a robot's centre can be.
    """
    left, bottom, right, top = driven.bounds
    grid = np.mgrid[left:right:SPACING_M, bottom:top:SPACING_M].reshape(2, -1).T + 0.1
    places = np.vstack([*goals, grid[driven.contains(grid)]])
    is_covered = np.zeros(len(places), dtype=bool)
    relays = [base]
    for _ in range(robots + 1):
        was_covered = is_covered.copy()
        for relay in relays:
            if is_covered[: len(goals)].all():
                return len(goals)
            others = places[~is_covered]
            is_covered[~is_covered] = margins_db(np.tile(relay, (len(others), 1)), others) >= COVERS_DB
        relays = places[len(goals) :][(is_covered & ~was_covered)[len(goals) :]]
    return int(is_covered[: len(goals)].sum())
