"""Campaign: does a peer go on receiving while a sender redials, and after its listener has been stopped?

    python -m tests.campaigns.listeners --redials 20000 --stops 50

Both parts use zenoh's UDP on this host. In the first, one thread sends every 2 ms while another
replaces the session. In the second, two relays exchange messages, and a third sender stops the listener of one of them:
it sends further datagrams behind the end of its session. The campaign fails if a redial stops the listener, or if
nothing arrives for 2 s.
"""

from __future__ import annotations

import argparse
import json
import multiprocessing
import select
import socket
import threading
import time
from collections import deque
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing, contextmanager
from itertools import count, pairwise
from random import Random
from statistics import median
from typing import NamedTuple

from agents.peer.live_relay import LOOK_S
from launcher.run.hosts.places import address_of
from protocol.buses.bus import Received
from protocol.buses.datagrams import Datagrams
from protocol.buses.zenoh_settings import dial_for_datagrams, free_endpoints
from protocol.keys import Address
from protocol.relaying.frames import Checksums
from protocol.relaying.members import Members
from protocol.relaying.relay import Relay

NAMES = ("base", "robot1")
SENDS_S = 0.002
LONGEST_SILENCE_S = 2.0
GIVES_UP_S = 60.0
"""A peer that has received nothing for this long is deaf for good."""


class Redials(NamedTuple):
    """What the listener has noticed of the redials."""

    received: int
    stops: int
    longest_silence_s: float


def redial(times: int) -> Redials:
    """Replace a session ``times`` times while another thread sends on it."""
    endpoints = dict(zip(NAMES, free_endpoints(2), strict=True))
    processes = multiprocessing.get_context("spawn")
    ours, theirs = processes.Pipe()
    latest_s = processes.RawArray("d", 1)
    hearer = processes.Process(target=_listen, args=(endpoints, latest_s, theirs), daemon=True)
    hearer.start()
    theirs.close()
    ours.recv()
    with (
        closing(Datagrams("team", "robot1", endpoints, id)) as speaker,
        _repeating(lambda: speaker.send("base", bytes(200)), SENDS_S),
    ):
        _wait_for_more(latest_s)
        while times:
            times -= speaker._dial_udp(speaker._lines["base"])
            assert time.monotonic() < latest_s[0] + GIVES_UP_S, "the peer has stayed deaf"
        _wait_for_more(latest_s)
        ours.send("end")
        outcome = ours.recv()
    hearer.join()
    return Redials(*outcome)


def _listen(endpoints: dict[str, str], latest_s, parent) -> None:
    """Receive in a process of its own. In the sender's process, Python's lock hides the race in zenoh."""
    heard_s = []
    stops = []

    def hear(_: bytes) -> None:
        latest_s[0] = time.monotonic()
        heard_s.append(latest_s[0])

    with closing(Datagrams("team", "base", endpoints, hear, stopped=lambda: stops.append(True))):
        parent.send("ready")
        parent.recv()
        parent.send((len(heard_s), len(stops), _longest_gap_s(heard_s)))


class RelayingPeer:
    """A relay over datagrams that sends a message in each turn, and looks at its sessions as a live peer does."""

    def __init__(self, name: str, endpoints: dict[str, str]) -> None:
        self.heard_s = [time.monotonic()]
        self.stops = 0
        self._key = Address("team", name, "ledger").key
        self._sequences = count()
        self._looks_s = 0.0
        self._arrivals: deque[bytes] = deque()
        members = Members("team", NAMES, name, "base", [])
        self._relay = Relay(members, 0, Checksums("team", name, 0), time.monotonic())
        self._datagrams = Datagrams("team", name, endpoints, self._arrivals.append, stopped=self._count_stop)

    def turn(self) -> None:
        """Receive and send."""
        relay = self._relay
        now_s = time.monotonic()
        while self._arrivals:
            relay.hear(self._arrivals.popleft(), now_s)
        self.heard_s += [now_s] * any(isinstance(item, Received) for item in relay.news)
        relay.news.clear()
        relay.say(self._key, json.dumps({"incarnation": 0, "sequence": next(self._sequences)}).encode(), now_s)
        if now_s >= self._looks_s:
            self._looks_s = now_s + LOOK_S
            self._datagrams.look(relay.neighbourhood.unanswering(now_s))
        for neighbour, datagram in relay.send(now_s):
            self._datagrams.send(NAMES[neighbour], datagram)

    def close(self) -> None:
        """Free the port."""
        self._datagrams.close()

    def _count_stop(self) -> None:
        self.stops += 1


def stop(times: int, pause_s: float, seed: int = 0) -> list[float]:
    """Stop a listener ``times`` times, up to ``pause_s`` apart. Return the seconds of silence around each stop."""
    endpoints = dict(zip(NAMES, free_endpoints(2), strict=True))
    silences_s = []
    chance = Random(seed)
    with (
        closing(RelayingPeer("base", endpoints)) as hearer,
        closing(RelayingPeer("robot1", endpoints)) as speaker,
        _repeating(lambda: (hearer.turn(), speaker.turn()), 0.01),
    ):
        _wait_for_more(hearer.heard_s)
        while len(silences_s) < times:
            time.sleep(chance.uniform(0.0, pause_s))
            first = len(hearer.heard_s) - 1
            stops = hearer.stops
            until_s = time.monotonic() + GIVES_UP_S
            while hearer.stops == stops:  # it takes a race in zenoh, so not each attempt succeeds
                assert time.monotonic() < until_s, "no stop was noticed"
                send_behind_the_end(endpoints["base"])
                time.sleep(0.1)
                _wait_for_more(hearer.heard_s)
            silences_s.append(_longest_gap_s(hearer.heard_s[first:]))
    return silences_s


def send_behind_the_end(endpoint: str) -> None:
    """Open a session through a proxy, and close it. The proxy repeats the last datagram, as a network may."""
    (door_endpoint,) = free_endpoints(1)
    with (
        socket.socket(type=socket.SOCK_DGRAM) as door,
        socket.socket(type=socket.SOCK_DGRAM) as behind,
        ThreadPoolExecutor(1) as pool,
    ):
        door.bind(address_of(door_endpoint))
        dialling = pool.submit(dial_for_datagrams, door_endpoint, 300)
        caller = None
        while not dialling.done():
            for ready in select.select([door, behind], [], [], 0.005)[0]:
                datagram, origin = ready.recvfrom(2048)
                if ready is door:
                    caller = origin
                    behind.sendto(datagram, address_of(endpoint))
                else:
                    door.sendto(datagram, caller)
        if (session := dialling.result()) is None:
            return
        session.close()
        while select.select([door], [], [], 0.0)[0]:
            datagram = door.recv(2048)
        for _ in range(30):
            behind.sendto(datagram, address_of(endpoint))


@contextmanager
def _repeating(work, period_s: float) -> Iterator[None]:
    ends = threading.Event()

    def repeat() -> None:
        while not ends.wait(period_s):
            work()

    with ThreadPoolExecutor(1) as pool:
        running = pool.submit(repeat)
        try:
            yield
        finally:
            ends.set()
            running.result()


def _wait_for_more(heard_s: list[float]) -> None:
    begun_s = time.monotonic()
    while heard_s[-1] <= begun_s:
        assert time.monotonic() < begun_s + GIVES_UP_S, "the peer has stayed deaf"
        time.sleep(0.01)


def _longest_gap_s(times_s: list[float]) -> float:
    return max(later - earlier for earlier, later in pairwise(times_s))


def main() -> None:
    """Run both parts, and print the figures."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--redials", type=int, default=20_000, help="how often the sender replaces its session")
    parser.add_argument("--stops", type=int, default=50, help="how often the listener is stopped on purpose")
    parser.add_argument("--seed", type=int, default=0, help="of the pauses between the stops")
    options = parser.parse_args()
    redials = redial(options.redials)
    print(
        f"{options.redials} redials: {redials.received} datagrams received, {redials.stops} stops of the listener, "
        f"longest silence {redials.longest_silence_s:.2f} s",
        flush=True,
    )
    if silences_s := stop(options.stops, 2.0, options.seed):
        print(f"{options.stops} stops: silent for {median(silences_s):.2f} s (median), {max(silences_s):.2f} s at most")
    if redials.stops:
        raise SystemExit("a redial has stopped the listener")
    if max([redials.longest_silence_s, *silences_s]) > LONGEST_SILENCE_S:
        raise SystemExit(f"nothing arrived for more than {LONGEST_SILENCE_S:g} s")


if __name__ == "__main__":
    main()
