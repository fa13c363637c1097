"""A robot that finds the agent stands until its way is taken back, and not for ever."""

from msgspec import structs

from agents.driving.handing_back import Stay, cut_short
from agents.driving.stop_rule import FOUND_S, StopRule
from agents.leading.orders import first_order, is_decision, renew
from protocol.messages import ChainReason
from tests.agents.driving.staged_rows import EPOCH, follower, motion

ROWS = structs.replace(motion([[1, 1, 1], [1, 1, 1]], released=1), takes_back=True)
FOLLOW, SEARCH = (structs.replace(first_order("base"), why=ChainReason(searches=one)) for one in (False, True))
HERE = (0.5, 0.0)


def step(rule, mine, now_s, orders=FOLLOW):
    """Whether a robot that sees the agent stops."""
    mine.steer(HERE)
    stops = rule.stops(orders, now_s, sees=True)
    rule.hand_back(HERE, now_s, held_up=False, stands=stops)
    return stops


def test_only_who_searches_and_sees_the_agent_stops():
    rule = StopRule(follower(ROWS), 0.0)
    assert not rule.stops(FOLLOW, 0.0, sees=True)
    assert not rule.stops(SEARCH, 0.1, sees=False)
    assert rule.stops(SEARCH, 0.2, sees=True)


def test_it_hands_back_again_after_a_revision_that_was_planned_before():
    mine = follower(ROWS)
    rule = StopRule(mine, 0.0)
    assert step(rule, mine, 0.0, SEARCH)
    mine.accept(EPOCH, structs.replace(ROWS, revision=1))
    assert step(rule, mine, 0.2) and mine.progress.stays_at == HERE
    mine.accept(EPOCH, structs.replace(cut_short(ROWS, {"robot0": Stay(0, HERE)}), revision=2))
    step(rule, mine, 0.4)
    assert not step(rule, mine, 0.5) and mine.progress.stays_at is None


def test_it_drives_on_if_nothing_is_taken_back_and_stops_again_in_the_next_search_only():
    mine = follower(ROWS)
    rule = StopRule(mine, 0.0)
    assert step(rule, mine, 0.0, SEARCH)
    mine.accept(EPOCH, structs.replace(ROWS, revision=1))
    assert not step(rule, mine, FOUND_S, SEARCH) and mine.progress.stays_at is None
    assert not step(rule, mine, 5.0)
    assert step(rule, mine, 6.0, SEARCH)


def test_orders_tell_of_a_search_although_the_chain_stays_as_it_is():
    for before, plan in ((FOLLOW, SEARCH), (SEARCH, FOLLOW)):
        orders = renew(before, plan, decides=is_decision(plan, before))
        assert StopRule(follower(ROWS), 0.0).stops(orders, 0.0, sees=True) == (plan is SEARCH)
