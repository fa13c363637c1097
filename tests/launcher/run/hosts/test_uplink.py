"""Launchers ask over each other, with keys. The hosts are addresses of this machine that dial only their neighbours."""

from __future__ import annotations

import os
import time
from collections.abc import Iterator
from contextlib import ExitStack
from itertools import count
from pathlib import Path
from types import SimpleNamespace

import msgspec
import pytest

from agents.peer.mission_clock import since_start_s
from launcher.describe.scenario_file.network_table import Network
from launcher.run.hosts.guest_book import GuestBook
from launcher.run.hosts.host_messages import HostReport, HostWord, PeerThere, meeting_key
from launcher.run.hosts.meeting import Meeting
from launcher.run.hosts.places import doors_of, spread
from launcher.run.hosts.uplink import Errand, Uplink
from protocol.credentials.holders import LAUNCHER
from protocol.credentials.key_folder import KeyFolder
from tests.missions import make_mission

pytestmark = pytest.mark.processes

DIALS = {"robot1": [0], "robot2": [0], "robot3": [1, 2]}
"""A diamond: robot3 reaches the run over either of the others."""


class Diamond:
    def __init__(self, stack: ExitStack, folder: Path, monkeypatch: pytest.MonkeyPatch) -> None:
        keys = KeyFolder(folder)
        keys.create()
        for name in (*DIALS, LAUNCHER):
            keys.add(name)
        hosts = {name: f"127.0.0.{number}" for number, name in enumerate(DIALS, 2)}
        self.mission = spread(
            make_mission((1, 1), (2, 1), [(3, 1), (4, 1), (5, 1)], keys=str(folder)),
            Network(address="127.0.0.1", base_port=20000 + 8 * (os.getpid() % 1500), hosts=hosts),
        )
        doors = doors_of(self.mission)
        monkeypatch.setattr(
            "launcher.run.hosts.uplink.launcher_endpoints",
            lambda _, names: (doors[int(names[0][-1])], [doors[host] for host in DIALS[names[0]]]),
        )
        self.meeting = Meeting(self.mission, GuestBook(list(DIALS), "digest"))
        stack.callback(self.meeting.close)
        self.uplinks = {name: Uplink(self.mission, [name]) for name in DIALS}
        stack.callback(lambda: [uplink.close() for uplink in self.uplinks.values()])
        self._numbers = count()
        self._meeting = ""

    def report(self, name: str, **said: object) -> bytes:
        report = HostReport(
            joined=name,
            peers=(PeerThere(name=name),),
            version="1",
            mission="digest",
            unix_s=0.0,
            meeting=self._meeting,
            number=next(self._numbers),
        )
        return msgspec.json.encode(msgspec.structs.replace(report, **said))

    def ask(self, name: str, report: bytes) -> HostWord | None:
        answer = self.uplinks[name].ask(meeting_key(self.mission.team), report, 5.0)
        return None if answer is None else msgspec.json.decode(answer, type=HostWord)

    def settle(self) -> str:
        """Let all report until all are answered. Return over whom robot3 is."""
        for _ in range(600):
            routes = {name: uplink.find_route() for name, uplink in self.uplinks.items()}
            words = [self.ask(name, self.report(name)) for name in self.uplinks]
            if all(word is not None and word.meeting == self._meeting for word in words):
                (relay,) = routes.pop("robot3")
                assert not any(routes.values()), "the others ask directly"
                return relay
            self._meeting = next((word.meeting for word in words if word is not None), self._meeting)
            time.sleep(0.05)
        raise AssertionError("some host has no route")


@pytest.fixture
def diamond(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[Diamond]:
    with ExitStack() as stack:
        yield Diamond(stack, tmp_path, monkeypatch)


def test_a_host_joins_over_another_and_goes_on_over_a_third(diamond: Diamond) -> None:
    relay = diamond.settle()
    assert diamond.meeting.book.there("robot3") is not None
    diamond.uplinks.pop(relay).close()
    assert {relay, diamond.settle()} == {"robot1", "robot2"}


def test_a_host_in_between_cannot_speak_for_either_end(diamond: Diamond, monkeypatch: pytest.MonkeyPatch) -> None:
    name = diamond.settle()
    relay = diamond.uplinks[name]
    book = diamond.meeting.book
    carry = relay._carry
    carried = []

    def changed(words, old: bytes, new: bytes):
        assert old in words.content
        return msgspec.structs.replace(words, content=words.content.replace(old, new))

    def alter_question(errand: Errand) -> list:
        question = changed(errand.question, b'"runs":false', b'"runs":true')
        return carry(msgspec.structs.replace(errand, question=question))

    def provoke_refusal(errand: Errand) -> list:
        return carry(msgspec.structs.replace(errand, question=msgspec.structs.replace(errand.question, seal=None)))

    def alter_answer(errand: Errand) -> list:
        carried.append(errand)
        return [changed(answer, b'"over":false', b'"over":true') for answer in carry(errand)]

    for alter in (alter_question, provoke_refusal, alter_answer):
        with monkeypatch.context() as patch:
            patch.setattr(relay, "_carry", alter)
            assert diamond.ask("robot3", diamond.report("robot3")) is None
    assert not book.there("robot3").runs
    assert "may not publish as robot3" in diamond.ask(name, diamond.report("robot3")).refused

    last = book.guest("robot3", since_start_s())
    assert carry(carried[0]) == [], "a report counts once"
    assert diamond.ask("robot3", diamond.report("robot3", meeting="of an earlier run")) is not None
    assert book.guest("robot3", last.heard_s) is last


def test_hosts_whose_clocks_are_years_behind_their_keys_reach_the_run(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    later = SimpleNamespace(time_ns=lambda: time.time_ns() + 3 * 365 * 86400 * 10**9)
    monkeypatch.setattr("protocol.credentials.key_folder.time", later)
    with ExitStack() as stack:
        assert Diamond(stack, tmp_path, monkeypatch).settle() in ("robot1", "robot2")
