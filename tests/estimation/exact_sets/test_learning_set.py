"""Where a target is said to be before anything is known of the radios."""

from __future__ import annotations

import numpy as np
import pytest

from estimation.exact_sets.learning_set import LearningSet

ANCHORS = [(0.0, 0.0), (8.0, 0.0), (8.0, 6.0), (0.0, 6.0)]


@pytest.mark.long
@pytest.mark.parametrize("pause_s", [0.0, 14.0])
@pytest.mark.parametrize("offset_m", [-0.4, 0.0, 0.4])
def test_the_target_is_inside_from_the_first_ranges_on(pause_s: float, offset_m: float) -> None:
    """A log can pause after its first range. So it is no matter when that was, but how many there have been."""
    rng = np.random.default_rng(3)
    held = LearningSet(bound_m=0.2, speed_m_s=0.6)
    areas_m2 = []
    for index in range(240):
        time_s = 0.05 * index + pause_s * (index > 0)
        place = np.array([3.0 + 0.5 * np.sin(time_s), 2.5 + 0.5 * np.cos(time_s)])
        anchor = ANCHORS[index % 4]
        read_m = float(np.hypot(*(place - anchor))) + offset_m + rng.uniform(-0.1, 0.1)
        held.measure(time_s, anchor, read_m, f"anchor{index % 4}")
        assert held.held.contains(place) and any(part.contains(place) for part in held.parts), index
        areas_m2.append(held.held.area_m2)
    assert np.median(areas_m2[20:60]) < 4.0
