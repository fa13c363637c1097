"""Converts a ``sensor_msgs/BatteryState`` to a driver's report on its battery."""

from __future__ import annotations

import math
from typing import Any, Final

from agents.driver import Battery

ON_CHARGER: Final = (1, 4)
"""``POWER_SUPPLY_STATUS_CHARGING`` and ``POWER_SUPPLY_STATUS_FULL``."""

UNKNOWN: Final = 0
"""``POWER_SUPPLY_STATUS_UNKNOWN``. A TurtleBot 4 reports this status even on its dock. With this status, a positive
current means charging."""

OVERFULL: Final = 1.2
"""Greatest valid charge. A robot that derives the charge from the voltage reports a little more than 1 for a full
battery."""


def battery_of(message: Any, topic: str, full: float = 1.0, empty: float = 0.0) -> Battery:
    """Return the battery's state from ``percentage``. If that field is not measured, use ``charge`` and ``capacity``.

    Args:
        message: the received message.
        topic: the message's topic, for the text of an error.
        full: the ``percentage`` of a full battery.
        empty: the ``percentage`` at which the robot switches its motors off. It maps to a charge of 0.

    Raises:
        ValueError: the message gives no charge from 0 to 1.
    """
    charge = message.percentage / full
    if math.isnan(charge) and message.capacity > 0.0:
        charge = message.charge / message.capacity
    if not 0.0 <= charge <= OVERFULL:
        remedy = "publish it from 0 to 1, as BatteryState defines it, or set the option battery_full"
        raise ValueError(f"{topic} has a percentage of {charge * full:g}; {remedy}")
    charge = max(charge - empty / full, 0.0) / (1.0 - empty / full)
    status = message.power_supply_status
    return Battery(min(charge, 1.0), charging=status in ON_CHARGER or (status == UNKNOWN and message.current > 0.0))
