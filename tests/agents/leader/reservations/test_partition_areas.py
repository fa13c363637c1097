"""The book of one part keeps its members apart, begins with their reports, and forgets the silent. Shapely judges."""

import math
from itertools import combinations
from random import Random

import numpy as np
import pytest

from agents.leader.reservations import accounts
from agents.leader.reservations.accounts import GroundNeed
from agents.leader.reservations.partition_areas import PartBook
from agents.robot.steering.held_ground import HeldGround
from planning.steering.grounds import grant_claim
from protocol.messages import Authority, Grants, GroundReport, Term
from tests.agents.leader.reservations.ground_model import BODY, GROUND_M, PERIOD_S, ROUNDING_M, excess_m, overlap_m

STARTS = {"robot1": (0.0, 0.0), "robot2": (1.5, 0.0), "robot3": (1.5, 1.5)}
NEEDS = {name: GroundNeed(start, GROUND_M, 1.5, PERIOD_S) for name, start in STARTS.items()}
TERM = Term(epoch=0, leader="base", incarnation=0)
EAST = tuple((0.5 * step, 0.0) for step in range(5))
"""A claim of the first robot that leads through the start of the second."""


def disc(position):
    return (*position, *position, GROUND_M)


def answer(book, position, claim=(), leader="base"):
    heard = Authority(epoch=0, leader=leader, sequence=book.sequence)
    return GroundReport(heard=heard, holds=(disc(position),), claim=claim)


def claim_east(book, now_s):
    """The holdings after the first robot has answered the last message."""
    book.hear("robot1", 0, answer(book, STARTS["robot1"], EAST), now_s)
    return {one.robot: one for one in book.grant([*STARTS], now_s)}


def reach_m(holdings):
    return max(capsule[2] for capsule in holdings["robot1"].granted)


def drive_about(seed):
    """How far robots get that jump to the end of their ground. Messages are lost and late, and books are replaced."""
    chance = Random(seed)
    places = dict(STARTS)
    goals = dict(STARTS)
    driven_m = 0.0
    under_way = []
    held = {name: HeldGround(name, 0, lambda: TERM, drives_in_parts=True) for name in STARTS}
    for step in range(150):
        now_s = PERIOD_S * step
        is_new = step % 50 == 0
        if is_new:
            book = PartBook("base", NEEDS, now_s)
            under_way = []
        for name, own in held.items():
            if len(own.usable) and chance.random() < 0.7:
                jump = own.usable[chance.randrange(len(own.usable)), 2:4]
                driven_m = driven_m + math.dist(places[name], jump)
                places[name] = tuple(jump.tolist())
                own.commit(jump[None], BODY, now_s)
            if chance.random() < 0.1 or math.dist(places[name], goals[name]) < 0.3:
                goals[name] = chance.uniform(0.0, 3.0), chance.uniform(0.0, 2.0)
            own.let_go(np.array([places[name]]), BODY, now_s, claims=True)
            report = own.report(places[name], BODY, np.linspace(places[name], goals[name], 8)[:5], now_s)
            if is_new or chance.random() < 0.7:
                book.hear(name, 0, report, now_s)
        holdings = book.grant(chance.sample([*STARTS], len(STARTS)), now_s)
        grants = Grants(authority=Authority(epoch=0, leader="base", sequence=book.sequence), holdings=holdings)
        under_way += [(step + chance.choice([0, 0, 0, 1, 4, math.inf]), name, grants) for name in STARTS]
        for _, name, arrived in (one for one in under_way if one[0] == step):
            held[name].take(arrived, TERM, now_s)
        grounds = {name: np.vstack([own.usable, disc(places[name])]) for name, own in held.items()}
        assert all(overlap_m(*pair) <= ROUNDING_M for pair in combinations(grounds.values(), 2)), "shared ground"
        assert all(excess_m(grounds[one.robot], one.within) <= ROUNDING_M for one in holdings), "unknown ground"
    return driven_m


@pytest.mark.parametrize("seed", range(4))
def test_no_two_members_hold_the_same_ground(seed):
    assert drive_about(seed) > 10.0


def test_the_model_finds_a_book_that_ignores_the_others(monkeypatch):
    monkeypatch.setattr(accounts, "grant_claim", lambda a, b, taken, d: grant_claim(a, b, taken[:0], d))
    with pytest.raises(AssertionError, match="shared ground"):
        drive_about(0)


def test_a_book_begins_with_the_reports_and_reserves_nothing_for_robots_that_it_has_not_heard():
    book = PartBook("base", NEEDS, 10.0)
    assert book.grant([*STARTS], 10.0) == ()
    assert reach_m(claim_east(book, 10.1)) == pytest.approx(2.0), "through the start of the second"
    book = PartBook("base", NEEDS, 20.0)
    ground = (1.2, -1.0, 1.2, 1.0, GROUND_M)
    book.hear("robot2", 0, GroundReport(holds=(ground,)), 20.0)
    assert book.is_wanted, "the robot has yet to hear of this book"
    book.grant([*STARTS], 20.0)
    assert -0.3 < overlap_m(claim_east(book, 20.1)["robot1"].granted, ground) <= 0.0


def test_a_robot_is_forgotten_after_two_silent_seconds_and_counts_again_when_it_speaks():
    book = PartBook("base", NEEDS, 0.0)
    book.grant([], 0.0)
    book.hear("robot2", 0, answer(book, STARTS["robot2"]), 0.0)
    holdings = claim_east(book, 1.9)
    assert "robot2" in holdings and reach_m(holdings) <= 1.0
    holdings = claim_east(book, 2.1)
    assert "robot2" not in holdings and reach_m(holdings) == pytest.approx(2.0)
    book.hear("robot2", 0, answer(book, (5.0, 5.0)), 2.2)
    assert claim_east(book, 2.2)["robot2"].within[:2] == (5.0, 5.0)


def test_a_robot_that_has_turned_to_another_book_keeps_only_what_it_reports():
    book = PartBook("base", NEEDS, 0.0)
    book.grant([], 0.0)
    granted = np.array(claim_east(book, 0.0)["robot1"].granted)
    for now_s, keeps in ((1.0, True), (2.1, False)):
        book.hear("robot1", 0, answer(book, STARTS["robot1"], EAST, leader="robot3"), now_s)
        (holding,) = book.grant([*STARTS], now_s)
        assert not holding.granted
        assert (excess_m(granted, holding.within) <= ROUNDING_M) == keeps


def test_an_answer_to_an_earlier_book_of_the_same_keeper_earns_no_ground():
    earlier = PartBook("base", NEEDS, 0.0)
    for step in range(10):
        earlier.grant([], PERIOD_S * step)
    book = PartBook("base", NEEDS, 1.0)
    for step in range(10, 25):
        book.hear("robot1", 0, answer(earlier, STARTS["robot1"], EAST), PERIOD_S * step)
        assert not book.grant([*STARTS], PERIOD_S * step)[0].granted
    assert book.sequence > earlier.sequence
    assert claim_east(book, 2.5)["robot1"].granted


@pytest.mark.parametrize("order", [["robot1", "robot2"], ["robot2", "robot1"], ["robot2"]])
def test_of_two_claims_to_one_place_the_first_in_the_order_gets_it(order):
    book = PartBook("base", NEEDS, 0.0)
    middle = (0.75, 0.0)
    book.grant([], 0.0)
    for name in ("base", "robot1", "robot2"):
        start = STARTS.get(name, middle)
        book.hear(name, 0, answer(book, start, (start, middle)), 0.1)
    granted = {one.robot: one.granted for one in book.grant(order, 0.1)}
    assert [name for name, ground in granted.items() if overlap_m(ground, (*middle, *middle, 0.0)) > 0.0] == order[:1]
    assert "base" not in granted and ("robot1" in order or not granted["robot1"])
