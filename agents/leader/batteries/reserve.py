"""Computes when a robot has to be relieved, and when it has to drive home to charge.

All times are in seconds, and assume that the robot drives without a pause.
"""

from __future__ import annotations

from dataclasses import dataclass, replace
from typing import Final

DETOUR: Final = 1.5
"""Greatest ratio of a robot's real driving time to the time for its shortest path. The robot loses time because it
turns, waits for others, and keeps its links."""

RESERVE_S: Final = 10.0
"""Driving time that a robot has left when it arrives home."""

RESERVE_SHARE: Final = 0.05
"""Share of a full charge that a robot has left when it arrives home, in addition to :data:`RESERVE_S`."""

HANDOVER_S: Final = 10.0
"""Time that a relief takes, in addition to the drive of the robot that takes over."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Reserve:
    """The state of one robot's battery, and the time that the robot needs to drive home."""

    endurance_s: float
    """How long the robot can drive from now on."""
    battery_s: float
    """How long the robot drives on a full charge."""
    charge_s: float
    """How long the battery takes to charge from empty to full."""
    home_s: float
    """How long the robot needs for its shortest path to the base station."""

    @property
    def charge(self) -> float:
        """The charge of the battery, from 0 (empty) to 1 (full)."""
        return self.endurance_s / self.battery_s

    @property
    def way_s(self) -> float:
        """The time allowed for the drive between the robot's post and the base station."""
        return DETOUR * self.home_s

    @property
    def relief_s(self) -> float:
        """The time allowed for another robot to come from the base station, and take over the post."""
        return self.way_s + HANDOVER_S

    @property
    def leaves_in_s(self) -> float:
        """The time until the robot has to drive home, whether it is relieved or not."""
        return self.endurance_s - self.way_s - RESERVE_S - RESERVE_SHARE * self.battery_s

    @property
    def due_in_s(self) -> float:
        """The time until the robot is *due*: its relief has to begin then at the latest."""
        return self.leaves_in_s - self.relief_s

    def can_serve(self, post_s: float) -> bool:
        """Whether the robot has charge enough to take a post ``post_s`` seconds from the base station.

        The robot must not be due as soon as it has taken over that post.
        """
        there = replace(self, home_s=max(post_s, self.home_s))
        return there.due_in_s > there.relief_s

    def full_in_s(self, leaves_s: float) -> float:
        """The time until the battery is full again, if the robot sets off for home in ``leaves_s``."""
        arrives_s = leaves_s + self.way_s
        left_s = max(self.endurance_s - arrives_s, 0.0)
        return arrives_s + self.charge_s * max(1.0 - left_s / self.battery_s, 0.0)


def least_battery_s(post_s: float) -> float:
    """The least ``battery_s`` for a post ``post_s`` seconds from home.

    With this battery, a robot that sets off fully charged is due just as it reaches the post.
    """
    without_battery = Reserve(endurance_s=-post_s, battery_s=0.0, charge_s=0.0, home_s=post_s)
    return -without_battery.due_in_s / (1.0 - RESERVE_SHARE)
