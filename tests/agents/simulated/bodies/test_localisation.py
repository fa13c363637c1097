"""Errors of a simulated localisation: as large as asked, never beyond their bound, the same for equal seeds."""

from __future__ import annotations

import numpy as np
import pytest

from agents.simulated.bodies.disc import DiscDriver
from agents.simulated.bodies.localisation import JUMP_EVERY_S, Localisation
from planning.arrays import Floats


def errors(seed: str, noise_m: float, jump_m: float, bound_m: float = 0.15) -> Floats:
    """Errors (20000, 2) of a body that moves along the x axis, ten a second."""
    localisation = Localisation(seed, noise_m=noise_m, jump_m=jump_m, bound_m=bound_m)
    return np.array([np.subtract(localisation.pose((now_s, 3.0), now_s), (now_s, 3.0)) for now_s in _times()])


def _times() -> list[float]:
    return [0.1 * step for step in range(20000)]


def test_noise_is_as_large_as_asked() -> None:
    found = errors("a", 0.02, 0.0)
    assert found.std(axis=0) == pytest.approx(0.02, rel=0.05)
    assert found.mean(axis=0) == pytest.approx(0.0, abs=1e-3)
    assert np.array_equal(found, errors("a", 0.02, 0.0)) and not np.array_equal(found, errors("b", 0.02, 0.0))


def test_it_jumps_by_the_length_given_now_and_then() -> None:
    steps_m = np.hypot(*np.diff(errors("a", 0.0, 0.1), axis=0).T)
    jumps = steps_m > 1e-9
    assert steps_m[jumps] == pytest.approx(0.1)
    assert np.count_nonzero(jumps) == pytest.approx(2000.0 / JUMP_EVERY_S, rel=0.2)


@pytest.mark.parametrize(("noise_m", "jump_m"), [(0.05, 0.1), (0.15, 0.0), (0.0, 0.15)])
def test_noise_and_jump_together_keep_to_the_bound(noise_m: float, jump_m: float) -> None:
    assert np.hypot(*errors("a", noise_m, jump_m).T).max() == pytest.approx(0.15)


def test_a_body_is_where_it_drives_whatever_its_pose_says() -> None:
    localisation = Localisation("a", noise_m=0.02, jump_m=0.1, bound_m=0.15)
    driver = DiscDriver((0.0, 0.0), 1.0, None, localisation)
    driver.advance(0.0)
    driver.drive((1.0, 0.0), 1.0)
    driver.advance(0.5)
    assert driver.place == (0.5, 0.0) != driver.pose()
    assert driver.pose() == driver.pose(), "one moment has one pose"
