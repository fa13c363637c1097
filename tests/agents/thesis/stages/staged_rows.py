"""Motions of robots on parallel rows, and followers of them."""

from __future__ import annotations

from itertools import accumulate, pairwise

from hypothesis import strategies as st

from agents.hardware.path_follower import Leg
from agents.thesis.stages.stage_follower import StageFollower
from protocol.messages import MemberWay, OrderedMotion, Point, Progress

EPOCH = 5
Lengths = list[list[int]]
"""Of each robot, metres that it goes in each stage: to the right, on a row of its own."""


def name(robot: int) -> str:
    return f"robot{robot}"


def motion(
    lengths: Lengths,
    *,
    plan: int = 0,
    revision: int = 0,
    first_stage: int = 0,
    released: int = -1,
    radius_m: float = 0.2,
) -> OrderedMotion:
    """Of the base station (at y = -1) and robots on rows of their own (y = 0, 1, …), from ``first_stage`` on."""
    stages = len(lengths[0])
    still = (0,) * (stages + 1 - first_stage)
    ways = [MemberWay(member="base", radius_m=0.2, speed_m_s=0.0, waypoints=((0.0, -1.0),), stages=still)]
    for robot, row in enumerate(lengths):
        ends = [float(x) for x in accumulate(row, initial=0)][first_stage:]
        marks = [0]
        for before, end in pairwise(ends):
            marks.append(marks[-1] + (end > before))
        ways.append(
            MemberWay(
                member=name(robot),
                radius_m=radius_m,
                speed_m_s=1.0,
                stages=tuple(marks),
                waypoints=tuple((x, float(robot)) for x in dict.fromkeys(ends)),
            )
        )
    return OrderedMotion(
        plan=plan, revision=revision, first_stage=first_stage, released=released, ways=tuple(ways), connection="none"
    )


def follower(first: OrderedMotion | None = None, robot: int = 0, position: Point = (0.0, 0.0)) -> StageFollower:
    """One that has been told to hold, and then a motion."""
    made = StageFollower(name(robot), 1.0)
    made.halt()
    if first is not None:
        assert made.object_to(EPOCH, first, position) == ""
        made.accept(EPOCH, first)
    return made


def said(finished: int, *, plan: int = 0, epoch: int = EPOCH) -> Progress:
    return Progress(epoch=epoch, plan=plan, revision=0, finished=finished)


def end(leg: Leg, position: Point) -> Point:
    return position[0] + leg.velocity[0] * leg.lasts_s, position[1] + leg.velocity[1] * leg.lasts_s


lengths = st.integers(1, 6).flatmap(
    lambda stages: st.lists(
        st.lists(st.sampled_from([0, 0, 1, 2]), min_size=stages, max_size=stages), min_size=2, max_size=5
    )
)
