"""A chain of sight recovers, and its escort is careful. The scenes are those of ``tests.campaigns.sight``."""

import pytest

from tests.campaigns.sight import (
    measure_longest_wait_s,
    measure_lost_s,
    measure_mending_s,
    measure_stuck_s,
    play,
    write_box,
    write_lost,
    write_stranded,
)
from tests.endings import until

pytestmark = pytest.mark.long


def is_beyond_corners(x, y):
    return (x < 12.0) & (y > 8.0)


@pytest.mark.parametrize("pause_s", [1.0, 1.1, 1.2])
def test_an_escort_expects_the_person_from_behind_a_box(tmp_path, pause_s):
    _, figures = play(write_box(pause_s, tmp_path))
    assert not figures.failures


def test_a_person_in_the_next_corridor_is_found_as_soon_as_a_robot_can_reach_its_corner(tmp_path):
    _, figures = play(write_lost(5, tmp_path))
    drive_s = (24.0 - 8.0) / 1.5  # the first robot's way to the corner, at its full speed
    assert figures.chain_breaks and not figures.failures
    assert measure_lost_s(figures, measure_stuck_s(5)) < drive_s + 3.0


def test_robots_that_search_the_rooms_of_a_ring_find_the_person_and_stay_together(tmp_path):
    trace, figures = play(write_lost(8, tmp_path))
    assert any(one.task and one.task.source == "search" for _, _, one in trace.obeyed)
    assert figures.chain_breaks[-1].at_s + figures.chain_breaks[-1].lasted_s < trace.duration_s - 1.0
    assert measure_mending_s(trace) < 2.0 and not figures.failures


def test_jackals_move_up_round_two_corners_while_the_person_waits(tmp_path):
    def have_come_round(team):
        beyond = {name for name, peer in team.peers.items() if is_beyond_corners(*peer.place)}
        return beyond > {"agent"}  # the person, and a robot too

    trace, figures = play(write_stranded(0, tmp_path, 80.0), until(have_come_round))
    x, y = next(trail for trail in trace.trails if trail.role == "tracked_agent").positions.T
    assert is_beyond_corners(x, y).any(), "the person is not stranded"
    assert not figures.failures


@pytest.mark.further
@pytest.mark.xfail(raises=AssertionError, reason="with some seeds, the true Jackal is too slow at the corners")
def test_jackals_move_up_round_two_corners_within_a_minute_and_without_a_long_wait(tmp_path):
    for seed in range(5):
        trace, _ = play(write_stranded(seed, tmp_path, 60.0))
        x, y = next(trail for trail in trace.trails if trail.role == "tracked_agent").positions[-1]
        assert is_beyond_corners(x, y) and measure_longest_wait_s(trace, 60.0) < 15.0
