"""Robots that are cut off together with their leader drive on for a while, and nobody else is sent there."""

from __future__ import annotations

import pytest
from msgspec import structs

from agents.belief.team.latest_reports import LatestReports
from agents.mission import Mission
from agents.thesis.stages import travelled_way
from agents.thesis.stages.leader_term import LeaderTerm
from tests.faults.chaos import run_chaos
from tests.faults.chaos_mission import ChaosCase, draw_case, draw_cut_case, write_case
from tests.faults.real_team import draw_real_case, draw_real_cut_case
from tests.further import further

RULE = "the team keeps clear of lost robots"

HASTY = (8, 20)
"""In these missions the leader is cut off while robots drive, and misses the others before its lease ends."""


@pytest.mark.long
@pytest.mark.parametrize("seed", [8, *further(20, 59)])
def test_others_keep_clear_of_it_between_walls(seed: int) -> None:
    """Missions on a map each, in which it is not where it was last heard."""
    case = draw_real_cut_case(seed)
    broken = run_chaos(case, keep=False).broken
    assert broken is None, f"{broken}\n{write_case(case)}"


def test_others_go_on_though_one_stands_in_the_middle_of_its_way() -> None:
    """The lost robot may be on either side of that one."""
    broken = run_chaos(draw_real_case(70030), keep=False).broken
    assert broken is None, broken


@pytest.mark.parametrize("seed", [334, *further(894)])
def test_a_leader_that_was_cut_off_is_told_where_a_robot_was_lost(seed, monkeypatch):
    """The robot drove under a leader of which the new one has heard nothing."""
    assert run_chaos(draw_case(seed), keep=False).broken is None
    monkeypatch.setattr(LatestReports, "_take_passed", lambda *_: None)
    assert run_chaos(draw_case(seed), keep=False).broken.rule == RULE


@pytest.fixture
def _frequent_signs_of_life(monkeypatch: pytest.MonkeyPatch) -> None:
    """Peers are missed long before a lease ends, plans take no time, and nobody goes back.

    Otherwise the way back would be kept clear, too, and in a lane the robot is mostly there.
    """
    mission = ChaosCase.mission

    def hasten(case: ChaosCase) -> Mission:
        return structs.replace(mission(case), heartbeat_hz=20.0, control_hz=20.0, planning_delay_s=0.0)

    monkeypatch.setattr(ChaosCase, "mission", hasten)
    monkeypatch.setattr(travelled_way, "FARTHEST_M", 0.0)
    monkeypatch.setattr(LatestReports, "behind", lambda _self, _robot: ())


@pytest.mark.long
@pytest.mark.usefixtures("_frequent_signs_of_life")
def test_a_leader_that_is_cut_off_begins_nothing_that_the_next_one_does_not_know(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    cases = [draw_cut_case(seed) for seed in HASTY]
    assert [run_chaos(case, keep=False).broken for case in cases] == [None] * len(cases)
    monkeypatch.setattr(LeaderTerm, "_is_known", lambda _self: True)
    found = [run_chaos(case, keep=False).broken for case in cases]
    assert RULE in {violation.rule for violation in found if violation is not None}
