"""The place where the person was lost is kept while they may want to go there again, and no longer."""

from __future__ import annotations

import pytest

from agents.former_classes import LostPlace
from planning.space import Space
from tests.small_building import HOUSE

DOOR = (5.0, 0.0)
BEHIND = (5.0, 2.0)


def after_a_break(lasts_s, *, is_seen=False):
    lost = LostPlace()
    lost.note(DOOR, 10.0, in_contact=True, is_seen=True)
    for quarter in range(1, round(4 * lasts_s) + 1):
        lost.note(BEHIND, 10.0 + quarter / 4, in_contact=False, is_seen=is_seen)
    lost.note(DOOR, 10.25 + lasts_s, in_contact=True, is_seen=True)
    return lost


def test_the_place_outlasts_the_persons_return():
    assert after_a_break(3.0).place == BEHIND


def test_no_place_is_kept_of_a_short_break_or_of_one_between_robots():
    assert after_a_break(0.5).place is None
    assert after_a_break(3.0, is_seen=True).place is None


@pytest.mark.parametrize(("position", "now_s"), [((5.0, 1.8), 15.0), ((15.0, 0.0), 25.0), (DOOR, 100.0)])
def test_it_is_forgotten_when_the_person_is_there_in_contact_or_far_away_or_long_after(position, now_s):
    lost = after_a_break(3.0)
    lost.note(position, now_s, in_contact=True, is_seen=True)
    assert lost.place is None


def test_a_step_onto_the_stairs_nearby_does_not_count_as_far_away():
    lost = after_a_break(3.0)
    lost.note(HOUSE.place((8.0, 2.2), 2), 15.0, Space.of(HOUSE), in_contact=True, is_seen=True)
    assert lost.place == BEHIND
