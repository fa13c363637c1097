"""Plays one hostile scene in ticks of the built-in wheels, and records what truly happens."""

from __future__ import annotations

import math
from collections import Counter, defaultdict, deque
from dataclasses import dataclass, field, replace
from functools import partial
from random import Random
from typing import Final

import numpy as np

from agents.core.briefing import LONGER_M
from agents.core.periodic import EARLY_S
from agents.core.role import Drive, Heard, Scanned, Woken
from agents.core.wheel_limits import TICK_S
from agents.hardware.own_layer import OwnLayer
from agents.hardware.turning_room import TurningRoom
from agents.leader.reservations.accounts import ground_needs
from agents.leader.reservations.partition_areas import PartBook
from agents.leader.reservations.reserved_areas import GroundBook
from agents.mission import brief
from agents.robot.perception.odometry_check import WATCHED_S
from agents.robot.steering.pilot import Pilot
from agents.simulated.bodies.scanner import SimulatedScanner
from agents.simulated.bodies.scanner_ranges import find_ranges
from agents.simulated.legs import Legs
from planning.arrays import Floats
from planning.plane import beside
from protocol.keys import Address
from protocol.messages import (
    AnyBody,
    Authority,
    Envelope,
    Grants,
    GroundReport,
    Intent,
    Point,
    RobotTask,
    State,
    Term,
    kind_of,
)
from tests.hostile.bodies import TrueRobot
from tests.hostile.minds import TERM, RobotMind, SceneTables
from tests.hostile.pilot import HostilePilot
from tests.hostile.scenes import WALKER_M, HostileScene, Robot, is_within
from tests.hostile.walkers import Walk

LEASE_S: Final = 1.0
CALM_S: Final = 0.5
"""No message is lost or late until the robots have their first ground."""

NOISE_M: Final = 0.1
"""The greatest error of a range, besides what a worn tag adds."""


@dataclass(frozen=True, eq=False)
class Played:
    """What has truly happened in a scene with r robots and w walkers, at t ticks from time 0 on."""

    scene: HostileScene
    robots: Floats
    walkers: Floats
    """(r, t, 2) and (w, t, 2): metres in the plane."""
    headings_rad: Floats
    """(r, t)."""
    scans_s: list[list[tuple[float, float]]]
    """For each robot and each of its scans, when the sweep ended and when the robot got it."""
    said: Counter[str]
    """How often robots have named each limit, or said that they retreat or brake badly. No verdict rests on this."""
    false_stops: list[str]
    """The robots that have begun to stop for their odometry although they had not just lost a command."""


@dataclass(eq=False)
class _Peer:
    robot: Robot
    body: TrueRobot
    mind: RobotMind
    phase: int
    """The tick of a control period in which it steers."""
    layer: OwnLayer | None
    scanner: SimulatedScanner | None = None
    scans: deque[tuple[float, float, Scanned]] = field(default_factory=deque)
    """Those that are on their way, each with the times at which it was made and arrives."""
    scans_s: list[tuple[float, float]] = field(default_factory=list)
    position: Point = (math.nan, math.nan)
    """Its last pose."""
    room: TurningRoom | None = None
    """What the shell of a robot with a footprint asks before it lets that turn without a pose."""
    doubted_s: float | None = None
    """When it first named its odometry as its limit."""

    @property
    def has_stopped_falsely(self) -> bool:
        """All poses of a scene are on time, so only a lost command can leave motion unconfirmed."""
        if self.doubted_s is None:
            return False
        return not any(0.0 <= self.doubted_s - lost_s <= WATCHED_S for lost_s in self.body.lost_s)


class _Play:
    def __init__(self, scene: HostileScene) -> None:
        self.scene = scene
        self.floor = scene.floor
        self.chance = Random(f"{scene.seed}/play")
        briefing = brief(scene.mission())
        floor = scene.floor
        self.tick = 0
        self.period = round(1.0 / scene.control_hz / TICK_S)
        self.said = Counter[str]()
        self.walks = [Walk(one, floor, f"{scene.seed}/walk{row}") for row, one in enumerate(scene.walkers)]
        self.peers: list[_Peer] = []
        tables = SceneTables(floor, briefing)
        for robot in scene.robots:
            seed = f"{scene.seed}/{robot.name}"
            body = TrueRobot(robot, floor, seed, 1.0 / scene.control_hz)
            pilot = partial(
                HostilePilot,
                floor=floor,
                bodies=partial(self.places, body),
                goal=robot.goal,
                insists_s=robot.insists_s,
                spins=robot.spins,
            )
            term = Term(epoch=0, leader=robot.name, incarnation=0) if scene.is_split and self.peers else TERM
            mind = RobotMind(
                briefing,
                robot.name,
                tables,
                pilot if robot.is_hostile else Pilot,
                term,
                has_person=scene.person is not None,
            )
            if scene.is_track_wrong:
                mind.mislead(by_steps=scene.has_false_steps)
            layer = OwnLayer(floor.plan, robot.start, climbs=robot.build.climb_m_s is not None)
            peer = _Peer(robot, body, mind, self.chance.randrange(self.period), layer if robot.has_driver else None)
            if robot.build.scanner:
                legs = None if robot.scanner.model == "ideal" else [Legs() for _ in self.walks]
                peer.scanner = SimulatedScanner(floor.plan, seed, partial(self.cast, body, legs), robot.scanner)
            peer.position = robot.start
            peer.room = TurningRoom(briefing.team.robots[robot.name]) if robot.build.footprint else None
            self.peers.append(peer)
        authority = Authority(epoch=TERM.epoch, leader=TERM.leader, sequence=0)
        team = briefing.team
        needs = ground_needs(team, briefing.rates)
        building = floor.plan.building
        self.book = GroundBook(authority, needs, team.voters, 0.0, building)
        self.terms = {peer.robot.name: peer.mind.term for peer in self.peers}
        self.part_books = {
            term: PartBook(term.leader, needs, 0.0, building)
            for term in self.terms.values()
            if briefing.drives_in_parts
        }
        self.tasks = tuple(
            RobotTask(robot=one.name, goal=floor.anchor if one.is_hostile else one.goal) for one in scene.robots
        )
        self.due: defaultdict[int, list[tuple[_Peer | None, Heard]]] = defaultdict(list)
        """Tick → the messages that arrive then, each with its receiver; None is the leader."""
        self.last_due: Counter[tuple[str, _Peer | None]] = Counter()
        self.has_tag_failed = False

    @property
    def now_s(self) -> float:
        return self.tick * TICK_S

    def run(self) -> Played:
        scene = self.scene
        bodies = [peer.body for peer in self.peers]
        places = []
        headings_rad = []
        for self.tick in range(round(scene.duration_s / TICK_S)):
            for peer in self.peers:
                peer.body.advance(self.now_s)
                if peer.robot.carried is not None and 0.0 <= self.now_s - peer.robot.carried[0] < TICK_S:
                    peer.body.place = peer.robot.carried[1]
            for row, walk in enumerate(self.walks):
                walk.step(bodies, self.walks[:row], self.now_s, TICK_S)
            if self.tick % self.period == 0:
                self.lead()
                self.announce()
            for receiver, heard in self.due.pop(self.tick, ()):
                self.deliver(receiver, heard)
            for peer in self.peers:
                if not is_within(peer.robot.asleep, self.now_s):
                    self.live(peer)
            places.append([one.place for one in (*bodies, *self.walks)])
            headings_rad.append([one.heading_rad or 0.0 for one in bodies])
        tracks = np.array(places).swapaxes(0, 1)
        count = len(bodies)
        scans_s = [peer.scans_s for peer in self.peers]
        false_stops = [peer.robot.name for peer in self.peers if peer.has_stopped_falsely]
        return Played(scene, tracks[:count], tracks[count:], np.array(headings_rad).T, scans_s, self.said, false_stops)

    def discs(self, own: TrueRobot, legs: list[Legs] | None = None) -> list[tuple[float, float, float]]:
        robots = [(*peer.body.place, peer.body.radius_m) for peer in self.peers if peer.body is not own]
        if legs is not None:
            pairs = (one.follow(walk.place, WALKER_M, self.now_s) for one, walk in zip(legs, self.walks, strict=True))
            return robots + [leg for pair in pairs for leg in pair]
        return robots + [(*walk.place, WALKER_M) for walk in self.walks]

    def places(self, own: TrueRobot) -> list[Point]:
        return [(x, y) for x, y, _ in self.discs(own)]

    def cast(self, own: TrueRobot, legs: list[Legs] | None, origin: Point, first_rad: float, _now_s: float) -> Floats:
        return find_ranges(origin, first_rad, self.floor.scanned, self.discs(own, legs), self.floor.plan.building)

    def send(self, sender: str, body: AnyBody, *, to_leader: bool = False, only: list[str] | None = None) -> None:
        """Publish a message. Each receiver may miss it, and gets the messages of one sender in their order."""
        envelope = Envelope(sender=sender, incarnation=0, sequence=self.tick, sent_at_s=self.now_s, body=body)
        heard = Heard(Address("team", sender, kind_of(body)), envelope)
        is_troubled = self.now_s > CALM_S
        names = only or (self.terms.keys() - {sender} if self.now_s >= self.scene.heard_from_s else ())
        for receiver in [peer for peer in self.peers if peer.robot.name in names] + [None] * to_leader:
            if self.chance.random() >= self.scene.loss * is_troubled:
                due = self.tick + 1 + int(self.chance.random() * self.scene.delay_s * is_troubled / TICK_S)
                due = self.last_due[sender, receiver] = max(due, self.last_due[sender, receiver])
                self.due[due].append((receiver, heard))

    def deliver(self, receiver: _Peer | None, heard: Heard) -> None:
        if receiver is None:
            book = self.part_books.get(self.terms[heard.envelope.sender], self.book)
            book.hear(heard.envelope.sender, 0, heard.envelope.body.ground, self.now_s)
        elif not (heard.address.kind == "grants" and is_within(receiver.robot.unled, self.now_s + LEASE_S / 4)):
            for body in receiver.mind.handle(heard, self.now_s):
                self.send(receiver.robot.name, body)

    def lead(self) -> None:
        for term, book in self.part_books.items():
            members = [name for name, its in self.terms.items() if its == term]
            holdings = book.grant(members, self.now_s)
            authority = Authority(epoch=term.epoch, leader=term.leader, sequence=book.sequence)
            self.send(term.leader, Grants(authority=authority, holdings=holdings), only=members)
        if self.part_books:
            return
        grants = self.book.grant([task.robot for task in self.tasks], self.now_s)
        self.book.hear(TERM.leader, 0, GroundReport(heard=grants.authority), self.now_s)
        self.send(TERM.leader, grants)

    def announce(self) -> None:
        if (person := self.scene.person) and person.known == "announced" and not is_within(person.silent, self.now_s):
            walk = self.walks[0]
            said = walk.place[0] + person.off_m[0], walk.place[1] + person.off_m[1]
            self.send("agent", Intent(position=said, velocity=(walk.velocity.real, walk.velocity.imag), mode="moving"))

    def live(self, peer: _Peer) -> None:
        """One tick of a robot's peer."""
        robot = peer.robot
        body = peer.body
        mind = peer.mind
        now_s = self.now_s
        steers = self.tick % self.period == peer.phase
        if not (steers or now_s >= mind.next_s - EARLY_S):
            return
        if not (lost := is_within(robot.lost, now_s)):
            peer.position = (
                body.pose() if peer.layer is None else peer.layer.reach(peer.layer.out_of_plane(body.pose()))
            )
        heading_rad = None if robot.kind == "disc" else body.heading_rad
        woken = Woken(
            peer.position, lost, blocked=is_within(robot.bumped, now_s), heading_rad=heading_rad, wheels=body.wheels
        )
        if mind.ranger is not None and now_s >= mind.ranger.next_s - EARLY_S:
            mind.ranger.take_reading(self.read_range(body.place))
        for message in mind.handle(woken, now_s):
            self.send(robot.name, message)
        if steers:
            self.scan(peer, is_dropped=lost or is_within(robot.blind, now_s))
            self.steer(peer, woken)

    def scan(self, peer: _Peer, *, is_dropped: bool) -> None:
        body = peer.body
        now_s = self.now_s
        if peer.scanner is not None:
            scan = peer.scanner.scan(
                body.place, lambda: beside(body.pose(), peer.position), now_s, body.heading_rad or 0.0
            )
            if scan is not None and peer.room is not None and is_within(peer.robot.lost, now_s):
                peer.room.see(scan, scan.origin, now_s)
                peer.scans_s.append((now_s, now_s))
            if scan is not None and not is_dropped:
                is_late = peer.robot.has_driver and self.scene.control_hz >= 10.0 and self.chance.random() < 0.5
                late_s = 0.05 * (is_late and scan.age_s is None)
                if (fault := peer.robot.scan_fault) is not None:
                    scan = fault.spoil(scan, body.heading_rad or 0.0, now_s)
                    late_s = max(late_s, fault.late_s * (now_s >= fault.from_s))
                peer.scans.append((now_s, now_s + late_s - 1e-9, scan))
        while peer.scans and peer.scans[0][1] <= now_s:
            made_s, arrives_s, scan = peer.scans.popleft()
            if scan.age_s is not None:
                scan = replace(scan, age_s=scan.age_s + now_s - made_s)
            if scan.age_s is not None or now_s < arrives_s + 0.1:
                peer.mind.handle(
                    scan.carried((beside(scan.origin, peer.position)[0] - scan.origin[0], 0.0, 0.0)), now_s
                )
                ended_s = made_s if scan.age_s is None else now_s - scan.age_s + 1.0 / peer.robot.scanner.rate_hz
                peer.scans_s.append((ended_s, now_s))

    def steer(self, peer: _Peer, woken: Woken) -> None:
        robot = peer.robot
        now_s = self.now_s
        ends_s = min((from_s for from_s, until_s in robot.unled if now_s < until_s), default=math.inf)
        lease_s = max(min(ends_s - now_s, LEASE_S), 0.0)
        drive, state = peer.mind.steer(woken, self.tasks, lease_s, now_s, is_held=is_within(robot.held, now_s))
        if drive.may_turn and peer.room is not None and peer.room.hindrance:
            drive = Drive((0.0, 0.0))
        peer.body.tell(drive)
        self.send(robot.name, state, to_leader=True)
        self.said.update(_words_of(state))
        if state.driving.limit == "odometry" and peer.doubted_s is None:
            peer.doubted_s = now_s

    def read_range(self, anchor: Point) -> float | None:
        """A range to the person within the stated bounds. A worn tag reads as much too long as it may, or less."""
        plan = self.floor.plan
        place = self.walks[0].place
        tag = self.scene.tag
        chance = self.chance
        person = self.scene.walkers[0]
        self.has_tag_failed |= person.tag_fails_m is not None and math.dist(place, person.goal) < person.tag_fails_m
        if self.has_tag_failed:
            return None

        true_m = math.dist(anchor, place) if plan.building is None else plan.building.distance_m(anchor, place)
        range_m = max(true_m + chance.uniform(-NOISE_M, NOISE_M), 0.0)
        if plan.sees(anchor, place):
            return range_m + (LONGER_M[tag] * chance.random() ** 2 if tag else 0.0)
        return range_m + chance.uniform(0.0, 2.0) if tag and chance.random() < 0.7 else None


def _words_of(state: State) -> list[str]:
    limit = "passer-by" if state.driving.passer_by else state.driving.limit
    return [*filter(None, (limit, "retreating" * (state.mode == "retreating"), "slides" * bool(state.brakes_m_s2)))]


def play(scene: HostileScene) -> Played:
    """Play a scene. Equal scenes give equal results."""
    return _Play(scene).run()
