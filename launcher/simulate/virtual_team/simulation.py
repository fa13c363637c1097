"""A whole mission in virtual time, in one process: the live system's roles on a seeded network."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import replace
from typing import TYPE_CHECKING, Final

from msgspec import structs

from agents.core.mission_seed import seeded
from agents.core.records import AnyRecord, Carried, ChannelUse
from agents.mission import Mission
from agents.peer.composition import Casting
from agents.user_logs import recording_user_logs
from launcher.describe.scenario_file.fault_timetable import Timetable
from launcher.garbage import seldom_collected
from launcher.review.trace.kept_records import KeptRecords
from launcher.review.trace.lean_records import without_drawings
from launcher.review.trace.mission_trace import MissionTrace
from launcher.run.live.true_roles import TrueRoles
from launcher.simulate.virtual_team.fault_injection import FaultInjection
from launcher.simulate.virtual_team.ground_audit import GroundAudit
from launcher.simulate.virtual_team.shared_channel import SharedChannel
from launcher.simulate.virtual_team.simulated_peer import SimulatedPeer, draw_phases_s, holds_lease
from launcher.simulate.virtual_team.simulated_radio import SimulatedRadio
from launcher.simulate.virtual_team.simulator_clock import keep_step
from planning.environment import Environment
from protocol.buses.simulated_bus import SimulatedNetwork, VirtualTime

if TYPE_CHECKING:
    from agents.reporting.recording.recorder import Recorder

UNTIL_TOLD_S: Final = 60.0
"""Duration of a mission that does not state its duration."""

COUNTED_S: Final = 1.0
"""Time between two records of what the peers have sent."""

WORLD: Final = "launcher"
"""Faults are recorded under this name."""


class SimulatedTeam:
    """All peers of a mission on one network, before anything has happened.

    Args:
        mission: the mission, as live processes would read it.
        casting: the factory of roles and bodies.
        record: takes the true time, a peer's name, and a record.
        faults: a timetable that is checked against the roster
            (:func:`launcher.describe.scenario_file.fault_timetable.checked`).
        loss: probability that a peer misses a message.
        watch: is called with a peer after each event that it has handled.
    """

    def __init__(
        self,
        mission: Mission,
        casting: Casting,
        record: Callable[[float, str, AnyRecord], None],
        *,
        faults: Timetable | None = None,
        loss: float = 0.0,
        watch: Callable[[SimulatedPeer], None] | None = None,
    ) -> None:
        mission = mission.as_run()
        self.time = time = VirtualTime()
        self.network = SimulatedNetwork(time, mission.seed, loss=loss)
        self.carried: list[tuple[float, str, Carried]] = []
        """The users' messages that have arrived so far, each with its true time and the peer that received it."""

        def note(time_s: float, peer: str, what: AnyRecord) -> None:
            if type(what) is Carried:
                self.carried.append((time_s, peer, what))
            record(time_s, peer, what)

        self.physics = physics = casting.truth.physics(mission)
        """The external simulator that acts as the world; None if there is none."""
        casting = casting.staged(
            lambda: time.now_s,
            lambda name: self.peers[name].place,
            physics,
            put_down_at=lambda name: self.peers[name].put_down_at,
        )

        self.peers: dict[str, SimulatedPeer] = {
            entry.name: SimulatedPeer(time, self.network, casting, mission, entry.name, note, watch)
            for entry in mission.processes
        }
        persons = {person.name: self.peers[person.name] for person in mission.persons if person.name in self.peers}
        for peer in self.peers.values():
            peer.persons = persons
        for router, carrier in mission.carriers.items():
            self.peers[router].carrier = self.peers.get(carrier)

        self.faults = FaultInjection(
            time=time,
            network=self.network,
            peers=self.peers,
            timetable=faults or Timetable(),
            leader=self.leader,
            roles=TrueRoles(mission, casting, None if physics is None else physics.sees),
            note=lambda mishap: record(time.now_s, WORLD, mishap),
        )

        if physics is not None:
            keep_step(
                time,
                physics,
                mission.control_hz,
                lambda: (
                    {name: person.place for name, person in persons.items()}
                    | casting.truth.bystanders_at(mission.seed, time.now_s)
                ),
                lambda: [peer.place for peer in self.peers.values()],
            )

        self._channel = SharedChannel() if mission.radio.model == "path-loss" else None
        if self._channel is not None:
            self.network.channel = self._channel.send
        if mission.radio.model != "ideal":
            coverage = casting.truth.coverage(mission)
            SimulatedRadio(time, self.network, self.peers, coverage, casting.truth.changing, self._channel, persons)
        if self._channel is not None or mission.talks:
            time.call_at(COUNTED_S, self._count, record)

        self.breaches: Mapping[tuple[str, str], str] = {}
        """(Robot, rule) → a description of the robot's first breach of that rule against collisions."""
        if mission.motion == "steering":
            building = casting.environment.building
            audit = GroundAudit(mission, time, self.peers, has_pushes=physics is not None, building=building)
            self.breaches = audit.ledger.breaches

        for name, phase_s in draw_phases_s(mission).items():
            time.call_at(phase_s, self._begin, self.peers[name])

    def _count(self, record: Callable[[float, str, AnyRecord], None]) -> None:
        """Record what the peers have sent since the last call, and schedule the next call."""
        sent, arrived = (
            sum(counts) for counts in zip(*(one.count_voice() for one in self.peers.values()), strict=True)
        )
        use = ChannelUse(voice_sent=sent, voice_arrived=arrived)
        if (channel := self._channel) is not None:
            use = structs.replace(
                use, frames=channel.frames, length_bytes=channel.length_bytes, airtime_s=channel.used_s
            )
            channel.frames = 0
            channel.length_bytes = 0
            channel.used_s = 0.0
        record(self.time.now_s, WORLD, use)
        self.time.call_at(self.time.now_s + COUNTED_S, self._count, record)

    def _begin(self, peer: SimulatedPeer) -> None:
        if not self.faults.keep_away(peer.name):  # a peer that a fault kills at time 0 starts later, or never
            peer.start()

    def leader(self) -> str | None:
        """Return the name of the peer that holds an unexpired lease now; None if no peer does."""
        return next((name for name, peer in self.peers.items() if holds_lease(peer)), None)


def simulate(
    mission: Mission,
    environment: Environment,
    *,
    recorder: Recorder | None = None,
    duration_s: float | None = None,
    seed: int | None = None,
    loss: float = 0.0,
    faults: Timetable | None = None,
    casting: Casting | None = None,
    conduct: Callable[[SimulatedTeam, float], float] | None = None,
    observe: Callable[[float, str, AnyRecord], None] | None = None,
) -> MissionTrace:
    """Run a mission in virtual time.

    Args:
        mission: the mission, as live processes would read it.
        environment: its map.
        recorder: takes every record, and what plug-ins pass to ``rerun.log``. The caller closes it.
        duration_s: replaces the mission's duration. It is 60 s if neither is given.
        seed: replaces the mission's seed. Equal seeds give equal traces, to the last bit. The global generators of
            Python and numpy are also seeded with it during the mission.
        loss: probability that a peer misses a message.
        faults: a timetable that is checked against the roster
            (:func:`launcher.describe.scenario_file.fault_timetable.checked`).
        casting: the factory of a mission that differs only in seed and duration. Passing it avoids building another
            factory. If the true floor and its scenery differ from the map, this factory supplies them.
        conduct: runs the team until the given end, or stops earlier, and returns the time at which it stopped. With
            None, the mission runs to its end at once.
        observe: is called with the time, the peer and the content of every record.

    Returns:
        The trace of all that the peers have recorded.

    Raises:
        ValueError: the map has no room for a peer at its start, or cannot be planned on, or the loss is not a
            probability.
    """
    mission = structs.replace(mission.as_run(), seed=mission.seed if seed is None else seed)
    ends_s = duration_s or mission.duration_s or UNTIL_TOLD_S
    records = KeptRecords()

    def record(time_s: float, peer: str, what: AnyRecord) -> None:
        records.add(time_s, peer, without_drawings(what))
        if recorder is not None:
            recorder.record(time_s, peer, what)
        if observe is not None:
            observe(time_s, peer, what)

    casting = Casting(mission, environment) if casting is None else casting.recast(mission)
    with seeded(mission.seed), seldom_collected():
        team = SimulatedTeam(mission, casting, record, faults=faults, loss=loss)
        with recording_user_logs(recorder, lambda: team.time.now_s):
            if conduct is None:
                team.time.run_until(ends_s)
            else:
                ends_s = conduct(team, ends_s)

        trace = MissionTrace.of(
            records, mission, ends_s, casting.true_floor, casting.scenery, casting.environment.space
        )
        testimony = None if team.physics is None else team.physics.testimony
        return replace(trace, testimony=testimony, breaches=tuple(team.breaches.values()))
