"""Tells the person in time to slow down or wait, so that they do not walk out of contact.

Every voter has this component. It is idle unless the voter is the elected or the acting leader. It takes a snapshot of
the person and the team, lets :mod:`agents.leader.advice.rules` judge the snapshot in a background job, and publishes
the result. A *pace* is a share of the person's full speed.
"""

from __future__ import annotations

import math
from collections import deque
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import replace
from typing import Final, Protocol

import numpy as np
from msgspec import structs

from agents.belief.links.carried_routers import Asked, CarriedRouters
from agents.belief.links.link_margins import AMPLE_DB, Margins
from agents.belief.team.direction import Direction
from agents.belief.team.election import Allegiance
from agents.belief.team.latest_reports import LatestReports
from agents.belief.team.standing_orders import StandingOrders
from agents.belief.team.surroundings import OwnBody
from agents.belief.tracking.target import Target
from agents.belief.tracking.track import ParticleTrack
from agents.core.advice_text import PACES, REACTS_S
from agents.core.briefing import Person, Team
from agents.core.periodic import Rhythm
from agents.core.radio import Radio
from agents.core.role import Compute, Effect, Event, JobDone, Publish, Woken
from agents.leader.advice.breaks_ahead import AdviceRequest, BreaksAhead, MemberCourse
from agents.leader.advice.given_advice import GivenAdvice
from agents.leader.advice.rule_names import RuleName
from agents.leader.advice.rules import IDLE_S, STRANDED, choose_advice
from agents.leader.advice.snapshot import AdviceSnapshot
from agents.leader.advice.stairs_advice import warn_of_robot
from agents.leader.advice.waiting import STANDING_SHARE
from agents.policies.assignment import rebuild
from agents.policies.robot_modes import Mode
from planning.links.link_model import LinkModel
from planning.method_cache import cache_method
from planning.paths.polyline import length, tail
from planning.space import Space
from planning.steering.rollouts import MOMENT_S
from protocol.messages import Advice, DeploymentOrder, DrivingReport, Point, RobotTask, State

ADVISING: Final = "advising"
"""Name of the background job that chooses the advice."""

LOOK_S: Final = 0.25
"""Time between two snapshots while the person or a robot moves."""

CALM_LOOK_S: Final = 1.0
"""Time between two snapshots while everybody stands and all is well."""

LAG_S: Final = 0.2
"""The delay that the estimate, the job and the message add to the person's reaction time."""

PROGRESS_WINDOW_S: Final = 3.0
"""Time over which the progress of a robot is measured."""

LEAST_PROGRESS_M: Final = 0.4
"""A robot makes progress if it has moved this far within ``PROGRESS_WINDOW_S``."""

AWAITED_M: Final = 1.0
"""A person waits only for a robot that is farther than this from its goal."""

WALKING_PACE: Final = 0.6
"""Least pace at which the person's velocity shows the direction in which they want to go."""

FULL_PACE: Final = 0.8
"""A person who walks at this pace or faster has not slowed down."""

SETTLED_S: Final = 2.0
"""Time after which the estimate shows whether the person has followed an advice. The warning of a robot on the stairs
also stays for this long."""

FIRST_ROUTER_S: Final = 2.5
"""Mission time before which no router is asked for. At the start, a few lost packets make a link look weak."""


class LatestTarget(Protocol):
    """The part of a tracker that is used here (:mod:`agents.belief.tracking.tracker`)."""

    def latest(self, now_s: float) -> Target | None:
        """The latest estimate of the person; None if neither a track nor a path is known."""


class AdviceTables(Protocol):
    """The part of the present map's tables that is used here."""

    @property
    def nominal_links(self) -> LinkModel:
        """The link model that includes every link that is expected to carry any packets."""

    @property
    def breaks(self) -> Mapping[str, BreaksAhead]:
        """The predictor of breaks of the chain, for each person."""


class Advisor:
    """Decides on the advice for one person while this peer leads.

    It asks for no wake-ups of its own, because every peer is woken often anyway.

    Args:
        team: has the robots and their speed.
        person: the person who is advised.
        radio: has the routers.
        tables: returns the tables of the present map.
        allegiance: says whether this peer leads.
        orders: the order in force.
        reports: the latest reports of the other peers.
        tracker: follows the person.
        body: this peer's own body, if it is a robot.
        holds: says whether the chain holds; None: unknown.
        is_inside: says whether the person is in the building at a time.
        inform: adds to a link model what the team has learned about the radio signal.
        direction: has the gap in the chain, if there is one, and says whether this peer is an acting leader; None: only
            an elected leader advises.
        margins: returns what is measured of the links.
        carried: knows which routers the person still carries; None: all that they started with.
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
        """The time and the robots' states of each snapshot of the last seconds."""
        self._is_calm = self._is_busy = False
        self._course: Point | None = None
        """The unit vector along which the person last walked. They still want to go there after an advice has stopped
        them."""
        self._going_on = cache_method(self._send_on, 1)
        """Returns the same object for the same track, so that the forecaster's cache serves it."""
        self._warned_s = self.at_limit_s = -math.inf
        """``_warned_s`` is when this peer last saw a robot on the stairs ahead. ``at_limit_s`` is when this peer last
        told the person that the chain can reach no farther."""

    def handle(self, event: Event, now_s: float) -> Iterable[Effect]:
        """Start the job that chooses the advice when it is due, and publish the advice when the job is done."""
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

        # While everybody stands and all is well, the job runs less often.
        was_calm = self._is_calm
        stands = math.hypot(*now.velocity) < STANDING_SHARE * self._person.speed_m_s and now_s > now.moved_s + IDLE_S
        is_well = not (now.is_cut_off or now.cornered) and (now.margin_db is None or now.margin_db >= AMPLE_DB)
        self._is_calm = stands and is_well and self._advice is not None and self._advice.what == "go"
        if was_calm and self._is_calm and now_s < last.now_s + CALM_LOOK_S - 0.5 * LOOK_S:
            return ()

        self._last = now
        self._is_busy = True
        return (Compute(self._job, choose_advice, (now,)),)

    def find_held_course(self, now_s: float) -> Point | None:
        """The direction in which a person wants to go on who waits for a chain of sight; None for anybody else."""
        advice = self._advice
        if self._radio.links_by_radio or advice is None or advice.what == "back" or advice.is_at_limit:
            return None
        return self._course if self._given.mean_pace(now_s - SETTLED_S, now_s) < FULL_PACE else None

    def _look(self, last: AdviceSnapshot, now_s: float) -> AdviceSnapshot:
        """Take a snapshot. The times of past events are carried over from the last snapshot."""
        name = self._person.name
        base = self._team.base
        plan = self._orders.latest
        directed = self._direction.last if self._direction else None
        person = self._tracker.latest(now_s)
        tasks = {one.robot: one for one in directed.tasks} if directed else {}
        gap = directed.gap if directed and directed.gap and name in directed.gap.agents else None

        # The robots.
        states = {robot: state for robot in self._team.robots if (state := self._state_of(robot))}
        late = {robot: goal for robot, one in states.items() if (goal := _find_unreached(one, tasks.get(robot)))}
        modes = {rebuild(one, now_s).mode for one in tasks.values()}
        drives = self._note_robots(states, now_s)
        margin_db = self._measure_link(modes)
        members = [MemberCourse((self._team.base_position,)), *self._courses(is_measured=margin_db is not None)]

        # The person.
        velocity = self._measure_velocity(person)
        pace = math.hypot(*velocity) / self._person.speed_m_s
        request = self._request(person, pace, members, now_s) if person else None

        # The warning of a robot on the stairs.
        warning = last.warning if now_s < self._warned_s + SETTLED_S else ""
        building = self._links.sight.building
        robots = [one.position for one in states.values()]
        if request and building and (text := warn_of_robot(building, request.position, velocity, robots)):
            warning = text
            self._warned_s = now_s  # the warning stays for a while, because the track's velocity is noisy

        cornered = (one.position for one in states.values() if one.driving and one.driving.cornered_by == name)
        stops = ("hold",) if gap else ("hold", "meet")
        is_free = self._advice and PACES[self._advice.what] and self._advice.source != RuleName.HEADWAY
        caused = self._advice.what if self._advice and self._advice.source != RuleName.STEADINESS else None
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
            slowed_s=last.now_s if caused == "slow" else last.slowed_s,
            stopped_s=last.now_s if caused == "wait" else last.stopped_s,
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
            router=self._carried.next_of(name) if now_s >= FIRST_ROUTER_S else None,
            put_down_s=self._carried.last_down_s(name),
            unasked_s=last.unasked_s if self._advice and self._advice.put_down else now_s,
            hopeful_s=last.hopeful_s if gap and gap.closes_in_s is None else now_s,
        )

    def _measure_link(self, modes: set[Mode]) -> float | None:
        """The margin of the person's link, dB; None if it is not measured.

        A link by sight has the margin inf if it holds, and -inf if it is broken. The result is None while all robots
        simply follow the person.
        """
        margins = self._margins()
        name = self._person.name
        if self._radio.links_by_radio:  # without a failure record, a silence is not the fault of the person's link
            return None if (db := margins.joining_db(name)) == -math.inf and name not in margins.failures else db
        if modes & {Mode.AT_POST, Mode.HELD, Mode.RETURNING} and self._holds() is not None:
            return math.inf if self._holds() else -math.inf
        return None

    def _note_robots(self, states: Mapping[str, State], now_s: float) -> bool:
        """Remember the robots' states, and return whether any robot makes progress."""
        self._seen.append((now_s, states))
        while self._seen[0][0] < now_s - PROGRESS_WINDOW_S:
            self._seen.popleft()

        before = self._seen[0][1]
        apart_m = self._links.sight.space.distance_m
        return any(
            apart_m(one.position, before.get(name, one).position) >= LEAST_PROGRESS_M for name, one in states.items()
        )

    def _courses(self, *, is_measured: bool) -> Iterable[MemberCourse]:
        """The predicted motion of each robot: the trajectory that it intends to drive.

        A robot that drives in stages (stop and go) reports no intended trajectory. Its recent mean speed is used
        instead.
        """
        before_s, before = [*self._seen][-3:][0]
        now_s, states = self._seen[-1]
        limit_m_s = self._tables().breaks[self._person.name].lowest_limit_m_s
        standing_m_s = min(STANDING_SHARE * self._team.envelope.speed_m_s, 0.5 * limit_m_s)

        for name, state in states.items():
            path: Sequence[Point] = state.path
            speed_m_s = math.hypot(*state.velocity)
            if state.driving is not None:
                path, speed_m_s = _follow_intention(state, state.driving, self._links.sight.space)
            elif name in before and 0.0 < now_s - before_s < CALM_LOOK_S:
                speed_m_s = math.dist(state.position, before[name].position) / (now_s - before_s)

            drives = len(path) > 1 and speed_m_s > standing_m_s
            if not drives and is_measured and _sets_off(state):
                path = state.path
                speed_m_s = standing_m_s
                drives = True
            yield MemberCourse(path, speed_m_s, name) if drives else MemberCourse((state.position,), robot=name)

    def _state_of(self, robot: str) -> State | None:
        own = self._body if robot == self._allegiance.name else None
        return self._reports.state(robot) if own is None else own.state

    def _measure_velocity(self, person: Target | None) -> Point:
        """The person's measured or announced velocity, m/s. Also notes the direction in which they walk."""
        if person is None or person.track is None:
            intent = self._reports.intent(self._person.name)
            return (0.0, 0.0) if intent is None else intent.velocity

        x, y = person.track.velocities.mean(axis=0).tolist()
        if (measured_m_s := math.hypot(x, y)) >= WALKING_PACE * self._person.speed_m_s and self._holds():
            self._course = x / measured_m_s, y / measured_m_s
        return x, y

    def _request(self, person: Target, pace: float, members: list[MemberCourse], now_s: float) -> AdviceRequest:
        """The input for the prediction of breaks, given the person's measured pace and the members' motion."""
        given = self._given
        speed_m_s = self._person.speed_m_s
        track = person.track

        # The person has walked on since the time of the track.
        walked_m = 0.0
        recent_pace = given.mean_pace(now_s - SETTLED_S, now_s)
        if track is not None and now_s > track.time_s + 0.01:
            advised = given.mean_pace(track.time_s - REACTS_S, now_s - REACTS_S)
            walked_m = min(now_s - track.time_s, CALM_LOOK_S) * min(pace, advised) * speed_m_s

        # A person whom the advice has slowed down would go on in their last direction, at full speed.
        if track is not None and self._course is not None and recent_pace < 1.0 and pace < FULL_PACE:
            person = replace(person, track=self._going_on(track, self._course))
        if self._is_leaving():
            person = replace(person, leaves_at=self._person.start)
        ignores_advice = pace >= FULL_PACE and recent_pace <= PACES["slow"] and now_s > given.since_s + SETTLED_S

        links = self._tables().nominal_links
        routers = tuple(self._radio.known_routers(self._orders.latest).items())
        if self._links.sight is not links.sight or self._links.routers != routers:  # else keep the model and its caches
            self._links = links if routers == links.routers else replace(links, routers=routers)

        return AdviceRequest(
            person=person,
            walked_m=walked_m,
            pace=1.0 if ignores_advice else given.mean_pace(now_s - REACTS_S, now_s),
            reacts_s=REACTS_S + LAG_S,
            robot_speed_m_s=self._team.envelope.speed_m_s,
            members=members,
            links=self._inform(self._links),
            margins=self._margins(),
        )

    def _send_on(self, track: ParticleTrack, course: Point) -> ParticleTrack:
        """A track whose particles all walk along a unit vector at full speed."""
        return replace(track, velocities=np.tile(self._person.speed_m_s * np.array(course), (len(track.places), 1)))

    def _say(self, advice: Advice, now_s: float) -> Iterable[Effect]:
        """Publish an advice in this peer's name, unless this peer has stopped leading meanwhile."""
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

        valid_for_s = 2.4 * CALM_LOOK_S if self._is_calm else 4.4 * LOOK_S  # some messages may be lost
        return (Publish(structs.replace(advice, agent=self._person.name, valid_for_s=valid_for_s)),)


def _count_spares(order: DeploymentOrder) -> int:
    """The number of spare robots in an order; negative if the order lacks robots."""
    return min(len(order.placements) - order.relays_needed, 0) or sum(one.spare for one in order.placements)


def _find_unreached(state: State, task: RobotTask | None) -> Point | None:
    """The goal of a robot that has not arrived yet; None for any other robot.

    The goal is the post (the position at which the leader tells the robot to stop). A robot without a post has the end
    of its path as its goal, but only while it drives or is held up.
    """
    goal = state.path[-1] if state.path else state.position
    if task is not None and not task.escorts:
        goal = task.goal
    elif state.driving and not state.driving.limit and state.driving.activity not in ("driving", "stuck"):
        return None
    return goal if math.dist(goal, state.position) > AWAITED_M else None


def _sets_off(state: State) -> bool:
    """Whether a robot has more than a metre to drive, and only turns or waits for a moment."""
    is_active = state.driving is not None and state.driving.activity in ("driving", "waiting")
    return is_active and len(state.path) > 1 and length(np.array(state.path)) > 1.0


def _follow_intention(state: State, driving: DrivingReport, space: Space) -> tuple[Sequence[Point], float]:
    """A robot's intended trajectory followed by the rest of its path, and its mean speed. A blocked robot stands."""
    if not driving.intention or driving.activity in ("blocked", "stuck"):
        return (state.position,), 0.0

    intended = (state.position, *driving.intention)
    intended_m = length(intended)
    rest = [(x, y) for x, y in tail(state.path, intended_m)[1:].tolist()] if state.path else []
    if rest and (across := space.project(intended[-1], rest[0])) != intended[-1] and space.find_transitions(state.path):
        rest.insert(0, across)  # the intended trajectory crosses the end of a flight of stairs
    return (*intended, *rest), intended_m / (MOMENT_S * len(driving.intention))
