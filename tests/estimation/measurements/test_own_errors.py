"""How far off ranges are is told by the other radios, also if their errors last for seconds."""

from __future__ import annotations

import numpy as np
import pytest

from estimation.measurements.common_error import LASTING_M, CommonError, Correction, Middle
from estimation.measurements.own_errors import OwnErrors
from tests.further import further

AROUND = np.array([(0.0, 0.0), (10.0, 0.0), (10.0, 8.0), (0.0, 8.0), (5.0, 0.0), (5.0, 8.0)])
SPEED_M_S = 0.6


def follow(anchors: np.ndarray, lasting_m: float, seed: int) -> tuple[OwnErrors, float]:
    """A minute of ranges whose errors last for 4 s; also the error that 99 % of them keep, metres."""
    rng = np.random.default_rng(seed)
    common = None
    own = OwnErrors(SPEED_M_S)
    errors = []
    lasting = np.zeros(len(anchors))
    for number in range(1200):
        t = number / 20.0
        at = number % len(anchors)
        if number % 80 == 0:
            lasting = rng.uniform(-lasting_m, lasting_m, len(anchors))
        place = np.array([5.0 + 3.0 * np.cos(t / 9.0), 4.0 + 3.0 * np.sin(t / 7.0)])
        errors.append(float(lasting[at] + rng.uniform(-0.05, 0.05)))
        z = float(np.hypot(*(place - anchors[at]))) + 0.4 + errors[-1]
        anchor = (anchors[at][0], anchors[at][1])
        if common is None:
            common = CommonError.begin(t, Middle(*place, 0.2, 0.0, 0.2), Correction(), 0.2, SPEED_M_S)
        else:
            own.take(str(at), t, anchor, z, common)
            common = common.follow(t, anchor, z, SPEED_M_S)
        assert common is not None
    return own, float(np.quantile(np.abs(errors), 0.99))


@pytest.mark.long
@pytest.mark.parametrize("lasting_m", [*further(0.0, 0.15), 0.3])
def test_errors_that_last_are_seen_by_the_others(lasting_m: float) -> None:
    """The width holds nearly all errors, and is not much larger than it has to be."""
    for seed in range(4):
        own, usual_m = follow(AROUND, lasting_m, seed)
        width_m = own.width_m()
        assert width_m is not None
        assert usual_m < width_m < 1.8 * usual_m + LASTING_M


def test_a_single_radio_has_nobody_to_judge_it() -> None:
    own, _ = follow(AROUND[:1], 0.1, 1)
    assert own.width_m() is None
