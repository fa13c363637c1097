"""What a host has found of its processor and of its peers' devices. Hosts that join send it to ``doctor``."""

from __future__ import annotations

from typing import Annotated, Final, TypeAlias

from msgspec import Meta, Struct

DRIVER: Final = ""
"""Stands for a peer's driver among the names of its sensors."""

Positive: TypeAlias = Annotated[float, Meta(gt=0)]


class Series(Struct, frozen=True, kw_only=True):
    """The readings of one quantity during some seconds, in its own unit."""

    count: int
    rate_hz: float
    median: float
    error: float
    """The median of endless readings is within this of :attr:`median`, with a confidence of 95 %."""
    spread: float
    """The width of the interval that holds the middle 80 % of the readings."""
    distinct: int
    """How many different values there were."""


class PoseSurvey(Struct, frozen=True, kw_only=True):
    """The poses of an agent that is a robot, as far as its peer would trust them."""

    position: tuple[float, float]
    """The last one, in the driver's frame; metres."""
    trusted: float
    """The share of the looks that gave one."""
    route_m: float
    """What was then left of the planned path; 0 without one."""


class DeviceSurvey(Struct, frozen=True, kw_only=True, omit_defaults=True):
    """What a sensor or a driver has said. The far ends have the names that it gives them."""

    ranges_m: dict[str, Series] = {}
    """A sensor's ranges are distances in space, and a driver's are horizontal."""
    stale: int = 0
    """How many more ranges were too old for a peer."""
    signals_dbm: dict[str, Series] = {}
    neighbours: tuple[str, ...] | None = None
    """Of a mesh; None if the device does not tell them."""
    addresses: tuple[str, ...] = ()
    """By which the other peers' sensors know this one."""
    pressure_pa: Series | None = None
    force_m_s2: Series | None = None
    """The size of the force on an IMU."""
    pose: PoseSurvey | None = None
    trouble: str = ""
    """The last thing that was wrong, and perhaps after a semicolon what to do."""
    troubled: float = 0.0
    """The share of the time for which something was wrong."""

    @property
    def is_silent(self) -> bool:
        """Whether it has measured nothing."""
        return not (self.ranges_m or self.signals_dbm or self.neighbours or self.pressure_pa or self.force_m_s2)


class ProcessorSurvey(Struct, frozen=True, kw_only=True):
    """A host's processor."""

    cores: Positive
    """That the peers may use."""
    busy: float
    """How many of these other programs take."""
    speed: Positive
    """Of one core, as a multiple of the reference (:mod:`launcher.run.hosts.kit.processor`)."""


class HostSurvey(Struct, frozen=True, kw_only=True):
    """All that one launcher has found."""

    processor: ProcessorSurvey
    devices: dict[str, dict[str, DeviceSurvey]] = {}
    """Peer → name of a sensor, or :data:`DRIVER` → what that has said."""
    failures: dict[str, str] = {}
    """Peer → why nothing is known of its devices."""
