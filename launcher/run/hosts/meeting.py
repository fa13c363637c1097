"""The server in ``sightline run`` that other hosts join. It receives their reports, and tells them what to do."""

from __future__ import annotations

import secrets
import threading
import time
from collections.abc import Callable, Sequence
from pathlib import Path
from typing import Final

import msgspec
from msgspec import structs

from agents.mission import Mission
from agents.peer.mission_clock import since_start_s
from agents.peer.team_identity import identity_of
from launcher.run.hosts.guest_book import GuestBook
from launcher.run.hosts.host_messages import LEASE_MS, HostReport, HostWord, meeting_key, offer_key
from launcher.run.hosts.parcels import parcel_key, take_into
from launcher.run.hosts.places import hosts_of
from protocol.buses.questions import QuestionBus
from protocol.credentials.holders import LAUNCHER, Speaker

LOOK_S: Final = 0.1
"""Polling period while the main launcher waits for other hosts."""


class Meeting:
    """Answers the launchers of other hosts until :meth:`close`. Hold :attr:`lock` while you use ``book``.

    Args:
        mission: the mission, with endpoints.
        book: the state of the joining launchers.

    Raises:
        BusUnavailable: the port is taken, or the address is not this machine's.
    """

    def __init__(self, mission: Mission, book: GuestBook) -> None:
        self.book = book
        self.lock = threading.Lock()
        self._mission = mission
        self._name = secrets.token_hex(8)
        self._numbers: dict[str, int] = {}
        """Launcher that has joined → the number of its last report."""
        self._told: dict[str, HostWord] = {}
        """Launcher that has joined → the last reply that it was sent, without the times."""
        self._ends = threading.Event()
        self._bus = QuestionBus(mission.meeting, [], identity_of(mission, LAUNCHER, time.time), LEASE_MS)
        self._bus.answer(meeting_key(mission.team), self._answer, waits=True)
        self._bus.answer(offer_key(mission.team, LAUNCHER), lambda *_: msgspec.json.encode(()))

    def take_parcels(self, run: Path) -> None:
        """Accept the other hosts' recordings, and store them in the folder of the run."""

        def take(said: bytes, speaker: Speaker) -> bytes | None:
            peers = self._represented(speaker)
            with self.lock:
                self.book.note_piece(peers, since_start_s())
            return take_into(run, peers)(said)

        self._bus.answer(parcel_key(self._mission.team, self._name), take)

    def wait_until(self, done: Callable[[], bool], within_s: float) -> bool:
        """Wait until ``done`` returns True, and return whether that happened in time. ``done`` runs under the lock."""
        until_s = time.monotonic() + within_s
        while time.monotonic() < until_s:
            with self.lock:
                if done():
                    return True
            time.sleep(LOOK_S)
        return False

    def close(self) -> None:
        """Stop answering."""
        self._ends.set()
        self._bus.close()

    def _represented(self, speaker: Speaker) -> Sequence[str]:
        """Return the peers for which a sender may report: the peers on its host. Without credentials, all peers."""
        if not self._mission.keys:
            return self.book.peers
        if speaker.doubt:
            return ()
        return next((names for names in hosts_of(self._mission).values() if speaker.name in names), ())

    def _answer(self, asked: bytes, speaker: Speaker) -> bytes | None:
        heard_s = since_start_s()
        try:
            report = msgspec.json.decode(asked, type=HostReport)
        except msgspec.DecodeError as problem:
            word = HostWord(
                heard_s=heard_s, said_s=heard_s, refused=f"install the same version on all hosts ({problem})"
            )
            return msgspec.json.encode(word)

        doubt = speaker.doubt
        represented = self._represented(speaker)
        if doubt:
            doubt += "; run `sightline prepare` again, and copy the new folder to that host"
        elif unauthorised := [
            peer.name for peer in report.peers if peer.name in self.book.peers and peer.name not in represented
        ]:
            doubt = f"{speaker.name} signed the message, but may not publish as {unauthorised[0]}"

        if not doubt and report.meeting != self._name:  # the sender's first report, or a report for another run
            return msgspec.json.encode(HostWord(heard_s=heard_s, said_s=since_start_s(), meeting=self._name))
        with self.lock:
            if not doubt:
                if report.number <= self._numbers.get(report.joined, -1):
                    return None
                self._numbers[report.joined] = report.number
            word = self.book.answer(report, heard_s, time.time(), doubt)

        if not doubt:
            word = self._await_news(report, word, heard_s + report.waits_s)
        return msgspec.json.encode(structs.replace(word, heard_s=heard_s, said_s=since_start_s(), meeting=self._name))

    def _await_news(self, report: HostReport, word: HostWord, until_s: float) -> HostWord:
        """Return the reply to a report as soon as it differs from the last reply, or the time is over."""
        while _content(word) == self._told.get(report.joined) and since_start_s() < until_s:
            if self._ends.wait(LOOK_S):
                break
            with self.lock:
                if self._numbers[report.joined] != report.number:
                    return word  # a later report counts now
                word = self.book.answer(report, since_start_s(), time.time())
        self._told[report.joined] = _content(word)
        return word


def _content(word: HostWord) -> HostWord:
    """Return a reply without the fields that a running host does not act on."""
    return structs.replace(word, heard_s=0.0, said_s=0.0, missing=())
