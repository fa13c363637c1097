"""A person's possible positions and speeds, fitted to a robot's own ranges."""

import numpy as np
import pytest

from planning.guard.ranged_places import measure_receding_m_s, move_towards

ANCHOR = (1.0, 1.0)
POINTS = np.array([(6.0, 1.0), (0.0, 1.0)])


def test_points_move_towards_the_anchor_but_keep_the_least_distance():
    assert move_towards(ANCHOR, POINTS, 1.0, 2.0).ravel() == pytest.approx([5.0, 1.0, -1.0, 1.0])


def test_an_unchanged_range_shows_a_person_who_keeps_pace_with_the_robot():
    earlier = np.array([(0.5, 1.0, 2.0, 0.5)])  # the robot has driven along x at 1 m/s
    assert measure_receding_m_s(ANCHOR, POINTS, 2.0, earlier, 1.5) == pytest.approx([1.0, -1.0])
    assert measure_receding_m_s(ANCHOR, POINTS, 2.0, earlier, 0.5) == pytest.approx([1.0, -0.5])
