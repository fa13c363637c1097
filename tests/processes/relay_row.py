"""Live relays in a row, with keys."""

from __future__ import annotations

import time
from contextlib import ExitStack
from types import SimpleNamespace

import pytest
from msgspec import structs

from agents.peer.live_relay import LiveRelay
from planning.radio.radio_model import RadioModel
from protocol.buses.bus import PeerAppeared
from protocol.buses.zenoh_bus import ZenohBus
from protocol.buses.zenoh_settings import free_endpoints
from protocol.credentials.identity import Identity
from protocol.relaying.relaying_bus import HEARD_KINDS
from tests.missions import make_mission
from tests.processes.keyed_team import keys_in, wait_for

NAMES = ("base", "robot1", "robot2", "agent")


def text(number):
    return b'{"incarnation": 0, "sequence": %d, "body": %d}' % (number, number)


class Peer:
    """Its mind only listens to states, and it hears only the peers next to it."""

    def __init__(self, stack, mission, name, folder):
        self.heard = []
        self.is_deaf = False
        identity = Identity(folder, name, NAMES[:-1])
        self.bus = ZenohBus.open(
            mission.team,
            name,
            mission.entry(name).endpoint,
            (),
            self.heard.append,
            kinds=HEARD_KINDS,
            identity=identity,
        )
        stack.callback(self.bus.close)
        self.relay = LiveRelay(
            mission,
            0,
            self.bus,
            SimpleNamespace(hears={"state"}),
            deliver=self.heard.append,
            now=time.monotonic,
            record=lambda *_: None,
            identity=identity,
            passes=lambda other: not self.is_deaf and abs(NAMES.index(other) - NAMES.index(name)) == 1,
        )
        stack.callback(self.relay.close)
        self._number = 0

    def say(self, key):
        self._number += 1
        self.relay.publish(key, text(self._number))
        self.relay.wake()


@pytest.fixture
def row(tmp_path):
    mission = make_mission((0, 0), (3, 0), [(1, 0), (2, 0)])
    endpoints = dict(zip(NAMES, free_endpoints(4), strict=True))
    entries = (structs.replace(one, endpoint=endpoints[one.name]) for one in mission.roster)
    mission = structs.replace(
        mission, roster=tuple(entries), radio=RadioModel(model="sight"), meeting="tcp/127.0.0.1:1"
    )
    folder = keys_in(tmp_path, *NAMES, "visitor").path
    with ExitStack() as stack:
        peers = {name: Peer(stack, mission, name, folder) for name in NAMES}
        for name, peer in peers.items():
            for other in set(NAMES) - {name}:
                wait_for(lambda other=other, heard=peer.heard: PeerAppeared(other) in heard, (name, other))
        yield mission, peers, Identity(folder, "visitor", NAMES[:-1])
