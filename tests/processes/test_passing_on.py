"""Peers in a row, each linked to the next only, over real sockets: all hear each other, and know who speaks."""

from __future__ import annotations

import threading
import time
from collections.abc import Callable, Iterator
from contextlib import ExitStack, suppress
from pathlib import Path
from queue import Empty, SimpleQueue

import pytest

from protocol.buses.bus import BusEvent, PeerAppeared, Received, Refused
from protocol.buses.zenoh_bus import ZenohBus, free_endpoints
from protocol.buses.zenoh_settings import open_session
from protocol.credentials.identity import Identity
from protocol.keys import HOP, Address
from protocol.relaying.flood import Flood
from protocol.relaying.parcels import HopFrame, Parcel, encode_frame
from protocol.relaying.relaying_bus import HEARD_KINDS, RelayingBus
from tests.processes.test_protected_bus import keys_in, wait_for

pytestmark = pytest.mark.processes

TEAM = "office"
NAMES = ("base", "robot1", "robot2", "robot3")
STATE = Address(TEAM, "base", "state").key


def text(number: int) -> bytes:
    return b'{"incarnation": 0, "sequence": %d}' % number


class Speaker:
    """A peer whose mind only listens."""

    def __init__(self, name: str, listen: str, connect: list[str], identity: Identity) -> None:
        self.heard: list[BusEvent] = []
        self.asked: SimpleQueue[Callable[[], None]] = SimpleQueue()
        self.ended = False
        self.below = ZenohBus.open(TEAM, name, listen, connect, self.put, kinds=HEARD_KINDS, identity=identity)
        flood = Flood(TEAM, name, 0, time.monotonic(), seals=identity)
        self.bus = RelayingBus(
            self.below, flood, team=TEAM, name=name, kinds={"state"}, deliver=self.heard.append, now=time.monotonic
        )
        self.thread = threading.Thread(target=self.live, daemon=True)
        self.thread.start()

    def put(self, event: BusEvent) -> None:
        self.asked.put(lambda: self.bus.take(event))

    def say(self, key: str, payload: bytes) -> None:
        self.asked.put(lambda: self.bus.publish(key, payload))

    def live(self) -> None:
        while not self.ended:
            with suppress(Empty):
                self.asked.get(timeout=max(0.0, min(0.1, self.bus.next_s - time.monotonic())))()
            if time.monotonic() >= self.bus.next_s:
                self.bus.wake()

    def close(self) -> None:
        self.ended = True
        self.thread.join()
        self.bus.close()


@pytest.fixture
def stack() -> Iterator[ExitStack]:
    with ExitStack() as stack:
        yield stack


def test_a_row_of_peers_hears_one_end_at_the_other_and_no_false_word(stack: ExitStack, tmp_path: Path) -> None:
    folder = keys_in(tmp_path, *NAMES, "visitor").path
    identities = {name: Identity(folder, name, NAMES) for name in NAMES}
    endpoints = sorted(free_endpoints(len(NAMES)))
    row: dict[str, Speaker] = {}
    for place, name in enumerate(NAMES):
        near = endpoints[max(0, place - 1) : place + 2]
        row[name] = Speaker(name, endpoints[place], near, identities[name])
        stack.callback(row[name].close)
    watched: list[BusEvent] = []
    visitor = ZenohBus.open(
        TEAM, "visitor", None, endpoints[-2:], watched.append, operator=True,
        identity=Identity(folder, "visitor", NAMES),
    )  # fmt: skip
    stack.callback(visitor.close)
    program, samples = open_session(None, endpoints[-1:], Identity(folder, "visitor", NAMES)), []
    stack.callback(program.close)
    program.declare_subscriber(f"{TEAM}/**", lambda one: samples.append((str(one.encoding), one.payload.to_bytes())))

    for name, speaker in row.items():
        for other in set(NAMES) - {name}:
            wait_for(lambda other=other, heard=speaker.heard: PeerAppeared(other) in heard, (name, other))
    row["base"].say(STATE, text(1))
    wait_for(lambda: any(event.key == STATE for event in watched if isinstance(event, Received)), watched)
    # A member cannot speak for another, nor say that something old was something new.
    false, old = text(99), row["base"].heard
    seal = identities["robot2"].seal(STATE, false)
    true = identities["base"].seal(STATE, text(1))
    frame = HopFrame(0, (Parcel(STATE, false, 0, 99, seal=seal), Parcel(STATE, text(1), 0, 98, seal=true)))
    row["robot2"].below.publish(Address(TEAM, "robot2", HOP).key, encode_frame(frame))
    wait_for(lambda: sum(isinstance(event, Refused) for event in row["robot3"].heard) == 2, row["robot3"].heard)
    row["base"].say(STATE, text(2))
    for name in NAMES[1:]:
        wait_for(lambda heard=row[name].heard: Received(STATE, text(2)) in heard, (name, row[name].heard))
        said = [event.payload for event in row[name].heard if isinstance(event, Received)]
        assert said == [text(1), text(2)]
    assert not [event for event in old if isinstance(event, Received | Refused)]
    wait_for(lambda: any(event.payload == text(2) for event in watched if isinstance(event, Received)), watched)
    assert not [event for event in watched if isinstance(event, Refused)], "to hear a message twice is no offence"
    wait_for(lambda: ("application/json", text(2)) in samples, samples)
    assert {payload for _, payload in samples} <= {text(1), text(2)}, "a program that reads everything gets JSON alone"
