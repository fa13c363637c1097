"""Reads dates and times of day as loggers and spreadsheets write them."""

from __future__ import annotations

import math
import re
from collections.abc import Sequence
from datetime import UTC, datetime
from typing import Final

import numpy as np

from planning.arrays import Floats

DAY_S: Final = 86_400.0

_MOMENT: Final = re.compile(
    r"(?:(\d{1,4})([-/.])(\d{1,2})\2(\d{1,4})[T_, ]+)?(\d{1,2}):(\d{1,2})(?::(\d{1,2}))?(?:[.,:](\d+))?"
    r" *([AP]M)? *(?:Z|UTC|GMT)?([-+]\d\d:?(?:\d\d)?)?",
    re.IGNORECASE,
)


def read_moments(cells: Sequence[str]) -> Floats:
    """Convert texts to seconds (n,). Dates count from 1970, times of day from the first midnight. Other texts give NaN.

    In ``01/02/2024``, either the day or the month may come first. The order with the fewest invalid dates is chosen. If
    both orders are valid, the one with the shorter span of time is chosen.
    """
    orders = (True, False) if any(re.match(r"\d\d?[-/]\d\d?[-/]", cell) for cell in cells[:1]) else (True,)
    readings = [np.array([_read_moment(cell, day_first) for cell in cells]) for day_first in orders]
    times_s = min(readings, key=lambda it: (np.isnan(it).sum(), np.ptp(it) if len(it) else 0.0))
    if (times_s < DAY_S).all():  # times of day may pass midnight, in a log that is sorted up or down
        times_s = np.unwrap(times_s, period=DAY_S)
    return np.asarray(times_s, dtype=np.float64)


def _read_moment(cell: str, day_first: bool) -> float:
    found = _MOMENT.fullmatch(cell)
    try:
        moment = datetime.fromisoformat(_in_iso(found, day_first) if found else cell)
    except ValueError:
        return math.nan
    return moment.replace(tzinfo=moment.tzinfo or UTC).timestamp()


def _in_iso(found: re.Match[str], day_first: bool) -> str:
    first, _, second, third, hour, minute, seconds, fraction, half, zone = found.groups()
    if first is None:
        year, month, day = "1970", "1", "1"
    elif len(first) > 2:
        year, month, day = first, second, third
    else:
        year, month, day = (third, second, first) if day_first else (third, first, second)
    if seconds is None and fraction is not None:  # spreadsheets shorten times to minutes and seconds
        hour, minute, seconds = "0", hour, minute
    hours = int(hour) if half is None else int(hour) % 12 + 12 * (half.upper() == "PM")
    century = "20" if len(year) == 2 else ""
    date = f"{century}{year}-{month:0>2}-{day:0>2}"
    return f"{date}T{hours:02}:{minute:0>2}:{seconds or 0:0>2}.{fraction or 0}{zone or ''}"
