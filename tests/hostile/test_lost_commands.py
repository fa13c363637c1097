"""A base whose delay varies by more than a control period loses short commands, and its robot stops for that."""

import math

import pytest
from msgspec import structs

from agents.core.plug_ins import DriverChoice
from agents.core.wheel_limits import BUILT_IN_LIMITS
from agents.robot.perception.measured_motion import MotionWatch
from tests.missions import steered_body
from tests.planning.guard.scenes import MISSION

BODY = steered_body(structs.replace(MISSION, drivers={"robot1": DriverChoice(driver="any")}), BUILT_IN_LIMITS)
TICKS = 10
"""Steps of the base in a control period of 0.1 s."""


def inch(loses_until_s, for_s):
    """A robot is told to go and to stop in turn, as far as the check allows. Its poses are on time.

    Until the given time, each command to go reaches the base together with the stop that follows it.
    Returns the speed that the check allows in each period, and the delays that it has named.
    """
    watch = MotionWatch(BODY)
    position_m = speed_m_s = 0.0
    allowed_m_s = []
    named_s = set()

    for period in range(round(10 * for_s)):
        now_s = 0.1 * period
        allowed_m_s.append(watch.see((position_m, 0.0), 0.0, now_s).trusted_m_s)
        named_s.add(watch.odometry.delay_s)

        told_m_s = min(0.6 * (period % 2), allowed_m_s[-1])
        watch.log.tell(told_m_s, 0.0, BODY.lasts_s, now_s)

        obeyed_m_s = 0.0 if now_s < loses_until_s else told_m_s
        for _ in range(TICKS):
            speed_m_s += max(-0.03, min(obeyed_m_s - speed_m_s, 0.03))
            position_m += 0.01 * speed_m_s
    return allowed_m_s, named_s - {None}


def test_a_robot_whose_base_obeys_each_short_command_is_not_stopped():
    assert set(inch(0.0, 3.0)[0]) == {math.inf}


def test_a_robot_whose_base_loses_its_short_commands_stands_for_5_s_names_no_delay_and_drives_on():
    allowed_m_s, named_s = inch(2.0, 10.0)
    assert 0.1 * allowed_m_s.count(0.0) == pytest.approx(5.5, abs=1.0)
    assert not named_s
    assert allowed_m_s[-1] == math.inf
