"""The state of a team as an observer sees it: which peers are up, their modes, and whether the person is in contact.

:class:`TeamView` is pure: it takes events and the time, and returns a :class:`Status`.
"""

from __future__ import annotations

from dataclasses import dataclass, field

from agents.belief.team.latest_reports import UNHEARD_S
from agents.mission import Mission
from agents.reporting.likely_disc import LikelyDisc
from agents.reporting.person_place import PersonPlace
from agents.reporting.whereabouts import PersonDisc
from launcher.run.live.person_view import (
    MOST_DELAY_S,
    REPORT_LASTS_S,
    SILENT_AFTER_S,
    Contact,
    ContactView,
    PersonStatus,
    PersonView,
    replaces,
)
from launcher.wording import is_named
from planning.building import Building
from protocol.buses.bus import BusEvent, PeerAppeared, PeerVanished, Received
from protocol.election import LEASE_S
from protocol.keys import AGENT, parse
from protocol.messages import (
    Advice,
    Alarm,
    AlarmReport,
    CallReport,
    ChainReport,
    DeploymentOrder,
    DrivingReport,
    Envelope,
    EstimateReport,
    Heartbeat,
    Intent,
    MalformedMessage,
    NearestRadio,
    OpenCall,
    Point,
    ReliefReport,
    State,
    VoteRequest,
    decode,
    subject_of,
)

__all__ = [
    "HEARD_KINDS", "REPORT_LASTS_S", "SILENT_AFTER_S", "UNLINKED_S", "Contact", "PeerStatus", "PersonDisc", "Status",
    "TeamView",
]  # fmt: skip

UNLINKED_S = 1.0
"""A peer without a liveliness token counts as down after this much silence. On several hosts, other peers may still
relay the messages of such a peer."""

LOCATES_S = 5.0
"""Time that a robot gets for its first pose after it has started. The driver has to find the topics first."""

HEARD_KINDS = frozenset(
    {
        "heartbeat",
        "state",
        "intent",
        "vote_request",
        "deployment",
        "estimate",
        "chain",
        "relief",
        "advice",
        "calls",
        "alarm",
    }
)
"""The kinds of messages that an observer must receive."""


@dataclass(frozen=True, slots=True)
class PeerStatus:
    """One peer, as last heard."""

    name: str
    up: bool
    mode: str
    """The mode in the peer's messages. The mode is ``starting`` until the first message and the first pose have come.
    It is ``lost`` if the peer has gone down after being heard, or if the peer does not know its position."""
    position: Point | None
    obeying: bool
    """Whether the peer follows a task, or the stages of a motion."""
    driving: DrivingReport | None = None
    """The driving report of a robot that steers itself, while it is up."""


@dataclass(frozen=True, slots=True)
class Status:
    """The team at one moment. For a crew, ``contact`` is about all persons, and ``persons`` lists each person."""

    peers: tuple[PeerStatus, ...]
    goal: Point | None
    """The goal that the person announces."""
    deployment: DeploymentOrder | None
    """The leader's latest order."""
    leader: str | None
    """The peer that has led within the last lease."""
    whereabouts: PersonDisc | None
    """The disc around a person who does not announce a position; None: the team has not found the person yet."""
    contact: Contact | None
    """The state of contact; None before the team's first report."""
    crew: tuple[PersonStatus, ...] = ()
    """The status of each person of a crew; empty without a crew. The fields ``goal`` and ``whereabouts`` belong to the
    first person."""
    relief: ReliefReport | None = None
    """The leader's recent report on the batteries."""
    chain: ChainReport | None = None
    """The team's recent report on the chain. It also names the acting leader, and the robots that close a gap."""
    calls: tuple[OpenCall, ...] = ()
    """The calls for help that were open when the base station was last heard."""
    alarms: tuple[Alarm, ...] = ()
    """The alarms that the team has recently reported."""
    nearest: NearestRadio | None = None
    """The radio that hears the person best, in a team without a ranging kit."""
    likely: LikelyDisc | None = None
    """The disc in which the person probably is, if their steps are counted."""

    @property
    def persons(self) -> tuple[PersonStatus, ...]:
        """Each person, with or without a crew."""
        route = self.chain.route if self.chain and self.contact and self.contact.holds else ()
        return self.crew or (
            PersonStatus(
                name=AGENT,
                goal=self.goal,
                whereabouts=self.whereabouts,
                contact=self.contact,
                state="kept",
                route=route,
                nearest=self.nearest,
                likely=self.likely,
            ),
        )

    @property
    def up(self) -> int:
        """Number of peers that are up."""
        return sum(peer.up for peer in self.peers)

    @property
    def relays(self) -> int:
        """Number of robots on the routes to the persons. Without a route, the number of relays in the deployment."""
        if routes := [person.route for person in self.persons if person.route]:
            return sum(any(peer.name in route[1:-1] for route in routes) for peer in self.peers)
        placements = self.deployment.placements if self.deployment else ()
        return sum(not placement.spare for placement in placements)


@dataclass
class _Known:
    heard_at_s: float = float("-inf")
    locates_until_s: float = float("-inf")
    """Time until which this process may lack its first position without counting as lost."""
    posed_until_s: float = float("inf")
    """Expiry time of the last position, for an agent that is a robot. Such an agent's peer stays up even without a
    pose."""
    spoke: bool = False
    token: bool = False
    mode: str = "starting"
    position: Point | None = None
    obeying: bool = False
    driving: DrivingReport | None = None
    order: tuple[int, int] = (-1, -1)
    reports: dict[tuple[str, str], tuple[int, int]] = field(default_factory=dict)
    """(Kind of message, person whom it is about) → incarnation and sequence of the last such message."""


@dataclass
class TeamView:
    """The state of a team, as its messages show it."""

    mission: Mission
    goal: Point | None = None
    deployment: DeploymentOrder | None = None
    building: Building | None = field(default=None, kw_only=True)
    """The building; None on a single floor."""
    _known: dict[str, _Known] = field(default_factory=dict)
    _persons: dict[str, PersonView] = field(default_factory=dict)
    _contact: ContactView = field(default_factory=ContactView)
    _relief: tuple[ReliefReport, float] | None = None
    """The latest report of the batteries, and when it was heard."""
    _read: dict[str, bytes] = field(default_factory=dict)
    """Key → the last payload under that key. If peers relay messages, the same payload arrives from several peers."""
    _latest_term: tuple[int, str] = (-1, "")
    """The highest epoch in which a leader has been heard, and that leader's name."""
    _led_at_s: float = float("-inf")
    """Time at which that leader was last heard."""
    _calls: tuple[OpenCall, ...] = field(default=(), init=False)
    _alarms: tuple[AlarmReport, float] | None = field(default=None, init=False)

    def __post_init__(self) -> None:
        self._known = {entry.name: _Known() for entry in self.mission.roster}
        self._contact.base = base = self.mission.base_station.name
        self._persons = {
            name: PersonView(
                name,
                traits.speed_m_s,
                base=base,
                announces=traits.announces,
                building=self.building,
                hears_device=not self.mission.is_relayed,
                naming=self.mission.naming,
            )
            for name, traits in self.mission.person_traits.items()
        }

    def handle(self, event: BusEvent, now_s: float) -> None:
        """Process one event of the bus."""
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
                    self.hear(envelope, now_s)

    def hear(self, envelope: Envelope, now_s: float) -> None:
        """Process a message whose sender has been checked. A message from outside the roster is dropped."""
        if (known := self._known.get(envelope.sender)) is None:
            return

        order = (envelope.incarnation, envelope.sequence)
        # Messages of different kinds may overtake each other. A state, a heartbeat and an intent count as one kind.
        kind = "state" if isinstance(envelope.body, Heartbeat | Intent) else envelope.kind
        subject = kind, subject_of(envelope.body)
        if order[0] < known.order[0] or order <= known.reports.get(subject, (-1, -1)):
            return  # out of order, or a duplicate

        known.reports[subject] = order
        if order[0] > known.order[0]:
            known.locates_until_s = now_s + LOCATES_S
        known.order = max(order, known.order)
        known.heard_at_s = now_s
        known.spoke = True
        known.token = True

        match envelope.body:
            case Heartbeat(mode=mode):
                known.mode = mode
            case State(lost=True):
                known.position = None
                known.obeying = False
                known.driving = None
                known.mode = "starting" if now_s < known.locates_until_s else "lost"
            case State(position=position, mode=mode, progress=progress, driving=driving):
                known.position = position
                known.mode = mode
                known.driving = driving
                known.locates_until_s = float("-inf")
                known.obeying = progress is not None if driving is None else mode not in ("waiting", "holding")
            case Intent(position=position, mode=mode, goal=goal):
                known.position = position
                known.mode = mode
                if envelope.sender in self._persons:
                    self._persons[envelope.sender].goal = goal
                    if self.mission.person_traits[envelope.sender].is_robot:
                        known.posed_until_s = now_s + UNHEARD_S
                if envelope.sender == self.mission.tracked_agent.name:
                    self.goal = goal
            case VoteRequest(epoch=epoch, warrant=warrant) if warrant is not None:
                self._note_leader(epoch, envelope.sender, now_s)
            case EstimateReport() as estimate if estimate.agent in self._persons:
                if self._contact.speaking_leader(now_s) in (None, envelope.sender):
                    self._persons[estimate.agent].hear(estimate, now_s)
            case ChainReport() as chain:
                delay_s = now_s - (envelope.sent_at_s - self.mission.epoch_unix_s)
                delay_s = delay_s if 0.0 <= delay_s <= MOST_DELAY_S else 0.0
                self._contact.hear(chain, now_s, delay_s)
                for person in self._persons.values():
                    person.hear(chain, now_s, delay_s)
            case CallReport(calls=calls) if envelope.sender == self.mission.base_station.name:
                self._calls = calls
            case AlarmReport() as alarms if replaces(alarms, self._alarms, now_s):
                if self._contact.speaking_leader(now_s) in (None, envelope.sender):
                    self._alarms = alarms, now_s
            case Advice() as advice if advice.agent in self._persons:
                self._persons[advice.agent].doubts.hear(envelope.sender, advice, now_s)
            case ReliefReport() as relief if replaces(relief, self._relief, now_s):
                self._relief = relief, now_s
            case DeploymentOrder() as deployment:
                self._note_leader(deployment.authority.epoch, envelope.sender, now_s)
                if self.deployment is None or _later(deployment, self.deployment):
                    self.deployment = deployment

    def leader(self, now_s: float) -> str | None:
        """Return the peer that has led within the last lease, if any."""
        return self._latest_term[1] if now_s - self._led_at_s < LEASE_S else None

    def place(self, person: str, now_s: float) -> PersonPlace:
        """Return all that is known of a person's position now; an empty result if the team has no such person."""
        return self._persons[person].place(now_s) if person in self._persons else PersonPlace()

    def status(self, now_s: float) -> Status:
        """Return the present state of the team."""
        peers = tuple(self._peer(entry.name, now_s) for entry in self.mission.processes)
        gone = {peer.name for peer in peers if peer.mode == "lost" and not peer.up}
        is_lost = self.mission.base_station.name in gone
        persons = tuple(person.at(now_s, base_is_lost=is_lost, gone=gone) for person in self._persons.values())
        doubt = next((one.contact.doubt for one in persons if one.contact is not None and one.contact.doubt), "")
        crew = tuple(person for person in persons if is_named(person.name))

        relief = self._relief[0] if self._relief is not None and now_s < self._relief[1] + REPORT_LASTS_S else None
        told = self._contact.chain
        chain = told[0] if told is not None and now_s < told[1] + REPORT_LASTS_S else None
        alarms = self._alarms[0].alarms if self._alarms is not None and now_s < self._alarms[1] + REPORT_LASTS_S else ()

        return Status(
            peers=peers,
            goal=self.goal,
            deployment=self.deployment,
            leader=self.leader(now_s),
            whereabouts=persons[0].whereabouts,
            contact=self._contact.at(now_s, base_is_lost=is_lost, doubt=doubt),
            crew=crew,
            relief=relief,
            chain=chain,
            calls=self._calls,
            alarms=alarms,
            nearest=persons[0].nearest,
            likely=persons[0].likely,
        )

    def _note_leader(self, epoch: int, leader: str, now_s: float) -> None:
        """Note a message of a leader. Leaders of earlier terms do not count."""
        if epoch >= self._latest_term[0]:
            self._latest_term = (epoch, leader)
            self._led_at_s = now_s

    def _peer(self, name: str, now_s: float) -> PeerStatus:
        known = self._known[name]
        silent_s = now_s - known.heard_at_s
        up = silent_s < SILENT_AFTER_S if known.token else bool(self.mission.meeting) and silent_s < UNLINKED_S
        mode = known.mode if (up and now_s <= known.posed_until_s) or not known.spoke else "lost"
        return PeerStatus(name, up, mode, known.position, known.obeying, known.driving if up else None)


def _later(new: DeploymentOrder, old: DeploymentOrder) -> bool:
    return (new.authority.epoch, new.authority.sequence) > (old.authority.epoch, old.authority.sequence)
