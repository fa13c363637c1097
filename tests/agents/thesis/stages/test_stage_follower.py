"""One follower: how it steers, for whom it waits, and which motions it accepts."""

from __future__ import annotations

import math
from itertools import pairwise

import pytest
from msgspec import structs

from agents.hardware.path_follower import ASTRAY_M, STANDING, Leg
from agents.thesis.stages.retreat import Terms
from agents.thesis.stages.stage_follower import StageFollower
from agents.thesis.stages.team_progress import TeamProgress
from agents.thesis.stages.tolerance import BodyTolerance
from protocol.messages import MemberWay, OrderedMotion, Point
from tests.agents.thesis.stages.staged_rows import EPOCH, end, follower, motion, said


def test_passes_the_end_of_a_stage_without_a_stop() -> None:
    mine = follower(motion([[1, 1], [1, 1]], released=1))
    assert mine.steer((0.5, 0.0)) == Leg((1.0, 0.0), 0.5)
    assert mine.steer((1.0, 0.0)) == Leg((1.0, 0.0), 1.0)  # nobody need have finished more than stage -1
    assert mine.progress == said(1)


def test_waits_for_the_slowest_and_says_for_whom() -> None:
    mine = follower(motion([[1, 1, 1], [1, 1, 1], [1, 1, 1]], released=2))
    for place in (0.0, 1.0, 2.0):
        leg = mine.steer((place, 0.0))
    assert leg == STANDING
    assert mine.progress == said(2)
    assert mine.waits_for() == ("robot1", "robot2")
    mine.hear("robot1", said(1))
    assert mine.waits_for() == ("robot2",)
    mine.hear("robot2", said(9, plan=1))
    mine.hear("robot2", said(9, epoch=EPOCH + 1))
    assert mine.waits_for() == ("robot2",)


def test_news_of_another_plan_counts_when_that_plan_has_come() -> None:
    mine = follower(motion([[1], [1]], released=0))
    mine.steer((1.0, 0.0))
    assert mine.arrived
    mine.hear("robot1", said(2, plan=1))
    mine.accept(EPOCH, structs.replace(motion([[0, 0, 2], [1, 1, 1]], released=2), plan=1))
    assert mine.steer((1.0, 0.0)) != STANDING


def test_progress_only_rises() -> None:
    mine = follower(motion([[0, 0, 1], [1, 1, 1]], released=2))
    assert mine.hear("robot1", said(1))
    assert not mine.hear("robot1", said(0))
    assert not mine.hear("robot1", said(1))
    assert mine.steer((0.0, 0.0)) != STANDING


def test_who_does_not_move_is_not_waited_for() -> None:
    rows = [[1, 1, 1], [1, 0, 0], [0, 0, 0]]
    mine = follower(motion(rows, released=2))
    mine.steer((0.0, 0.0))
    mine.steer((1.0, 0.0))
    assert mine.steer((2.0, 0.0)) == STANDING
    assert mine.waits_for() == ("robot1",)
    mine.hear("robot1", said(1))
    assert mine.steer((2.0, 0.0)) != STANDING


def test_takes_the_leaders_word_for_what_all_have_finished() -> None:
    rows = [[1, 1, 1], [1, 1, 1]]
    mine = follower(motion(rows, released=2))
    for place in (0.0, 1.0):
        mine.steer((place, 0.0))
    mine.hear("robot1", said(0))
    assert mine.steer((2.0, 0.0)) == STANDING
    mine.release(motion(rows, first_stage=1, released=2))
    assert mine.steer((2.0, 0.0)) == Leg((1.0, 0.0), 1.0)


def test_nobody_waits_for_the_unscheduled() -> None:
    order = motion([[1, 1, 1], [1, 1, 1]], released=2)
    *others, agent = order.ways
    order = structs.replace(order, ways=(*others, structs.replace(agent, scheduled=False)))
    mine = follower(order)
    for place in (0.0, 1.0):
        mine.steer((place, 0.0))
    assert mine.steer((2.0, 0.0)) == Leg((1.0, 0.0), 1.0)


def test_goes_no_farther_than_released_and_on_as_soon_as_more_is() -> None:
    mine = follower(motion([[1, 1], [0, 0]]))
    assert mine.steer((0.0, 0.0)) == STANDING
    mine.release(motion([[1, 1], [0, 0]], released=0))
    assert mine.steer((0.0, 0.0)) == Leg((1.0, 0.0), 1.0)
    assert mine.steer((1.0, 0.0)) == STANDING
    assert mine.waits_for() == ()
    mine.release(motion([[1, 1], [0, 0]], released=99))
    mine.release(motion([[1, 1], [0, 0]], released=0))
    assert mine.steer((1.0, 0.0)) == Leg((1.0, 0.0), 1.0)
    assert mine.steer((2.0, 0.0)) == STANDING
    assert mine.arrived


def test_drives_no_faster_than_the_motion_asks_for() -> None:
    order = motion([[1], [0]], released=0)
    base, way, other = order.ways
    mine = follower(structs.replace(order, ways=(base, structs.replace(way, speed_m_s=0.5), other)))
    assert mine.steer((0.0, 0.0)) == Leg((0.5, 0.0), 2.0)


def test_a_halted_follower_stands_and_has_no_plan() -> None:
    mine = follower(motion([[1], [1]], released=0))
    mine.halt()
    assert mine.steer((0.0, 0.0)) == STANDING
    assert (mine.progress, mine.target, mine.remaining((0.0, 0.0)), mine.arrived) == (None, None, (), False)


def test_what_is_left_of_its_way_shrinks_from_its_front() -> None:
    mine = follower(motion([[1, 2], [0, 0]], released=1))
    assert mine.target == (3.0, 0.0)
    assert mine.remaining((0.5, 0.0)) == ((0.5, 0.0), (1.0, 0.0), (3.0, 0.0))
    mine.steer((1.0, 0.0))
    assert mine.remaining((1.0, 0.0)) == ((1.0, 0.0), (3.0, 0.0))
    mine.steer((3.0, 0.0))
    assert mine.remaining((3.0, 0.0)) == ()


def test_stands_when_it_is_off_its_way() -> None:
    mine = follower(motion([[2], [0]], released=0))
    assert mine.steer((1.0, 0.9 * ASTRAY_M)) != STANDING
    assert mine.steer((1.0, 1.1 * ASTRAY_M)) == STANDING
    assert mine.astray_m((1.0, 0.5)) == pytest.approx(0.5)
    assert mine.astray_m((-3.0, 4.0)) == pytest.approx(5.0)
    assert mine.steer((1.0, 0.0)) != STANDING


def started() -> StageFollower:
    """Has finished two of four stages, and may begin the third."""
    mine = follower(motion([[1, 1, 1, 1], [1, 1, 1, 1]], revision=3, released=2))
    for place in (0.0, 1.0, 2.0):
        mine.steer((place, 0.0))
    assert mine.progress == structs.replace(said(2), revision=3)
    return mine


SAME = [[1, 1, 1, 1], [1, 1, 1, 1]]


@pytest.mark.parametrize(
    ("order", "text"),
    [
        (motion(SAME, revision=2), "revision 2 arrived after revision 3"),
        (motion(SAME, revision=4, first_stage=3), "begins at stage 3, but robot0 is at stage 2"),
        (motion([[1, 1], [1, 1]], revision=4), "ends before stage 2, which is already released"),
        (motion([*SAME, [0, 0, 1, 1]], revision=4), "changes stage 2 of robot2"),
        (motion(SAME[:1], revision=4), "lacks members"),
        (motion([[1, 1, 2, 1], [1, 1, 1, 1]], revision=4), "changes stage 2 of robot0"),
        (motion([[1, 1, 1, 1], [1, 2, 1, 1]], revision=4, first_stage=1), "changes stage 1 of robot1"),
        (motion([[1, 1, 1, 1], [1, 1, 0, 1]], revision=4), "changes stage 2 of robot1"),
        (motion(SAME, plan=1), "plan 1 is new, and robot0 was not ordered to hold"),
        (
            structs.replace(motion(SAME, revision=4), ways=(*motion(SAME).ways, motion(SAME).ways[0])),
            "two paths",
        ),
    ],
)
def test_refuses_a_revision_that_does_not_go_on_from_where_it_is(order: OrderedMotion, text: str) -> None:
    mine = started()
    assert text in mine.object_to(EPOCH, order, (2.0, 0.0))
    assert mine.steer((2.0, 0.0)) == STANDING  # as before: robot1 has finished nothing
    mine.hear("robot1", said(1))
    assert mine.steer((2.0, 0.0)) == Leg((1.0, 0.0), 1.0)


@pytest.mark.parametrize("first_stage", [0, 1, 2])
def test_accepts_a_revision_that_goes_on_from_what_is_released(first_stage: int) -> None:
    mine = started()
    mine.hear("robot1", said(2))
    assert mine.steer((2.25, 0.0)) == Leg((1.0, 0.0), 0.75)
    order = motion([[1, 1, 1, 0, 5], [1, 1, 1, 2, 0]], revision=4, first_stage=first_stage, released=4)
    assert mine.object_to(EPOCH, order, (2.25, 0.0)) == ""
    mine.accept(EPOCH, order)
    assert mine.has(EPOCH, order)
    assert mine.steer((2.25, 0.0)) == Leg((1.0, 0.0), 0.75)
    assert mine.remaining((2.25, 0.0)) == ((2.25, 0.0), (3.0, 0.0), (8.0, 0.0))


@pytest.mark.parametrize(
    ("order", "position", "text"),
    [
        (motion(SAME, plan=3), (0.0, 0.0), "plan 3 arrived after plan 3, but its number is not higher"),
        (motion(SAME, plan=2), (0.0, 0.0), "its number is not higher"),
        (motion(SAME, plan=4, first_stage=1, released=1), (1.0, 0.0), "plan 4 is at stage 1"),
        (motion(SAME, plan=4), (0.0, 0.02), "0.02 m from its actual position"),
        (motion(SAME, plan=4), (0.0, 0.009), ""),
    ],
)
def test_begins_a_new_plan_only_from_its_beginning(order: OrderedMotion, position: Point, text: str) -> None:
    mine = follower(motion(SAME, plan=3))
    mine.halt()
    objection = mine.object_to(EPOCH, order, position)
    assert text in objection
    assert bool(text) == bool(objection)


def test_who_stands_joins_a_plan_under_way_and_comes_back_to_where_it_was_before() -> None:
    before = [[1, 1, 0, 0, 0], [0, 0, 0, 0, 0]]
    mine = follower(motion(before, released=4))
    mine.steer((1.0, 0.0))
    mine.steer((2.0, 0.0))
    mine.halt()
    joining = structs.replace(motion([[2, 0, 0, 1, 1], [1, 1, 1, 1, 1]], plan=1, first_stage=1), released=2)
    assert mine.object_to(EPOCH, joining, (2.0, 0.0)) == ""
    mine.accept(EPOCH, joining)
    for finished in (2, 3, 4):
        mine.release(structs.replace(joining, released=4))
        mine.hear("robot1", said(finished, plan=1))
    mine.steer((3.0, 0.0))
    mine.steer((4.0, 0.0))
    assert mine.behind((4.0, 0.0))[-3:] == ((2.0, 0.0), (1.0, 0.0), (0.0, 0.0))
    mine.turn_back((4.0, 0.0), 0.0, Terms(("base",), 1.0))
    assert mine.retreat is not None
    place = (4.0, 0.0)
    while (leg := mine.retreat.steer(place, 9.0)) != STANDING:
        place = end(leg, place)
    assert place == (0.0, 0.0)
    assert mine.retreat.stage == 0


def test_others_may_join_a_plan_if_they_stand_in_what_is_released() -> None:
    assert started().object_to(EPOCH, motion([*SAME, [0, 0, 0, 1]], revision=4), (2.0, 0.0)) == ""


def test_a_revision_goes_on_from_where_the_released_stages_end() -> None:
    mine = follower(motion([[2, 1], [0, 0]], released=0))
    mine.steer((2.0, 0.0))
    assert mine.progress == said(1)
    assert mine.object_to(EPOCH, motion([[2, 3], [0, 0]], revision=1, first_stage=1), (2.0, 0.0)) == ""
    through = motion([[1, 3], [0, 0]], revision=1, first_stage=1)  # leads through its place, but begins before it
    assert "1.00 m" in mine.object_to(EPOCH, through, (2.0, 0.0))


def test_a_robot_that_was_started_again_takes_no_part_in_what_goes_on() -> None:
    mine = StageFollower("robot0", 1.0)
    assert "was not ordered to hold" in mine.object_to(EPOCH, motion(SAME), (0.0, 0.0))
    mine.halt()
    assert mine.object_to(EPOCH, motion(SAME), (0.0, 0.0)) == ""


def test_a_new_epoch_may_count_plans_anew() -> None:
    mine = follower(motion(SAME, plan=3))
    mine.halt()
    assert mine.object_to(EPOCH + 1, motion(SAME, plan=0), (0.0, 0.0)) == ""
    assert "its number is not higher" in mine.object_to(EPOCH - 1, motion(SAME, plan=9), (0.0, 0.0))


def test_a_new_plan_may_follow_on_the_end_of_another() -> None:
    mine = follower(motion([[1], [0]], released=0))
    mine.steer((1.0, 0.0))
    order = motion([[1, 1], [0, 0]], plan=1, released=1)
    assert "1.00 m" in mine.object_to(EPOCH, order, (1.0, 0.0))
    moved = [structs.replace(way, waypoints=tuple((x + 1.0, y) for x, y in way.waypoints)) for way in order.ways]
    order = structs.replace(order, ways=tuple(moved))
    assert mine.object_to(EPOCH, order, (1.0, 0.0)) == ""
    mine.accept(EPOCH, order)
    assert mine.progress == said(0, plan=1)
    assert end(mine.steer((1.0, 0.0)), (1.0, 0.0)) == (2.0, 0.0)


def test_takes_part_only_where_others_wait_for_it() -> None:
    mine = follower()
    order = motion([[1], [0]])
    base, way, other = order.ways
    assert mine.takes_part(order)
    assert not mine.takes_part(structs.replace(order, ways=(base, other)))
    assert not mine.takes_part(structs.replace(order, ways=(base, structs.replace(way, scheduled=False), other)))


def test_turns_corners_exactly_on_them() -> None:
    corners = ((0.0, 0.0), (0.3, 0.4), (0.3, 1.7), (-2.0, 1.1), (-2.0, 0.0))
    order = OrderedMotion(
        plan=0,
        revision=0,
        first_stage=0,
        released=1,
        connection="none",
        ways=(MemberWay(member="robot0", radius_m=0.2, speed_m_s=1.0, waypoints=corners, stages=(0, 2, 4)),),
    )
    mine = follower(order)
    place = corners[0]
    turned = [corners[0]]
    time_s = 0.0
    while (leg := mine.steer(place)) != STANDING:
        place = end(leg, place)
        time_s += leg.lasts_s
        turned.append(place)
    assert len(turned) == len(corners)
    assert all(math.dist(a, b) < 1e-9 for a, b in zip(turned, corners, strict=True))
    assert time_s == pytest.approx(sum(math.dist(a, b) for a, b in pairwise(corners)))


def test_a_body_with_inertia_keeps_a_stage_that_it_was_allowed(monkeypatch):
    """A revision can make the others seem farther behind than they were, when it is too late to brake."""
    start = (0.0, 0.0)
    order = motion([[1, 1, 1], [1, 1, 1]], released=2)
    robot = StageFollower("robot0", 1.0, BodyTolerance(0.0, 0.1, braking_m=5.0), start)
    robot.accept(EPOCH, order)
    allowed = robot.steer(start)
    monkeypatch.setattr(TeamProgress, "may_begin", lambda *_: False)
    assert len(allowed.way) == 2 and robot.steer(start) == allowed
