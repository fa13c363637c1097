"""The leader dies, hangs, is cut off and comes back, in virtual time, with complete minds and a quick planner."""

from __future__ import annotations

import pytest

from agents.core.records import Ordered
from launcher.describe.scenario_file.fault_timetable import Cut, Disk, Kill, Partition, Pause
from protocol.election import LEASE_S
from tests.launcher.simulate.virtual_team.faulty_missions import ROBOTS, TEAM, Play


def test_a_team_that_starts_is_led_by_its_base_station_at_once() -> None:
    play = Play(until_s=3.0)
    ((time_s, leader),) = play.leaders()
    assert (leader, time_s < 0.3) == ("base", True)
    assert {peer for peer, term, *_ in play.spans("obeys") if term.leader == "base"} == set(TEAM)
    assert play.plans()[0][0] < 0.5


def test_when_the_leader_dies_another_goes_on_and_the_base_station_comes_back_as_one_of_many() -> None:
    play = Play(Kill(at_s=6.0, who="base", for_s=3.0), until_s=16.0)
    (_, first), (taken_s, second) = play.leaders()
    assert (first, second in ROBOTS) == ("base", True)
    assert 6.0 < taken_s < 6.0 + 2 * LEASE_S
    fresh = [(time_s, plan) for time_s, peer, _, plan in play.plans() if peer == second]
    assert fresh[0][1] == 0
    assert fresh[0][0] < taken_s + 1.0
    # The team stood in between, and drives again under the new leader.
    assert play.travelled_m("robot4", taken_s - 0.1, taken_s) == 0.0
    assert sum(play.travelled_m(robot, 9.0, 16.0) for robot in ROBOTS) > 3.0
    numbers = play.decisions()
    assert numbers == list(range(1, len(numbers) + 1)), "each leader goes on with the numbers of the one before"
    obeying = {peer: term for peer, term, _, end_s in play.spans("obeys") if end_s == play.until_s}
    assert {term.leader for term in obeying.values()} == {second}
    assert len(play.logs("robot4", "leader lease expired")) == 1


def test_a_leader_that_hangs_is_replaced_and_what_it_says_late_is_refused() -> None:
    play = Play(Pause(at_s=5.0, for_s=3.0, who="base", speaking=True), until_s=12.0)
    (_, first), (taken_s, second) = play.leaders()
    assert first == "base"
    assert taken_s < 5.0 + 2 * LEASE_S
    assert play.logs("base", "stepped down")
    assert all(term.leader == second for _, term, begin_s, _ in play.spans("obeys") if begin_s > 5.5)
    assert play.plans()[-1][1] == second


def test_the_next_leader_plans_as_soon_as_it_can_however_long_its_planning_period_is() -> None:
    play = Play(Pause(at_s=5.0, for_s=9.0, who="base"), until_s=10.0, period_s=30.0)
    taken_s, second = play.leaders()[-1]
    assert second != "base"
    first_s = min(time_s for time_s, peer, *_ in play.plans() if peer == second)
    assert first_s < taken_s + 1.0


def test_who_is_cut_off_with_less_than_half_holds_and_says_so_once() -> None:
    play = Play(Partition(at_s=5.0, for_s=5.0, group=("base", "robot1")), until_s=14.0)
    for name in ("base", "robot1"):
        (lost_s,) = play.logs(name, "leader lease expired")
        assert 5.0 < lost_s < 5.0 + LEASE_S
    assert play.travelled_m("robot1", 5.0 + LEASE_S, 10.0) == 0.0
    (_, first), (_, second) = play.leaders()
    assert (first, second in ("robot2", "robot3", "robot4")) == ("base", True)
    healed = [begin_s for peer, term, begin_s, _ in play.spans("obeys") if peer == "base" and term.leader == second]
    assert min(healed) < 10.0 + 1.5 * LEASE_S


def test_an_even_split_holds_and_nobody_leads() -> None:
    play = Play(Partition(at_s=4.0, group=("base", "robot1")), until_s=9.0, without="robot4")
    assert len(play.leaders()) == 1
    assert all(end_s < 4.0 + LEASE_S for _, _, _, end_s in play.spans("obeys"))


def test_a_robot_that_starts_late_knows_all_within_seconds_and_takes_part() -> None:
    play = Play(Kill(at_s=0.15, who="robot4", for_s=6.0), until_s=12.0)
    joined_s = min(begin_s for peer, _, begin_s, _ in play.spans("obeys") if peer == "robot4")
    assert joined_s < 6.15 + 2 * LEASE_S
    with_it = [
        time_s
        for time_s, _, ordered in play.of(Ordered)
        if any(way.member == "robot4" and way.scheduled for way in ordered.motion.ways)
    ]
    assert 6.15 < with_it[0] < 6.15 + 2.5


def test_two_leaders_die_one_after_the_other_and_a_third_goes_on() -> None:
    play = Play(Kill(at_s=4.0, who="leader"), Kill(at_s=8.0, who="leader"), until_s=14.0)
    leaders = [leader for _, leader in play.leaders()]
    assert len(set(leaders)) == 3
    assert play.plans()[-1][1] == leaders[-1]
    assert sum(play.travelled_m(robot, 10.0, 14.0) for robot in ROBOTS) > 1.0


def test_a_robot_that_does_not_hear_the_leader_does_not_keep_the_team_waiting() -> None:
    play = Play(Cut(at_s=3.0, for_s=9.0, speakers=("base",), hearers=("robot2",)), until_s=10.0)
    assert play.logs("base", "robot2 does not answer")
    time_s, leader, _, _ = play.plans()[-1]
    assert (leader, 3.0 < time_s < 10.0) == ("base", True)
    last = play.of(Ordered)[-1][2]
    assert [way.scheduled for way in last.motion.ways if way.member == "robot2"] == [False]


@pytest.mark.parametrize("takes_s", [0.05, 0.2])
def test_slow_disks_cost_time_and_nothing_else(takes_s: float) -> None:
    slow = [Disk(at_s=0.0, who=name, takes_s=takes_s) for name in TEAM]
    play = Play(*slow, Kill(at_s=4.0, who="leader"), until_s=9.0)
    assert len(play.leaders()) >= 2
