"""What can be wrong with one of Linux's sensors, or with its line in a scenario."""

from __future__ import annotations


class Unreadable(Exception):
    """Why a sensor gives no readings, and after a semicolon what to do."""


def check_texts(**options: object) -> None:
    """Raise ValueError unless all options are texts."""
    for key, value in options.items():
        if not isinstance(value, str):
            raise ValueError(f"{key} is {value!r:.40}; write a name in quotes")
