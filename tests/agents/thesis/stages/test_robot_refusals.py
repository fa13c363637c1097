"""Motions that a robot refuses, revisions that it takes up, and when it stands instead."""

from __future__ import annotations

import math

import pytest
from msgspec import structs

from agents.core.role import JobDone
from protocol.messages import Point, Progress
from tests.agents.life import Life
from tests.agents.thesis.stages.ordered_robot import BAD, certify, go, order, send, state


def test_holds_when_the_motion_has_no_way_for_it(life: Life) -> None:
    send(life, go((0.0, 0.0), (5.0, 0.0)))
    life.live_until(0.5)
    others = go((0.0, 0.0), (1.0, 0.0), plan=1)
    life.hear(order(3, structs.replace(others, ways=tuple(way for way in others.ways if way.member != "robot1"))))
    life.live_until(1.0)
    assert (state(life).mode, state(life).progress, state(life).refusing) == ("holding", None, "")
    assert life.driver.pose() == pytest.approx((0.5, 0.0))
    assert life.logs[-1].text == "decision 3 has no path for robot1: holding"


def test_refuses_what_is_not_certified_and_says_once_why(life: Life) -> None:
    life.hear(order(1))
    life.live_until(0.0)
    bad = go((0.0, 0.0), BAD)
    life.hear(order(2, bad))
    certify(life)
    for sequence in range(3, 6):
        life.hear(order(sequence, bad))
        life.live_until(life.now_s + 0.5)
    assert life.jobs == []
    assert (state(life).mode, state(life).refusing) == ("holding", "robot1 goes where it must not")
    assert life.driver.pose() == (0.0, 0.0)
    assert [line.text for line in life.logs] == ["refused revision 0 of plan 0: robot1 goes where it must not"]
    life.hear(order(6))
    life.live_until(life.now_s)
    assert state(life).refusing == ""
    life.hear(order(7, go((0.0, 0.0), (1.0, 0.0), plan=1)))
    certify(life)
    life.live_until(life.now_s + 1.5)
    assert (state(life).mode, state(life).refusing) == ("arrived", "")


def test_a_failing_judge_is_no_certificate(life: Life) -> None:
    life.hear(order(1))
    life.live_until(0.0)
    life.hear(order(2, go((0.0, 0.0), (1.0, 0.0))))
    certify(life, failure="MemoryError: none left")
    life.live_until(1.0)
    assert life.driver.pose() == (0.0, 0.0)
    assert state(life).refusing == "the motion could not be certified: MemoryError: none left"


def test_ends_what_it_has_accepted_when_it_refuses_what_comes_after(life: Life) -> None:
    send(life, go((0.0, 0.0), (1.0, 0.0), (2.0, 0.0), released=0))
    life.live_until(0.5)
    life.hear(order(3, go((0.0, 0.0), (1.0, 0.0), BAD, revision=1, released=1)))
    certify(life)
    said = state(life)
    assert (said.mode, said.refusing) == ("moving", "robot1 goes where it must not")
    life.live_until(2.0)
    assert life.driver.pose() == pytest.approx((1.0, 0.0))
    said = state(life)
    assert (said.mode, said.progress) == ("holding", Progress(epoch=0, plan=0, revision=0, finished=1))


def test_takes_a_revision_up_without_a_stop(life: Life) -> None:
    send(life, go((0.0, 0.0), (1.0, 0.0), (1.0, 5.0), released=0))
    life.live_until(0.5)
    life.hear(order(3, go((0.0, 0.0), (1.0, 0.0), (2.0, 0.0), revision=1, released=0)))
    life.live_until(0.7)
    assert (state(life).mode, state(life).progress) == ("moving", Progress(epoch=0, plan=0, revision=0, finished=0))
    certify(life)
    assert state(life).progress == Progress(epoch=0, plan=0, revision=1, finished=0)
    life.hear(order(4, go((0.0, 0.0), (1.0, 0.0), (2.0, 0.0), revision=1)))
    life.live_until(1.5)
    assert life.driver.pose() == pytest.approx((1.5, 0.0))


def test_accepts_a_certified_revision_although_the_next_one_has_come(life: Life) -> None:
    ways = ((0.0, 0.0), (1.0, 0.0))
    send(life, go(*ways, (1.0, 5.0), released=0))
    life.hear(order(3, go(*ways, (2.0, 0.0), revision=1, released=0)))
    life.live_until(0.1)
    life.hear(order(4, go(*ways, (3.0, 0.0), revision=2, released=0)))
    certify(life)
    assert state(life).progress == Progress(epoch=0, plan=0, revision=1, finished=0)
    certify(life)
    assert state(life).progress == Progress(epoch=0, plan=0, revision=2, finished=0)
    assert state(life).target == (3.0, 0.0)


def test_a_certificate_that_comes_after_the_plan_is_of_no_use(life: Life) -> None:
    life.hear(order(1))
    life.live_until(0.0)
    life.hear(order(2, go((0.0, 0.0), (5.0, 0.0))))
    life.live_until(0.1)
    life.hear(order(3))
    certify(life)
    life.live_until(0.5)
    assert (life.driver.pose(), state(life).progress) == ((0.0, 0.0), None)
    life.hear(order(4, go((0.0, 0.0), (0.0, 5.0), plan=1)))
    certify(life)
    life.live_until(1.5)
    assert life.driver.pose() == pytest.approx((0.0, 1.0))


def test_a_robot_that_was_started_again_asks_for_a_fresh_start(life: Life) -> None:
    life.hear(order(7, go((0.0, 0.0), (5.0, 0.0))))
    life.live_until(1.0)
    assert life.jobs == []
    assert (state(life).mode, state(life).progress) == ("holding", None)
    assert state(life).refusing == "plan 0 is new, and robot1 was not ordered to hold first"


def test_holds_when_something_has_moved_it_off_its_way(life: Life) -> None:
    send(life, go((0.0, 0.0), (5.0, 0.0)))
    life.live_until(1.0)
    life.driver.drive((0.0, 1.0), 0.5)
    life.driver.advance(1.25)
    life.now_s = 1.25
    life.live_until(2.0)
    x, y = life.driver.pose()
    assert math.dist((x, y), (1.0, 0.25)) < 0.11
    assert state(life).mode == "holding"
    assert state(life).refusing == f"robot1 is {y:.2f} m off its path"


def push(life: Life, velocity: Point, for_s: float) -> None:
    """Somebody pushes it aside for a moment, unknown to its mind."""
    life.driver.drive(velocity, for_s)
    life.now_s += for_s
    life.driver.advance(life.now_s)


def test_finds_back_to_its_way_when_that_is_certified(life: Life) -> None:
    send(life, go((0.0, 0.0), (5.0, 0.0)))
    life.live_until(1.0)
    push(life, (0.0, 1.0), 0.5)
    life.live_until(life.now_s + 0.2)
    (job,) = life.jobs
    (asked,) = job.arguments
    ways = {way.member: way for way in asked.ways}
    (x, y), back = ways["robot1"].waypoints
    assert (x, y) == pytest.approx(life.driver.pose()) and back == pytest.approx((x, 0.0))
    assert [name for name, way in ways.items() if way.scheduled] == ["robot1"], "the others may be anywhere"
    life.jobs.clear()
    life.hear(JobDone(job.job, "", 0.01))
    for sequence in range(3, 19):
        life.hear(order(sequence, go((0.0, 0.0), (5.0, 0.0))))
        life.live_until(life.now_s + 0.5)
    assert life.driver.pose() == pytest.approx((5.0, 0.0))
    assert (state(life).mode, state(life).refusing) == ("arrived", "")


def test_says_why_it_cannot_drive_back_and_asks_again(life: Life) -> None:
    send(life, go((0.0, 0.0), (5.0, 0.0)))
    life.live_until(1.0)
    push(life, (0.0, 1.0), 0.5)
    life.live_until(life.now_s + 0.2)
    place = life.driver.pose()
    life.hear(JobDone(life.jobs.pop().job, "somebody is in the way", 0.01))
    life.live_until(life.now_s + 0.2)
    assert state(life).refusing.endswith("m off its path, and cannot drive back: somebody is in the way")
    assert life.driver.pose() == place
    life.live_until(life.now_s + 1.0)
    assert life.jobs, "others may have made room"
