"""What a robot says of being held up, given what it was told and what its body did."""

import cmath

import pytest

from agents.role import Drive
from agents.steering.activity import ActivityWatch
from agents.steering.commander import Command
from tests.planning.guard.scenes import hazard_at

FORTH, STAND = Drive((1.0, 0.0), 0.15, wheels=(1.0, 0.0)), Drive((0.0, 0.0), 0.15)
TURN, ALONG = Drive((0.0, 0.0), 0.15, wheels=(0.0, 1.5)), Drive((1.0, 0.0), 0.2, ((9.0, 0.0),))


def activities(command, pose, limit="", pose_error_m=0.05, cause=None):
    """One for each tenth of twelve seconds."""
    watch, found = ActivityWatch(pose_error_m, 1.0), []
    for tenth in range(120):
        x_m, heading_rad = pose(0.1 * tenth)
        watch.note(
            (x_m, 0.0), heading_rad, (20.0, 0.0), Command(command, limit=limit, because_of=cause), 5.0, 0.1 * tenth
        )
        found.append(watch.activity)
    return found


@pytest.mark.parametrize("command", [FORTH, ALONG])
@pytest.mark.parametrize(("share", "is_stuck"), [(0.0, True), (0.2, True), (0.35, False), (1.0, False)])
def test_a_robot_is_stuck_below_three_tenths_of_its_commands(command, share, is_stuck):
    found = activities(command, lambda time_s: (share * time_s, 0.0))
    assert "stuck" not in found[:20] and set(found[30:]) == {"stuck" if is_stuck else "driving"}


def test_a_robot_whose_wheels_do_not_even_turn_it_is_stuck():
    assert activities(TURN, lambda _: (0.0, 0.0))[30] == "stuck"
    assert "stuck" not in activities(TURN, lambda time_s: (0.0, cmath.phase(cmath.rect(1.0, 1.4 * time_s))))


def test_a_driver_may_turn_slowly_towards_its_path():
    assert "stuck" not in activities(ALONG, lambda time_s: (max(time_s - 5.0, 0.0), min(0.6 * time_s, 3.0)))


def test_the_errors_of_a_pose_do_not_hide_that_a_robot_is_stuck():
    assert activities(FORTH, lambda time_s: (0.25 * (time_s % 2.0 > 1.0), 0.0), pose_error_m=0.3)[-1] == "stuck"


@pytest.mark.parametrize(("limit", "later"), [("person", "blocked"), ("ground", "blocked"), ("scan", "stuck")])
def test_a_robot_that_waits_is_stuck_only_if_its_scanner_holds_it(limit, later):
    found = activities(STAND, lambda _: (0.0, 0.0), limit)
    assert set(found[:29]) == {"waiting"} and set(found[32:]) == {later}


def test_a_robot_that_gives_way_to_a_passer_by_is_not_stuck():
    assert activities(STAND, lambda _: (0.0, 0.0), "scan", cause=hazard_at(1.0, 0.0, who=None))[-1] == "blocked"


def test_a_robot_that_sets_off_after_dithering_is_not_stuck_for_obeying_late():
    watch, creep = ActivityWatch(0.05, 1.0), Drive((0.03, 0.0), 0.15, wheels=(0.03, 0.0))
    for tenth in range(80):
        command = Command(creep if tenth < 50 else FORTH)
        watch.note((0.1 * max(tenth - 55, 0), 0.0), 0.0, (20.0, 0.0), command, 5.0, 0.1 * tenth)
        assert watch.activity != "stuck"
