"""Plays through the turns in which robots charge, to find the first post that is left without relief.

Only a few robots can be away at a time. The robot that is due first takes the next free turn: the earliest due date
rule, which minimises the greatest lateness on one machine (Jackson 1955), and is a heuristic for several.
"""

from __future__ import annotations

import heapq
import math
from collections.abc import Sequence
from dataclasses import replace
from typing import Final

from agents.batteries.reserve import Reserve

WORTH_CHARGING: Final = 0.8
"""A robot with more charge is not sent home before it is due."""


def first_gap_s(
    working: Sequence[Reserve], away: Sequence[Reserve], spare_turns: int, *, wait_s: float = 0.0, rounds: int = 1
) -> float:
    """In how many seconds a robot has to leave a post that nobody can take over; infinite if none has to.

    Args:
        working: the robots in use.
        away: the robots that are being relieved, drive home or charge.
        spare_turns: how many more robots can be away now; negative if the team is short of robots already.
        wait_s: no turn begins before this time.
        rounds: how many turns of each robot are played through. Robots are taken to return to their posts.

    Complexity: O(n r log n) for n robots and r rounds.
    """
    backs = [(one.full_in_s(0.0), one) for one in away]
    free_s = sorted([wait_s] * max(spare_turns, 0) + [back_s for back_s, _ in backs])[max(-spare_turns, 0) :]
    queue = [(one.due_in_s, row, 0.0, one) for row, one in enumerate(working)]
    if rounds > 1:
        home_s = max((one.home_s for one in working), default=0.0)
        queue += [_refilled(replace(one, home_s=home_s), -1 - row, back_s) for row, (back_s, one) in enumerate(backs)]
    heapq.heapify(queue)
    for _ in range(rounds * len(queue)):
        due_s, row, since_s, one = heapq.heappop(queue)
        if not free_s or free_s[0] > max(due_s, wait_s):
            return max(since_s + one.leaves_in_s, 0.0)
        worth_s = since_s + one.endurance_s - WORTH_CHARGING * one.battery_s
        begins_s = max(free_s[0], min(worth_s, due_s))
        back_s = since_s + one.full_in_s(begins_s - since_s + one.relief_s)
        heapq.heapreplace(free_s, back_s)
        if rounds > 1:
            heapq.heappush(queue, _refilled(one, row, back_s))
    return math.inf


def _refilled(one: Reserve, row: int, since_s: float) -> tuple[float, int, float, Reserve]:
    """The entry of the queue for a robot that is full at this time."""
    full = replace(one, endurance_s=one.battery_s)
    return since_s + full.due_in_s, row, since_s, full
