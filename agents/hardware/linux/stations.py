"""Selects the plausible signal strengths from a Wi-Fi card's station table.

Fading scatters the power of single frames by up to 5.6 dB, so the driver's mean is preferred. In mac80211 each frame
enters that mean with a weight of 1/8. At ten beacons and ten keep-alives a second, the mean lags by about 0.4 s.

Some drivers report an impossible power now and then: 0 dBm or more. A mesh also keeps a departed station in the table
for half an hour (Linux, ``net/wireless/mesh.c``).
"""

from __future__ import annotations

import math
from collections.abc import Iterable
from typing import Final, NamedTuple, TypeGuard

FRESH_S: Final = 1.2
"""Greatest age of a signal. An idle station of an 802.11s mesh sends one beacon a second by default."""

WEAKEST_DBM: Final = -120
"""The weakest signal that a Wi-Fi card can receive. The least value that the kernel can report is -128."""

USELESS_S: Final = 3.0
"""A card is reported if it hears stations for this long, but gives only impossible signal strengths."""

SPOILED_S: Final = 30.0
"""After an impossible power, the driver's means are ignored for this long. Impossible powers spoil these means too, and
most such powers fall between two readings of the table."""


class Station(NamedTuple):
    """A row of the table."""

    address: str
    inactive_s: float
    """Time since the last frame."""
    signal_dbm: int | None
    """Signal strength of the last frame; None if the driver does not report it."""
    mean_dbm: int | None = None
    """The driver's moving average of the latest frames; None if the driver keeps no average."""


class StationSignals:
    """Keeps the last plausible signal of each station, so that an impossible value does not interrupt a link."""

    def __init__(self) -> None:
        self._last: dict[str, tuple[float, float]] = {}
        """Address → signal, dBm, and the time of its frame."""
        self._useless_since_s: float | None = None
        self._spoiled_until_s = -math.inf

    def note(self, stations: Iterable[Station], now_s: float) -> None:
        """Process the present table."""
        active = [one for one in stations if one.inactive_s <= FRESH_S]
        if any(one.signal_dbm is not None and not _is_possible(one.signal_dbm) for one in active):
            self._spoiled_until_s = now_s + SPOILED_S
        possible = {}
        for one in active:
            has_mean = now_s >= self._spoiled_until_s and _is_possible(one.mean_dbm)
            if _is_possible(signal_dbm := one.mean_dbm if has_mean else one.signal_dbm):
                possible[one.address] = float(signal_dbm), now_s - one.inactive_s
        self._last = {one.address: self._last[one.address] for one in active if one.address in self._last} | possible
        if possible or not active:
            self._useless_since_s = None
        elif self._useless_since_s is None:
            self._useless_since_s = now_s

    def signals_dbm(self, now_s: float) -> dict[str, float]:
        """Address → signal, of each station that has been heard lately."""
        return {address: signal_dbm for address, (signal_dbm, at_s) in self._last.items() if now_s <= at_s + FRESH_S}

    def is_useless(self, now_s: float) -> bool:
        """Whether the card hears stations, but has given no plausible signal for :data:`USELESS_S`."""
        return self._useless_since_s is not None and now_s >= self._useless_since_s + USELESS_S


def _is_possible(signal_dbm: int | None) -> TypeGuard[int]:
    return signal_dbm is not None and WEAKEST_DBM <= signal_dbm < 0
