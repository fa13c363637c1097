"""Tells the person in time to slow down or wait: a part of every voter, idle while another one leads.

It advises the fastest pace that adds next to no break (:mod:`agents.advice.breaks_ahead`). A stricter advice is given
at once, and a milder one only when the last has stood for a moment. A person who has stopped because of an advice still
wants to go on. So the planner is told the course that they had, and sends the robots ahead.
"""

from __future__ import annotations

import math
from collections import deque
from collections.abc import Callable, Iterable
from dataclasses import replace
from typing import Final, Protocol

import numpy as np

from agents.advice.advice_words import AT_THE_END, PACES, REACTS_S, WORDS, Counsel, describe_wait
from agents.advice.breaks_ahead import BreaksAhead, Prospect, Stride
from agents.mission import Mission
from agents.rhythm import Rhythm
from agents.role import Compute, Effect, Event, JobDone, Publish, Woken
from agents.targets.target import Target
from agents.team.allegiance import Allegiance
from agents.team.latest_reports import LatestReports
from agents.team.routers import known_routers
from agents.team.standing_orders import StandingOrders
from agents.tree.surroundings import OwnBody
from planning.links.link_model import LinkModel
from planning.paths.polyline import length
from protocol.messages import Advice, Point, State

ADVISING: Final = "advising"
"""Name of the job beside the control loop."""

LOOK_S: Final = 0.25
CALM_S: Final = 1.0
"""Time between two looks while anybody moves, and while all stand."""

LAG_S = 0.2
"""What estimate, job and message add to the time in which a person reacts."""

STRIDE_S = 0.4
SETS_OFF_S = 0.8
"""An advice that is kept can be taken back after the first time; a milder one after the second."""

BEARABLE_S = 0.1
"""A pace is advised if the expected break is at most so much longer than with waiting."""

HOLDS_S = 0.5
"""No milder advice follows within this time."""

IDLE_S = 1.5
"""Waiting is of no use when no robot has moved for so long."""

WALKING: Final = 0.6
"""Share of their speed from which on a person's course counts."""


class LatestTarget(Protocol):
    """The part of a tracker that is used here (:mod:`agents.targets.tracker`)."""

    def latest(self, now_s: float) -> Target | None:
        """The person as last worked out; None if neither a track nor a path is known."""


class Advisor:
    """See the module.

    Args:
        mission: roster and speeds.
        links: the link model on the map as drawn.
        allegiance: says whether this peer leads.
        orders: the order in force.
        reports: latest reports of the others.
        tracker: follows the person.
        breaks: foresees breaks.
    """

    hears = frozenset[str]()
    next_s = math.inf

    def __init__(
        self,
        mission: Mission,
        links: LinkModel,
        allegiance: Allegiance,
        orders: StandingOrders,
        reports: LatestReports,
        tracker: LatestTarget,
        breaks: BreaksAhead,
        body: OwnBody | None,
        holds: Callable[[], bool | None],
    ) -> None:
        self._mission, self._links, self._allegiance, self._orders = mission, links, allegiance, orders
        self._reports, self._tracker, self._breaks, self._body, self._holds = reports, tracker, breaks, body, holds
        self._looking = Rhythm(LOOK_S, 0.0)
        self._asked: Prospect | None = None
        """What the job under way was given."""
        self._counsel: Counsel = "go"
        self._given: deque[tuple[float, Counsel]] = deque([(-math.inf, "go")], maxlen=16)
        """When each of the last changes was advised."""
        self._said_s = self._moved_s = self._broken_s = -math.inf
        self._course: Point | None = None
        """The person's velocity when they last walked."""
        self._linked_at: Point | None = None
        """Where the person last was while the chain held."""

    def handle(self, event: Event, now_s: float) -> Iterable[Effect]:
        """Have the breaks foreseen when that is due, and advise when that is done."""
        if isinstance(event, JobDone) and event.job == ADVISING:
            prospect, self._asked = self._asked, None
            if prospect is not None and not event.failure and self._allegiance.leads(now_s):
                breaks_s, way = event.result
                return self._advise(prospect, breaks_s, way, now_s)
        elif self._allegiance.term is not None and isinstance(event, Woken) and self._looking.due(now_s):
            return self._look(now_s) if self._asked is None else ()
        return ()

    def as_intended(self, person: Target, now_s: float) -> Target:
        """The person with the course that they had, if they are slower because of an advice."""
        track, course = person.track, self._course
        if track is None or course is None or self._least_pace(now_s - 2.0) == 1.0:
            return person
        speed_m_s, velocity = self._mission.agent_speed_m_s, track.velocities.mean(axis=0)
        if math.hypot(*velocity) >= 0.8 * speed_m_s and velocity @ course > 0.0:
            return person
        velocities = np.tile(np.array(course) * speed_m_s / math.hypot(*course), (len(track.places), 1))
        return replace(person, track=replace(track, velocities=velocities))

    def _look(self, now_s: float) -> Iterable[Effect]:
        person, members = self._tracker.latest(now_s), self._members()
        if person is None or not members:
            return ()
        speed_m_s, pace, age_s = self._mission.agent_speed_m_s, 0.0, 0.0
        if self._holds() is False:
            self._broken_s = now_s
        if person.track is not None:
            x, y = person.track.velocities.mean(axis=0).tolist()
            pace, age_s = math.hypot(x, y) / speed_m_s, now_s - person.track.time_s
            if pace >= WALKING and now_s > self._broken_s + 2.0:
                self._course = x, y
        elif (intent := self._reports.intent()) is not None:
            pace = math.hypot(*intent.velocity) / speed_m_s
        if self._holds():
            self._linked_at = _place_of(person)
        if any(member.velocity != (0.0, 0.0) for member in members):
            self._moved_s = now_s
        is_calm = pace < 0.2 and now_s > self._moved_s + IDLE_S and self._counsel != "wait"
        if is_calm and now_s < self._said_s + CALM_S - 0.5 * LOOK_S:
            return ()
        kept = PACES[self._counsel]
        allowed = self._greatest_pace(now_s - REACTS_S)
        self._asked = Prospect(
            person=self.as_intended(person, now_s),
            walked_m=min(age_s, 1.0) * pace * speed_m_s,
            pace=max(allowed, pace if pace >= WALKING else 0.0),
            reacts_s=REACTS_S + LAG_S,
            strides=[Stride(one, STRIDE_S if one <= kept else SETS_OFF_S) for one in (1.0, PACES["slow"], 0.0)],
            members=members,
            links=replace(self._links, routers=tuple(known_routers(self._mission, self._orders.latest).items())),
        )
        self._is_calm = is_calm
        back_to = self._linked_at if self._holds() is False and not person.ranged_by else None
        return (Compute(ADVISING, _foresee, (self._breaks, self._asked, back_to)),)

    def _advise(self, prospect: Prospect, breaks_s: list[float], way: tuple[Point, ...], now_s: float) -> list[Effect]:
        going_s, slow_s, waiting_s = breaks_s
        counsel: Counsel = "wait"
        if self._holds() is False:
            counsel = "back" if way and waiting_s > 2.0 else "wait"
        elif going_s <= waiting_s + BEARABLE_S:
            counsel = "go"
        elif slow_s <= waiting_s + BEARABLE_S or (now_s > self._moved_s + IDLE_S and self._can_follow()):
            counsel = "slow"
        if PACES[counsel] > PACES[self._counsel] and now_s < self._given[-1][0] + HOLDS_S:
            counsel = self._counsel
        if counsel != self._counsel:
            self._counsel = counsel
            self._given.append((now_s, counsel))
        for_s, text = None, WORDS[counsel]
        if counsel == "wait" and not self._can_follow():
            text = AT_THE_END
        elif counsel == "wait" and (driving_s := self._driving_s(prospect)):
            for_s, text = round(driving_s, 1), describe_wait(driving_s)
        self._said_s, term = now_s, self._allegiance.term
        advice = Advice(
            epoch=0 if term is None else term.epoch, what=counsel, for_s=for_s,
            way=way[:64] if counsel == "back" else (), valid_for_s=2.2 * CALM_S if self._is_calm else 0.8, text=text,
        )  # fmt: skip
        return [Publish(advice)]

    def _members(self) -> list[State]:
        """The reports of the base station and of the robots that are heard; empty if the base station is not."""
        base, name = self._mission.base_station, self._allegiance.name
        if name != base.name and self._reports.state(base.name) is None:
            return []
        states = (
            self._body.state if robot.name == name and self._body is not None else self._reports.state(robot.name)
            for robot in self._mission.robots
        )
        return [State(position=base.start, velocity=(0.0, 0.0), mode="arrived"), *filter(None, states)]

    def _can_follow(self) -> bool:
        """Whether the team has robots enough, and no operator holds them."""
        order = self._orders.latest
        if order is None:
            return True
        is_held = any(one.robot is None and one.what in ("hold", "meet") for one in order.instructions)
        return not is_held and order.relays_needed <= len(order.placements)

    def _driving_s(self, prospect: Prospect) -> float:
        """How long the robots that drive need for the rest of their paths, on average; 0 if none drives."""
        ways_m = [length(np.array(member.path)) for member in prospect.members if len(member.path) > 1]
        return float(np.mean(ways_m)) / self._mission.robot_speed_m_s if ways_m else 0.0

    def _paces_since(self, time_s: float) -> list[float]:
        """The paces that were advised from a time on."""
        paces = []
        for given_s, counsel in reversed(self._given):
            paces.append(PACES[counsel])
            if given_s <= time_s:
                break
        return paces

    def _least_pace(self, since_s: float) -> float:
        return min(self._paces_since(since_s))

    def _greatest_pace(self, since_s: float) -> float:
        return max(self._paces_since(since_s))


def _foresee(breaks: BreaksAhead, prospect: Prospect, back_to: Point | None) -> tuple[list[float], tuple[Point, ...]]:
    """The expected breaks, and the path back to a position."""
    way = () if back_to is None else breaks.way_back(_place_of(prospect.person), back_to)
    return breaks.expect_s(prospect), way


def _place_of(person: Target) -> Point:
    if person.track is None:
        return person.announced_path[0]
    x, y = np.median(person.track.places, axis=0).tolist()
    return x, y
