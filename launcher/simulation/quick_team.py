"""The second level of detail of a simulation: a team without messages, election or agreement, and with one estimate.

Policy, choice of motion, limits, bodies, sensors and persons are those of the full simulation
(:mod:`agents.peer.quick`). What a peer says reaches at once all peers that true links join it to, and nobody else. The
leader is where a majority of the voters is, so a robot that is cut off from there gets no orders and no ground. Only
ranges always reach the one estimate, because a real robot that is cut off still has its own.
"""

from __future__ import annotations

import math
from collections.abc import Callable
from functools import partial

import numpy as np

from agents.hardware.simulated_battery import SimulatedBattery
from agents.mind import Mind
from agents.mission import Mission
from agents.peer.composition import Casting, PeerBody
from agents.peer.quick.direct_shell import DirectShell
from agents.records import AnyRecord, Taken
from agents.role import Compute, Heard
from agents.simulated.person_ranges import PersonRanges
from launcher.scenario_file.scenario import ScenarioFault
from launcher.simulation.simulated_peer import draw_phases_s, run_job
from launcher.simulation.simulated_radio import LOOK_S
from planning.arrays import Floats
from planning.environment.connectivity import component_labels
from planning.radio.coverage import LIVE_SHARE
from protocol.buses.simulated_bus import VirtualTime
from protocol.election import LEASE_S
from protocol.messages import Point


def check_quick(mission: Mission, casting: Casting, *, has_faults: bool) -> None:
    """Raise a ScenarioFault, whose text is one sentence, if a mission has something that a quick tour cannot show."""
    if beyond := beyond_quick(mission, casting, has_faults=has_faults):
        raise ScenarioFault(f"a quick tour cannot show {beyond}; remove that from the mission, or simulate it in full")


def beyond_quick(mission: Mission, casting: Casting, *, has_faults: bool) -> str:
    """What a mission has that a quick tour cannot show; empty if it has nothing of that kind."""
    has = {
        "faults or lost messages": has_faults,
        "robots that drive in stages": mission.as_run().motion == "stages",
        "an auction": mission.topology == "auction",
        "texts or maydays of the person": any(person.says for person in mission.person_traits.values()),
        "drivers": mission.drivers,
        "another simulator": casting.scenery.simulator is not None,
    }
    return next((what for what, value in has.items() if value), "")


class QuickPeer:
    """One peer of a quick team: it sleeps until its mind is due, and delivers results of jobs after a set delay."""

    def __init__(self, team: QuickTeam, mission: Mission, name: str, mind: Mind, body: PeerBody) -> None:
        self.name, self.hears, self._time, self._body = name, mind.hears, team.time, body
        self._delay_s, self._due_s, time = mission.planning_delay_s, math.inf, team.time
        self.shell = DirectShell(
            mind, body, team.deliver, name=name, team=mission.team, incarnation=0, peers=(), now=lambda: time.now_s,
            wall_clock=lambda: mission.epoch_unix_s + time.now_s, record=partial(team.note, name),
            execute=self._execute, persist=lambda _: None, truth=lambda: body.place,
            drop=lambda _: team.nodes.append(body.place), hears=lambda: team.neighbours.get(name),
            delivery=lambda: team.delivery.get(name), battery=SimulatedBattery.of(mission, name),
        )  # fmt: skip

    @property
    def place(self) -> Point:
        """Where its body is now."""
        return self._body.place_at(self._time.now_s)

    def do(self, step: Callable[..., None], *arguments: object) -> None:
        """Make one call of the shell, and sleep until the mind is due."""
        step(*arguments)
        if (due_s := self.shell.wake_at_s) != self._due_s:
            self._due_s = due_s
            self._time.call_at(due_s, self._wake, due_s)

    def _wake(self, due_s: float) -> None:
        if due_s == self._due_s:
            self._due_s = math.inf
            self.do(self.shell.wake)

    def _execute(self, job: Compute) -> None:
        self._time.call_at(self._time.now_s + self._delay_s, self.do, self.shell.finish, run_job(job, self._delay_s))


class QuickTeam:
    """All peers of a quick tour, before anything has happened.

    Args:
        mission: has nothing that is :func:`beyond_quick`.
        casting: provides minds and bodies.
        record: takes true time, name, and record.
    """

    def __init__(self, mission: Mission, casting: Casting, record: Callable[[float, str, AnyRecord], None]) -> None:
        self.time = time = VirtualTime()
        self.nodes: list[Point] = []
        """Where robots have left nodes behind."""
        self.neighbours: dict[str, tuple[str, ...]] = {}
        self.delivery: dict[str, dict[str, float]] = {}
        """For each peer, whom it hears directly, and the share of their messages; empty if radio reaches everybody."""
        self._record, self._roster, self._head = record, mission.voters, mission.base_station.name
        casting = casting.staged(lambda: time.now_s, lambda name: self.peers[name].place)
        phases_s = draw_phases_s(mission)
        cast = casting.cast_quick(phases_s, lambda: time.now_s < self._majority_s + LEASE_S)
        self.peers: dict[str, QuickPeer] = {name: QuickPeer(self, mission, name, *one) for name, one in cast.items()}
        for name, (mind, _) in cast.items():
            for radio in (part for part in mind.parts if isinstance(part, PersonRanges)):
                radio.locate = partial(self._locate, name, radio.person)
        self._seat, self._majority_s = self._head, 0.0
        """The voter at whose position the leader is, and when that last had a majority."""
        self._led = frozenset(self._roster.voters)
        """The voters that are joined to that position."""
        self._joined = {name: frozenset(self.peers) for name in self.peers}
        self._hearers: dict[tuple[str, str], list[QuickPeer]] = {}
        if mission.radio.model == "ideal":
            self._majority_s = math.inf
        else:
            self._coverage = casting.truth.coverage(mission)
            self._floor, self._shares = casting.truth.changing, np.empty((0, 0))
            time.call_at(0.0, self._look)
        for name, peer in self.peers.items():
            time.call_at(phases_s[name], peer.do, peer.shell.start)

    def note(self, peer: str, time_s: float, record: AnyRecord) -> None:
        """Keep a record. That an order was taken is of interest only where leaders change."""
        if type(record) is not Taken:
            self._record(time_s, peer, record)

    def deliver(self, message: Heard) -> None:
        """Give a message to all peers that listen to its kind, and are joined to its sender."""
        sender, kind = message.address.speaker, message.address.kind
        if (hearers := self._hearers.get((sender, kind))) is None:
            joined = (self._joined[sender] | ({self._head} if kind == "ranges" else set())) - {sender}
            hearers = self._hearers[sender, kind] = [
                peer for name, peer in self.peers.items() if name in joined and kind in peer.hears
            ]
        if hearers:
            self.time.call_at(self.time.now_s, _hand_over, hearers, message)

    def _locate(self, voter: str, person: str) -> tuple[Point, Point]:
        return self.peers[voter].place, self.peers[person].place

    def _look(self) -> None:
        """Find who is joined to whom."""
        now_s, names = self.time.now_s, [*self.peers]
        self.time.call_at(now_s + LOOK_S, self._look)
        places, (ones, others) = np.array([peer.place for peer in self.peers.values()]), np.triu_indices(len(names), 1)
        self._coverage = self._floor.cover(self._coverage.among([*self.nodes]), now_s)
        shares = np.zeros((len(names), len(names)))
        shares[ones, others] = shares[others, ones] = self._coverage.shares(places[ones], places[others]).round(2)
        if not np.array_equal(shares, self._shares) or self._majority_s < now_s - 1.5 * LOOK_S:
            self._shares = shares
            self._join(names, shares)
        if self._roster.is_majority(self._led):
            self._majority_s = now_s

    def _join(self, names: list[str], shares: Floats) -> None:
        self.delivery = {
            name: {other: share for other, share in zip(names, row, strict=True) if share}
            for name, row in zip(names, shares.tolist(), strict=True)
        }
        self.neighbours = {name: tuple(heard) for name, heard in self.delivery.items()}
        voters, linked = self._roster.voters, shares >= LIVE_SHARE
        rows = [names.index(voter) for voter in voters]
        labels = np.asarray(component_labels(linked[np.ix_(rows, rows)]))
        groups = [frozenset(np.array(voters)[labels == label].tolist()) for label in np.unique(labels)]
        own = next(group for group in groups if self._seat in group)
        if not self._roster.is_majority(own) and self.time.now_s >= self._majority_s + LEASE_S:
            own = next((group for group in groups if self._roster.is_majority(group)), own)
            self._seat = self._seat if self._seat in own else min(own)
        self._led = own
        self._joined = dict.fromkeys(names, frozenset())
        for group in groups:
            # Persons pass nothing on, so each one hears all groups that it has a link to.
            reached = np.flatnonzero(linked[[names.index(voter) for voter in group]].any(axis=0))
            persons = {names[row] for row in reached.tolist()} - {*voters}
            members = group - {self._head} | ({self._head} if group is own else set())
            for name in (*members, *persons):
                self._joined[name] |= members | persons
        self._hearers.clear()


def _hand_over(hearers: list[QuickPeer], message: Heard) -> None:
    for peer in hearers:
        peer.do(peer.shell.hear, message)
