"""The alarms about leading count a majority as the election does."""

from __future__ import annotations

import pytest

from agents.mission import brief
from agents.reporting.concerns import voter_concerns
from protocol.election.roster import Roster
from tests.missions import make_mission

RATES = brief(make_mission((1.0, 1.0), (2.0, 1.0), [(1.0, 2.0)])).rates
VOTERS = ("base", "robot1", "robot2", "robot3")


@pytest.mark.parametrize(
    ("there", "breaks_ties", "warns"),
    [
        ("base robot1 robot2 robot3", True, False),
        ("base robot1 robot2", True, True),
        ("robot1 robot2 robot3", True, False),
        ("robot1 robot2 robot3", False, True),
        ("robot2 robot3", True, True),
    ],
)
def test_a_leader_warns_if_it_cannot_spare_each_of_its_voters(there: str, breaks_ties: bool, warns: bool) -> None:
    concerns = voter_concerns(RATES, Roster(VOTERS, breaks_ties=breaks_ties), {*there.split()}, led=True)
    assert [one.cause for one in concerns] == ["few_voters"] * warns


def test_a_half_without_a_leader_is_told_whether_it_could_elect_one() -> None:
    roster = Roster(VOTERS, breaks_ties=True)
    (able,), (unable,) = (voter_concerns(RATES, roster, {*half}, led=False) for half in (VOTERS[2:], VOTERS[:2]))
    count = "2 of 4 voters are reachable, and a majority is 3, or 2 without base"
    assert (able.text, unable.text) == (
        f"the team has no leader, although {count}",
        f"no leader can be reached: {count}",
    )


def test_a_team_that_drives_in_parts_is_told_who_acts_and_never_that_its_robots_hold() -> None:
    roster = Roster(VOTERS)
    assert not voter_concerns(RATES, roster, {*VOTERS[:3]}, led=True, drives_in_parts=True)
    (concern,) = voter_concerns(RATES, roster, {"base"}, led=False, drives_in_parts=True, acting="base")
    assert concern.text.startswith("base acts for lack of an elected leader: 1 of 4 voters")
    assert concern.remedy.endswith("the robots drive on") and concern.patience_s > 4.0
