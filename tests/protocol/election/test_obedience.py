"""Who is obeyed, until when, and which orders are not taken."""

from __future__ import annotations

import math

import pytest
from hypothesis import assume, given
from hypothesis import strategies as st

from protocol.core import PeerSaid, Tick, TickAt, Written
from protocol.election.ballot import CAUTION, CLOCK_DRIFT
from protocol.election.election import (
    LEASE_S,
)
from protocol.election.obedience import Obedience, Obeys, ObeysNobody
from protocol.messages import LastHeard, Vote, Warrant
from tests.protocol.election.one_voter import (
    asked,
    candidate_with_votes,
    obedient,
    order,
    order_of,
    peer,
    request,
    term,
    votes,
)


def test_who_has_no_vote_answers_with_a_mark_and_obeys() -> None:
    agent = peer("agent")
    (vote,) = votes(asked(agent, 5.0, request(3)))
    assert not vote.granted
    warrant = Warrant(lease_s=0.5 / CAUTION, marks=(LastHeard(peer="agent", mark=vote.mark),))
    effects = asked(agent, 5.2, request(3, "0.2", warrant))
    assert Obeys(term(3)) in effects
    assert votes(effects)[0].promise is None
    assert effects[-1] == TickAt(5.5)
    effects = agent.handle(Tick(), 5.5)
    assert [type(effect) for effect in effects] == [ObeysNobody, TickAt]
    assert effects[-1] == TickAt(math.inf)
    assert votes(asked(agent, 6.0, request(2)))[0].promise == term(3), "so that leaders take a higher epoch"


def test_an_order_runs_out_by_the_clock_of_who_obeys_counted_from_its_mark() -> None:
    robot, mark = obedient(now_s=100.0)
    authority, warrant = order(mark)
    assert robot.obedience.take("deployment", authority, term(5), warrant, 100.5) == ""
    assert robot.obedience.obeyed(100.59) == term(5)
    assert robot.obedience.obeyed(100.61) is None
    authority, warrant = order(mark, sequence=2)
    assert robot.obedience.take("deployment", authority, term(5), warrant, 100.61).startswith("stale")
    authority, warrant = order(mark, lease_s=1e9, sequence=2)
    assert robot.obedience.take("deployment", authority, term(5), warrant, 100.89) == ""
    assert robot.obedience.obeyed(100.91) is None, "nobody holds a lease for longer than a lease"


def test_a_mark_that_the_leader_has_had_for_a_while_makes_an_order_last() -> None:
    for age_s, until_s in ((0.0, 100.36), (0.01, 100.369), (0.4, 100.72), (9.0, 100.9)):
        robot, mark = obedient(now_s=100.0)
        heard = (LastHeard(peer="robot1", mark=mark, age_s=age_s),)
        authority, _ = order(mark)
        assert robot.obedience.take("deployment", authority, term(5), Warrant(lease_s=0.4, marks=heard), 100.1) == ""
        assert robot.obedience.until_s == pytest.approx(until_s), age_s


def test_a_leader_says_how_long_ago_it_heard_a_mark() -> None:
    base, persist = candidate_with_votes(now_s=0.1)
    base.handle(Written(persist.token), 0.15)
    base.handle(PeerSaid("robot2", 0, Vote(candidate="base", correlation="0.9", granted=False, mark="0.7")), 0.2)
    warrant = base.warrant(0.5)
    assert warrant is not None
    ages = {(heard.peer, heard.mark): heard.age_s for heard in warrant.marks}
    own = next(mark for name, mark in ages if name == "base")
    assert ages == pytest.approx({("base", own): 0.0, ("robot1", "0.1"): 0.4, ("robot2", "0.7"): 0.3})


DRIFTS = st.sampled_from([1.0 - CLOCK_DRIFT, 1.0, 1.0 + CLOCK_DRIFT])


@given(st.floats(-2.0, 0.9), st.floats(0.0, 2.0), st.floats(0.0, 2.0), DRIFTS, DRIFTS)
def test_nobody_obeys_when_the_lease_has_ended_that_an_order_was_given_in(
    said_s: float, heard_after_s: float, given_after_s: float, leader: float, hearer: float
) -> None:
    """By true time, since a majority was asked that voted after that: it is bound for a lease by its fastest clock."""
    given_s = said_s + heard_after_s + given_after_s
    lease_s = CAUTION * LEASE_S - leader * given_s
    assume(given_s >= 0.0 and lease_s > 0.0)
    obedience = Obedience("robot1", 0, LEASE_S, None)
    age_s = leader * given_after_s
    heard = LastHeard(peer="robot1", mark=obedience.mark(hearer * said_s), age_s=age_s)
    obedience.heed(term(1), Warrant(lease_s=lease_s, marks=(heard,)), hearer * said_s)
    assert obedience.until_s / hearer <= CAUTION * LEASE_S / leader + 1e-9
    assert CAUTION * LEASE_S / leader <= LEASE_S / (1.0 + CLOCK_DRIFT)


def test_orders_that_are_not_taken() -> None:
    robot, mark = obedient()
    take = robot.obedience.take
    assert take("deployment", *order_of(order(mark, sequence=4)), 0.1) == ""
    assert take("deployment", *order_of(order(mark, sequence=4)), 0.1) == "a newer order has already been accepted"
    assert take("topology", *order_of(order(mark, sequence=3)), 0.1) == "", "kinds may overtake each other"
    assert take("deployment", *order_of(order("0.999", sequence=5)), 0.1).startswith("stale")
    assert take("deployment", *order_of(order(mark, sequence=5, epoch=6)), 0.1).startswith("this peer has not voted")
    authority, warrant = order(mark, sequence=5)
    assert (
        take("deployment", authority, term(5, "robot2"), warrant, 0.1) == "its sender is not the leader that it names"
    )
    assert take("deployment", authority, term(5, incarnation=1), warrant, 0.1).startswith("this peer has not voted")
    other = Warrant(lease_s=0.6, marks=(LastHeard(peer="robot2", mark=mark),))
    assert take("deployment", authority, term(5), other, 0.1).startswith("stale"), (
        "it brings back nothing of this robot"
    )


def test_a_restarted_robot_knows_no_mark_of_before() -> None:
    _, mark = obedient(now_s=0.0)
    robot = peer(promise=term(5), now_s=0.1, incarnation=1)
    assert robot.obedience.take("deployment", *order_of(order(mark)), 0.2).startswith("stale")


def test_marks_do_not_fill_the_memory() -> None:
    robot = peer()
    said = {vote.mark for i in range(5_000) for vote in votes(asked(robot, i * 4e-4, request(5, f"0.{i}")))}
    assert 150 <= len(said) <= 210
    assert len(robot.obedience._said_s) <= 100
