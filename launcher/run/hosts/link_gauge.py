"""Measures the loss and the rate of the links between hosts, with datagrams like those of the peers.

Each datagram is numbered, so gaps show the loss. Now and then a burst of long datagrams is sent. Their spacing on
arrival shows the rate of the link's slowest part (packet trains, C. Dovrolis et al., IEEE/ACM ToN 12(6), 2004).
"""

from __future__ import annotations

import struct
import threading
import time
from itertools import count
from random import Random
from statistics import median_high
from typing import Final

from agents.mission import Mission
from launcher.run.hosts.host_messages import GaugedLink
from launcher.run.hosts.places import address_of
from protocol.buses.datagrams import Datagrams
from protocol.relaying.frames import CONTENT_BYTES, WRAPPING_BYTES

GAUGED_S: Final = 5.0
"""Duration of a measurement."""

PERIOD_S = 0.05
"""Time between two short datagrams."""

BURST_EVERY = 40
"""Number of sending turns in a round. In one turn of each round, a burst replaces the short datagram."""

BURST = 8
"""Number of datagrams in a burst."""

_HEAD: Final = struct.Struct(">BII")
"""Header of a datagram: the sender's number, the datagram's number, and the burst's number or 0."""


class LinkGauge:
    """Measures the links of one peer on that peer's UDP port, until it is closed.

    Raises:
        BusUnavailable: the peer's UDP port is taken.
    """

    def __init__(self, mission: Mission, name: str) -> None:
        endpoints = {entry.name: entry.endpoint for entry in mission.processes}
        self._name = name
        self._names = list(endpoints)
        here = address_of(endpoints[name])[0]
        self._others = [other for other, endpoint in endpoints.items() if address_of(endpoint)[0] != here]
        self._heard: list[tuple[float, bytes]] = []
        self._until_s = time.monotonic() + GAUGED_S
        self._ends = threading.Event()
        self._datagrams = Datagrams(mission.team, name, endpoints, self._hear)
        self._thread = threading.Thread(target=self._send, name="gauge", daemon=True)
        self._thread.start()

    def links(self) -> list[GaugedLink] | None:
        """Return the measured link from each peer of another host; None while the measurement goes on."""
        if time.monotonic() < self._until_s:
            return None
        heard = [(at_s, *_HEAD.unpack(head)) for at_s, head in self._heard]
        found = []
        for other in self._others:
            own = [(at_s, number, burst) for at_s, sender, number, burst in heard if sender == self._names.index(other)]
            if len(numbers := {number for _, number, _ in own}) > 1:
                delivery = len(numbers) / (max(numbers) - min(numbers) + 1)
                found.append(GaugedLink(speaker=other, hearer=self._name, delivery=delivery, bit_s=rate_of(own)))
        return found

    def close(self) -> None:
        """Free the port."""
        self._ends.set()
        self._thread.join()
        self._datagrams.close()

    def _hear(self, datagram: bytes) -> None:
        if (now_s := time.monotonic()) < self._until_s and len(datagram) >= _HEAD.size:
            self._heard.append((now_s, datagram[: _HEAD.size]))

    def _send(self) -> None:
        own = self._names.index(self._name)
        numbers = {other: count() for other in self._others}
        for turn in count(1):
            if self._ends.wait(PERIOD_S * max(len(self._others) / 4, 1.0)):  # a large team would fill the channel
                return
            for other in self._others:
                burst = turn if is_burst(self._name, other, turn) else 0
                for _ in range(BURST if burst else 1):
                    head = _HEAD.pack(own, next(numbers[other]), burst)
                    self._datagrams.send(other, head.ljust(CONTENT_BYTES if burst else 0))


def is_burst(speaker: str, hearer: str, turn: int) -> bool:
    """Whether a link sends a burst in this turn. That turn is random in each round, so bursts rarely collide."""
    number, place = divmod(turn - 1, BURST_EVERY)
    return place == Random(f"{speaker}/{hearer}/{number}").randrange(BURST_EVERY)


def rate_of(arrivals: list[tuple[float, int, int]]) -> float | None:
    """Return the median rate of the bursts, in bit/s; None if too few datagrams of each burst have arrived.

    Each arrival is a tuple (time, number, burst). If there are two middle rates, the higher rate counts. The reason is
    that all hosts measure at once, and two colliding bursts show only half of the rate.
    """
    bursts: dict[int, list[float]] = {}
    for at_s, _, burst in arrivals:
        bursts.setdefault(burst, []).append(at_s)
    rates = [
        8.0 * (CONTENT_BYTES + WRAPPING_BYTES) * (len(times_s) - 1) / (max(times_s) - min(times_s))
        for burst, times_s in bursts.items()
        if burst and len(times_s) >= BURST // 2 and max(times_s) > min(times_s)
    ]
    return median_high(rates) if rates else None
