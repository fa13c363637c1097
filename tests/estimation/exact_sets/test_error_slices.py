"""Sets for parts of what a common error can be: the target is in one of them, and they narrow a single set."""

from __future__ import annotations

import numpy as np
import pytest
import shapely

from estimation.exact_sets.error_slices import ErrorSlices
from estimation.exact_sets.tight_set import TightSet
from estimation.measurements.common_error import CERTAIN_SIGMAS, CommonError, Remainder

AROUND = np.array([(0.0, 0.0), (10.0, 0.0), (5.0, 9.0)])
ON_ONE_SIDE = np.array([(0.0, 0.0), (1.0, 0.0), (0.5, 1.0)])
OWN_M = 0.1
DEVIATION_M = 0.2


def known(scale: float) -> CommonError:
    """An error of 0 that may be off by 0.6 m, and by a share of the distance."""
    covariance = np.diag([0.1, 0.1, 0.1, 0.1, DEVIATION_M**2, scale**2])
    return CommonError(0.0, np.zeros(6), covariance, 0.01, (Remainder(2.0, 0.0, 1.0), Remainder(12.0, 0.0, 1.0)))


@pytest.mark.parametrize("seed", range(8))
@pytest.mark.parametrize("places", [AROUND, ON_ONE_SIDE], ids=["around", "on_one_side"])
def test_the_target_is_in_a_part_and_parts_narrow_a_single_set(places: np.ndarray, seed: int) -> None:
    """Whatever the common error is that the covariance allows, at a tenth of its standard deviations for the share."""
    rng = np.random.default_rng(seed)
    common = known(0.01)
    offset_m = CERTAIN_SIGMAS * DEVIATION_M * rng.uniform(-0.9, 0.9)
    scale = rng.normal(0.0, 0.01)
    bound_m = OWN_M + CERTAIN_SIGMAS * float(np.hypot(DEVIATION_M, 0.01 * 12.0))
    single = TightSet()
    slices = None
    target = np.array([4.0, 4.0])
    for number in range(60):
        turn = number / 10.0
        moved = np.array([4.0 + 1.5 * np.cos(turn), 4.0 + 1.5 * np.sin(turn)])
        step_m = float(np.hypot(*(moved - target))) if number else 0.0
        target = moved
        anchor = places[number % 3]
        away_m = float(np.hypot(*(target - anchor)))
        range_m = away_m * (1.0 + scale) + offset_m + rng.uniform(-OWN_M, OWN_M)
        single.predict(step_m)
        single.measure(anchor, range_m, bound_m)
        if slices is None:
            slices = ErrorSlices(single, common, range_m)
            continue
        slices.predict(step_m)
        slices.measure(anchor, range_m, bound_m, OWN_M)
        assert any(part.contains(target) for part in slices.sets), (seed, number, offset_m)
    assert slices is not None
    parts = shapely.union_all([shapely.Polygon(piece) for part in slices.sets for piece in part.polygons])
    whole = shapely.union_all([shapely.Polygon(piece) for piece in single.polygons])
    assert shapely.intersection(parts, whole).area < 0.8 * whole.area
