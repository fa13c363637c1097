"""Causes the faults of a timetable in a simulated team."""

from __future__ import annotations

import math
from collections.abc import Callable, Iterable, Mapping
from dataclasses import replace
from itertools import permutations
from typing import Final, TypeVar

from msgspec import structs

from agents.core.records import Mishap
from launcher.describe.scenario_file.fault_timetable import (
    LEADER,
    LOOK_S,
    Clock,
    Corrupt,
    Cut,
    DeadRadio,
    Delay,
    Disk,
    Duplicate,
    Fault,
    Kill,
    LinkFault,
    Loss,
    Partition,
    Pause,
    PeerFault,
    Slow,
    Stuck,
    Timetable,
    concerns,
    cut_pairs,
    describe,
    pace_of,
    true_role,
)
from launcher.run.live.true_roles import TrueRoles, TrueState
from launcher.simulate.virtual_team.simulated_hardware import WRITING_S
from launcher.simulate.virtual_team.simulated_peer import SimulatedPeer
from protocol.buses.link_faults import TOKEN_S
from protocol.buses.simulated_bus import SimulatedNetwork, VirtualTime
from protocol.buses.simulated_links import Delays, LinkFaults

LASTING: Final = (Kill, DeadRadio, Clock, Stuck, Slow)
"""The kinds of faults from which a team has to recover even if they never end."""

OfPeer = TypeVar("OfPeer", bound=PeerFault)


class FaultInjection:
    """Schedules the faults of a timetable.

    The present state follows from all active faults. A peer is down if any active fault kills it, and paused if any
    active fault pauses it. If several other faults of one kind affect a peer, the latest one applies.

    Args:
        time: true time, before the mission begins.
        network: the team's network.
        peers: all peers, by name.
        timetable: the faults, checked against the peers' names
            (:func:`launcher.describe.scenario_file.fault_timetable.checked`).
        leader: returns the present leader's name, or None.
        roles: finds the relay and the escort.
        note: records the start and the end of each fault.
    """

    def __init__(
        self,
        time: VirtualTime,
        network: SimulatedNetwork,
        peers: Mapping[str, SimulatedPeer],
        timetable: Timetable,
        leader: Callable[[], str | None],
        roles: TrueRoles,
        note: Callable[[Mishap], None],
    ) -> None:
        self._time = time
        self._network = network
        self._peers = peers
        self._leader = leader
        self._roles = roles
        self._note = note
        self._active: list[Fault] = []
        self._pending = len(timetable.faults)
        """Number of faults that are not over. An endless fault of a :data:`LASTING` kind counts only until it
        begins."""
        self._changed_s = 0.0
        for fault in sorted(timetable.faults, key=lambda fault: fault.at_s):
            time.call_at(fault.at_s, self._begin, fault)

    @property
    def quiet_since_s(self) -> float:
        """The time since which only :data:`LASTING` faults are active.

        It is infinite while any other fault is active or still to come.
        """
        return math.inf if self._pending else self._changed_s

    def keep_away(self, who: str) -> bool:
        """Whether a peer is down because of a kill."""
        return bool(self._on(Kill, who))

    def cause(self, fault: Fault, role: str = "") -> None:
        """Cause an unscheduled fault now. If the fault's robot was chosen by its role, ``role`` names that role."""
        self._pending += 1
        self._begin(fault, role, is_planned=False)

    def end(self, kinds: tuple[type[Fault], ...], who: str | None = None) -> int:
        """End the active faults of some kinds, for one peer or for all peers. Return how many have ended."""
        ended = [
            fault
            for fault in self._active
            if isinstance(fault, kinds) and (who is None or who in _affected_peers(fault))
        ]
        for fault in ended:
            self._end(fault)
        return len(ended)

    def find(self, who: str, person: str | None = None) -> str | None:
        """The peer that a name or a role stands for now; None if no peer has that role."""
        if not true_role(who, self._peers):
            return self._leader() if who == LEADER else who
        if any(peer.incarnation < 0 and not self.keep_away(name) for name, peer in self._peers.items()):
            return None  # the result must not depend on the order in which processes start
        peers = self._peers.values()
        places = {peer.name: peer.place for peer in peers if peer.runs and (peer.carrier is None or peer.put_down_at)}
        places |= {node: place for peer in peers for node, place in peer.nodes.items() if node not in self._peers}
        return self._roles.find(who, person, TrueState(self._time.now_s, places, self._active))

    def _begin(self, fault: Fault, role: str = "", is_planned: bool = True) -> None:
        if isinstance(fault, PeerFault):
            role = role or true_role(fault.who, self._peers)
            name = self.find(fault.who, fault.person)
            if name is None:
                self._time.call_at(self._time.now_s + LOOK_S, self._begin, fault, "", is_planned)
                return
            fault = structs.replace(fault, who=name)

        self._changed_s = self._time.now_s
        self._active.append(fault)
        self._report(fault, over=False, role=role, is_planned=is_planned)

        match fault:
            case Kill(who=who, disk=disk, noticed_after_s=noticed_after_s):
                self._peers[who].kill(lose_disk=disk == "lost", noticed_after_s=noticed_after_s)
            case Pause(who=who, speaking=speaking):
                self._peers[who].pause(speaking=speaking)
            case Partition(noticed_after_s=noticed_after_s):
                self._set(fault)
                self._time.call_at(self._time.now_s + noticed_after_s, self._hide_tokens, fault)
            case DeadRadio():
                self._set(fault)
                self._time.call_at(self._time.now_s + TOKEN_S, self._hide_tokens, fault)
            case Clock(who=who, rate=rate, offset_s=offset_s):
                self._peers[who].set_clock(rate, offset_s)
            case Stuck() | Slow():
                self._peers[fault.who].set_pace(pace_of(fault))
            case _:
                self._set(fault)

        if fault.for_s is not None:
            self._time.call_at(self._time.now_s + fault.for_s, self._end, fault)
        elif isinstance(fault, LASTING):
            self._pending -= 1

    def _end(self, fault: Fault) -> None:
        """End a fault, unless it has been ended before."""
        if all(other is not fault for other in self._active):
            return

        self._active = [other for other in self._active if other is not fault]
        self._pending -= fault.for_s is not None or not isinstance(fault, LASTING)
        self._changed_s = self._time.now_s
        self._report(fault, over=True)

        match fault:
            case Kill(who=who):
                if not self._on(Kill, who):
                    self._peers[who].start()
                    if self._on(Pause, who):
                        self._peers[who].pause()
            case Pause(who=who):
                if not self._on(Pause, who):
                    self._peers[who].resume()
            case Clock(who=who):
                clocks = self._on(Clock, who)
                self._peers[who].set_clock(clocks[-1].rate if clocks else 1.0)
            case Stuck(who=who) | Slow(who=who):
                bodies = [other for other in self._active if isinstance(other, Stuck | Slow) and other.who == who]
                self._peers[who].set_pace(pace_of(bodies[-1]) if bodies else 1.0)
            case _:
                self._set(fault)

    def _set(self, fault: DeadRadio | Partition | LinkFault | Disk) -> None:
        """Apply a fault that has just begun or ended."""
        if isinstance(fault, Disk):
            disk = self._peers[fault.who].disk
            faults = self._on(Disk, fault.who)
            disk.takes_s = faults[-1].takes_s if faults else WRITING_S
            disk.full = bool(faults) and faults[-1].full
            return
        if isinstance(fault, DeadRadio):
            self._peers[fault.who].set_radio(works=not self._on(DeadRadio, fault.who))
        for speaker, hearer in permutations(self._peers, 2):
            if concerns(fault, speaker, hearer):
                self._network.set_faults(speaker, hearer, self._on_link(speaker, hearer))

    def _on(self, kind: type[OfPeer], who: str) -> list[OfPeer]:
        """Return the active faults of one kind on a peer, the latest last."""
        return [fault for fault in self._active if isinstance(fault, kind) and fault.who == who]

    def _on_link(self, speaker: str, hearer: str) -> LinkFaults | None:
        """Return the combined faults of a link; None if it has none."""
        usual = link_faults = self._network.usual
        for fault in self._active:
            if concerns(fault, speaker, hearer):
                link_faults = _worsen(link_faults, fault)
        return None if link_faults is usual else link_faults

    def _hide_tokens(self, fault: DeadRadio | Partition) -> None:
        for speaker, hearer in permutations(self._peers, 2):
            if concerns(fault, speaker, hearer):
                self._network.hide_token(speaker, hearer)

    def _report(self, fault: Fault, *, over: bool, role: str = "", is_planned: bool = False) -> None:
        text = f"over: {describe(fault)}" if over else describe(fault, role)
        cut = cut_pairs(fault, self._peers)
        lost_share = fault.share if isinstance(fault, Loss | Corrupt) else 0.0
        self._note(
            Mishap(
                kind=fault.kind,
                who=_affected_peers(fault),
                text=text,
                over=over,
                cut=cut,
                role=role,
                is_planned=is_planned,
                lost_share=lost_share,
            )
        )


def _worsen(link_faults: LinkFaults, fault: Fault) -> LinkFaults:
    match fault:
        case DeadRadio() | Partition() | Cut():
            return replace(link_faults, cut=True)
        case Loss(share=share, burst=burst):
            return replace(link_faults, loss=share, burst=burst)
        case Duplicate(share=share):
            return replace(link_faults, duplicates=share)
        case Corrupt(share=share):
            return replace(link_faults, corrupted=share)
        case Delay():
            return replace(
                link_faults,
                delays=Delays(fault.least_s, fault.mean_s, fault.tail, fault.spikes, fault.spike_s, fault.overtaking),
            )
    return link_faults


def _affected_peers(fault: Fault) -> tuple[str, ...]:
    names: Iterable[str] = ()
    match fault:
        case Partition(group=group):
            names = group
        case Cut() | Loss() | Delay() | Duplicate() | Corrupt():
            names = (*fault.speakers, *fault.hearers)
        case _:
            names = (fault.who,)
    return tuple(dict.fromkeys(names))
