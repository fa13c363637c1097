"""A short version of the campaign ``tests.campaigns.healing``: contact returns after each kind of fault."""

from __future__ import annotations

import math
import re

import pytest

from launcher.review.judging.report import measure
from planning.environment import Environment
from tests.campaigns.healing import CASES, RING, STRIKES_S, Case, fault, simulate_case
from tests.further import further

OTHERS = ("no_scanners", "door_shuts", "own_policy", "dead_in_door", "storeys", "too_few", "4_jackal_dies")
ADVICE = {
    "dies": r"Wait here\. A robot is closing the gap, about \d+ s\.",
    "too_few": r"Go back\. The robots are too few to close the gap from here\.",
}


@pytest.mark.parametrize("name", ["dies", *further(*OTHERS)])
def test_contact_breaks_and_returns(name):
    healed_s, failures, trace = simulate_case(name)
    assert not failures
    assert 0.0 < healed_s <= CASES[name].within_s
    texts = [one.text for _, one in trace.persons["agent"].advised]
    assert name not in ADVICE or any(re.fullmatch(ADVICE[name], text) for text in texts), texts
    if name == "dies":
        gap = measure(trace, Environment(RING["outer"], RING["holes"])).chain_breaks[0]
        assert gap.closed_by and gap.response.missed == "robot1"
        assert "robot1" in gap.diagnosis.remedy
        assert "mender" in {one.task.source for at_s, _, one in trace.obeyed if one.task and at_s > gap.at_s}


@pytest.mark.long
def test_a_robot_leads_while_the_base_station_is_down_and_contact_returns_with_it(monkeypatch):
    monkeypatch.setitem(CASES, "staged", Case(fault("kill", "leader", more="for_s = 4.0\n"), 7.0, ()))
    healed_s, failures, trace = simulate_case("staged")
    takeover = measure(trace, Environment(RING["outer"], RING["holes"])).takeovers[0]
    assert takeover.before == "base" and takeover.after.startswith("robot")
    assert not failures and healed_s <= 7.0


@pytest.mark.long
@pytest.mark.further
@pytest.mark.parametrize("name", ["lost_pose", "stuck_relay"])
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


@pytest.mark.long
@pytest.mark.parametrize("seed", [0, *further(1, 2)])
def test_a_spare_stays_far_enough_from_a_standing_tag_to_turn_round_and_close_a_gap(seed):
    healed_s, failures, trace = simulate_case("2_jackal_dies", seed)
    (spare,) = (trail for trail in trace.trails if trail.peer == "robot2")
    assert not failures
    assert 0.0 < healed_s <= CASES["2_jackal_dies"].within_s
    assert math.dist(spare.position_at(STRIKES_S + 1.0), (1.2, 11.0)) > 2.2


@pytest.mark.long
@pytest.mark.further
def test_the_chain_forms_round_the_ring_if_a_wreck_closes_the_corner():
    healed_s, failures, trace = simulate_case("3_jackal_wreck")
    ends = {trail.peer: trail.positions[-1] for trail in trace.trails}
    assert not failures
    assert 0.0 < healed_s <= CASES["3_jackal_wreck"].within_s
    assert math.dist(ends["robot1"], (0.65, 2.4)) < 0.1, "the wreck lies in the corner"
    assert max(ends["robot2"][0], ends["robot3"][0]) > 13.5, "a robot relays in the eastern corridor"
