"""One radio channel that all peers of a simulation share. A frame takes airtime, and waits while another frame is sent.

Airtime follows IEEE 802.11a/g: the idle time, the mean back-off, the preamble, the frame and its acknowledgement. The
model has no collisions, no retries and no aggregation, and even peers that are far apart cannot send at the same time.
"""

from __future__ import annotations

from collections.abc import Iterable
from typing import Final

from protocol.credentials.seal import Seal, encode_seal
from protocol.relaying.frames import WRAPPING_BYTES, Checksums

RATES: Final = ((17.0, 54), (16.0, 48), (12.0, 36), (8.0, 24), (5.0, 18), (3.0, 12), (1.0, 9), (0.0, 6))
"""Pairs of a margin in dB and a rate in Mbit/s. The margin is how much more signal that rate needs than the lowest rate
(IEEE 802.11-2020, table 17-18)."""

RESERVE_DB: Final = 10.0
"""Margin that a radio keeps against fading before it takes a higher rate. The value is chosen, and not measured."""

LONGEST_WAIT_S: Final = 0.5
"""A frame that would wait longer is dropped."""

TAG_BYTES: Final = 12
"""Number of bytes by which a frame with credentials is longer than a frame with only a checksum."""

_CERTIFICATE_BYTES = 302
_SIGNATURE_BYTES = 64


def rate_mbit_s(margin_db: float) -> int:
    """The rate of a link whose signal is ``margin_db`` stronger than the lowest rate needs."""
    return next((rate for needs_db, rate in RATES if margin_db >= needs_db + RESERVE_DB), RATES[-1][1])


def airtime_s(length_bytes: int, rate: float) -> float:
    """Return the time for which an IP packet of this length occupies the channel, at a rate in Mbit/s."""
    idle_us = 34.0 + 67.5
    preamble_us = 20.0
    turn_us = 16.0
    frame_us = (8.0 * (length_bytes + 36) + 22.0) / rate
    answer_us = 134.0 / min(rate, 24.0)
    return 1e-6 * (idle_us + 2.0 * preamble_us + frame_us + turn_us + answer_us)


class SharedChannel:
    """Charges each frame its airtime. Times are seconds of virtual time."""

    def __init__(self) -> None:
        self.frames = self.length_bytes = 0
        self.used_s = 0.0
        """Airtime used since the channel's owner has last reset this counter. ``frames`` and ``length_bytes`` cover the
        same period."""
        self._rates: dict[tuple[str, str], float] = {}
        self._free_s = 0.0

    def set_links(self, links: Iterable[tuple[tuple[str, str], float, bool]]) -> None:
        """Set the rates of links.

        Each link is given as its two peers, its margin in dB, and whether it runs over routers.
        """
        for (one, other), margin_db, is_routed in links:
            rate = 0.5 * RATES[-1][1] if is_routed else rate_mbit_s(margin_db)  # a router sends each frame again
            self._rates[one, other] = self._rates[other, one] = rate

    def send(self, speaker: str, hearer: str, datagram_bytes: int, now_s: float) -> float | None:
        """Send a datagram, and return the time at which its transmission ends; None if it is dropped."""
        if self._free_s > now_s + LONGEST_WAIT_S:
            return None
        length_bytes = datagram_bytes + TAG_BYTES + WRAPPING_BYTES
        takes_s = airtime_s(length_bytes, self._rates.get((speaker, hearer), RATES[-1][1]))
        self.frames += 1
        self.length_bytes += length_bytes
        self.used_s += takes_s
        self._free_s = max(self._free_s, now_s) + takes_s
        return self._free_s


class BlankSeals:
    """Dummy seals that are as long as real ones. A team on real radios always has credentials."""

    def __init__(self, name: str, incarnation: int) -> None:
        self._name = name
        self._incarnation = incarnation
        certificate = name.encode().ljust(_CERTIFICATE_BYTES)
        self._seal = encode_seal(Seal(1 << 50, certificate, bytes(_SIGNATURE_BYTES)))

    def seal(self, key: str, payload: bytes) -> bytes:  # noqa: ARG002 - only its length counts
        """Return the same seal for every message."""
        return self._seal

    def judge(self, *_: object, **__: object) -> str:
        """Accept every message."""
        return ""

    def frame_keys(self, team: str) -> Checksums:
        """Return the checksums of a team without credentials. The channel adds :data:`TAG_BYTES` to each frame."""
        return Checksums(team, self._name, self._incarnation)
