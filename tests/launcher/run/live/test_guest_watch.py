"""An event of another host is one message, however many peers run there."""

from __future__ import annotations

import threading
from types import SimpleNamespace

import pytest
from msgspec import structs

from launcher.run.hosts.guest_book import GuestBook
from launcher.run.hosts.host_messages import GONE_AFTER_S, HostReport, PeerThere
from launcher.run.live.guest_watch import GuestWatch
from tests.agents.conftest import make_mission


def test_a_host_with_two_peers_is_lost_once_and_back_once(monkeypatch: pytest.MonkeyPatch) -> None:
    book = GuestBook(["robot1", "robot2"], "digest")
    said = []
    peers = tuple(PeerThere(name=name, runs=True) for name in book.peers)
    report = HostReport(joined="a", peers=peers, version="1", mission="digest", unix_s=0.0)
    mission = make_mission()
    roster = tuple(structs.replace(entry, endpoint="tcp/127.0.0.2:7000") for entry in mission.roster)
    watch = GuestWatch(
        structs.replace(mission, roster=roster), SimpleNamespace(lock=threading.Lock(), book=book), None, said.append
    )
    monkeypatch.setattr("launcher.run.live.guest_watch.since_start_s", lambda: GONE_AFTER_S + 1.0)
    for heard_s in (0.0, 0.0, GONE_AFTER_S + 1.0):
        book.answer(report, heard_s, 0.0)
        watch.look()
    assert said == [
        "the host of robot1 and robot2 is unreachable; peers there keep running",
        "the host of robot1 and robot2 is back",
    ]
