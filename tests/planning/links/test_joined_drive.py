"""Robots on a line, whose links reach 3 m."""

import numpy as np
import pytest

from planning.links.joined_drive import drive_joined


@pytest.mark.parametrize(("relay_m", "ends_m"), [(1, [4, 1]), (3, [6, 3]), (5, [6, 3])])
def test_the_front_robot_gets_as_far_as_its_relay_reaches(relay_m, ends_m):
    stops_m = np.array([0, *range(2, 10), *range(1, relay_m + 1)])
    linked = np.abs(stops_m[:, None] - stops_m) <= 3
    assert stops_m[drive_joined(linked, [range(1, 9), range(9, len(stops_m))])].tolist() == ends_m
