"""Keeps one process per peer: starts it, restarts it after a crash, stops it in time, and leaves none behind.

Each peer has a session of its own. So Ctrl-C reaches only the launcher, which gives the team an orderly stop. When the
launcher dies, the kernel kills its peers (``PR_SET_PDEATHSIG``), including paused peers.

A peer that is killed or paused on purpose (:mod:`launcher.run.live.chaos`) has not crashed, and is not given up. Any
peer without a process can be started again (:mod:`launcher.run.live.replacement`).
"""

from __future__ import annotations

import asyncio
import contextlib
import os
import random
import signal
import sys
from collections.abc import Callable, Coroutine, Mapping
from dataclasses import dataclass, field
from pathlib import Path
from time import monotonic
from typing import TYPE_CHECKING, Protocol

from agents.core.call_status import describe_end
from agents.mission import Mission
from agents.peer.runtime import WOULD_JOIN_WRONGLY
from agents.peer.voter_file import VoterFile
from launcher.describe.scenario_file.run_folder import RECORDINGS
from launcher.run.live.call_guard import CallGuard
from launcher.run.live.fork_server import ForkServer, ServerGone
from launcher.run.live.precedence import give_way, is_crowded
from launcher.run.live.processes import fork_peer, spawn, wait_for_end
from launcher.run.live.watched_process import LOOK_S
from protocol.messages import Point

if TYPE_CHECKING:
    from agents.peer.composition import Casting

RESTARTS = 3
"""Greatest number of restarts within :data:`STEADY_S`. A peer that crashes more often is given up."""

STEADY_S = 60.0
"""Length of the period in which crashes are counted."""

BACKOFF_S = 0.2
"""Pause before the first restart. It doubles with each crash, and is lengthened at random by up to 100 %."""

TERMINATE_S = 2.0
"""Time after the request to stop at which the remaining processes are killed."""


@dataclass
class Peer:
    """The process of a peer, as the supervisor knows it."""

    name: str
    incarnation: int = 0
    pid: int | None = None
    """Process id; None while there is no process."""
    crashes: list[float] = field(default_factory=list)
    """Times of the peer's crashes, in monotonic seconds."""
    given_up: bool = False
    killed: Killed | None = None
    """The deliberate kill that ended the last process; None once the next process runs."""
    place: Point | None = None
    """Position of the next process's body; None if that process takes over the previous body."""
    due: asyncio.Event = field(default_factory=asyncio.Event)
    """Event that ends the wait for the next process. It is also set when the team stops."""

    @property
    def gone(self) -> bool:
        """Whether the peer will not come back by itself."""
        return self.given_up or (self.killed is not None and self.killed.back_after_s is None)


@dataclass(frozen=True)
class Killed:
    """A deliberate kill of a peer's process."""

    back_after_s: float | None
    """Pause until the next process starts; None: the peer is not restarted."""
    lose_disk: bool
    """Whether the voter's file is deleted."""


class PeerProcesses(Protocol):
    """Controls the processes of peers on any host, for faults and replacements. See :class:`Supervisor`."""

    def kill(self, name: str, back_after_s: float | None, *, lose_disk: bool = False) -> bool:
        """Kill a peer's process. Return False if it has none."""

    def pause(self, name: str, for_s: float) -> bool:
        """Pause a peer's process. Return False if it has none, or is paused."""

    def start(self, name: str, place: Point | None = None) -> bool:
        """Start a process for a peer that has none. Return False if it has one."""

    def has_process(self, name: str) -> bool:
        """Whether a peer has a process that nobody has killed."""

    def gone(self, name: str) -> str:
        """Return the reason why a peer will not restart by itself; empty if it will, or if it is running."""


class Supervisor:
    """The processes of a mission on this machine.

    Use it from the main thread: the kernel ties peers to the thread that started them.

    Args:
        mission: the mission, with endpoints.
        folder: the folder of the run, which holds ``mission.json``.
        casting: the factory of peers, for forks; None on a router's host.
        announce: receives other messages about peers.
        crashed: receives the name of a peer that crashed, and a sentence on what follows.
        find: returns the position of a peer's body. A restarted process takes over that body.
        revived: receives the name of a peer that runs again after it was killed on purpose or given up.
        first: peers to start → their first incarnations; None: all peers of the mission.
        forks: forks peers if this process has threads already.
        run: the name of the run for `sightline fault`; None: the folder's path.
        sleep: waits for a span of mission time. Pauses and the delays of restarts are given in mission time.
        blame: receives a peer, a user's policy or estimator, and what that code has done to the peer.
    """

    def __init__(
        self,
        mission: Mission,
        folder: Path,
        casting: Casting | None,
        announce: Callable[[str], None],
        crashed: Callable[[str, str], None],
        find: Callable[[str], Point | None],
        revived: Callable[[str], None],
        first: Mapping[str, int] | None = None,
        forks: ForkServer | None = None,
        run: str | None = None,
        sleep: Callable[[float], Coroutine[None, None, None]] = asyncio.sleep,
        blame: Callable[[str, str, str], None] = lambda *_: None,
    ) -> None:
        if first is None:
            first = dict.fromkeys((entry.name for entry in mission.processes), 0)
        self.peers = {name: Peer(name, incarnation) for name, incarnation in first.items()}
        base = mission.base_station.name
        self._giving_way = self.peers.keys() - {base} if base in self.peers and is_crowded(len(self.peers)) else set()

        self._folder = folder
        self._run = run or folder
        self._casting = casting
        self._announce = announce
        self._crashed = crashed
        self._find = find
        self._revived = revived
        self._sleep = sleep

        self._stopping = asyncio.Event()
        self._watchers: list[asyncio.Task[None]] = []
        self._paused: dict[str, asyncio.Task[None]] = {}
        self._guard = CallGuard(folder, self.peers, blame)
        self._guarding: asyncio.Task[None] | None = None
        self._forks = forks
        """The fork server, for as long as it works."""
        self._may_fork = forks is None
        """Whether this process has no event loop, bus or thread yet."""

    def launch(self) -> None:
        """Start all processes. Without a fork server, call this before there is an event loop, a bus or a thread."""
        (self._folder / "logs").mkdir(exist_ok=True)
        (self._folder / RECORDINGS).mkdir(exist_ok=True)
        for peer in self.peers.values():
            peer.pid = self.start_process(peer)
        if self._may_fork:
            self._forks = ForkServer(self._casting)
            self._may_fork = False

    def watch(self) -> None:
        """Restart processes that crash, from now on. Needs the event loop in which :meth:`stop` will run."""
        self._watchers = [asyncio.create_task(self._watch(peer)) for peer in self.peers.values()]
        self._guarding = asyncio.create_task(self._guard_calls())

    def kill(self, name: str, back_after_s: float | None, *, lose_disk: bool = False) -> bool:
        """Kill a peer's process. Return False if it has none.

        Args:
            name: the peer's name.
            back_after_s: pause until the next process starts; None: the peer is not restarted.
            lose_disk: whether the promises that the peer has made as a voter are deleted.
        """
        peer = self.peers[name]
        if peer.pid is None:
            return False
        peer.killed = Killed(back_after_s, lose_disk)
        os.kill(peer.pid, signal.SIGKILL)
        return True

    def start(self, name: str, place: Point | None = None) -> bool:
        """Start a process for a peer that has none. Return False if it has one.

        Args:
            name: the peer's name.
            place: the position of the new process's body; None: where the last process has left the body.
        """
        peer = self.peers[name]
        if peer.pid is not None:
            return False
        peer.place = place
        peer.crashes.clear()
        peer.due.set()
        return True

    def pause(self, name: str, for_s: float) -> bool:
        """Pause a peer's process. Return False if it has none, or is paused. Needs the event loop."""
        pid = self.peers[name].pid
        if pid is None or name in self._paused:
            return False
        os.kill(pid, signal.SIGSTOP)
        self._paused[name] = asyncio.create_task(self._after(for_s, lambda: self.resume(name)))
        return True

    def has_process(self, name: str) -> bool:
        """Whether a peer has a process that nobody has killed."""
        return self.peers[name].pid is not None and self.peers[name].killed is None

    def resume(self, name: str) -> None:
        """Resume a peer's process if it is paused."""
        timer = self._paused.pop(name, None)
        pid = self.peers[name].pid
        if timer is not None and pid is not None:
            timer.cancel()
            os.kill(pid, signal.SIGCONT)

    def gone(self, name: str) -> str:
        """Return the reason why a peer will not restart by itself; empty if it will, or if it is running."""
        peer = self.peers[name]
        return "" if not peer.gone else "crashed too often" if peer.given_up else "was killed and not restarted"

    async def stop(self) -> None:
        """Ask all processes to end, kill those that still run after :data:`TERMINATE_S`, and wait for them."""
        self._stopping.set()
        if self._guarding is not None:
            self._guarding.cancel()
            self._guard.conclude()

        for peer in self.peers.values():
            peer.due.set()
        for name in tuple(self._paused):
            self.resume(name)

        self._signal(signal.SIGTERM)
        _, late = await asyncio.wait(self._watchers, timeout=TERMINATE_S)
        if late:
            names = ", ".join(peer.name for peer in self.peers.values() if peer.pid is not None)
            self._announce(f"killed, because they did not end within {TERMINATE_S:g} s: {names}")
            self._signal(signal.SIGKILL)
            await asyncio.wait(late)
        if self._forks is not None:
            self._forks.close()

    def start_process(self, peer: Peer) -> int:
        """Start the process of a peer's present incarnation, and return its id."""
        position = (peer.place or self._find(peer.name)) if peer.incarnation else None
        arguments = [
            *(str(self._folder / "mission.json"), peer.name),
            *("--incarnation", str(peer.incarnation), "--launcher", str(os.getpid())),
            *([] if position is None else [f"--position={position[0]},{position[1]}"]),
        ]
        if self._may_fork and peer.incarnation == 0:
            return fork_peer(arguments, self.log(peer), self._casting)
        if self._forks is not None:
            try:
                return self._forks.fork_peer(arguments, self.log(peer))
            except ServerGone:
                self._forks = None
                self._announce("the process that forks peers has ended: restarting a peer will take seconds longer")
        # -P keeps modules in the current folder from hiding ours
        return spawn([sys.executable, "-P", "-m", "agents.peer.runtime", *arguments], self.log(peer))

    def log(self, peer: Peer) -> Path:
        """Return the file with the output of all processes of a peer."""
        return self._folder / "logs" / f"{peer.name}.log"

    def _remedy(self, peer: Peer) -> str:
        return f"`sightline fault {self._run} start {peer.name}`"

    def _signal(self, number: signal.Signals) -> None:
        for peer in self.peers.values():
            if peer.pid is not None:  # the process is not reaped yet, so its id is still valid
                with contextlib.suppress(ProcessLookupError):
                    os.kill(peer.pid, number)

    async def _after(self, span_s: float, act: Callable[[], None]) -> None:
        await self._sleep(span_s)
        act()

    async def _guard_calls(self) -> None:
        while True:
            await asyncio.sleep(LOOK_S)
            for peer in self.peers.values():
                if peer.pid is not None and peer.name not in self._paused:
                    self._guard.look(peer.name, peer.pid, LOOK_S)

    async def _watch(self, peer: Peer) -> None:
        """Restart a peer each time it ends, until the team stops."""
        while peer.pid is not None:
            giving_way = asyncio.create_task(give_way(peer.pid)) if peer.name in self._giving_way else None
            status = await wait_for_end(peer.pid)
            if giving_way is not None:
                giving_way.cancel()  # the id may now go to another process
            peer.pid = None
            if self._stopping.is_set():
                return

            self._guard.note_end(peer.name, status if peer.killed is None else None)
            peer.due.clear()
            if (timer := self._paused.pop(peer.name, None)) is not None:
                timer.cancel()
            if peer.killed is not None and peer.killed.lose_disk:
                VoterFile(self._folder, peer.name).path.unlink(missing_ok=True)

            pause_s = self._judge_crash(peer, status) if peer.killed is None else peer.killed.back_after_s
            timer = None if pause_s is None else asyncio.create_task(self._after(pause_s, peer.due.set))
            await peer.due.wait()
            if timer is not None:
                timer.cancel()
            if self._stopping.is_set():
                return

            revived = peer.killed is not None or peer.given_up
            peer.incarnation += 1
            peer.killed = None
            peer.given_up = False
            peer.pid = self.start_process(peer)
            peer.place = None
            if revived:
                self._revived(peer.name)

    def _judge_crash(self, peer: Peer, status: int) -> float | None:
        """Report a crash. Return the pause before the restart; None if only :meth:`start` restarts the peer."""
        peer.crashes = [when for when in peer.crashes if monotonic() - when < STEADY_S] + [monotonic()]
        how = describe_end(status)
        if status == WOULD_JOIN_WRONGLY:
            peer.given_up = True
            said = self.log(peer).read_text(encoding="utf-8", errors="replace").rstrip().rpartition("\n")[2]
            self._crashed(peer.name, f"{said}; given up, until {self._remedy(peer)}")
            return None
        if len(peer.crashes) > RESTARTS:
            peer.given_up = True
            self._crashed(
                peer.name,
                f"{peer.name} {how}, the {len(peer.crashes)}th time within {STEADY_S:g} s: given up, until "
                f"{self._remedy(peer)}; see {self.log(peer)}",
            )
            return None
        self._crashed(peer.name, f"{peer.name} {how}; restarting it ({len(peer.crashes)} of {RESTARTS})")
        # Random pauses keep peers that crashed together from restarting together.
        return BACKOFF_S * 2.0 ** (len(peer.crashes) - 1) * (1.0 + random.random())
