"""Validates a driver's reading of its battery."""

from __future__ import annotations

from typing import Any, Final

from agents.driver import Battery
from agents.hardware.checked_answers import Wrong

LONGEST_S: Final = 1e7
"""Greatest valid endurance. Messages hold no greater value."""


def checked_battery(answer: Any) -> Battery | Wrong | None:
    """Return a result of :meth:`agents.driver.Driver.battery` in plain numbers, or its fault; None for no reading."""
    if isinstance(answer, Wrong):
        return answer
    if answer is None or (isinstance(answer, tuple) and not answer):
        return None
    if not isinstance(answer, Battery):
        return Wrong(f"battery() returned a value of type {type(answer).__name__} instead of a Battery")
    try:
        endurance_s = None if answer.endurance_s is None else float(answer.endurance_s)
        battery = Battery(float(answer.charge), endurance_s, bool(answer.charging))
    except (TypeError, ValueError):
        return Wrong(f"battery() returned values that are not numbers: {str(answer)[:200]}")
    if not 0.0 <= battery.charge <= 1.0:
        return Wrong(f"battery() returned a charge of {battery.charge:g}, which is not a share from 0 to 1")
    if endurance_s is not None and not 0.0 <= endurance_s <= LONGEST_S:
        return Wrong(f"battery() returned an endurance of {endurance_s:g} s")
    return battery
