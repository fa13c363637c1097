"""What ``sightline doctor`` says of hosts: here they are three more addresses of this machine."""

from __future__ import annotations

import os
import socket
import ssl
import threading
import time
from contextlib import suppress
from importlib.metadata import version
from pathlib import Path

import msgspec
import pytest

from agents.mission import Mission
from launcher.describe.scenario_file.network_table import Network
from launcher.run.hosts.finding import Finding
from launcher.run.hosts.host_folder import digest_mission
from launcher.run.hosts.host_messages import ASK_EVERY_S, HostReport, HostWord, PeerThere, meeting_key
from launcher.run.hosts.knocking import distrust
from launcher.run.hosts.network_checks import check_network
from launcher.run.hosts.places import address_of, spread
from launcher.run.hosts.sounding import Sounding
from launcher.run.hosts.team_reach import cut_off, relays_to
from planning.environment import Environment
from protocol.buses.questions import QuestionBus
from protocol.credentials.holders import LAUNCHER
from protocol.credentials.identity import Identity
from protocol.credentials.key_folder import KeyFolder
from tests.missions import make_mission

pytestmark = pytest.mark.processes

ROOM = Environment([(0, 0), (9, 0), (9, 9), (0, 9)])


def ask_to_join(mission: Mission, name: str, unheard: list[str], until: threading.Event) -> None:
    """Report as `sightline join` does, but answer no other host."""
    bus = QuestionBus(None, [mission.meeting])
    report = HostReport(
        joined=name,
        peers=(PeerThere(name=name),),
        version=version("sightline"),
        unix_s=time.time() + 10800.0,
        mission=digest_mission(mission, ROOM),
        clock_error_s=0.001,
        unheard=tuple((name, other) for other in unheard),
    )
    while not until.is_set():
        for word in bus.ask(meeting_key(mission.team), msgspec.json.encode(report), 1.0).values():
            meeting = msgspec.json.decode(word, type=HostWord).meeting
            report = msgspec.structs.replace(report, meeting=meeting, number=report.number + 1)
        until.wait(ASK_EVERY_S)
    bus.close()


def examine(robots: int, unheard: dict[str, list[str]], within_s: float) -> tuple[dict[str, Finding], int]:
    """The findings, and the first port. Robots in ``unheard`` join, and only robot1 answers the base station."""
    hosts = {f"robot{number}": f"127.0.0.{number + 1}" for number in range(1, robots + 1)}
    port = 20000 + 8 * (os.getpid() % 1500)  # another one for each process that tests
    mission = spread(
        make_mission((1, 1), (2, 1), [(3 + number, 1) for number in range(robots)]),
        Network(address="127.0.0.1", base_port=port, hosts=hosts),
    )
    digest_mission(mission, ROOM)  # msgspec crashes if two threads decode a type for the first time at once
    over = threading.Event()
    guests = [threading.Thread(target=ask_to_join, args=(mission, *said, over)) for said in unheard.items()]
    sounding = Sounding(mission, ["robot1"])
    for guest in guests:
        guest.start()
    try:
        return {finding.what: finding for finding in check_network(mission, ROOM, within_s)}, port
    finally:
        over.set()
        sounding.close()
        for guest in guests:
            guest.join()


@pytest.mark.long
def test_each_host_is_said_to_be_there_or_missing() -> None:
    found, _ = examine(2, {"robot1": []}, within_s=2.0)
    assert not found["ports"].remedy
    assert "joined from 127.0.0.2;" in found["robot1"].text
    assert "3.0 h ahead, which changes nothing" in found["robot1"].text
    assert not found["robot1"].remedy
    assert "has not joined, although 127.0.0.3 is reachable" in found["robot2"].text
    assert "sightline join FOLDER robot2" in found["robot2"].remedy


@pytest.mark.long
def test_a_host_that_is_reached_over_another_is_named_and_is_no_fault(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("launcher.run.hosts.network_checks.SETTLE_S", 0.0)
    found, _ = examine(2, {"robot1": [], "robot2": []}, within_s=30.0)
    assert found["messages"].grade == "note"
    assert "so peers relay: base reaches robot2 over robot1." in found["messages"].text


@pytest.mark.long
def test_a_host_that_has_joined_and_exchanges_nothing_is_named() -> None:
    found, port = examine(2, {"robot1": ["robot2"], "robot2": []}, within_s=2.0)
    assert "no path leads from base to " in found["messages"].text
    assert "robot2 (" in found["messages"].text
    assert f"TCP and UDP ports {port} to {port + 4}" in found["messages"].remedy


def test_the_person_connects_nobody() -> None:
    mission = make_mission((1, 1), (2, 1), [(3, 1), (4, 1)])
    unheard = [("base", "robot2"), ("robot2", "robot1")]
    assert cut_off(mission, unheard) == ["robot2"]
    assert relays_to(mission, [("base", "agent"), ("agent", "robot1"), ("robot2", "base")]) == {
        "base": (),
        "robot1": (),
        "robot2": ("robot1",),
        "agent": ("robot1", "robot2"),
    }


def test_a_port_that_is_taken_is_named() -> None:
    port = 20000 + 8 * (os.getpid() % 1500)
    network = Network(address="127.0.0.1", base_port=port, hosts={"robot1": "127.0.0.2"})
    mission = spread(make_mission((1, 1), (2, 1), [(3, 1)]), network)
    other = QuestionBus(mission.meeting, [])
    (finding,) = check_network(mission, ROOM, within_s=0.0)
    other.close()
    assert "taken by another program" in finding.text
    assert finding.remedy


def hang_up(door: socket.socket) -> None:
    """Whoever knocks is sent away, until the door is shut."""
    with suppress(OSError):
        while True:
            door.accept()[0].close()


@pytest.fixture
def strict_tls(monkeypatch: pytest.MonkeyPatch) -> None:
    """Every Python gets the default checks of certificates that came with 3.13."""
    create = ssl.create_default_context

    def create_strict(**options):
        context = create(**options)
        context.verify_flags |= ssl.VERIFY_X509_STRICT | ssl.VERIFY_X509_PARTIAL_CHAIN
        return context

    monkeypatch.setattr(ssl, "create_default_context", create_strict)


@pytest.mark.usefixtures("strict_tls")
def test_a_host_with_the_keys_of_another_authority_is_named(tmp_path: Path) -> None:
    ours = KeyFolder(tmp_path / "ours")
    old = KeyFolder(tmp_path / "old")
    for folder in (ours, old):
        folder.create()
        for name in ("base", "agent", "robot1", LAUNCHER):
            folder.add(name)
    network = Network(address="127.0.0.1", base_port=20000 + 8 * (os.getpid() % 1500), hosts={"robot1": "127.0.0.2"})
    mission = spread(make_mission((1, 1), (2, 1), [(3, 1)], keys=str(ours.path)), network)
    address, port = address_of(mission.entry("robot1").endpoint)

    def said_of_robot1() -> str:
        return {finding.what: finding.text for finding in check_network(mission, ROOM, within_s=0.0)}["robot1"]

    for keys, said in ((old, "its credentials do not fit those here"), (ours, "does not reach this machine")):
        other = QuestionBus(mission.entry("robot1").endpoint, [], Identity(keys.path, "robot1", ()))
        assert said in said_of_robot1()
        other.close()
    assert distrust(mission) == "", "nobody listens there"
    for keys, said in ((old, "127.0.0.1 is reachable, but its credentials do not fit those here"), (ours, "")):
        run = QuestionBus(mission.meeting, [], Identity(keys.path, LAUNCHER, ()))
        assert distrust(mission).startswith(said)
        assert bool(distrust(mission)) is bool(said)
        run.close()
    with socket.create_server((address, port)) as plain:
        hanging_up = threading.Thread(target=hang_up, args=(plain,))
        hanging_up.start()
        assert "its credentials do not fit those here (it has none)" in said_of_robot1()
        plain.shutdown(socket.SHUT_RDWR)
        hanging_up.join()
