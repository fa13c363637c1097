"""The mender plans for a partition of the team that a gap has cut off from the base station or from a person.

No policy is asked while the mender plans. The robots beyond the gap are assumed to stand at their posts, unless they
are *missed*: they should be heard there, but are not (:mod:`agents.belief.links.silences`). The partition makes the
quickest chain to any of the assumed robots. If that robot does not answer, it is missed too, and so the next plan
reaches farther. The closers drive to the posts of this chain. A robot that is not needed is a spare.

The two sides of a gap cannot agree on a plan. If both moved, each might drive to where the other no longer is. So each
side also computes the other's plan, and usually the base station's side stands. That side moves only if it is quick, or
if the other side is overdue. A relay leaves its post as late as it can. If these plans fail,
:mod:`agents.leader.planner.ladder` takes over.

==============================  ===========================================================================
the partition has               its chain leads
==============================  ===========================================================================
a person                        from their escort to a robot that was joined to the base station
the base station                from there to a robot that was joined to the person's escort
neither                         nowhere: each robot drives to a link with the base station's side
too few robots                  as far as it can, once the other side has had its time
==============================  ===========================================================================

With radio links, a link that is measured or in sight is preferred to a nearer link through walls. A robot that is cut
off alone drives to the nearest position with a link. It drives a little farther if it then also has a link to the
person. If the robot may lose the person, the person is told to follow.
"""

from __future__ import annotations

import math
from collections.abc import Mapping, Sequence
from typing import Final, NamedTuple

from msgspec import structs

from agents.belief.links.link_margins import GOOD_DB
from agents.belief.tracking.target import Target
from agents.leader.drives.stop_graph import StopGraph
from agents.leader.drives.travel_time import AT_POST_M
from agents.leader.planner.escorts import WITH_PERSON_M, reserve_escort
from agents.leader.planner.gap import (
    AT_BASE_M,
    RESTORING_MODES,
    TOGETHER_S,
    Goal,
    Mending,
    is_on_this_side,
    list_silent,
)
from agents.leader.planner.gap_chains import GapChain, GapChains
from agents.policies.assignment import Assignment
from agents.policies.request import PlanRequest
from agents.policies.robot_modes import FINISHES_S, Mode
from protocol.messages import Gap, Point

GRACE_S: Final = 6.0
"""Time by which the other side may exceed its expected driving time before it counts as overdue."""

QUICK_S: Final = 6.0
"""The base station's side moves if it needs no more than this time."""

QUICK_SHARE: Final = 0.6
"""The base station's side also moves if it needs no more than this share of the other side's time."""

EARLY_S: Final = 2.5
"""Safety margin: a relay leaves its post this long before the latest possible moment."""

RESUMES_S: Final = 3.0
"""Robots finish a chain that they have begun if ``time to finish it + RESUMES_S < time for a new chain``. The new chain
would also reach the person's present position."""


class _Side(NamedTuple):
    """One side of a gap. Positions are metres in the map frame."""

    begins: Sequence[Point]
    """The positions at which this side's chain may begin."""
    robots: Mapping[str, Point]
    """The robots of this side that may move, and their positions."""
    ends: Sequence[Point]
    """The positions at which the opposite side may end its chain."""
    within_m: float = math.inf
    """Greatest length of the link from the opposite side's chain to one of :attr:`ends`."""


def mend(stops: StopGraph, robots: Mapping[str, Point]) -> Mending | None:
    """The goals of the robots at the given positions; None if there is no gap that could be closed.

    The request must have an unheard voter.
    """
    heard = {name: position for name, position in robots.items() if name not in stops.request.unheard}
    return _Mender(stops, heard).mend()


def finish_closing(request: PlanRequest, tasks: Sequence[Assignment]) -> tuple[Assignment, ...]:
    """The tasks, changed so that closers drive on until their radio routes are good.

    The first packet arrives some metres before the route is good, and the policy would then give other goals.
    """
    margins = request.margins
    places = request.onset.places
    kept = {
        closer.robot: closer
        for closer in request.in_mode(Mode.CLOSING_GAP)
        if closer.robot not in {*request.sent, *request.homeward, *request.held_up}
        and all(other.robot == closer.robot or math.dist(other.goal, closer.goal) > AT_POST_M for other in tasks)
        and margins.routes_db.get(closer.robot, -math.inf) < GOOD_DB
        and math.dist(places.get(closer.robot, closer.goal), closer.goal) > AT_POST_M
        and (route := margins.good_routes.get(closer.robot)) is not None
        and 0.0 <= request.time_s - route.failed_s < FINISHES_S
    }

    of_mender = (Mode.CLOSING_GAP, Mode.STANDING_BY)
    return tuple(one if one.mode in of_mender else kept.get(one.robot, one) for one in tasks)


class _Mender:
    """The mender for one plan request. ``robots`` has the positions of the robots that are heard."""

    def __init__(self, stops: StopGraph, robots: Mapping[str, Point]) -> None:
        roadmap = stops.roadmap
        request = stops.request
        self._chains = GapChains(stops)
        self._roadmap = roadmap
        self._request = request
        self._team = roadmap.team
        self._robots = robots
        self._base = request.unheard.get(self._team.base)
        """What is known of the base station if it is unheard; None if it is heard."""
        self._unheard = {name: one for name, one in request.unheard.items() if name in self._team.robots}
        self._before = {one.robot: one for one in request.assignments if one.robot in robots}
        """Robot → its present task."""
        self._far = {name: one.post or one.position for name, one in self._unheard.items() if not one.missed_from}
        """Unheard robot that is not missed → its assumed position."""
        self._space = roadmap.graph.free.space
        self._free = {name: at for name, at in robots.items() if name not in request.homeward}
        """The robots that have no post in this plan yet, and are no escorts, and their positions."""
        self._relays = {one.robot for one in (() if request.previous is None else request.previous.relays)}
        self._posts: dict[str, Point] = {}
        self._closing: dict[str, tuple[Mapping[str, Point], Point]] = {}

    def mend(self) -> Mending | None:
        """The goals of all robots; None if there is no gap that could be closed."""
        persons = [one for one in self._request.targets if one.position is not None and not one.is_meeting_place]
        own = [one for one in persons if is_on_this_side(one, self._request, self._team)]
        seeds = {one.name: seed for one in persons if one not in own and (seed := self._find_seed(one))}
        if self._base is None and not any(self._is_standing(name) for name in self._far if seeds):
            return None

        anchors = {one.name: self._find_anchor(one) for one in own}
        if self._base is not None and not own:
            return self._rejoin()

        gaps = []
        for person in persons:
            if person in own:
                gaps.append(self._lead_to_base(person, anchors[person.name]))
            elif self._base is None and person.name in seeds:
                gaps.append(self._lead_to_person(person, seeds[person.name]))
        if not (found := [one for one in gaps if one is not None]):
            return None
        return self._finish(found[0], [name for one in found for name in one.agents])

    def _find_seed(self, person: Target) -> str | None:
        """The unheard robot that was last with a person; None if no such robot was with the person."""
        lost_s = None if person.region is None else person.region.newest_s
        position = person.likely_position
        assert position is not None
        ranks = {}
        for name, robot in self._unheard.items():
            away_m = self._space.from_above_m(robot.position, position)
            went_with = lost_s is None or abs(robot.heard_s - lost_s) < TOGETHER_S
            if went_with or robot.escorts == person.name or (away_m < WITH_PERSON_M and not robot.missed_from):
                ranks[name] = robot.escorts != person.name, away_m
        return min(ranks, key=ranks.__getitem__, default=None)

    def _is_standing(self, robot: str) -> bool:
        """Whether an unheard robot is assumed to stay at a post. An escort is not."""
        return self._unheard[robot].post is not None

    def _find_anchor(self, person: Target) -> Point:
        """Where the chain of a person of this side begins: at their escort if they need one, which gets no post."""
        escort = reserve_escort(self._roadmap, self._request, person, self._free)
        return person.next_position if escort is None else self._free.pop(escort)

    def _base_side(self) -> _Side:
        """The base station and the unheard robots that were joined to it."""
        base = self._team.base_position
        robots = {name: self._far[name] for name in self._chains.joined(base, self._far)}
        ends = [at for name, at in robots.items() if self._is_standing(name)]
        if self._base is not None and self._base.missed_from:
            return _Side([base], robots, ends or [base], AT_BASE_M if not ends else math.inf)
        return _Side([base], robots, [base, *ends])

    def _lead_to_base(self, person: Target, anchor: Point) -> Gap | None:
        """Post robots between a person of this side and the base station. Returns the gap, if there is one."""
        posted = [*self._posts.values()]
        base = self._team.base_position
        if self._base is None:
            self._take(self._chain([anchor], [base, *posted]))
            return None
        other = self._base_side()
        return self._close(person, [anchor], other._replace(ends=[*other.ends, *posted]))

    def _lead_to_person(self, person: Target, seed: str) -> Gap | None:
        """Post robots between the base station and the side of a person. Returns the gap, if there is one."""
        last = self._unheard[seed].position
        robots = {name: self._far[name] for name in self._chains.joined(last, self._far)}
        if not (ends := [at for name, at in robots.items() if self._is_standing(name)]):
            return None
        other = _Side([last], {name: at for name, at in robots.items() if name != seed}, ends)
        return self._close(person, [self._team.base_position, *self._posts.values()], other)

    def _close(self, person: Target, begins: Sequence[Point], other: _Side) -> Gap | None:
        """Decide whether this side closes a person's gap or waits for the ``other`` side, and assign the posts."""
        if (own := self._choose_chain(person, begins, other)) is None:
            return None
        theirs = self._chains.chain(other.begins, [*begins, *self._free.values()], other.robots, {})

        # ``left_s`` is the time that the other side still needs; inf if it is not expected to come, or is overdue.
        passed_s = self._request.time_s - max(one.heard_s for one in self._request.unheard.values())
        left_s = theirs.takes_s - passed_s if theirs is not None and theirs.is_whole and theirs.drives_s else math.inf
        left_s = left_s if left_s > -GRACE_S else math.inf
        waits = left_s < math.inf and not own.is_whole
        has_begun = any(self._has_left(name, own.posts[name]) for name in own.drives_s)
        waits |= self._base is None and not has_begun and own.takes_s > max(QUICK_S, QUICK_SHARE * left_s)

        gap = Gap(position=own.end, agents=(person.name,))
        if theirs is not None and (waits or 0.0 < left_s < own.takes_s):
            gap = _closed_by(gap, theirs, max(left_s, 0.0), is_assumed=True)
        elif own.is_whole:
            gap = _closed_by(gap, own, own.takes_s, is_assumed=False)

        if theirs is not None and waits:  # the other side counts on the robot that is nearest to it
            self._take(
                GapChain({name: at for name, at in self._free.items() if at == theirs.end}, {}, theirs.end, True)
            )
            self._take(self._chain(begins, [theirs.end]))
        else:
            self._take(own)
            self._closing |= {person.name: (own.posts, own.end)} if own.is_whole else {}
        return gap

    def _choose_chain(self, person: Target, begins: Sequence[Point], other: _Side) -> GapChain | None:
        """The partition's chain. A chain that is begun is finished, even if the person has walked out of its reach."""
        is_cut_off_by_radio = self._base is not None and self._request.links.radio is not None
        if is_cut_off_by_radio and len(self._robots) == len(self._free) == 1:
            # A lone robot first regains the base station. Meanwhile the person is advised to follow.
            ((name, position),) = self._free.items()
            post = self._chains.nearest_link(name, position, other.ends, (), other.within_m, begins)
            quickest = post and self._chains.resume({name: post}, self._chains.nearest(post, other.ends), self._free)
            if quickest:
                return quickest

        own = self._chain(begins, other.ends, other.within_m)
        posts, end = self._request.memory.closing.get(person.name, ({}, None))
        if posts and end is not None and end in other.ends and posts.keys() <= self._free.keys():
            begun = self._chains.resume(posts, end, self._free)
            longest_s = own.takes_s - RESUMES_S if own is not None and own.is_whole else math.inf
            if begun is not None and begun.takes_s < longest_s:
                return begun

        if own is None or own.is_whole or self._base is None or other.within_m < math.inf:
            return own
        # Robots that are too few are of most use at the base station's end, where its leader can add others.
        outward = self._chain(other.ends, begins)
        return own if outward is None else outward._replace(end=own.end, is_whole=False)

    def _chain(self, begins: Sequence[Point], ends: Sequence[Point], within_m: float = math.inf) -> GapChain | None:
        kept = {name: one.goal for name, one in self._before.items() if not one.escorts}
        return self._chains.chain(begins, ends, self._free, kept, within_m)

    def _take(self, chain: GapChain | None) -> None:
        """Assign the posts of a chain. A relay that has time to spare stays where it is for now."""
        for name, post in () if chain is None else chain.posts.items():
            position = self._roadmap.park(name, self._free.pop(name))
            has_time = chain is not None and chain.drives_s.get(name, 0.0) < chain.takes_s - EARLY_S
            self._posts[name] = (
                position if name in self._relays and has_time and not self._has_left(name, post) else post
            )

    def _has_left(self, robot: str, post: Point) -> bool:
        """Whether a robot is on its way to a post that it was given for this gap."""
        return self._request.gap is not None and robot in self._before and self._before[robot].goal == post

    def _rejoin(self) -> Mending:
        """The tasks of a partition without the base station or a person: each robot seeks the base station's side."""
        _, _, ends, within_m = self._base_side()
        for name, position in [*self._free.items()]:
            before = self._before.get(name)
            if before is not None and before.mode in RESTORING_MODES and math.dist(before.goal, position) > AT_POST_M:
                self._take(GapChain({name: before.goal}, {}, ends[0], True))  # it was sent to close the gap
            elif (post := self._chains.nearest_link(name, position, ends, self._posts.values(), within_m)) is not None:
                self._take(GapChain({name: post}, {}, ends[0], True))
        return self._finish(Gap(position=self._chains.nearest(next(iter(self._robots.values()), ends[0]), ends)), ())

    def _finish(self, gap: Gap, agents: Sequence[str]) -> Mending:
        """The goals of all robots. Those without a post are spares, and stand by.

        A robot is told to reach its post even if links break, but only if it may drive without its leader.
        """
        insists = self._roadmap.briefing.drives_in_parts
        goals = {name: Goal(post, Mode.CLOSING_GAP, insists) for name, post in self._posts.items()}
        for name, position in self._robots.items():
            if name in self._request.homeward:
                goals[name] = Goal(self._request.homeward[name], Mode.CHARGING)
            elif name not in goals:
                goals[name] = Goal(self._roadmap.park(name, position), Mode.STANDING_BY, is_spare=True)

        gap = structs.replace(gap, silent=list_silent(self._request, self._team), agents=tuple(agents))
        return Mending(goals, gap, self._closing)


def _closed_by(gap: Gap, chain: GapChain, takes_s: float, *, is_assumed: bool) -> Gap:
    """The gap with the closers of a chain, and the time that they need."""
    return structs.replace(
        gap, closers=tuple(reversed(chain.drives_s)), closes_in_s=round(takes_s, 1), is_assumed=is_assumed
    )
