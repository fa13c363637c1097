"""Carriers in a row, in virtual time, on links that are slow, lose, repeat, reorder and damage packets."""

from __future__ import annotations

import math
from collections import defaultdict
from functools import cache, partial
from itertools import pairwise
from random import Random

import networkx as nx

from protocol.buses.simulated_bus import VirtualTime
from protocol.carrying.carrier import Arrival, Carrier, Handover, KeepTexts
from protocol.carrying.notices import Capacity, Receipt
from protocol.carrying.routes import KnownLinks


@cache
def find_links(name, known, robots):
    """An end knows whether a path leads to another, as it would from its relay."""
    graph = nx.Graph(map(tuple, known))
    near = set(graph[name]) if name in graph else set()
    is_cut_off = not near or len(nx.node_connected_component(graph, name) - set(robots)) < 2
    return KnownLinks(() if is_cut_off else near, robots)


class Row:
    """``base``, some robots and ``agent``. Each link sends one packet after the other at ``bit_s``."""

    def __init__(self, robots=5, *, bit_s=20e6, faults=0.0, seed=0, channels=None):
        self.channels = channels or {"pictures": "bulk", "logs": "bulk"}
        self.names = ["base", *(f"robot{number}" for number in range(1, robots + 1)), "agent"]
        self.time = VirtualTime()
        self.bit_s = bit_s
        self.faults = faults
        self.chance = Random(seed)
        self.planned = list(pairwise(self.names))
        self.up = {frozenset(ends) for ends in self.planned}
        self.known = self.up
        """The links that the peers believe in."""
        self.arrived = defaultdict(list)
        self.receipts = defaultdict(list)
        self.capacity = {}
        self.handovers = []
        self.queued_s = []
        self.carriers = {}
        self.kept = defaultdict(bytes)
        self._starts = defaultdict(int)
        self._free_s = defaultdict(float)
        self._due_s = {}
        for name in self.names:
            self.restart(name)

    def restart(self, name):
        to = "agent" if name == "base" else "base"
        incarnation = self._starts[name]
        self._starts[name] += 1
        self.carriers[name] = Carrier(
            name,
            incarnation,
            to,
            self.channels,
            partial(self._links, name),
            probes=name in ("base", "agent"),
            kept=self.kept[name],
        )
        self._due_s[name] = math.inf
        self._carry_out(name, [])

    def put(self, name, channel, payload, sender=None, encoding=""):
        self._carry_out(name, self.carriers[name].put(sender or name, channel, payload, encoding, self.time.now_s))

    def run(self, seconds):
        self.time.run_until(self.time.now_s + seconds)

    def got(self, name, channel):
        return [datum.payload for _, datum in self.arrived[name] if datum.channel == channel]

    def _links(self, name):
        return find_links(name, frozenset(self.known), tuple(self.robots))

    @property
    def robots(self):
        return [name for name in self.names if name.startswith("robot")]

    def _carry_out(self, name, effects):
        now_s = self.time.now_s
        for effect in effects:
            match effect:
                case Handover():
                    self._send(name, effect)
                case Arrival():
                    self.arrived[name].append((now_s, effect.datum))
                case KeepTexts():
                    self.kept[name] = effect.content
                case Receipt():
                    self.receipts[name].append(effect)
                case Capacity():
                    self.capacity[name] = effect
        if (due_s := max(self.carriers[name].next_s, now_s)) < self._due_s[name]:
            self._due_s[name] = due_s
            self.time.call_at(due_s, self._wake, name, due_s)

    def _wake(self, name, due_s):
        if due_s == self._due_s[name]:
            self._due_s[name] = math.inf
            self._carry_out(name, self.carriers[name].wake(self.time.now_s))

    def _send(self, name, handover):
        link = (name, handover.neighbour)
        payload = handover.payload
        now_s = self.time.now_s
        chance = self.chance
        self.handovers.append((*link, payload))
        self.queued_s.append((now_s, max(self._free_s[link] - now_s, 0.0)))
        self._free_s[link] = max(self._free_s[link], now_s) + 8 * len(payload) / self.bit_s
        if set(link) not in self.up or chance.random() < self.faults:
            return
        if chance.random() < self.faults:
            payload = bytes(byte ^ (place == len(payload) // 2) for place, byte in enumerate(payload))
        for _ in range(1 + (chance.random() < self.faults)):
            late_s = 0.1 * chance.random() * (chance.random() < self.faults)
            self.time.call_at(self._free_s[link] + 0.002 + late_s, self._arrive, link[1], payload)

    def _arrive(self, name, payload):
        self._carry_out(name, self.carriers[name].hear(payload, self.time.now_s))
