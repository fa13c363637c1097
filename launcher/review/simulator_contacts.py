"""Sums up the contacts that somebody else's simulator has reported."""

from __future__ import annotations

from itertools import pairwise
from typing import Final

from agents.drivers.limits import TICK_S
from agents.simulator import THING, WALL, Testimony
from launcher.review.wall_contacts import WallContact

APART_S: Final = 0.5
"""A contact ends after so long without a touch: wheels that push against a wall slide and bounce."""


def reported_contacts(testimony: Testimony, other: str) -> tuple[WallContact, ...]:
    """The contacts of each robot that touched a ``"wall"``, or a ``"thing"``."""
    found = []
    for robot in sorted({touch.robot for touch in testimony.touches if touch.other == other}):
        touches = [touch for touch in testimony.touches if (touch.robot, touch.other) == (robot, other)]
        contact = WallContact(
            robot=robot,
            episodes=1 + sum(later.at_s - before.at_s > APART_S for before, later in pairwise(touches)),
            seconds=len(touches) * TICK_S,
            first_s=touches[0].at_s,
            first_position=touches[0].position,
        )
        found.append(contact)
    return tuple(found)


def reported_collisions(testimony: Testimony | None) -> list[str]:
    """A sentence for each pair of robots that touched."""
    first_s: dict[str, float] = {}
    for touch in testimony.touches if testimony else ():
        if touch.other not in (WALL, THING):
            first_s.setdefault(" and ".join(sorted((touch.robot, touch.other))), touch.at_s)
    return [f"{pair} collided in the simulator, first at {at_s:.1f} s" for pair, at_s in first_s.items()]
