"""Chooses posts for a few robots, so that they stay joined to a base station and cover as many spots as possible.

Each spot has a weight. This is a connected maximum coverage problem, which is NP-hard. The search moves one pair of
robots at a time to its best two posts. So it is exact for one or two robots, and finds a local optimum for more.
"""

from __future__ import annotations

from collections.abc import Sequence
from itertools import combinations, pairwise
from typing import Final, NamedTuple

import numpy as np
from scipy.sparse.csgraph import shortest_path

from planning.arrays import Bools, Floats, Ints
from planning.environment.connectivity import component_labels

ALL_PAIRS: Final = 6
"""Largest team for which all pairs of robots are tried. A larger team tries only neighbours in its chain."""


class CoverProblem(NamedTuple):
    """A coverage problem with k robots, p posts and n spots. Post 0 is the base station."""

    linked: Bools
    """(p, p), symmetric: which posts are linked."""
    is_apart: Bools
    """(p, p): which two posts are far enough apart that both can be taken."""
    misses: Sequence[Floats]
    """For each robot (p, n): the probability that it does not cover a spot from a post."""
    costs: Floats
    """(k, p): the cost of each post for each robot; inf if the robot cannot go there."""
    weights: Floats
    """(n,): the cost of each spot that no robot covers."""


def improve_cover(problem: CoverProblem, posts: Sequence[int]) -> list[int] | None:
    """Return connected posts after one round over pairs of robots; None if none are found. O(k p² n)."""
    chosen = [*posts]
    is_joined = False
    count = len(chosen)
    for robots in combinations(range(count), min(count, 2)) if count <= ALL_PAIRS else _pair_up(problem, posts):
        costs, rows = _choice_costs(problem, chosen, robots)
        if costs.size and costs.min() < np.inf:
            is_joined = True
            for robot, own, best in zip(robots, rows, np.unravel_index(costs.argmin(), costs.shape), strict=True):
                chosen[robot] = int(own[best])
    return chosen if is_joined else None


def price_cover(problem: CoverProblem, posts: Sequence[int]) -> float:
    """Return the cost of giving each robot its post, whether or not the posts are connected. O(k n)."""
    missed = np.prod([misses[post] for misses, post in zip(problem.misses, posts, strict=True)], axis=0)
    return float(missed @ problem.weights + problem.costs[range(len(posts)), posts].sum())


def _pair_up(problem: CoverProblem, posts: Sequence[int]) -> list[tuple[int, ...]]:
    hops = shortest_path(problem.linked[np.ix_([0, *posts], [0, *posts])], unweighted=True, indices=0)[1:]
    return [*pairwise(np.argsort(hops, kind="stable").tolist())]


def _choice_costs(problem: CoverProblem, posts: Sequence[int], robots: Sequence[int]) -> tuple[Floats, list[Ints]]:
    """Return the cost of each choice of posts for one or two robots, while the other robots stay.

    The second result lists the candidate posts along each axis of the costs.
    """
    linked = problem.linked
    weights = problem.weights
    taken = [0]
    for robot, post in enumerate(posts):
        if robot not in robots:
            weights = weights * problem.misses[robot][post]
            taken.append(post)

    labels = np.asarray(component_labels(np.ascontiguousarray(linked[np.ix_(taken, taken)])))
    touches = np.array([linked[taken][labels == label].any(axis=0) for label in np.unique(labels)])
    is_fit = problem.is_apart[taken[1:]].all(axis=0) & linked[touches.any(axis=0)].any(axis=0)

    rows = [np.flatnonzero(is_fit & (problem.costs[robot] < np.inf)) for robot in robots]
    misses = [problem.misses[robot][own] for robot, own in zip(robots, rows, strict=True)]
    costs = [problem.costs[robot, own] for robot, own in zip(robots, rows, strict=True)]
    if len(robots) == 1:
        return np.where(touches[:, rows[0]].all(axis=0), misses[0] @ weights + costs[0], np.inf), rows

    first = touches[:, rows[0], None]
    second = touches[:, None, rows[1]]
    pairs = np.ix_(*rows)
    is_joined = (first | second).all(axis=0) & (linked[pairs] | (first & second).any(axis=0))
    total = (misses[0] * weights) @ misses[1].T + costs[0][:, None] + costs[1]
    return np.where(is_joined & problem.is_apart[pairs], total, np.inf), rows
