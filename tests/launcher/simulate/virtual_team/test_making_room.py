"""A short version of the campaign ``tests.campaigns.making_room``: robots let a person out through a door."""

from __future__ import annotations

import pytest

from tests.campaigns.making_room import LONGEST_S, Visit, hold_up


@pytest.mark.long
def test_a_person_who_turns_round_behind_a_door_is_not_held_up():
    held_s, failures = hold_up(Visit("wheels", 1.2, 2.0, 2.0))
    assert not failures
    assert held_s <= LONGEST_S


@pytest.mark.long
@pytest.mark.further
def test_right_behind_a_narrow_door_they_are_held_up_for_no_longer_on_average():
    """Chance decides whether two robots stop abreast in the corridor, so one mission says little."""
    held_s, failures = zip(*(hold_up(Visit("scanners", 0.9, 0.0, 1.0, seed)) for seed in range(4)), strict=True)
    assert not any(failures)
    assert sum(one > LONGEST_S for one in held_s) <= 1
    assert sum(held_s) / len(held_s) <= LONGEST_S
