"""Live relays in a row, with keys: all hear each other, and a program at one of them hears the whole team as JSON."""

from __future__ import annotations

import json
import threading
from contextlib import ExitStack, closing, nullcontext
from types import SimpleNamespace

import pytest
import zenoh
from msgspec import structs

from launcher.run.live.watching import OnePeerBus, watch_team
from protocol.buses.bus import PeerAppeared, PeerVanished, Received, Refused
from protocol.buses.zenoh_settings import free_endpoints, open_session
from protocol.keys import Address
from tests.processes.keyed_team import wait_for
from tests.processes.manual_programs import SUBSCRIBING
from tests.processes.relay_row import NAMES

pytestmark = pytest.mark.processes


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
