"""The time that one robot has left. All times are seconds, and assume that the robot drives without a pause."""

from __future__ import annotations

from dataclasses import dataclass, replace
from typing import Final

DETOUR: Final = 1.5
"""A robot needs up to so many times its shortest drive: it turns, waits for others, and stays linked."""

RESERVE_S: Final = 10.0
RESERVE_SHARE: Final = 0.05
"""A robot comes home with so many seconds left, and so much of a full charge besides."""

HANDOVER_S: Final = 10.0
"""Time that a relief takes beside the drive of the robot that takes over."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Reserve:
    """One robot's battery, and its way home."""

    endurance_s: float
    """How long it can drive from now on."""
    battery_s: float
    """How long it drives on a full charge."""
    charge_s: float
    """How long its empty battery takes to charge."""
    home_s: float
    """Its shortest drive to the base station."""

    @property
    def charge(self) -> float:
        """From 0 to 1."""
        return self.endurance_s / self.battery_s

    @property
    def way_s(self) -> float:
        """The time allowed for the drive between its post and the base station."""
        return DETOUR * self.home_s

    @property
    def relief_s(self) -> float:
        """The time allowed for a robot from the base station to take over its post."""
        return self.way_s + HANDOVER_S

    @property
    def leaves_in_s(self) -> float:
        """When it has to drive home at the latest, relieved or not."""
        return self.endurance_s - self.way_s - RESERVE_S - RESERVE_SHARE * self.battery_s

    @property
    def due_in_s(self) -> float:
        """When its relief has to begin at the latest."""
        return self.leaves_in_s - self.relief_s

    def can_serve(self, post_s: float) -> bool:
        """Whether it can take a post that is so far from the base station, and is not due as soon as it is there."""
        there = replace(self, home_s=max(post_s, self.home_s))
        return there.due_in_s > there.relief_s

    def full_in_s(self, leaves_s: float) -> float:
        """When it is full again if it sets off for home in ``leaves_s``."""
        arrives_s = leaves_s + self.way_s
        left_s = max(self.endurance_s - arrives_s, 0.0)
        return arrives_s + self.charge_s * max(1.0 - left_s / self.battery_s, 0.0)


def least_battery_s(post_s: float) -> float:
    """The ``battery_s`` with which a full robot is due just as it reaches a post so far from the base station."""
    without_battery = Reserve(endurance_s=-post_s, battery_s=0.0, charge_s=0.0, home_s=post_s)
    return -without_battery.due_in_s / (1.0 - RESERVE_SHARE)
