"""A robot whose body cannot stand at once tells it the way ahead, and knows when it stands."""

from __future__ import annotations

import math

import pytest

from agents.hardware.path_follower import STANDING, Leg, passed, straight_to
from agents.thesis.stages.inertia import SOON_S, Inertia
from agents.thesis.stages.tolerance import EXACT, BodyTolerance

TOLERANCE = BodyTolerance(0.0, 0.1, braking_m=0.5)
HERE = (0.0, 0.0)


def test_an_exact_body_gets_its_leg_and_nothing_else() -> None:
    inertia = Inertia(0.0, EXACT)
    drive, decides_after_s = inertia.command(straight_to((1.0, 0.0), HERE, 2.0), HERE, 0.3, 0.0)
    assert (drive.velocity, drive.for_s, drive.way, decides_after_s) == ((2.0, 0.0), 0.3, (), 0.3)
    assert inertia.stands(0.0) and not inertia.slows_down(HERE)


def test_it_stands_only_after_it_has_braked() -> None:
    inertia = Inertia(0.6, TOLERANCE)
    drive, _ = inertia.command(straight_to((1.0, 0.0), HERE, 1.0, (1.0, 5.0)), HERE, 0.5, 10.0)
    assert drive.way == ((1.0, 0.0), (1.0, 5.0))
    assert not inertia.slows_down(HERE) and inertia.slows_down((1.0, 4.5))
    assert not inertia.stands(11.0) and inertia.stands(11.1)  # even if nothing more is said
    drive, decides_after_s = inertia.command(STANDING, HERE, 0.5, 10.1)
    assert drive.way == () and decides_after_s == pytest.approx(0.6)
    assert not inertia.stands(10.6) and inertia.stands(10.7 + 1e-9)


def test_while_it_waits_it_turns_to_where_it_will_go() -> None:
    inertia = Inertia(0.6, TOLERANCE)
    drive, _ = inertia.command(STANDING, HERE, 0.5, 0.0, (0.0, 3.0))
    assert (drive.velocity, drive.way) == ((0.0, 0.0), ((0.0, 3.0),))
    inertia.command(straight_to((1.0, 0.0), HERE, 1.0), HERE, 0.5, 0.0)
    drive, _ = inertia.command(STANDING, HERE, 0.5, 0.1, (0.0, 3.0))
    assert drive.way == ()  # it still brakes along its way


def test_a_slowed_leg_ends_in_time_and_the_next_look_comes_soon() -> None:
    inertia = Inertia(0.6, TOLERANCE)
    drive, decides_after_s = inertia.command(Leg((0.5, 0.0), 0.01, at_most_s=0.1), HERE, 0.5, 0.0)
    assert (drive.for_s, decides_after_s) == (0.1, SOON_S)
    # However short the rest of the way is: an exact body would be told ever shorter legs, without end.
    drive, decides_after_s = inertia.command(Leg((0.5, 0.0), 1e-9, at_most_s=1e-9), HERE, 0.5, 0.0)
    assert (drive.for_s, decides_after_s) == (1e-9, SOON_S)


@pytest.mark.parametrize(
    ("position", "count"),
    [
        ((0.0, 0.0), 0),
        ((0.95, 0.0), 0),  # still nearer to the way before the corner
        ((0.97, 0.06), 1),  # cuts it
        ((1.0, 0.0), 1),
        ((0.9995, 0.0), 1),  # an exact body comes there on its way, and is never nearer to the next piece
        ((1.0, -0.3), 0),  # off all of it
    ],
)
def test_which_waypoints_a_body_has_passed(position: tuple[float, float], count: int) -> None:
    assert passed(HERE, [(1.0, 0.0), (1.0, 1.0)], position, 0.1) == count


def test_a_detour_is_not_left_out() -> None:
    aside = [(0.0, 1.0), (0.0, 0.0), (5.0, 0.0)]
    assert passed(HERE, aside, HERE, 0.1) == 0
    assert math.isfinite(straight_to(aside[0], HERE, 1.0, *aside[1:]).lasts_s)
