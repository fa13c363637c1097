"""The team as a listener sees it: who is up, what each peer does, and whether the person is in contact.

:class:`TeamView` is pure: it takes events and the time, and returns a :class:`Status`.
"""

from __future__ import annotations

from dataclasses import dataclass, field

from agents.mission import Mission
from agents.situation.likely_disc import LikelyDisc
from agents.situation.person_place import PersonPlace
from agents.situation.whereabouts import PersonDisc
from agents.team.latest_reports import UNHEARD_S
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
"""On several hosts a peer whose token has gone may still be heard over others. It is down after this long a silence."""

LOCATES_S = 5.0
"""A robot that has just started may take this long to get its first pose, as its driver has yet to find the topics."""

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
"""What a listener has to hear."""


@dataclass(frozen=True, slots=True)
class PeerStatus:
    """One peer, as last heard."""

    name: str
    up: bool
    mode: str
    """As in its messages. ``starting`` before the first, and while it awaits its first pose; ``lost`` if it spoke
    once and is down, or does not know where it is."""
    position: Point | None
    obeying: bool
    """Whether it follows a task, or the stages of a motion."""
    driving: DrivingReport | None = None
    """Of a robot that steers itself, while it is up."""


@dataclass(frozen=True, slots=True)
class Status:
    """The team at one moment. For a crew, ``contact`` is about all persons, and ``persons`` has each of them."""

    peers: tuple[PeerStatus, ...]
    goal: Point | None
    """Where the person announces to go."""
    deployment: DeploymentOrder | None
    """The leader's latest order."""
    leader: str | None
    """Who has led within the last lease."""
    whereabouts: PersonDisc | None
    """Of a person who does not announce a position; None: the team has not found the person yet."""
    contact: Contact | None
    """None before the team's first report."""
    crew: tuple[PersonStatus, ...] = ()
    """Each person of a crew; ``goal`` and ``whereabouts`` above are those of the first. Empty without a crew."""
    relief: ReliefReport | None = None
    """What the leader has lately said of the batteries."""
    chain: ChainReport | None = None
    """What the team has lately said of the chain: also who acts as a leader, and who closes a gap."""
    calls: tuple[OpenCall, ...] = ()
    """The calls for help that were open when the base station was last heard."""
    alarms: tuple[Alarm, ...] = ()
    """Those that the team has lately reported."""
    nearest: NearestRadio | None = None
    """The radio that hears the person best, in a team without a ranging kit."""
    likely: LikelyDisc | None = None
    """Where a person with steps probably is."""

    @property
    def persons(self) -> tuple[PersonStatus, ...]:
        """Each person, with or without a crew."""
        route = self.chain.route if self.chain and self.contact and self.contact.holds else ()
        return self.crew or (
            PersonStatus(AGENT, self.goal, self.whereabouts, self.contact, "kept", route, self.nearest, self.likely),
        )

    @property
    def up(self) -> int:
        """How many peers are up."""
        return sum(peer.up for peer in self.peers)

    @property
    def relays(self) -> int:
        """Number of robots on the routes to the persons; without a route, those that the deployment plans as relays."""
        if routes := [person.route for person in self.persons if person.route]:
            return sum(any(peer.name in route[1:-1] for route in routes) for peer in self.peers)
        placements = self.deployment.placements if self.deployment else ()
        return sum(not placement.spare for placement in placements)


@dataclass
class _Known:
    heard_at_s: float = float("-inf")
    locates_until_s: float = float("-inf")
    """Until when it is no fault that this process has not had a position yet."""
    posed_until_s: float = float("inf")
    """Until when the last position of an agent that is a robot counts. Without a pose, its peer stays up."""
    spoke: bool = False
    token: bool = False
    mode: str = "starting"
    position: Point | None = None
    obeying: bool = False
    driving: DrivingReport | None = None
    order: tuple[int, int] = (-1, -1)
    reports: dict[tuple[str, str], tuple[int, int]] = field(default_factory=dict)
    """Kind of message, and the person whom it is about → the order of the last one."""


@dataclass
class TeamView:
    """What has been heard of a team."""

    mission: Mission
    goal: Point | None = None
    deployment: DeploymentOrder | None = None
    building: Building | None = field(default=None, kw_only=True)
    """None on a single floor."""
    _known: dict[str, _Known] = field(default_factory=dict)
    _persons: dict[str, PersonView] = field(default_factory=dict)
    _contact: ContactView = field(default_factory=ContactView)
    _relief: tuple[ReliefReport, float] | None = None
    """The latest report of the batteries, and when it was heard."""
    _read: dict[str, bytes] = field(default_factory=dict)
    """Key → what came last under it: where peers pass on what they hear, the same comes from several."""
    _latest_term: tuple[int, str] = (-1, "")
    """The highest epoch in which a leader has spoken, and its name."""
    _led_at_s: float = float("-inf")
    """When that leader spoke last."""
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
                    self.hear(envelope, now_s)

    def hear(self, envelope: Envelope, now_s: float) -> None:
        """Take in a message whose sender has been checked. One from outside the roster is dropped."""
        if (known := self._known.get(envelope.sender)) is None:
            return
        order = (envelope.incarnation, envelope.sequence)
        # Kinds overtake each other. Those that tell of the body replace one another.
        kind = "state" if isinstance(envelope.body, Heartbeat | Intent) else envelope.kind
        subject = kind, subject_of(envelope.body)
        if order[0] < known.order[0] or order <= known.reports.get(subject, (-1, -1)):
            return  # late or twice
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
        """Who has led within the last lease, if anybody."""
        return self._latest_term[1] if now_s - self._led_at_s < LEASE_S else None

    def locate(self, person: str, now_s: float) -> PersonDisc | None:
        """Where a person must be now; None if the team has not found them, or has no person of this name."""
        return self.place(person, now_s).disc

    def place(self, person: str, now_s: float) -> PersonPlace:
        """All that is known of where a person is now; nothing if the team has no person of this name."""
        return self._persons[person].place(now_s) if person in self._persons else PersonPlace()

    def status(self, now_s: float) -> Status:
        """The team now."""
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
            peers,
            self.goal,
            self.deployment,
            self.leader(now_s),
            persons[0].whereabouts,
            self._contact.at(now_s, base_is_lost=is_lost, doubt=doubt),
            crew,
            relief,
            chain,
            self._calls,
            alarms,
            persons[0].nearest,
            persons[0].likely,
        )

    def _note_leader(self, epoch: int, leader: str, now_s: float) -> None:
        """A leader has spoken. Leaders of earlier terms do not count."""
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
