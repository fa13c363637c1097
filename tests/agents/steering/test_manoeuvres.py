"""The short version of the campaigns ``manoeuvres`` and ``tours``. Contact and touches are judged on true positions."""

import numpy as np
import pytest

from tests.campaigns.manoeuvres import MANOEUVRES, WALKS_S, run_manoeuvre, write_manoeuvre
from tests.campaigns.tours import draw_breaks, run_one, sum_up

SLOW = [pytest.param(name, marks=pytest.mark.long) for name in MANOEUVRES if name != "corner"]


@pytest.mark.parametrize("name", ["corner", *SLOW])
def test_a_robot_stays_with_the_person(name):
    *_, tour = run_manoeuvre((name, 2.0, 0.0))
    assert not tour.touches
    assert tour.contact[-1].all()
    assert sum(lasted_s for _, lasted_s in tour.breaks) < 0.25 * WALKS_S
    assert min(np.hypot(*(tour.places[one.name] - tour.places["agent"])[-1]) for one in tour.mission.robots) < 4.0


@pytest.mark.long
def test_equal_tours_repeat_and_are_summed_up(tmp_path):
    file = write_manoeuvre("side_door", 1.2, 0.8, tmp_path)
    first, again, other = (run_one((file, more, None)) for more in (0, 0, 1))
    assert np.array_equal(first[2].places["robot1"], again[2].places["robot1"])
    assert not np.array_equal(first[2].places["robot1"], other[2].places["robot1"])
    assert sum_up([first[2]]).startswith(f"in contact {first[2].contact.mean():.1%}")
    draw_breaks([first], tmp_path / "breaks.png")
    assert (tmp_path / "breaks.png").read_bytes().startswith(b"\x89PNG")
