"""The main loop of a live peer: it waits for the next message or wake-up, and does the urgent work first.

Votes, leases and commands to the body never wait for the recording: records are written when nothing is due.
Planning pauses while the loop works. The estimate takes only a few ranges at once
(:mod:`agents.belief.locating.range_batches`).
"""

from __future__ import annotations

import sys
from collections import deque
from collections.abc import Callable
from contextlib import suppress
from typing import TYPE_CHECKING, Final

from agents.core.records import AnyRecord, LogLine, Mishap
from agents.core.role import Called, JobDone, Written
from agents.peer.lateness import LatenessGauge
from agents.peer.load import LoadGauge
from agents.peer.right_of_way import RightOfWay
from protocol.relaying.relaying_bus import RelayingBus

if TYPE_CHECKING:
    from agents.peer.live_relay import LiveRelay
    from agents.peer.shell import PeerShell
    from agents.reporting.recording.recorder import Recorder
    from protocol.buses.bus import BusEvent
    from protocol.buses.inbox import Inbox

RECORDS_WAIT_S: Final = 0.5
"""Longest time for which records wait to be written. It applies on a host that is never idle."""


class LaterRecords:
    """Keeps a peer's records until the peer has time to write them. Log lines go to the peer's log file at once.

    Args:
        recorder: writes the records.
        name: the peer's name.
    """

    def __init__(self, recorder: Recorder, name: str) -> None:
        self._recorder = recorder
        self._name = name
        self._waiting: deque[tuple[float, AnyRecord]] = deque()

    def record(self, time_s: float, what: AnyRecord) -> None:
        """Keep a record of this mission time. Any thread may call this."""
        self._waiting.append((time_s, what))
        if isinstance(what, LogLine | Mishap):
            level = what.level if isinstance(what, LogLine) else "warning"
            with suppress(OSError):  # the disk may be full
                print(f"{time_s:8.3f} {level}: {what.text}", file=sys.stderr, flush=True)

    def are_overdue(self, now_s: float) -> bool:
        """Whether a record has waited for too long."""
        return bool(self._waiting) and now_s > self._waiting[0][0] + RECORDS_WAIT_S

    def write(self) -> None:
        """Write all waiting records."""
        for _ in range(len(self._waiting)):
            time_s, what = self._waiting.popleft()
            self._recorder.record(time_s, self._name, what)


class PeerLoop:
    """Feeds the shell of one peer, all from one thread.

    Args:
        shell: the peer's shell, which has been started.
        relaying: forwards messages; None if the radio reaches everybody. A live relay fills the inbox itself. Any other
            relay takes the bus's events from the inbox.
        inbox: gets the events of the bus and of other threads.
        records: the shell's records.
        now: returns the mission time, seconds.
        wake: wakes the shell.
        factor: seconds of mission time in a second.
        wait_s: turns a span of mission time into the real seconds to wait for it; None: divide by ``factor``.
        right_of_way: pauses the peer's computations while the loop works.
        load: measures for how long the loop sleeps and works.
    """

    def __init__(
        self,
        shell: PeerShell,
        relaying: RelayingBus | LiveRelay | None,
        inbox: Inbox[JobDone | Written | Called],
        records: LaterRecords,
        now: Callable[[], float],
        wake: Callable[[], None],
        factor: float = 1.0,
        wait_s: Callable[[float], float] | None = None,
        *,
        right_of_way: RightOfWay | None = None,
        load: LoadGauge | None = None,
    ) -> None:
        self._right_of_way = right_of_way or RightOfWay()
        self._load = load or LoadGauge()
        self._wait_s = wait_s or (lambda span_s: span_s / factor)
        self._shell = shell
        self._relaying = relaying
        self._inbox = inbox
        self._records = records
        self._now = now
        self._wake = wake
        self._gauge = LatenessGauge(records.record)
        self._put_off_s: float | None = None
        """The due time of a wake-up that the last turn has postponed in order to write records."""

    def turn(self, poll: Callable[[], None], longest_s: float, ends: Callable[[], bool]) -> None:
        """Run one turn: sleep until work is due or for ``longest_s``, call ``poll``, and do the work that is due."""
        begun_s = self._now()
        events = self._inbox.wait(min(self._wait_s(self._due_s() - begun_s), longest_s))
        with self._right_of_way:
            woke_s = self._now()
            poll()
            self._work(events + self._inbox.wait(0.0), ends)
            self._load.note(woke_s - begun_s, self._now() - woke_s)

    def _work(self, events: list[BusEvent | JobDone | Written | Called], ends: Callable[[], bool]) -> None:
        shell = self._shell
        relaying = self._relaying
        now = self._now
        asked_s = shell.wake_at_s  # read first, because each message moves a past wake-up time to the present
        put_off_s = self._put_off_s
        self._put_off_s = None

        for event in events:
            if ends():
                return
            if isinstance(event, JobDone):
                shell.finish(event)
            elif isinstance(event, Written):
                shell.written(event)
            elif isinstance(event, Called):
                shell.called(event.person)
            else:
                (relaying if isinstance(relaying, RelayingBus) else shell).take(event)
        self._relay()  # relay before the role computes, because other peers are waiting for answers

        if put_off_s is not None:
            asked_s = put_off_s
        elif self._records.are_overdue(now()):
            self._put_off_s = asked_s
            self._records.write()
            return  # return to the inbox now, so that a vote never waits for both the records and a wake-up

        if (woke_s := now()) >= shell.wake_at_s:
            self._gauge.woke(min(asked_s, shell.wake_at_s), woke_s)
            self._wake()
            self._relay()
        if now() < self._due_s():
            self._records.write()

    def _due_s(self) -> float:
        return self._shell.wake_at_s if self._relaying is None else min(self._shell.wake_at_s, self._relaying.next_s)

    def _relay(self) -> None:
        if self._relaying is not None and self._now() >= self._relaying.next_s:
            self._relaying.wake()
