"""Where the person's page is served, and what its server lets a page do."""

from __future__ import annotations

import json
import os
import signal
import socket
import ssl
import time
from contextlib import nullcontext
from pathlib import Path
from typing import Any
from urllib.error import HTTPError
from urllib.request import HTTPSHandler, ProxyHandler, build_opener

import pytest
from msgspec import structs
from typer.testing import CliRunner
from websockets.sync.client import connect

from agents.mission import write_mission
from agents.peer.led_clock import LED_CLOCK
from launcher.cli import app
from launcher.describe.scenario_file.run_folder import RunFolder
from launcher.describe.scenario_file.scenario import ScenarioFault
from launcher.run.hosts.services.scripts import HOTSPOT
from launcher.watch.console.door import Door
from launcher.watch.device.beside import serve_device
from launcher.watch.device.phone_door import PhoneDoor, read_certificate
from protocol.buses.zenoh_bus import ZenohBus
from protocol.buses.zenoh_settings import free_endpoints
from protocol.credentials.holders import KeyFault
from protocol.keys import Address
from protocol.messages import Advice, Envelope, encode
from tests.certificates import issue_certificate
from tests.missions import make_mission
from tests.qr_scanner import scan_codes

PATIENCE_S = 45.0


def make_run(path: Path, endpoint: str = "tcp/127.0.0.1:9", **settings: Any) -> RunFolder:
    """The folder of one more run in a folder of runs, with a real person, whose peer has this endpoint."""
    mission = make_mission((1.0, 1.0), (2.0, 1.0), [], epoch_unix_s=time.time(), agent_simulated=False, **settings)
    base, person = mission.roster
    roster = structs.replace(base, endpoint="tcp/127.0.0.1:9"), structs.replace(person, endpoint=endpoint)
    path /= f"run{len(list(path.glob('run*')))}"
    (path / "logs").mkdir(parents=True)
    write_mission(path / "mission.json", structs.replace(mission, roster=roster))
    return RunFolder(path)


@pytest.mark.parametrize(
    ("settings", "options", "remedy"),
    [
        ({}, [], "set device = true in [agent]"),
        ({"agent_device": True}, ["--listen", "192.0.2.7"], "make credentials first"),
        ({"agent_device": True}, ["--listen", "phone"], "give an IP address"),
        ({"agent_device": True, "keys": "/no/such/keys"}, [], "keys"),
        ({"agent_device": True}, ["--key", "page.key"], "give --certificate too"),
        ({"agent_device": True}, ["--certificate", "/no/such.pem"], "/no/such.pem cannot be read"),
    ],
)
def test_the_command_refuses_in_one_sentence(
    tmp_path: Path, settings: dict[str, Any], options: list[str], remedy: str
) -> None:
    result = CliRunner().invoke(app, ["device", str(make_run(tmp_path, **settings).path), *options])
    assert (result.exit_code, result.stdout, result.stderr.count("\n")) == (2, "", 1)
    assert remedy in result.stderr


@pytest.mark.parametrize(
    ("settings", "has_joined"),
    [
        ({}, False),
        ({"agent_device": True, "meeting": "tcp/127.0.0.1:10", "endpoint": "tcp/127.0.0.2:9"}, False),
        ({"agent_device": True, "meeting": "tcp/127.0.0.1:10"}, True),
    ],
)
def test_no_page_is_served_where_the_persons_peer_does_not_run(
    tmp_path: Path, capsys: pytest.CaptureFixture[str], settings: dict[str, Any], has_joined: bool
) -> None:
    folder = make_run(tmp_path, **settings)
    if has_joined:
        (folder.path / LED_CLOCK).touch()
    with serve_device(folder):
        assert not folder.device.exists()
    assert capsys.readouterr() == ("", "")


@pytest.mark.long
@pytest.mark.processes
def test_the_page_gets_only_valid_advice_of_its_own_peer_and_gives_no_orders(
    tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    (endpoint,) = free_endpoints(1)
    folder = make_run(tmp_path, endpoint, agent_device=True)
    peer = ZenohBus.open("team", "agent", endpoint, [], lambda _: None)

    def advise(speaker: str, advice: Advice) -> None:
        envelope = Envelope(
            sender=speaker, incarnation=0, sequence=time.time_ns() // 1000, sent_at_s=time.time(), body=advice
        )
        peer.publish(Address("team", speaker, "advice").key, encode(envelope))

    try:
        with serve_device(folder):
            address = capsys.readouterr().out.split()[1]
            with connect(address.replace("http", "ws") + "feed", open_timeout=PATIENCE_S, proxy=None) as page:

                def hear(kind: str) -> dict[str, Any]:
                    while (frame := json.loads(page.recv(PATIENCE_S)))["kind"] != kind:
                        pass
                    return frame

                while not (said := hear("messages")["messages"]):
                    advise("agent", Advice(epoch=0, what="wait", valid_for_s=0.6, text="Wait here."))
                    advise("base", Advice(epoch=1, what="go", valid_for_s=9.0, text="Go on."))  # a peer echoes these
                assert [message["body"]["what"] for message in said] == ["wait"]
                assert said[0]["body"]["valid_for_s"] < 0.6
                while hear("messages")["messages"]:  # until it is void
                    pass
                page.send('{"kind": "ask", "id": 1, "order": {"what": "hold"}}')
                assert "gives no orders" in hear("answer")["text"]
                page.send('{"kind": "write", "id": 2, "token": "a", "channel": "voice", "text": "x"}')
                assert hear("answer")["text"].startswith("invalid request")
            get = build_opener(ProxyHandler({})).open
            for file, content in (("", b"phone.js"), ("feed.js", b"WebSocket")):
                with get(address + file) as answer:
                    assert content in answer.read()
            with pytest.raises(HTTPError, match="404") as refused:
                get(address + "../beside.py")
            refused.value.close()
    finally:
        peer.close()
    assert folder.device.stat().st_mode & 0o077 == 0


@pytest.fixture(autouse=True)
def page_ports(monkeypatch: pytest.MonkeyPatch) -> list[int]:
    """Free ports in the place of the usual ones, for which tests that run side by side would compete."""
    ports = [int(endpoint.rpartition(":")[2]) for endpoint in free_endpoints(2)]
    monkeypatch.setattr("launcher.watch.device.phone_door.PAGE_PORTS", ports)
    return ports


def test_each_person_has_a_port_unless_it_is_taken_or_another_was_chosen(
    tmp_path: Path, capsys: pytest.CaptureFixture[str], page_ports: list[int]
) -> None:
    def port_of(person: str, number: int, chosen: int | None = None) -> int:
        door, listener = PhoneDoor(make_run(tmp_path), "team", person, "127.0.0.1", number).open(chosen)
        listener.close()
        return door.port

    with socket.create_server(("127.0.0.1", page_ports[0])):
        assert (free := port_of("anna", 0)) != page_ports[0]
        assert f"usual port {page_ports[0]} is taken" in capsys.readouterr().err
        with pytest.raises(ScenarioFault, match="cannot listen"):
            port_of("anna", 0, page_ports[0])
    assert [port_of("anna", 0), port_of("ben", 1)] == page_ports
    assert [port_of("anna", 0, free), port_of("anna", 0)] == [free, free]


def test_a_page_that_a_phone_can_reach_has_its_address_as_a_qr_code(
    tmp_path: Path, capsys: pytest.CaptureFixture[str], monkeypatch: pytest.MonkeyPatch
) -> None:
    address_in_a_new_run(tmp_path)
    assert not scan_codes(capsys.readouterr().out)
    monkeypatch.setattr(Door, "exposed", True)
    address = address_in_a_new_run(tmp_path)
    assert scan_codes(printed := capsys.readouterr().out) == [address]
    assert "firewall" not in printed

    (port,) = (int(endpoint.rpartition(":")[2]) for endpoint in free_endpoints(1))
    address_in_a_new_run(tmp_path, port=port)
    assert f"open the TCP port {port}" in capsys.readouterr().out


def test_the_qr_code_of_a_hotspot_has_its_name_and_its_password() -> None:
    result = CliRunner().invoke(app, ["hotspot-code"], input="sightline-büro\nsemi;colon\n")
    assert scan_codes(result.stdout) == ["WIFI:T:WPA;S:sightline-büro;P:semi\\;colon;;"]
    assert CliRunner().invoke(app, ["hotspot-code"], input="sightline-büro\n\n").exit_code == 2


def test_the_longest_name_and_password_of_wifi_have_a_code() -> None:
    result = CliRunner().invoke(app, ["hotspot-code"], input=f"{'ü' * 16}\n{'a' * 64}\n")
    assert scan_codes(result.stdout) == [f"WIFI:T:WPA;S:{'ü' * 16};P:{'a' * 64};;"]


@pytest.mark.parametrize(
    ("lines", "said"),
    [
        pytest.param(b"net\n" + b"secret" * 1000, "password is too long", id="long password"),
        pytest.param(b"n" * 33 + b"\nsecret12", "name is too long", id="long name"),
        pytest.param(b"net\nsecret\xff\xfe", "password is no text", id="no text"),
    ],
)
def test_a_hotspot_that_cannot_exist_is_refused_without_its_password(lines: bytes, said: str) -> None:
    result = CliRunner().invoke(app, ["hotspot-code"], input=lines)
    assert result.exit_code == 2
    assert said in result.stderr and "secret" not in result.output


@pytest.mark.parametrize(("host", "warns"), [("10.0.0.20", True), (HOTSPOT, False)])
def test_a_page_in_the_mesh_is_said_to_be_out_of_a_phones_reach(
    tmp_path: Path, capsys: pytest.CaptureFixture[str], monkeypatch: pytest.MonkeyPatch, host: str, warns: bool
) -> None:
    monkeypatch.setattr("launcher.watch.device.beside._choose_address", lambda *_: host)
    monkeypatch.setattr("launcher.watch.device.phone_page.page_served", lambda *_: nullcontext())
    with serve_device(make_run(tmp_path, agent_device=True, network_kind="ad-hoc")):
        assert ("a phone cannot join a mesh" in capsys.readouterr().err) == warns


def address_in_a_new_run(runs: Path, person: str = "agent", **given: Any) -> str:
    door, listener = PhoneDoor(make_run(runs), "team", person, "127.0.0.1").open(**given)
    listener.close()
    return door.address


def test_the_address_outlasts_runs_and_a_taken_port(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    door, listener = PhoneDoor(make_run(tmp_path), "team", "agent", "127.0.0.1").open()
    with listener:
        assert address_in_a_new_run(tmp_path) != door.address
        assert f"usual port {door.port} is taken" in capsys.readouterr().err
    assert address_in_a_new_run(tmp_path) == door.address
    assert door.secret not in address_in_a_new_run(tmp_path, "anna")


def test_the_users_certificate_names_the_address_and_is_kept_until_it_expires(
    tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    def certificate(*names: str) -> Any:
        return read_certificate(*issue_certificate(tmp_path, "page", names))

    address = address_in_a_new_run(tmp_path, certificate=certificate("*.example.org", "Radio.example.org"))
    assert address.startswith("https://radio.example.org:")
    with pytest.raises(KeyFault, match=r"neither 127\.0\.0\.1 nor a host name"):
        address_in_a_new_run(tmp_path, certificate=certificate("*.example.org", "192.0.2.7"))
    assert address_in_a_new_run(tmp_path) == address
    assert capsys.readouterr().err == ""

    expired = issue_certificate(tmp_path, "page", ["radio.example.org"], days=-1)
    with pytest.raises(KeyFault, match="is valid only from"):
        read_certificate(*expired)
    (tmp_path / ".device" / "127.0.0.1.own.pem").write_bytes(b"".join(file.read_bytes() for file in expired))
    assert address_in_a_new_run(tmp_path).startswith("http://127.0.0.1:")
    assert "give a new one with --certificate" in " ".join(capsys.readouterr().err.split())


@pytest.mark.long
@pytest.mark.processes
def test_a_killed_server_comes_back_with_the_users_certificate(
    tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    def servers() -> list[int]:
        return [int(pid) for file in Path("/proc/self/task").glob("*/children") for pid in file.read_text().split()]

    own = read_certificate(*issue_certificate(tmp_path, "page", ["127.0.0.1", "localhost"]))
    trusting = ssl.create_default_context(cafile=tmp_path / "authority.pem")
    get = build_opener(ProxyHandler({}), HTTPSHandler(context=trusting)).open
    before = servers()
    with serve_device(make_run(tmp_path, agent_device=True), own):
        address = capsys.readouterr().out.split()[1]
        get(address, timeout=PATIENCE_S).close()
        (server,) = set(servers()) - set(before)
        os.kill(server, signal.SIGKILL)
        while not (warned := capsys.readouterr().err):
            time.sleep(0.05)
        assert "ended with status -9, and starts again" in warned
        with get(address.replace("127.0.0.1", "localhost"), timeout=PATIENCE_S) as answer:
            assert b"phone.js" in answer.read()
