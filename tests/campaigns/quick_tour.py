"""A quick tour: a mission of robots that steer themselves in a bare loop, without a bus, an election or a tree.

Policy, choice of motion, limits, ground, bodies, ranges and persons are the product's. The base station leads, and all
share its track of each person. What a peer says reaches at once all that true links join it to, and nobody else. So a
robot that is cut off gets no ground. There are no faults, scanners, batteries or advice.
"""

from __future__ import annotations

from collections import Counter
from dataclasses import dataclass, replace
from functools import partial
from types import SimpleNamespace

import numpy as np

from agents.mind import Mind
from agents.mission import Mission, brief
from agents.peer.composition import Casting
from agents.peer.person_senses import PersonSenses
from agents.policies.request import PlanMemory, PlanRequest
from agents.role import Drive, Heard, JobDone, Publish, Woken
from agents.steering.driver_seat import DriverSeat
from agents.steering.ground_book import GroundBook, ground_needs
from agents.steering.held_ground import HeldGround
from agents.steering.lookout import PersonLookout
from agents.team.latest_reports import LatestReports
from agents.thesis.stages.movement_authority import Onset
from agents.tracking.tracker import RangedTracker
from launcher.scenario_file.scenario import ScenarioFault
from planning.environment.connectivity import component_labels
from protocol.election import LEASE_S
from protocol.keys import Address
from protocol.messages import Authority, Envelope, State, Term, kind_of

STEPS_PER_PERIOD = 4
"""Robots, leader and radios take their turns at so many phases of a control period."""


@dataclass
class Tour:
    """What came of a quick tour. Arrays have a row for each control period."""

    mission: Mission
    places: dict[str, np.ndarray]
    """Where each body truly was, (t, 2)."""
    contact: np.ndarray
    """(t, p) bool: which persons were joined to the base station."""
    reports: dict[str, list]
    """The ``state`` of each robot."""

    @property
    def share(self) -> float:
        return float(self.contact.all(axis=1).mean())

    @property
    def breaks(self) -> list[tuple[float, float]]:
        """The beginning and the duration of each break, seconds."""
        edges = np.flatnonzero(np.diff(self.contact.all(axis=1), prepend=True, append=True)) / self.mission.control_hz
        return [(float(a), round(float(b - a), 1)) for a, b in edges.reshape(-1, 2)]

    def metres(self, names) -> float:
        return sum(float(np.hypot(*np.diff(self.places[one.name], axis=0).T).sum()) for one in names)

    @property
    def touches(self) -> list[str]:
        """A sentence for each robot that has driven into a person or a teammate."""
        mission, found = self.mission, []
        radii_m = {one.name: mission.build_of(one.name).robot_radius_m for one in mission.robots}
        others = radii_m | {name: one.radius_m for name, one in mission.person_traits.items()}
        for robot, other in ((robot, other) for robot in radii_m for other in others if other != robot):
            arms = self.places[other] - self.places[robot]
            apart_m = np.hypot(*arms.T)
            nears_m_s = (
                (np.diff(self.places[robot], axis=0) * arms[:-1]).sum(axis=1) / apart_m[:-1] * mission.control_hz
            )
            touches = apart_m < radii_m[robot] + others[other]
            rows = np.flatnonzero(touches[1:] & ~touches[:-1] & (nears_m_s > 0.05))
            found += [f"{robot} drove into {other} at {row / mission.control_hz:.1f} s" for row in rows]
        return found

    @property
    def limits(self) -> Counter[str]:
        """For how many control periods each limit has bound a robot."""
        return Counter(state.driving.limit for states in self.reports.values() for state in states)


class _Loop:
    """The bodies and minds of one quick tour."""

    def __init__(self, mission: Mission, casting: Casting) -> None:
        self.briefing = brief(mission)
        team = self.briefing.team
        self.mission, self.now_s, self.base = mission, 0.0, mission.base_station.name
        self.casting = casting = casting.recast(mission).staged(
            lambda: self.now_s, lambda name: self.bodies[name].place
        )
        self.tables, self.term = casting.voters.atlas.plan, Term(epoch=1, leader=self.base, incarnation=0)
        self.bodies = {entry.name: casting.truth.body(mission, entry.name, 0) for entry in mission.roster}
        self.voters, self.persons = mission.voters.voters, [one.name for one in mission.persons]
        self.walkers = {name: Mind(casting.truth.person(mission, name, 0.0, lambda: "go")) for name in self.persons}
        self.heard = LatestReports(
            SimpleNamespace(name=self.base, is_there=lambda *_: True), self.persons[0], crew=dict.fromkeys(self.persons)
        )
        self.senses = {
            (voter, name): PersonSenses(
                self.briefing, team.persons[name], voter, lambda: self.tables, self.heard, 0, 0.0, lambda _: True
            )
            for voter in self.voters
            for name in self.persons
        }
        self.radios = {
            (voter, name): casting.truth.transponder(mission, name, asker=voter) for voter, name in self.senses
        }
        self.held = {voter: HeldGround(voter, 0, lambda: self.term) for voter in self.voters}
        self.seats = {robot.name: self._seat(robot.name) for robot in mission.robots}
        authority = Authority(epoch=1, leader=self.base, sequence=0)
        self.book = GroundBook(authority, ground_needs(team, self.briefing.rates), mission.voters, 0.0)
        self.request = PlanRequest(
            world=self.tables.world, links=casting.roadmap.links, targets=(), onset=Onset(0, 0, 0, {}),
            robots=team.robots, memory=PlanMemory(),
        )  # fmt: skip
        self.groups: dict[str, int] = {}
        self.led_s, self.tasks = dict.fromkeys(self.seats, 0.0), dict.fromkeys(self.seats, ())
        self.states = {}
        standing = State(position=mission.base_station.start, velocity=(0.0, 0.0), mode="holding")
        self.heard.handle(self._message(self.base, standing), 0.0)
        for tracker in (self.senses[self.base, name].tracker for name in self.persons):
            if isinstance(tracker, RangedTracker):
                (job,) = tracker.handle(Woken(mission.base_station.start), 0.0)
                tracker.handle(JobDone(job.job, job.function(*job.arguments), 0.0), 0.0)
                tracker.handle(Woken(mission.base_station.start), 0.0)

    def _seat(self, robot: str) -> DriverSeat:
        watched = {}
        for name in self.persons:
            own = self.senses[robot, name].watched(partial(self._is_led, robot), lambda _: True)
            view = self.briefing.team.robots[robot], self.briefing.team.persons[name], self.briefing.ranging
            watched[name] = own._replace(lookout=PersonLookout(*view, self.senses[self.base, name].tracker))
        return DriverSeat(self.briefing, robot, lambda: self.tables, self.held[robot], watched)

    def _is_led(self, robot: str, now_s: float) -> bool:
        return now_s < self.led_s[robot] + LEASE_S

    def look(self) -> list[bool]:
        """Find who is joined to whom; returns which persons are in contact."""
        links, team = self.tables.nominal_links, np.array([self.bodies[name].place for name in self.voters])
        labels = component_labels(links.add_routers(links.matrix(team), team, team))
        is_ideal = self.mission.radio.model == "ideal"
        self.groups = {name: 0 if is_ideal else int(label) for name, label in zip(self.voters, labels, strict=True)}
        persons = [self.bodies[name].place for name in self.persons]
        return links.linked(team[labels == labels[0]], persons).any(axis=0).tolist()

    def _message(self, sender: str, body) -> Heard:
        envelope = Envelope(sender=sender, incarnation=0, sequence=0, sent_at_s=self.now_s, body=body)
        return Heard(Address("team", sender, kind_of(body)), envelope)

    def walk(self) -> None:
        for name, mind in self.walkers.items():
            for effect in mind.handle(Woken(self.bodies[name].pose()), self.now_s):
                if isinstance(effect, Drive):
                    self.bodies[name].drive(effect.velocity, effect.for_s)
                elif isinstance(effect, Publish) and kind_of(effect.body) == "intent":
                    message = self._message(name, effect.body)
                    for part in (self.heard, *(self.senses[voter, name].source for voter in self.voters)):
                        part.handle(message, self.now_s)

    def range(self) -> None:
        """Take the ranges that are due, and let all estimates take them in."""
        for (voter, name), senses in self.senses.items():
            if senses.ranger is None or self.now_s < senses.ranger.next_s:
                continue
            body, radio = self.bodies[voter], self.radios[voter, name]
            if (member := senses.ranger.member_to_range(self.now_s)) is not None:
                senses.ranger.take_check(member[0], body.place, radio.read_m(voter, body.place, member[1]))
            senses.ranger.take_reading(radio.read_m(voter, body.place, self.bodies[name].place))
            for effect in senses.ranger.handle(Woken(body.pose()), self.now_s):
                for other in self._hearers(voter):
                    self.senses[other, name].estimate.handle(self._message(voter, effect.body), self.now_s)
        for senses in self.senses.values():
            if senses.estimate is not None:  # the peers' digests and records are left out
                batches = senses.estimate._batches
                while batches.next_s < np.inf:
                    batches.take(batches.next_s)
                if self.now_s % 2.0 == 0.0:
                    senses.estimate.ranges.fold(self.now_s, 3.0)

    def _hearers(self, voter: str) -> list[str]:
        return [other for other in self.voters if other != voter and self.groups[other] == self.groups[voter]]

    def steer(self, robot: str) -> None:
        body, hearers = self.bodies[robot], self._hearers(robot)
        wheels = getattr(body, "wheel_limits", None)
        woken = Woken(body.pose(), blocked=body.is_blocked, heading_rad=wheels and body.heading_rad, wheels=wheels)
        lease_s = self.led_s[robot] + LEASE_S - self.now_s
        command, state = self.seats[robot].drive(woken, self.tasks[robot], lease_s, self.now_s)
        if command.wheels is None:
            body.drive(command.velocity, command.for_s)
        else:
            body.turn_wheels(*command.wheels, command.for_s)
        self.states[robot], message = state, self._message(robot, state)
        for mind in self.walkers.values():
            list(mind.handle(message, self.now_s))
        for other in hearers:
            if other != self.base:
                self.seats[other].teammates.hear(robot, state.position, state.driving.intention, self.now_s)
        if self.base in hearers:
            self.heard.handle(message, self.now_s)
            self.book.hear(robot, 0, state.ground, self.now_s)

    def grant(self) -> None:
        self.book.hear(self.base, 0, self.held[self.base].acknowledge(), self.now_s)
        grants = self.book.grant([task.robot for task in self.request.tasks], self.now_s)
        for voter in (self.base, *self._hearers(self.base)):
            self.held[voter].take(grants, self.term, self.now_s)
            self.led_s[voter], self.tasks[voter] = self.now_s, self.request.tasks

    def plan(self) -> None:
        targets = [self.senses[self.base, name].tracker.target(self.now_s) for name in self.persons]
        states = {name: state for name in self.seats if (state := self.heard.state(name)) is not None}
        led = {name: state.position for name, state in states.items() if self._is_led(name, self.now_s)}
        if None in targets or not states:
            return
        request = replace(
            self.request, targets=tuple(targets), time_s=self.now_s,
            onset=Onset(0, 0, 0, {self.base: self.mission.base_station.start, **led}),
            lost={name: np.array([state.position]) for name, state in states.items() if name not in led},
        )  # fmt: skip
        result = self.casting.team_planner().plan(request)
        self.request = replace(request, previous=result.plan, tasks=result.tasks, memory=result.memory)


def run_quick_tour(mission: Mission, casting: Casting, duration_s: float | None = None) -> Tour:
    """Run a mission whose robots steer themselves. Equal arguments give equal tours."""
    assert mission.motion == "steering", "robots that drive in stages need the full simulation"
    if mission.scanner or mission.drivers or mission.heeds or casting.scenery:
        raise ScenarioFault(
            "a quick tour has no scanners, drivers, things, bystanders or persons who heed: use `sightline simulate`"
        )
    loop, periods = _Loop(mission, casting), round((duration_s or mission.duration_s) * mission.control_hz)
    places, contact, reports = {name: [] for name in loop.bodies}, [], {name: [] for name in loop.seats}
    planned = round(mission.planning_period_s * mission.control_hz)
    for step in range(periods * STEPS_PER_PERIOD):
        period, phase = divmod(step, STEPS_PER_PERIOD)
        loop.now_s = step / STEPS_PER_PERIOD / mission.control_hz
        for body in loop.bodies.values():
            body.advance(loop.now_s)
        if phase == 0:
            contact.append(loop.look())
            for name, body in loop.bodies.items():
                places[name].append(body.place)
            if period % planned == 0:
                loop.plan()
            loop.grant()
        if phase == 0 or any(min(part.next_s for part in one.parts) <= loop.now_s for one in loop.walkers.values()):
            loop.walk()
        loop.range()
        for robot in [*loop.seats][phase::STEPS_PER_PERIOD]:
            loop.steer(robot)
            reports[robot].append(loop.states[robot])
    return Tour(mission, {name: np.array(one) for name, one in places.items()}, np.array(contact), reports)
