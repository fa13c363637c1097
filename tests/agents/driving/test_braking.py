"""What a robot knows of its brakes, against a body that obeys late."""

from __future__ import annotations

import math
from random import Random

import pytest

from agents.drivers.differential import DifferentialDriver
from agents.drivers.limits import TICK_S, braking_m, braking_s
from agents.driving.braking import Braking
from tests.missions import make_mission


def brakes(speed_m_s):
    mission = make_mission(
        (0.0, 0.0), (9.0, 9.0), [(0.0, 0.0)], robot_speed_m_s=speed_m_s, braking_s=braking_s(speed_m_s),
        braking_m=braking_m(speed_m_s),
    )  # fmt: skip
    return Braking(mission)


@pytest.mark.parametrize("speed_m_s", [0.3, 1.0, 1.4])
def test_a_slower_body_brakes_as_one_that_is_made_so(speed_m_s):
    fast = brakes(2.0)
    assert fast.stands_after(speed_m_s, 0.0) == pytest.approx((braking_s(speed_m_s), braking_m(speed_m_s)))


def test_a_body_that_stands_at_once_never_brakes():
    body = Braking(make_mission((0.0, 0.0), (9.0, 9.0), [(0.0, 0.0)]))
    body.tell(1.0, 0.0)
    assert body.stands_after(0.5, 0.1) == (0.0, 0.0)


def test_the_body_is_never_faster_and_stands_as_said():
    for seed in range(20):
        chance, known = Random(seed), brakes(1.4)
        driver = DifferentialDriver((0.0, 0.0), 1.4)
        now_s, past = 0.0, []
        driver.advance(now_s)
        for _ in range(40):
            speed_m_s = chance.choice([0.0, 0.2, 0.7, 1.4])
            driver.follow(((99.0, 0.0),) if speed_m_s else (), speed_m_s, 9.0)
            known.tell(speed_m_s, now_s)
            for _ in range(chance.randint(1, 5)):
                before, now_s = driver.place, now_s + 0.1
                driver.advance(now_s)
                assert math.dist(before, driver.place) <= 0.1 * known.fastest_m_s(now_s - 0.1 - 2 * TICK_S) + 1e-9
                past.append((now_s, driver.place))
                assert all(math.dist(at, driver.place) <= known.driven_m(s, now_s) + 1e-9 for s, at in past[-12:])
        takes_s, gets_m = known.stands_after(0.0, now_s)
        begun = driver.place
        driver.follow((), 0.0, 0.0)
        driver.advance(now_s + takes_s)
        stood = driver.place
        driver.advance(now_s + takes_s + 1.0)
        assert math.dist(begun, stood) <= gets_m + 1e-9
        assert driver.place == pytest.approx(stood, abs=1e-6)
