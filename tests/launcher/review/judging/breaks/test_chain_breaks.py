"""Why chains broke, on tracks made by hand round a corner."""

from __future__ import annotations

import math

import pytest

from launcher.review.judging.breaks.chain_breaks import ChainBreak
from protocol.messages import Point
from tests.launcher.review.judging.made_traces import judge, tracks
from tests.launcher.review.judging.told_breaks import told


def test_a_relay_that_drives_on_leaves_the_agent_behind() -> None:
    """From x = 1, the agent at (9, 2) is seen past the corner (5, 5) as far up as y = 8."""

    def relay(time_s: float) -> Point:
        return (1.0, 1.0 + min(time_s, 8.0))

    records = [*tracks("base", (2.0, 9.0)), *tracks("agent", (9.0, 2.0))]
    records += [*tracks("robot1", relay), *tracks("robot2", (2.0, 9.5))]
    metrics = judge(records)
    (one,) = metrics.chain_breaks
    assert one.at_s == pytest.approx(7.0, abs=0.11)
    assert one.lasted_s == pytest.approx(3.0, abs=0.11)
    assert (one.link, one.moved, one.late) == (("robot1", "agent"), ("robot1",), "robot1")
    assert one.short_m == pytest.approx(0.8)  # it ends 1 m above a line that rises by 3 in 4
    assert one.stood_s == 0.0
    assert told(one).startswith(
        f"{one.at_s:.1f} s, for {one.lasted_s:.1f} s, at (9.0, 2.0) m: robot1 went out of sight of the person. "
        f"In truth, robot1 was {one.short_m:.1f} m from a position that would have closed the gap."
    )


def test_an_agent_that_walks_round_a_corner_is_missed_by_who_stands() -> None:
    def agent(time_s: float) -> Point:
        return (1.0 + min(time_s, 8.0), 1.0)

    records = [*tracks("base", (3.0, 9.0)), *tracks("agent", agent)]
    records += [*tracks("robot1", (4.0, 9.5)), *tracks("robot2", (3.5, 9.5))]
    (one,) = judge(records).chain_breaks
    assert (one.link, one.moved) == (("base", "agent"), ("agent",))
    assert one.at_s == pytest.approx(6.0, abs=0.11)  # the corner halves the way from (3, 9) to (7, 1)
    # In the end the agent is seen from where x + y is at most 10.
    assert one.late == "robot2"
    assert one.short_m == pytest.approx(3.0 / math.sqrt(2.0))
    assert one.stood_s == pytest.approx(3.0, abs=0.11)


def test_a_relay_that_is_gone_is_named() -> None:
    records = [*tracks("base", (2.0, 9.0)), *tracks("agent", (9.0, 2.0)), *tracks("robot2", (3.0, 9.0))]
    (one,) = judge([*records, *tracks("robot1", (1.0, 1.0), 0.0, 4.0)]).chain_breaks
    assert (one.link, one.moved) == (("base", "robot1"), ())
    assert one.late == "robot2"
    assert told(one).startswith("4.1 s, for 5.9 s, at (9.0, 2.0) m: robot1 was down. In truth, robot2 was ")


def test_where_one_robot_is_not_enough_that_is_said() -> None:
    one = ChainBreak(at_s=1.0, lasted_s=2.0, link=("a", "b"), moved=("a", "b"))
    assert ": a and b lost sight of each other. In truth, no single robot could have closed the gap." in told(one)


def test_a_chain_that_holds_has_no_breaks() -> None:
    records = [entry for peer in ("base", "agent", "robot1", "robot2") for entry in tracks(peer, (1.0, 1.0))]
    assert judge(records).chain_breaks == ()
