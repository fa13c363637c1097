"""The interface to a sensor: a ranging radio, a network card, a barometer or an IMU beside a peer's body.

Implement :class:`Sensor` for a device of your own, and name your class in a scenario (docs/reference/sensors.md).
Sightline's own sensors have the same interface. A peer validates every reading
(:mod:`agents.hardware.checked_sensor`).
"""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Protocol

from estimation.steps.step import MotionReading as MotionReading


@dataclass(frozen=True, slots=True)
class SlantRange:
    """A 3D distance between this sensor's antenna and another one. Sightline projects it onto the floor."""

    to: str
    """The name of the person or peer at the other end, or the ``address`` that the scenario gives it."""
    range_m: float
    """The measured distance."""
    bound_m: float = 0.0
    """Greatest error of the range. If the scenario's ``ranging.bound_m`` is greater, Sightline uses that bound."""
    age_s: float = 0.0
    """Time since the measurement."""


@dataclass(frozen=True, kw_only=True)
class SensorTeam:
    """A description of the team. A sensor gets it if its constructor has an argument ``team``."""

    radios: tuple[str, ...]
    """The names of the base station and of all robots, in the scenario's order."""
    persons: tuple[str, ...]
    """The names of the persons whom the team follows."""
    carriers: tuple[str, ...]
    """The peers and persons that have a sensor of the same name."""
    addresses: Mapping[str, str] = field(default_factory=dict)
    """Name of a peer or a person → the ``address`` of this sensor there, if the scenario gives an address."""
    at_tag: bool = False
    """Whether the person's tag measures the ranges, instead of the robots' radios."""
    rate_hz: float = 4.0
    """Number of ranges to each person that the team uses in a second."""


class Sensor(Protocol):
    """The interface to a sensor. Every method is optional, but a sensor must measure something.

    Your class is built as ``YourClass(name, **options)``, with the peer's name and the sensor's options in the
    scenario. Each sensor has its own thread, and is called about ten times a second. If a call raises or hangs, the
    peer goes on without the sensor's readings. If the constructor raises, Sightline calls the constructor again.

    A reading identifies the other peer by its name or its address. Readings of devices outside the team are dropped.
    """

    def ranges(self) -> Sequence[SlantRange]:
        """The ranges that have been measured since the last call, oldest first."""
        return ()

    def range_only(self, radios: Sequence[str]) -> None:
        """Measure ranges only to these peers from now on. A person's tag gets this call whenever the list changes."""

    def signal_strengths(self) -> Mapping[str, float]:
        """Peer → the power that has been received directly from that peer within the last half second, dBm."""
        return {}

    def neighbours(self) -> Collection[str] | None:
        """All peers that the radio reaches without a relay, or None while unknown. Peers not listed have no link.

        Return a dict to also give the share of each neighbour's packets that arrive, from 0 to 1.
        """
        return None

    def addresses(self) -> Collection[str]:
        """The device's own addresses, such as its MAC address. Other peers identify this device by them."""
        return ()

    def air_pressure(self) -> float | None:
        """The barometer's newest reading in pascals; None if there is no new one."""
        return None

    def motion(self) -> Sequence[MotionReading]:
        """The readings of a person's IMU since the last call, oldest first, and at least 15 for each second.

        Sightline counts the person's steps in them. The calls may be a second apart, so buffer the readings.
        """
        return ()

    def trouble(self) -> str:
        """The sensor's current fault, in the form "problem; remedy". Empty if the sensor works."""
        return ""

    def close(self) -> None:
        """Release the device. No call follows."""
