"""Voters that have only their silences and their direction, on links that a test sets. The election is a stand-in."""

import math
from itertools import permutations
from random import Random
from types import SimpleNamespace

from agents.belief.links.silences import Silences
from agents.belief.team.direction import Direction
from agents.core.role import Heard, Publish, Woken
from agents.mission import brief
from protocol.keys import Address
from protocol.messages import Envelope, Heartbeat, RobotTask, Term
from tests.missions import make_mission

BRIEFING = brief(make_mission((1.0, 1.0), (9.0, 1.0), [(2.0 + n, 1.0) for n in range(4)], scanner=True))
VOTERS = BRIEFING.team.voters.voters
BEAT = Heartbeat(role="robot", mode="holding")


def heard(sender, body, incarnation=0):
    envelope = Envelope(sender=sender, incarnation=incarnation, sequence=0, sent_at_s=0.0, body=body)
    return Heard(Address("team", sender, envelope.kind), envelope)


def tasks_of(giver):
    """Tasks that tell who has given them."""
    return (RobotTask(robot="robot1", goal=(float(VOTERS.index(giver)), 0.0)),)


class Voter:
    """A direction, and what it asks of the election and of the standing orders."""

    def __init__(self, name, now_s=0.0, *, incarnation=0, drives_in_parts=True):
        self.name = name
        self.incarnation = incarnation
        self.is_restarted = incarnation > 0
        self.term = self.followed = self.order = None
        self.obeyed_until_s = -math.inf
        self.silences = Silences(BRIEFING, name, None, now_s)
        self.direction = Direction(BRIEFING.team, self, self, self.silences, now_s, drives_in_parts=drives_in_parts)

    def leads(self, _):
        return self.term is not None

    def obeyed(self, now_s):
        return self.followed if now_s < self.obeyed_until_s else None

    def in_force(self, now_s):
        return self.order if now_s < self.obeyed_until_s else None

    def obey(self, term, until_s):
        self.followed = term
        self.obeyed_until_s = until_s
        self.order = SimpleNamespace(tasks=tasks_of(term.leader), gap=None)

    def handle(self, event, now_s):
        """What it publishes."""
        if isinstance(event, Heard) and event.envelope.kind in self.silences.hears:
            self.silences.handle(event, now_s)
            return []
        return [one.body for one in self.direction.handle(event, now_s) if isinstance(one, Publish)]

    def source(self, now_s):
        """Whose tasks it follows; None if it holds."""
        if (current := self.direction.current(now_s)) is None:
            return None
        assert current[0].tasks == tasks_of(current[0].term.leader)
        return current[0].term.leader


class PartedTeam:
    """Every voter is woken each 0.1 s, and speaks each 0.4 s. A leader's order holds for 0.8 s."""

    def __init__(self, seed=0, *, drives_in_parts=True):
        self.chance = Random(seed)
        self.steps = 0
        self.loss = 0.0
        self.echoes = 0
        self.voters = {name: Voter(name, drives_in_parts=drives_in_parts) for name in VOTERS}
        self.links = {*permutations(VOTERS, 2)}
        self.said = []
        self._phases = {name: self.chance.randrange(4) for name in VOTERS}
        self._giving = set()

    @property
    def now_s(self):
        return self.steps / 10

    @property
    def acting(self):
        return {name for name, one in self.voters.items() if one.direction.acts}

    @property
    def sources(self):
        return {name: one.source(self.now_s) for name, one in self.voters.items()}

    def split(self, *parts):
        self.links = {link for part in parts for link in permutations(part, 2)}

    def elect(self, leader, epoch=1):
        """None: nobody holds a lease."""
        for name, one in self.voters.items():
            one.term = Term(epoch=epoch, leader=name, incarnation=one.incarnation) if name == leader else None

    def run(self, for_s):
        """Who acts and whom each follows, after each step."""
        return [self._step() for _ in range(round(10 * for_s))]

    def _step(self):
        self.steps += 1
        for name, one in self.voters.items():
            is_due = self.steps % 4 == self._phases[name]
            self._send(one, [*one.handle(Woken((0.0, 0.0)), self.now_s), *[BEAT] * is_due])
            if one.direction.acts and (is_due or name not in self._giving):
                self._send(one, [one.direction.give(tasks_of(name), None, self.now_s)])
            self._giving = self._giving | {name} if one.direction.acts else self._giving - {name}
            if one.term is not None:
                for hearer in (one, *self._hearers(name)):
                    hearer.obey(one.term, self.now_s + 0.8)
        if self.echoes and self.said:
            for hearer, event in self.chance.choices(self.said, k=self.echoes):
                self._send(hearer, hearer.handle(event, self.now_s))
        return self.acting, self.sources

    def _hearers(self, name):
        linked = [one for other, one in self.voters.items() if (name, other) in self.links]
        return [one for one in linked if not self.loss or self.chance.random() >= self.loss]

    def _send(self, speaker, bodies):
        for body in bodies:
            event = heard(speaker.name, body, speaker.incarnation)
            for hearer in self._hearers(speaker.name):
                self.said += [] if body is BEAT else [(hearer, event)]
                self._send(hearer, hearer.handle(event, self.now_s))
