"""How far the person is assumed to walk when a pace is tested, and when waiting helps."""

import math
from types import SimpleNamespace
from unittest.mock import Mock

import pytest

from agents.leader.advice.breaks_ahead import MemberCourse
from agents.leader.advice.pace_choice import choose_pace, choose_pace_by_radio


def test_with_a_measured_margin_both_paces_are_tested_over_one_distance():
    breaks = Mock(**{"expect_s.return_value": (0.0, 0.0)})
    choose_pace_by_radio(breaks, SimpleNamespace(is_stepped=False), "go", 30.0)

    going, slow = breaks.expect_s.call_args.args[1]
    assert slow.pace < going.pace
    assert slow.pace * slow.for_s == pytest.approx(going.pace * going.for_s)


@pytest.mark.parametrize(
    ("is_at_frontier", "ranged_by", "robot_m", "break_after_waiting_s", "counsel"),
    [
        (True, {"robot1"}, 1.4, 3.0, "slow"),
        (True, {"robot1"}, 1.4, 0.5, "wait"),
        (True, {"robot1"}, 4.0, 3.0, "wait"),
        (True, set(), 1.4, 3.0, "wait"),
        (False, {"robot1"}, 1.4, 3.0, "wait"),
    ],
    ids=["followed", "waiting helps", "robot far behind", "not ranged", "behind a known wall"],
)
def test_a_person_who_hides_unexplored_floor_does_not_wait_in_vain(
    is_at_frontier, ranged_by, robot_m, break_after_waiting_s, counsel
):
    def expect_s(request, strides, head_start_s=0.0):
        return [break_after_waiting_s if head_start_s else 3.0] * len(strides)

    breaks = SimpleNamespace(
        expect_s=expect_s, is_at_frontier=lambda _: is_at_frontier, time_arrival_s=lambda _: robot_m / 1.5
    )
    no_sight = Mock(**{"direct.return_value": False, "sight.space.distance_m": math.dist})
    request = SimpleNamespace(
        position=(10.0, 0.0),
        person=SimpleNamespace(ranged_by=ranged_by),
        members=[MemberCourse([(0.0, 0.0)]), MemberCourse([(10.0 - robot_m, 0.0)])],
        links=no_sight,
    )

    assert choose_pace(breaks, request, "wait", None).counsel == counsel
