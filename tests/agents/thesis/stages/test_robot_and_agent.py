"""A robot that drives in stages stops for the agent, and goes on when the agent has gone."""

from __future__ import annotations

import pytest

from protocol.messages import Point
from tests.agents.conftest import make_mission
from tests.agents.life import Life
from tests.agents.thesis.stages.ordered_robot import go, intend, make_robot, order, send, state

AGENT = (2.0, 0.0)


def meet(life: Life, agent: Point, until_s: float) -> None:
    """The agent says all the time that it stands there."""
    while life.now_s < until_s - 1e-9:
        life.hear(intend(agent, life.now_s))
        life.live_until(life.now_s + 0.1)


def test_stops_before_the_agent_and_goes_on_after_it() -> None:
    life = Life(make_robot(make_mission(), AGENT))
    send(life, go((0.0, 0.0), (4.0, 0.0)))
    meet(life, AGENT, 2.5)
    x, _ = life.driver.pose()
    assert 0.4 < AGENT[0] - x < 0.6
    assert (state(life).mode, state(life).velocity) == ("yielding", (0.0, 0.0))
    life.hear(order(3, go((0.0, 0.0), (4.0, 0.0))))
    meet(life, (2.0, 3.0), 5.5)
    assert life.driver.pose() == pytest.approx((4.0, 0.0))
