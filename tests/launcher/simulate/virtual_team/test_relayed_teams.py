"""A team in a row, in which everybody hears the next one only, leads itself as one in which all hear each other."""

from __future__ import annotations

import pytest

from agents.belief.locating.shared_estimate import SharedEstimate
from agents.core.records import Hearing
from launcher.describe.scenario_file.fault_timetable import Cut, Kill, Partition
from planning.radio.radio_model import RadioModel
from protocol.election import LEASE_S
from tests.launcher.simulate.virtual_team.faulty_missions import ROBOTS, TEAM, Play

ROW = (*TEAM, "agent")
NEXT_ONLY = tuple(
    Cut(at_s=0.0, speakers=(name,), hearers=tuple(other for at, other in enumerate(ROW) if abs(at - place) > 1))
    for place, name in enumerate(ROW)
)
SIGHT = RadioModel(model="sight")


def test_a_leader_at_one_end_is_obeyed_at_the_other() -> None:
    play = Play(*NEXT_ONLY, until_s=7.0, radio=SIGHT)
    assert [leader for _, leader in play.leaders()] == ["base"]
    assert all(len(play.logs(name, "following leader")) == 1 for name in TEAM), "and without a pause"
    assert sum(play.travelled_m(robot, 0.0, 7.0) for robot in ROBOTS) > 0.5
    assert {peer: hearing.last_hops for _, peer, hearing in play.of(Hearing)} == {
        name: {other: ROW[place + (1 if at > place else -1)] for at, other in enumerate(ROW) if at != place}
        for place, name in enumerate(ROW)
    }


def test_when_the_leader_at_one_end_dies_all_others_soon_obey_the_same_one() -> None:
    play = Play(*NEXT_ONLY, Kill(at_s=4.0, who="base"), until_s=8.0, radio=SIGHT)
    _, (_, second) = play.leaders()
    since_s = {peer: begin_s for peer, term, begin_s, _ in play.spans("obeys") if term.leader == second}
    assert since_s.keys() == set(TEAM) - {"base"}
    assert max(since_s.values()) < 4.0 + 2.0 * LEASE_S


def test_a_part_that_is_cut_off_holds_and_is_led_again_at_once() -> None:
    """It does not go back: others of its plan are in the other part, and may be in its way."""
    parted_s = 4.0
    healed_s = 8.0
    away = Partition(at_s=parted_s, for_s=healed_s - parted_s, group=("robot3", "robot4"))
    play = Play(*NEXT_ONLY, away, until_s=9.0, radio=SIGHT, retreat_after_s=2.0)
    assert len(play.leaders()) == 1
    for name in ("robot3", "robot4"):
        (lost_s,) = play.logs(name, "leader lease expired")
        assert parted_s < lost_s < parted_s + LEASE_S
        assert play.travelled_m(name, lost_s, healed_s) == 0.0
        assert play.logs(name, "waiting to retreat together with robot1, robot2")
        assert healed_s < play.logs(name, "following leader base")[-1] < healed_s + 0.5 * LEASE_S


@pytest.mark.long
def test_what_a_part_that_is_cut_off_ranges_meanwhile_it_tells_when_it_is_back() -> None:
    parted_s = 4.0
    healed_s = 7.0
    away = Partition(at_s=parted_s, for_s=healed_s - parted_s, group=("robot3", "robot4", "agent"))

    def known(play: Play) -> set[int]:
        """Numbers of the ranges of those moments that the base station has from the cut-off robot."""
        estimate = play.team.peers["base"].part(SharedEstimate)
        assert estimate is not None
        log = estimate.ranges.log
        return {one.number for one in log if one.peer == "robot4.0" and parted_s < one.time_s < healed_s - 0.5}

    play = Play(*NEXT_ONLY, away, until_s=healed_s - 0.1, radio=SIGHT, announces=False)
    assert not known(play)
    play.team.time.run_until(healed_s + 1.5)
    assert len(known(play)) > 5
