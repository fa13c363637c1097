"""Relays in virtual time, on links that lose, delay and share a channel as a test says."""

from __future__ import annotations

import json
import math
from collections import defaultdict
from itertools import combinations, count, pairwise
from random import Random

from protocol.buses.bus import PeerAppeared, PeerVanished, Received, Refused
from protocol.buses.simulated_bus import VirtualTime
from protocol.keys import Address
from protocol.relaying.frames import Checksums
from protocol.relaying.members import Members
from protocol.relaying.relay import DataArrived, Relay

TEAM = "team"


def names_of(size):
    return ["base", *(f"robot{number}" for number in range(1, size - 1)), "agent"]


def chain(names):
    return {frozenset(pair) for pair in pairwise(names)}


def hall(names):
    return {frozenset(pair) for pair in combinations(names, 2)}


class RelayTeam:
    """``identity`` makes the identity of a new process from its name; None: the team has no keys."""

    def __init__(self, size, links=chain, *, loss=0.0, bit_s=math.inf, seed=0, identity=None, **options):
        self.names = names_of(size)
        self.time = VirtualTime()
        self.chance = Random(seed)
        self.links = links(self.names)
        self.loss = loss
        self.bit_s = bit_s
        self.delay_s = 0.001
        self.deaf = set()
        """Speaker and hearer of each link that carries nothing in that direction."""
        self.news = defaultdict(list)
        self.sent = []
        """Name → time and item; and time, speaker, hearer and datagram."""
        self.relays = {}
        self.identities = {}
        self.waited_s = []
        self._identity = identity
        self._options = options
        self._free_s = 0.0
        self._starts = defaultdict(count)
        self._due_s = {}
        self._numbers = count(1)
        self._incarnations = {}
        for name in self.names:
            self.restart(name)

    def restart(self, name):
        incarnation = self._incarnations[name] = next(self._starts[name])
        seals = self.identities[name] = self._identity and self._identity(name)
        keys = Checksums(TEAM, name, incarnation) if seals is None else seals.frame_keys(TEAM)
        members = Members(TEAM, self.names, name, "base", ["agent"])
        self.relays[name] = Relay(members, incarnation, keys, self.time.now_s, seals=seals, **self._options)
        self._due_s[name] = math.inf
        self.settle(name)

    def run(self, seconds):
        self.time.run_until(self.time.now_s + seconds)

    def say(self, name, kind, to="", padding=0, **options):
        """Returns the key and the payload. Padding does not shrink when it is packed."""
        body = {"said_s": self.time.now_s, "rest": self.chance.randbytes(padding).hex()}
        payload = json.dumps(
            {"incarnation": self._incarnations[name], "sequence": next(self._numbers), **body}
        ).encode()
        key = Address(TEAM, name, kind, to=to).key
        self.relays[name].say(key, payload, self.time.now_s, **options)
        self.settle(name)
        return key, payload

    def carry(self, name, to, lane, length=50):
        self.relays[name].carry(to, lane, json.dumps(self.time.now_s).encode().ljust(length), self.time.now_s)
        self.settle(name)

    def repeat(self, period_s, action, *arguments, **options):
        """Do something from now on, for ever."""
        action(*arguments, **options)
        self.time.call_at(self.time.now_s + period_s, lambda: self.repeat(period_s, action, *arguments, **options))

    def messages(self, name, kind="", speaker=""):
        """The times and the messages that a peer has got."""
        wanted = f"/{speaker}/{kind}" if speaker else f"/{kind}"
        return [(at_s, one) for at_s, one in self.news[name] if isinstance(one, Received) and wanted in one.key]

    def data(self, name, length=50):
        """When each packet of this length was sent, and when it arrived."""
        arrived = ((at_s, one.payload) for at_s, one in self.news[name] if isinstance(one, DataArrived))
        return [(json.loads(payload), at_s) for at_s, payload in arrived if len(payload) == length]

    def present(self, name):
        there = set()
        for _, one in self.news[name]:
            if isinstance(one, PeerAppeared | PeerVanished):
                (there.add if isinstance(one, PeerAppeared) else there.discard)(one.peer)
        return there

    def refusals(self, name):
        return {one.why for _, one in self.news[name] if isinstance(one, Refused)}

    def arrive(self, name, datagram):
        self.relays[name].hear(datagram, self.time.now_s)
        self.settle(name)

    def settle(self, name):
        """Take a relay's news, and wake it when it is due."""
        relay = self.relays[name]
        self.news[name] += [(self.time.now_s, one) for one in relay.news]
        relay.news.clear()
        if relay.next_s < self._due_s[name]:
            self._due_s[name] = relay.next_s
            self.time.call_at(relay.next_s, self._wake, name, relay.next_s)

    def _wake(self, name, due_s):
        if due_s != self._due_s[name]:
            return
        self._due_s[name], now_s = math.inf, self.time.now_s
        for number, datagram in self.relays[name].send(now_s):
            hearer = self.names[number]
            self.sent.append((now_s, name, hearer, datagram))
            self.waited_s.append((now_s, max(self._free_s - now_s, 0.0)))
            self._free_s = max(self._free_s, now_s) + 8.0 * (len(datagram) + 100) / self.bit_s
            if {name, hearer} in self.links and (name, hearer) not in self.deaf and self.chance.random() >= self.loss:
                self.time.call_at(self._free_s + self.delay_s, self.arrive, hearer, datagram)
        self.settle(name)
