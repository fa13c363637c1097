"""The latest report of each peer, from which a new leader knows at once where everybody is.

Peers repeat everything that is still valid: ``state`` and ``intent`` at the control rate, and orders several times a
second. So a peer that joins late or loses messages knows everything within a second, without asking. A silent peer
repeats nothing, so the voters pass on its last report. The leader may have been cut off when that report was sent.
"""

from __future__ import annotations

import math
from collections.abc import Callable, Collection, Iterable, Mapping
from itertools import pairwise, takewhile
from typing import Final, TypeAlias

import msgspec

from agents.belief.team.election import Allegiance
from agents.core.role import Effect, Event, Heard, Woken
from planning.space import ONE_FLOOR, Space
from protocol.messages import Intent, LastReport, Point, State, Term

MOST_WAYPOINTS: Final = 1000
"""Greatest number of waypoints that are kept of each robot's past path. A robot reports far fewer."""

PASSES_S = 3.0
"""Time after a change of leader for which a voter passes on the reports of silent robots."""

SILENT_S = 1.0
"""Time without a report after which a robot counts as silent."""

UNHEARD_S: Final = 1.5
"""An agent that is a robot counts as lost if its last report is older than this. Such an agent reports once a second
while it stands."""

MOST_PASSED: Final = 64
"""Greatest number of silent peers whose last reports one ``state`` message passes on."""

PassOn: TypeAlias = Callable[[float], "tuple[LastReport, ...] | msgspec.UnsetType"]
"""Returns the field ``passed_on`` for a ``state`` at a time."""


class Known(msgspec.Struct, frozen=True):
    """The last report of a peer."""

    body: State | Intent
    incarnation: int
    sequence: int = 0


class LatestReports:
    """Keeps the last report of each peer.

    Args:
        allegiance: tells who is present.
        agent: name of the first person. Only a person's ``intent`` counts.
        start: that person's assumed position until they are heard. It is given if the start may be out of radio reach.
        crew: the name of each person → their assumed start, like ``start``.
        space: the space in which the positions lie.
        staged_robots: the robots of a team that drives in stages. In other teams, reserved areas keep robots apart.
        robot_agents: the agents that are robots. If such an agent has no pose, its peer is present but reports nothing.
    """

    hears = frozenset({"state", "intent"})
    next_s = float("inf")

    def __init__(
        self,
        allegiance: Allegiance,
        agent: str,
        start: Point | None = None,
        crew: Mapping[str, Point | None] | None = None,
        space: Space = ONE_FLOOR,
        staged_robots: Collection[str] = (),
        robot_agents: Collection[str] = (),
    ) -> None:
        self._space = space
        self._staged_robots = staged_robots
        self._robot_agents = robot_agents
        self._followed: tuple[Term | None, float] = None, -math.inf
        """The term that this peer follows, and since when."""
        self._allegiance = allegiance
        self._is_there = allegiance.is_there
        self._agent = agent
        self._starts = {agent: start, **(crew or {})}

        self._known: dict[str, Known] = {}
        self._reported_s: dict[str, float] = {}
        """The time of arrival of each peer's last report."""
        self._lost: set[str] = set()
        """The robots that do not know where they are. Neither their present nor their earlier reports of position
        count."""
        self._behind: dict[str, tuple[Point, ...]] = {}
        """Robot → its past path, the latest position first."""
        self._hears: dict[str, frozenset[str]] = {}
        """Peer → the peers that it hears directly."""
        self._own: frozenset[str] | None = None
        """The peers that this peer hears directly."""

    def handle(self, event: Event, now_s: float) -> Iterable[Effect]:
        """Remember a report, and the peers that this peer hears directly."""
        if isinstance(event, Heard):  # the most frequent first
            peer = event.envelope.sender
            body = event.envelope.body
            if isinstance(body, Intent if peer in self._starts else State):
                if isinstance(body, State):
                    if body.hears is not None:
                        self._hears[peer] = frozenset(body.hears)
                    for report in body.passed_on or ():
                        self._take_passed(report, now_s)
                    if body.lost:
                        self._lost.add(peer)
                        return ()
                    self._follow(peer, body)

                if self._lost:
                    self._lost.discard(peer)
                self._known[peer] = Known(body, event.envelope.incarnation, event.envelope.sequence)
                self._reported_s[peer] = now_s

        elif isinstance(event, Woken):
            self._own = None if event.hears is None else frozenset(event.hears)
            for agent in self._robot_agents:
                if now_s > self.reported_s(agent) + UNHEARD_S:
                    self._lost.add(agent)
        return ()

    def pass_on(self, now_s: float) -> tuple[LastReport, ...] | msgspec.UnsetType:
        """The last reports of silent peers, for the ``state`` that this peer sends now."""
        if (followed := self._allegiance.followed) != self._followed[0]:
            self._followed = followed, now_s
        silent = [person for person in self._starts if person in self._known and self.body(person) is None]
        if now_s < self._followed[1] + PASSES_S:
            silent += [one for one in self._staged_robots if self._reported_s.get(one, now_s) < now_s - SILENT_S]
        return tuple(self._sum_up(peer, now_s) for peer in silent[:MOST_PASSED]) or msgspec.UNSET

    def _sum_up(self, peer: str, now_s: float) -> LastReport:
        known = self._known[peer]
        body = self._known[peer].body
        obeying, progress = (body.obeying, body.progress) if isinstance(body, State) else (None, None)
        return LastReport(
            peer=peer,
            incarnation=known.incarnation,
            sequence=known.sequence,
            age_s=round(max(now_s - self._reported_s[peer], 0.0), 2),
            position=body.position,
            velocity=body.velocity,
            mode=body.mode,
            path=body.path,
            behind=self.behind(peer),
            obeying=obeying,
            progress=progress,
        )

    def _take_passed(self, last: LastReport, now_s: float) -> None:
        """Accept a report that another voter passes on, if the report is newer and this peer cannot hear its author."""
        peer = last.peer
        known = self._known.get(last.peer)
        if peer == self._allegiance.name or self.body(peer) is not None:
            return
        if known is not None and (known.incarnation, known.sequence) >= (last.incarnation, last.sequence):
            return

        body: State | Intent
        if peer in self._starts:
            body = Intent(position=last.position, velocity=last.velocity, mode=last.mode, path=last.path)
        elif peer in self._staged_robots:
            self._behind[peer] = last.behind[:MOST_WAYPOINTS]
            body = State(
                position=last.position,
                velocity=last.velocity,
                mode=last.mode,
                path=last.path,
                obeying=last.obeying,
                progress=last.progress,
            )
        else:
            return

        self._known[peer] = Known(body, last.incarnation, last.sequence)
        self._reported_s[peer] = now_s - last.age_s

    def _follow(self, robot: str, now: State) -> None:
        """Update a robot's past path. The robot reports that path now and then; waypoints passed since are added."""
        if now.behind is not None:
            self._behind[robot] = now.behind
            return
        known = self._known.get(robot)
        before = known.body if known is not None else None
        if isinstance(before, State) and before.path[1:2] != now.path[1:2] and not _turned(now):
            ahead = {now.position, *now.path[1:]}
            passed = [before.position]
            if not ahead.isdisjoint(before.path):
                passed = [*takewhile(lambda place: place not in ahead, before.path[1:])]
            self._behind[robot] = (*reversed(passed), *self._behind.get(robot, ()))[:MOST_WAYPOINTS]

    def body(self, peer: str) -> State | Intent | None:
        """The last report of a peer; None if the peer is absent or lost, or its present process has not reported."""
        known = self._known.get(peer)
        if known is None or peer in self._lost or not self._is_there(peer, known.incarnation):
            return None
        return known.body

    def state(self, robot: str) -> State | None:
        """The last report of a robot or the base station, as :meth:`body`."""
        body = self.body(robot)
        return body if isinstance(body, State) else None

    def reported_s(self, peer: str) -> float:
        """Return the time of arrival of a peer's last report; minus infinity if none has come."""
        return self._reported_s.get(peer, -math.inf)

    def last_report_s(self) -> float:
        """Return the time of arrival of the last report of any other peer; minus infinity if none has come."""
        return max(self._reported_s.values(), default=-math.inf)

    def last_state(self, robot: str) -> State | None:
        """The last report of a robot, even if the robot is absent now; None if it was never heard."""
        known = self._known.get(robot)
        return known.body if known is not None and isinstance(known.body, State) else None

    def heard_at(self, robot: str) -> Point | None:
        """Position in a robot's last report, even if the robot is absent now; None if it was never heard."""
        known = self._known.get(robot)
        return None if known is None else known.body.position

    def intent(self, person: str = "") -> Intent | None:
        """The last report of a person who announces their path, as :meth:`body`."""
        body = self.body(person or self._agent)
        return body if isinstance(body, Intent) else None

    def agent_way(self, now_s: float, person: str = "") -> tuple[Point, ...]:
        """The announced path that a person has ahead, from their position on; empty if nothing is known.

        A person who is no longer heard is assumed to have walked on as announced.
        """
        person = person or self._agent
        known = self._known.get(person)
        start = self._starts[person]
        if known is None or not isinstance(known.body, Intent):
            return () if start is None else (start,)
        intent = known.body
        way = intent.path or (intent.position,)
        if self.body(person) is not None:
            return way
        return _ahead(way, math.hypot(*intent.velocity) * (now_s - self._reported_s[person]), self._space)

    def neighbours(self, peer: str) -> frozenset[str] | None:
        """Return the peers that a robot or the base station hears directly; None if it is absent, or has not said."""
        if peer == self._allegiance.name:
            return self._own
        return None if self.state(peer) is None else self._hears.get(peer)

    def behind(self, robot: str) -> tuple[Point, ...]:
        """Return a robot's past path according to its reports, the latest position first."""
        return self._behind.get(robot, ())


def _ahead(way: tuple[Point, ...], walked_m: float, space: Space) -> tuple[Point, ...]:
    """Return the rest of a path after ``walked_m``. The last waypoint always remains. O(n) for n waypoints."""
    for number, (one, other) in enumerate(pairwise(way), 1):
        is_transition = not space.share_level(one, other) and space.find_transitions((one, other))
        length_m = 0.0 if is_transition else math.dist(one, other)
        if walked_m < length_m:
            share = walked_m / length_m
            return (one[0] + share * (other[0] - one[0]), one[1] + share * (other[1] - one[1])), *way[number:]
        walked_m -= length_m
    return way[-1:]


def _turned(state: State) -> bool:
    return state.progress is not None and state.progress.retreat is not None
