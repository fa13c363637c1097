"""Checks all invariants of a simulated team after every event.

The rules see more than any peer does: true time, all roles, and all disks. They judge the peers' messages and state,
and do not rely on the peers' own checks. Each kind of rule is a class of its own:

- leases, and which leader a peer follows: this module;
- orders and motion: :mod:`tests.faults.invariants.order_rules`;
- trees: :mod:`tests.faults.invariants.tree_rules`;
- bodies: :mod:`tests.faults.invariants.body_rules`;
- lost robots: :mod:`tests.faults.invariants.lost_rules`;
- robots that steer themselves: :mod:`tests.faults.invariants.ground_rules`;
- the peers' estimates of the person: :mod:`tests.faults.invariants.set_rules`;
- the time to recover: :mod:`tests.faults.invariants.recovery_rules` and :mod:`tests.faults.invariants.contact_rules`.
"""

from __future__ import annotations

import math
from collections.abc import Mapping, Sequence
from typing import Final, Protocol

from agents.belief.locating.shared_estimate import SharedEstimate
from agents.belief.team.election import Allegiance
from agents.mission import Mission, brief
from agents.peer.shell import PeerShell
from launcher.describe.scenario_file.fault_timetable import Kill, Timetable
from launcher.simulate.virtual_team import SimulatedTeam
from launcher.simulate.virtual_team.simulated_peer import SimulatedPeer, holds_lease, read_shared
from planning.building import Building
from protocol.buses.bus import Received
from protocol.buses.inbox import Inbox
from protocol.keys import route
from protocol.messages import Envelope, Term
from tests.faults.invariants.body_rules import BodyRules
from tests.faults.invariants.ground_rules import GroundRules
from tests.faults.invariants.kept_memory import count_kept
from tests.faults.invariants.order_rules import MotionRules, OrderRules
from tests.faults.invariants.set_rules import SetRules, estimates_of
from tests.faults.invariants.tree_rules import TreeRules
from tests.faults.invariants.violation import BrokenRule

COUNT_S: Final = 12.5
"""Time between two counts of the items that the peers keep in memory."""

MOST_KEPT: Final[Mapping[type[object], int]] = {
    Allegiance: 200,
    SharedEstimate: 20_000,
    PeerShell: 30_000,
    Inbox: 10_000,
}
"""Greatest number of items that an object of each type may keep in its containers. Each limit is several times what a
healthy team keeps. A peer has one estimate for each person, and has an inbox only while it is paused."""

JUDGED_KINDS: Final = frozenset(
    {
        "deployment",
        "topology",
        "auction",
        "confirmation",
        "state",
        "grants",
        "acting_tasks",
        "acting_grants",
        "vote_request",
    }
)


class Rules(Protocol):
    """A group of rules. Each violation is raised as a :class:`~tests.faults.invariants.violation.BrokenRule`."""

    def hear(self, peer: SimulatedPeer, envelope: Envelope) -> None:
        """Judge a message at the moment at which a peer decides to publish it."""

    def look(self, peer: SimulatedPeer) -> None:
        """Judge a peer that has just handled an event."""


class Invariants:
    """All rules, for one team.

    Args:
        mission: the team's mission.
        team: a team that has not started yet. Its peers are watched from now on.
        faults: the team's faults. If a disk is lost, two successive terms may have the same epoch, so the rules that
            rest on epochs are not checked.
        building: the building; None on a single floor.
    """

    def __init__(
        self, mission: Mission, team: SimulatedTeam, faults: Timetable, building: Building | None = None
    ) -> None:
        mission = mission.as_run()
        keeps_disks = not any(isinstance(fault, Kill) and fault.disk == "lost" for fault in faults.faults)
        self._team = team
        self._further_persons = len(mission.persons) - 1

        orders = OrderRules(keeps_disks, has_auctions=mission.topology == "auction")
        self._rules: Sequence[Rules] = (OfficeRules(team.peers, keeps_disks), orders)
        if keeps_disks:
            self._rules += (TreeRules(mission.voters.voters),)
        if mission.motion == "steering":
            self._rules += (GroundRules(team, keeps_disks, brief(mission).drives_in_parts),)
        elif keeps_disks:
            from tests.faults.invariants.lost_rules import LostRules  # it loads the thesis' motion in stages

            motions = MotionRules(team.peers, dict.fromkeys(team.peers, mission.margin_m))
            self._rules += (motions, LostRules(mission, team.peers))
        if mission.is_ranged:
            self._rules += (SetRules(mission, team, building),)
        self._looks = [rules.look for rules in self._rules]

        self._found: BrokenRule | None = None
        for peer in team.peers.values():
            peer.said = self._hear
            peer.watch = self._look
        BodyRules(mission, team, building)
        team.time.call_at(COUNT_S, self._look_at_memory)

    def _hear(self, peer: SimulatedPeer, key: str, payload: bytes) -> None:
        """Judge a message. A violation is only stored, because an exception here would count as the role's failure."""
        if self._found is not None or route(key)[0] not in JUDGED_KINDS:
            return
        message = read_shared(Received(key, payload))
        try:
            if isinstance(message, str):
                raise BrokenRule("messages can be decoded", f"the message of {peer.name} under {key} is {message}")
            for rules in self._rules:
                rules.hear(peer, message.envelope)
        except BrokenRule as violation:
            self._found = violation

    def _look(self, peer: SimulatedPeer) -> None:
        if self._found is not None:
            raise self._found
        shell = peer.shell
        if shell is not None and shell.faults:
            raise BrokenRule("no event makes a role fail", f"{peer.name} failed on an event: see its log")
        for look in self._looks:
            look(peer)

    def _look_at_memory(self) -> None:
        for peer in self._team.peers.values():
            parts: list[tuple[type[object], object]] = [(PeerShell, peer.shell), (Inbox, peer.inbox)]
            parts += [(Allegiance, peer.part(Allegiance)), *((SharedEstimate, one) for one in estimates_of(peer))]
            for kind, kept in parts:
                most = MOST_KEPT[kind] + (kind is PeerShell) * self._further_persons * MOST_KEPT[SharedEstimate]
                if kept is not None and (count := count_kept(kept)) > most:
                    raise BrokenRule("memory is bounded", f"{kind.__name__} of {peer.name} keeps {count} items")
        self._team.time.call_at(self._team.time.now_s + COUNT_S, self._look_at_memory)


_NEVER: Final = (None, math.nan, None, math.nan)
"""The entry of a peer whose lease and leader have not been checked yet."""


class OfficeRules:
    """Checks that at most one peer believes it holds a lease at any true time, and that only this peer is followed.

    Args:
        peers: the team's peers, by name.
        keeps_disks: whether no disk is lost, so that every term has a greater epoch than all before.
    """

    def __init__(self, peers: Mapping[str, SimulatedPeer], keeps_disks: bool) -> None:
        self._peers = peers
        self._keeps_disks = keeps_disks
        self._known: dict[str, tuple[object, float, object, float]] = {}
        """For each peer, as of the last check: its own term, the end of its lease, the term that it follows, and the
        time until which it follows that term."""
        self._last: Term | None = None
        """The last term that began."""

    def hear(self, peer: SimulatedPeer, envelope: Envelope) -> None:
        """Do nothing, because other rules judge the messages."""

    def look(self, peer: SimulatedPeer) -> None:
        """Compare a peer with all others if its lease or its leader has changed.

        No other check is needed. A conflict can arise only when a lease begins, and a lease begins only at an event.
        """
        own = peer.allegiance
        if own is None:
            return

        election = own.election
        obedience = own.election.obedience
        office, lease_s, last, until_s = self._known.get(peer.name, _NEVER)
        if (
            until_s == obedience.until_s
            and lease_s == election.lease_until_s
            and last is obedience.last
            and office is election.term
        ):
            return

        self._known[peer.name] = election.term, election.lease_until_s, obedience.last, obedience.until_s
        leads = holds_lease(peer)
        obeyed = _obeyed(peer)
        if leads and election.term != self._last:
            self._begin(election.term)

        for other in self._peers.values():
            if other is peer or other.allegiance is None:
                continue
            if leads and holds_lease(other):
                raise BrokenRule("at most one peer leads", f"{peer.name} and {other.name} hold leases")
            follows = _obeyed(other)
            if leads and follows is not None and follows.leader != peer.name:
                raise BrokenRule(
                    "peers follow only the current leader", f"{other.name} follows {follows.leader}, {peer.name} leads"
                )
            if obeyed is None:
                continue
            if follows is not None and _process(follows) != _process(obeyed):
                text = f"{peer.name} follows {_process(obeyed)}, {other.name} follows {_process(follows)}"
                raise BrokenRule("all peers follow the same leader", text)
            if holds_lease(other) and obeyed.leader != other.name:
                raise BrokenRule(
                    "peers follow only the current leader", f"{peer.name} follows {obeyed.leader}, {other.name} leads"
                )

    def _begin(self, term: Term | None) -> None:
        if self._keeps_disks and self._last is not None and term is not None and term.epoch <= self._last.epoch:
            raise BrokenRule("epochs rise", f"epoch {term.epoch} of {term.leader} after {self._last.epoch}")
        self._last = term


def _obeyed(peer: SimulatedPeer) -> Term | None:
    """Return the term whose orders are in force at a peer now; None if there is none."""
    if peer.allegiance is None:
        return None
    obedience = peer.allegiance.election.obedience
    return obedience.last if peer.now_s < obedience.until_s else None


def _process(term: Term) -> tuple[str, int]:
    return term.leader, term.incarnation
