"""A robot drives as the leader that it obeys orders, and says how far it is."""

from __future__ import annotations

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st
from msgspec import structs

from agents.driver import patience_s
from agents.thesis.stages.robot import LONG_S
from protocol.buses.bus import PeerVanished
from protocol.messages import (
    Authority,
    Heartbeat,
    OrderedMotion,
    Progress,
    State,
)
from tests.agents.conftest import make_mission
from tests.agents.life import Life
from tests.agents.thesis.stages.ordered_robot import certify, go, make_robot, order, say, send, state, tracks, way


def test_waits_and_says_so_until_it_hears_orders(life: Life) -> None:
    life.live_until(2.0)
    assert state(life).mode == "waiting"
    assert life.driver.pose() == (0.0, 0.0)
    assert sum(isinstance(body, State) for _, body in life.said) == 21
    assert not any(isinstance(body, Heartbeat) for _, body in life.said), "whoever says where it is lives"
    assert len(tracks(life)) == 21


def test_goes_its_way_at_full_speed_and_arrives_exactly(life: Life) -> None:
    life.live_until(0.25)
    send(life, go((0.0, 0.0), (0.6, 0.8)))
    life.live_until(0.75)
    assert life.driver.pose() == pytest.approx((0.3, 0.4))
    said = state(life)
    assert said.mode == "moving"
    assert said.obeying == Authority(epoch=0, leader="base", sequence=2)
    assert (said.target, said.path[1:]) == ((0.6, 0.8), ((0.6, 0.8),))
    life.live_until(1.5)
    assert life.driver.pose() == pytest.approx((0.6, 0.8), abs=1e-12)
    assert state(life).mode == "arrived"
    assert state(life).velocity == (0.0, 0.0)


def test_placements_alone_send_it_nowhere(life: Life) -> None:
    life.hear(order(1))
    life.live_until(2.0)
    assert (state(life).mode, state(life).obeying) == ("holding", Authority(epoch=0, leader="base", sequence=1))
    assert life.driver.pose() == (0.0, 0.0)


def test_does_not_move_before_the_motion_is_certified(life: Life) -> None:
    life.hear(order(1))
    life.live_until(0.5)
    life.hear(order(2, go((0.0, 0.0), (5.0, 0.0))))
    life.live_until(1.0)
    assert (life.driver.pose(), state(life).mode, state(life).progress) == ((0.0, 0.0), "holding", None)
    certify(life)
    life.live_until(2.0)
    assert life.driver.pose() == pytest.approx((1.0, 0.0))


def test_says_at_once_that_it_accepts_and_that_it_has_finished_a_stage(life: Life) -> None:
    life.live_until(0.03)
    send(life, go((0.0, 0.0), (0.25, 0.0), (1.0, 0.0)))
    life.live_until(1.0)
    changes: dict[int, float] = {}
    for time_s, said in life.all_said(State):
        if said.progress is not None:
            changes.setdefault(said.progress.finished, time_s)
    assert changes[0] == pytest.approx(0.03)
    assert changes[1] == pytest.approx(0.28)
    assert len(tracks(life)) == 11  # the recording keeps its rhythm


def test_yields_to_the_others_and_goes_on_when_it_hears_that_they_are_farther(life: Life) -> None:
    still = (0, 0, 0, 0)
    order_2 = OrderedMotion(
        plan=7,
        revision=0,
        first_stage=0,
        released=2,
        connection="none",
        ways=(
            way("base", (1.0, 1.0), stages=still),
            way("robot1", (0.0, 0.0), (1.0, 0.0), stages=(0, 0, 0, 1)),
            way("robot2", (1.0, 0.0), (6.0, 5.0), stages=(0, 1, 1, 1)),  # begins in its way
        ),
    )
    send(life, order_2)
    life.live_until(LONG_S + 0.5)
    assert (life.driver.pose(), state(life).mode) == ((0.0, 0.0), "yielding")
    assert life.logs[-1].text == f"has waited {LONG_S:g} s for robot2"
    logs = len(life.logs)
    there = State(
        position=(6.0, 5.0),
        velocity=(0.0, 0.0),
        mode="yielding",
        progress=Progress(epoch=0, plan=7, revision=0, finished=1),
    )
    life.hear(say("robot2", there))
    life.live_until(2.9)
    assert life.driver.pose() == pytest.approx((2.9 - LONG_S - 0.5, 0.0))
    assert len(life.logs) == logs


@pytest.mark.parametrize(("aside_m", "blocks"), [(0.0, True), (2.0, False)])
def test_refuses_a_way_through_a_robot_that_the_leader_has_forgotten(life: Life, aside_m: float, blocks: bool) -> None:
    """A leader that has restarted does not know where robot2 has died."""
    life.hear(say("robot2", State(position=(3.0, aside_m), velocity=(0.0, 0.0), mode="holding")))
    life.hear(order(1))
    life.live_until(0.1)
    motion = go((0.0, 0.0), (5.0, 0.0))
    life.hear(order(2, structs.replace(motion, ways=motion.ways[:2])))
    life.live_until(0.3)
    assert ("robot2 is not at its start, and blocks the path at" in state(life).refusing) == blocks
    assert bool(life.jobs) != blocks, "only a way that it accepts is certified"


def test_yields_until_more_is_released(life: Life) -> None:
    way_out = ((0.0, 0.0), (1.0, 0.0), (2.0, 0.0))
    send(life, go(*way_out, released=0))
    life.live_until(1.5)
    assert (life.driver.pose(), state(life).mode) == ((1.0, 0.0), "yielding")
    life.hear(order(3, go(*way_out)))
    life.live_until(2.0)
    assert life.driver.pose() == pytest.approx((1.5, 0.0))
    assert life.jobs == []  # it was certified before


@settings(deadline=None)
@given(st.permutations([(0, 1), (0, 2), (1, 1), (1, 2), (2, 1), (2, 2)]))
def test_does_what_the_latest_order_says_whatever_the_order_of_arrival(arrivals: list[tuple[int, int]]) -> None:
    life = Life(make_robot(make_mission()))
    for epoch, sequence in arrivals:
        motion = go((0.0, 0.0), (float(epoch), 1.0)) if sequence == 2 else None
        life.hear(order(sequence, motion, epoch=epoch))
        life.live_until(life.now_s + 0.02)
    life.live_until(0.2)
    assert state(life).obeying == Authority(epoch=2, leader="base", sequence=2)
    news = [arrival for place, arrival in enumerate(arrivals) if arrival == max(arrivals[: place + 1])]
    while life.jobs:
        certify(life)
    life.live_until(3.1)
    if any(sequence == 1 for _, sequence in news):
        assert life.driver.pose() == pytest.approx((2.0, 1.0))
    else:  # nobody has told it to hold before
        assert (life.driver.pose(), state(life).mode) == ((0.0, 0.0), "holding")


def test_another_leader_begins_afresh_and_until_it_does_the_robot_stands(life: Life) -> None:
    send(life, go((0.0, 0.0), (5.0, 0.0)))
    life.live_until(1.0)
    life.hear(order(1, go((1.0, 0.0), (1.0, 5.0)), epoch=1, leader="robot2", sender="robot2"))
    life.live_until(1.5)
    assert (life.driver.pose(), state(life).mode) == ((1.0, 0.0), "holding")
    assert state(life).refusing == "plan 0 is new, and robot1 was not ordered to hold first"
    life.hear(order(2, epoch=1, leader="robot2", sender="robot2"))
    life.live_until(1.5)
    assert (state(life).progress, state(life).obeying) == (None, Authority(epoch=1, leader="robot2", sequence=2))
    life.hear(order(3, go((1.0, 0.0), (1.0, 5.0)), epoch=1, leader="robot2", sender="robot2"))
    certify(life)
    life.live_until(2.5)
    assert life.driver.pose() == pytest.approx((1.0, 1.0))
    assert state(life).progress == Progress(epoch=1, plan=0, revision=0, finished=0)


def test_stands_when_nobody_is_obeyed_and_goes_on_with_the_same_leader(life: Life) -> None:
    motion = go((0.0, 0.0), (10.0, 0.0))
    send(life, motion)
    life.live_until(2.0)
    life.hear(order(3, motion))
    life.live_until(6.0)
    assert state(life).mode == "holding"
    assert life.driver.pose() == pytest.approx((5.0, 0.0))
    life.hear(order(3, motion))  # an echo of old orders renews nothing
    life.live_until(7.0)
    assert life.driver.pose() == pytest.approx((5.0, 0.0))
    life.hear(order(4, motion))
    life.live_until(8.0)
    assert life.driver.pose() == pytest.approx((6.0, 0.0))
    assert state(life).mode == "moving"
    assert life.jobs == []


def test_stands_while_it_does_not_know_where_it_is_and_says_so(life: Life) -> None:
    life.live_until(0.25)
    send(life, go((0.0, 0.0), (2.0, 0.0)))
    life.live_until(0.75)
    life.lost = True
    life.live_until(1.5)
    said = state(life)
    assert (said.lost, said.velocity, said.mode) == (True, (0.0, 0.0), "holding")
    assert said.progress is not None, "others still have to wait for it"
    assert life.driver.pose() == pytest.approx((0.55, 0.0), abs=0.051)
    life.lost = False
    life.hear(order(3, go((0.0, 0.0), (2.0, 0.0))))
    life.live_until(3.5)
    assert not state(life).lost
    assert life.driver.pose() == pytest.approx((2.0, 0.0))


def test_holds_at_once_when_told_to_and_says_so(life: Life) -> None:
    send(life, go((0.0, 0.0), (5.0, 0.0)))
    life.live_until(0.55)
    life.hear(order(3))
    life.live_until(0.55)
    said = state(life)
    assert (said.mode, said.velocity, said.progress, said.position) == ("holding", (0.0, 0.0), None, (0.55, 0.0))
    life.live_until(1.0)
    assert life.driver.pose() == pytest.approx((0.55, 0.0))
    assert life.logs[-1].text == "decision 3: ordered to hold"


def test_a_mind_that_hangs_does_not_drive_on(life: Life) -> None:
    send(life, go((0.0, 0.0), (10.0, 0.0)))
    life.live_until(1.0)
    life.driver.advance(9.0)
    assert life.driver.pose()[0] == pytest.approx(1.0 + patience_s(10.0), abs=0.11)


def test_the_loss_of_others_is_not_its_business(life: Life) -> None:
    before = len(life.said)
    life.hear(PeerVanished("base"))
    assert len(life.said) == before
