"""Which robots have not got on."""

from __future__ import annotations

import math

from agents.reporting.standstill import Standstill


def test_a_robot_that_creeps_does_not_get_on_and_one_that_drives_does() -> None:
    watch = Standstill(math.dist)
    found = [watch.look({"robot1": (now_s / 16, 0.0), "robot2": (0.5 * now_s, 0.0)}, {}, now_s) for now_s in range(8)]
    assert found[4] == {}
    assert found[7] == {"robot1": (7 / 16, 0.0)}
    assert watch.look({"robot1": (2.0, 0.0)}, {}, 8.0) == {}, "it has got on at last"


def test_a_robot_that_backs_off_and_tries_again_does_not_get_on_until_it_gets_farther() -> None:
    watch = Standstill(math.dist)
    xs = [2.0, 2.2, 1.0, 0.0, 1.0, 2.0, 1.0, 2.6]
    found = [watch.look({"robot1": (x, 0.0)}, {"robot1": (9.0, 0.0)}, now_s) for now_s, x in enumerate(xs)]
    assert found == [{}] * 5 + [{"robot1": (2.2, 0.0)}] * 2 + [{}]
