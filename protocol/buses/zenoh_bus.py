"""The bus between processes: a zenoh session of its own for each peer (:mod:`protocol.buses.zenoh_settings`).

- *Subscriptions*: each peer subscribes to one key expression for each kind that it needs, so that no peer receives
  messages only to discard them. Operators receive everything.
- *Repetitions*: programs get every message of a repeated kind, such as ``state``, under its usual key. Peers get only
  the changes, under a second key (:data:`protocol.keys.PEERS`).
- *Reception*: arrivals wait in zenoh's ring buffers, one for each expression. The newest replace the oldest, so a flood
  pushes out only messages of its own kind. All rings are polled every few milliseconds, by a thread of the bus or by
  the bus's owner. Polling is used because waking a thread costs more than receiving a message, and because zenoh must
  not be called from its own threads. Frames have a thread that sleeps until a frame comes, because the delays of frames
  add up over the hops.
- *Sending* uses congestion control DROP: blocking would stall the sender for 5 s when one listener is stuck, and every
  important message is repeated anyway. Deployments and an acting leader's tasks have priority.
- *Late joiners*: a peer that sees another peer's token queries the other peer's keys. The answer is the other peer's
  last message of each standing kind, byte for byte. Answers are delivered like publications, so that old and duplicate
  answers are dropped as usual. No message is missed in between, because zenoh announces the asker's subscriptions
  before it passes on the query. Other programs may query in the same way at any time, with ``get("<team>/v1/**")``. The
  map is not repeated, so a bus that needs the map queries every second until the map has arrived.
- *Peers that relay* (:mod:`protocol.relaying`) use this bus only for programs, and for frames that UDP does not carry.
  They send no queries, and they answer queries with the messages of every peer that they have heard.
- *Echoes*: a peer that relays also publishes the messages that it receives, so that a program needs only one link. A
  program with a link to every peer would get each message from all peers. Such a program subscribes under
  :data:`protocol.keys.OWN` instead. Peers that do not relay publish under that prefix too, so that one configuration of
  a zenoh router serves every team.
"""

from __future__ import annotations

import threading
import time
import traceback
from collections import Counter, deque
from collections.abc import Callable, Collection, Sequence
from contextlib import suppress
from typing import TYPE_CHECKING, Any, Final, TypeAlias

import zenoh

from protocol import keys
from protocol.buses.bus import Deliver, PeerAppeared, PeerVanished, Received, Refused
from protocol.buses.demand import Demand
from protocol.buses.zenoh_settings import ANSWERS_MS, BusUnavailable, open_session
from protocol.credentials.holders import REPLAYED
from protocol.messages import (
    LASTING_KINDS,
    MAXIMUM_PAYLOAD_BYTES,
    OPERATORS_KINDS,
    STANDING_KINDS,
    STANDS_FOR_S,
)

if TYPE_CHECKING:
    from protocol.credentials.identity import Identity

__all__ = ["BusUnavailable", "ZenohBus"]

CLOSE_WITHIN_S: Final = 1.0
"""Longest wait in :meth:`ZenohBus.close`. zenoh itself waits up to 10 s for a stuck listener, but the token is
withdrawn first, so the process may end."""

ECHO_EVERY_S: Final = 0.1
"""Longest time that an echo waits."""

POLL_BESIDE_FRAMES_S: Final = 0.1
"""Time between two polls for a peer that relays. Frames bring such a peer everything but tokens and operators'
orders."""

POLL_WITHOUT_ECHOES_S: Final = 0.04
"""Time between two polls of a listener that takes no echoes. Such a listener only shows the team, and no peer waits for
it."""

LOOK_S: Final = 0.2
"""Time between two checks of the subscriptions under :data:`protocol.keys.OWN`, for a peer that does not relay."""

MOST_WAITING: Final = 1024
"""Most messages of one expression that wait to be read."""

ANSWER_WITHIN_S: Final = 1.0
"""Longest wait for the answers to a query. By then, every standing message has been repeated anyway."""

MOST_ROUTES: Final = 1024
"""Most keys that are declared to zenoh, so that it caches their routes."""

MOST_REFUSALS: Final = 256
"""Most pairs of a sender and a reason for which refused publications are counted."""

_TASK_KINDS: Final = frozenset({"deployment", "acting_tasks"})

_FRAME: Final = zenoh.Encoding.APPLICATION_OCTET_STREAM

Take: TypeAlias = Callable[[], Any]
"""Returns the next arrival from one source, or None."""


def reading_period_s(linked: int, *, passes_on: bool) -> float:
    """Return the least time between two reads of a bus that is linked to ``linked`` peers, in seconds.

    Waking a thread costs more than receiving a message. So the more peers publish, the more is read at once. If peers
    relay, a message may wait for a read at every hop. In a chain, each peer has two neighbours, so that wait is short.
    A peer with many neighbours waits longer. That does little harm, because messages then take few hops, and the
    senders collect messages for longer anyway.
    """
    if passes_on:
        return min(max(0.0005 * linked**2, 0.002), 0.0125)
    return min(max(0.0015 * linked, 0.01), 0.03)


class ZenohBus:
    """The connection of one peer, or of one operator, to its team. Made by :meth:`open`."""

    def __init__(
        self,
        session: Any,
        team: str,
        name: str,
        deliver: Deliver,
        kinds: frozenset[str] | None,
        identity: Identity | None = None,
        operator: bool = False,
        echoes: bool = True,
    ) -> None:
        self.team = team
        self.name = name
        self.dropped = 0
        """Publications not sent because the bus was closed, or refused on arrival because they were too long."""
        self.refused: Counter[tuple[str, str]] = Counter()
        """How many publications were refused because they are not authentic, by speaker and reason."""
        self.may_send: Callable[[], bool] = lambda: True
        """Says whether the bus may publish and answer. This function is replaced to simulate a fault of the radio."""

        self._session = session
        self._deliver = deliver
        self._kinds = kinds
        self._identity = identity
        self._operator = operator
        self._takes_echoes = echoes
        self._open = True
        self._waiting: list[threading.Thread] = []
        """The threads that wait inside zenoh until their source is undeclared."""

        self._declared: list[Any] = []
        self._sources: list[tuple[Take, Callable[[Any], None]]] = [(self._next_answer, self._hear_answer)]
        """Sources of arrivals, each with its handler."""
        self._answers: deque[Any] = deque(maxlen=MOST_WAITING)
        """Answers to this bus's queries. They are not kept in a zenoh ring, because a ring's content is lost when the
        query ends."""
        self._routes: dict[str, Any] = {}
        """Keys that have been declared, so that zenoh need not search all subscriptions anew with each message."""
        self._passes_on = kinds is not None and keys.HOP in kinds
        self._echoes: deque[tuple[str, bytes, bytes]] = deque(maxlen=MOST_WAITING)
        self._linked: set[str] = set()
        """The peers whose tokens this bus sees."""

        self._missing = set(LASTING_KINDS & (kinds or frozenset()))
        """The lasting kinds that this bus needs and has not received. They are sent only once, so the bus keeps
        querying."""
        self._last_published: dict[str, tuple[float, bytes, bytes | None]] = {}
        """Standing key → time, payload and signature of its last publication. For this peer's own messages, the
        signature is None."""
        self._asked_s = time.monotonic()
        self._polled_s = 0.0
        self._looked_s = 0.0

        spaces = (keys.VERSION, keys.OWN) if self._passes_on else () if operator else (keys.OWN,)
        self._demands = {space: Demand(session, team, space) for space in spaces}
        self._leaving = threading.Event()
        self._left = threading.Event()

    @classmethod
    def open(
        cls,
        team: str,
        name: str,
        listen: str | None,
        connect: Sequence[str],
        deliver: Deliver,
        *,
        operator: bool = False,
        kinds: Collection[str] | None = None,
        identity: Identity | None = None,
        answers_ms: int = ANSWERS_MS,
        polls: bool = True,
        echoes: bool = True,
    ) -> ZenohBus:
        """Join a team. Returns at once; links come up as peers start, and :class:`PeerAppeared` reports each.

        Args:
            team: the team's name.
            name: the name of the peer or operator.
            listen: the endpoint for others to dial, such as ``tcp/127.0.0.1:17447``; None to accept no connections.
            connect: the team's endpoints, of which none needs to be up. If ``listen`` is among them, the list counts as
                the roster that all peers share. Only the endpoints after ``listen`` in alphabetical order are dialled.
            deliver: is called from a thread of the bus with each publication of the others, and when a peer appears or
                vanishes.
            operator: whether to join as an operator, which has no token and answers no queries.
            kinds: the kinds of messages to receive; None for all. Addressed messages arrive only if they are for this
                peer.
            identity: signs what is published, and verifies what arrives; None to authenticate nobody.
            answers_ms: how long a dial waits for an answer.
            polls: whether a thread of the bus polls. If not, the caller calls :meth:`poll` every :attr:`poll_every_s`.
            echoes: False to receive each message only from its sender. That is for an operator who dials every peer of
                a team that relays.

        Raises:
            BusUnavailable: a name or an endpoint is malformed, or the port to listen on is not available.
        """
        for what, text in (("team", team), ("operator" if operator else "peer", name)):
            if not keys.is_name(text):
                raise BusUnavailable(
                    f"'{text}' cannot be the name of a {what}: use up to 32 lower-case letters, digits and _, "
                    f"a letter first, and not '{keys.OPERATOR}'"
                )

        session = open_session(listen, connect, identity, answers_ms=answers_ms)
        bus = cls(session, team, name, deliver, None if kinds is None else frozenset(kinds), identity, operator, echoes)
        bus._declare(peer=not operator)

        workers = [threading.Thread(target=bus._read, name="zenoh bus reads", daemon=True)] if polls else []
        if bus._passes_on:
            workers.append(threading.Thread(target=bus._echo_all, name="zenoh bus echoes", daemon=True))
        for worker in workers:
            worker.start()
        threading.Thread(target=bus._leave, args=(workers,), name="zenoh bus leaves", daemon=True).start()
        threading.Thread(target=bus._close_with_main_thread, name="zenoh bus ends").start()
        return bus

    def publish(self, key: str, payload: bytes) -> None:
        """Send to all linked listeners; a listener whose queue is full misses the message."""
        self._publish_own(key, payload, to_peers=True)

    def repeat(self, key: str, payload: bytes) -> None:
        """Send one of :data:`protocol.keys.REPEATED_KINDS` to the programs that watch, and not to the other peers."""
        self._publish_own(key, payload, to_peers=False)

    def echo(self, key: str, payload: bytes, seal: bytes) -> None:
        """Publish another peer's message, with its signature, for programs that watch. This returns at once."""
        kind, _ = keys.route(key)
        self._remember(kind, key, payload, seal)
        if self._passes_on and kind not in self._demands[keys.VERSION].unwanted:
            self._echoes.append((key, payload, seal))

    def _echo_all(self) -> None:
        """Publish echoes in batches until the bus is closed.

        Each publication releases Python's global interpreter lock. Without batches, a leader's main thread would have
        to wait for that lock after each echo while the leader plans. The leader would then read its votes too late.
        """
        while not self._leaving.wait(ECHO_EVERY_S):
            batch = [self._echoes.popleft() for _ in range(len(self._echoes))]
            if batch and self._demands[keys.VERSION].exists():
                for key, payload, seal in batch:
                    self._put((key,), key, payload, seal)

    def _publish_own(self, key: str, payload: bytes, *, to_peers: bool) -> None:
        """Publish a message of this peer under each of the message's keys that may have a subscriber."""
        kind, _ = keys.route(key)
        self._remember(kind, key, payload, None)
        if self._passes_on and kind != keys.HOP:
            expressions = [] if kind in self._demands[keys.VERSION].unwanted else [key]
        else:
            expressions = [keys.among_peers(key), key] if to_peers and kind in keys.REPEATED_KINDS else [key]
        if kind != keys.HOP and keys.OWN in self._demands and kind not in self._demands[keys.OWN].unwanted:
            expressions.append(keys.without_echoes(key))
        self._put(expressions, key, payload, None)

    def _remember(self, kind: str, key: str, payload: bytes, seal: bytes | None) -> None:
        if kind in STANDING_KINDS or kind in LASTING_KINDS:
            self._last_published[key] = (time.monotonic(), payload, seal)

    def _put(self, expressions: Sequence[str], key: str, payload: bytes, seal: bytes | None) -> None:
        if not expressions or not self.may_send():
            return
        kind, _ = keys.route(key)
        attachment = self._seal(key, payload) if seal is None and kind != keys.HOP else seal or None
        try:
            for expression in expressions:
                self._keep_route(expression)
                self._session.put(
                    expression,
                    payload,
                    encoding=_FRAME if kind == keys.HOP else zenoh.Encoding.APPLICATION_JSON,
                    attachment=attachment,
                    congestion_control=zenoh.CongestionControl.DROP,
                    priority=zenoh.Priority.INTERACTIVE_HIGH if kind in _TASK_KINDS else zenoh.Priority.DATA,
                )
        except zenoh.ZError:  # the session is closed
            self.dropped += 1

    def subscribed_kinds(self) -> frozenset[str]:
        """Return the kinds whose echoes programs want from this peer. A peer that relays calls this regularly."""
        wanted = {space: demand.look() for space, demand in self._demands.items()}
        return wanted.get(keys.VERSION, frozenset())

    @property
    def session(self) -> Any:
        """The session, which :mod:`protocol.buses.data_bus` shares."""
        return self._session

    @property
    def poll_every_s(self) -> float:
        """Longest time that should pass between two calls of :meth:`poll`."""
        if not self._takes_echoes:
            return POLL_WITHOUT_ECHOES_S
        return POLL_BESIDE_FRAMES_S if self._passes_on else reading_period_s(len(self._linked), passes_on=False)

    def poll(self) -> None:
        """Deliver what has arrived. Never waits. Only for the owner of a bus that does not poll by itself."""
        if self._passes_on:  # Every frame wakes the owner, and only operators publish to this bus.
            if (now_s := time.monotonic()) < self._polled_s + 0.5 * POLL_BESIDE_FRAMES_S:
                return
            self._polled_s = now_s
        elif (now_s := time.monotonic()) >= self._looked_s + LOOK_S:
            self._looked_s = now_s
            self.subscribed_kinds()

        for take, handle in self._sources:
            if (item := take()) is not None:
                self._take_all(item, take, handle)
        if self._missing and self._linked and time.monotonic() > self._asked_s + ANSWER_WITHIN_S:
            self._asked_s = time.monotonic()
            with suppress(zenoh.ZError):  # loses this query only
                self._query("*", self._missing)

    def close(self) -> None:
        """Withdraw the token and leave. Returns within about a second; a second call does nothing."""
        self._open = False
        self._leaving.set()
        self._left.wait(CLOSE_WITHIN_S)

    def _declare(self, *, peer: bool) -> None:
        session = self._session
        remote = zenoh.Locality.REMOTE
        expressions = _expressions(self.team, self.name, self._kinds, peer=peer)
        for expression in expressions if self._takes_echoes else map(keys.without_echoes, expressions):
            subscriber = session.declare_subscriber(expression, _ring(), allowed_origin=remote)
            if keys.route(expression)[0] == keys.HOP:
                self._declared.append(subscriber)
                self._wait_on(subscriber, self._read_frames, "zenoh bus frames")
            else:
                self._listen(subscriber, self._hear)

        if peer:
            answers = keys.everything(self.team) if self._passes_on else keys.Address(self.team, self.name, "**").key
            queries = session.declare_queryable(answers, _ring(), allowed_origin=remote)
            self._declared.append(queries)
            # In a thread of its own: an answer uses its query's congestion control, and so may block on a stuck asker.
            self._wait_on(queries, self._answer_all, "zenoh bus answers")

        liveliness = session.liveliness()
        self._listen(liveliness.declare_subscriber(keys.tokens(self.team), _ring(), history=True), self._notice)
        if peer:
            alive = keys.Address(self.team, self.name, keys.ALIVE).key
            self._declared.append(liveliness.declare_token(alive))

    def _wait_on(self, declared: Any, serve: Callable[[Any], None], name: str) -> None:
        thread = threading.Thread(target=serve, args=(declared,), name=name, daemon=True)
        thread.start()
        self._waiting.append(thread)

    def _listen(self, declared: Any, handle: Callable[[Any], None]) -> None:
        self._declared.append(declared)
        self._sources.append((declared.handler.try_recv, handle))

    def _close_with_main_thread(self) -> None:
        """Withdraw the token if a process ends without :meth:`close`, before the interpreter stops zenoh's threads."""
        threading.main_thread().join()
        self.close()

    def _leave(self, workers: Sequence[threading.Thread]) -> None:
        """Leave after :meth:`close`.

        Leaving may hang. So it has its own thread, and :meth:`close` waits only briefly for that thread.
        """
        self._leaving.wait()
        for worker in workers:
            worker.join()
        for declared in reversed(self._declared):  # the token first
            declared.undeclare()
        self._session.close()
        for thread in self._waiting:  # a thread that returns from zenoh during the exit would abort the process
            thread.join()
        self._left.set()

    def _read(self) -> None:
        """Poll until the bus is closed."""
        while self._open:
            self.poll()
            time.sleep(self.poll_every_s)

    def _read_frames(self, subscriber: Any) -> None:
        """Deliver frames as they come, until the subscriber is undeclared."""
        ring = subscriber.handler
        with suppress(zenoh.ZError):
            while self._open:
                self._take_all(ring.recv(), ring.try_recv, self._hear)
                time.sleep(reading_period_s(len(self._linked), passes_on=True))

    def _take_all(self, item: Any, take: Take, handle: Callable[[Any], None]) -> None:
        """Handle an arrival and the arrivals behind it. Their number is limited, so a flood starves no other kind."""
        for left in reversed(range(MOST_WAITING)):
            try:
                handle(item)
            except Exception:  # loses this item only
                traceback.print_exc()
            if not left or (item := take()) is None:
                return

    def _keep_route(self, key: str) -> None:
        """Let zenoh remember from now on where messages under this key go."""
        if key not in self._routes and len(self._routes) < MOST_ROUTES:
            self._routes[key] = self._session.declare_keyexpr(key)

    def _seal(self, key: str, payload: bytes) -> bytes | None:
        return None if self._identity is None else self._identity.seal(key, payload)

    def _hear(self, sample: Any, *, asked: bool = False) -> None:
        if not self._open or sample.kind != zenoh.SampleKind.PUT:
            return
        if len(sample.payload) > MAXIMUM_PAYLOAD_BYTES:
            self.dropped += 1
            return

        arrived_as = str(sample.key_expr)
        key = keys.for_programs(arrived_as)
        payload = sample.payload.to_bytes()
        attachment = None
        if self._identity is not None and keys.route(key)[0] != keys.HOP:  # a frame protects itself
            attachment = None if sample.attachment is None else sample.attachment.to_bytes()
            if refusal := self._identity.judge(key, payload, attachment, asked=asked):
                # An operator receives the same message from each peer that relays it.
                if not (self._operator and refusal == REPLAYED):
                    self._refuse(key, refusal)
                return

        self._keep_route(arrived_as)
        if self._missing:
            self._missing.discard(keys.route(key)[0])
        is_passed_on = self._passes_on or key.endswith("/order")
        self._deliver(Received(key, payload, attachment or b"" if is_passed_on else b""))

    def _refuse(self, key: str, why: str) -> None:
        address = keys.parse(key)
        kind = address.speaker if address is not None else "", why
        if kind in self.refused or len(self.refused) < MOST_REFUSALS:
            self.refused[kind] += 1
            if self.refused[kind] == 1:
                self._deliver(Refused(key, why))

    def _notice(self, sample: Any) -> None:
        address = keys.parse(str(sample.key_expr))
        if not self._open or address is None or address.speaker == self.name:
            return
        if sample.kind == zenoh.SampleKind.PUT:
            self._linked.add(address.speaker)
            self._deliver(PeerAppeared(address.speaker))
            self._ask(address.speaker)
        else:
            self._linked.discard(address.speaker)
            self._deliver(PeerVanished(address.speaker))

    def _ask(self, peer: str) -> None:
        """Ask a peer for its standing messages. Also ask for the lasting kinds that this bus has listed explicitly."""
        kinds = self._kinds
        wanted = ["**"] if kinds is None or kinds & STANDING_KINDS else []
        self._query(peer, [*wanted, *sorted(LASTING_KINDS & (kinds or frozenset()))])

    def _query(self, peer: str, kinds: Collection[str]) -> None:
        """Ask for the last message of each kind that a peer has sent; ``*`` is any peer, ``**`` any kind."""
        for kind in kinds:
            self._session.get(
                keys.Address(self.team, peer, kind).key,
                zenoh.handlers.Callback(self._answers.append, indirect=False),  # no thread for each query
                target=zenoh.QueryTarget.ALL,
                consolidation=zenoh.ConsolidationMode.NONE,
                timeout=ANSWER_WITHIN_S,
                congestion_control=zenoh.CongestionControl.DROP,
                allowed_destination=zenoh.Locality.REMOTE,
            )

    def _answer_all(self, queries: Any) -> None:
        for query in queries:  # until the queryable is undeclared
            with suppress(zenoh.ZError):  # loses this answer only
                self._answer(query)

    def _answer(self, query: Any) -> None:
        """Answer a query with the standing messages that match it."""
        now_s = time.monotonic()
        with query:
            for key, (published_s, payload, seal) in tuple(self._last_published.items()) if self.may_send() else ():
                lasts = str(query.key_expr).endswith(tuple(f"/{kind}" for kind in LASTING_KINDS))  # large messages
                if (lasts or now_s - published_s < STANDS_FOR_S) and query.key_expr.intersects(zenoh.KeyExpr(key)):
                    query.reply(
                        key,
                        payload,
                        encoding=zenoh.Encoding.APPLICATION_JSON,
                        # This peer's own message is signed anew, because its first signature may have expired.
                        attachment=self._seal(key, payload) if seal is None else seal or None,
                    )

    def _next_answer(self) -> Any:
        return self._answers.popleft() if self._answers else None

    def _hear_answer(self, reply: Any) -> None:
        sample = reply.ok
        if sample is not None and (self._kinds is None or keys.route(str(sample.key_expr))[0] in self._kinds):
            self._hear(sample, asked=True)


def _ring() -> Any:
    return zenoh.handlers.RingChannel(MOST_WAITING)


def _expressions(team: str, name: str, kinds: Collection[str] | None, *, peer: bool) -> list[str]:
    """Key expressions that match these kinds and nothing else."""
    if kinds is None:
        return [keys.everything(team)]
    expressions = {
        kind: keys.Address(
            team,
            "*",
            kind,
            operator=kind in OPERATORS_KINDS,
            to=name if kind in keys.ADDRESSED_KINDS or kind == keys.HOP else "",
            about="**" if kind in keys.PERSONAL_KINDS else "",
        ).key
        for kind in sorted(kinds)
    }
    return [keys.among_peers(key) if peer and kind in keys.REPEATED_KINDS else key for kind, key in expressions.items()]
