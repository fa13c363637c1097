"""A control law that predicts the target's set along a fan of paths, and picks the path with the smallest set.

The set holds all positions that agree with the ranges. The gradient laws only look at the variance of the next range.
This law predicts how much of the set will be left (:mod:`estimation.exact_sets.predicted_shares`), and so takes into
account what no gradient shows: mirror images, two far regions, and paths that pay off only at their end.
"""

from __future__ import annotations

import math
from typing import Literal, Protocol

import numpy as np
from numpy.typing import ArrayLike

from estimation.arrays import Floats
from estimation.control.information_control import Limits, NotAnEstimate, check_position
from estimation.control.spread import spread_points
from estimation.exact_sets.predicted_shares import predict_shares

POINTS = 64
"""Number of points that stand for the set. The computing time rises with its square."""


class CoveredSet(Protocol):
    """A set as convex pieces: a :class:`estimation.exact_sets.tight_set.TightSet`."""

    @property
    def started(self) -> bool:
        """Whether the set has taken a range."""

    @property
    def polygons(self) -> tuple[Floats, ...]:
        """The pieces, (n, 2) float each, counter-clockwise, metres, map frame."""


def look_ahead(
    shared: CoveredSet,
    position: ArrayLike,
    limits: Limits,
    steps: int = 1,
    judge: Literal["expected", "worst"] = "expected",
) -> Floats:
    """First heading of the path after which the set is smallest.

    Each first heading has three paths: one is straight, one turns left, and one turns right. A turning path turns by
    120° / ``steps`` at each step. The fan therefore holds paths that drive on past a target and paths that circle it.

    Args:
        shared: the set that the team shares; :data:`POINTS` points spread evenly stand for it.
        position: (2,) float, metres, map frame: the robot.
        limits: the robot's limits.
        steps: number of ranges to predict, at least 1; with 1 all paths are one straight step.
        judge: how paths are compared. "expected" uses the expected share of the set that remains. "worst" uses an upper
            bound of that share, over all positions of the target and all noise.

    Returns:
        (2,) float: a unit vector; zero when there is no estimate yet, when the robot cannot move, and when the set is
        no larger than a point. Ties go to the first heading, counter-clockwise from +x.

    Raises:
        NotAnEstimate: the position is not two finite numbers, or steps < 1.

    Complexity: O(paths · steps · points²): 5 steps of 24 headings, three paths each, take about 2 ms.
    """
    a = check_position(position)
    if steps < 1:
        raise NotAnEstimate(f"looking ahead takes at least 1 step, not {steps}")
    if not shared.started:
        return np.zeros(2)
    return best_heading(spread_points(shared.polygons, POINTS), a, limits, steps, judge)


def best_heading(
    points: Floats, position: Floats, limits: Limits, steps: int, judge: Literal["expected", "worst"]
) -> Floats:
    """The result of :func:`look_ahead` for a set that is given as points, (k, 2) float, metres."""
    if len(points) < 2 or limits.step_m == 0:
        return np.zeros(2)

    headings = 2 * math.pi * np.arange(limits.headings) / limits.headings
    turns = np.array([0.0]) if steps == 1 else np.array([0.0, -1.0, 1.0]) * (2 * math.pi / 3 / steps)
    angles = headings[:, None, None] + turns[:, None] * np.arange(steps)
    moves = limits.step_m * np.stack([np.cos(angles), np.sin(angles)], axis=-1)
    paths = (position + np.cumsum(moves, axis=2)).reshape(-1, steps, 2)

    shares_left = predict_shares(points, paths, limits.bound_m, judge == "worst")
    # Rounding must not decide a tie, because peers on other machines must come to the same result.
    best = int(np.argmax(shares_left <= shares_left.min() * (1 + 1e-9))) // len(turns)
    return np.array([math.cos(headings[best]), math.sin(headings[best])])
