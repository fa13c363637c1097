"""Every history of a small election: breadth-first over the states of three voters, their disks and the network.

The voters are the product's :class:`~protocol.election.Election`, not a model of it. What is modelled is their world:

* **Time** goes in steps of a part of a lease, and each voter's clock has a rate of its own.
* **The network** keeps all that was ever said and may deliver it to a voter at any moment, again and again, or never:
  this is loss, duplication, reordering and any delay in one.
* **Processes** may be paused as long as one likes, because nothing needs to happen to anybody. They die and begin
  again at any moment, with their disk or without it. Patience may end at any moment.
* **Disks** write at once, or (``slow_disks``) at any moment after they were asked to. A process that dies between a
  write and what it says then is one whose word was lost; one that dies before the write did not hear the request.

At every state it is checked that at most one voter believes that it holds an unexpired lease; that whoever is obeyed
is that one, and all obey the same; that a warrant is said inside a lease only; that no voter promises two processes
overlapping leases, unless the first gave its promise back; and, if no disk is lost, that later terms have higher
epochs. The first history that breaks a rule is the shortest.

What a voter does on an event depends on its own state only, so that it is computed once for each state, event and
time. States that behave alike from now on are one state. Left out is what no history needs: a voter looks at its clock
at once where that makes it say nothing and changes nobody it obeys; and time does not pass before the first candidacy.
"""

from __future__ import annotations

from collections import deque
from collections.abc import Iterator
from typing import Any, Final, TypeAlias

import msgspec

from protocol.core import PeerSaid, Persist, Say, Tick, Written
from protocol.election.election import LEASE_S, Leads
from protocol.election.election_states import Standing
from protocol.election.promises import decode_promise
from protocol.messages import Term, Vote, VoteRequest
from tests.protocol.election.explored_election import (
    NAMES,
    NEVER_S,
    ROSTER,
    ExploredElection,
    Unheeding,
    duplicate,
    key_of,
)
from tests.protocol.election.explored_worlds import Bounds, Explored, Found, Interned, Local, Look, Move, World

Event: TypeAlias = PeerSaid | Written | Tick
STAND: Final = Tick()
"""The :class:`Tick` at which patience ends."""


class TooLarge(Exception):
    """There are more states than allowed."""


class Exploration:
    """All worlds that can be reached within the bounds."""

    def __init__(self, bounds: Bounds) -> None:
        self.bounds = bounds
        self.explored = Explored()
        self._minds = Interned()
        self._locals = Interned()
        self._messages = Interned()
        self._disks = Interned()
        self._terms = Interned()
        self._hearable = [0, 0, 0]
        """Bit sets of the messages that each voter may hear."""
        self._votes = [0, 0, 0]
        """Bit sets of the votes for each voter."""
        self._looks: dict[tuple[int, int], Look] = {}
        self._aged: dict[tuple[int, int], int] = {}
        self._rebirths: dict[tuple[int, int], list[tuple[str, int]]] = {}
        self._facts: dict[tuple[int, int], tuple[Term | None, Term | None]] = {}
        self._verdicts: dict[tuple[int, tuple[int, int, int]], str] = {}

    def run(self, most_states: int) -> Explored:
        """Look at all states, nearest first, until one breaks a rule.

        Raises:
            TooLarge: there are more.
        """
        start: World = (0, tuple(self._begun(voter) for voter in range(3)), 0, 0, 0, ())  # type: ignore[assignment]
        came_from: dict[World, tuple[World, str] | None] = {start: None}
        waiting = deque([start])
        explored = self.explored
        while waiting:
            world = waiting.popleft()
            explored.states += 1
            if explored.states > most_states:
                raise TooLarge(f"more than {most_states} states")
            for text, after, fault in self._successors(world):
                if after in came_from:
                    continue
                came_from[after] = (world, text)
                rule = fault or self._broken_rule(after)
                if rule:
                    explored.found = Found(rule, tuple(_history(after, came_from)))
                    return explored
                waiting.append(after)
        return explored

    def _clock_s(self, voter: int, step: int) -> float:
        return step * LEASE_S / self.bounds.steps_in_lease * self.bounds.rates[voter]

    def _begun(self, voter: int) -> int:
        """A voter that has rested."""
        mind = self._process(voter, 0, None, -2.0 * LEASE_S)
        mind.handle(Tick(), 0.0)
        return self._local(0, Local(voter, self._mind(voter, 0, mind), 0, 0, 0, 0))

    def _process(self, voter: int, incarnation: int, promise: Term | None, now_s: float) -> ExploredElection:
        name = NAMES[voter]
        process = self.bounds.kind(
            ROSTER, team="t", name=name, incarnation=incarnation, promise=promise, seed=0, now_s=now_s
        )
        process._chance = None  # type: ignore[assignment]  # large, and without use here
        process.most_rounds = self.bounds.rounds[voter]
        if name not in self.bounds.heeding:
            process.obedience = Unheeding(name, incarnation, LEASE_S, None)
        return process

    def _mind(self, voter: int, step: int, mind: ExploredElection) -> int:
        return self._minds.number((voter, key_of(mind, self._clock_s(voter, step))), mind)

    def _local(self, step: int, local: Local) -> int:
        over = local.promise and self._clock_s(local.voter, step - local.promised) >= LEASE_S
        return (
            self._locals.number(local, local) if not over else self._local(step, local._replace(promise=0, promised=0))
        )

    def _age(self, step: int, number: int) -> int:
        """A voter of one step at the next one, when it has looked at its clock if that makes it say nothing."""
        aged = self._aged.get((step, number))
        if aged is None:
            local: Local = self._locals.things[number]
            mind = self._mind(local.voter, step + 1, self._minds.things[local.mind])
            aged = self._local(step + 1, local._replace(mind=mind))
            tick = self._look(step + 1, aged).tick
            if not tick.said and self._fact(step + 1, tick.local) == self._fact(step + 1, aged):
                aged = tick.local
            self._aged[step, number] = aged
        return aged

    def _look(self, step: int, number: int) -> Look:
        """What this voter can do now without hearing anything."""
        look = self._looks.get((step, number))
        if look is None:
            local: Local = self._locals.things[number]
            name = NAMES[local.voter]
            others = []
            if self._minds.things[local.mind].standing is Standing.WAITING and self.bounds.rounds[local.voter]:
                others.append(self._move(step, local, STAND, f"{name} stands")._replace(stands=True))
            if local.write:
                done = local._replace(write=0, disk=local.write)
                written = Written(self._disks.things[local.write][1])
                others.append(self._move(step, done, written, f"{name} has written"))
            tick = self._move(step, local, Tick(), f"{name} looks at its clock")
            look = self._looks[step, number] = Look(local.voter, tick, others)
        return look

    def _move(self, step: int, local: Local, event: Event, text: str) -> Move:
        """What this voter does on an event."""
        self.explored.computed += 1
        voter = local.voter
        now_s = self._clock_s(local.voter, step)
        mind = duplicate(self._minds.things[local.mind])
        if event is STAND:
            mind._patience_s = 0.0
        queue: deque[Event] = deque([event])
        said = overlap = 0
        terms = []
        fault = ""
        while queue:
            for effect in mind.handle(queue.popleft(), now_s):
                match effect:
                    case Say(body):
                        bit = self._said(voter, mind, body)
                        said |= bit if any(bit & hearable for hearable in self._hearable) else 0
                        if isinstance(body, VoteRequest) and body.warrant is not None and not mind.leads(now_s):
                            fault = "a warrant is said outside a lease"
                        if isinstance(body, Vote) and body.granted and body.promise is not None:
                            before = self._terms.things[local.promise]
                            if before is not None and not _same_process(before, body.promise):
                                overlap = local.promise
                            promise = self._terms.number(body.promise, body.promise)
                            local = local._replace(promise=promise, promised=step)
                    case Persist(content, token):
                        number = self._disks.number((content, token), (content, token))
                        if self.bounds.slow_disks:
                            local = local._replace(write=number)
                        else:
                            local = local._replace(disk=number)
                            queue.append(Written(token))
                    case Leads(term):
                        terms.append(self._terms.number(term, term))
                        local = local._replace(promise=terms[-1], promised=step)
        mind._patience_s = NEVER_S
        mind._marks = {peer: mark for peer, mark in mind._marks.items() if peer in self.bounds.heeding}
        after = self._local(step, local._replace(mind=self._mind(voter, step, mind)))
        return Move(text, after, said, tuple(terms), overlap, fault)

    def _said(self, voter: int, mind: ExploredElection, body: Any) -> int:
        """The bit of a message."""
        content = (NAMES[voter], mind._incarnation, body)
        bit = 1 << self._messages.number((voter, mind._incarnation, msgspec.json.encode(body)), content)
        for hearer in range(3):
            if isinstance(body, Vote) and body.candidate == NAMES[hearer] and (body.granted or self.bounds.refusals):
                self._votes[hearer] |= bit
                self._hearable[hearer] |= bit
            if isinstance(body, VoteRequest) and hearer != voter:
                self._hearable[hearer] |= bit
        return bit

    def _hear(self, step: int, number: int, said: int) -> Look:
        """What this voter can do now, hearing any of these messages."""
        look = self._looks.get((step, number)) or self._look(step, number)
        untested = said & self._hearable[look.voter] & ~look.tested
        if not untested:
            return look
        local: Local = self._locals.things[number]
        look.tested |= untested
        for message in _bits(untested):
            heard = PeerSaid(*self._messages.things[message])
            text = f"{NAMES[local.voter]} hears {heard.peer}.{heard.incarnation}: {heard.body}"
            move = self._move(step, local, heard, text)
            if move[1:] != look.tick[1:] and (move.local != number or move.said & ~said):
                look.heard.append((1 << message, move))
                look.effective |= 1 << message
        return look

    def _successors(self, world: World) -> Iterator[tuple[str, World, str]]:
        step, places, said, crashes, candidacies, _ = world
        for voter, number in enumerate(places):
            look = self._hear(step, number, said)
            if look.tick.local != number:
                yield self._moved(world, voter, look.tick)
            for move in look.others:
                if not move.stands or candidacies < self.bounds.candidacies:
                    yield self._moved(world, voter, move)
            for bit, move in look.heard:
                if said & bit:
                    yield self._moved(world, voter, move)
            if crashes < self.bounds.crashes:
                yield from self._crashes(world, voter)
        if candidacies and step < self.bounds.steps:
            aged = tuple(self._age(step, number) for number in places)
            yield "time goes on", (step + 1, aged, *world[2:]), ""  # type: ignore[misc]

    def _moved(self, world: World, voter: int, move: Move) -> tuple[str, World, str]:
        step, places, said, crashes, candidacies, terms = world
        fault = move.fault
        if move.overlap and not fault and not self._is_withdrawn(move.overlap, said):
            fault = f"{NAMES[voter]} promises a lease while one of {self._terms.things[move.overlap]} runs"
        if move.terms:
            if not self.bounds.lose_disks and terms:
                epochs = [self._terms.things[term].epoch for term in (*terms, *move.terms)]
                if epochs[-1] <= epochs[-2]:
                    fault = fault or "a term does not have a higher epoch than the one before"
            terms += move.terms
        places = (*places[:voter], move.local, *places[voter + 1 :])  # type: ignore[assignment]
        heard = said | move.said
        for candidate, for_it in enumerate(
            self._votes
        ):  # forget votes that do not change their candidate, and will not
            if heard & for_it and (candidate == voter or move.said & for_it):
                heard &= ~for_it | self._hear(step, places[candidate], heard & for_it).effective
        return move.text, (step, places, heard, crashes, candidacies + move.stands, terms), fault

    def _crashes(self, world: World, voter: int) -> Iterator[tuple[str, World, str]]:
        """The worlds in which this voter has died and begun again, just now."""
        step, places, said, crashes, candidacies, terms = world
        for text, reborn in self._reborn(step, places[voter]):
            born = (*places[:voter], reborn, *places[voter + 1 :])
            heard = said & ~self._votes[voter]  # they are for a process that is no more
            yield text, (step, born, heard, crashes + 1, candidacies, terms), ""  # type: ignore[misc]

    def _reborn(self, step: int, number: int) -> list[tuple[str, int]]:
        """How this voter can begin again now, if it has anything to forget; otherwise that is no more than a pause."""
        known = self._rebirths.get((step, number))
        if known is not None:
            return known
        known = self._rebirths[step, number] = []
        local: Local = self._locals.things[number]
        mind: ExploredElection = self._minds.things[local.mind]
        if mind._voter.promise is None and mind._voter.writing is None and not mind._rounds:
            return known
        disks = {"with its disk": local.disk}
        if local.write:
            disks["with its disk, just written"] = local.write
        if self.bounds.lose_disks and local.disk:
            disks["without its disk"] = 0
        name = NAMES[local.voter]
        for text, disk in disks.items():
            content = self._disks.things[disk][0] if disk else None
            incarnation = mind._incarnation + 1
            promise = decode_promise(content, file="", team="t", voter=name, incarnation=incarnation)
            process = self._process(local.voter, incarnation, promise, self._clock_s(local.voter, step))
            begun = local._replace(mind=self._mind(local.voter, step, process), write=0, disk=disk)
            known.append((f"{name} dies and begins again {text}", self._local(step, begun)))
        return known

    def _is_withdrawn(self, term: int, said: int) -> bool:
        """Whether the promise of this term has been given back."""
        before: Term = self._terms.things[term]
        return any(
            isinstance(body, VoteRequest)
            and body.withdrawn
            and body.epoch >= before.epoch
            and (sender, incarnation) == (before.leader, before.incarnation)
            for sender, incarnation, body in (self._messages.things[message] for message in _bits(said))
        )

    def _broken_rule(self, world: World) -> str:
        step, places, *_, terms = world
        self.explored.terms = max(self.explored.terms, len(terms))
        verdict = self._verdicts.get((step, places))
        if verdict is None:
            verdict = self._verdicts[step, places] = self._judge(step, places)
        return verdict

    def _judge(self, step: int, places: tuple[int, int, int]) -> str:
        facts = [self._fact(step, number) for number in places]
        leaders = [office for office, _ in facts if office is not None]
        obeyed = {(term.leader, term.incarnation) for _, term in facts if term is not None}
        self.explored.led += len(leaders)
        self.explored.obeyed += sum(term is not None and office is None for office, term in facts)
        if len(leaders) > 1:
            return f"two hold a lease: {leaders}"
        if len(obeyed) > 1:
            return f"two are obeyed: {sorted(obeyed)}"
        if leaders and obeyed and obeyed != {(leaders[0].leader, leaders[0].incarnation)}:
            return f"{obeyed} is obeyed while {leaders[0]} holds the lease"
        return ""

    def _fact(self, step: int, number: int) -> tuple[Term | None, Term | None]:
        """The term in which a voter holds an unexpired lease, and the one that it obeys."""
        fact = self._facts.get((step, number))
        if fact is None:
            local: Local = self._locals.things[number]
            now_s = self._clock_s(local.voter, step)
            mind = self._minds.things[local.mind]
            leading = mind.term if mind.leads(now_s) else None
            fact = self._facts[step, number] = (leading, mind.obedience.obeyed(now_s))
        return fact


def _history(world: World, came_from: dict[World, tuple[World, str] | None]) -> list[str]:
    lines: list[str] = []
    before = came_from[world]
    while before is not None:
        world, text = before
        lines.append(f"step {world[0]}: {text}")
        before = came_from[world]
    return lines[::-1]


def _same_process(one: Term, other: Term) -> bool:
    return (one.leader, one.incarnation) == (other.leader, other.incarnation)


def _bits(number: int) -> Iterator[int]:
    """Places of the ones."""
    while number:
        lowest = number & -number
        yield lowest.bit_length() - 1
        number ^= lowest
