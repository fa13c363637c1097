"""The survey of a host's processor and of its peers' devices. Joining hosts send it to ``doctor``."""

from __future__ import annotations

from typing import Annotated, Final, TypeAlias

from msgspec import Meta, Struct

DRIVER: Final = ""
"""The name that stands for a peer's driver wherever the name of a sensor is expected."""

Positive: TypeAlias = Annotated[float, Meta(gt=0)]


class Series(Struct, frozen=True, kw_only=True):
    """The readings of one quantity during some seconds, in its own unit."""

    count: int
    rate_hz: float
    median: float
    error: float
    """Bound on the difference between :attr:`median` and the true median, with a confidence of 95 %."""
    spread: float
    """The width of the interval that holds the middle 80 % of the readings."""
    distinct: int
    """Number of different values."""


class PoseSurvey(Struct, frozen=True, kw_only=True):
    """The poses of an agent that is a robot, as far as its peer would trust them."""

    position: tuple[float, float]
    """The last position, in the driver's frame; metres."""
    trusted: float
    """The share of the polls that gave a usable pose."""
    route_m: float
    """Remaining length of the planned path at the last pose; 0 without a path."""


class DeviceSurvey(Struct, frozen=True, kw_only=True, omit_defaults=True):
    """The readings of a sensor or a driver. Other radios appear under the names that the device gives them."""

    ranges_m: dict[str, Series] = {}
    """A sensor's ranges are distances in space, and a driver's are horizontal."""
    stale: int = 0
    """Number of further ranges that were too old for a peer."""
    signals_dbm: dict[str, Series] = {}
    neighbours: tuple[str, ...] | None = None
    """The direct neighbours in a mesh; None if the device does not report them."""
    addresses: tuple[str, ...] = ()
    """The addresses by which the other peers' sensors know this device."""
    pressure_pa: Series | None = None
    force_m_s2: Series | None = None
    """The magnitude of the force on an IMU."""
    pose: PoseSurvey | None = None
    trouble: str = ""
    """The last problem. A remedy may follow after a semicolon."""
    troubled: float = 0.0
    """The share of the time for which something was wrong."""

    @property
    def is_silent(self) -> bool:
        """Whether the device has measured nothing."""
        return not (self.ranges_m or self.signals_dbm or self.neighbours or self.pressure_pa or self.force_m_s2)


class ProcessorSurvey(Struct, frozen=True, kw_only=True):
    """A host's processor."""

    cores: Positive
    """Number of cores that the peers may use."""
    busy: float
    """Number of usable cores that other programs take."""
    speed: Positive
    """Speed of one core, as a multiple of the reference (:mod:`launcher.run.hosts.kit.processor`)."""


class HostSurvey(Struct, frozen=True, kw_only=True):
    """The survey of one launcher's processor and devices."""

    processor: ProcessorSurvey
    devices: dict[str, dict[str, DeviceSurvey]] = {}
    """Peer → name of a sensor, or :data:`DRIVER` → the readings of that device."""
    failures: dict[str, str] = {}
    """Peer → why nothing is known of its devices."""
