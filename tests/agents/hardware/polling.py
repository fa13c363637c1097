"""Polls a body as its peer does."""

from __future__ import annotations

from agents.core.records import Mishap
from agents.hardware.checked_driver import CheckedDriver


def watch(body: CheckedDriver, until_s: float, from_s: float = 0.0) -> list[tuple[float, Mishap]]:
    """Look at a body ten times a second, and return what goes wrong."""
    looks = range(round(10.0 * from_s), round(10.0 * until_s) + 1)
    found = []
    for look in looks:
        body.advance(0.1 * look)
        found += [(0.1 * look, mishap) for mishap in body.mishaps()]
    return found
