"""Joins a peer's :class:`~protocol.carrying.carrier.Carrier` to its zenoh session, in threads of its own.

Because of these threads, users' data never waits for the peer's control loop, and that loop never handles the data. If
peers relay, packets travel in the peers' frames. Otherwise packets go over the session, with a lower priority than the
team's messages.
"""

from __future__ import annotations

import threading
import time
import traceback
from collections.abc import Callable, Collection, Sequence
from contextlib import suppress
from functools import partial
from queue import SimpleQueue
from typing import TYPE_CHECKING, Any, Final

import msgspec
import zenoh

from protocol import keys
from protocol.carrying.carrier import Arrival, Carrier, CarrierEffect, Handover, KeepTexts, MaydayTaken
from protocol.carrying.channels import MAYDAY, Lane
from protocol.carrying.notices import Capacity, Receipt, digest_of

if TYPE_CHECKING:
    from protocol.credentials.identity import Identity

CARRIED: Final = b"carried"
"""Attachment that marks a message which has come over the chain. No peer sends such a message over the chain again."""

MOST_WAITING: Final = 4096
"""Most messages that wait to be read."""

REDIAL_S: Final = 4.5
"""Programs with zenoh's usual settings dial a peer that has restarted at least once in this time."""

_PRIORITIES: Final = {MAYDAY: zenoh.Priority.DATA, "text": zenoh.Priority.DATA_LOW, "bulk": zenoh.Priority.BACKGROUND}
"""zenoh's priority for each queue of messages that programs must not miss. There are three queues, so that a call for
help never waits behind a picture."""


class DataBus:
    """Carries users' data between a peer's carrier and its zenoh session.

    Its threads end with the session.

    Args:
        session: the peer's zenoh session.
        team, name: the names of the team and of the peer.
        carrier: decides what to send.
        others: the names of the other peers. A message that a program puts under such a name is left to that peer.
        is_end: whether this peer is an end of the chain. An end also takes messages under names that no peer has.
        now: returns the mission time, in seconds.
        identity: signs packets, and verifies packets and messages; None in a team without credentials.
        keep: writes the texts to the disk.
        note: is called with each text or bulk message that arrives. It is also called with each text that this peer
            takes on the channel ``mayday``.
        passes: says whether a packet of a neighbour gets through the simulated faults.
        relay: sends a packet to a peer in a given lane. It is None if peers do not relay, and packets use the session.
        has_restarted: whether this process has restarted. If so, messages and receipts wait until programs have had
            time to find it.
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
        note: Callable[[Arrival | MaydayTaken], None],
        passes: Callable[[str], bool] = lambda _: True,
        relay: Callable[[str, Lane, bytes], None] | None = None,
        has_restarted: bool = False,
    ) -> None:
        self._session = session
        self._team = team
        self._name = name
        self._carrier = carrier
        self._others = frozenset(others)
        self._now = now
        self._identity = identity
        self._keep = keep
        self._note = note
        self._passes = passes
        self._relay = relay
        self._relayed: SimpleQueue[tuple[bytes, Sequence[str]]] = SimpleQueue()
        self._condition = threading.Condition()
        """Held while the carrier is called and its effects are carried out, so that the effects stay in order."""

        self._lanes: dict[str, SimpleQueue[tuple[str, bytes, str, bytes | None]]] = {}
        for lane, priority in _PRIORITIES.items():
            self._lanes[lane] = SimpleQueue()
            _spawn(self._publish_reliably, self._lanes[lane], priority, REDIAL_S * has_restarted)

        senders = "*" if is_end else name
        remote = zenoh.Locality.REMOTE
        readers: dict[str, Callable[[Any], None]] = {
            keys.data_key(team, senders, MAYDAY, "**"): partial(self._take, maydays=True),
            keys.data_key(team, senders, "**"): partial(self._take, maydays=False),
        }
        if relay is None:
            readers[keys.Address(team, "*", keys.CARRY, to=name).key] = self._hear
        else:
            _spawn(self._hear_relayed)

        for expression, handle in readers.items():
            ring: Any = zenoh.handlers.RingChannel(MOST_WAITING)
            _spawn(_read, session.declare_subscriber(expression, ring, allowed_origin=remote), handle)
        _spawn(
            _read,
            session.declare_queryable(keys.texts_key(team, name), zenoh.handlers.RingChannel(16)),
            self._answer_with_texts,
        )
        _spawn(self._keep_time)

    def put(self, channel: str, payload: bytes) -> None:
        """Send a message of the peer itself."""
        self._call(lambda now_s: self._carrier.put(self._name, channel, payload, "", now_s))

    def arrive(self, payload: bytes, over: Sequence[str]) -> None:
        """Take a packet that some peers have relayed. Returns at once."""
        if self._relayed.qsize() < MOST_WAITING:
            self._relayed.put((payload, over))

    def _hear_relayed(self) -> None:
        while not self._session.is_closed():
            payload, over = self._relayed.get()
            _attempt(self._call, partial(self._carrier.hear, payload, over=over))

    def _take(self, sample: Any, *, maydays: bool) -> None:
        """Take a message that a program has put. Maydays have a reader of their own, so that no flood delays them."""
        key = str(sample.key_expr)
        attachment = _attachment(sample)
        _, _, sender, channel = (*key.split("/", 3), "")[:4]
        if (channel.partition("/")[0] == MAYDAY) is not maydays:
            return
        if sample.kind != zenoh.SampleKind.PUT or attachment == CARRIED or sender in self._others:
            return

        payload = sample.payload.to_bytes()
        encoding = str(sample.encoding)
        if self._identity is not None and (doubt := self._identity.judge(key, payload, attachment)):
            reason = f"{doubt}; sign it with a key of the team, and put that key's name in the place of the sender"
            channel, _, agent = channel.partition("/")
            receipt = Receipt(
                sender=sender, channel=channel, digest=digest_of(payload), state="refused", reason=reason, agent=agent
            )
            self._call(lambda _: [receipt])
        else:
            self._call(lambda now_s: self._carrier.put(sender, channel, payload, encoding, now_s))

    def _hear(self, sample: Any) -> None:
        """Take a neighbour's packet."""
        key = str(sample.key_expr)
        payload = sample.payload.to_bytes()
        address = keys.parse(key)
        if address is None or address.speaker not in self._others or not self._passes(address.speaker):
            return
        # Packets of different priorities overtake each other, and the carrier knows repetitions by their numbers.
        if self._identity is None or not self._identity.judge(key, payload, _attachment(sample), asked=True):
            self._call(lambda now_s: self._carrier.hear(payload, now_s))

    def _answer_with_texts(self, query: Any) -> None:
        with query:
            texts = msgspec.json.encode(self._carrier.past_texts)
            query.reply(keys.texts_key(self._team, self._name), texts, encoding=zenoh.Encoding.APPLICATION_JSON)

    def _call(self, decide: Callable[[float], list[CarrierEffect]]) -> None:
        with self._condition:
            due_s = self._carrier.next_s
            for effect in decide(self._now()):
                self._carry_out(effect)
            if self._carrier.next_s < due_s:
                self._condition.notify()

    def _keep_time(self) -> None:
        with self._condition:
            while not self._session.is_closed():
                self._condition.wait(min(max(self._carrier.next_s - self._now(), 0.0), 10.0))
                _attempt(self._call, self._carrier.wake)

    def _carry_out(self, effect: CarrierEffect) -> None:
        match effect:
            case Handover(neighbour, payload, lane) if self._relay is not None:
                self._relay(neighbour, lane, payload)
            case Handover(neighbour, payload, lane):
                key = keys.Address(self._team, self._name, keys.CARRY, to=neighbour).key
                seal = None if self._identity is None else self._identity.seal(key, payload)
                self._put_now(key, payload, "", seal, is_bulk=lane in ("latest", "bulk"))
            case Arrival(datum, kind):
                key = keys.data_key(self._team, datum.sender, datum.channel)
                if kind in ("voice", "latest"):  # a slow program misses them, so they wait in no queue
                    self._put_now(key, datum.payload, datum.encoding, CARRIED)
                else:
                    self._note(effect)
                    self._lanes[MAYDAY if datum.channel == MAYDAY else kind].put(
                        (key, datum.payload, datum.encoding, CARRIED)
                    )
            case MaydayTaken():
                self._note(effect)
            case KeepTexts(content):
                self._keep(content)
            case Receipt():
                key = keys.receipt_key(self._team, effect.sender or "_", effect.channel.strip("/") or "_")
                lane_queue = self._lanes[MAYDAY if effect.channel == MAYDAY else "text"]
                lane_queue.put((key, msgspec.json.encode(effect), "application/json", None))
            case Capacity():
                key = keys.capacity_key(self._team, self._name, effect.agent)
                self._put_now(key, msgspec.json.encode(effect), "application/json", None)

    def _put_now(
        self, key: str, payload: bytes, encoding: str, attachment: bytes | None, *, is_bulk: bool = False
    ) -> None:
        self._session.put(
            key,
            payload,
            encoding=encoding or None,
            attachment=attachment,
            express=True,
            congestion_control=zenoh.CongestionControl.DROP,
            priority=zenoh.Priority.BACKGROUND if is_bulk else zenoh.Priority.DATA_LOW,
        )

    def _publish_reliably(
        self, lane: SimpleQueue[tuple[str, bytes, str, bytes | None]], priority: Any, after_s: float
    ) -> None:
        """Publish the messages of one queue. A program that hangs blocks this for 5 s, until zenoh closes its link."""
        time.sleep(after_s)
        while not self._session.is_closed():
            key, payload, encoding, attachment = lane.get()
            with suppress(zenoh.ZError):
                self._session.put(
                    key,
                    payload,
                    encoding=encoding or None,
                    attachment=attachment,
                    congestion_control=zenoh.CongestionControl.BLOCK,
                    priority=priority,
                )


def _attachment(sample: Any) -> bytes | None:
    return None if sample.attachment is None else bytes(sample.attachment.to_bytes())


def _spawn(work: Callable[..., None], *arguments: Any) -> None:
    threading.Thread(target=work, args=arguments, name="data bus", daemon=True).start()


def _read(source: Any, handle: Callable[[Any], None]) -> None:
    """Handle what arrives, until the session is closed."""
    with suppress(zenoh.ZError):
        while True:
            _attempt(handle, source.recv())


def _attempt(handle: Callable[[Any], None], item: Any) -> None:
    """Handle one item. If that fails, only this item is lost."""
    try:
        handle(item)
    except zenoh.ZError:  # a key that cannot be published, or the session is closing
        pass
    except Exception:
        traceback.print_exc()
