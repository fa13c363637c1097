"""Robots that share lookouts: brute force over all ways to share, and a walk on which one is always in time."""

from __future__ import annotations

from collections.abc import Iterator

import numpy as np
import pytest

from planning.arrays import Floats
from planning.lookouts.sharing import Shifts, assign_robots


def spread(count: int, rng: np.random.Generator) -> Floats:
    """Distances between random places: (count, count)."""
    places = rng.uniform(0.0, 10.0, (count, 2))
    return np.hypot(*(places[:, None] - places).transpose(2, 0, 1))


def ways_to_share(count: int) -> Iterator[list[set[int]]]:
    """All partitions of ``count`` lookouts."""
    if count == 0:
        yield []
        return
    for groups in ways_to_share(count - 1):
        for index, group in enumerate(groups):
            yield [*groups[:index], group | {count - 1}, *groups[index + 1 :]]
        yield [*groups, {count - 1}]


@pytest.mark.parametrize("seed", range(8))
def test_no_other_way_to_share_takes_fewer_robots(seed: int) -> None:
    rng = np.random.default_rng(seed)
    shifts = Shifts(spread(6, rng), rng.uniform(1.0, 2.5) * spread(6, rng))
    robots = assign_robots(shifts)
    number = int(robots.max()) + 1
    assert all(shifts.suit(frozenset(np.flatnonzero(robots == robot).tolist())) for robot in range(number))
    sizes = [len(groups) for groups in ways_to_share(6) if all(shifts.suit(frozenset(group)) for group in groups)]
    assert number == min(sizes)


def test_a_robot_is_at_each_lookout_before_the_agent() -> None:
    """Both run about on lines. The robot knows where the agent is, and not where it goes."""
    lookouts = np.array([0.0, 3.5, 9.0])
    needed_at = np.array([0.0, 6.0, 12.0])
    ratio = 1.0
    step = 0.1
    apart = np.abs(needed_at[:, None] - needed_at)
    distances = np.abs(lookouts[:, None] - lookouts)
    assert Shifts(distances, ratio * apart).suit(frozenset({0, 1, 2}))
    assert not Shifts(distances, 0.9 * ratio * apart).suit(frozenset({1, 2}))
    rng = np.random.default_rng(1)
    agent = 0.0
    robot = 0.0
    goal = 12.0
    for _ in range(2000):
        if agent == goal:
            goal = float(rng.choice(needed_at))
        agent += float(np.clip(goal - agent, -step, step))
        slack = ratio * np.abs(agent - needed_at)
        nearest = (lookouts - slack).max()
        farthest = (lookouts + slack).min()
        assert nearest <= farthest + 1e-9
        to = float(np.clip(robot, nearest, farthest))
        assert abs(to - robot) <= ratio * step + 1e-9
        robot = to
        assert np.all(np.abs(lookouts - robot)[needed_at == agent] < 1e-9)
