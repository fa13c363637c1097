"""Peers that share ranges over a network that loses, doubles and delays."""

from __future__ import annotations

import itertools
from collections import defaultdict

import numpy as np

from estimation.ellipsoids.range_filter import RangeFilter
from estimation.measurements.shared_ranges import SharedRanges

PEERS = ("ann", "bob", "cid", "dee")


def numbers_of(state):
    """All that there is to a set, to compare exactly."""
    if isinstance(state, RangeFilter):
        return state.snapshot()
    return tuple(tuple(map(tuple, polygon)) for polygon in state.polygons)


class World:
    """Four robots on their paths and a target that may walk; ranges with true bounds."""

    def __init__(self, seed, speed=0.0, clock_bound=0.0, corrupt=0.0):
        self.rng = np.random.default_rng(seed)
        self.speed = speed
        self.corrupt = corrupt
        self.clocks = dict(zip(PEERS, self.rng.uniform(0, clock_bound, len(PEERS)), strict=True))
        self.target = self.rng.uniform(-10, 10, 2)
        self.places = {peer: self.rng.uniform(-15, 15, 2) for peer in PEERS}
        self.heading = self.rng.uniform(0, 6)

    def step(self, seconds):
        self.heading += self.rng.normal(0, 0.5)
        self.target = self.target + self.speed * seconds * np.array([np.cos(self.heading), np.sin(self.heading)])
        for peer in PEERS:
            self.places[peer] = self.places[peer] + self.rng.uniform(-1, 1, 2) * seconds

    def range_from(self, peer, bound):
        z = np.hypot(*(self.target - self.places[peer])) + bound * self.rng.choice([-1, 1])
        if self.rng.random() < self.corrupt:
            z += self.rng.uniform(3, 9)
        return max(0.0, float(z))


def gossip(seed, begin, *, speed=0.0, clock_bound=0.0, corrupt=0.0, seconds=12.0, quiet=4.0, horizon=60.0, fold=True):
    """30 % loss, 20 % duplicates, delays up to 0.6 s that reorder. Yields (time, world, peers) after each step."""
    world = World(seed, speed, clock_bound, corrupt)
    limits = {"speed_m_s": speed, "clock_bound_s": clock_bound, "horizon_s": horizon}
    peers = {peer: SharedRanges(peer, PEERS, begin, **limits) for peer in PEERS}
    on_the_way = defaultdict(list)
    order = itertools.count()

    def send(now, receiver, kind, body):
        for _ in range(1 + (world.rng.random() < 0.2)):
            if world.rng.random() >= 0.3:
                on_the_way[receiver].append((now + world.rng.uniform(0.01, 0.6), next(order), kind, body))

    now = 0.0
    steps = round((seconds + quiet) / 0.1)
    for number in range(steps):
        now = 0.1 * number
        world.step(0.1 if now < seconds else 0.0)
        for name, peer in peers.items():
            clock = now + world.clocks[name]
            due = sorted(item for item in on_the_way[name] if item[0] <= now)
            on_the_way[name] = [item for item in on_the_way[name] if item[0] > now]
            for _, _, kind, body in due:
                if kind == "ranges":
                    peer.receive(body)
                else:
                    peer.note(body)
                    send(now, body.peer, "ranges", peer.delta(body))
            if now < seconds and number % 5 == PEERS.index(name):
                made = peer.record(clock, tuple(world.places[name]), world.range_from(name, 0.4), 0.4)
                for other in PEERS:
                    if other != name:
                        send(now, other, "ranges", [made])
            if number % 4 == PEERS.index(name):
                digest = peer.digest(clock)
                for other in PEERS:
                    if other != name:
                        send(now, other, "digest", digest)
                if fold:
                    peer.fold(clock)
        yield now, world, peers


def after(gossiping):
    """World and peers at the end."""
    *_, (_, world, peers) = gossiping
    return world, peers
