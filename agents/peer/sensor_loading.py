"""Finds a sensor by the name that a scenario gives it, checks its options, and builds it."""

from __future__ import annotations

import inspect
from collections.abc import Callable, Mapping
from typing import Any, Final

from agents.core.plug_ins import SensorChoice, Socket, UnfitPlugIn
from agents.hardware.loading import check_arguments
from agents.hardware.uwb.kits import KITS
from agents.sensor import Sensor, SensorTeam

SENSORS: Final[Mapping[str, str]] = {
    "wifi": "agents.hardware.linux.wifi:WifiSignals",
    "batman": "agents.hardware.linux.batman:BatmanNeighbours",
    "barometer": "agents.hardware.linux.barometer:IioBarometer",
}
"""The sensors that come with Sightline, by their short names. The ranging kits are built-in sensors too."""

BUILT_IN: Final = (*KITS, *SENSORS)

SOCKET: Final = Socket(SENSORS, "docs/reference/sensors.md says what a sensor does", (*KITS,))

MEASURES: Final = ("ranges", "signal_strengths", "neighbours", "air_pressure", "motion")
"""The methods that measure something. A sensor must have at least one of them."""


def load_sensor(choice: SensorChoice) -> type[Any]:
    """Import the class of a sensor. Raises UnfitPlugIn if that fails, or if the class measures nothing."""
    if choice.driver in KITS:
        from agents.hardware.uwb.kit_sensors import sensor_of  # loads the library for serial ports

        return sensor_of(KITS[choice.driver])
    made = SOCKET.load(choice.driver, choice.folder, ())
    if not any(offers(made, method) for method in MEASURES):
        raise UnfitPlugIn(f"has none of the methods {', '.join(MEASURES)}; {SOCKET.page}")
    return made


def offers(made: type[Any], method: str) -> bool:
    """Whether a sensor's class overrides a method, instead of keeping the default of :class:`~agents.sensor.Sensor`."""
    own = getattr(made, method, None)
    return callable(own) and own is not getattr(Sensor, method)


def check_sensor(choice: SensorChoice, peer: str, team: SensorTeam) -> None:
    """Raise UnfitPlugIn unless a sensor's class takes its options. This builds no sensor, and so opens no device."""
    made = load_sensor(choice)
    check_arguments(made, peer, _arguments(made, choice, team), SOCKET.page)


def build_sensor(choice: SensorChoice, peer: str, team: SensorTeam) -> Sensor:
    """Build the sensor of a peer. The sensor's constructor may raise any exception."""
    made: Callable[..., Sensor] = load_sensor(choice)
    return made(peer, **_arguments(made, choice, team))


def _arguments(made: Callable[..., Any], choice: SensorChoice, team: SensorTeam) -> dict[str, Any]:
    return choice.options | ({"team": team} if "team" in inspect.signature(made).parameters else {})
