"""An escort's flank lies on its own side, as far out as the walls allow."""

import numpy as np
import pytest

from agents.robot.steering.flank import find_flank
from planning.environment import Environment

PATH = np.column_stack([np.linspace(2.0, 5.0, 8), np.zeros(8)])


@pytest.mark.parametrize(
    ("right_m", "left_m", "robot_y", "flank_y"),
    [(5.0, 5.0, 0.3, 3.0), (5.0, 5.0, -0.3, -3.0), (5.0, 2.0, 0.3, 1.5), (2.5, 0.1, 0.05, -2.2), (1.0, 1.0, 0.3, None)],
)
def test_the_flank_is_where_there_is_room(right_m, left_m, robot_y, flank_y):
    free = Environment([(-1.0, -right_m), (9.0, -right_m), (9.0, left_m), (-1.0, left_m)])
    flank = find_flank(PATH, (0.0, robot_y), free)
    assert flank is None if flank_y is None else np.allclose(flank - PATH, (0.0, flank_y))
    assert find_flank(0.1 * PATH, (0.0, robot_y), free) is None, "a person who stands has no flank"
