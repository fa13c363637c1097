"""Joins a peer's :class:`~protocol.carrying.carrier.Carrier` to its zenoh session, in threads of its own.

So data never waits for the peer's mind, and the mind never handles data. Packets have a lower priority than all the
team's messages, and bulk has the lowest.
"""

from __future__ import annotations

import threading
import traceback
from collections.abc import Callable, Collection
from contextlib import suppress
from queue import Full, Queue
from typing import TYPE_CHECKING, Any, Final

import msgspec
import zenoh

from protocol import keys
from protocol.carrying.carrier import Arrival, Carrier, CarrierEffect, Handover, KeepTexts
from protocol.carrying.notices import Capacity, Receipt, digest_of

if TYPE_CHECKING:
    from protocol.credentials.identity import Identity

CARRIED: Final = b"carried"
"""Attachment of a message that has come over the chain. No peer takes such a message in again."""

MOST_WAITING: Final = 4096
"""Most messages that wait to be read, and most that wait for a program that does not read."""


class DataBus:
    """See the module. Its threads end with the session.

    Args:
        session: the peer's.
        team, name: of the peer.
        carrier: decides what to send.
        others: the names of the other peers. Messages under these names are theirs to take.
        is_end: whether it takes messages under any other name too, as base station and person do.
        now: mission time, seconds.
        identity: signs packets, and judges packets and messages; None: the team has no keys.
        keep: puts the texts on the disk.
        note: is told of each arrival that is no voice.
        passes: says whether a packet of this neighbour gets through the faults that are simulated.
    """

    def __init__(
        self,
        session: Any,
        team: str,
        name: str,
        carrier: Carrier,
        *,
        others: Collection[str],
        is_end: bool,
        now: Callable[[], float],
        identity: Identity | None,
        keep: Callable[[bytes], None],
        note: Callable[[Arrival], None],
        passes: Callable[[str], bool] = lambda _: True,
    ) -> None:
        self._session, self._team, self._name, self._carrier = session, team, name, carrier
        self._others, self._now, self._identity = frozenset(others), now, identity
        self._keep, self._note, self._passes = keep, note, passes
        self._turn = threading.Condition()
        """Held while the carrier is called and its effects are carried out, so that they stay in order."""
        self._reliable: Queue[tuple[str, bytes, str, bytes | None]] = Queue(MOST_WAITING)
        packets = keys.Address(team, "*", keys.CARRY, to=name).key
        remote = zenoh.Locality.REMOTE
        for expression, handle in (
            (packets, self._hear),
            (keys.data_key(team, "*" if is_end else name, "**"), self._take),
        ):
            ring: Any = zenoh.handlers.RingChannel(MOST_WAITING)
            _spawn(_read, session.declare_subscriber(expression, ring, allowed_origin=remote), handle)
        _spawn(_read, session.declare_queryable(keys.texts_key(team, name), zenoh.handlers.RingChannel(16)), self._tell)
        _spawn(self._keep_time)
        _spawn(self._publish_reliably)

    def put(self, channel: str, payload: bytes) -> None:
        """Send a message of the peer itself."""
        self._call(lambda now_s: self._carrier.put(self._name, channel, payload, "", now_s))

    def _take(self, sample: Any) -> None:
        """Take what a program has put."""
        key, attachment = str(sample.key_expr), _attachment(sample)
        _, _, sender, channel = (*key.split("/", 3), "")[:4]
        if sample.kind != zenoh.SampleKind.PUT or attachment == CARRIED or sender in self._others:
            return
        payload, encoding = sample.payload.to_bytes(), str(sample.encoding)
        if self._identity is not None and (doubt := self._identity.judge(key, payload, attachment)):
            reason = f"{doubt}; sign it with a key of the team, and put that key's name in the place of the sender"
            receipt = Receipt(sender=sender, channel=channel, digest=digest_of(payload), state="refused", reason=reason)
            self._call(lambda _: [receipt])
        else:
            self._call(lambda now_s: self._carrier.put(sender, channel, payload, encoding, now_s))

    def _hear(self, sample: Any) -> None:
        """Take a neighbour's packet."""
        key, payload = str(sample.key_expr), sample.payload.to_bytes()
        address = keys.parse(key)
        if address is None or address.speaker not in self._others or not self._passes(address.speaker):
            return
        # Packets of different priorities overtake each other, and the carrier knows repetitions by their numbers.
        if self._identity is None or not self._identity.judge(key, payload, _attachment(sample), asked=True):
            self._call(lambda now_s: self._carrier.hear(payload, now_s))

    def _tell(self, query: Any) -> None:
        with query:
            texts = msgspec.json.encode(self._carrier.past_texts)
            query.reply(keys.texts_key(self._team, self._name), texts, encoding=zenoh.Encoding.APPLICATION_JSON)

    def _call(self, decide: Callable[[float], list[CarrierEffect]]) -> None:
        with self._turn:
            due_s = self._carrier.next_s
            for effect in decide(self._now()):
                self._carry_out(effect)
            if self._carrier.next_s < due_s:
                self._turn.notify()

    def _keep_time(self) -> None:
        with self._turn, suppress(zenoh.ZError):
            while not self._session.is_closed():
                self._turn.wait(min(max(self._carrier.next_s - self._now(), 0.0), 10.0))
                self._call(self._carrier.wake)

    def _carry_out(self, effect: CarrierEffect) -> None:
        match effect:
            case Handover(neighbour, payload, is_bulk):
                key = keys.Address(self._team, self._name, keys.CARRY, to=neighbour).key
                seal = None if self._identity is None else self._identity.seal(key, payload)
                self._put_now(key, payload, "", seal, is_bulk=is_bulk)
            case Arrival(datum, kind):
                key = keys.data_key(self._team, datum.sender, datum.channel)
                if kind == "voice":
                    self._put_now(key, datum.payload, datum.encoding, CARRIED)
                else:
                    self._note(effect)
                    self._put_later(key, datum.payload, datum.encoding, CARRIED)
            case KeepTexts(content):
                self._keep(content)
            case Receipt():
                key = keys.receipt_key(self._team, effect.sender or "_", effect.channel.strip("/") or "_")
                self._put_later(key, msgspec.json.encode(effect), "application/json", None)
            case Capacity():
                key = keys.capacity_key(self._team, self._name)
                self._put_now(key, msgspec.json.encode(effect), "application/json", None)

    def _put_now(
        self, key: str, payload: bytes, encoding: str, attachment: bytes | None, *, is_bulk: bool = False
    ) -> None:
        self._session.put(
            key, payload, encoding=encoding or None, attachment=attachment, express=True,
            congestion_control=zenoh.CongestionControl.DROP,
            priority=zenoh.Priority.BACKGROUND if is_bulk else zenoh.Priority.DATA_LOW,
        )  # fmt: skip

    def _put_later(self, key: str, payload: bytes, encoding: str, attachment: bytes | None) -> None:
        with suppress(Full):  # a program hangs, and zenoh is about to close its link
            self._reliable.put_nowait((key, payload, encoding, attachment))

    def _publish_reliably(self) -> None:
        """Publish what programs must not miss. That waits for a slow program, so it has a thread of its own."""
        while not self._session.is_closed():
            key, payload, encoding, attachment = self._reliable.get()
            with suppress(zenoh.ZError):
                self._session.put(
                    key, payload, encoding=encoding or None, attachment=attachment,
                    congestion_control=zenoh.CongestionControl.BLOCK, priority=zenoh.Priority.BACKGROUND,
                )  # fmt: skip


def _attachment(sample: Any) -> bytes | None:
    return None if sample.attachment is None else bytes(sample.attachment.to_bytes())


def _spawn(work: Callable[..., None], *arguments: Any) -> None:
    threading.Thread(target=work, args=arguments, name="data bus", daemon=True).start()


def _read(source: Any, handle: Callable[[Any], None]) -> None:
    """Handle what arrives, until the session is closed."""
    with suppress(zenoh.ZError):
        while True:
            item = source.recv()
            try:
                handle(item)
            except zenoh.ZError:
                continue
            except Exception:  # loses this item only
                traceback.print_exc()
