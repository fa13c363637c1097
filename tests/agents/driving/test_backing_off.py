"""A robot at an impasse drives away from the person, never into them, and does not inch on."""

from __future__ import annotations

import math
from dataclasses import dataclass

import numpy as np
import pytest
import shapely

from agents.driving.path_follower import STANDING, Leg
from agents.sensing.latest_ranges import LatestRanges, ReadRange
from protocol.messages import Point
from tests.agents.driving.test_right_of_way import APART_M, HERE, Known, make


@dataclass
class Ranged(Known):
    """The same with ranges."""

    ranges: tuple[ReadRange, ...] = ()

    def latest(self, now_s: float) -> LatestRanges:  # noqa: ARG002
        return LatestRanges(self.ranges)


def drive(person: Point, velocity: Point, teammates: list[Point], walks: Point = (0.0, 0.0)) -> list[Point]:
    """The positions in 4 s of a robot whose set reaches all round it, beside a person who may walk."""
    known, chance = Ranged(shapely.Point(HERE).buffer(2.0), seen=True), np.random.default_rng(0)
    rule, places = make(known, agent_speed_m_s=1.3, braking_s=0.5), [HERE]
    for step in range(40):
        known.time_s = now_s = 0.1 * step
        if step % 2 == 0:
            there = np.add(person, now_s * np.array(walks))
            new = [
                ReadRange(str(peer), now_s, anchor, math.dist(anchor, there) + chance.uniform(-0.1, 0.1), 0.2)
                for peer, anchor in enumerate((places[-1], *teammates))
            ]
            known.ranges = (*(one for one in known.ranges if one.time_s > now_s - 1.0), *new)
        (x, y), (u, v) = places[-1], rule.grant(Leg(velocity, 5.0), places[-1], 0.5, now_s).velocity
        places.append((x + 0.1 * u, y + 0.1 * v))
    return places


@pytest.mark.parametrize("teammates", [[], [(-2.0, 0.0)], [(0.0, 3.0), (3.0, -2.0)]])
def test_backs_off_and_touches_nobody_in_any_direction(teammates: list[Point]) -> None:
    person = (0.6, 0.5)
    for angle in np.linspace(0.0, math.tau, 12, endpoint=False).tolist():
        velocity = math.cos(angle), math.sin(angle)
        gaps_m = [math.dist(place, person) for place in drive(person, velocity, teammates)]
        assert min(gaps_m) > APART_M
        if np.dot(velocity, person) < -0.7:
            assert gaps_m[-1] > 1.0


def test_stands_while_the_person_walks_past_it() -> None:
    """A second's ranges fit a place behind the robot when the person is already beside it."""
    places = drive((-1.4, -0.46), (1.0, 0.0), [(-4.0, 0.0)], walks=(1.3, 0.0))
    assert places[9] == places[15], "the person is beside it at 1.1 s"


def test_does_not_back_off_from_a_person_whose_radio_has_failed() -> None:
    for failed in (False, True):
        known = Known(shapely.Point(0.45, 0.0), time_s=-0.3, failed=failed)
        rule, legs = make(known, agent_speed_m_s=1.3), []
        for step in range(10):
            known.time_s = 0.1 * step - 0.4
            legs.append(rule.grant(Leg((-1.0, 0.0), 2.0), HERE, 0.5, 0.1 * step))
        assert legs[0] == STANDING
        assert (legs[-1] == STANDING) == failed


def test_a_robot_that_inches_stands_long_enough_to_hand_back_its_way() -> None:
    """After every other range the person seems just far enough away for one step."""
    known = Known(None)
    rule, steps = make(known), ""
    for step in range(40):
        known.region, known.time_s = shapely.Point(0.42 if step % 3 else 0.5, 0.0), 0.1 * step
        steps += "." if rule.grant(Leg((1.0, 0.0), 2.0), HERE, 0.5, 0.1 * step) == STANDING else "s"
    assert steps.startswith("s..s..s..")
    assert "." * 9 + "s" in steps
