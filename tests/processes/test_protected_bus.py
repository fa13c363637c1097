"""Sessions on 127.0.0.1 whose team has keys: strangers reach nobody, false members are named, and the team talks on."""

from __future__ import annotations

import contextlib
import json
import os
import subprocess
import sys
import threading
import time
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack
from pathlib import Path

import msgspec
import pytest
import zenoh
from msgspec import structs

from agents.core.plug_ins import DriverChoice
from agents.driver import Pose
from agents.hardware.loading import build
from agents.peer.team_identity import identity_of
from launcher.describe.scenario_file.network_table import Network
from launcher.run.hosts.guest_book import GuestBook
from launcher.run.hosts.host_messages import HostReport, HostWord, PeerThere, meeting_key
from launcher.run.hosts.meeting import Meeting
from launcher.run.hosts.places import spread
from launcher.run.live.operator import send_goal, send_order
from protocol.buses.bus import BusEvent, PeerAppeared, Received, Refused
from protocol.buses.questions import QuestionBus
from protocol.buses.zenoh_bus import BusUnavailable, ZenohBus
from protocol.buses.zenoh_settings import free_endpoints, open_session
from protocol.credentials.holders import LAUNCHER
from protocol.credentials.identity import Identity
from protocol.messages import Envelope, Goal, GoalReply, Instruction, OperatorOrder, OrderReply, decode, encode, kind_of
from protocol.relaying.memory import SeenParcels
from tests.missions import make_mission
from tests.places import ROOT
from tests.processes.keyed_team import keys_in, wait_for

pytestmark = pytest.mark.processes

TEAM = "office"


@pytest.fixture
def stack() -> Iterator[ExitStack]:
    with ExitStack() as stack:
        yield stack


@pytest.mark.parametrize("scheme", ["udp", "tcp"])
def test_the_settings_of_an_identity_let_zenoh_itself_open_no_plain_link(scheme: str, tmp_path: Path) -> None:
    identity = Identity(keys_in(tmp_path, "ada").path, "ada", ())
    (endpoint,) = free_endpoints(1)
    config = zenoh.Config()
    plain = {"listen/endpoints": [endpoint.replace("tcp", scheme)], "scouting/multicast/enabled": False}
    for place, value in (identity.settings | plain).items():
        config.insert_json5(place, json.dumps(value))
    with pytest.raises(zenoh.ZError, match=f"Unsupported protocol: {scheme}"):
        zenoh.open(config).close()
    with pytest.raises(BusUnavailable, match="uses 'udp', and credentials encrypt only tcp and tls"):
        open_session(None, [endpoint.replace("tcp", "udp")], identity)


def test_strangers_reach_nobody_and_false_members_are_named(
    stack: ExitStack, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("protocol.credentials.identity.LOOK_S", 0.0)
    ours = keys_in(tmp_path / "ours", "base", "robot1", "robot2")
    foreign = keys_in(tmp_path / "foreign", "robot1")
    expired = tmp_path / "expired"
    endpoints = free_endpoints(2)
    heard: dict[str, list[BusEvent]] = {"base": [], "robot1": []}
    buses = {}
    for name, listen in zip(heard, endpoints, strict=True):
        identity = Identity(ours.path, name, ("base", "robot1"))
        buses[name] = ZenohBus.open(TEAM, name, listen, endpoints, heard[name].append, identity=identity)
        stack.callback(buses[name].close)

    def talk(what: bytes) -> None:
        """A peer says something, and the other hears it."""
        key = f"{TEAM}/v1/robot1/state"
        buses["robot1"].publish(key, what)
        wait_for(lambda: Received(key, what) in heard["base"], heard["base"])

    wait_for(lambda: PeerAppeared("robot1") in heard["base"], heard["base"])
    talk(b"before")

    # Without a certificate, with one of a foreign authority, or with an expired one no link comes up.
    robot1 = Identity(ours.path, "robot1", ())
    ours.add("robot3", days=-0.01)
    ours.hand_out(["robot3"], expired)
    strangers = [open_session(None, endpoints), open_session(None, endpoints, Identity(foreign.path, "robot1", ()))]
    strangers.append(open_session(None, endpoints, _Outdated(expired, robot1)))
    # A member of the team has a link. What it says for another, or repeats, is refused.
    member = open_session(None, endpoints, Identity(ours.path, "robot2", ()))
    for session in (*strangers, member):
        stack.callback(session.close)
    wait_for(lambda: len(list(member.info.peers_zid())) == 2, "the member's links")
    key = f"{TEAM}/v1/robot1/state"
    false = b'"false"'
    own = Identity(ours.path, "robot2", ())
    once = robot1.seal(key, b"once")
    for session in strangers:
        assert not list(session.info.peers_zid())
        session.put(key, false, attachment=robot1.seal(key, false))
    member.put(key, false, attachment=own.seal(key, false))
    member.put(key, false)
    member.put(key, b"once", attachment=once)
    member.put(key, b"once", attachment=once)
    member.put(key, false, attachment=robot1.seal(key, b"true"))
    order = f"{TEAM}/v1/robot2/deployment"
    member.put(order, false, attachment=own.seal(order, false))
    whys = "robot2 signed it, but may not publish on this key", "it is not signed", "it was replayed", "it was altered"
    reasons = dict.fromkeys(whys, key)
    reasons["its sender was not elected by a majority"] = order
    wait_for(lambda: all(Refused(to, why) in heard["base"] for why, to in reasons.items()), heard["base"])
    ours.revoke("robot2")
    reasons["the certificate of robot2 was revoked"] = own_key = f"{TEAM}/v1/robot2/state"
    member.put(own_key, false, attachment=own.seal(own_key, false))
    wait_for(lambda: all(Refused(to, why) in heard["base"] for why, to in reasons.items()), heard["base"])
    assert buses["base"].refused == {(to.split("/")[2], why): 1 for why, to in reasons.items()}
    assert Received(key, false) not in heard["base"]
    assert heard["base"].count(Received(key, b"once")) == 1
    talk(b"after")


class _Outdated:
    """An identity whose certificate has expired, which :class:`Identity` refuses to be."""

    def __init__(self, folder: Path, valid: Identity) -> None:
        tls = dict(valid.settings["transport/link/tls"])
        tls["connect_certificate"] = str(folder / "robot3.crt")
        tls["connect_private_key"] = str(folder / "robot3.key")
        self.settings = {"transport/link/tls": tls}


def test_a_latecomer_is_told_a_map_that_was_said_long_ago(stack: ExitStack, tmp_path: Path) -> None:
    ours = keys_in(tmp_path / "ours", "base", "ada")
    (endpoint,) = free_endpoints(1)
    clock_s = [time.time() - 3600.0]
    base = Identity(ours.path, "base", ("base",), lambda: clock_s[0])
    bus = ZenohBus.open(TEAM, "base", endpoint, [endpoint], lambda _: None, identity=base)
    stack.callback(bus.close)
    key = f"{TEAM}/v1/base/map"
    bus.publish(key, b"walls")
    clock_s[0] += 3600.0
    ada = Identity(ours.path, "ada", ("base",))
    session = open_session(None, [endpoint], ada)
    stack.callback(session.close)

    def asks() -> list[tuple[bytes, str]]:
        replies = [reply.ok for reply in session.get(f"{TEAM}/v1/*/map", target=zenoh.QueryTarget.ALL, timeout=1.0)]
        return [
            (said.payload.to_bytes(), ada.judge(key, said.payload.to_bytes(), said.attachment.to_bytes(), asked=True))
            for said in replies
        ]

    wait_for(lambda: asks() == [(b"walls", "")], "the map")


@pytest.mark.long
def test_a_protected_team_hears_operators_and_an_example_that_knows_nothing_of_keys(
    stack: ExitStack, tmp_path: Path
) -> None:
    ours = keys_in(tmp_path / "ours", "agent", "visitor", LAUNCHER)
    (endpoint,) = free_endpoints(1)
    mission = make_mission((1.0, 1.0), (2.0, 1.0), [], keys=str(ours.path), team=TEAM)
    roster = (structs.replace(entry, endpoint=endpoint) for entry in mission.roster)
    mission = structs.replace(mission, roster=tuple(roster))

    def answer(event: BusEvent) -> None:
        if isinstance(event, Received):
            asked = decode(event.payload).body
            reply = {Goal: GoalReply, OperatorOrder: OrderReply}[type(asked)](
                correlation=asked.correlation, accepted=True
            )
            envelope = Envelope(sender="agent", incarnation=0, sequence=0, sent_at_s=time.time(), body=reply)
            key = f"{TEAM}/v1/agent/{kind_of(reply)}"
            threading.Thread(target=bus.publish, args=(key, encode(envelope))).start()

    bus = ZenohBus.open(TEAM, "agent", endpoint, [endpoint], answer, identity=identity_of(mission, "agent", time.time))
    stack.callback(bus.close)
    assert send_goal(mission, (4.0, 2.0)).accepted
    (tmp_path / "mission.json").write_bytes(msgspec.json.encode(mission))
    words = ["with_keys.py", ours.path, "visitor", "give_order.py", tmp_path / "mission.json", "hold"]
    said = subprocess.run([sys.executable, *words], cwd=ROOT / "examples", capture_output=True, timeout=50, check=False)
    assert said.stdout == b"yes\n", said


def test_an_order_gets_through_although_a_later_one_has_the_same_credentials(stack, tmp_path):
    ours = keys_in(tmp_path / "ours", "base", LAUNCHER)
    (endpoint,) = free_endpoints(1)
    mission = make_mission((1.0, 1.0), (2.0, 1.0), [], keys=str(ours.path), team=TEAM)
    mission = structs.replace(mission, roster=tuple(structs.replace(one, endpoint=endpoint) for one in mission.roster))
    seen = SeenParcels()
    heard = set()

    def answer(event):
        """Drop what is stale, as a peer does. Reply only once both orders have come."""
        asked = decode(event.payload)
        if not seen.is_new(asked.sender, asked.incarnation, asked.sequence):
            return
        heard.add(asked.body.what)
        if len(heard) == 2:
            reply = OrderReply(correlation=asked.body.correlation, accepted=True)
            envelope = Envelope(sender="base", incarnation=0, sequence=0, sent_at_s=time.time(), body=reply)
            bus.publish(f"{TEAM}/v1/base/order_reply", encode(envelope))

    bus = ZenohBus.open(
        TEAM,
        "base",
        endpoint,
        [endpoint],
        lambda event: isinstance(event, Received) and answer(event),
        identity=identity_of(mission, "base", time.time),
    )
    stack.callback(bus.close)
    with ThreadPoolExecutor() as pool:
        earlier = pool.submit(send_order, mission, Instruction(what="hold"))
        wait_for(lambda: heard, "the first order")
        assert send_order(mission, Instruction(what="leave", robot="robot1")).accepted
        assert earlier.result().accepted


def test_nobody_joins_for_another_host_or_with_a_revoked_key(
    stack: ExitStack, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("protocol.credentials.identity.LOOK_S", 0.0)
    ours = keys_in(tmp_path / "ours", "robot1", "robot2", LAUNCHER)
    port = 20000 + 8 * (os.getpid() % 1500)
    mission = spread(
        make_mission((1.0, 1.0), (2.0, 1.0), [(3.0, 1.0), (4.0, 1.0)], keys=str(ours.path)),
        Network(address="127.0.0.1", base_port=port, hosts={"robot1": "127.0.0.2", "robot2": "127.0.0.3"}),
    )
    meeting = Meeting(mission, GuestBook(["robot1", "robot2"], "digest"))
    stack.callback(meeting.close)
    guest = QuestionBus(None, [mission.meeting], Identity(ours.path, "robot1", ()))
    stack.callback(guest.close)

    def refusal(name: str, of: str = LAUNCHER) -> str | None:
        """Why a host that has the key of robot1 cannot join with a peer; None: nobody answers whom it believes."""
        report = HostReport(joined="a", peers=(PeerThere(name=name),), version="1", mission="digest", unix_s=0.0)
        answers = guest.ask(meeting_key(mission.team), msgspec.json.encode(report), 1.0, of=of)
        return next((msgspec.json.decode(answer, type=HostWord).refused for answer in answers.values()), None)

    wait_for(lambda: refusal("robot1") == "", "an answer")
    assert refusal("robot1", of="robot2") is None, "another one has answered"
    assert refusal("robot2") == "robot1 signed the message, but may not publish as robot2"
    ours.revoke("robot1")
    assert "the certificate of robot1 was revoked; run `sightline prepare`" in str(refusal("robot1"))


def test_a_program_elsewhere_moves_the_body_that_its_key_is_for(
    stack: ExitStack, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("agents.hardware.zenoh_driver.is_exposed", lambda _: True)  # as if it were
    ours = keys_in(tmp_path / "ours", "robot2", "robot2_driver", "robot3_driver")
    (endpoint,) = free_endpoints(1)
    driver = build(DriverChoice(driver="zenoh", options={"listen": endpoint}), "robot2", str(ours.path))
    stack.callback(driver.close)
    told: list[tuple[str, bytes, bytes]] = []
    sessions = {}
    for name in ("robot2_driver", "robot3_driver"):
        identity = Identity(ours.path, name, ())
        sessions[name] = session = open_session(None, [endpoint], identity), identity
        stack.callback(session[0].close)

    def says(name: str, x_m: float) -> None:
        session, identity = sessions[name]
        payload = json.dumps({"x_m": x_m, "y_m": 0.0}).encode()
        session.put("body/v1/robot2/pose", payload, attachment=identity.seal("body/v1/robot2/pose", payload))

    def refuses_the_other() -> bool:
        says("robot3_driver", 9.0)
        try:
            return driver.pose() is None
        except LookupError as problem:
            return (
                str(problem)
                == "body/v1/robot2/pose was refused: robot3_driver signed it, but may not publish on this key"
            )

    def hears_its_own() -> bool:
        says("robot2_driver", 3.0)
        with contextlib.suppress(LookupError):
            return driver.pose() == Pose(3.0, 0.0)
        return False

    wait_for(refuses_the_other, "a refusal")
    wait_for(hears_its_own, "a pose")
    session, identity = sessions["robot2_driver"]
    session.declare_subscriber(
        "body/v1/robot2/stop",
        lambda said: told.append((str(said.key_expr), said.payload.to_bytes(), said.attachment.to_bytes())),
    )
    wait_for(lambda: driver.stop() or told, "a command")
    assert identity.judge(*told[0]) == ""
