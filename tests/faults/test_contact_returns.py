"""The rule that contact returns, and the missions of a split team that it judges."""

from __future__ import annotations

import math

import pytest
import shapely

from tests.campaigns.healing import DOOR, RING
from tests.faults.chaos import run_chaos
from tests.faults.chaos_mission import read_case, write_case
from tests.faults.invariants.contact_rules import find_drive_s
from tests.faults.split_missions import draw_split_case
from tests.further import further

ENDS = (7.0, 1.2), (7.0, 11.0)


def drive_s(floor, robots, dead=(), speed_m_s=1.0):
    return find_drive_s(
        shapely.Polygon(floor["outer"], floor["holes"]), ENDS, dict.fromkeys(robots, speed_m_s), dead, 0.17
    )


def test_the_drive_is_that_of_the_last_robot_to_arrive():
    south = (7.0, 1.0), (8.0, 1.5)
    assert 11.0 < drive_s(RING, south) < 18.0
    assert drive_s(RING, south, speed_m_s=2.0) == pytest.approx(0.5 * drive_s(RING, south))


def test_no_chain_is_left_to_one_robot_or_to_robots_that_the_dead_shut_in():
    assert drive_s(RING, [(7.0, 1.0)]) == math.inf
    south = [(7.0, 1.0), (8.0, 1.5)]
    across_the_east = [(x, 6.0) for x in (14.0, 14.75, 15.5)]
    wide_door = {"outer": RING["outer"], "holes": DOOR["holes"]}
    assert drive_s(wide_door, south, across_the_east) < math.inf
    assert drive_s(wide_door, south, [*across_the_east, (0.85, 6.0)]) == math.inf


def test_split_missions_read_back_as_they_were_written():
    assert all(read_case(write_case(case)) == case for case in map(draw_split_case, range(20)))


@pytest.mark.long
@pytest.mark.parametrize("seed", [13, *further(0, 1, 20)])
def test_a_split_team_breaks_no_rule_and_has_contact_in_the_end(seed):
    verdict = run_chaos(draw_split_case(seed))
    assert verdict.broken is None, verdict.trace()
    assert verdict.healed_after_s < math.inf
