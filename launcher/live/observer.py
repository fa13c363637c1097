"""The team as a listener sees it: who is up, what each peer does, and whether the person is in contact.

:class:`TeamView` is pure: it takes events and the time, and returns a :class:`Status`.
"""

from __future__ import annotations

import math
from dataclasses import dataclass, field, replace

from agents.mission import Mission
from protocol.buses.bus import BusEvent, PeerAppeared, PeerVanished, Received
from protocol.election import LEASE_S
from protocol.keys import parse
from protocol.messages import (
    ChainReport,
    DeploymentOrder,
    Envelope,
    EstimateReport,
    Heartbeat,
    Intent,
    MalformedMessage,
    Point,
    State,
    VoteRequest,
    decode,
)

SILENT_AFTER_S = 2.0
"""A peer that is silent for longer counts as down, even if its token is there."""

UNLINKED_S = 1.0
"""On several hosts a peer whose token has gone may still be heard over others. It is down once it is silent so long."""

REPORT_LASTS_S = 4.0
"""The chain is reported twice a second, and an election takes a second or two. An older report may be false by now."""

HEARD_KINDS = frozenset({"heartbeat", "state", "intent", "vote_request", "deployment", "estimate", "chain"})
"""What a listener has to hear."""


@dataclass(frozen=True, slots=True)
class PeerStatus:
    """One peer, as last heard."""

    name: str
    up: bool
    mode: str
    """As in its messages. ``starting`` before the first; ``lost`` if it spoke once and is down, or does not know
    where it is."""
    position: Point | None
    obeying: bool
    """Whether it follows a motion to a deployment."""


@dataclass(frozen=True, slots=True)
class Contact:
    """Whether the person is joined to the base station."""

    holds: bool | None
    """None: the team cannot tell, or has not reported it lately."""
    since_s: float
    """Mission time from which on that has been so."""
    by_map: bool = False
    """Whether the team takes that from its map, for lack of a measurement."""


@dataclass(frozen=True, slots=True)
class PersonDisc:
    """A disc that contains the team's whole estimate of where the person is. Metres, map frame."""

    center: Point
    radius_m: float


@dataclass(frozen=True, slots=True)
class Status:
    """The team at one moment."""

    peers: tuple[PeerStatus, ...]
    goal: Point | None
    """Where the agent announces to go."""
    deployment: DeploymentOrder | None
    """The leader's latest order."""
    leader: str | None
    """Who has led within the last lease."""
    whereabouts: PersonDisc | None
    """Of a person who does not announce a position; None: the team has not found the person yet."""
    contact: Contact | None
    """None before the team's first report."""

    @property
    def up(self) -> int:
        """How many peers are up."""
        return sum(peer.up for peer in self.peers)

    @property
    def relays(self) -> int:
        """Number of robots that the deployment uses as relays."""
        placements = self.deployment.placements if self.deployment else ()
        return sum(not placement.spare for placement in placements)


@dataclass
class _Known:
    heard_at_s: float = float("-inf")
    spoke: bool = False
    token: bool = False
    mode: str = "starting"
    position: Point | None = None
    obeying: bool = False
    order: tuple[int, int] = (-1, -1)


@dataclass
class TeamView:
    """What has been heard of a team."""

    mission: Mission
    goal: Point | None = None
    deployment: DeploymentOrder | None = None
    _known: dict[str, _Known] = field(default_factory=dict)
    _estimate: tuple[EstimateReport, float] | None = None
    """The latest estimate, and when it was heard."""
    _chain: tuple[ChainReport, float] | None = None
    """The latest report of the chain, and when it was heard."""
    _contact: Contact | None = None
    _read: dict[str, bytes] = field(default_factory=dict)
    """Key → what came last under it: where peers pass on what they hear, the same comes from several."""
    _latest_term: tuple[int, str] = (-1, "")
    """The highest epoch in which a leader has spoken, and its name."""
    _led_at_s: float = float("-inf")
    """When that leader spoke last."""

    def __post_init__(self) -> None:
        self._known = {entry.name: _Known() for entry in self.mission.roster}

    def handle(self, event: BusEvent, now_s: float) -> None:
        """Take in one event of the bus."""
        match event:
            case PeerAppeared(peer):
                if peer in self._known:
                    self._known[peer].token = True
            case PeerVanished(peer):
                if peer in self._known:
                    self._known[peer].token = False
            case Received(key, payload):
                address = parse(key)
                if address is None or address.operator or address.speaker not in self._known:
                    return
                if self._read.get(key) == payload:
                    return
                self._read[key] = payload
                try:
                    envelope = decode(payload)
                except MalformedMessage:
                    return
                if envelope.sender == address.speaker:
                    self._hear(envelope, now_s)

    def _hear(self, envelope: Envelope, now_s: float) -> None:
        known = self._known[envelope.sender]
        order = (envelope.incarnation, envelope.sequence)
        if order <= known.order:
            return  # late or twice
        known.order, known.heard_at_s, known.spoke, known.token = order, now_s, True, True
        match envelope.body:
            case Heartbeat(mode=mode):
                known.mode = mode
            case State(lost=True):
                known.position, known.mode, known.obeying = None, "lost", False
            case State(position=position, mode=mode, progress=progress):
                known.position, known.mode, known.obeying = position, mode, progress is not None
            case Intent(position=position, mode=mode, goal=goal):
                known.position, known.mode, self.goal = position, mode, goal
            case VoteRequest(epoch=epoch, warrant=warrant) if warrant is not None:
                self._note_leader(epoch, envelope.sender, now_s)
            case EstimateReport() as estimate:
                if _replaces(estimate, self._estimate, now_s):
                    self._estimate = estimate, now_s
            case ChainReport() as chain:
                if _replaces(chain, self._chain, now_s):
                    self._note_contact(chain, now_s)
            case DeploymentOrder() as deployment:
                self._note_leader(deployment.authority.epoch, envelope.sender, now_s)
                if self.deployment is None or _later(deployment, self.deployment):
                    self.deployment = deployment

    def leader(self, now_s: float) -> str | None:
        """Who has led within the last lease, if anybody."""
        return self._latest_term[1] if now_s - self._led_at_s < LEASE_S else None

    def status(self, now_s: float) -> Status:
        """The team now."""
        peers = tuple(self._peer(entry.name, now_s) for entry in self.mission.processes)
        base = next(peer for peer in peers if peer.name == self.mission.base_station.name)
        if self._contact is not None and self._chain is not None:
            holds = self._chain[0].holds if now_s < self._chain[1] + REPORT_LASTS_S else None
            if base.mode == "lost" and not base.up:  # the team takes longer to notice and report that
                holds = False
            if holds is not self._contact.holds:
                self._contact = Contact(holds, now_s)
            by_map = holds is not None and holds is self._chain[0].holds and self._chain[0].rests_on == "map"
            self._contact = replace(self._contact, by_map=by_map)
        return Status(peers, self.goal, self.deployment, self.leader(now_s), self._whereabouts(now_s), self._contact)

    def _note_contact(self, chain: ChainReport, now_s: float) -> None:
        """Take in a report. Contact counts from when it is shown again: a new leader may have missed the break."""
        said_s, before = max(0.0, now_s - chain.since_s), self._contact
        self._chain = chain, now_s
        if before is None:
            self._contact = Contact(chain.holds, said_s)
        elif chain.holds and before.holds and said_s > before.since_s + SILENT_AFTER_S:
            self._contact = Contact(True, said_s)  # there was a break whose reports were lost
        elif before.holds and not chain.holds:
            self._contact = Contact(chain.holds, max(said_s, before.since_s))

    def _whereabouts(self, now_s: float) -> PersonDisc | None:
        """The farthest corner of the region gives the radius, which grows by what the person can have walked since."""
        if self._estimate is None or self.mission.announces:
            return None
        estimate, heard_s = self._estimate
        if (center := estimate.center) is None:
            return None
        farthest_m = max((math.dist(center, corner) for ring in estimate.outline for corner in ring), default=0.0)
        return PersonDisc(center, farthest_m + self.mission.agent_speed_m_s * (now_s - heard_s))

    def _note_leader(self, epoch: int, leader: str, now_s: float) -> None:
        """A leader has spoken. Leaders of earlier terms do not count."""
        if epoch >= self._latest_term[0]:
            self._latest_term, self._led_at_s = (epoch, leader), now_s

    def _peer(self, name: str, now_s: float) -> PeerStatus:
        known = self._known[name]
        silent_s = now_s - known.heard_at_s
        up = silent_s < SILENT_AFTER_S if known.token else bool(self.mission.meeting) and silent_s < UNLINKED_S
        mode = known.mode if up or not known.spoke else "lost"
        return PeerStatus(name, up, mode, known.position, known.obeying)


def _replaces(
    report: ChainReport | EstimateReport, before: tuple[ChainReport | EstimateReport, float] | None, now_s: float
) -> bool:
    """Whether a report counts. One of an earlier epoch does only when the later speaker has fallen silent."""
    return before is None or report.epoch >= before[0].epoch or now_s > before[1] + SILENT_AFTER_S


def _later(new: DeploymentOrder, old: DeploymentOrder) -> bool:
    return (new.authority.epoch, new.authority.sequence) > (old.authority.epoch, old.authority.sequence)
