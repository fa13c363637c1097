"""A robot that shuffles is not on its way, and a second break at one door is the team's limit."""

import math

import pytest

from agents.situation.advice.headway import Headway
from planning.space import ONE_FLOOR


def play(robot_m, person_m, breaks_s):
    headway = Headway()
    for now_s in (0.25 * step for step in range(80)):
        in_contact = not any(at_s <= now_s < at_s + 3.0 for at_s in breaks_s)
        headway.note_robots({"robot1": (robot_m(now_s), 0.0)}, ONE_FLOOR, now_s)
        headway.note_person((person_m(now_s), 0.0), ONE_FLOOR, now_s, in_contact=in_contact)
    return headway.drives, headway.repeats_break


@pytest.mark.parametrize(
    ("robot_m", "person_m", "breaks_s", "expected"),
    [
        (lambda t: 0.15 * math.sin(3.0 * t), lambda _: 9.0, (2.0, 12.0), (False, True)),
        (lambda _: 0.0, lambda _: 9.0, (12.0,), (False, False)),
        (lambda t: 0.3 * t, lambda _: 9.0, (2.0, 12.0), (True, False)),
        (lambda _: 0.0, lambda t: t, (2.0, 12.0), (False, False)),
        (lambda _: 0.0, lambda t: 9.0 if t < 18.0 else 2.0, (2.0, 12.0), (False, False)),
    ],
    ids=["shuffles", "one break", "comes nearer", "two places", "has left"],
)
def test_headway(robot_m, person_m, breaks_s, expected):
    assert play(robot_m, person_m, breaks_s) == expected
