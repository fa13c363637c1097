"""Parsers, commands and the serial shell, against the kits' stand-ins."""

from __future__ import annotations

import itertools
import json
import math
import os
import time
from collections.abc import Callable, Iterator
from dataclasses import replace
from pathlib import Path
from random import Random
from typing import Any

import pytest
from typer.testing import CliRunner

from agents.core.plug_ins import SensorChoice
from agents.hardware.uwb import kit_sensors
from agents.hardware.uwb.conversation import Conversation
from agents.hardware.uwb.kit import KitRange, Role
from agents.hardware.uwb.kits import KITS, role_of
from agents.peer.sensor_loading import load_sensor
from agents.peer.stand_in import StandIn
from agents.sensor import SensorTeam
from agents.simulated.kits.firmware import FIRMWARE, Firmware
from launcher.cli import app

RADIOS = ("base", "robot1", "robot2")
TEAM = SensorTeam(radios=RADIOS, persons=("agent",), carriers=(*RADIOS, "agent"), at_tag=True)
ENDS = [(kit, peer) for kit in KITS for peer in ("agent", "robot1") if peer == "agent" or KITS[kit].ranges_at_anchors]


def team_of(kit: str) -> SensorTeam:
    return replace(TEAM, addresses={"base": "0ca8", "robot1": "DW1151", "robot2": "111C"}) if kit == "dwm1001" else TEAM


def role(kit: str, peer: str = "agent") -> Role:
    return role_of(KITS[kit], peer, team_of(kit))


def running(kit: str) -> Firmware:
    """A tag that has been set up."""
    firmware = FIRMWARE[kit](role(kit))
    kind = KITS[kit]
    firmware.receive(kind.greeting)
    for step in (*kind.set_up(role(kit), stands_alone=True), *kind.start(role(kit))):
        assert b"err" not in firmware.receive(step.command).lower()
    return firmware


def report(kit: str, *ranges_m: float) -> bytes:
    return running(kit).report(dict(zip(role(kit).anchors.values(), ranges_m, strict=False)))


def parsed(kit: str, *pieces: bytes) -> list[tuple[str, float]]:
    parser = KITS[kit]()
    return [said[:2] for piece in pieces for said in parser.feed(piece) if isinstance(said, KitRange)]


@pytest.mark.parametrize("kit", KITS)
def test_a_report_that_breaks_off_anywhere_gives_no_wrong_range_and_spares_the_next(kit: str) -> None:
    broken = report(kit, 12.34, 23.45, 34.56)
    whole = report(kit, 1.11, 2.22, 3.33)
    possible = parsed(kit, broken)
    wanted = parsed(kit, whole)
    assert wanted == [*zip(role(kit).anchors.values(), (1.11, 2.22, 3.33), strict=True)]
    assert parsed(kit, *(bytes([byte]) for byte in whole)) == wanted
    for cut, end in itertools.product(range(len(broken)), (b"", b"\r\n")):
        for piece in (broken[:cut], broken[cut:]):
            ranges = parsed(kit, piece + end, whole)
            assert ranges[-3:] == wanted
            assert set(ranges[:-3]) <= set(possible)


@pytest.mark.parametrize("kit", KITS)
def test_noise_other_kits_and_failure_codes_give_no_range(kit: str) -> None:
    noise = Random(kit).randbytes(100_000) + b"".join(report(other, 4.0) for other in KITS if other != kit)
    assert [range_m for _, range_m in parsed(kit, noise, report(kit, 0.0, 655.35, 5.0))] == [5.0]
    assert not parsed(kit, report(kit, -0.01), report(kit))


def test_a_mauwb_slot_counts_only_with_its_bit_of_the_mask() -> None:
    line = b"AT+RANGE=tid:2,mask:05,seq:1,range:(110,220,330,0,0,0,0,0),ancid:(9,4,12,-1,-1,-1,-1,-1)\r\n"
    assert KITS["mauwb"]().feed(line) == [("A9", 1.1, "T2"), ("A12", 3.3, "T2")]


@pytest.mark.parametrize(("kit", "peer"), ENDS)
def test_a_kit_from_the_factory_is_set_up_and_ranges_again_after_a_gap(kit: str, peer: str) -> None:
    own = role(kit, peer)
    far = next(iter((own.anchors if own.is_tag else own.tags).values()))
    firmware = FIRMWARE[kit](own)
    talk = Conversation(KITS[kit](), own, 0.0)
    ranged_s = []
    sent = b""
    for now_s in (tick / 10 for tick in range(400)):
        firmware.round += round(0.1 / firmware.period_s)
        sent += (command := talk.command(now_s))
        data = firmware.receive(command) + firmware.report({} if 10.0 <= now_s < 23.0 else {far: 3.0})
        ranged_s += [now_s for _ in talk.hear(data, now_s)]
        assert not talk.trouble(now_s)
    assert ranged_s[0] < 4.0
    assert len([time_s for time_s in ranged_s if time_s >= 23.0]) == 170
    assert sent.count(b"SAVE") + sent.count(b"nmt") <= 1, "the kit's flash is written once"


@pytest.mark.parametrize(
    ("data", "sentence"),
    [
        (b"", "sends nothing"),
        (b"\x62\x00\x00\x38", "not those of a dwm3001"),
        (b"error incompatible mode\n", "refuses"),
    ],
)
def test_a_silent_foreign_or_refusing_kit_is_named_with_a_remedy(data: bytes, sentence: str) -> None:
    talk = Conversation(KITS["dwm3001"](), role("dwm3001"), 0.0)
    talk.hear(b"ok\n", 0.0)
    talk.command(0.5)
    talk.hear(data, 5.0)
    assert sentence in talk.trouble(5.0).partition("; ")[0]
    assert "CLI firmware" in talk.trouble(5.0)


@pytest.mark.parametrize("reboots", [False, True])
@pytest.mark.parametrize("back_s", [16.0, 17.0, 18.0, 19.0, 20.0, 50.0])
def test_a_dwm1001_reports_as_soon_as_an_anchor_is_back(back_s: float, reboots: bool) -> None:
    own = role("dwm1001")
    firmware = FIRMWARE["dwm1001"](own)
    talk = Conversation(KITS["dwm1001"](), own, 0.0)
    ranged_s = []
    for now_s in (tick / 10 for tick in range(600)):
        firmware = FIRMWARE["dwm1001"](own) if reboots and now_s == 11.0 else firmware
        data = firmware.receive(talk.command(now_s)) + firmware.report({} if 10 <= now_s < back_s else {"0CA8": 3.0})
        ranged_s += [now_s for _ in talk.hear(data, now_s) if now_s >= 10.0]
    assert len(ranged_s) == 600 - 10 * back_s


def test_a_dwm1001_that_needs_a_byte_to_wake_enters_its_shell() -> None:
    assert b"dwm>" in FIRMWARE["dwm1001"](role("dwm1001")).receive(KITS["dwm1001"].greeting[1:])


@pytest.mark.parametrize(
    ("kit", "data", "sentence"),
    [
        ("dwm1001", b"\x40\x01\x01", "is not in its shell"),
        ("linktrack", b"\x55\x01" + bytes(125) + b"\x56", "Node_Frame3"),
    ],
    ids=["binary answers", "Tag_Frame0"],
)
def test_a_kit_in_a_wrong_mode_gets_one_remedy_on_a_port_and_in_a_file(kit, data, sentence, tmp_path) -> None:
    talk = Conversation(KITS[kit](), role(kit), 0.0)
    for byte in data:
        talk.hear(bytes([byte]), 5.0)
    assert sentence in talk.trouble(5.0)
    (tmp_path / "capture").write_bytes(data)
    assert sentence in " ".join(CliRunner().invoke(app, ["uwb", kit, str(tmp_path / "capture")]).output.split())


@pytest.mark.parametrize(
    ("command", "answer", "sentence"),
    [
        (b"INITF", b"KO\r\n", "refuses the command INITF with 'KO'"),
        (b"SAVE", b'KO\r\n[mac_address=0x0001, status="RX_TIMEOUT"]\r\n', "refuses the command SAVE"),
        (b"INITF", b'{"Addr":"0x0001","Status":"Ok","D_cm":158}\r\n', "ignores the addresses"),
    ],
)
def test_a_dwm3001_that_does_not_take_its_role_is_reported(command: bytes, answer: bytes, sentence: str) -> None:
    talk = Conversation(KITS["dwm3001"](), role("dwm3001"), 0.0, stands_alone=True)
    for now_s in (tick / 10 for tick in range(40)):
        sent = talk.command(now_s)
        assert not talk.hear(answer if sent.startswith(command) else sent and b"ok\r\n", now_s)
    assert talk.is_refused and sentence in talk.trouble(4.0)


def test_a_dwm3001_says_why_its_session_has_ended() -> None:
    line = b'SESSION_STATUS_NTF: {state="IDLE", reason="%s"}\r\n'
    assert KITS["dwm3001"]().feed(line % b"State change with session management commands") == []
    assert KITS["dwm3001"]().feed(line % b"Too few slots") == [("Too few slots",)]


def test_a_dwm3001_is_sent_no_longer_list_than_it_holds() -> None:
    def tag(*addresses: int) -> Role:
        radios = {f"robot{one}": str(one) for one in addresses}
        team = replace(TEAM, radios=tuple(radios), carriers=(*radios, "agent"), addresses=radios)
        return role_of(KITS["dwm3001"], "agent", team)

    fitting = KITS["dwm3001"].start(tag(*range(1001, 1006), 99))[-1].command
    assert len(fitting.partition(b"PADDR=")[2].strip()) == 29
    with pytest.raises(ValueError, match="take 30 characters"):
        tag(*range(1001, 1006), 999)


def sensor(kit: str, peer: str, team: SensorTeam, **options: Any) -> Any:
    return load_sensor(SensorChoice(driver=kit))(peer, team=team, **options)


@pytest.fixture
def hurried(monkeypatch: pytest.MonkeyPatch) -> None:
    """Kits and sensors live ten times as fast."""
    monkeypatch.setattr(kit_sensors, "monotonic", lambda: 10.0 * time.monotonic())
    monkeypatch.setattr(kit_sensors, "OLDEST_S", math.inf)
    monkeypatch.setattr(kit_sensors, "POLLS_EVERY_S", 0.003)
    for firmware in FIRMWARE.values():
        monkeypatch.setattr(firmware, "period_s", firmware.period_s / 10.0)


def eventually(look: Callable[[], Any]) -> Any:
    """The first true answer. The suite's time limit ends a test that gets none."""
    while not (answer := look()):
        time.sleep(0.005)
    return answer


@pytest.mark.usefixtures("hurried")
@pytest.mark.parametrize(("kit", "peer"), ENDS)
def test_a_sensor_names_the_far_end_and_survives_a_pulled_cable(kit: str, peer: str, tmp_path: Path) -> None:
    own = role(kit, peer)
    plugged = [True]
    chance = Random(0)
    far, address = [*(own.anchors if own.is_tag else own.tags).items()][-1]
    stand_in = StandIn(
        tmp_path / "kit", lambda: FIRMWARE[kit](own), lambda: {address: chance.uniform(3, 3.1)}, lambda: plugged[0]
    )
    opened = sensor(kit, peer, team_of(kit), port=str(tmp_path / "kit"))
    try:
        for _ in range(2):
            plugged[0] = True
            (slant,) = eventually(opened.ranges)
            assert (slant.to, slant.range_m) == (far, pytest.approx(3.05, abs=0.051))
            plugged[0] = False
            eventually(lambda: not opened.ranges() and "plug the kit in" in opened.trouble())
    finally:
        opened.close()
        stand_in.close()


@pytest.fixture
def terminal() -> Iterator[tuple[int, str]]:
    """The kit's end of a pseudo-terminal, and the port at its other end."""
    ends = os.openpty()
    yield ends[0], os.ttyname(ends[1])
    for end in ends:
        os.close(end)


@pytest.mark.usefixtures("hurried")
def test_a_linktrack_counts_no_repeated_range_and_says_its_true_address(terminal: tuple[int, str]) -> None:
    opened, second = (sensor("linktrack", "agent", TEAM, port=terminal[1]) for _ in range(2))
    eventually(lambda: not opened.ranges() and "sends nothing" in opened.trouble())
    eventually(lambda: not second.ranges() and "in use by another program" in second.trouble())
    second.close()
    os.write(terminal[0], report("linktrack", 2.0, 7.0) + report("linktrack", 2.0, 7.01))
    assert [(one.to, one.range_m) for one in eventually(opened.ranges)] == [("robot1", 7.01)]
    os.write(terminal[0], FIRMWARE["linktrack"](role("linktrack", "robot2")).report({"N0": 4.0}))
    eventually(lambda: "is N2, not N100" in opened.trouble())
    assert not opened.ranges()
    opened.close()


@pytest.mark.parametrize(
    ("kit", "changes", "options", "sentence"),
    [
        ("dwm1001", {"at_tag": False}, {}, "only at the tag; add at_tag = true"),
        ("dwm1001", {"addresses": {}}, {}, "the line of base lacks an address; give the four characters"),
        ("dwm3001", {"addresses": {"base": "2"}}, {}, "base and robot1 both have the address 2"),
        ("dwm3001", {"persons": ("agent", "ben"), "carriers": (*TEAM.carriers, "ben")}, {}, "serves at most 1"),
        ("mauwb", {"addresses": {"agent": "64"}}, {}, "agent cannot have the address '64'"),
        ("mauwb", {}, {"port": ""}, "has no port"),
        ("linktrack", {}, {"baud": "fast"}, "such as 921600"),
    ],
)
def test_a_kit_that_cannot_serve_its_team_is_refused(kit: str, changes: Any, options: Any, sentence: str) -> None:
    with pytest.raises(ValueError, match=sentence):
        sensor(kit, "agent", replace(team_of(kit), **changes), **{"port": "unopened"} | options)


@pytest.mark.parametrize(("kit", "encoding"), [*((kit, "latin-1") for kit in KITS), ("dwm1001", "utf-16")])
def test_the_command_prints_a_line_for_each_range_of_a_file(kit: str, encoding: str, tmp_path: Path) -> None:
    file = tmp_path / "capture"
    file.write_bytes(report(kit, 1.5, 2.25).decode("latin-1").removesuffix("\r\n").encode(encoding))
    plain, for_programs = (CliRunner().invoke(app, ["uwb", kit, str(file), *more]) for more in ([], ["--json"]))
    assert [line.split()[:2] for line in plain.stdout.splitlines()] == [["1.500", "m"], ["2.250", "m"]]
    assert [json.loads(line)["range_m"] for line in for_programs.stdout.splitlines()] == [1.5, 2.25]


@pytest.mark.parametrize(
    ("count", "scatter_m", "sentence"),
    [(50, 0.03, "Add offset_m = 0.40 "), (5, 0.03, "needs 20 ranges"), (50, 0.8, "scatter too much")],
)
def test_an_offset_is_given_only_for_enough_steady_ranges(
    count: int, scatter_m: float, sentence: str, tmp_path: Path
) -> None:
    ranges_m = [9.0, *(3.4 + scatter_m * (index % 3 - 1) for index in range(count))]
    (tmp_path / "capture").write_bytes(b"".join(report("mauwb", range_m) for range_m in ranges_m))
    result = CliRunner().invoke(app, ["uwb", "mauwb", str(tmp_path / "capture"), "--distance", "3"])
    assert sentence in result.stdout
    assert (result.exit_code == 0) == ("offset_m" in result.stdout) == sentence.startswith("Add")
