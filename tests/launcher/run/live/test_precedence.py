"""The base station goes first on a crowded host."""

import asyncio
import os
import subprocess
import sys
from pathlib import Path

from launcher.run.live import precedence
from launcher.run.live.precedence import NICENESS, give_way, is_crowded

WITH_A_THREAD = "import sys, threading; one = threading.Thread(target=sys.stdin.read); one.start(); print(flush=True)"


def niceness_of_session(pid):
    """None where the kernel groups no sessions: the file is then missing, or empty."""
    file = Path(f"/proc/{pid}/autogroup")
    words = file.read_text().split() if file.exists() else []
    return words[-1] if words else None


def test_the_demo_crowds_two_cores_and_a_small_team_does_not(monkeypatch):
    monkeypatch.setattr(os, "sched_getaffinity", lambda _: {0, 1})
    assert (is_crowded(8), is_crowded(5)) == (True, False)
    monkeypatch.setattr(os, "sched_getaffinity", lambda _: {0, 1, 2, 3})
    assert not is_crowded(8)


def test_every_thread_of_a_peer_gives_way_and_so_does_its_session():
    pipes = {"stdin": subprocess.PIPE, "stdout": subprocess.PIPE}
    with subprocess.Popen([sys.executable, "-c", WITH_A_THREAD], start_new_session=True, **pipes) as peer:
        peer.stdout.readline()
        asyncio.run(give_way(peer.pid))
        threads = [int(one.name) for one in Path(f"/proc/{peer.pid}/task").iterdir()]
        lower = min(os.getpriority(os.PRIO_PROCESS, 0) + NICENESS, 19)
        assert [os.getpriority(os.PRIO_PROCESS, one) for one in threads] == [lower, lower]
        assert niceness_of_session(peer.pid) in (str(NICENESS), None)


def test_a_process_that_has_not_left_its_launcher_is_left_alone(monkeypatch):
    monkeypatch.setattr(precedence, "ATTEMPTS", 1)
    before = os.getpriority(os.PRIO_PROCESS, 0), niceness_of_session("self")
    with subprocess.Popen(["cat"], stdin=subprocess.PIPE) as peer:
        asyncio.run(give_way(peer.pid))
        assert (os.getpriority(os.PRIO_PROCESS, peer.pid), niceness_of_session(peer.pid)) == before
