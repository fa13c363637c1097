"""A zenoh router with the configuration of ``examples/router_config.py``, and programs that are its clients."""

from __future__ import annotations

import json
import subprocess
import sys
import threading
import time
from collections import defaultdict
from contextlib import ExitStack
from pathlib import Path

import pytest
import zenoh

from protocol.buses.bus import Received
from protocol.buses.zenoh_bus import ZenohBus
from protocol.buses.zenoh_settings import free_endpoints
from protocol.keys import Address
from tests.places import ROOT
from tests.processes.keyed_team import wait_for
from tests.processes.manual_programs import read_programs
from tests.processes.relay_row import NAMES, Peer, text

pytestmark = [pytest.mark.processes, pytest.mark.long]


def start_router(stack, folder, team, endpoints, *options):
    """Returns the endpoint for programs."""
    file = folder / "runs" / "latest" / "mission.json"
    (listen,) = free_endpoints(1)
    file.parent.mkdir(parents=True, exist_ok=True)
    roster = [{"name": name, "endpoint": endpoint} for name, endpoint in endpoints.items()]
    file.write_text(json.dumps({"team": team, "roster": roster}))
    command = [sys.executable, ROOT / "examples" / "router_config.py", file, "--listen", listen, *options]
    config = zenoh.Config.from_json5(subprocess.check_output(command, text=True))
    assert config.get_json("mode") == '"router"'
    stack.enter_context(zenoh.open(config))
    return listen


class Program:
    """A client that notes the sequence numbers of each process, and who is up."""

    def __init__(self, stack, endpoint, team, space):
        self.numbers = defaultdict(list)
        self.changes = defaultdict(list)
        config = {"mode": "client", "connect": {"endpoints": [endpoint]}, "scouting": {"multicast": {"enabled": False}}}
        self.session = session = stack.enter_context(zenoh.open(zenoh.Config.from_json5(json.dumps(config))))
        session.declare_subscriber(f"{team}/{space}/**", self._hear)
        session.liveliness().declare_subscriber(f"{team}/v1/*/alive", self._notice, history=True)

    def _hear(self, sample):
        message = json.loads(sample.payload.to_bytes())
        self.numbers[str(sample.key_expr).split("/")[2], message["incarnation"]].append(message["sequence"])

    def _notice(self, token):
        self.changes[str(token.key_expr).split("/")[2]].append(token.kind == zenoh.SampleKind.PUT)


def has_no_gap(numbers):
    """Whether each number has come once and in order, from the first that has come."""
    return numbers == list(range(numbers[0], numbers[0] + len(numbers)))


def talk(peers, kinds, until):
    """Let each peer say a burst of messages again and again, until a condition holds."""

    def say():
        for name, peer in peers.items():
            for kind in kinds:
                peer.say(Address(peer.bus.team, name, kind).key)
        time.sleep(0.04)
        return until()

    wait_for(say, "the messages arrive")


def test_a_program_gets_each_message_of_a_relaying_team_once_and_in_order_and_sees_a_peer_restart(row, tmp_path):
    mission, peers, _ = row
    team = mission.team
    endpoints = {entry.name: entry.endpoint for entry in mission.roster}
    keys = "--keys", str(tmp_path), "visitor"
    with ExitStack() as stack:
        listen = start_router(stack, tmp_path, team, endpoints, *keys)
        program = Program(stack, listen, team, "@own1")
        copies = Program(stack, listen, team, "v1")
        wait_for(lambda: program.changes == {name: [True] for name in NAMES}, "all are up")

        def has(count, names):
            return lambda: all(len(program.numbers[name, 0]) >= count for name in names)

        kinds = ("order_reply", "order_reply", "acting_tasks")  # the last has a higher priority
        talk(peers, kinds[-1:], has(1, NAMES))  # a peer sends this kind once it has noticed the subscription
        talk(peers, kinds, has(45, NAMES))
        base = peers.pop("base")
        base.relay.close()
        base.bus.close()
        talk(peers, kinds, lambda: program.changes["base"] == [True, False])
        assert has_no_gap(program.numbers.pop(("base", 0)))
        peers["base"] = Peer(stack, mission, "base", tmp_path)
        talk(peers, kinds[-1:], has(1, NAMES))
        talk(peers, kinds, has(30, NAMES))
        time.sleep(0.2)
        assert program.changes == {name: [True, False, True] if name == "base" else [True] for name in NAMES}
        assert all(has_no_gap(numbers) for numbers in program.numbers.values())
        assert len(copies.numbers["robot1", 0]) > len(set(copies.numbers["robot1", 0])), "v1 would not do"


def test_a_router_at_the_base_station_alone_gets_each_message_once_over_the_chain(row, tmp_path):
    mission, peers, _ = row
    endpoints = {one.name: one.endpoint for one in mission.roster}
    options = ("--keys", str(tmp_path), "visitor")
    with ExitStack() as stack:
        listen = start_router(stack, tmp_path, mission.team, endpoints, *options, "--only", "base")
        program = Program(stack, listen, mission.team, "v1")
        talk(peers, ["order_reply"], lambda: all(len(program.numbers[name, 0]) >= 10 for name in NAMES))
        assert all(len(numbers) == len(set(numbers)) for numbers in program.numbers.values())
        assert program.changes == {"base": [True]}


def test_the_manuals_program_sees_a_peer_killed_and_back_in_a_team_that_does_not_relay(tmp_path, monkeypatch):
    # A bus asks a new peer for its last heartbeat. That answer may be a copy, which is not the router's.
    monkeypatch.setattr(ZenohBus, "_ask", lambda *_: None)
    endpoints = dict(zip(("base", "robot1"), free_endpoints(2), strict=True))
    heard = []
    chat = [sys.executable, Path(__file__).with_name("chatting_peer.py"), "team", "robot1", endpoints["robot1"]]

    def start(*command, **options):
        process = stack.enter_context(subprocess.Popen(command, stdin=subprocess.PIPE, **options))
        stack.callback(process.kill)
        return process

    def payloads():
        return [one.payload for one in [*heard] if isinstance(one, Received)]

    def lives_heard():
        return [json.loads(payload)["incarnation"] for payload in payloads()]

    with ExitStack() as stack:
        base = ZenohBus.open("team", "base", endpoints["base"], list(endpoints.values()), heard.append)
        stack.callback(base.close)
        listen = start_router(stack, tmp_path, "team", endpoints)
        (source,) = (one for one in read_programs("docs/guides/program.md") if "@own1" in one)
        source = source.replace("tcp/127.0.0.1:7447", listen)
        lines = []
        manual = start(sys.executable, "-c", source, cwd=tmp_path, stdout=subprocess.PIPE, text=True)
        threading.Thread(target=lambda: [lines.append(line) for line in manual.stdout], daemon=True).start()
        program = Program(stack, listen, "team", "@own1")
        wait_for(lambda: lines, "the program has started")

        for life, options in enumerate([(), ("restarted",)]):
            robot = start(*chat, ",".join(endpoints.values()), *options, cwd=ROOT)
            wait_for(lambda life=life: len(program.numbers["robot1", life]) >= 10, "the program gets heartbeats")
            wait_for(lambda life=life: lives_heard().count(life) >= 10, "the base station gets heartbeats")
            robot.kill()
            wait_for(lambda life=life: program.changes["robot1"] == [True, False] * (life + 1), "it is down")
            assert has_no_gap(program.numbers["robot1", life])
        assert len(payloads()) == len(set(payloads())), "the router gives the peers no copies"

        program.session.put(key := "team/v1/operator/ada/order", text(1))
        wait_for(lambda: Received(key, text(1)) in heard, "an order passes the router")
        wait_for(lambda: "".join(lines).count("robot1 is down") == 2, lines)
        assert ["".join(lines).count(f"{name} is up") for name in endpoints] == [1, 2]
        assert "team/@own1/robot1/heartbeat" in "".join(lines)
