"""The kinds of channel for users' data, and their limits."""

from __future__ import annotations

from typing import Final, Literal, TypeAlias

ChannelKind: TypeAlias = Literal["text", "voice", "latest", "bulk"]
"""The kind of a channel. A ``text`` message arrives once and in order, also across a break or a restart. A late
``voice`` message is dropped. A ``latest`` message replaces an older message that still waits, and its lost pieces are
repeated. A ``bulk`` message arrives once and in order, as fast as the spare capacity allows."""

Lane: TypeAlias = Literal["mayday", "voice", "text", "latest", "bulk"]
"""How urgently a packet travels, the most urgent first."""

TEXT: Final = "text"
VOICE: Final = "voice"
MAYDAY: Final = "mayday"
"""The channel for calls for help. It is separate, so that a call never waits behind other texts."""

BUILT_IN: Final[dict[str, ChannelKind]] = {TEXT: "text", MAYDAY: "text", VOICE: "voice"}

LONGEST_BYTES: Final[dict[ChannelKind, int]] = {"text": 2_000, "voice": 4_000, "latest": 200_000, "bulk": 8_000_000}
"""Greatest length of one message of each kind."""

WAITING_BYTES: Final[dict[ChannelKind, int]] = {"text": 250_000, "bulk": 32_000_000}
MOST_WAITING: Final = 1000
"""Limits on the messages of one channel that a peer keeps until they have arrived: their total length
(``WAITING_BYTES``) and their number (``MOST_WAITING``)."""

VOICE_BIT_S: Final = 256_000
"""Greatest rate of all voice that one peer sends, counting :data:`VOICE_HEAD_BYTES` for each message."""

VOICE_HEAD_BYTES: Final = 100

VOICE_LATE_S: Final = 0.4
"""Age at which voice is dropped. This is the limit for a conversation in ITU-T G.114."""

STALE_S: Final = 1.0
"""Age at which a message of the kind ``latest`` is stale. A stale message is neither sent nor delivered."""

BULK_BIT_S: Final = 4_000_000
"""Greatest rate of all ``bulk`` and ``latest`` that one peer sends, if the chain has that much to spare."""
