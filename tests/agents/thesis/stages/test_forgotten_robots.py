"""Robots that the leader has forgotten are found where they may be by now, and nowhere else."""

from __future__ import annotations

import pytest

from agents.thesis.stages.forgotten_robots import object_to_forgotten
from protocol.messages import MemberWay, OrderedMotion, Point, State

START = (0.0, 5.0)


def motion(*others: MemberWay) -> OrderedMotion:
    """One robot drives along the x axis from 0 to 10 m."""
    own = MemberWay(member="own", radius_m=0.2, speed_m_s=1.0, waypoints=((0.0, 0.0), (10.0, 0.0)), stages=(0, 1))
    return OrderedMotion(plan=0, revision=0, first_stage=0, released=0, connection="none", ways=(own, *others))


def object_to(position: Point, path: tuple[Point, ...], *others: MemberWay) -> str:
    last = {"other": State(position=position, velocity=(0.0, 0.0), mode="moving", path=path)}
    return object_to_forgotten(motion(*others), "own", {"other": START}, last, apart_m=0.4, drives_m=0.7)


@pytest.mark.parametrize(
    ("position", "path", "blocks"),
    [
        ((5.0, 0.3), (), True),  # it stood in the way
        ((5.0, 0.5), (), False),
        ((5.0, 1.0), ((5.0, 1.0), (5.0, -3.0)), True),  # it was coming, and its body went on without its mind
        ((5.0, 1.2), ((5.0, 1.2), (5.0, -3.0)), False),  # it cannot have got there
        ((5.0, 1.0), ((5.0, 1.0), (5.0, 3.0)), False),
        (START, (), False),  # as the leader assumes
    ],
)
def test_it_blocks_a_way_from_where_it_may_have_got(position: Point, path: tuple[Point, ...], blocks: bool) -> None:
    assert bool(object_to(position, path)) == blocks


def test_one_that_the_leader_knows_to_be_elsewhere_is_no_matter() -> None:
    where = MemberWay(
        member="other", radius_m=0.2, speed_m_s=1.0, waypoints=((5.0, 0.3),), stages=(0, 0), scheduled=False
    )
    assert object_to((5.0, 0.3), (), where) == ""
