"""A program's link to one end of the chain, for users' data. Any zenoh program can do the same.

See docs/reference/data.md.
"""

from __future__ import annotations

import threading
import time
from collections.abc import Callable, Collection
from contextlib import suppress
from functools import partial
from typing import TYPE_CHECKING, Any, Final, TypeAlias

import msgspec
import zenoh

from protocol import keys
from protocol.buses.zenoh_settings import open_session
from protocol.carrying.channels import VOICE
from protocol.carrying.notices import Capacity, PastText, Receipt
from protocol.carrying.packets import Datum

if TYPE_CHECKING:
    from protocol.credentials.identity import Identity

ANSWER_WITHIN_S: Final = 1.0
"""Longest wait for the peer's texts, and for the end of the session."""

Tidings: TypeAlias = Datum | Receipt | Capacity
"""Anything that a peer publishes for its programs."""


class DataClient:
    """Sends and receives users' data at one end of the chain.

    Args:
        team: the team's name.
        peer, endpoint: the name and endpoint of the base station, or of the person's peer.
        deliver: is called from a thread of the client. It gets each message from the other end, each receipt of the
            peer, and once a second the chain's capacity.
        identity: signs the messages, and its name becomes their sender. If this is None, the peer's name is the sender.
        channels: the channels whose messages and receipts the client receives; ``*`` stands for all.

    Raises:
        BusUnavailable: the endpoint is malformed.
    """

    def __init__(
        self,
        team: str,
        peer: str,
        endpoint: str,
        deliver: Callable[[Tidings], None],
        identity: Identity | None = None,
        channels: Collection[str] = ("*",),
    ) -> None:
        self.sender = peer if identity is None else identity.name
        self._team = team
        self._peer = peer
        self._identity = identity
        self._session = open_session(None, [endpoint], identity)
        self._readers: list[threading.Thread] = []
        for expression, read in (
            *((keys.data_key(team, "*", channel), _read_datum) for channel in channels),
            *((keys.receipt_key(team, "*", channel), partial(_read_json, Receipt)) for channel in channels),
            (keys.capacity_key(team, peer, "**"), partial(_read_json, Capacity)),
        ):
            ring: Any = zenoh.handlers.RingChannel(1024)
            subscriber = self._session.declare_subscriber(expression, ring, allowed_origin=zenoh.Locality.REMOTE)
            reader = threading.Thread(
                target=_pass_on, args=(subscriber, read, deliver), name="data client", daemon=True
            )
            reader.start()
            self._readers.append(reader)

    def put(self, channel: str, payload: bytes, agent: str = "", *, encoding: str | None = None) -> None:
        """Send a message to the other end, or to one person of a crew. Only a receipt proves that the peer has it."""
        key = keys.data_key(self._team, self.sender, channel, agent)
        is_voice = channel == VOICE
        with suppress(zenoh.ZError):  # the session is closed
            self._session.put(
                key,
                payload,
                encoding=encoding,
                attachment=None if self._identity is None else self._identity.seal(key, payload),
                congestion_control=zenoh.CongestionControl.DROP if is_voice else zenoh.CongestionControl.BLOCK,
                priority=zenoh.Priority.DATA if is_voice else zenoh.Priority.DATA_LOW,
                express=True,
            )

    def past_texts(self) -> tuple[PastText, ...] | None:
        """The latest texts that the peer has sent and received; None if it does not answer within a second."""
        with suppress(zenoh.ZError, msgspec.DecodeError):
            for reply in self._session.get(keys.texts_key(self._team, self._peer), timeout=ANSWER_WITHIN_S):
                if reply.ok is not None:
                    return msgspec.json.decode(reply.ok.payload.to_bytes(), type=tuple[PastText, ...])
        return None

    def close(self) -> None:
        """Close the session. This returns within a second."""
        closing = threading.Thread(target=self._session.close, name="data client ends", daemon=True)
        closing.start()
        until_s = time.monotonic() + ANSWER_WITHIN_S
        # A thread that comes back from zenoh while the interpreter ends aborts the process.
        for thread in (closing, *self._readers):
            if thread is not threading.current_thread():
                thread.join(max(until_s - time.monotonic(), 0.0))


def _read_datum(sample: Any) -> Datum | None:
    named = keys.parse_data(str(sample.key_expr))
    return None if named is None else Datum(*named, sample.payload.to_bytes(), str(sample.encoding))


def _read_json(form: type[Receipt | Capacity], sample: Any) -> Receipt | Capacity | None:
    try:
        return msgspec.json.decode(sample.payload.to_bytes(), type=form)
    except msgspec.DecodeError:
        return None


def _pass_on(subscriber: Any, read: Callable[[Any], Tidings | None], deliver: Callable[[Tidings], None]) -> None:
    with suppress(zenoh.ZError):  # until the session is closed
        while True:
            if (news := read(subscriber.recv())) is not None:
                deliver(news)
