"""The protocol of ground without any driving: robots claim at random, and jump to anywhere on their ground.

Messages are lost and late, the team splits, leaders change, processes restart, and robots are pushed. Shapely judges.
"""

from __future__ import annotations

import math
from itertools import combinations
from random import Random

import numpy as np
import shapely

from agents.leader.reservations.accounts import GroundNeed
from agents.leader.reservations.reserved_areas import GroundBook
from agents.robot.perception.body import SteeredBody
from agents.robot.steering.held_ground import HeldGround
from planning.guard.body import Dynamics
from protocol.election.roster import Roster
from protocol.messages import Authority, Grants, Term

PERIOD_S = 0.1
GROUND_M = 0.25
ROUNDING_M = 0.01
BODY = SteeredBody(
    takes="steps",
    dynamics=Dynamics(1.5, 0.0, math.inf, math.inf, 3.0, 10.0, PERIOD_S),
    late_s=0.0,
    lasts_s=0.15,
    radius_m=0.2,
    pose_error_m=0.0,
    clear_m=GROUND_M,
    wall_m=GROUND_M,
    door_m=GROUND_M,
    ground_m=GROUND_M,
    usual_s=0.0,
    tracking_m=0.0,
)


def axes(capsules):
    return shapely.linestrings(np.reshape(capsules, (-1, 5))[:, :4].reshape(-1, 2, 2))


def overlap_m(some, others):
    """How deep two grounds (n, 5) reach into each other; below 0 if they are apart."""
    some = np.reshape(some, (-1, 5))
    others = np.reshape(others, (-1, 5))
    gaps_m = shapely.distance(axes(some)[:, None], axes(others)) - some[:, 4:] - others[:, 4]
    return -gaps_m.min(initial=math.inf)


def excess_m(capsules, outer):
    """How far some capsules (n, 5) stick out of one."""
    ends = shapely.points(capsules[:, :4].reshape(-1, 2, 2))
    return (shapely.distance(ends, axes(outer)) + capsules[:, 4:] - outer[4]).max(initial=-math.inf)


class GroundModel:
    """A base station and two to four robots in a small room."""

    def __init__(self, seed):
        self.chance = Random(seed)
        self.now_s = 0.0
        self.driven_m = 0.0
        self.places = {f"robot{n}": (1.2 * n, 1.0 + n % 2) for n in range(1, 3 + seed % 3)}
        self.roster = Roster(("base", *self.places), breaks_ties=seed % 2 == 0)
        self.needs = {name: GroundNeed(place, GROUND_M, 1.5, PERIOD_S) for name, place in self.places.items()}
        self.goals = dict(self.places)
        self.cut_off = set()
        self.loss = 0.0
        self.followed = dict.fromkeys(self.roster.voters)
        self.incarnations = dict.fromkeys(self.roster.voters, 0)
        self.held = {name: self._start(name) for name in self.roster.voters}
        self.under_way = []
        self.taken_s = {}
        self.epoch = 0
        self.pushed = set()
        """The robots that have not been on granted ground since a push."""
        self.ways_out = set()
        """The pairs of which one was granted a way out of the other's ground."""
        self._elect("base")

    def _start(self, name):
        incarnation = self.incarnations[name]
        return HeldGround(name, incarnation, lambda: self.followed[name], is_restarted=incarnation > 0)

    def _elect(self, leader):
        self.epoch = self.epoch + 1
        self.answered = set()
        self.term = Term(epoch=self.epoch, leader=leader, incarnation=self.incarnations[leader])
        authority = Authority(epoch=self.epoch, leader=leader, sequence=0)
        self.book = GroundBook(authority, self.needs, self.roster, self.now_s)

    def step(self):
        """One control period. Raises AssertionError if the argument fails."""
        self.now_s += PERIOD_S
        self._go_wrong()
        for voter, held in self.held.items():
            report = self._drive(voter) if voter in self.places else held.acknowledge()
            self._send(voter, self.term.leader, (self.incarnations[voter], report))
        self._deliver()
        grants = self.book.grant(self.chance.sample([*self.places], len(self.places)), self.now_s)
        for voter in self.roster.voters:
            self._send(self.term.leader, voter, (self.term, grants))
        self._deliver()
        self._judge(grants)

    def _go_wrong(self):
        chance = self.chance
        voter = self.chance.choice(self.roster.voters)
        if chance.random() < 0.08:
            self.cut_off = set(chance.sample(self.roster.voters, chance.choice((0, 0, 1, 1, 2))))
            self.loss = chance.choice((0.0, 0.0, 0.3))
        if chance.random() < 0.04:
            self._elect(voter)
        elif chance.random() < 0.02:
            self.incarnations[voter] += 1
            self.held[voter] = self._start(voter)
            self.under_way = [one for one in self.under_way if voter not in one[2:4]]
            if voter == self.term.leader:
                self._elect(chance.choice(self.roster.voters))
        elif chance.random() < 0.005 and voter in self.places:
            self.places[voter] = tuple(one + chance.uniform(-0.5, 0.5) for one in self.places[voter])
            self.pushed.add(voter)

    def _drive(self, robot):
        chance = self.chance
        held = self.held[robot]
        place = self.places[robot]
        if len(held.usable):
            capsule = held.usable[chance.randrange(len(held.usable))]
            angle = chance.uniform(0.0, math.tau)
            off_m = max(capsule[4] - GROUND_M - 1e-6, 0.0) * chance.randint(0, 1)
            jump = capsule[2:4] + off_m * np.array([math.cos(angle), math.sin(angle)])
            self.driven_m, place = self.driven_m + math.dist(place, jump), tuple(jump.tolist())
            self.places[robot] = place
            self.pushed.discard(robot)
            held.commit(jump[None], BODY, self.now_s)
        if chance.random() < 0.1 or math.dist(place, self.goals[robot]) < 0.3:
            self.goals[robot] = chance.uniform(0.0, 6.0), chance.uniform(0.0, 3.0)
        claim = np.linspace(place, self.goals[robot], 8)[:5] if chance.random() < 0.9 else None
        held.let_go(np.array([place]), BODY, self.now_s, claims=claim is not None)
        return held.report(place, BODY, claim, self.now_s)

    def _send(self, speaker, hearer, message):
        if speaker == hearer:
            self.under_way.append((self.now_s, self.now_s, speaker, hearer, message))
        elif (speaker in self.cut_off) == (hearer in self.cut_off) and self.chance.random() >= self.loss:
            delay_s = self.chance.expovariate(2.0) if self.chance.random() < self.loss else 0.0
            self.under_way.append((self.now_s + delay_s, self.now_s, speaker, hearer, message))

    def _deliver(self):
        due = [one for one in self.under_way if one[0] <= self.now_s]
        self.under_way = [one for one in self.under_way if one[0] > self.now_s]
        for _, sent_s, speaker, hearer, (source, body) in due:
            if isinstance(body, Grants):
                self.followed[hearer] = max(source, self.followed[hearer] or source, key=lambda term: term.epoch)
                self.held[hearer].take(body, source, self.now_s)
            elif hearer == self.term.leader and sent_s > self.taken_s.get((speaker, hearer), 0.0):
                self.taken_s[speaker, hearer] = sent_s  # a peer's shell drops what has been overtaken
                self.book.hear(speaker, source, body, self.now_s)
                if body.holds and body.heard is not None and body.heard.epoch == self.epoch:
                    self.answered.add(speaker)

    def _judge(self, grants):
        discs = {name: (*place, *place, GROUND_M) for name, place in self.places.items()}
        grounds = {
            name: np.vstack([self.held[name].usable, *([] if name in self.pushed else [disc])])
            for name, disc in discs.items()
        }
        for one in grants.holdings:
            assert excess_m(grounds[one.robot], one.within) <= ROUNDING_M, (
                f"the leader's book lacks {one.robot}'s ground"
            )
        for one, other in combinations(grants.holdings, 2):
            pair = one.robot, other.robot
            if overlap_m(one.within, other.within) < 0.0:
                self.ways_out.discard(pair)
            elif self.pushed & {*pair} or any(
                silent.robot not in self.answered and overlap_m(discs[near.robot], silent.within) > 0.0
                for near, silent in ((one, other), (other, one))
            ):
                self.ways_out.add(pair)
        for pair in set(combinations(self.places, 2)) - self.ways_out:
            assert overlap_m(*(grounds[name] for name in pair)) <= ROUNDING_M, f"{pair} hold the same ground"
