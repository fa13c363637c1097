"""Kernels on n goals of a walker, each with its probability, and on the lengths of the shortest paths between them."""

from __future__ import annotations

import numpy as np

from planning.arrays import Floats, Ints
from planning.kernel import kernel


@kernel
def choose_goals(first: int, number: int, chances: Floats, matters: Floats, between_m: Floats) -> tuple[Ints, Floats]:
    """Choose goals that matter and are far from each other. O(n) for each.

    Each further goal is the one with the greatest product of ``matters`` and the squared length to the nearest chosen
    goal.

    Args:
        first: the row of the first goal.
        number: how many goals to choose.
        chances: (n,): the probability of each goal.
        matters: (n,): how much each goal matters.
        between_m: (n, n): the lengths between the goals.

    Returns:
        The rows (number,) of the chosen goals, and for each the probability of all goals that are nearest to it.
    """
    chosen = np.empty(number, np.int64)
    shares = np.empty(number)
    gaps_m = np.empty(len(chances))
    nearest = np.empty(len(chances), np.int64)

    best = first
    for turn in range(number):
        chosen[turn] = best
        shares[turn] = 0.0
        greatest = -1.0
        for goal in range(len(chances)):
            if turn == 0 or between_m[chosen[turn], goal] < gaps_m[goal]:
                gaps_m[goal] = between_m[chosen[turn], goal]
                nearest[goal] = turn
            score = matters[goal] * (gaps_m[goal] * gaps_m[goal])
            if score > greatest:
                best = goal
                greatest = score

    for goal in range(len(chances)):
        shares[nearest[goal]] += chances[goal]
    return chosen, shares


@kernel
def sum_passing(chances: Floats, away_m: Floats, between_m: Floats, aside_m: float) -> Floats:
    """For each goal, the probability (n,) that the walker passes it on the way to any goal. O(n²).

    Args:
        chances: (n,): the probability of each goal.
        away_m: (n,): the lengths from the walker to the goals.
        between_m: (n, n): the lengths between the goals; symmetric.
        aside_m: a place is passed if it makes the path at most this much longer.
    """
    passing = np.empty(len(chances))
    for place in range(len(chances)):
        passing[place] = 0.0

    for goal in range(len(chances)):
        chance = chances[goal]
        most_m = away_m[goal] + aside_m
        for place in range(len(chances)):
            passing[place] += chance if away_m[place] + between_m[goal, place] <= most_m else 0.0
    return passing
