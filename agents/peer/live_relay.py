"""The relay of a live peer. It forwards frames in its own thread, so that no frame waits for the peer's role."""

from __future__ import annotations

import math
import sys
import threading
import traceback
from collections import deque
from collections.abc import Callable, Collection, Mapping
from contextlib import suppress
from queue import Empty, SimpleQueue
from typing import TYPE_CHECKING, Final

from agents.core.records import AnyRecord, ChannelUse, LogLine
from agents.mission import Mission
from agents.peer.passing_on import pass_on
from agents.peer.right_of_way import RightOfWay
from protocol.buses.bus import BusEvent, Deliver, Received
from protocol.buses.datagrams import Datagrams
from protocol.carrying.channels import Lane
from protocol.keys import HOP, route
from protocol.relaying.frames import MOST_BYTES, WRAPPING_BYTES
from protocol.relaying.relay import DataArrived

if TYPE_CHECKING:
    from agents.core.role import Role
    from protocol.buses.zenoh_bus import ZenohBus
    from protocol.credentials.identity import Identity

MOST_WAITING: Final = 2048
"""Greatest number of datagrams that wait to be read."""

LOOK_S: Final = 0.2
"""Time between two checks of the sessions, and of the programs' subscriptions."""

SWITCH_S: Final = 0.0005
"""Time after which a busy thread hands over the interpreter lock. The relay releases the lock in each call of a
library, several times for each frame. The relay would fall behind if it had to wait Python's usual 5 ms each time."""

COUNTED_S: Final = 1.0
"""Time between two records of what the peer has sent."""


class LiveRelay:
    """A thread-safe :class:`~protocol.relaying.relaying_bus.RelayingBus` over datagrams.

    A thread that gives work to the relay also sends the frames that are due at that time. The role's thread first
    publishes all its messages and then calls :meth:`wake`, so that these messages share frames.

    Args:
        mission: a mission whose peers relay.
        incarnation: the incarnation of this process.
        programs: the peer's bus, to which programs attach.
        role: the peer's role.
        deliver: takes the events for the role. Any thread may call it.
        now: returns the mission time, seconds.
        record: puts a record of the peer into the recording. Any thread may call it.
        identity: the peer's credentials; None in a team without keys.
        passes: says whether a datagram of this neighbour gets through the simulated radio and faults.
        wait_s: turns a span of mission time into the real seconds to wait for it.
        right_of_way: pauses the peer's computations while the relay's thread forwards frames.

    Raises:
        BusUnavailable: the peer's UDP port is not available.
    """

    def __init__(
        self,
        mission: Mission,
        incarnation: int,
        programs: ZenohBus,
        role: Role,
        *,
        deliver: Deliver,
        now: Callable[[], float],
        record: Callable[[float, AnyRecord], None],
        identity: Identity | None,
        passes: Callable[[str], bool] = lambda _: True,
        wait_s: Callable[[float], float] = lambda span_s: span_s,
        right_of_way: RightOfWay | None = None,
    ) -> None:
        name = programs.name
        self._endpoints = {entry.name: entry.endpoint for entry in mission.processes}
        self._programs = programs
        self._now = now
        self._record = record
        self._passes = passes
        self._lock = threading.Lock()
        self._is_open = True
        self._wait_s = wait_s
        self._deliver = deliver
        self._events = deque[BusEvent]()
        self._right_of_way = right_of_way or RightOfWay()
        sys.setswitchinterval(SWITCH_S)

        self._arrivals: SimpleQueue[bytes] = SimpleQueue()
        self._datagrams = Datagrams(
            mission.team,
            name,
            self._endpoints,
            deliver=self._arrive,
            identity=identity,
            blocked=self._warn,
            stopped=self._note_stop,
        )
        self._below = _Below(programs, self._datagrams)
        bus = pass_on(
            mission,
            name,
            incarnation,
            self._below,
            kinds=role.hears,
            deliver=self._events.append,
            now=now,
            record=record,
            seals=identity,
            role=role,
        )
        assert bus is not None
        self._bus = bus
        self.reached = bus.reached

        self._next_check_s = -math.inf
        self._next_count_s = now() + COUNTED_S
        self._was_ad_hoc = bus.is_ad_hoc
        self._sleeps_s = -math.inf
        """The mission time until which the thread sleeps if nothing arrives."""
        self._thread = threading.Thread(target=self._serve, name="relay", daemon=True)
        self._thread.start()

    @property
    def next_s(self) -> float:
        """The time to call :meth:`wake`: -inf if something is due before the relay's thread wakes, otherwise inf."""
        return -math.inf if self._bus.next_s < self._sleeps_s else math.inf

    @property
    def neighbours(self) -> tuple[str, ...]:
        """The peers that this peer hears directly (:attr:`RelayingBus.neighbours`)."""
        with self._lock:
            return self._bus.neighbours

    @property
    def delivery(self) -> Mapping[str, float] | None:
        """The share of each neighbour's messages that arrive (:attr:`RelayingBus.delivery`)."""
        with self._lock:
            return self._bus.delivery

    def give_data_to(self, arrive: Callable[[bytes, tuple[str, ...]], None]) -> None:
        """Set the callback for users' data. It gets a packet and the packet's forwarders, and must not block."""

        def take(data: DataArrived) -> None:
            arrive(*data)

        self._bus.take_data = take

    def publish(self, key: str, payload: bytes) -> None:
        """Send a message to the peers that need it, and to programs."""
        with self._lock:
            self._bus.publish(key, payload)

    def repeat(self, key: str, payload: bytes) -> None:
        """Send to programs only."""
        with self._lock:
            self._bus.repeat(key, payload)

    def carry(self, to: str, lane: Lane, payload: bytes) -> None:
        """Send a packet of users' data to a peer."""
        with self._lock:
            self._bus.carry(to, lane, payload)
        self.wake()

    def take(self, event: BusEvent) -> None:
        """Take an event of the programs' bus: an operator's message, or a frame that has come over TCP."""
        if isinstance(event, Received) and route(event.key)[0] == HOP:
            self._arrive(event.payload)
            return
        with self._lock:
            self._bus.take(event)
        self.wake()

    def wake(self) -> None:
        """Send the frames that are due, and leave the rest to the relay's thread."""
        with self._lock:
            if self._now() >= self._bus.next_s:
                self._bus.wake()
            if self._bus.next_s < self._sleeps_s:
                self._sleeps_s = -math.inf
                self._arrivals.put(b"")
            self._hand_over()

    def close(self) -> None:
        """Send no more, and free the port."""
        self._is_open = False
        self._arrivals.put(b"")
        self._thread.join()
        self._bus.close()

    def _arrive(self, datagram: bytes) -> None:
        if len(datagram) <= MOST_BYTES and self._arrivals.qsize() < MOST_WAITING:
            self._arrivals.put(datagram)

    def _serve(self) -> None:
        while self._is_open:
            arrived = []
            with suppress(Empty):
                sleeps_s = min(max(self._sleeps_s - self._now(), 0.0), LOOK_S)
                arrived.append(self._arrivals.get(timeout=self._wait_s(sleeps_s)))
                while len(arrived) < MOST_WAITING and not self._arrivals.empty():
                    arrived.append(self._arrivals.get())
            try:
                with self._right_of_way:
                    self._turn(arrived)
            except Exception:  # only these datagrams are lost
                traceback.print_exc()
                self._sleeps_s = self._now() + LOOK_S

    def _turn(self, arrived: Collection[bytes]) -> None:
        bus = self._bus
        names = self._bus.relay.members.names
        wants = self._programs.subscribed_kinds() if self._now() >= self._next_check_s else None
        with self._lock:
            for datagram in arrived:
                if len(datagram) > 1 and datagram[1] < len(names) and self._passes(names[datagram[1]]):
                    bus.hear(datagram)
            now_s = self._now()
            if wants is not None:
                self._next_check_s = now_s + LOOK_S
                bus.relay.want(wants, now_s)
                self._datagrams.look(bus.relay.neighbourhood.unanswering(now_s))
                self._record_status(now_s)
            if now_s >= bus.next_s:
                bus.wake()
            self._sleeps_s = bus.next_s
            self._hand_over()

    def _hand_over(self) -> None:
        """Deliver the role's events. Call this last, because the role takes the interpreter lock when it wakes."""
        while self._events:
            self._deliver(self._events.popleft())

    def _record_status(self, now_s: float) -> None:
        if now_s >= self._next_count_s:
            self._next_count_s = now_s + COUNTED_S
            below = self._below
            self._record(
                now_s, ChannelUse(frames=below.frames, length_bytes=below.length_bytes, is_full=self._bus.is_full)
            )
            below.frames = below.length_bytes = 0
        if self._bus.is_ad_hoc and not self._was_ad_hoc:
            self._was_ad_hoc = True
            text = "the network does not route by itself, so a peer that is heard directly counts as linked"
            self._record(now_s, LogLine(level="info", text=text))

    def _warn(self, other: str) -> None:
        address, _, port = self._endpoints[other].partition("/")[2].rpartition(":")
        text = f"only TCP reaches {other}, so messages stall after each fade; open UDP port {port} on {address}"
        self._record(self._now(), LogLine(level="warning", text=text))

    def _note_stop(self) -> None:
        text = "this peer heard nobody for a moment, because its UDP listener stopped; it opens a new one"
        self._record(self._now(), LogLine(level="warning", text=text))


class _Below:
    """Sends frames as datagrams, and everything else to programs."""

    def __init__(self, programs: ZenohBus, datagrams: Datagrams) -> None:
        self.frames = self.length_bytes = 0
        self.echo = programs.echo
        self.repeat = programs.repeat
        self._datagrams = datagrams

    def publish(self, key: str, payload: bytes) -> None:
        self.frames += 1
        self.length_bytes += len(payload) + WRAPPING_BYTES
        self._datagrams.send(key.rpartition("/")[2], payload)

    def close(self) -> None:
        self._datagrams.close()
