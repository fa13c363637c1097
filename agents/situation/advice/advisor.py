"""Tells the person in time to slow down or wait: a part of every voter, idle unless it leads or acts.

It takes a snapshot, has :mod:`agents.situation.advice.rules` judge it in a job, and publishes the result.
"""

from __future__ import annotations

import math
from collections import deque
from collections.abc import Callable, Iterable, Mapping
from dataclasses import replace
from typing import Final, Protocol

import numpy as np
from msgspec import structs

from agents.briefing import Person, Team
from agents.policies.assignment import rebuild
from agents.policies.robot_modes import Mode
from agents.radio import Radio
from agents.rhythm import Rhythm
from agents.role import Compute, Effect, Event, JobDone, Publish, Woken
from agents.situation.advice.advice_words import PACES, REACTS_S
from agents.situation.advice.breaks_ahead import AdviceRequest, BreaksAhead, MemberCourse
from agents.situation.advice.given_advice import GivenAdvice
from agents.situation.advice.rule_names import RuleName
from agents.situation.advice.rules import IDLE_S, STRANDED, choose_advice
from agents.situation.advice.snapshot import AdviceSnapshot
from agents.situation.advice.stairs_advice import warn_of_robot
from agents.situation.advice.waiting import CRAWLS
from agents.team.allegiance import Allegiance
from agents.team.carried_routers import Asked, CarriedRouters
from agents.team.direction import Direction
from agents.team.latest_reports import LatestReports
from agents.team.link_margins import AMPLE_DB, Margins
from agents.team.standing_orders import StandingOrders
from agents.team.surroundings import OwnBody
from agents.tracking.target import Target
from planning.links.link_model import LinkModel
from planning.paths.polyline import length
from planning.space import Space
from planning.steering.rollouts import MOMENT_S
from protocol.messages import Advice, DeploymentOrder, DrivingReport, Point, RobotTask, State

ADVISING: Final = "advising"
"""Name of the job beside the control loop."""

LOOK_S: Final = 0.25
CALM_S: Final = 1.0
"""Time between two looks while anybody moves, and while all stand."""

LAG_S: Final = 0.2
"""What estimate, job and message add to the time in which a person reacts."""

DRIVES_S: Final = 3.0
"""Whether a robot gets on is judged over this time."""

DRIVES_M: Final = 0.4
"""A robot gets on if it has come so far in that time."""

AWAITED_M: Final = 1.0
"""A person waits only for a robot that is farther than this from its goal."""

WALKS: Final = 0.6
"""Share of their speed from which on a person's course counts."""

STRIDES: Final = 0.8
"""Share of their speed from which on a person has not been slowed down."""

SETTLED_S: Final = 2.0
"""After so long the estimate shows whether the person has followed an advice."""

PROVEN_S: Final = 2.5
"""Before this mission time, a few lost packets make a link look weak, so no router is spent on it."""


class LatestTarget(Protocol):
    """The part of a tracker that is used here (:mod:`agents.tracking.tracker`)."""

    def latest(self, now_s: float) -> Target | None:
        """The person as last worked out; None if neither a track nor a path is known."""


class AdviceTables(Protocol):
    """What is used here of the tables of the present map."""

    @property
    def nominal_links(self) -> LinkModel:
        """The links that are expected to carry anything."""

    @property
    def breaks(self) -> Mapping[str, BreaksAhead]:
        """What foresees breaks of the chain, for each person."""


class Advisor:
    """Decides on the advice for one person while this peer leads.

    It needs no wake-ups of its own: every body wakes its mind often.

    Args:
        team: has the robots and their speed.
        person: who is advised.
        radio: has the routers.
        tables: returns those of the present map.
        allegiance: says whether this peer leads.
        orders: the order in force.
        reports: latest reports of the others.
        tracker: follows the person.
        body: this peer's own body, if it is a robot.
        holds: says whether the chain holds; None: unknown.
        is_inside: says whether the person is in the building at a time.
        inform: gives a link model what the team has learned of its radio.
        direction: has the gap, if there is one, and says whether this peer acts; None: only a leader advises.
        margins: returns what is measured of the links.
        carried: knows which routers the person still carries; None: all that they had.
        is_leaving: says whether the person has said that they are leaving.
    """

    hears = frozenset[str]()
    next_s = math.inf

    def __init__(
        self,
        team: Team,
        person: Person,
        radio: Radio,
        tables: Callable[[], AdviceTables],
        allegiance: Allegiance,
        orders: StandingOrders,
        reports: LatestReports,
        tracker: LatestTarget,
        body: OwnBody | None,
        holds: Callable[[], bool | None],
        is_inside: Callable[[float], bool] = lambda _: True,
        inform: Callable[[LinkModel], LinkModel] = lambda links: links,
        direction: Direction | None = None,
        margins: Callable[[], Margins] = Margins,
        carried: CarriedRouters | None = None,
        is_leaving: Callable[[], bool] = lambda: False,
    ) -> None:
        self._carried = carried or CarriedRouters(team)
        self._is_leaving = is_leaving
        self._inform = inform
        self._direction = direction
        self._margins = margins
        self._team = team
        self._person = person
        self._radio = radio
        self._job = f"{ADVISING} {person.name}"
        self._tables = tables
        self._links = tables().nominal_links
        self._allegiance = allegiance
        self._orders = orders
        self._reports = reports
        self._tracker = tracker
        self._body = body
        self._holds = holds
        self._is_inside = is_inside
        self._looking = Rhythm(LOOK_S, 0.0)
        self._given = GivenAdvice()
        self._last: AdviceSnapshot | None = None
        self._advice: Advice | None = None
        self._seen: deque[tuple[float, Mapping[str, State]]] = deque()
        """The robots' reports at the looks of the last seconds."""
        self._is_calm = self._is_busy = False
        self._course: Point | None = None
        """The person's direction when they last walked. They still want to go there when an advice has stopped them."""
        self._warned_s = self.at_limit_s = -math.inf
        """When this peer last saw a robot on the stairs ahead, and last told the person of the team's limit."""

    def handle(self, event: Event, now_s: float) -> Iterable[Effect]:
        """Have the advice chosen when that is due, and give it when that is done."""
        if isinstance(event, JobDone) and event.job == self._job:
            self._is_busy = False
            self._advice = None if event.failure else event.result
            return () if self._advice is None else self._say(self._advice, now_s)
        directs = (self._direction or self._allegiance).term is not None
        is_due = directs and isinstance(event, Woken) and self._looking.due(now_s)
        if not is_due or self._is_busy or not self._is_inside(now_s):
            return ()
        breaks = self._tables().breaks[self._person.name]
        last = self._last or AdviceSnapshot(now_s=now_s, breaks=breaks, late_s=now_s, hopeful_s=now_s)
        now = self._look(last, now_s)
        was_calm = self._is_calm
        stands = math.hypot(*now.velocity) < CRAWLS * self._person.speed_m_s and now_s > now.moved_s + IDLE_S
        is_well = not (now.is_cut_off or now.cornered) and (now.margin_db is None or now.margin_db >= AMPLE_DB)
        self._is_calm = stands and is_well and self._advice is not None and self._advice.what == "go"
        if was_calm and self._is_calm and now_s < last.now_s + CALM_S - 0.5 * LOOK_S:
            return ()
        self._last = now
        self._is_busy = True
        return (Compute(self._job, choose_advice, (now,)),)

    def _look(self, last: AdviceSnapshot, now_s: float) -> AdviceSnapshot:
        name = self._person.name
        base = self._team.base
        plan = self._orders.latest
        directed = self._direction.last if self._direction else None
        person = self._tracker.latest(now_s)
        tasks = {one.robot: one for one in directed.tasks} if directed else {}
        gap = directed.gap if directed and directed.gap and name in directed.gap.agents else None
        states = {robot: state for robot in self._team.robots if (state := self._state_of(robot))}
        late = {robot: goal for robot, one in states.items() if (goal := _find_unreached(one, tasks.get(robot)))}
        modes = {rebuild(one, now_s).mode for one in tasks.values()}
        drives = self._note_robots(states, now_s)
        margin_db = self._measure_link(modes)
        members = [MemberCourse((self._team.base_position,)), *self._courses(is_measured=margin_db is not None)]
        velocity = self._measure_velocity(person)
        warning = last.warning if now_s < self._warned_s + SETTLED_S else ""
        pace = math.hypot(*velocity) / self._person.speed_m_s
        request = self._request(person, pace, members, now_s) if person else None
        building = self._links.sight.building
        robots = [one.position for one in states.values()]
        if request and building and (text := warn_of_robot(building, request.position, velocity, robots)):
            warning = text
            self._warned_s = now_s  # it stays for a while, as the track's velocity wavers
        cornered = (one.position for one in states.values() if one.driving and one.driving.cornered_by == name)
        stops = ("hold",) if gap else ("hold", "meet")
        is_free = self._advice and PACES[self._advice.what] and self._advice.source != RuleName.HEADWAY
        is_slowed = self._advice and self._advice.what == "slow" and self._advice.source != RuleName.STEADINESS
        return AdviceSnapshot(
            now_s=now_s,
            breaks=self._tables().breaks[name],
            request=request,
            velocity=velocity,
            gap=gap,
            in_contact=self._holds() is not False,
            margin_db=margin_db,
            failure=self._margins().failures.get(name),
            is_cut_off=gap is not None or (self._allegiance.name != base and self._reports.state(base) is None),
            is_held=any(one.robot is None and one.what in stops for one in self._orders.instructions),
            branch=branch.state if plan and (branch := plan.branch(name)) else "kept",
            spares=_count_spares(plan.for_person(name)) if plan else len(self._team.robots),
            is_followed=bool(modes & {Mode.ESCORTING, Mode.DEPLOYED}) and not self._team.is_outpaced,
            late=[*late],
            goals=[late.get(robot, one.position) for robot, one in states.items()],
            cornered=next(cornered, None),
            climb_m_s=self._team.envelope.climb_m_s,
            warning=warning,
            drives=drives,
            before=self._advice,
            has_robots=bool(self._team.robots),
            called=self._person.called,
            changed_s=last.now_s if self._given.since_s >= last.now_s else last.changed_s,
            slowed_s=last.now_s if is_slowed else last.slowed_s,
            is_restless=self._given.is_restless(now_s),
            freed_s=last.now_s if is_free else last.freed_s,
            released_s=self._given.released_s,
            by_radio=self._radio.links_by_radio,
            is_leaving=self._is_leaving(),
            risked_s=last.now_s if self._advice and self._advice.reason.endswith(STRANDED) else last.risked_s,
            promised_s=last.now_s if self._advice and self._advice.for_s is not None else last.promised_s,
            moved_s=now_s if any(one.speed_m_s for one in members) else last.moved_s,
            drove_s=now_s if drives else last.drove_s,
            late_s=now_s if late else last.late_s,
            router=self._carried.next_of(name) if now_s >= PROVEN_S else None,
            put_down_s=self._carried.last_down_s(name),
            unasked_s=last.unasked_s if self._advice and self._advice.put_down else now_s,
            hopeful_s=last.hopeful_s if gap and gap.closes_in_s is None else now_s,
        )

    def _measure_link(self, modes: set[Mode]) -> float | None:
        margins = self._margins()
        name = self._person.name
        if self._radio.links_by_radio:  # a silence without a record is not the fault of the person's link
            return None if (db := margins.joining_db(name)) == -math.inf and name not in margins.failures else db
        if modes & {Mode.AT_POST, Mode.HELD, Mode.RETURNING} and self._holds() is not None:
            return math.inf if self._holds() else -math.inf
        return None

    def _note_robots(self, states: Mapping[str, State], now_s: float) -> bool:
        """Return whether any robot gets on."""
        self._seen.append((now_s, states))
        while self._seen[0][0] < now_s - DRIVES_S:
            self._seen.popleft()
        before = self._seen[0][1]
        apart_m = self._links.sight.space.distance_m
        return any(apart_m(one.position, before.get(name, one).position) >= DRIVES_M for name, one in states.items())

    def _courses(self, *, is_measured: bool) -> Iterable[MemberCourse]:
        """How the robots move: as they intend to. In stages they stop and go, so their mean speed of late counts."""
        before_s, before = [*self._seen][-3:][0]
        now_s, states = self._seen[-1]
        for name, state in states.items():
            path, speed_m_s = MemberCourse(state.path, math.hypot(*state.velocity))
            if state.driving is not None:
                path, speed_m_s = _follow_intention(state, state.driving, self._links.sight.space)
            elif name in before and 0.0 < now_s - before_s < CALM_S:
                speed_m_s = math.dist(state.position, before[name].position) / (now_s - before_s)
            drives = len(path) > 1 and speed_m_s > CRAWLS * self._team.envelope.speed_m_s
            if not drives and is_measured and _sets_off(state):
                path = state.path
                speed_m_s = CRAWLS * self._team.envelope.speed_m_s
                drives = True
            yield MemberCourse(path, speed_m_s) if drives else MemberCourse((state.position,))

    def _state_of(self, robot: str) -> State | None:
        own = self._body if robot == self._allegiance.name else None
        return self._reports.state(robot) if own is None else own.state

    def _measure_velocity(self, person: Target | None) -> Point:
        """The velocity at which the person is seen to walk, m/s. Notes their course."""
        if person is None or person.track is None:
            intent = self._reports.intent(self._person.name)
            return (0.0, 0.0) if intent is None else intent.velocity
        x, y = person.track.velocities.mean(axis=0).tolist()
        if (measured_m_s := math.hypot(x, y)) >= WALKS * self._person.speed_m_s and self._holds():
            self._course = x / measured_m_s, y / measured_m_s
        return x, y

    def _request(self, person: Target, pace: float, members: list[MemberCourse], now_s: float) -> AdviceRequest:
        given = self._given
        speed_m_s = self._person.speed_m_s
        track = person.track
        walked_m = 0.0
        lately = given.mean_pace(now_s - SETTLED_S, now_s)
        if track is not None and now_s > track.time_s + 0.01:
            advised = given.mean_pace(track.time_s - REACTS_S, now_s - REACTS_S)
            walked_m = min(now_s - track.time_s, CALM_S) * min(pace, advised) * speed_m_s
        if track is not None and self._course is not None and lately < 1.0 and pace < STRIDES:
            velocities = np.tile(speed_m_s * np.array(self._course), (len(track.places), 1))
            person = replace(person, track=replace(track, velocities=velocities))
        if self._is_leaving():
            person = replace(person, leaves_at=self._person.start)
        ignores = pace >= STRIDES and lately <= PACES["slow"] and now_s > given.since_s + SETTLED_S
        links = self._tables().nominal_links
        routers = tuple(self._radio.known_routers(self._orders.latest).items())
        if self._links.sight is not links.sight or self._links.routers != routers:  # else its tables are kept
            self._links = links if routers == links.routers else replace(links, routers=routers)
        return AdviceRequest(
            person=person,
            walked_m=walked_m,
            pace=1.0 if ignores else given.mean_pace(now_s - REACTS_S, now_s),
            reacts_s=REACTS_S + LAG_S,
            robot_speed_m_s=self._team.envelope.speed_m_s,
            members=members,
            links=self._inform(self._links),
            margins=self._margins(),
        )

    def _say(self, advice: Advice, now_s: float) -> Iterable[Effect]:
        """Give an advice in this peer's name, unless its term has ended."""
        self._given.give("wait" if advice.source == RuleName.DOOR else advice.what, now_s)
        term = self._allegiance.term
        followed = self._allegiance.followed
        if self._direction is not None and self._direction.acts:
            advice = structs.replace(advice, epoch=1 if followed is None else followed.epoch, is_acting=True)
        elif term is not None and self._allegiance.leads(now_s):
            advice = structs.replace(advice, epoch=term.epoch)
        else:
            return ()
        request = self._last.request if self._last else None
        if advice.put_down and request and (guess := request.person.best_guess):
            self._carried.note_request(advice.put_down, Asked(now_s, *guess, request.person.trail))
        if advice.is_at_limit:
            self.at_limit_s = now_s
        valid_for_s = 2.4 * CALM_S if self._is_calm else 4.4 * LOOK_S  # some may be lost
        return (Publish(structs.replace(advice, agent=self._person.name, valid_for_s=valid_for_s)),)


def _count_spares(order: DeploymentOrder) -> int:
    return min(len(order.placements) - order.relays_needed, 0) or sum(one.spare for one in order.placements)


def _find_unreached(state: State, task: RobotTask | None) -> Point | None:
    """The goal of a robot that is late. One without a post is late while it drives, or something is in its way."""
    goal = state.path[-1] if state.path else state.position
    if task is not None and not task.escorts:
        goal = task.goal
    elif state.driving and not state.driving.limit and state.driving.activity not in ("driving", "stuck"):
        return None
    return goal if math.dist(goal, state.position) > AWAITED_M else None


def _sets_off(state: State) -> bool:
    """Whether a robot has far to go, and only turns or waits for a moment."""
    is_active = state.driving is not None and state.driving.activity in ("driving", "waiting")
    return is_active and len(state.path) > 1 and length(np.array(state.path)) > 1.0


def _follow_intention(state: State, driving: DrivingReport, space: Space) -> MemberCourse:
    """A robot's intention at its mean speed, and then the rest of its path. A robot that is blocked stands."""
    if not driving.intention or driving.activity in ("blocked", "stuck"):
        return MemberCourse((state.position,))
    intended = (state.position, *driving.intention)
    intended_m = length(np.array(intended))
    rest = [point for end, point in enumerate(state.path, 1) if length(np.array(state.path[:end])) > intended_m]
    if rest and (across := space.project(intended[-1], rest[0])) != intended[-1] and space.find_transitions(state.path):
        rest.insert(0, across)  # the intention has led it across a gate
    return MemberCourse((*intended, *rest), intended_m / (MOMENT_S * len(driving.intention)))
