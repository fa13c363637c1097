"""Takes operators' orders, keeps those that stand, and answers.

A leader answers yes when a majority of voters has heard its next ``deployment``, which contains the instructions that
stand. Each vote says which ones the voter knows (:class:`protocol.messages.Instructed`). Any two majorities have a
voter in common, so whoever leads next goes on with them.
"""

from __future__ import annotations

import math
from collections.abc import Callable, Collection, Iterable
from typing import Final, Literal

from agents.briefing import PlanningChoices, Team
from agents.leading.orders import has_heard
from agents.role import Compute, Effect, Event, Heard, JobDone, Publish
from agents.team.allegiance import Allegiance
from agents.team.latest_reports import LatestReports
from agents.tracking.target import Target
from protocol.messages import Instruction, Mayday, OperatorOrder, OrderReply, Point, Term, UnreadableOrder

HOLD: Final = Instruction(what="hold")
"""Everybody is to hold."""

LOOKING: Final = "looking at a place"
"""Name of the job that finds out whether a robot can go somewhere."""

MET_M: Final = 2.0
"""A person within this distance of the meeting place has arrived."""

FRESH_S: Final = 1.0
"""The arrival counts only if the person has been ranged within this time."""

LOOK_S: Final = 0.1
"""Time between two looks at who has heard the order."""

REMEMBERED: Final = 64
"""Most orders whose answers are remembered."""


class OperatorDesk:
    """Checks each order of an operator, answers it, and keeps the standing ones.

    Args:
        object_to: says why a robot, or any if none is named, cannot go to a place; empty if it can. It may take long.
        team: the members of the mission.
        planning: says which orders the robots can carry out, and how many chains a meeting place gets.
        allegiance: says whether this peer leads, and which instructions it knows.
        reports: latest reports of the others.
    """

    def __init__(
        self,
        team: Team,
        planning: PlanningChoices,
        allegiance: Allegiance,
        reports: LatestReports,
        object_to: Callable[[Point, str | None], str],
    ) -> None:
        self._object_to, self._apart_m = object_to, 2.0 * team.envelope.clear_radius_m
        self.looking: tuple[Term, OperatorOrder] | None = None
        """The order whose place a job looks at, and the term in which it was given."""
        self._allegiance, self._reports = allegiance, reports
        self._agent, self._chains = team.first_person.name, planning.redundancy
        self._crew, self._steers = team.named_persons, planning.motion == "steering"
        self._robots = frozenset(team.robots)
        self._roster = team.voters
        self._wanted: tuple[Term, tuple[Instruction, ...]] | None = None
        """The instructions that this peer has taken in its term."""
        self._waiting: set[str] = set()
        """Correlations of orders that will be accepted when a majority knows them."""
        self._answers: dict[str, OrderReply] = {}
        self.next_s = math.inf
        """When it looks again at who has heard the order."""

    @property
    def standing(self) -> tuple[Instruction, ...]:
        """The instructions that the leader has to plan with."""
        if self._wanted is not None and self._wanted[0] == self._allegiance.term:
            return self._wanted[1]
        known = self._allegiance.instructed
        return () if known is None else known.instructions

    @property
    def excused(self) -> tuple[str, ...]:
        """Robots that take part in no plan."""
        return tuple(one.robot for one in self.standing if one.robot and one.what in ("hold", "leave", "free"))

    @property
    def sent(self) -> dict[str, Point]:
        """Robots that are to go somewhere, and where to."""
        return {order.robot: order.place for order in self.standing if order.robot and order.place}

    def expect(self, persons: tuple[Target, ...], now_s: float) -> tuple[Target, ...]:
        """What to make the chains to: each person, or a meeting place to which that person has yet to come.

        A person who has come ends the meeting.

        Args:
            persons: those of whom anything is known, by falling priority.
            now_s: the present time.
        """
        meeting = next((order for order in self.standing if order.what == "meet"), None)
        if meeting is None or meeting.place is None:
            return persons
        name = meeting.agent or self._agent
        if any(person.name == name and _is_at(person, meeting.place, now_s) for person in persons):
            if (term := self._allegiance.term) is not None:
                self._wanted = term, tuple(order for order in self.standing if order != meeting)
            return persons
        place = Target(name=name, announced_path=(meeting.place,), is_meeting_place=True, chains=self._chains)
        return tuple(({one.name: one for one in persons} | {name: place}).values())

    def note(self, what: Literal["mayday", "leave"], persons: Iterable[str]) -> None:
        """Give an instruction for some persons of the crew without an operator, if this peer leads."""
        for new in (Instruction(what=what, agent=person) for person in persons if person in self._crew):
            if (term := self._allegiance.term) is not None and new not in self.standing:
                self._wanted = term, instruct(self.standing, new)

    def note_return(self, robots: Collection[str]) -> None:
        """Let freed robots that report a position again keep their ground, also when they next fall silent."""
        for order in self.standing:
            if order.what == "free" and order.robot in robots and (term := self._allegiance.term) is not None:
                self._wanted = term, instruct(self.standing, Instruction(what="leave", robot=order.robot))

    def _is_there(self, robot: str) -> bool:
        return robot == self._allegiance.name or self._reports.state(robot) is not None

    def handle(self, event: Event, now_s: float) -> Iterable[Effect]:
        """Take an order if this peer leads, and answer what can be answered."""
        term = self._allegiance.term
        if self._wanted is not None and self._wanted[0] != term:
            self._wanted = None
            self._waiting.clear()  # whoever asks goes on asking, and this term's leader answers
        looked = self.looking if isinstance(event, JobDone) and event.job == LOOKING else None
        if looked is not None:
            self.looking = None
        self.next_s = math.inf
        if term is None or not self._allegiance.leads(now_s):
            return
        if isinstance(event, Heard) and isinstance(event.envelope.body, Mayday):
            self.note("mayday", event.envelope.body.agents)
        elif isinstance(event, Heard) and isinstance(event.envelope.body, OperatorOrder):
            order = event.envelope.body
            if order.what in ("close", "open") and self._steers:
                pass  # :mod:`agents.mapping.map_desk` takes these
            elif order.correlation in self._answers:
                yield Publish(self._answers[order.correlation])
            elif order.correlation not in self._waiting and self.looking is None:
                if objection := self._object(order):
                    yield self._answer(OrderReply(correlation=order.correlation, accepted=False, reason=objection))
                elif order.place is not None:
                    self.looking = term, order
                    yield Compute(LOOKING, self._object_to, (order.place, order.robot))
                else:
                    self._take(order, term)
        elif isinstance(event, JobDone) and looked is not None and looked[0] == term:
            order = looked[1]
            if objection := event.failure or event.result:
                yield self._answer(OrderReply(correlation=order.correlation, accepted=False, reason=objection[:500]))
            else:
                self._take(order, term)
        if self._waiting and self._is_known(term):
            for correlation in sorted(self._waiting):
                yield self._answer(OrderReply(correlation=correlation, accepted=True))
            self._waiting.clear()
        if self._waiting:
            self.next_s = now_s + LOOK_S

    def _take(self, order: OperatorOrder, term: Term) -> None:
        new = Instruction(what=order.what, robot=order.robot, place=order.place, agent=order.agent)
        self._wanted = term, instruct(self.standing, new)
        self._waiting.add(order.correlation)

    def _object(self, order: OperatorOrder) -> str:
        """Why an order cannot be taken; empty if it can."""
        if isinstance(order, UnreadableOrder):
            return order.fault
        if order.what in ("close", "open"):
            return "robots that drive in stages keep to the map as drawn: change its file, or remove planning.motion"
        if order.robot is not None and order.robot not in self._robots:
            return f"{order.robot} is not a robot of this team: choose one of {', '.join(sorted(self._robots))}"
        if objection := self._object_to_person(order):
            return objection
        if order.what in ("leave", "free", "go") and order.robot is None and order.agent is None:
            return f"the order '{order.what}' needs a robot: name one"
        if order.what == "free" and not self._steers:
            return "robots that drive in stages hold no ground to free: give the order 'leave'"
        if order.what == "free" and order.robot is not None and self._is_there(order.robot):
            return f"{order.robot} still reports its position: take it off the floor and switch it off first"
        if order.what == "meet" and order.robot is not None:
            return "the order 'meet' is for the whole team: name no robot"
        if (order.what in ("go", "meet")) is not (order.place is not None):
            return f"the order '{order.what}' {'needs a' if order.place is None else 'takes no'} position"
        if order.area is not None:
            return f"the order '{order.what}' takes no area"
        for robot, place in self.sent.items():
            if order.place is not None and robot != order.robot and math.dist(place, order.place) < self._apart_m:
                return f"{robot} has already been sent to that position"
        return ""

    def _object_to_person(self, order: OperatorOrder) -> str:
        """Why the person that an order names, or does not name, does not fit; empty if all is well."""
        is_personal = order.what in ("prefer", "mayday")
        if order.agent is None and not is_personal:
            return ""
        if not self._crew:
            return "this mission has one person, and no crew: give an order that names no person"
        if order.agent not in self._crew:
            return f"the order '{order.what}' needs a person of this crew: name one of {', '.join(self._crew)}"
        if order.robot is not None or not (is_personal or order.what in ("leave", "meet", "go_on")):
            return "an order for a person is prefer, leave, meet or go_on, and names no robot"
        return ""

    def _is_known(self, term: Term) -> bool:
        """Whether a majority has heard an order with the instructions that stand."""
        known = self._allegiance.instructed
        if known is None:
            return not self.standing
        if known.instructions != self.standing or known.authority.epoch != term.epoch:
            return False
        others = ((name, self._reports.state(name)) for name in self._roster.voters if name != self._allegiance.name)
        heard = [name for name, state in others if state is not None and has_heard(state, known.authority)]
        return self._roster.is_majority([self._allegiance.name, *heard])

    def _answer(self, reply: OrderReply) -> Publish:
        self._answers[reply.correlation] = reply
        if len(self._answers) > REMEMBERED:
            del self._answers[next(iter(self._answers))]
        return Publish(reply)


def _is_at(agent: Target, place: Point, now_s: float) -> bool:
    """Whether the person is surely near a place."""
    fresh = agent.is_heard if agent.region is None else now_s < agent.region.newest_s + FRESH_S
    return fresh and agent.position is not None and math.dist(agent.position, place) < MET_M


def instruct(standing: tuple[Instruction, ...], new: Instruction) -> tuple[Instruction, ...]:
    """The instructions that stand after a new one.

    A robot has one at most. The team may have a meeting, and hold all the same until it may go on. A
    person may have one of each kind, and loses all at once. A person who leaves loses their precedence, and one who
    calls for help has not left.
    """
    if new.what == "go_on" and new.agent is not None:
        return tuple(known for known in standing if known.agent != new.agent)
    if new.what == "go_on":
        own = (known for known in reversed(standing) if known.robot == new.robot)
        last = next((known for known in own if known.agent is None or known.what == "meet"), None)
        return tuple(known for known in standing if known != last)
    if new.agent is not None and new.what != "meet":
        ended = {"leave": ("mayday", "prefer"), "mayday": ("leave",)}.get(new.what, ())
        return (*(one for one in standing if one != new and not (one.agent == new.agent and one.what in ended)), new)
    kept = (known for known in standing if known.robot != new.robot or (new.robot is None and known.what != new.what))
    return (*kept, new)
