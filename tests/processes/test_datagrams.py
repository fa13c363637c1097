"""Datagrams over zenoh's UDP: no link stays deaf after a first meeting under loss, a fade, a restart or a stop."""

from __future__ import annotations

import math
import select
import socket
import threading
import time
from contextlib import ExitStack, closing, suppress
from random import Random
from types import SimpleNamespace

import pytest

from launcher.run.hosts.places import address_of
from protocol.buses import datagrams, send_queue
from protocol.buses.datagrams import Datagrams
from protocol.buses.zenoh_settings import BusUnavailable, dial_for_datagrams, free_endpoints
from tests.campaigns import listeners
from tests.processes.keyed_team import wait_for

pytestmark = pytest.mark.processes


class LossyDoor:
    """Passes datagrams between whoever sends to one port and another port, or loses them without a word."""

    def __init__(self, door, behind, loss, seed=0):
        self.loss = loss
        self._behind = address_of(behind)
        self._chance = Random(seed)
        self._ends = False
        self._door = socket.socket(type=socket.SOCK_DGRAM)
        self._callers = {}
        self.entered = [b""]
        self._door.bind(address_of(door))
        self._thread = threading.Thread(target=self._pass_on, daemon=True)
        self._thread.start()

    def close(self):
        self._ends = True
        self._thread.join()
        for one in (self._door, *self._callers.values()):
            one.close()

    def _pass_on(self):
        while not self._ends:
            for one in select.select([self._door, *self._callers.values()], [], [], 0.05)[0]:
                with suppress(OSError):
                    datagram, origin = one.recvfrom(2000)
                    if self._chance.random() < self.loss:
                        continue
                    if one is not self._door:
                        self._door.sendto(datagram, next(key for key, own in self._callers.items() if own is one))
                        continue
                    self.entered.append(datagram)
                    if origin not in self._callers:
                        self._callers[origin] = socket.socket(type=socket.SOCK_DGRAM)
                    self._callers[origin].sendto(datagram, self._behind)


class Pair:
    def __init__(self, stack, loss, seed=0):
        ours, door, self._theirs = free_endpoints(3)
        self.heard = []
        self.hearer = None
        self._number = 0
        self.door = stack.enter_context(closing(LossyDoor(door, self._theirs, loss, seed)))
        self.speaker = stack.enter_context(closing(Datagrams("team", "base", {"base": ours, "agent": door}, id)))
        self.restart()
        stack.callback(lambda: self.hearer.close())

    def restart(self):
        if self.hearer is not None:
            self.hearer.close()
        self.hearer = Datagrams("team", "agent", {"agent": self._theirs}, self.heard.append)

    def tries_until_heard(self):
        """Call as a relay does whose neighbour is heard, and does not answer."""
        self._number += 1
        word = b"word %d" % self._number
        for tries in range(1, 2000):
            self.speaker.send("agent", word)
            time.sleep(0.02)
            if word in self.heard:
                return tries
            self.speaker.look([("agent", True)])
        raise AssertionError("the link has stayed deaf")


@pytest.mark.parametrize("seed", [0, *(pytest.param(seed, marks=pytest.mark.long) for seed in range(1, 5))])
def test_a_first_meeting_and_restarts_out_of_range_under_loss_leave_no_link_deaf(seed):
    with ExitStack() as stack:
        pair = Pair(stack, 0.2, seed)
        pair.tries_until_heard()
        for _ in range(2):
            pair.door.loss = 1.0
            pair.restart()
            pair.door.loss = 0.2
            pair.tries_until_heard()
        assert {b"word 1", b"word 2", b"word 3"} <= set(pair.heard)


@pytest.mark.long
def test_a_fade_needs_no_new_session():
    with ExitStack() as stack:
        pair = Pair(stack, 0.0)
        pair.tries_until_heard()
        pair.door.loss = 1.0
        sessions = len(pair.door._callers)
        for _ in range(15):  # longer than the lease of the other sessions
            pair.speaker.send("agent", b"lost")
            time.sleep(0.1)
        pair.door.loss = 0.0
        pair.speaker.look = lambda _: None
        pair.tries_until_heard()
        assert len(pair.door._callers) == sessions


@pytest.mark.long
def test_a_peer_receives_throughout_redials():
    assert listeners.redial(100).stops == 0  # it fails by itself if nothing arrives after the last redial


def test_a_session_ends_with_the_one_datagram_that_zenoh_would_send_first():
    ours, door, theirs = free_endpoints(3)
    with closing(LossyDoor(door, theirs, 0.0)) as between, closing(Datagrams("team", "agent", {"agent": theirs}, id)):
        dial_for_datagrams(door, 10_000).close()
        wait_for(lambda: len(between.entered[-1]) == 2, "zenoh's own end of a session")
        close = between.entered[-1]
        with closing(Datagrams("team", "base", {"base": ours, "agent": door}, id)) as speaker:
            wait_for(lambda: speaker.send("agent", b"last") or between.entered[-1].endswith(b"last"), "a session")
        wait_for(lambda: between.entered[-1] == close, "the end of the session")
        time.sleep(0.05)
    assert between.entered[-2].endswith(b"last")


def test_a_session_is_not_closed_while_a_datagram_is_sent_on_it(monkeypatch):
    calls = []
    dialled = []
    drains = threading.Event()

    def dial(*_):
        def put(_key, datagram, **_):
            calls.append(datagram)
            drains.wait()
            calls.append("sent")

        dialled.append(True)
        return SimpleNamespace(put=put, close=lambda: calls.append("closed"))

    monkeypatch.setattr(datagrams, "dial_for_datagrams", dial)
    monkeypatch.setattr(datagrams, "is_exposed", lambda _: True)
    with closing(Datagrams("team", "base", {"base": free_endpoints(1)[0], "agent": "a:1"}, id)) as base:
        base.send("agent", b"first")
        wait_for(lambda: calls, "a session")
        wait_for(lambda: base.look([("agent", True)]) or len(dialled) == 2, "a second session")
        time.sleep(0.05)
        drains.set()
        wait_for(lambda: len(calls) == 3, "the end of the first session")
        assert calls == [b"first", "sent", "closed"]


@pytest.mark.long
def test_a_listener_that_is_stopped_on_purpose_is_opened_anew_each_time():
    assert min(listeners.stop(2, pause_s=0.0)) > 0.4, "it had stopped"


@pytest.mark.long
def test_a_listener_is_not_taken_for_stopped_while_it_is_idle_or_works_off_equal_datagrams():
    endpoints = dict(zip(("base", "agent"), free_endpoints(2), strict=True))
    heard = []
    stops = []

    def hear(datagram):
        time.sleep(0.02)
        heard.append(datagram)

    with (
        closing(Datagrams("team", "base", endpoints, id)) as speaker,
        closing(Datagrams("team", "agent", endpoints, hear, stopped=lambda: stops.append(True))),
    ):
        wait_for(lambda: speaker.send("agent", b"hello") or heard, "a session")
        time.sleep(0.8)
        for _ in range(50):
            speaker.send("agent", b"equal")
        wait_for(lambda: heard.count(b"equal") == 50, "all datagrams")
    assert not stops


def test_a_port_that_is_taken_is_named():
    (endpoint,) = free_endpoints(1)
    with socket.socket(type=socket.SOCK_DGRAM) as other:
        other.bind(address_of(endpoint))
        with pytest.raises(BusUnavailable, match=r"port of udp/127\.0\.0\.1:\d+ is taken"):
            Datagrams("team", "base", {"base": endpoint}, id)


def test_bursts_are_not_dropped_and_leave_no_session_stuck():
    ours, theirs = free_endpoints(2)
    heard = []
    endpoints = {"base": ours, "agent": theirs}
    with (
        closing(Datagrams("team", "base", endpoints, id)) as speaker,
        closing(Datagrams("team", "agent", endpoints, heard.append)),
    ):
        wait_for(lambda: speaker.send("agent", b"hello") or heard, "a session")
        for burst in range(1, 31):
            for _ in range(40):
                speaker.send("agent", bytes(600))
            wait_for(lambda burst=burst: heard.count(bytes(600)) == 40 * burst, burst)


def test_a_full_socket_holds_up_neither_the_caller_nor_another_peer(monkeypatch):
    drains = threading.Event()
    sent = {"slow": [], "fast": []}

    def dial(endpoint, *_):
        name = endpoint.partition(":")[0]

        def put(_key, datagram, **_):
            sent[name].append(datagram)
            if name == "slow":
                drains.wait()

        return SimpleNamespace(put=put, close=lambda: None)

    monkeypatch.setattr(datagrams, "dial_for_datagrams", dial)
    monkeypatch.setattr(datagrams, "is_exposed", lambda _: True)
    monkeypatch.setattr(send_queue, "OLDEST_S", math.inf)
    flood = [b"%d" % number for number in range(1000)]
    endpoints = {"base": free_endpoints(1)[0], "slow": "slow:1", "fast": "fast:2"}
    with closing(Datagrams("team", "base", endpoints, id)) as base:
        base.send("slow", b"first")
        wait_for(lambda: sent["slow"], "a session")
        for datagram in flood:
            base.send("slow", datagram)
        base.send("fast", b"passes")
        wait_for(lambda: sent["fast"], "the other peer's datagram")
        drains.set()
        wait_for(lambda: sent["slow"] == [b"first", *flood[-send_queue.MOST_WAITING :]], "the newest datagrams")
