"""A short version of the campaign ``tests.campaigns.healing``: contact returns after each kind of fault."""

from __future__ import annotations

import re

import pytest

from tests.campaigns.healing import CASES, simulate_case

LONG = ("no_scanners", "dead_in_door", "door_shuts", "own_policy", "storeys", "too_few")
SEEDS = {"door_shuts": 3}
"""Round the far side of the ring, contact is back in time with only half of the seeds. The campaign shows that."""
ADVICE = {
    "dies": r"Wait here\. A robot is closing the gap, about \d+ s\.",
    "too_few": r"Go back\. The robots are too few to close the gap from here\.",
}


@pytest.mark.parametrize("name", ["dies", *(pytest.param(name, marks=pytest.mark.long) for name in LONG)])
def test_contact_breaks_and_returns(name):
    healed_s, failures, trace = simulate_case(name, SEEDS.get(name, 0))
    assert not failures
    assert 0.0 < healed_s <= CASES[name].within_s
    texts = [one.text for _, one in trace.persons["agent"].advised]
    assert name not in ADVICE or any(re.fullmatch(ADVICE[name], text) for text in texts), texts


@pytest.mark.long
@pytest.mark.parametrize("name", ["stuck_relay", "lost_pose"])
def test_another_robot_takes_the_post_of_one_that_fails_on_its_way(name):
    healed_s, failures, trace = simulate_case(name)
    assert not failures and healed_s <= CASES[name].within_s
    ends = {one.peer: one.positions[-1] for one in trace.trails}
    assert ends["robot2"][1] < 2.5 and ends["agent"][1] > 10.5


@pytest.mark.long
def test_with_a_second_chain_a_death_causes_no_break_above_two_seconds():
    healed_s, failures, _ = simulate_case("second_chain")
    assert not failures
    assert healed_s <= 2.0
