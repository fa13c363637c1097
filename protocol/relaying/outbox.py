"""Parcels that wait to be sent: the most urgent first, and no more in a second than the radio is good for."""

from __future__ import annotations

import math
from collections import deque
from typing import Final

from protocol.relaying.parcels import DEPLOYMENTS, PICTURES, URGENT, Handling, Parcel

GATHER_S: Final = 0.0025
"""Least time between two frames, times the square of the number of neighbours, as each hears as many others. What comes
meanwhile shares the next one. The first goes at once, and votes and orders never wait."""

LONGEST_S: Final = 0.05
"""The most of it, however many neighbours there are."""

LINK_S: Final = 0.003
"""What a link adds to the age of a parcel. No two clocks are compared, so that is an estimate; as it is not zero, no
parcel travels for ever."""

LIFE_S: Final = 2.0
"""Older parcels are dropped: what counts has been repeated by then."""

BUDGET_BYTES_S: Final = 500_000
"""What a peer sends in a second, on average: 4 Mbit/s."""

URGENT_SHARE: Final = 0.25
"""Share of the budget that is kept for votes and short orders. The other messages get what these leave."""

BURST_S: Final = 0.25
"""A budget that was not used is saved up for so long."""

FRAME_BYTES: Final = 60_000
"""Length of a frame, unless a single parcel is longer."""

HEAD_BYTES: Final = 24
"""What a parcel is longer than its key and payload, about."""

PER_KEY: Final = 64
"""Most parcels that wait under one key, unless only the latest counts; the oldest is dropped."""

MOST_KEYS: Final = 1024
"""Most keys of one urgency under which parcels wait; those under further keys are dropped."""


class _Purse:
    """A budget, in bytes; whoever overdraws it waits (a token bucket)."""

    def __init__(self, bytes_s: float) -> None:
        self._bytes_s = bytes_s
        self._rest = BURST_S * bytes_s
        self._counted_s = -math.inf

    def holds_some(self, now_s: float) -> bool:
        self._count(now_s)
        return self._rest > 0.0

    def pay(self, size: int, now_s: float) -> None:
        self._count(now_s)
        self._rest -= size

    def _count(self, now_s: float) -> None:
        if now_s > self._counted_s:
            rest = self._rest + self._bytes_s * (now_s - self._counted_s)
            self._rest, self._counted_s = min(rest, BURST_S * self._bytes_s), now_s

    @property
    def next_s(self) -> float:
        """When it holds something."""
        return self._counted_s + (1.0 - self._rest) / self._bytes_s if self._rest <= 0.0 else self._counted_s


class Outbox:
    """Queues parcels by urgency, and sends no more than the radio can carry.

    Times are seconds on the peer's own clock.

    Args:
        budget_bytes_s: what may be sent in a second, on average.
    """

    def __init__(self, budget_bytes_s: float = BUDGET_BYTES_S) -> None:
        self.dropped = 0
        """Parcels that waited for too long, or of which too many waited."""
        self._waiting: tuple[dict[str, deque[tuple[float, Parcel]]], ...] = tuple({} for _ in range(PICTURES + 1))
        """By urgency: key → when each parcel came, and the parcel. The key whose turn is next is first."""
        urgent, self._whole = _Purse(URGENT_SHARE * budget_bytes_s), _Purse(budget_bytes_s)
        self._purses = tuple(urgent if urgency == URGENT else self._whole for urgency in range(PICTURES + 1))
        """By urgency: the budget that must hold something. Every parcel is also paid from the whole."""
        self._since_s = math.inf
        """When the first of those that wait came."""
        self._ready_s = -math.inf
        """When the next frame is due that is not urgent."""
        self._affords_s = -math.inf
        """When the budget lasts for one of them."""

    def __len__(self) -> int:
        return sum(len(parcels) for keys in self._waiting for parcels in keys.values())

    def put(self, parcel: Parcel, handling: Handling, now_s: float) -> None:
        """Let a parcel wait. O(1)."""
        keys = self._waiting[handling.urgency]
        parcels = keys.get(parcel.key)
        if parcels is None:
            if len(keys) >= MOST_KEYS:
                self.dropped += 1
                return
            parcels = keys[parcel.key] = deque()
        elif handling.latest_only:
            _, waits = parcels[0]
            if (waits.incarnation, waits.sequence) > (parcel.incarnation, parcel.sequence):
                return
            parcels.clear()
        elif len(parcels) >= PER_KEY:
            parcels.popleft()
            self.dropped += 1
        parcels.append((now_s, parcel))
        if self._affords_s > now_s:
            self._affords_s = min(self._affords_s, self._purses[handling.urgency].next_s)
        if self._since_s == math.inf:
            self._since_s = now_s

    @property
    def next_s(self) -> float:
        """When to :meth:`take`; infinite if nothing waits."""
        is_pressing = self._waiting[URGENT] or self._waiting[DEPLOYMENTS]
        since_s = self._since_s if is_pressing else max(self._since_s, self._ready_s)
        return since_s if since_s > self._affords_s else self._affords_s

    def take(self, now_s: float, hearers: int = 1) -> tuple[Parcel, ...]:
        """What to send now, in one frame that so many neighbours hear. Empty: nothing waits, or the budget is spent."""
        taken: list[Parcel] = []
        size = 0
        for keys, purse in zip(self._waiting, self._purses, strict=True):
            while keys and purse.holds_some(now_s):
                key = next(iter(keys))
                parcel = keys[key][0][1]
                length = len(parcel.payload) + len(parcel.seal) + len(key) + HEAD_BYTES
                if taken and size + length > FRAME_BYTES:
                    return tuple(taken)  # the next one follows at once
                parcels = keys.pop(key)
                came_s, _ = parcels.popleft()
                if parcels:
                    keys[key] = parcels  # behind the others
                age_s = parcel.age_s + (now_s - came_s) + LINK_S
                if age_s > LIFE_S:
                    self.dropped += 1
                    continue
                purse.pay(length, now_s)
                if purse is not self._whole:
                    self._whole.pay(length, now_s)
                size += length
                taken.append(Parcel(key, parcel.payload, parcel.incarnation, parcel.sequence, age_s, parcel.seal))
        waiting = [purse.next_s for keys, purse in zip(self._waiting, self._purses, strict=True) if keys]
        self._affords_s = min(waiting, default=-math.inf)
        if not waiting:
            self._since_s = math.inf
        if taken:
            self._ready_s = now_s + min(GATHER_S * hearers * hearers, LONGEST_S)
        return tuple(taken)
