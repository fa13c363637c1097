"""Robots that are cut off go back past others that they do not hear, and meet none of them."""

from __future__ import annotations

from random import Random

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from agents.hardware.path_follower import STANDING
from protocol.messages import Point
from tests.agents.thesis.stages.orphans import SILENCE_S, TERMS, Orphans, check_discs, moving_on
from tests.agents.thesis.stages.staged_rows import end, follower, motion, said


@pytest.mark.long
@given(seed=st.integers(0, 2**32))
@settings(max_examples=60)
def test_who_goes_back_alone_meets_nobody(seed: int) -> None:
    """Some are not heard, and all turn back when they please; who has not turned yet goes on as was released."""
    team = Orphans(moving_on()[1], Random(seed))
    for _ in range(team.chance.randrange(900)):
        team.live(turning=False)
    team.cut = set(team.chance.sample([*team.robots], team.chance.randint(1, 3)))
    for step in range(600):
        team.live(turning=True)
        team.now_s += 0.02
        if step % 3 == 0:
            check_discs(team, 0.2)


def test_alone_it_comes_back_as_far_as_another_one_stands_clear() -> None:
    """That one went 1 m, beside the way of the first. So it stays where it is, for it has the later name."""
    order = motion([[1] * 9, [1] + [0] * 8], released=8, radius_m=0.6)
    first = follower(order)
    second = follower(order, 1, (0.0, 1.0))
    first.hear("robot1", said(9))
    for x in range(10):
        first.steer((float(x), 0.0))
    second.steer((1.0, 1.0))
    ends: list[Point] = []
    for mine, position in ((first, (9.0, 0.0)), (second, (1.0, 1.0))):
        mine.turn_back(position, 0.0, TERMS)
        assert mine.retreat is not None
        assert mine.retreat.steer(position, SILENCE_S) == STANDING, "until then it may hear the other one"
        while (leg := mine.retreat.steer(position, 1.01 * SILENCE_S)) != STANDING:
            position = end(leg, position)
        ends.append(position)
    assert ends == [(2.0, 0.0), (1.0, 1.0)]
