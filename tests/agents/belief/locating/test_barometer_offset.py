"""The two offsets of exact barometers: a climb leaves them equal, and a drift does not."""

import numpy as np
import pytest

from agents.belief.locating.barometer_offset import BarometerOffset, Reach
from agents.belief.locating.height import PERIOD_S

OFFSET_M = 12.0
ANYWHERE = Reach([(0.0, 0.0), (0.0, 3.5), (3.5, 3.5)], has_stairs=True)


def follow(start_m, heights_m):
    """Both elevations after each height. The set knows the storey at the start, and covers the stairs from then on."""
    offset = BarometerOffset([0.0, 3.5])
    found = []
    readings = [(start_m, Reach([(start_m, start_m)]))] * 10 + [(height_m, ANYWHERE) for height_m in heights_m]
    for number, (height_m, reach) in enumerate(readings):
        offset.note(height_m + OFFSET_M, reach, number * PERIOD_S)
        found.append(offset.elevations_m)
    return found[10:]


@pytest.mark.parametrize("start_m", [0.0, 3.5], ids=["up", "down"])
@pytest.mark.parametrize("speed_m_s", [0.22, 0.3, 0.45, 0.6])
def test_the_beginning_of_a_climb_is_not_kept_as_drift(start_m, speed_m_s):
    climb_m = np.linspace(start_m, 1.75, round(1.75 / (speed_m_s * PERIOD_S)) + 1)
    for both_m in follow(start_m, [*climb_m, *[1.75] * 10])[-10:]:
        assert both_m == pytest.approx((1.75, 1.75)), "on the half landing"


@pytest.mark.parametrize("drift_m_s", [-0.09, 0.03, 0.09])
def test_a_drift_beside_the_stairs_leaves_the_followed_height_on_its_storey(drift_m_s):
    heights_m = drift_m_s * PERIOD_S * np.arange(60)
    assert follow(0.0, heights_m)[-1] == pytest.approx((heights_m[-1], 0.0))
