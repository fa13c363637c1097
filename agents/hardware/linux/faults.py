"""The errors of Linux's sensors, and of their lines in a scenario."""

from __future__ import annotations


class Unreadable(Exception):
    """A sensor gives no readings. The text has the reason, and a remedy after a semicolon."""


def check_texts(**options: object) -> None:
    """Raise ValueError unless all options are texts."""
    for key, value in options.items():
        if not isinstance(value, str):
            raise ValueError(f"{key} is {value!r:.40}; write a name in quotes")
