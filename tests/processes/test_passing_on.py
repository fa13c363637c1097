"""Live relays in a row, with keys: all hear each other, and a program at one of them hears the whole team as JSON."""

from __future__ import annotations

import json
import threading
import time
from contextlib import ExitStack, closing, nullcontext
from types import SimpleNamespace

import pytest
import zenoh
from msgspec import structs

from agents.peer.live_relay import LiveRelay
from launcher.run.live.watching import OnePeerBus, watch_team
from planning.radio.radio_model import RadioModel
from protocol.buses.bus import PeerAppeared, PeerVanished, Received, Refused
from protocol.buses.zenoh_bus import ZenohBus, free_endpoints
from protocol.buses.zenoh_settings import open_session
from protocol.credentials.identity import Identity
from protocol.keys import Address
from protocol.relaying.relaying_bus import HEARD_KINDS
from tests.missions import make_mission
from tests.processes.manual_programs import SUBSCRIBING
from tests.processes.test_protected_bus import keys_in, wait_for

pytestmark = pytest.mark.processes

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


def test_a_program_at_one_end_gets_a_kind_that_no_peer_there_needs_as_signed_json(row):
    mission, peers, visitor = row
    samples = []
    vote = Address(mission.team, "robot1", "vote", to="base").key
    with open_session(None, [mission.entry("agent").endpoint], visitor) as program:
        program.declare_subscriber(
            f"{mission.team}/**",
            lambda one: samples.append(
                (str(one.encoding), str(one.key_expr), bytes(one.payload), bytes(one.attachment))
            ),
        )
        wait_for(lambda: peers["robot1"].say(vote) or samples, "a vote")
    encoding, key, payload, seal = samples[0]
    assert (encoding, key, visitor.judge(key, payload, seal)) == ("application/json", vote, "")
    assert not [event for peer in peers.values() for event in peer.heard if isinstance(event, Received | Refused)]


def hear_votes(mission, peers, speakers, heard):
    """Let peers vote until five different new votes of each are among the keys and payloads that ``heard`` returns."""
    votes = {name: Address(mission.team, name, "vote", to="robot2").key for name in speakers}
    before = set(heard())

    def are_heard():
        for name, vote in votes.items():
            peers[name].say(vote)
        new = [key for key, _ in set(heard()) - before]
        return all(new.count(vote) >= 5 for vote in votes.values())

    wait_for(are_heard, f"the votes of {speakers}")


@pytest.mark.long
def test_the_manuals_subscriber_gets_each_message_once_and_outlives_its_peer(row):
    mission, peers, visitor = row
    heard = []
    endpoints = [*free_endpoints(1), "", *mission.endpoints]  # a dead peer, and a person without a device
    roster = [{"endpoint": endpoint.replace("tcp/", "tls/")} for endpoint in endpoints]
    stack = ExitStack()

    def open_with_keys(config):
        for place, value in visitor.settings.items():
            config.insert_json5(place, json.dumps(value))
        return nullcontext(stack.enter_context(zenoh.open(config)))  # the program ends when the test closes this

    names = {
        "json": json,
        "zenoh": SimpleNamespace(Config=zenoh.Config, open=open_with_keys),
        "mission": {"team": mission.team, "roster": roster},
        "print": lambda key, body: heard.append((str(key), body)),
    }
    program = threading.Thread(target=exec, args=(SUBSCRIBING, names), daemon=True)
    with stack:
        stack.callback(program.join)
        program.start()
        hear_votes(mission, peers, NAMES, heard.copy)
        assert len(so_far := heard.copy()) == len(set(so_far))
        peers["base"].bus.close()
        hear_votes(mission, peers, NAMES[1:], heard.copy)


def test_on_one_host_the_launcher_hears_both_parts_of_a_split_team_and_no_peer_fetches_anything_for_it(row):
    mission, peers, visitor = row
    watched = []

    def heard():
        return [(event.key, event.payload) for event in watched if isinstance(event, Received)]

    peers["robot1"].is_deaf = True
    with closing(watch_team(structs.replace(mission, meeting=""), "robot2", watched.append, {"vote"}, visitor)):
        hear_votes(mission, peers, NAMES, heard)
        assert not any(peer.bus.subscribed_kinds() for peer in peers.values())
    assert not any(isinstance(event, Refused) for event in watched)


@pytest.mark.long
def test_the_launcher_listens_to_the_base_station_and_to_a_robot_only_while_that_is_gone(row):
    mission, peers, visitor = row
    watched = []
    state = Address(mission.team, "robot2", "state").key

    def hears_a_state():
        peers["robot2"].say(state)
        return any(isinstance(event, Received) and event.key == state for event in watched)

    with closing(watch_team(mission, "visitor", watched.append, {"state"}, visitor)) as bus:
        assert isinstance(bus, OnePeerBus)
        wait_for(lambda: hears_a_state() and PeerAppeared("base") in watched, watched)
        peers["base"].bus.close()
        wait_for(lambda: PeerVanished("base") in watched, watched)
        watched.clear()
        wait_for(hears_a_state, watched)
        assert PeerAppeared("robot2") not in watched
