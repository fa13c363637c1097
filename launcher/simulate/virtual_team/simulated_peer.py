"""A peer in virtual time. It can crash, hang and restart, and has its own clock and disk.

Role, shell and body are those of the live system. Only the process is simulated: it sleeps until its next action is
due, and delivers results of computations after a set delay.
"""

from __future__ import annotations

import math
from collections.abc import Callable, Mapping
from functools import cache, lru_cache, partial
from typing import TYPE_CHECKING, Final, TypeVar

import numpy as np

from agents.belief.links.data_routes import DataRoutes
from agents.belief.locating.shared_estimate import SharedEstimate
from agents.belief.team.election import Allegiance
from agents.core.records import AnyRecord
from agents.core.role import Compute, JobDone, Persist, Role, Written
from agents.peer.passing_on import heard_kinds, pass_on
from agents.peer.shell import PeerShell, read
from agents.simulated.bodies.battery import SimulatedBattery
from agents.simulated.bodies.differential import DifferentialDriver
from agents.simulated.person_ranges import PersonRanges
from launcher.simulate.virtual_team.shared_channel import BlankSeals
from launcher.simulate.virtual_team.simulated_data import VOICE_S, SimulatedData
from launcher.simulate.virtual_team.simulated_hardware import SimulatedClock, SimulatedDisk, TrueBody, true_body
from protocol.buses.bus import BusEvent, Received
from protocol.buses.inbox import Inbox
from protocol.election.promises import decode_promise, read_instructions
from protocol.keys import CARRY, route
from protocol.relaying.packing import Packer
from protocol.relaying.parcels import Opened, open_packed

if TYPE_CHECKING:
    from agents.mission import Mission
    from agents.peer.composition import Casting, PeerBody
    from protocol.buses.simulated_bus import SimulatedNetwork, VirtualTime
    from protocol.carrying.channels import Lane
    from protocol.messages import Point
    from protocol.relaying.relaying_bus import RelayingBus

APart = TypeVar("APart")

read_shared: Final = lru_cache(maxsize=4096)(read)
"""Decodes a message, with a cache. Messages are immutable, so all receivers and the rules share them."""


_packer: Final = cache(Packer)


@lru_cache(maxsize=256)
def unpack_shared(packed: bytes) -> Opened | None:
    """Decode the compact form in which peers forward messages. All receivers share the result."""
    return open_packed(_packer(), packed)


class SimulatedPeer:
    """The successive processes of one peer. They share one body, one clock and one disk.

    Args:
        time: true time.
        network: the team's network.
        casting: the factory of role and body.
        mission: the mission, whose roster lists the peer.
        name: the peer's name.
        record: takes the true time, the peer's name, and a record.
        watch: is called after each event that the peer has handled.
    """

    def __init__(
        self,
        time: VirtualTime,
        network: SimulatedNetwork,
        casting: Casting,
        mission: Mission,
        name: str,
        record: Callable[[float, str, AnyRecord], None],
        watch: Callable[[SimulatedPeer], None] | None = None,
    ) -> None:
        self.name = name
        self.clock = SimulatedClock()
        self.disk = SimulatedDisk(time, f"{mission.seed}/{name}/disk")
        self.shell: PeerShell | None = None
        """The shell of the present process; None while there is no process."""
        self.role: Role | None = None
        self.allegiance: Allegiance | None = None
        """The role's component for the leader lease, if it has one."""
        self.incarnation = -1
        """The incarnation of the latest process."""
        self.nodes: dict[str, Point] = {}
        """The positions of the nodes and routers that the peer has dropped (:class:`~agents.core.role.DropNode`), by
        name."""
        self.carrier: SimulatedPeer | None = None
        """For a router, the peer that carries it at the start; None for any other peer."""
        self.persons: Mapping[str, SimulatedPeer] = {}
        """The persons whom the built-in radio ranges directly, by name. Any other person is asked over the bus."""
        self.has_radio = True
        """False while a fault keeps the peer from sending and receiving."""
        self._battery = SimulatedBattery.of(mission, name)

        self.watch = watch
        """A hook that is called after each event that the peer has handled."""
        self.said: Callable[[SimulatedPeer, str, bytes], None] | None = None
        """A hook that is called with the key and payload of each message before it is sent."""
        self.audit: Callable[[SimulatedPeer, str, bytes], None] | None = None
        """A hook like :attr:`said`, for the simulation's own check of the reserved areas."""

        self._time = time
        self._network = network
        self._casting = casting
        self._mission = mission
        self._record = record

        self._body: PeerBody | None = None
        self._pace = 1.0
        self._mover: TrueBody | None = None
        self._parts: dict[type[object], object] = {}

        self._due_s = math.inf
        self._relaying: RelayingBus | None = None
        """The relaying bus of the present process; None if the radio is ideal."""
        self._relays_at_s = math.inf
        self._data: SimulatedData | None = None
        """The data carrier of the latest process; None if the mission carries no data."""
        self.inbox: Inbox[JobDone | Written] | None = None
        """Holds arriving events while the process is paused; None while the process runs."""
        self._held: list[tuple[str, bytes]] | None = None
        """Messages that the process was about to send when it was paused. With None, messages are sent at once."""

    @property
    def runs(self) -> bool:
        """Whether there is a process that is not paused."""
        return self.shell is not None and self.inbox is None

    @property
    def now_s(self) -> float:
        """The time that the peer's clock shows."""
        return self.clock.read(self._time.now_s)

    @property
    def true_s(self) -> float:
        """True time."""
        return self._time.now_s

    @property
    def drives_until_s(self) -> float:
        """True time at which the body stops without further commands. It may lie in the past."""
        return -math.inf if self._mover is None else self._mover.until_s

    def part(self, kind: type[APart]) -> APart | None:
        """Return the present role's component of this kind; None if there is none."""
        if kind not in self._parts:
            parts = getattr(self.role, "parts", ())
            self._parts[kind] = next((part for part in parts if isinstance(part, kind)), None)
        return self._parts[kind]  # type: ignore[return-value]

    @property
    def place(self) -> Point:
        """The present position of the peer's body."""
        if self.carrier is not None:
            return self.put_down_at or self.carrier.place
        if self._body is None:
            return self._mission.entry(self.name).start
        return self._body.place_at(self._time.now_s)

    @property
    def put_down_at(self) -> Point | None:
        """The position at which this router was dropped; None while it is carried, and for any other peer."""
        return None if self.carrier is None else self.carrier.nodes.get(self.name)

    @property
    def heading_rad(self) -> float:
        """The body's heading at the last :attr:`place`; NaN if it has no heading."""
        heading_rad: float | None = getattr(self._body, "heading_rad", None)
        return math.nan if heading_rad is None else heading_rad

    def start(self) -> None:
        """Start a process if there is none: it joins the network, and its role begins."""
        if self.shell is not None:
            return

        self.incarnation += 1
        promise = decode_promise(
            self.disk.content,
            file=f"the simulated disk of {self.name}",
            team=self._mission.team,
            voter=self.name,
            incarnation=self.incarnation,
        )
        instructed = read_instructions(self.disk.content)

        role, body = self._casting.cast(
            self.name,
            incarnation=self.incarnation,
            promise=promise,
            instructed=instructed,
            now_s=self.now_s,
            body=self._body,
        )
        self._body = body = self._body or body
        body.pace = self._pace

        self.role = role
        self._parts.clear()
        self.allegiance = self.part(Allegiance)
        for part in getattr(role, "parts", ()):
            if isinstance(part, SharedEstimate):
                part.record_from(0.0)
            elif isinstance(part, PersonRanges):
                part.locate = partial(self._locate_person, part.person)

        self._mover = true_body(body, self._time, self.clock)
        self._join(role)
        self.shell = shell = PeerShell(
            role,
            self._mover,
            self,
            name=self.name,
            team=self._mission.team,
            incarnation=self.incarnation,
            peers=[entry.name for entry in self._mission.roster],
            now=self._read_clock,
            wall_clock=lambda: self._mission.epoch_unix_s + self.now_s,
            record=self._note,
            execute=self._execute,
            persist=self._persist,
            truth=lambda: body.place if self.carrier is None else self.place,
            drop=lambda node: self.nodes.update({node.name: node.position or body.place}),
            hears=lambda: None if self._relaying is None else self._relaying.neighbours,
            read=read_shared,
            repeat=self._repeat,
            delivery=lambda: None if self._relaying is None else self._relaying.delivery,
            send_data=self.send_data,
            battery=self._battery,
            building=self._casting.environment.building,
        )

        shell.start()
        self._sleep()
        self._relay_later()

    def _join(self, role: Role) -> None:
        """Attach a new process to the network, with its relay and its carrier if the mission needs them."""
        mission = self._mission
        incarnation = self.incarnation
        has_data = (
            bool(mission.says)
            or mission.talks
            or not mission.person_traits.keys().isdisjoint(mission.carriers.values())
        )
        kinds = {*heard_kinds(mission, role.hears), *([CARRY] if has_data else [])}

        self._bus = self._network.attach(self.name, self._take, kinds=kinds)
        self._relaying = relaying = pass_on(
            mission,
            self.name,
            incarnation,
            self._bus,
            kinds=role.hears,
            deliver=self._hand_over,
            now=self._read_clock,
            record=self._note,
            decode=unpack_shared,
            role=role,
            seals=BlankSeals(self.name, incarnation) if mission.radio.model == "path-loss" else None,
        )

        if not has_data or (routes := self.part(DataRoutes)) is None:
            return
        kept = b"" if self._data is None else self._data.kept
        self._data = data = SimulatedData(
            time=self._time,
            carrier=routes.carrier(incarnation, kept, None if relaying is None else relaying.reached),
            team=mission.team,
            bus=self._bus,
            runs=lambda: self.runs and self.incarnation == incarnation,
            record=self._note,
            kept=kept,
            called=self._called if self.name == mission.base_station.name else lambda _: None,
            relay=None if relaying is None else self._carry,
        )

        if relaying is not None:
            relaying.take_data = lambda arrived: data.hear(*arrived)
        if (person := mission.person_traits.get(self.name)) is not None and person.talks and incarnation == 0:
            self._time.call_at(self._time.now_s + VOICE_S, self._talk, person.enters_s, person.leaves_s)

    def send_data(self, channel: str, payload: bytes) -> None:
        """Send a message over the chain, if the mission carries data."""
        if self._data is not None:
            self._data.put(channel, payload)

    def count_voice(self) -> tuple[int, int]:
        """Return how many voice packets the peer has sent and received since the last call."""
        if (data := self._data) is None:
            return 0, 0
        counts = (data.voice_sent, data.voice_arrived)
        data.voice_sent = 0
        data.voice_arrived = 0
        return counts

    def _talk(self, from_s: float, until_s: float | None) -> None:
        if self._data is not None and self.runs and self._time.now_s >= from_s:
            self._data.talk()
        if until_s is None or self._time.now_s < until_s:
            self._time.call_at(self._time.now_s + VOICE_S, self._talk, from_s, until_s)

    def _carry(self, to: str, lane: Lane, payload: bytes) -> None:
        if self._relaying is not None:
            self._relaying.carry(to, lane, payload)
            self._relay_later()

    def kill(self, *, lose_disk: bool = False, noticed_after_s: float = 0.0) -> None:
        """End the process at once. The body stops when its last command expires, or when its drive's own timeout ends.

        Args:
            lose_disk: whether its disk is emptied.
            noticed_after_s: delay until the other peers see that this peer's liveliness token has vanished.
        """
        if self.shell is not None:
            self._abandon_body()
            self.disk.fail()
            self._bus.close(noticed_after_s)
            self.shell = self.role = self.allegiance = self.inbox = self._held = self._relaying = None
            self._parts.clear()
            self._due_s = self._relays_at_s = math.inf
        if lose_disk:
            self.disk.content = None

    def pause(self, *, speaking: bool = False) -> None:
        """Pause the process as SIGSTOP does.

        Args:
            speaking: pause it after its next event, before it sends the messages of that event.
        """
        if self.shell is not None and self.inbox is None:
            if speaking:
                self._held = []
            else:
                self.inbox = Inbox()
                self._abandon_body()

    def _abandon_body(self) -> None:
        if isinstance(self._body, DifferentialDriver):
            self._body.advance(self._time.now_s)
            self._body.abandon()

    def resume(self) -> None:
        """Resume the process as SIGCONT does: it sends what it held back, then handles what has arrived."""
        held = self._held
        self._held = None
        waiting = self.inbox
        self.inbox = None
        for key, payload in held or ():
            self._send(key, payload)
        for event in waiting.wait(0.0) if waiting is not None else ():
            self._pass_on(event)
        self._sleep()
        self._wake(self._due_s)
        self._relay(self._relays_at_s)
        if self._data is not None:
            self._data.resume()

    def set_clock(self, rate: float, ahead_s: float | None = None) -> None:
        """Change the clock's rate. A clock in use does not jump."""
        self.clock.change(rate, self._time.now_s, ahead_s if self.shell is None else None)
        self._due_s = self._relays_at_s = math.inf
        self._sleep()
        self._relay_later()

    def set_pace(self, pace: float) -> None:
        """From now on, let the body drive only this share of the commanded speed."""
        self._pace = pace
        if self._body is not None:
            self._body.advance(self._time.now_s)
            self._body.pace = pace

    def set_radio(self, *, works: bool) -> None:
        """Set whether the peer's radio works. A dead radio also cuts a robot or a router off from the operators.

        Operators stand beside the base station and the persons, so a dead radio does not cut these peers off from the
        operators.
        """
        self.has_radio = works
        if self._mission.entry(self.name).role in ("robot", "router"):
            self._network.set_reach_of_operators(self.name, reaches=works)

    def publish(self, key: str, payload: bytes) -> None:
        """Send a message. The shell uses this peer as its bus."""
        self._show(key, payload)
        if self._held is None:
            self._send(key, payload)
        else:
            self._held.append((key, payload))

    def _repeat(self, key: str, payload: bytes) -> None:
        self._show(key, payload)
        if self._held is None:
            (self._relaying or self._bus).repeat(key, payload)

    def _show(self, key: str, payload: bytes) -> None:
        if self.audit is not None:
            self.audit(self, key, payload)
        if self.said is not None:
            self.said(self, key, payload)

    def _send(self, key: str, payload: bytes) -> None:
        (self._relaying or self._bus).publish(key, payload)

    def close(self) -> None:
        """Do nothing: :meth:`kill` closes the bus."""

    def _locate_person(self, name: str) -> tuple[Point, Point] | None:
        """Return the positions of this peer and of a person.

        Returns None while a fault affects the link between the two. The ranging then uses real messages, on which the
        fault acts. A dead radio does not count as such a fault, because another device measures the ranges.
        """
        person = self.persons.get(name)
        if person is None or not person.runs:
            return None
        if self.has_radio and person.has_radio and not self._network.is_sound(self.name, person.name):
            return None
        return self.place, person.place

    def _called(self, person: str) -> None:
        if self.shell is not None:
            self.shell.called(person)
            self._end_event()

    def _note(self, _: float, record: AnyRecord) -> None:
        """Record with the true time, not with that of the peer's clock."""
        self._record(self._time.now_s, self.name, record)

    def _read_clock(self) -> float:
        return self.clock.read(self._time.now_s)

    def _take(self, event: BusEvent) -> None:
        if self._data is not None and isinstance(event, Received) and route(event.key)[0] == CARRY:
            if self.runs:
                self._data.hear(event.payload)
        elif self.inbox is not None:
            self.inbox.put(event)
        elif self.shell is not None:
            (self._relaying or self.shell).take(event)
            self._end_event()

    def _hand_over(self, event: BusEvent) -> None:
        """Pass an event to the role. It may have come over any number of hops."""
        if self.shell is not None:
            self.shell.take(event)

    def _deliver_result(self, incarnation: int, event: JobDone | Written) -> None:
        """Deliver the result of a computation or a write, if the process that began the work still runs."""
        if self.shell is None or self.incarnation != incarnation:
            return
        if self.inbox is None:
            self._pass_on(event)
        else:
            self.inbox.put(event)

    def _pass_on(self, event: BusEvent | JobDone | Written) -> None:
        shell = self.shell
        assert shell is not None
        if isinstance(event, JobDone):
            shell.finish(event)
        elif isinstance(event, Written):
            shell.written(event)
        else:
            (self._relaying or shell).take(event)
        self._end_event()

    def _end_event(self) -> None:
        if self._held is not None and self.inbox is None:
            self.inbox = Inbox()
        if self.watch is not None:
            self.watch(self)
        if self.shell is not None and self.shell.wake_at_s != self._due_s:
            self._sleep()
        self._relay_later()

    def _execute(self, job: Compute) -> None:
        delay_s = self._mission.planning_delay_s
        done = run_job(job, delay_s)
        self._time.call_at(self._time.now_s + delay_s, self._deliver_result, self.incarnation, done)

    def _persist(self, what: Persist) -> None:
        incarnation = self.incarnation
        self.disk.write(what, lambda written: self._deliver_result(incarnation, written))

    def _sleep(self) -> None:
        """Schedule :meth:`_wake` for when the shell is due. Outdated calls have no effect."""
        if self.shell is not None and self.inbox is None and self.shell.wake_at_s != self._due_s:
            self._due_s = self.shell.wake_at_s
            self._time.call_at(self.clock.when(self._due_s), self._wake, self._due_s)

    def _wake(self, due_s: float) -> None:
        if due_s == self._due_s and self.runs and self.now_s >= due_s:
            assert self.shell is not None
            self._due_s = math.inf
            self.shell.wake()
            self._end_event()

    def _relay_later(self) -> None:
        """Schedule :meth:`_relay` for when the relaying bus is due. Outdated calls have no effect."""
        if self._relaying is not None and (due_s := self._relaying.relay.next_s) < self._relays_at_s:
            self._relays_at_s = due_s
            # A link that has never sent anything is due at minus infinity.
            self._time.call_at(self._time.now_s if due_s == -math.inf else self.clock.when(due_s), self._relay, due_s)

    def _relay(self, due_s: float) -> None:
        if due_s == self._relays_at_s and self._relaying is not None and self.runs and self.now_s >= due_s:
            self._relays_at_s = math.inf
            self._relaying.wake()
            self._end_event()


def draw_phases_s(mission: Mission) -> dict[str, float]:
    """Draw the start time of each peer from the seed, because the control loops of real processes are out of phase."""
    names = [entry.name for entry in mission.processes]
    phases_s = np.random.default_rng([mission.seed, len(names)]).uniform(0.0, 1.0 / mission.control_hz, len(names))
    return dict(zip(names, phases_s.tolist(), strict=True))


def run_job(job: Compute, delay_s: float) -> JobDone:
    """Run a job at once. The result reports the modelled delay as the job's duration."""
    try:
        return JobDone(job.job, job.function(*job.arguments), delay_s, "")
    except Exception as problem:
        return JobDone(job.job, None, delay_s, f"{type(problem).__name__}: {problem}")


def holds_lease(peer: SimulatedPeer) -> bool:
    """Whether a peer, paused or not, believes that it holds an unexpired lease."""
    if peer.allegiance is None:
        return False
    election = peer.allegiance.election
    return election.term is not None and peer.now_s < election.lease_until_s
