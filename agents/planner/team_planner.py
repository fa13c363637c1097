"""The leader's planning job: where everybody should stand, and how everybody gets there.

The job runs beside the control loop. First :mod:`agents.anticipation.pursuit` says where each robot goes next.
Where that makes no chain, :mod:`agents.planner.deployment_planner` finds a whole deployment, or robots search. Then
:mod:`agents.planner.motion_planner` finds a motion to there.
"""

from __future__ import annotations

import math
from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import replace
from functools import partial
from typing import TYPE_CHECKING, Any, Final, TypeAlias

import numpy as np
import shapely
from msgspec import structs

from agents.planner import constants
from agents.planner.assignment import assign
from agents.planner.auction_lot import AuctionLot
from agents.planner.motion_planner import Option
from agents.planner.planning_job import Answer, Question
from agents.planner.reachable_ways import ReachableWays
from agents.planner.search_map import SearchMap
from agents.planner.whereabouts import Whereabouts, announce
from agents.wording import describe_place
from planning.arrays import Floats
from planning.environment.certain_sight import pulled_inside
from planning.paths.polyline import tail
from planning.paths.reach_in_sight import time_in_sight
from protocol.messages import ChainReason, Offer, Placement, Plan, Point

if TYPE_CHECKING:
    from agents.anticipation.itinerary import Itinerary
    from agents.anticipation.pursuit import Pursuit
    from agents.planner.deployment_planner import DeploymentPlanner
    from agents.planner.motion_planner import MotionPlanner
    from agents.planner.search_party import SearchParty
    from planning.environment import Environment


AGENT: Final = "agent_in_the_way"
"""Name of the agent as an obstacle in the ordered motion. Robots are called otherwise."""


PlanByPolicy: TypeAlias = Callable[
    [Whereabouts, Mapping[str, Point], Plan | None, Sequence[Point], dict[Any, Any]], Plan
]
"""Takes whereabouts of the agent, places of the robots, the plan that stands, obstacles, and the policy's notes."""


class TeamPlanner:
    """Answers a leader's questions. Every answer is a function of the question alone.

    Args:
        environment: the map that lines of sight are planned in.
        deployments: plans who stands where.
        motions: plans how they get there.
        agent_speed_m_s: greatest speed of the agent.
        reachable_ways: finds the ways of an agent that announces none; None for an agent that does.
        search_party: spreads robots that look for the agent; None: only the chain does.
        leaves_chain: whether relays look, too, if that takes long.
        policy: plans who stands where instead of ``deployments``.
        pursuit: is asked before all these, while the team has the agent or has only just lost it.
        inexact: whether ``environment`` is smaller than the map as drawn, as bodies are not exactly where they should
            be. Then the agent may be outside.
    """

    def __init__(
        self,
        environment: Environment,
        deployments: DeploymentPlanner,
        motions: MotionPlanner,
        agent_speed_m_s: float,
        reachable_ways: ReachableWays | None = None,
        search_party: SearchParty | None = None,
        *,
        leaves_chain: bool = True,
        policy: PlanByPolicy | None = None,
        pursuit: Pursuit | None = None,
        inexact: bool = False,
    ) -> None:
        self._pursuit = pursuit
        self._environment, self._deployments, self._motions = environment, deployments, motions
        self._agent_speed_m_s, self._reachable_ways = agent_speed_m_s, reachable_ways
        self._search_party, self._leaves_chain, self._policy = search_party, leaves_chain, policy
        self._radius_m, self._inexact = deployments.graph.radius_m, inexact

    def plan(self, question: Question) -> Answer:
        """A plan and a motion for the moment at which the robots can begin a new motion.

        The plan leaves out robots that claim to be where no robot can be, and those that touch something and have no
        room to come clear; the answer names them.
        """
        question, left_out, hemmed_in = self._set_right(question)
        searched = self._look(question)
        course = None if self._pursuit is None else self._pursuit.follow(question)
        answer = self._answer(replace(question, searched=searched, course=course))
        return replace(answer, left_out=left_out, hemmed_in=hemmed_in, searched=searched, course=course)

    def _answer(self, question: Question) -> Answer:
        onset = question.onset
        sent = {name: where for name, place in question.sent.items() if (where := self._nearest(place)) is not None}
        robots = {name: place for name, place in onset.places.items() if name not in {self._motions.base, *sent}}
        sent = {name: place for name, place in sent.items() if name in onset.places}
        around = question.lost if question.in_way is None else {**question.lost, AGENT: question.in_way}
        obstacles = [*sent.values(), *(place for lost in around.values() for place in _points(lost))]
        plan, itinerary = self._pursue(question, robots, obstacles)
        hasty, searches = plan is not None, False
        if plan is not None:
            agent = self._expect(question) if question.way else None
        else:
            agent = self._expect(question)
            plan = self._search(question, agent, robots, obstacles)
            searches = plan is not None
            plan = plan or self._deploy(question, agent, robots, obstacles)
        if question.meets and plan.why is not None:  # nobody sees the agent from there yet
            edges = tuple(edge for edge in plan.edges if self._motions.agent not in edge)
            plan = structs.replace(plan, edges=edges, why=structs.replace(plan.why, meets=True))
        last = _last_relay(plan)
        watcher = onset.places[self._motions.base if last is None else last]
        in_sight_s = min(constants.PLANNER.motion.in_sight_s, self._time_in_sight(watcher, question))
        held_up = onset.stays or (hasty and self._motions.find_late(onset))
        if not (robots or sent) or (_goals(plan) | sent == question.heading and not held_up):
            return Answer(_send(plan, sent), None, in_sight_s=in_sight_s, itinerary=itinerary)
        going = {name for name, place in _goals(plan).items() if place != robots[name]}
        exchanged = (self._exchange(plan, robots, among, question.previous) for among in (going, robots))
        plans = [plan, *exchanged] if not hasty and (plan.edges or not searches) else [plan]
        chosen = [_send(choice, sent) for choice in dict.fromkeys(plans)]
        options = {_option(choice, question.previous, robots): choice for choice in chosen}
        relied_on = {router.name for router in plan.routers}
        routers = question.working_routers if relied_on.isdisjoint(question.silent_routers) else question.routers
        failure = ""
        # Nobody has to drive round the agent: it may stand where there is no other way, and go on.
        for lost in (around, question.lost) if question.in_way is not None else (question.lost,):
            try:
                planned = self._motions.plan(onset, [*options], agent, lost, routers, searches=searches, hasty=hasty)
                # One that stays, and bars the other's way, would do so in every plan. So it goes instead.
                if hasty and planned.barred and robots.keys() >= set(planned.barred):
                    one, other = planned.barred
                    swapped = _send(_rename(plan, {one: other, other: one}), sent)
                    options[option := _option(swapped, question.previous, robots)] = swapped
                    instead = self._motions.plan(onset, [option], agent, lost, routers, hasty=True)
                    planned = instead if instead.arrives else planned
                return Answer(options[planned.option], planned, in_sight_s=in_sight_s, itinerary=itinerary, hasty=hasty)
            except ValueError as problem:
                failure = str(problem)
        return Answer(chosen[0], None, failure, in_sight_s=in_sight_s)

    def auction_lot(self, question: Question) -> AuctionLot:
        """What to auction before :meth:`plan` is asked the same question."""
        question, _, _ = self._set_right(question)
        question = replace(question, searched=self._look(question))
        busy = {self._motions.base, *question.sent}
        robots = {name: place for name, place in question.onset.places.items() if name not in busy}
        obstacles = [place for lost in question.lost.values() for place in _points(lost)]
        return self._deployments.auction_lot(self._expect(question), robots, question.previous, obstacles)

    def object_to(self, place: Point) -> str:
        """Why no robot can be sent to a place; empty if one can."""
        if self._nearest(place) is not None:
            return ""
        return f"no robot can get to {describe_place(place)}: there is a wall, or no way"

    def bid(self, auction_lot: AuctionLot, bidder: str) -> tuple[Offer, ...]:
        """The offers of one bidder in an auction."""
        return self._deployments.bid(auction_lot, bidder)

    def _set_right(self, question: Question) -> tuple[Question, dict[str, Point], dict[str, Point]]:
        """The question with all robots clear of each other and of walls.

        Returns:
            That, the robots left out whose positions cannot be, and those that have no room to come clear.
        """
        places: dict[str, Point] = {}
        left_out: dict[str, Point] = {}
        for name, place in question.onset.places.items():
            inside = place if name == self._motions.base else self._nearest(place)
            if inside is None:
                left_out[name] = place
            else:
                places[name] = place if question.onset.kept is None else inside
        lost = {}
        for name, where in question.lost.items():
            inside_too = [place for place in map(self._nearest, _points(where)) if place is not None]
            if inside_too:
                lost[name] = np.array(inside_too)
        previous = question.previous
        if previous is not None:  # of a leader before, who may have said anything
            kept = tuple(place for place in previous.placements if self._nearest(place.position) == place.position)
            gone = [place for place in previous.placements if place not in kept]
            previous = None if any(not place.spare for place in gone) else structs.replace(previous, placements=kept)
        onset, hemmed_in = self._motions.clear(replace(question.onset, places=places), lost)
        lost |= {name: np.array([place]) for name, place in hemmed_in.items()}
        routers = question.routers
        if routers:  # nodes may be of that leader, too
            known = self._environment.contains([*routers.values()])
            routers = {name: place for (name, place), is_in in zip(routers.items(), known, strict=True) if is_in}
        question = replace(question, onset=onset, lost=lost, previous=previous, routers=routers)
        return question, left_out, hemmed_in

    def _nearest(self, place: Point) -> Point | None:
        """The nearest free place to where a robot says that it is; None if that is farther than its radius."""
        x, y = self._motions.geodesics.nearest(place).tolist()
        return (x, y) if math.dist((x, y), place) <= self._radius_m else None

    def _time_in_sight(self, watcher: Point, question: Question) -> float:
        """How long after the onset the watcher keeps seeing the agent, which may go anywhere from now on."""
        speed_m_s = self._agent_speed_m_s
        target = question.way[:1] if question.target is None else _hull(question.target.samples)
        if not len(target):
            return 0.0
        return time_in_sight(self._environment, watcher, target, speed_m_s, question.lead_s * speed_m_s)

    def _look(self, question: Question) -> SearchMap | None:
        """What the team knows from the silence of those that look, who are where they will be at the onset."""
        if self._reachable_ways is None:
            return None
        eyes = np.reshape([at for name, at in question.onset.places.items() if name not in question.deaf], (-1, 2))
        return self._reachable_ways.look(question.target, question.searched, eyes, question.asked_s)

    def _expect(self, question: Question) -> Whereabouts:
        """The agent's whereabouts at the onset."""
        if question.meets:
            agent = replace(announce(question.way), announced=False)  # no line of sight to it can be promised
        elif self._reachable_ways is None:
            agent = announce(tail(question.way, question.lead_s * self._agent_speed_m_s))
        else:
            target, places = question.target, question.onset.places
            if target is not None and question.searched is None:
                seeing, silent = (
                    np.reshape([place for name, place in places.items() if name in names], (-1, 2))
                    for names in (question.seen_by, places.keys() - question.seen_by - question.deaf)
                )
                target = self._reachable_ways.likely(target, seeing, silent)
            agent = self._reachable_ways.whereabouts(
                target, question.drift_m_s, question.lead_s, question.searched, question.asked_s
            )
        return agent.moved(partial(pulled_inside, self._environment)) if self._inexact else agent

    def _pursue(
        self, question: Question, robots: Mapping[str, Point], obstacles: Sequence[Point]
    ) -> tuple[Plan | None, Itinerary | None]:
        """A plan for the next seconds, None if the team needs a whole deployment or has to search; and an itinerary."""
        if self._pursuit is None or not robots or question.meets or question.dead_links or _is_long_lost(question):
            return None, None
        return self._pursuit.plan(question, robots, obstacles)

    def _search(
        self, question: Question, agent: Whereabouts, robots: Mapping[str, Point], obstacles: Sequence[Point]
    ) -> Plan | None:
        """A plan for robots that look for an agent whom nobody sees; None if the chain should see to it.

        Who has just gone round a corner is still in reach of the relays, so these stay and the others look. Where all
        are relays, the last one looks: from its place the agent is out of sight. If that takes long, all look.
        """
        party, known, ways, chain = self._search_party, question.searched, self._reachable_ways, question.previous
        if party is None or ways is None or known is None or question.meets:
            return None
        before = {} if chain is None else _goals(chain)
        if self._leaves_chain and _is_long_lost(question):
            chain = None
        elif self._policy is not None or chain is None or not chain.serves:
            return None
        relays = () if chain is None else chain.relays
        if not robots or not {relay.robot for relay in relays} <= robots.keys():
            return None
        relays = relays[: len(robots) - 1]
        manned = {relay.robot for relay in relays}
        looking = {name: place for name, place in robots.items() if name not in manned}
        taken = [*obstacles, *(relay.position for relay in relays)]
        hears: list[Point] = []
        if chain is not None:
            hears = [question.onset.places[self._motions.base], *(relay.position for relay in relays)]
            hears += [router.position for router in chain.routers]
        goals = party.places(ways.chances(known, question.asked_s), looking, before, taken, hears)
        waiting = tuple(Placement(robot=name, position=place, spare=True) for name, place in goals.items())
        why = ChainReason(agent=agent.center, searches=True)
        if chain is None:
            return Plan(placements=waiting, edges=(), cost=0.0, relays_needed=0, why=why)
        stops = [(relay.robot, relay.position) for relay in relays]
        edges, routers = self._among(question).routing.links(stops, None)
        edges += ((relays[-1].robot if relays else self._motions.base, self._motions.agent),)
        return structs.replace(chain, placements=(*relays, *waiting), edges=edges, routers=routers, second=(), why=why)

    def _deploy(
        self, question: Question, agent: Whereabouts, robots: Mapping[str, Point], obstacles: Sequence[Point]
    ) -> Plan:
        """A plan without dead links and silent routers, or with them where no other chain reaches the agent."""
        if self._policy is not None:
            return self._policy(agent, robots, question.previous, obstacles, question.notes)
        planner, previous = self._among(question), question.previous
        if question.dead_links or question.silent_routers:  # bidders do not know them
            without = planner.among(question.working_routers, question.dead_links)
            plan = without.plan(agent, robots, previous, obstacles)
            if plan.serves:
                return plan
        return planner.plan(agent, robots, previous, obstacles, question.bids)

    def _among(self, question: Question) -> DeploymentPlanner:
        """The planner that counts with the routers of a question."""
        return self._deployments.among(question.routers)

    def _exchange(self, plan: Plan, robots: Mapping[str, Point], among: Collection[str], previous: Plan | None) -> Plan:
        """The same plan, with places exchanged among some robots so that none of them overtakes another.

        The search for relays does not care who overtakes.
        """
        before = {} if previous is None else {place.robot: place.position for place in previous.placements}
        theirs = [place for place in plan.placements if place.robot in among]
        starts = {name: place for name, place in robots.items() if name in among}
        names = assign(self._motions.geodesics, starts, [place.position for place in theirs], before)
        return _rename(plan, {place.robot: name for place, name in zip(theirs, names, strict=True)})


def _rename(plan: Plan, renamed: Mapping[str, str]) -> Plan:
    """The plan in which the places and links of some robots are those of others."""
    if all(old == new for old, new in renamed.items()):
        return plan
    placements = tuple(structs.replace(place, robot=renamed.get(place.robot, place.robot)) for place in plan.placements)
    edges = tuple((renamed.get(one, one), renamed.get(other, other)) for one, other in plan.edges)
    exchanged = tuple(old for old, new in renamed.items() if old != new)
    why = structs.replace(plan.why or ChainReason(), exchanged=exchanged)
    second = tuple(renamed.get(name, name) for name in plan.second)
    return structs.replace(plan, placements=placements, edges=edges, second=second, why=why)


def _is_long_lost(question: Question) -> bool:
    """Whether the agent has been missed for so long that the chain will hardly find it."""
    chosen, known = constants.PLANNER.search, question.searched
    patience_s = chosen.leave_s if question.course is None else chosen.pursued_s
    return known is not None and question.asked_s >= known.begun_s + patience_s


def _send(plan: Plan, sent: Mapping[str, Point]) -> Plan:
    """The plan with robots that go where operators have sent them."""
    if not sent:
        return plan
    placements = (Placement(robot=name, position=place, spare=True) for name, place in sent.items())
    return structs.replace(plan, placements=(*plan.placements, *placements))


def _goals(plan: Plan) -> dict[str, Point]:
    return {placement.robot: placement.position for placement in plan.placements}


def _option(plan: Plan, before: Plan | None, robots: Collection[str]) -> Option:
    relays = [_last_relay(known) for known in (plan, before) if known is not None]
    return Option(_goals(plan), [name for name in dict.fromkeys(relays) if name is not None and name in robots])


def _last_relay(plan: Plan) -> str | None:
    return plan.relays[-1].robot if plan.relays else None


def _hull(places: Sequence[Point]) -> Floats:
    """Corners of the convex hull, (n, 2) float."""
    return np.asarray(shapely.get_coordinates(shapely.convex_hull(shapely.multipoints(places))))


def _points(places: Floats) -> list[Point]:
    return [_point(place) for place in places]


def _point(place: Floats) -> Point:
    return float(place[0]), float(place[1])
