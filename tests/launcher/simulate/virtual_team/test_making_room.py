"""A short version of the campaign ``tests.campaigns.making_room``: robots let a person out through a door."""

from __future__ import annotations

import pytest

from tests.campaigns.making_room import LONGEST_S, Visit, hold_up


@pytest.mark.long
@pytest.mark.parametrize("visit", [Visit("scanners", 0.9, 0.0, 1.0), Visit("wheels", 1.2, 2.0, 2.0)], ids=str)
def test_a_person_who_turns_round_behind_a_door_is_not_held_up(visit):
    held_s, failures = hold_up(visit)
    assert not failures
    assert held_s <= LONGEST_S
