"""Simulates the turns in which robots charge, to predict whether a relay will have to leave without relief.

A robot is *due* when its relief has to begin. The robot that is due first takes the next free turn. This is the
earliest due date rule, which minimises the greatest lateness on one machine (Jackson 1955), and is a heuristic for
several machines. Times are seconds from now.
"""

from __future__ import annotations

import heapq
import math
from collections.abc import Sequence
from dataclasses import replace
from typing import Final

from agents.leader.batteries.reserve import HANDOVER_S, Reserve

WORTH_CHARGING: Final = 0.8
"""A robot with more than this share of a full charge is not sent home before it is due."""

ROUNDS: Final = 8
"""Number of reliefs of each post that are simulated. If all of these reliefs succeed, the team is assumed to hold its
posts for ever."""


def can_wait(working: Sequence[Reserve], away: Sequence[Reserve], free_turns: int) -> bool:
    """Whether each robot can still charge in time if no robot leaves now. Turns begin one after another.

    Args:
        working: the robots in use.
        away: the robots that are being relieved, drive home or charge.
        free_turns: how many more robots can be away now; at least 1.

    Complexity: O(n log n) for n robots.
    """
    free_s = sorted([0.0] * free_turns + [one.full_in_s(0.0) for one in away])
    begins_s = 0.0
    for robot in sorted(working, key=lambda one: one.due_in_s):
        begins_s = max(free_s[0], begins_s + HANDOVER_S)
        if begins_s > robot.due_in_s:
            return False
        heapq.heapreplace(free_s, robot.full_in_s(begins_s + robot.relief_s))
    return True


def first_gap_s(relays: Sequence[Reserve], spares: Sequence[Reserve]) -> float:
    """When a relay has to leave a post that no robot can take over; infinite if the posts can be held for ever.

    Args:
        relays: the reserve of the robot at each post. The posts stay where they are.
        spares: the reserves of all other robots. A robot with too little charge to take a post charges first.

    Complexity: O(n log n) for n robots.
    """
    # Two heaps: the spares by the time at which they are ready, and the posts by the time at which they are due.
    front_s = max((one.home_s for one in relays), default=0.0)
    pool = [_offer(one, row, front_s) for row, one in enumerate(spares)]
    posts = [(one.due_in_s, row, 0.0, one) for row, one in enumerate(relays)]
    heapq.heapify(pool)
    heapq.heapify(posts)

    for turn in range(len(spares), len(spares) + ROUNDS * len(posts)):
        due_s, row, since_s, leaving = posts[0]
        if not pool or pool[0][0] > max(due_s, 0.0):
            return max(since_s + leaving.leaves_in_s, 0.0)

        # The relief needs a spare that is ready. Also, the relay has to be due, or low enough to be worth charging.
        worth_s = since_s + leaving.endurance_s - WORTH_CHARGING * leaving.battery_s
        begins_s = max(pool[0][0], min(worth_s, due_s))
        coming = replace(pool[0][2], home_s=leaving.home_s)
        if coming.leaves_in_s < coming.relief_s:  # the post is too far for this battery
            return max(since_s + leaving.leaves_in_s, 0.0)

        # The relieved robot charges, and then joins the spares with a full battery.
        back_s = since_s + leaving.full_in_s(begins_s - since_s + leaving.relief_s)
        heapq.heapreplace(pool, (back_s, turn, replace(leaving, endurance_s=leaving.battery_s)))
        heapq.heapreplace(posts, (begins_s + coming.due_in_s, row, begins_s, coming))
    return math.inf


def _offer(spare: Reserve, row: int, front_s: float) -> tuple[float, int, Reserve]:
    """The heap entry of a spare: when it can set off for a post, its row, and its reserve at that time."""
    if spare.can_serve(front_s):
        return 0.0, row, spare
    return spare.full_in_s(0.0), row, replace(spare, endurance_s=spare.battery_s)
