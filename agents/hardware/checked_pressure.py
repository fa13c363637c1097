"""Validates a driver's reading of the air pressure."""

from __future__ import annotations

from numbers import Real
from typing import Any, Final

from agents.hardware.checked_answers import Wrong

LEAST_PA: Final = 3e4
MOST_PA: Final = 1.2e5
"""``LEAST_PA`` and ``MOST_PA`` bound a valid pressure. Messages hold no other values."""


def checked_pressure(answer: Any) -> float | Wrong | None:
    """Return a result of :meth:`agents.driver.Driver.air_pressure` in pascals, or its fault; None for no reading."""
    if isinstance(answer, Wrong):
        return answer
    if answer is None or (isinstance(answer, tuple) and not answer):
        return None
    if not isinstance(answer, Real):
        return Wrong(f"air_pressure() returned a value of type {type(answer).__name__} instead of a number")
    if answer < LEAST_PA or not answer <= MOST_PA:
        return Wrong(f"air_pressure() returned {answer!s:.20}, which is not from {LEAST_PA:g} to {MOST_PA:g} pascals")
    return float(answer)
