"""Every transition of a partition is walked, and the machine has no others."""

from itertools import product

import pytest

from agents.policies.team_state import DUTIES, RUNGS, Facts, Planner, TeamState, next_state, select_planner

SERVING, SEARCHING, MENDING = DUTIES
MENDING_FIRST, RETURNING_SECOND, RETURNING_FIRST, MENDING_SECOND, GOING_HOME, WITHOUT_BASE = RUNGS
TRYING = [one for one in RUNGS if one is not WITHOUT_BASE]
LAST_TRIES = [RETURNING_SECOND, MENDING_SECOND, GOING_HOME]
ALL_FACTS = [Facts(*values) for values in product((False, True), repeat=len(Facts._fields))]

TRANSITIONS = [
    (TeamState, "", SERVING),
    (TeamState, "is_person_lost", SEARCHING),
    (TeamState, "can_mend is_person_lost", MENDING),
    (DUTIES, "is_route_weak", SERVING),
    (DUTIES, "is_cut_off can_mend", MENDING_FIRST),
    (DUTIES, "is_cut_off has_driven_out is_mending_hopeless", RETURNING_FIRST),
    (DUTIES, "is_cut_off is_mending_hopeless", RETURNING_SECOND),
    ([MENDING_FIRST], "is_cut_off has_rung_failed can_go_home", RETURNING_SECOND),
    ([RETURNING_FIRST], "is_cut_off has_rung_failed can_go_home", MENDING_SECOND),
    (LAST_TRIES, "is_cut_off has_rung_failed can_go_home", GOING_HOME),
    (LAST_TRIES, "is_cut_off has_rung_failed", WITHOUT_BASE),
    (TRYING, "is_cut_off is_robot_gone has_rung_failed", MENDING_FIRST),
    (TeamState, "is_cut_off is_base_silent has_driven_out is_robot_gone", WITHOUT_BASE),
    ([WITHOUT_BASE], "is_cut_off is_robot_gone has_rung_failed can_go_home", WITHOUT_BASE),
    *(([one], "is_cut_off can_mend is_person_lost has_driven_out can_go_home", one) for one in RUNGS),
    *(([one], "is_route_weak can_mend", one) for one in RUNGS),
]
"""The states from which a transition leads, the facts that are true, and the next state."""


@pytest.mark.parametrize(("states", "true", "then"), TRANSITIONS)
def test_a_transition_is_taken(states, true, then):
    facts = Facts(**dict.fromkeys(true.split(), True))
    assert {next_state(one, facts) for one in states} == {then}


def test_no_facts_lead_to_another_transition():
    listed = {(one, then) for states, _, then in TRANSITIONS for one in states}
    assert {(one, next_state(one, facts)) for one in TeamState for facts in ALL_FACTS} == listed


def test_a_partition_that_has_a_good_route_to_the_base_station_is_on_no_rung():
    heard = [facts for facts in ALL_FACTS if not (facts.is_cut_off or facts.is_route_weak)]
    assert {next_state(one, facts) for one in TeamState for facts in heard} == {*DUTIES}


@pytest.mark.parametrize(
    ("has_driven_out", "tries"), [(False, [MENDING_FIRST, RETURNING_SECOND]), (True, [RETURNING_FIRST, MENDING_SECOND])]
)
def test_a_partition_mends_and_returns_before_it_goes_home(has_driven_out, tries):
    facts = Facts(is_cut_off=True, has_driven_out=has_driven_out, has_rung_failed=True, can_go_home=True)
    walked = [SERVING]
    for _ in range(3):
        walked.append(next_state(walked[-1], facts))

    assert walked == [SERVING, *tries, GOING_HOME]


@pytest.mark.parametrize(
    ("states", "true", "planner"),
    [
        ([SERVING], "", Planner.POLICY),
        ([SERVING], "takes_posts", Planner.POSTS),
        ([SEARCHING], "is_person_lost takes_posts", Planner.SEARCH),
        ([MENDING, MENDING_FIRST, MENDING_SECOND], "can_mend is_person_lost is_stranded", Planner.MENDER),
        ([RETURNING_FIRST, RETURNING_SECOND, GOING_HOME], "is_cut_off can_mend", Planner.LADDER),
        (TRYING, "is_route_weak takes_posts", Planner.POSTS),
        ([WITHOUT_BASE], "is_cut_off can_mend is_stranded", Planner.LADDER),
        ([WITHOUT_BASE], "is_cut_off can_mend", Planner.POLICY),
    ],
)
def test_the_state_selects_the_planner(states, true, planner):
    facts = Facts(**dict.fromkeys(true.split(), True))
    assert {select_planner(one, facts) for one in states} == {planner}
