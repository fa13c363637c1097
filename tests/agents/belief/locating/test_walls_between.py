"""Ranges that may have passed a wall: the agent stays in the set, and honest ranges leave hardly more than before."""

from __future__ import annotations

import math
from functools import partial

import numpy as np
import pytest
import shapely

from agents.belief.locating.walls_between import Reading, cut, hidden_ground, sees_all
from estimation.exact_sets.tight_set import TightSet
from planning.environment import Environment

ROOMS = Environment(
    [(0, 0), (8, 0), (8, 3), (8.2, 3), (8.2, 0), (16, 0), (16, 8), (8.2, 8), (8.2, 5), (8, 5), (8, 8), (0, 8)]
)
"""Two rooms with a door between them."""

HIDDEN = partial(hidden_ground, ROOMS, ROOMS, 0.0)


@pytest.mark.long
@pytest.mark.parametrize("seed", range(4))
def test_the_agent_is_inside_although_walls_make_ranges_longer(seed: int) -> None:
    rng = np.random.default_rng(seed)
    late_m = 0.4
    bound_m = 0.2
    lost = 0
    for _ in range(40):
        agent = rng.uniform((8.5, 0.5), (15.5, 7.5))
        held = TightSet()
        plain = TightSet()
        anchors = rng.uniform((0.5, 0.5), (15.5, 7.5), (12, 2))
        for anchor in anchors[ROOMS.contains(anchors)]:
            hidden = not ROOMS.line_of_sight(anchor, agent)
            range_m = math.dist(anchor, agent) + rng.uniform(-0.1, 0.1) + (late_m if hidden else 0.0)
            read = Reading(range_m, (bound_m, bound_m))
            held = cut(held, ROOMS, tuple(anchor.tolist()), read, Reading(range_m, (bound_m + 0.5, bound_m)), HIDDEN)
            plain.measure(anchor, range_m, bound_m)
            assert held.contains(agent) and held.rejections == 0
        lost += not plain.contains(agent)
    assert lost > 20, "the same ranges lose it if walls are not thought of"


def test_where_everything_is_in_sight_nothing_is_lost() -> None:
    read = Reading(5.0, (0.2, 0.2))
    late = Reading(5.0, (0.7, 0.2))
    before = TightSet()
    for anchor in ((1.0, 1.0), (1.0, 7.0)):
        before.measure(anchor, math.dist(anchor, (5.0, 4.0)), 1.0)
    after = cut(before, ROOMS, (2.0, 4.0), read._replace(range_m=3.0), late._replace(range_m=3.0), HIDDEN)
    exact = cut(before, ROOMS, (2.0, 4.0), read._replace(range_m=3.0), None, HIDDEN)
    assert after.area_m2 == exact.area_m2 < before.area_m2


def test_of_a_piece_on_both_sides_of_a_wall_only_the_hidden_side_is_kept() -> None:
    anchor = (6.0, 1.0)
    before = TightSet()
    before.measure((8.1, 1.0), 0.0, 1.5)
    after = cut(before, ROOMS, anchor, Reading(3.0, (0.2, 0.2)), Reading(3.0, (1.5, 0.2)), HIDDEN)
    assert after.contains((9.0, 1.0)), "at this distance"
    assert after.contains((8.5, 1.0)), "nearer, if the wall has made the range longer"
    assert not after.contains((7.7, 1.0)), "as near, but in sight"


def test_hidden_ground_is_what_no_line_of_sight_reaches() -> None:
    anchor = (2.0, 6.0)
    points = np.random.default_rng(1).uniform((0.1, 0.1), (15.9, 7.9), (500, 2))
    points = points[ROOMS.contains(points)]
    hidden = shapely.intersects_xy(HIDDEN(anchor, (0.0, 0.0, 18.0, 9.0)), *points.T)
    assert np.array_equal(hidden, ~ROOMS.line_of_sight(np.array(anchor), points))


def test_a_place_sees_all_of_a_region_or_not() -> None:
    assert sees_all(ROOMS, (4.0, 4.0), shapely.box(9.0, 3.8, 10.0, 4.2), 0.1)
    assert not sees_all(ROOMS, (4.0, 4.0), shapely.box(9.0, 3.8, 10.0, 6.5), 0.1)
    assert not sees_all(ROOMS, (4.0, 4.0), shapely.box(9.0, 3.8, 10.0, 4.2), 2.0)


def test_the_shadow_of_a_pillar_between_two_corners_is_not_missed() -> None:
    """The oracle tests a grid of points with shapely."""
    rng = np.random.default_rng(0)
    anchor = (2.0, 4.0)
    grid = np.stack(np.meshgrid(np.linspace(8.0, 9.0, 11), np.linspace(3.0, 5.0, 81)), axis=-1).reshape(-1, 2)
    lines = shapely.linestrings(np.insert(grid[:, None], 0, anchor, axis=1))

    answers = []
    for x, y in [(5.2, 4.0), *rng.uniform((3.0, 2.0), (7.0, 6.0), (60, 2))]:
        pillar = shapely.box(x - 0.2, y - 0.2, x + 0.2, y + 0.2)
        hall = Environment([(0, 0), (12, 0), (12, 8), (0, 8)], [pillar.exterior.coords[:-1]])
        answers.append(sees_all(hall, anchor, shapely.box(8.0, 3.0, 9.0, 5.0), 0.0))
        if shapely.intersects(lines, pillar).any():
            assert not answers[-1]
        elif not shapely.dwithin(lines, pillar, 0.1).any():
            assert answers[-1]
    assert 10 < sum(answers) < 50
