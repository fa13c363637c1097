"""Faults of real processes: kills, pauses, cut links, and bodies that are stuck or slow, on a timetable or on request.

A killed process gets SIGKILL, a paused one SIGSTOP. A link is cut in the process that listens
(:mod:`protocol.buses.link_faults`), and a body's pace is set in a file that its process reads
(:mod:`agents.simulated.body_places`). Everything goes into the recording, so that a review can say what a fault led to.
Other kinds of :mod:`launcher.scenario_file.fault_timetable` need virtual time.
"""

from __future__ import annotations

import asyncio
from collections.abc import Callable, Sequence
from typing import TypeAlias

from msgspec import structs

from agents.mission import Mission
from agents.records import Mishap
from agents.simulated.body_places import BodyPlaces
from launcher.live.supervisor import PeerProcesses
from launcher.scenario_file.fault_timetable import (
    LEADER,
    LOOK_S,
    Cut,
    Fault,
    Kill,
    Loss,
    Partition,
    Pause,
    PeerFault,
    Slow,
    Stuck,
    concerns,
    cut_pairs,
    describe,
    pace_of,
)
from launcher.scenario_file.scenario import ScenarioFault
from protocol.buses.link_faults import CUT, LinkTable

LiveFault: TypeAlias = Kill | Pause | Partition | Cut | Loss | Stuck | Slow


def check_live(timetable: Sequence[Fault]) -> tuple[LiveFault, ...]:
    """Return the faults of a checked timetable if live teams know them all.

    Raises:
        ScenarioFault: a fault needs virtual time, or lacks what a live team needs.
    """
    faults: list[LiveFault] = []
    for place, fault in enumerate(timetable):
        if not isinstance(fault, LiveFault):
            raise ScenarioFault(
                f"faults[{place}].kind is '{fault.kind}', which only `sightline simulate` supports; "
                "in a live run use kill, pause, partition, cut, loss, stuck and slow"
            )
        if isinstance(fault, Loss) and fault.burst > 1.0:
            raise ScenarioFault(
                f"faults[{place}].burst is {fault.burst:g}, but only simulations lose messages in bursts; leave it out"
            )
        if isinstance(fault, Kill) and fault.disk == "lost" and fault.for_s is None:
            raise ScenarioFault(f"faults[{place}] loses the disk of a peer that does not come back; add for_s = 5.0")
        faults.append(fault)
    return tuple(faults)


class Chaos:
    """Causes faults in a running team, in the event loop of its supervisor.

    Args:
        mission: the team's.
        processes: of its peers.
        links: the table that its processes read.
        bodies: likewise, with the pace of each body.
        leader: the present leader's name; None while none is known.
        now: mission time, seconds.
        note: records what has been done.
    """

    def __init__(
        self,
        mission: Mission,
        processes: PeerProcesses,
        links: LinkTable,
        bodies: BodyPlaces,
        leader: Callable[[], str | None],
        now: Callable[[], float],
        note: Callable[[Mishap], None],
    ) -> None:
        self._names = [entry.name for entry in mission.roster]
        self._processes = processes
        self._links = links
        self._bodies = bodies
        self._leader = leader
        self._now = now
        self._note = note
        self._broken: list[Partition | Cut | Loss] = []
        """Current link faults, the oldest first."""
        self._hampered: list[Stuck | Slow] = []
        """Present faults of bodies, the oldest first."""
        self._tasks: set[asyncio.Task[None]] = set()

    def play(self, faults: Sequence[LiveFault]) -> None:
        """Cause each fault when it is due, and at once if its time has passed."""
        for fault in faults:
            task = asyncio.create_task(self._play(fault))
            self._tasks.add(task)
            task.add_done_callback(self._tasks.discard)

    def close(self) -> None:
        """Cause no more faults."""
        for task in self._tasks:
            task.cancel()

    def begin(self, fault: LiveFault) -> str:
        """Cause a fault now, whatever its ``at_s``. Return why that is impossible, or nothing.

        The fault names a peer: only :meth:`play` waits for a leader.
        """
        match fault:
            case Kill(who=who, for_s=for_s):
                if not self._processes.kill(who, for_s, lose_disk=fault.disk == "lost"):
                    return f"{who} has no process to kill at the moment"
            case Pause(who=who, for_s=for_s):
                if for_s is None or not self._processes.pause(who, for_s):
                    return f"{who} is not running, or is already paused"
            case Partition() | Cut() | Loss():
                self._broken.append(fault)
                self._write_links()
            case Stuck() | Slow():
                self._hampered.append(fault)
                self._write_pace(fault.who)
        self._tell(fault, describe(fault))
        if not isinstance(fault, Kill) and fault.for_s is not None:
            asyncio.get_running_loop().call_later(fault.for_s, self._end, fault)
        return ""

    def heal(self, name: str | None = None) -> int:
        """End all link faults, or those that affect one peer. Return their number."""
        ended = [fault for fault in self._broken if name is None or name in _touched(fault, self._names)]
        for fault in ended:
            self._end(fault)
        return len(ended)

    def leader(self) -> str | None:
        """The present leader, if one is known."""
        return self._leader()

    async def _play(self, fault: LiveFault) -> None:
        await asyncio.sleep(max(fault.at_s - self._now(), 0.0))
        if isinstance(fault, PeerFault) and fault.who == LEADER:
            while (leader := self._leader()) is None:
                await asyncio.sleep(LOOK_S)
            fault = structs.replace(fault, who=leader)
        if problem := self.begin(fault):
            self._tell(fault, f"nothing done: {problem}")

    def _end(self, fault: LiveFault) -> None:
        """End a fault, unless it has been ended before."""
        if isinstance(fault, Pause):
            self._tell(fault, f"{fault.who} resumes", over=True)
        elif isinstance(fault, Stuck | Slow):
            self._hampered = [other for other in self._hampered if other is not fault]
            self._write_pace(fault.who)
            self._tell(fault, f"over: {describe(fault)}", over=True)
        elif isinstance(fault, Partition | Cut | Loss) and any(fault is broken for broken in self._broken):
            self._broken = [broken for broken in self._broken if broken is not fault]
            self._write_links()
            self._tell(fault, f"over: {describe(fault)}", over=True)

    def _tell(self, fault: Fault, text: str, *, over: bool = False) -> None:
        who = (fault.who,) if isinstance(fault, PeerFault) else tuple(_touched(fault, self._names))
        self._note(Mishap(kind=fault.kind, who=who, over=over, text=text, cut=cut_pairs(fault, self._names)))

    def _write_pace(self, who: str) -> None:
        paces = [pace_of(fault) for fault in self._hampered if fault.who == who]
        self._bodies.set_pace(who, paces[-1] if paces else 1.0)

    def _write_links(self) -> None:
        names = self._names
        percent = [[0] * len(names) for _ in names]
        for fault in sorted(self._broken, key=lambda fault: not isinstance(fault, Loss)):  # a cut outweighs a loss
            lost = round(CUT * fault.share) if isinstance(fault, Loss) else CUT
            for i, speaker in enumerate(names):
                for j, hearer in enumerate(names):
                    if i != j and concerns(fault, speaker, hearer):
                        percent[i][j] = lost
        self._links.lose(percent)


def _touched(fault: Fault, names: Sequence[str]) -> Sequence[str]:
    """The peers whose links a fault names; all if it names none."""
    if isinstance(fault, Partition):
        return fault.group
    meant = {*getattr(fault, "speakers", ()), *getattr(fault, "hearers", ())}
    return [name for name in names if name in meant] or names
