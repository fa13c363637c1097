"""The short version of the campaigns ``manoeuvres`` and ``tours``. Contact and touches are judged on true positions."""

import numpy as np
import pytest

from agents.robot.perception.hidden_person import LEAST_WAIT_S
from tests.campaigns.manoeuvres import MANOEUVRES, run_manoeuvre, write_manoeuvre
from tests.campaigns.tours import draw_breaks, run_one, sum_up
from tests.further import further_but

BREAKS_S = 3.0 + LEAST_WAIT_S
"""The robots crawl for as long as the person may be only glancing round a corner. They have no scanners, so they also
crawl where the person's tag fell silent. That prolongs a break at a door."""

CRAWL_LAG_M_S = 1.3 - 0.3
"""How fast a robot that crawls at a corner falls behind a person who walks on."""


def follow(name, corridor_m):
    """How far the nearest robot is from the person at the end of a manoeuvre, and for how long contact was lost."""
    *_, tour = run_manoeuvre((name, corridor_m, 0.0))

    assert not tour.touches
    assert tour.contact[-1].all()
    broken_s = sum(lasted_s for _, lasted_s in tour.breaks)
    assert broken_s < BREAKS_S

    away_m = min(np.hypot(*(tour.places[one.name] - tour.places["agent"])[-1]) for one in tour.mission.robots)
    return away_m, broken_s


@pytest.mark.long
@pytest.mark.parametrize(
    "name",
    further_but(
        ["side_door", "turning_round"], [name for name in MANOEUVRES if name not in ("corner", "leaving_the_base")]
    ),
)
def test_a_robot_stays_with_the_person(name):
    assert follow(name, 2.0)[0] < 4.0


@pytest.mark.long
@pytest.mark.further
def test_a_robot_that_leaves_the_base_falls_behind_only_while_it_crawls_for_the_hidden_person():
    away_m, broken_s = follow("leaving_the_base", 2.0)
    assert away_m < 4.0 + CRAWL_LAG_M_S * broken_s


@pytest.mark.long
def test_a_robot_mostly_stays_with_the_person_round_a_corner():
    """Now and then, the escort waits behind the corner to keep its link."""
    away_m = [follow("corner", corridor_m)[0] for corridor_m in (1.7, 1.9, 2.0, 2.1, 2.3)]
    assert np.median(away_m) < 4.0 + CRAWL_LAG_M_S * LEAST_WAIT_S


@pytest.mark.long
@pytest.mark.further
def test_equal_tours_repeat_and_are_summed_up(tmp_path):
    file = write_manoeuvre("side_door", 1.2, 0.8, tmp_path)
    first, again, other = (run_one((file, more, None)) for more in (0, 0, 1))
    assert np.array_equal(first[2].places["robot1"], again[2].places["robot1"])
    assert not np.array_equal(first[2].places["robot1"], other[2].places["robot1"])
    assert sum_up([first[2]]).startswith(f"in contact {first[2].contact.mean():.1%}")
    draw_breaks([first], tmp_path / "breaks.png")
    assert (tmp_path / "breaks.png").read_bytes().startswith(b"\x89PNG")
