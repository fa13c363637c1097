"""Discs that begin too near to each other or to a wall may move apart, and do nothing else; judged against samples."""

from __future__ import annotations

from itertools import pairwise

import numpy as np
import pytest

from planning.arrays import Floats
from planning.certificate import certify
from planning.environment import Environment
from planning.motion_plan import Schedule, TimedPath

RADIUS_M = 0.2
APART_M = 2 * RADIUS_M
ROOM = Environment([(0, 0), (4, 0), (4, 4), (0, 4)])


def _staged(ways: list[list[tuple[float, float]]], marks: list[list[int]]) -> Schedule:
    """Two members that drive one after the other."""
    paths = [TimedPath(way, np.arange(len(way)) * 10.0 + 0.001 * row) for row, way in enumerate(ways)]
    return Schedule(["one", "other"], paths, RADIUS_M, 1.0, marks)


def test_who_moves_away_is_certified_only_on_request() -> None:
    leaves = _staged([[(2.0, 2.0), (1.9, 2.0)], [(2.39, 2.0)]], [[0, 1, 1], [0, 0, 0]])
    assert not certify(leaves, ROOM).valid
    assert certify(leaves, ROOM, touching=True).valid


@pytest.mark.parametrize(
    ("way", "why"),
    [
        ([(2.0, 2.0), (2.01, 2.0), (1.0, 2.0)], "it comes nearer before"),
        ([(2.0, 2.0), (1.995, 2.0)], "it is too near in the end"),
        ([(2.0, 2.0)], "it stays"),
        ([(2.0, 2.0), (1.0, 2.0), (2.0, 2.0)], "it comes back"),
        ([(2.0, 2.0), (1.0, 2.0), (2.0, 2.0), (1.0, 2.0)], "it comes back in between"),
    ],
)
def test_who_does_anything_else_is_not(way: list[tuple[float, float]], why: str) -> None:
    stages = [*range(len(way)), len(way) - 1, len(way) - 1]
    schedule = _staged([way, [(2.39, 2.0)]], [stages, [0] * len(stages)])
    assert not certify(schedule, ROOM, touching=True).valid, why
    assert not certify(Schedule(schedule.members, schedule.paths, RADIUS_M, 1.0), ROOM, touching=True).valid, why


def _places(way: Floats) -> Floats:
    """Places all along a polyline (m, 2)."""
    if len(way) == 1:
        return way
    return np.concatenate([a + np.linspace(0.0, 1.0, 33)[:, None] * (b - a) for a, b in pairwise(way)])


def _margin_m(schedule: Schedule) -> float:
    """By how much the rule is kept, with everybody at sampled places of two successive stages."""
    assert schedule.stages is not None
    one, other = (path.waypoints for path in schedule.paths)
    margins_m = [np.hypot(*(one[-1] - other[-1])) - APART_M]
    for stage in range(schedule.stage_count - 1):
        begin_m = np.hypot(*(one[schedule.stages[0, stage]] - other[schedule.stages[1, stage]]))
        mine, theirs = (_places(schedule.piece(member, stage, stage + 1)) for member in (0, 1))
        least_m = np.linalg.norm(mine[:, None] - theirs, axis=2).min()
        margins_m.append(least_m - min(begin_m, APART_M))
    return float(min(margins_m))


@pytest.mark.long
def test_random_motions_of_two_that_touch() -> None:
    chance = np.random.default_rng(5)
    verdicts = []
    for _ in range(1500):
        start = np.array([2.0, 2.0])
        away = start + chance.uniform(0.2, 0.45) * np.array([1.0, 0.0])
        ways = [[start], [away]]
        marks = [[0], [0]]
        for _ in range(chance.integers(2, 5)):
            mover = chance.integers(3)
            for row, way in enumerate(ways):
                if row == mover:
                    way.append(way[-1] + chance.uniform(-0.4, 0.4, 2) * (1.0, 0.3) + (0.25 * (2 * row - 1), 0.0))
                marks[row].append(len(way) - 1)
        schedule = _staged([[(float(x), float(y)) for x, y in way] for way in ways], marks)
        violations = certify(schedule, ROOM, links=[], touching=True).violations
        valid = not any(violation.kind == "collision" for violation in violations)
        verdicts.append(valid)
        assert valid == (_margin_m(schedule) >= -1e-6)
    assert 0.1 < np.mean(verdicts) < 0.9


def test_who_is_too_near_to_a_wall_may_only_leave_it() -> None:
    def single(*way: tuple[float, float]) -> Schedule:
        path = TimedPath(way, np.arange(len(way)) * 10.0)
        return Schedule(["one"], [path], RADIUS_M, 1.0, [[*range(len(way)), len(way) - 1]])

    assert not certify(single((0.15, 2.0), (0.3, 2.0)), ROOM).valid
    assert certify(single((0.15, 2.0), (0.3, 2.0)), ROOM, touching=True).valid
    for way in (
        ((0.15, 2.0), (0.14, 2.0), (0.3, 2.0)),
        ((0.15, 2.0), (0.17, 2.0)),
        ((0.15, 2.0), (0.3, 2.0), (0.15, 2.0)),
        ((0.15, 2.0),),
        ((0.15, 2.0), (0.3, 2.0), (0.15, 2.0), (0.3, 2.0)),
    ):
        assert not certify(single(*way), ROOM, touching=True).valid, way


def test_who_is_lost_may_have_come_along_a_wall_but_not_through_one() -> None:
    """Its way is what it was seen to drive, and cuts corners by as much as the others did not hear."""

    def lost(*way: tuple[float, float]) -> Schedule:
        path = TimedPath(way, np.arange(len(way)) * 10.0)
        stages = [[0, len(way) - 1]]
        return Schedule(["one"], [path], RADIUS_M, 1.0, stages, unscheduled=frozenset({"one"}))

    along = lost((0.3, 2.0), (0.15, 2.2), (0.3, 2.4))
    assert certify(along, ROOM, touching=True).valid
    assert not certify(along, ROOM).valid
    assert not certify(lost((0.3, 2.0), (-0.1, 2.2), (0.3, 2.4)), ROOM, touching=True).valid
