"""A short version of the campaign ``tests.campaigns.healing``: contact returns after each kind of fault."""

from __future__ import annotations

import pytest

from tests.campaigns.healing import CASES, simulate_case

LONG = ("no_scanners", "dead_in_door", "door_shuts", "own_policy", "storeys", "too_few")


@pytest.mark.parametrize("name", ["dies", *(pytest.param(name, marks=pytest.mark.long) for name in LONG)])
def test_contact_breaks_and_returns(name):
    healed_s, failures, _ = simulate_case(name)
    assert not failures
    assert 0.0 < healed_s <= CASES[name].within_s


@pytest.mark.long
def test_with_a_second_chain_a_death_causes_no_break_above_two_seconds():
    healed_s, failures, _ = simulate_case("second_chain")
    assert not failures
    assert healed_s <= 2.0
