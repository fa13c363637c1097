"""When a robot hands back its way (:mod:`agents.driving.handing_back`).

It does after it has been held up for a while. And one that searches does as soon as it ranges the agent: else it would
be past the door before the leader can turn it round. For the same reason a robot on wheels does when the agent
vanishes behind it.
"""

from __future__ import annotations

import math
from typing import Final

from agents.driving.stage_follower import StageFollower
from protocol.messages import DeploymentOrder, Point

HELD_UP_S: Final = 0.6
"""A robot hands back its way after it has waited so long. One that follows the agent closely waits for less."""

FOUND_S: Final = 1.5
"""One that has found the agent hands back again for so long at most. Others may count on its driving on."""


class StopRule:
    """Decides this for one robot.

    Args:
        follower: has its way.
        now_s: the present time.
    """

    def __init__(self, follower: StageFollower, now_s: float) -> None:
        self._follower, self._free_s = follower, now_s
        self._has_found, self._until_s = False, -math.inf

    def stops(self, orders: DeploymentOrder | None, now_s: float, *, sees: bool) -> bool:
        """Whether it has to stand, as it has just found the agent. That happens once in a search."""
        searches = orders is not None and orders.why is not None and orders.why.searches
        if searches and sees and not self._has_found:
            self._until_s = now_s + FOUND_S
        self._has_found = searches and (sees or self._has_found)
        return now_s < self._until_s

    def hand_back(self, position: Point, now_s: float, *, held_up: bool, stands: bool, outdated: bool = False) -> None:
        """Hand back the way if that is due. To be called at each step.

        Args:
            position: the body's pose.
            now_s: the present time.
            held_up: whether the robot waits for the agent, or for another robot.
            stands: whether its body stands, and is told to.
            outdated: whether its way leads away from an agent that it has just lost.
        """
        if stands and (outdated or now_s < self._until_s or (held_up and now_s >= self._free_s + HELD_UP_S)):
            self._follower.hand_back(position)
            self._free_s, progress = now_s, self._follower.progress
            # A revision may have been planned before the leader knew. So it tries until nothing is left to hand back.
            if progress is None or progress.stays_at is None:
                self._until_s = -math.inf
        elif not held_up:
            self._free_s = now_s
