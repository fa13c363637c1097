"""The place where the person was lost is kept while they may want to go there again, and no longer."""

from __future__ import annotations

import math

import pytest

from agents.belief.links.link_failure import follow_failure
from planning.space import ONE_FLOOR, Space
from tests.small_building import HOUSE

DOOR = (5.0, 0.0)
BEHIND = (5.0, 2.0)


def in_contact(failure, position, now_s, space=ONE_FLOOR):
    return follow_failure(failure, math.inf, position, (), space, now_s, is_seen=True)


def after_a_break(lasts_s, *, is_seen=False):
    failure = None
    for quarter in range(1, round(4 * lasts_s) + 1):
        failure = follow_failure(failure, -math.inf, BEHIND, (), ONE_FLOOR, 10.0 + quarter / 4, is_seen=is_seen)
    return in_contact(failure, DOOR, 10.25 + lasts_s)


def test_the_place_outlasts_the_persons_return():
    assert after_a_break(3.0).lost_at == BEHIND


def test_no_place_is_kept_of_a_short_break_or_of_one_between_robots():
    assert after_a_break(0.5).lost_at is None
    assert after_a_break(3.0, is_seen=True).lost_at is None


@pytest.mark.parametrize(("position", "now_s"), [((5.0, 1.8), 15.0), ((15.0, 0.0), 25.0), (DOOR, 100.0)])
def test_it_is_forgotten_when_the_person_is_there_in_contact_or_far_away_or_long_after(position, now_s):
    failure = in_contact(after_a_break(3.0), position, now_s)
    assert failure is None or failure.lost_at is None


def test_a_step_onto_the_stairs_nearby_does_not_count_as_far_away():
    failure = in_contact(after_a_break(3.0), HOUSE.place((8.0, 2.2), 2), 15.0, Space.of(HOUSE))
    assert failure.lost_at == BEHIND
