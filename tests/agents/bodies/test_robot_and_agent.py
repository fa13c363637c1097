"""A robot stops for the agent, goes on when that has gone, and gives up its way if that does not go."""

from __future__ import annotations

import math

import pytest

from agents.driving.standoff import PATIENCE_S
from protocol.messages import Point
from tests.agents.bodies.ordered_robot import go, intend, make_robot, order, send, state
from tests.agents.conftest import make_mission
from tests.agents.life import Life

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


def test_gives_up_its_way_to_an_agent_that_stays() -> None:
    life = Life(make_robot(make_mission(), AGENT))
    motion = go((0.0, 0.0), (4.0, 0.0))
    send(life, motion)
    for sequence in range(3, 10):
        meet(life, AGENT, 0.5 * (sequence - 2))
        life.hear(order(sequence, motion))
    assert state(life).progress is None
    assert "path abandoned" in life.logs[-1].text, "the plan that the leader repeats meanwhile is worth no warning"
    assert state(life).refusing == life.logs[-1].text
    stood_s = min(time_s for time_s, said in life.all_said(type(state(life))) if said.mode == "yielding")
    gave_up_s = min(time_s for time_s, said in life.all_said(type(state(life))) if time_s > 1.0 and not said.progress)
    assert gave_up_s - stood_s == pytest.approx(PATIENCE_S, abs=0.31)
    assert math.dist(life.driver.pose(), AGENT) > 0.4
