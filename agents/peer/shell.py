"""Connects a role with its surroundings: decodes messages and carries out effects. It survives faults in either step.

The surroundings (:mod:`agents.peer.runtime`, ``launcher.simulate.virtual_team``) own time, threads and the bus. They
call :meth:`PeerShell.start` once. Then they call the following methods, all from one thread:

- :meth:`~PeerShell.take` for every event of the bus,
- :meth:`~PeerShell.finish` for every computation that has ended,
- :meth:`~PeerShell.written` for every promise that is on disk or could not be written,
- :meth:`~PeerShell.wake` at :attr:`~PeerShell.wake_at_s`.
"""

from __future__ import annotations

import math
from collections import Counter
from collections.abc import Callable, Collection, Iterable, Mapping, Sequence
from functools import lru_cache
from typing import Final, Literal, TypeAlias, TypeVar

from msgspec import structs

from agents.core.records import AnyRecord, Bump, JobFailure, LogLine, Stepped, Told, Track
from agents.core.role import (
    RETRY_S,
    Called,
    Compute,
    Drive,
    DropNode,
    Effect,
    Event,
    Heard,
    JobDone,
    Persist,
    Publish,
    Ranged,
    Record,
    Role,
    Scanned,
    SendData,
    WakeAt,
    Woken,
    Written,
)
from agents.driver import (
    BumpingDriver,
    DroppingDriver,
    FallibleDriver,
    MeasuringDriver,
    RidingBody,
    RobotDriver,
    SensingDriver,
    TurningBody,
    VelocityDriver,
    WayDriver,
)
from agents.peer.bump_watch import BumpWatch
from agents.peer.peer_sensors import PeerSensors
from agents.peer.scan_thinning import ScanThinning
from agents.simulated.bodies.battery import SimulatedBattery
from agents.user_logs import stamp_thread
from planning.building import Building
from protocol.buses.bus import Bus, BusEvent, PeerAppeared, PeerVanished, Received, Refused
from protocol.keys import Address, parse, route
from protocol.messages import (
    OPERATORS_KINDS,
    AlarmReport,
    AnyBody,
    ChainReport,
    CoverageReport,
    Envelope,
    EstimateReport,
    GoalReply,
    MalformedMessage,
    MapCorrections,
    OrderReply,
    Point,
    RangeRequest,
    ReliefReport,
    State,
    Steps,
    UnreadableOrder,
    addressee_of,
    decode,
    decode_order,
    encode,
    kind_of,
    subject_of,
)
from protocol.messages.order_fields import find_correlation, find_unknown_fields

MAXIMUM_OPERATORS: Final = 64
"""Greatest number of operators that are remembered. A limit is needed, because the roster does not list operators."""

MAXIMUM_KEYS: Final = 1024
"""Greatest number of zenoh keys that are remembered. Operators can use any number of keys."""

OPERATORS_HEAR: Final = (
    ChainReport,
    EstimateReport,
    AlarmReport,
    OrderReply,
    GoalReply,
    MapCorrections,
    ReliefReport,
    CoverageReport,
)
"""Messages that go into the recording as they are."""

Placed = TypeVar("Placed", Track, RangeRequest)

Refusal: TypeAlias = str
"""Why a publication was refused: "foreign", "malformed", "impersonated", "misplaced", "stale" or "stranger"."""

_NOTHING: Final = (-1, -1)
"""A pair (incarnation, sequence) that precedes the pairs of all real messages."""


def read(publication: Received, layers: Sequence[str] | None = None) -> Heard | Refusal:
    """Return the message of a publication, or why every peer refuses it. ``layers`` are as for ``decode``."""
    address = parse(publication.key)
    if address is None:
        return "foreign"
    is_order = address.kind == "order"
    try:
        envelope = (decode_order if is_order else decode)(publication.payload, layers)
    except MalformedMessage:
        return "malformed"
    if envelope.sender != address.speaker:
        return "impersonated"
    body = envelope.body
    if (kind_of(body), addressee_of(body), subject_of(body)) != (address.kind, address.to, address.about):
        return "misplaced"
    if (address.kind in OPERATORS_KINDS) is not address.operator:
        return "misplaced"
    ignored = find_unknown_fields(publication.payload, Envelope.__struct_fields__).names if is_order else ()
    return Heard(address, envelope, publication if publication.seal else None, ignored)


class PeerShell:
    """One peer: a role, its body and its bus.

    Args:
        role: the peer's logic.
        driver: the peer's body.
        bus: open connection to the team.
        name, team: the names of this peer and of its team, which are parts of its zenoh keys.
        incarnation: the incarnation of this process; greater than in all earlier processes of this name.
        peers: names on the roster. Messages from any other sender are refused, unless the sender is an operator.
        now: returns the mission time, seconds.
        wall_clock: returns the seconds since 1970 (virtual ones in simulation), for the envelopes.
        record: puts a record of this peer into the recording: ``record(time_s, record)``.
        execute: starts a computation. The caller reports its end to :meth:`finish`, after ``execute`` has returned.
        persist: starts to write a promise to disk. The caller reports the end to :meth:`written`, after ``persist`` has
            returned.
        truth: returns the true position of a simulated body, or the reported position of a real body. The recorded
            track and the simulated radio use that position. None: the role's position is recorded.
        drop: leaves a router in the simulated world.
        hears: returns the peers that were heard directly within the last second; None: radio reaches everybody.
        read: :func:`read`; in simulation a cached version that all peers share.
        repeat: publishes only for programs that watch, and not for the other peers; None: the bus publishes for all.
        delivery: the share of messages that arrive from each neighbour; None: radio reaches everybody.
        send_data: sends a payload over the chain, in a channel.
        battery: the battery of a built-in body; None if it has no battery. The body stands while the battery is empty.
        building: the team's building; None on a single floor.
        sensors: the sensors beside the body; None: the peer has none.
    """

    def __init__(
        self,
        role: Role,
        driver: RobotDriver,
        bus: Bus,
        *,
        name: str,
        team: str,
        incarnation: int,
        peers: Collection[str],
        now: Callable[[], float],
        wall_clock: Callable[[], float],
        record: Callable[[float, AnyRecord], None],
        execute: Callable[[Compute], None],
        persist: Callable[[Persist], None],
        truth: Callable[[], Point] | None = None,
        drop: Callable[[DropNode], None] = lambda _: None,
        hears: Callable[[], tuple[str, ...] | None] = lambda: None,
        read: Callable[[Received], Heard | Refusal] = read,
        repeat: Callable[[str, bytes], None] | None = None,
        delivery: Callable[[], Mapping[str, float] | None] = lambda: None,
        send_data: Callable[[str, bytes], None] = lambda _channel, _payload: None,
        battery: SimulatedBattery | None = None,
        building: Building | None = None,
        sensors: PeerSensors | None = None,
    ) -> None:
        self.wake_at_s = math.inf
        """Mission time at which :meth:`wake` is due."""
        self.refused: Counter[Refusal] = Counter()
        """Number of refused publications, by reason."""
        self.faults = 0
        """Number of events on which the role failed."""

        self._role = role
        self._driver = driver
        self._sensors = sensors
        self._follows = driver if isinstance(driver, WayDriver) else None
        self._wheeled = driver if isinstance(driver, VelocityDriver) else None
        self._fallible = driver if isinstance(driver, FallibleDriver) else None
        self._measuring = driver if isinstance(driver, MeasuringDriver) else None
        self._sensing = driver if isinstance(driver, SensingDriver) else None
        self._bumping = driver if isinstance(driver, BumpingDriver) else None
        self._dropping = driver if isinstance(driver, DroppingDriver) else None
        self._dropped: list[tuple[str, Point]] = []
        self._bumps = BumpWatch()
        self._scans = ScanThinning()
        self._turning = driver if isinstance(driver, TurningBody) else None

        self._delivery = delivery
        self._send_data = send_data
        self._battery = battery
        self._bus = bus
        self._middle_x_m = None if building is None else building.middle_x_m
        self._layers = () if building is None else building.layer_names
        self._name = name
        self._team = team
        self._incarnation = incarnation
        self._peers = frozenset(peers)
        self._now = now
        self._wall_clock = wall_clock
        self._record = record
        self._execute = execute
        self._persist = persist
        self._truth = truth
        self._drop = drop
        self._hears = hears
        self._read = read
        self._repeat = repeat or bus.publish

        self._sequence = 0
        self._listened: dict[str, Address] = {}
        """Each key under which this peer has received messages → its address."""
        self._heard: dict[str, tuple[int, int]] = {}
        self._incarnations: dict[str, int] = {}
        """Latest incarnation of each peer. Messages from earlier incarnations are stale, whatever their kind."""
        self._operators: dict[str, tuple[int, int]] = {}
        self._complained: set[tuple[str, str]] = set()
        """Complaints that have been logged once and are only counted from then on."""

    def start(self) -> None:
        """Start the role."""
        now_s = self._now()
        woken = self._look(now_s)
        begin = self._role.handle(woken, now_s) if woken.lost else self._role.start(now_s, woken.position)
        self._carry_out(begin, now_s)

    def take(self, event: BusEvent) -> None:
        """Pass an event of the bus on to the role, unless it is to be refused."""
        if isinstance(event, Received):
            address = self._listened.get(event.key) or self._listen(event.key)
            if address is None:
                return
            message = read(event, self._layers) if address.operator else self._read(event)
            # Read a goal again without checking its layer, so that the person's peer can reply with a refusal.
            if address.kind == "goal" and message == "malformed":
                message = read(event)
            if isinstance(message, str):
                self._refuse(event.key, message, event.payload)
            elif self._is_news(event.key, address, message.envelope):
                self._tell(message, self._now())
                return
            else:
                self._refuse(event.key, "stale")
            if address.operator and address.kind == "order":
                self._tell_dropped(address, message, event.payload)
        elif isinstance(event, Refused):
            self._refuse(event.key, event.why)
        elif event.peer in self._peers and event.peer != self._name:
            self._tell(event, self._now())

    def finish(self, done: JobDone) -> None:
        """Pass the end of a computation on to the role, and record a failure."""
        now_s = self._now()
        if done.failure:
            self._record(now_s, JobFailure(job=done.job, why=done.failure))
        self._tell(done, now_s)

    def written(self, written: Written) -> None:
        """Tell the role that a promise is on disk, or why writing it has failed."""
        self._tell(written, self._now())

    def called(self, person: str) -> None:
        """Tell the role that a person's call for help has reached this peer."""
        self._tell(Called(person), self._now())

    def wake(self, *, scans: bool = True) -> None:
        """Bring the body up to date and wake the role. If ``scans`` is False, a new scan is left in the driver."""
        now_s = self._now()
        self.wake_at_s = math.inf
        woken = self._look(now_s)
        ranges = self._driver.ranges()
        if self._sensors is not None:
            woken, ranges, faults = self._sensors.add_to(woken, ranges, now_s)
            for fault in faults:
                self._record(now_s, fault)

        for router in () if self._dropping is None else self._dropping.take_dropped():
            self._note_drop(DropNode(router))
        if self._dropped:
            woken = structs.replace(woken, dropped=tuple(self._dropped))
            self._dropped = []

        for ranged in ranges:
            self._tell(ranged, now_s)
        if scans and self._sensing is not None and (scan := self._sensing.scan()) is not None:
            self._tell(scan, now_s)
            if (echoes := self._scans.thin(scan, now_s)) is not None:
                self._record(now_s, echoes)

        self._tell(woken, now_s)
        if self.wake_at_s == math.inf:
            self.wake_at_s = now_s + RETRY_S

    def _look(self, now_s: float) -> Woken:
        """Bring the body up to date, and return its readings as a wake-up."""
        self._driver.advance(now_s)
        blocked = self._sensing is not None and self._sensing.is_blocked
        wheeled = self._wheeled
        wheels = None if wheeled is None else wheeled.wheel_limits

        if self._fallible is None:
            heading_rad = None if wheeled is None else wheeled.heading_rad
            pose = self._driver.pose()
            place = pose if self._truth is None else self._truth()
            if blocked and self._bumps.touch(now_s):
                self._record(now_s, Bump(position=place))
            battery = None if self._battery is None else self._battery.follow(place, now_s)
            return Woken(
                position=pose,
                lost=False,
                hears=self._hears(),
                delivery=self._delivery(),
                link_qualities=None,
                blocked=blocked,
                battery=battery,
                heading_rad=heading_rad,
                wheels=wheels,
            )

        for fault in self._fallible.mishaps():
            self._record(now_s, fault)
        measuring = self._measuring
        pose = self._driver.pose()
        qualities, battery = (None, None) if measuring is None else (measuring.link_qualities, measuring.battery)
        lost = self._fallible.lost
        heading_rad = self._fallible.heading_rad
        signals_dbm = None if measuring is None else measuring.signal_strengths
        bumped = self._bumping is not None and self._bumping.has_bumped
        if bumped and self._bumps.touch(now_s):
            self._record(now_s, Bump(position=pose))

        return Woken(
            position=pose,
            lost=lost,
            hears=self._hears(),
            delivery=self._delivery(),
            link_qualities=qualities,
            blocked=blocked,
            battery=battery,
            heading_rad=heading_rad,
            wheels=wheels,
            signals_dbm=signals_dbm,
            bumped=bumped,
        )

    def _listen(self, key: str) -> Address | None:
        """Return the address of a new key if its messages are for this peer, and otherwise None."""
        address = parse(key)
        kind, to = (address.kind, address.to) if address is not None else route(key)
        if kind not in self._role.hears or to not in ("", self._name):
            return None  # most of the traffic ends here, so this check comes first
        if address is None or address.team != self._team:
            self._refuse(key, "foreign")
        elif address.operator or address.speaker in self._peers - {self._name}:
            if len(self._listened) >= MAXIMUM_KEYS:
                self._listened.clear()
            self._listened[key] = address
            return address
        elif address.speaker != self._name:  # otherwise it is this peer's own echo
            self._refuse(key, "stranger")
        return None

    def _is_news(self, key: str, address: Address, envelope: Envelope) -> bool:
        """Whether this message is the latest under its key. If so, it is remembered."""
        speaker = address.speaker
        incarnation = envelope.incarnation
        order = (incarnation, envelope.sequence)
        if address.operator:
            memory = self._operators
        else:
            memory = self._heard
            if incarnation < self._incarnations.get(speaker, -1):
                return False
            self._incarnations[speaker] = incarnation
        if order <= memory.get(key, _NOTHING):
            return False
        memory[key] = order
        if address.operator and len(memory) > MAXIMUM_OPERATORS:
            del memory[next(iter(memory))]
        return True

    def _tell_dropped(self, address: Address, message: Heard | Refusal, payload: bytes) -> None:
        """Make the role reply to an order that is stale, or that ``read`` has refused."""
        if isinstance(message, Heard):
            incarnation, sequence = self._operators[address.key]
            why = (
                f"{address.speaker} has already sent an order with incarnation {incarnation} and sequence {sequence}: "
                "raise 'sequence' with each message, and 'incarnation' with each start of the program"
            )
            self._tell(structs.replace(message, dropped=why), self._now())
        elif correlation := find_correlation(payload):
            if message == "impersonated":
                why = f"the key of the order names {address.speaker}: write that name in 'sender' too"
            elif message == "malformed":
                why = f"the envelope of the order is malformed: {_fault(payload, self._layers)}"
            else:
                key = Address(self._team, address.speaker, "order", operator=True).key
                why = f"the message does not fit its key: publish a body of the kind 'order' under {key}"
            order = UnreadableOrder(correlation=correlation, what="hold", fault=why)
            envelope = Envelope(sender=address.speaker, incarnation=0, sequence=0, sent_at_s=0.0, body=order)
            self._tell(Heard(address, envelope, dropped=why), self._now())

    def _refuse(self, key: str, reason: Refusal, payload: bytes = b"") -> None:
        """Count a refusal.

        The first refusal for each reason and speaker is logged. Foreign and stale messages are frequent, and are never
        logged. For a malformed message the log names the fault, to help the author of the program that sent it.
        """
        self.refused[reason] += 1
        address = parse(key)
        speaker = address.speaker if address is not None and address.speaker in self._peers else "others"
        if reason not in ("foreign", "stale"):
            text = f"refused a message on {key[:100]}: {reason}"
            if reason == "malformed" and (speaker, reason) not in self._complained:
                text += f" ({_fault(payload, self._layers)})"
            self._complain("warning", (speaker, reason), text)

    def _tell(self, event: Event, now_s: float) -> None:
        """Pass an event to the role. If the role fails, only this event is lost."""
        try:
            self._carry_out(self._role.handle(event, now_s), now_s)
        except Exception as problem:
            self.faults += 1
            failure = type(problem).__name__
            kind = event.envelope.kind if isinstance(event, Heard) else type(event).__name__
            self._complain("error", (kind, failure), f"failed to handle {_describe(event)}: {failure}: {problem}"[:400])

    def _carry_out(self, effects: Iterable[Effect], now_s: float) -> None:
        for effect in effects:  # the most frequent first
            if type(effect) is WakeAt:
                self.wake_at_s = effect.time_s
            elif type(effect) is Publish:
                body = effect.body
                if type(body) is RangeRequest:
                    body = self._set_true(body)
                elif type(body) is State:
                    body = self._add_measured(body)
                self._publish(body, repeats=effect.repeats)
                if isinstance(body, OPERATORS_HEAR):
                    self._record(now_s, Told(body=body))
                elif type(body) is Steps:
                    self._record(now_s, Stepped(steps=body))
            elif type(effect) is Record:
                record = effect.record
                self._record(now_s, self._set_true(record) if type(record) is Track else record)
            elif type(effect) is Drive:
                self._drive(effect, now_s)
            elif type(effect) is Compute:
                stamp_thread()  # a simulation runs the job in this thread
                self._execute(effect)
            elif type(effect) is DropNode:
                self._drop_router(effect)
            elif type(effect) is SendData:
                self._send_data(effect.channel, effect.payload)
            elif type(effect) is Persist:
                self._persist(effect)

    def _drop_router(self, drop: DropNode) -> None:
        if self._dropping is None:
            self._note_drop(drop)
        else:
            self._dropping.drop_router(drop.name)

    def _note_drop(self, drop: DropNode) -> None:
        self._drop(drop)
        self._dropped.append((drop.name, self._driver.pose()))

    def _drive(self, command: Drive, now_s: float) -> None:
        if self._battery is not None and self._battery.charge <= 0.0:
            command = Drive((0.0, 0.0))
        self._bumps.tell(command, now_s)
        if command.rides_to is not None and isinstance(self._driver, RidingBody):
            self._driver.ride(command.rides_to)
        if command.may_turn and self._turning is not None:
            self._turning.may_turn(command.for_s)
        elif command.wheels is not None and self._wheeled is not None:
            self._wheeled.turn_wheels(*command.wheels, command.for_s)
        elif self._follows is None:
            self._driver.drive(command.velocity, command.for_s)
        else:
            self._follows.follow(command.way, math.hypot(*command.velocity), command.for_s)

    def _add_measured(self, state: State) -> State:
        """Return the report with two values that the role does not know: the heading, and the peers that are heard."""
        if self._fallible is not None and self._fallible.heading_rad is not None:
            state = structs.replace(state, heading_rad=self._fallible.heading_rad)
        return state if (hears := self._hears()) is None else structs.replace(_shortened(state), hears=hears)

    def _set_true(self, what: Placed) -> Placed:
        """Return a track or a range request with a simulated body's true position, and with the heading if known."""
        if type(what) is Track and (body := self._fallible or self._wheeled) is not None:
            what = structs.replace(what, heading_rad=body.heading_rad)
        return what if self._truth is None else structs.replace(what, position=self._truth())

    def _publish(self, body: AnyBody, *, repeats: bool) -> None:
        envelope = Envelope(
            sender=self._name,
            incarnation=self._incarnation,
            sequence=self._sequence,
            sent_at_s=round(self._wall_clock(), 4),
            body=body,
        )
        self._sequence += 1
        key = _key(self._team, self._name, kind_of(body), addressee_of(body), subject_of(body))
        (self._repeat if repeats else self._bus.publish)(key, encode(envelope, self._middle_x_m))

    def _complain(self, level: Literal["warning", "error"], what: tuple[str, str], text: str) -> None:
        if what not in self._complained:
            self._complained.add(what)
            self._record(self._now(), LogLine(level=level, text=f"{text}; repeats are only counted"))


@lru_cache(maxsize=1024)
def _key(team: str, speaker: str, kind: str, to: str, about: str) -> str:
    return Address(team, speaker, kind, to=to, about=about).key


def _shortened(state: State) -> State:
    """Round a steering robot's state to millimetres, to save airtime. Reserved areas do not depend on these values."""
    if state.driving is None:
        return state
    position, velocity, *path = [(round(x, 3), round(y, 3)) for x, y in (state.position, state.velocity, *state.path)]
    return structs.replace(state, position=position, velocity=velocity, path=tuple(path))


def _fault(payload: bytes, layers: Sequence[str]) -> str:
    """Return the reason why a message is malformed."""
    try:
        decode(payload, layers)
    except MalformedMessage as problem:
        return str(problem)[:200]
    return ""


def _describe(event: Event) -> str:
    match event:
        case Heard(_, envelope):
            return f"{envelope.kind} from {envelope.sender}"
        case JobDone(job):
            return f"the result of {job}"
        case Written():
            return "a finished write to disk"
        case PeerAppeared(peer) | PeerVanished(peer):
            return f"the arrival or departure of {peer}"
        case Ranged():
            return "a range"
        case Scanned():
            return "a scan"
        case Called():
            return "a mayday"
        case Woken():
            return "a timer"
