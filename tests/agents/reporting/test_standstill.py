"""Which robots have not got on."""

from __future__ import annotations

from agents.reporting.standstill import Standstill


def test_a_robot_that_creeps_does_not_get_on_and_one_that_drives_does() -> None:
    watch = Standstill()
    found = [watch.look({"robot1": (now_s / 16, 0.0), "robot2": (0.5 * now_s, 0.0)}, now_s) for now_s in range(8)]
    assert found[4] == {}
    assert found[7] == {"robot1": (7 / 16, 0.0)}
    assert watch.look({"robot1": (2.0, 0.0)}, 8.0) == {}, "it has got on at last"
