"""Faults of real processes: kills, pauses, dead radios, cut links, and hampered bodies, on a timetable or on request.

A killed process gets SIGKILL, a paused one SIGSTOP. A link is cut in the receiving process
(:mod:`protocol.buses.link_faults`), and a body's pace is set in a file that its process reads
(:mod:`agents.simulated.bodies.body_places`). Each fault goes into the recording, so that a review can show its effects.
Other kinds of :mod:`launcher.describe.scenario_file.fault_timetable` need virtual time.
"""

from __future__ import annotations

import asyncio
from collections.abc import Callable, Coroutine, Sequence
from typing import TypeAlias

from msgspec import structs

from agents.core.records import Mishap
from agents.mission import Mission
from agents.simulated.bodies.body_places import BodyPlaces
from launcher.describe.scenario_file.fault_timetable import (
    LEADER,
    LOOK_S,
    Cut,
    DeadRadio,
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
    true_role,
)
from launcher.describe.scenario_file.scenario import ScenarioFault
from launcher.run.live.supervisor import PeerProcesses
from launcher.run.live.true_roles import TrueRoles, TrueState
from protocol.buses.link_faults import CUT, LinkTable

LiveFault: TypeAlias = Kill | Pause | DeadRadio | Partition | Cut | Loss | Stuck | Slow


def check_live(timetable: Sequence[Fault]) -> tuple[LiveFault, ...]:
    """Return the faults of a checked timetable, if a live run supports them all.

    Raises:
        ScenarioFault: a fault needs virtual time, or lacks a value that a live team needs.
    """
    faults: list[LiveFault] = []
    for place, fault in enumerate(timetable):
        if not isinstance(fault, LiveFault):
            raise ScenarioFault(
                f"faults[{place}].kind is '{fault.kind}', which only `sightline simulate` supports; "
                "in a live run use kill, pause, radio, partition, cut, loss, stuck and slow"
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
        mission: the team's mission.
        processes: controls the peers' processes.
        links: the table of link faults, which the peers' processes read.
        bodies: the table with the position and the pace of each body, which the peers' processes read.
        leader: returns the present leader's name; None while none is known.
        roles: finds the relay and the escort.
        now: returns the mission time, in seconds.
        note: records each fault.
        sleep: waits for a span of mission time.
    """

    def __init__(
        self,
        mission: Mission,
        processes: PeerProcesses,
        links: LinkTable,
        bodies: BodyPlaces,
        leader: Callable[[], str | None],
        roles: TrueRoles,
        now: Callable[[], float],
        note: Callable[[Mishap], None],
        sleep: Callable[[float], Coroutine[None, None, None]] = asyncio.sleep,
    ) -> None:
        self._names = [entry.name for entry in mission.roster]
        self._peers = [entry.name for entry in mission.processes]
        self._carried = mission.carriers.keys()
        self._nodes = mission.bodies[len(mission.roster) :]

        self._processes = processes
        self._sleep = sleep
        self._links = links
        self._bodies = bodies
        self._leader = leader
        self._roles = roles
        self._now = now
        self._note = note

        self._broken: list[DeadRadio | Partition | Cut | Loss] = []
        """Current link faults, the oldest first."""
        self._hampered: list[Stuck | Slow] = []
        """Present faults of bodies, the oldest first."""
        self._paused: set[str] = set()
        self._tasks: set[asyncio.Task[None]] = set()
        """The tasks that wait to begin or to end a fault."""
        self._postponed: set[asyncio.Task[None]] = set()
        """The tasks of the orders that wait until a robot has a role."""

    def play(self, faults: Sequence[LiveFault]) -> None:
        """Cause each fault when it is due, and at once if its time has passed."""
        for fault in faults:
            task = asyncio.create_task(self._play(fault))
            self._tasks.add(task)
            task.add_done_callback(self._tasks.discard)

    def close(self) -> None:
        """Cause no more faults."""
        for task in self._tasks | self._postponed:
            task.cancel()

    def find(self, who: str, person: str | None = None) -> str | None:
        """The peer that a name or a role stands for now; None if no peer is known to have that role."""
        if not true_role(who, self._peers):
            return self._leader() if who == LEADER else who
        running = [name for name in self._peers if self._processes.has_process(name) and name not in self._paused]
        places = {name: place for name in (*running, *self._nodes) if (place := self._bodies.get(name)) is not None}
        if not places.keys() >= set(running) - self._carried:  # a carried router has no position of its own
            return None  # the result must not depend on the order in which the processes start
        return self._roles.find(who, person, TrueState(self._now(), places, self._broken))

    def postpone(self, who: Sequence[str], person: str | None, strike: Callable[[Sequence[str]], str]) -> None:
        """Call ``strike`` with the peers that some names and roles stand for, as soon as all are found.

        ``strike`` returns the reason why it could do nothing, or an empty string.
        """

        async def wait() -> None:
            if problem := strike(await self._found(who, person)):
                self._note(Mishap(kind="order", who=(), text=f"nothing done: {problem}"))

        task = asyncio.create_task(wait())
        self._postponed.add(task)
        task.add_done_callback(self._postponed.discard)

    def withdraw(self) -> int:
        """Cancel all postponed orders. Return their number."""
        withdrawn = self._postponed
        self._postponed = set()
        return sum(task.cancel() for task in withdrawn)

    def begin(self, fault: LiveFault, role: str = "", *, is_planned: bool = False) -> str:
        """Cause a fault now, whatever its ``at_s``. Return the reason why that is impossible, or an empty string.

        The fault must name a peer and not a role, because only :meth:`play` waits for a role. ``role`` is the role by
        which that peer was found. ``is_planned`` says that the fault is on the timetable.
        """
        match fault:
            case Kill(who=who, for_s=for_s):
                if not self._processes.kill(who, for_s, lose_disk=fault.disk == "lost"):
                    return f"{who} has no process to kill at the moment"
            case Pause(who=who, for_s=for_s):
                if for_s is None or not self._processes.pause(who, for_s):
                    return f"{who} is not running, or is already paused"
                self._paused.add(who)
            case DeadRadio() | Partition() | Cut() | Loss():
                self._broken.append(fault)
                self._write_links()
            case Stuck() | Slow():
                self._hampered.append(fault)
                self._write_pace(fault.who)

        self._tell(fault, describe(fault, role), role=role, is_planned=is_planned)
        if not isinstance(fault, Kill) and fault.for_s is not None:
            ending = asyncio.create_task(self._end_after(fault, fault.for_s))
            self._tasks.add(ending)
            ending.add_done_callback(self._tasks.discard)
        return ""

    def heal(self, name: str | None = None) -> int:
        """End all link faults, or those that affect one peer. Return their number."""
        ended = [fault for fault in self._broken if name is None or name in _touched(fault, self._names)]
        for fault in ended:
            self._end(fault)
        return len(ended)

    async def _found(self, who: Sequence[str], person: str | None) -> list[str]:
        """Wait until each of these names and roles stands for a peer, and return those peers."""
        while len(found := [name for one in who if (name := self.find(one, person))]) < len(who):
            await asyncio.sleep(LOOK_S)
        return found

    async def _play(self, fault: LiveFault) -> None:
        await self._sleep(max(fault.at_s - self._now(), 0.0))
        role = ""
        if isinstance(fault, PeerFault):
            role = true_role(fault.who, self._peers)
            (name,) = await self._found((fault.who,), fault.person)
            fault = structs.replace(fault, who=name)
        if problem := self.begin(fault, role, is_planned=True):
            self._tell(fault, f"nothing done: {problem}")

    async def _end_after(self, fault: LiveFault, for_s: float) -> None:
        await self._sleep(for_s)
        self._end(fault)

    def _end(self, fault: LiveFault) -> None:
        """End a fault, unless it has been ended before."""
        if isinstance(fault, Pause):
            self._paused.discard(fault.who)
            self._tell(fault, f"{fault.who} resumes", over=True)
        elif isinstance(fault, Stuck | Slow):
            self._hampered = [other for other in self._hampered if other is not fault]
            self._write_pace(fault.who)
            self._tell(fault, f"over: {describe(fault)}", over=True)
        elif any(fault is broken for broken in self._broken):
            self._broken = [broken for broken in self._broken if broken is not fault]
            self._write_links()
            self._tell(fault, f"over: {describe(fault)}", over=True)

    def _tell(self, fault: Fault, text: str, *, over: bool = False, role: str = "", is_planned: bool = False) -> None:
        who = tuple(_touched(fault, self._names))
        cut = cut_pairs(fault, self._names)
        lost_share = fault.share if isinstance(fault, Loss) else 0.0
        self._note(
            Mishap(
                kind=fault.kind,
                who=who,
                over=over,
                text=text,
                cut=cut,
                role=role,
                is_planned=is_planned,
                lost_share=lost_share,
            )
        )

    def _write_pace(self, who: str) -> None:
        paces = [pace_of(fault) for fault in self._hampered if fault.who == who]
        self._bodies.set_pace(who, paces[-1] if paces else 1.0)

    def _write_links(self) -> None:
        names = self._names
        percent = [[0] * len(names) for _ in names]
        for fault in sorted(self._broken, key=lambda fault: not isinstance(fault, Loss)):  # a cut outweighs a loss
            lost = round(CUT * fault.share) if isinstance(fault, Loss) else CUT
            for i, sender in enumerate(names):
                for j, receiver in enumerate(names):
                    if (i != j or isinstance(fault, DeadRadio)) and concerns(fault, sender, receiver):
                        percent[i][j] = lost
        self._links.lose(percent)


def _touched(fault: Fault, names: Sequence[str]) -> Sequence[str]:
    """The peers that a fault names; all if it names none."""
    if isinstance(fault, PeerFault):
        return (fault.who,)
    if isinstance(fault, Partition):
        return fault.group
    meant = {*getattr(fault, "speakers", ()), *getattr(fault, "hearers", ())}
    return [name for name in names if name in meant] or names
