"""Compares JSON of today with JSON that an earlier commit wrote."""

from __future__ import annotations

from typing import Any


def without_news(today: Any, earlier: Any) -> Any:
    """Today's value without the keys that the earlier one lacks."""
    if isinstance(earlier, dict):
        return {key: without_news(today[key], earlier[key]) for key in earlier}
    if isinstance(earlier, list):
        assert len(today) == len(earlier)
        return [without_news(*both) for both in zip(today, earlier, strict=True)]
    return today
