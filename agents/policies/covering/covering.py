"""The default policy's plan for a team that cannot spare an escort: contact first, then the person's position.

Each robot gets a post. The posts are joined to the base station, and cover most of where the person is heading
(:mod:`agents.policies.covering.demand`). A post from which a robot ranges the person is worth a little more, so a fast
robot follows as far as its own link allows. A slow robot goes ahead, and stays.

When a person loses contact, their path back stays covered for 10 s. While their link is weak, the robots move up as far
as their own links allow. In a crew, covering a person has half the value of covering the one with the next higher
priority. No new post lies where the leash would not let a robot go (:mod:`agents.policies.kept_links`). A robot that
has to charge gets no post, and the leash holds it until the others have taken over.

A person whom a failed link has sent back still wants to go on, so the robots keep to that direction. For 10 s after a
robot has set off for a distant post, it turns back only if that would cover much more.
"""

from __future__ import annotations

import math
from collections.abc import Collection, Mapping
from dataclasses import replace
from functools import cached_property
from itertools import compress
from typing import Final, NamedTuple

import numpy as np
from scipy.optimize import linear_sum_assignment
from scipy.spatial.distance import cdist

from agents.policies.covering.demand import Demand, find_demand
from agents.policies.covering.memory import CoverMemory, all_stand, is_linked, note_posts, recall
from agents.policies.covering.tables import CoverTables, choose_posts, find_in_the_way
from agents.policies.covering.tree import read_tree
from agents.policies.detours import find_detours
from agents.policies.fleet import KEEPS_UP
from agents.policies.kept_links import TRIES, find_break
from agents.policies.request import PlanRequest
from agents.policies.roadmap import Roadmap
from agents.policies.robot_modes import Mode
from agents.policies.situation import PlannedPosts, Situation
from agents.policies.ties import Tie, find_ties, measure_away_m
from agents.team.link_margins import AMPLE_DB, FAILING_DB, GOOD_DB
from agents.tracking.target import Target
from planning.arrays import Bools, Floats, Ints
from planning.links.best_cover import CoverProblem, improve_cover, price_cover
from planning.paths.geodesic import NO_WAY_M
from planning.placements.wider_placements import WiderPlacements
from protocol.messages import Point

MOST_BY_SIGHT: Final = 4
"""By sight, a larger team of fast robots keeps its escort."""

LEFT_M: Final = 4.0
"""A last relay that is so far behind the person does not follow them any more."""

SPOTS: Final = 200
"""So many spots count: those with the greatest demand that the base station does not meet."""

HERE: Final = 1.0
"""The worth of covering the person where they are, beside 1 for all the floor ahead."""

RANGED: Final = 0.08
"""The worth of ranging the person."""

CALLED: Final = 0.5
"""The worth of ranging a person who has called for help."""

RANGES: Final = 0.8
"""One robot gains at most this share of the worth of ranging."""

NEAREST_M: Final = 1.5
"""A robot gains that share from this distance to the person."""

RANGES_M: Final = 10.0
"""A robot gains 1/e of that share from this distance."""

NEXT_PERSON: Final = 0.5
"""Each person of a crew counts so much beside the one before."""

LATE_S: Final = 8.0
"""A spot that is covered so long after the person could be there is worth 1/e."""

SLOW_LATE_S: Final = 150.0
"""That time for slow robots."""

METRE: Final = 0.001
"""The cost of each metre to a post."""

CHANGE: Final = 0.025
"""The cost of giving a post up."""

SLOW_CHANGE: Final = 0.04
"""That cost for a slow robot."""

BACK: Final = 0.2
"""The cost of turning back towards a post that the robot has just given up. The first metres of a long drive gain
nothing, so a robot that follows each change of the estimate arrives nowhere."""

BACK_M: Final = 8.0
"""That is the cost of a post which lies so much nearer to the one given up."""

LOYAL: Final = 0.05
"""Robots exchange their posts if that saves this share of their squared driving times."""

EXCHANGE: Final = 0.15
"""Such an exchange may cost so much."""

AWAY: Final = 0.002
"""The cost of each metre from the person. So a robot that covers nothing yet moves up."""

MOVES_UP: Final = 0.015
"""That cost after the person's link has been weak. A shorter link gains, whatever the model says."""

MOVES_UP_S: Final = 10.0
"""The higher cost holds for so long."""

KEPT_DB: Final = 3.0
"""A link between present positions or posts may lack so much."""

IN_DOOR: Final = 0.15
"""The cost of a post in line with a door."""

AT_CORNER: Final = 0.02
"""The cost of a post at a corner, where paths pass."""

CORNER_M: Final = 0.4
"""A post is at a corner if it leaves less than this room there."""

BESIDE: Final = 0.15
"""The cost of a new post beside the person. The guard may not let a robot turn there when it has to leave."""

BESIDE_M: Final = 2.5
"""A post is beside the person within this distance."""

STANDS_M_S: Final = 0.3
"""A slower person will still be there when the robot arrives."""

BESIDE_BREAK_M: Final = 1.5
"""A post lies beyond a break if the path over the break is at most so much longer than the shortest."""


class _Needs(NamedTuple):
    """How well (s, n) a robot at each stop meets each need, what each is worth (n,), and when it is due (n,)."""

    covers: Floats
    weights: Floats
    due_s: Floats


class Covering:
    """Plans the posts of one team on one floor. Every answer is a function of its arguments alone."""

    def __init__(self, roadmap: Roadmap) -> None:
        self._roadmap = roadmap
        self._team = roadmap.team
        self._tables: CoverTables | None = None

    @cached_property
    def _rows(self) -> Ints:
        return choose_posts(self._roadmap)

    def _tables_of(self, request: PlanRequest) -> CoverTables:
        if (tables := self._tables) is None or tables.links != request.links:
            tables = self._tables = CoverTables(
                self._roadmap, self._roadmap.graph.positions[self._rows], request.belief
            )
        return tables

    def _is_slow(self, robot: str) -> bool:
        return self._team.speed_of(robot) < KEEPS_UP * self._team.person_speed_m_s

    def _stands_with_tag(self, person: Target) -> bool:
        """Whether a guard may find a person on all sides: scans tell only walkers, and a tag's range reads long."""
        if self._roadmap.briefing.ranging.tag is None or person.track is None:
            return False
        return math.hypot(*person.track.velocities.mean(axis=0)) < STANDS_M_S

    @property
    def has_posts(self) -> bool:
        """Whether the floor has any position for a post."""
        return len(self._rows) > 0

    def is_due(self, request: PlanRequest, robots: Collection[str], *, has_begun: bool) -> bool:
        """Whether some robots cannot spare an escort: none keeps up with a person, or the chains may need all.

        Robots that suffice for a second chain which is asked for have one to spare.
        """
        team = self._team
        persons = request.targets
        count = len({*robots} - request.homeward.keys())
        announces = all(one.is_foretold for one in persons)
        is_slow = all(map(self._is_slow, robots))
        if request.links.radio is None:
            is_slow = team.is_outpaced
            is_small = len(team.robots) <= MOST_BY_SIGHT and len(persons) == 1
            if announces or not self._roadmap.briefing.radio.is_relayed or not (is_slow or is_small):
                return False
        if (announces and not is_slow) or not self.has_posts:
            return False
        if any(one.chains > 1 for one in persons) and count >= 2 * self._tables_of(request).robots_needed:
            return False
        return is_slow or self._needs_all(request, count, has_begun=has_begun)

    def _needs_all(self, request: PlanRequest, robots: int, *, has_begun: bool) -> bool:
        """Whether so many fast robots cannot spare an escort: no chain of them ends beside a person.

        If the chain needs just all of them, the links decide. Following pays while they are long. Once the leash holds
        a robot, they are short, and posts make more of them. A single robot has no chain to prepare.
        """
        tables = self._tables_of(request)
        places = [one.likely_position for one in request.targets if one.likely_position]
        is_spent = request.previous is not None and len(request.previous.relays) == robots
        if request.links.radio is None and is_spent and all(is_left_behind(request, one) for one in request.targets):
            return True  # another chain may do with fewer, but this one has no robot left

        needed = max(map(tables.robots_to, places), default=0)
        is_short = request.links.radio is not None and (has_begun or bool(request.in_mode(Mode.HELD)))
        return needed > robots or (needed == robots > 1 and is_short)

    def plan(self, situation: Situation) -> PlannedPosts:
        """The posts, and the chain that the robots make now."""
        request = situation.plan_request
        now_s = situation.plan_request.time_s
        before = recall(request)
        tables = self._tables_of(request)
        spots = self._roadmap.destinations
        first = request.targets[0].name
        failed = {name: one.place for name, one in request.margins.failures.items()}
        demands = {
            one.name: find_demand(
                spots,
                one,
                before.demands.get(one.name),
                now_s,
                is_linked=is_linked(one, request),
                failed_at=failed.get(one.name),
            )
            for one in request.targets
        }
        is_weak = max(request.margins.of(first).values(), default=math.inf) < AMPLE_DB
        is_weak &= now_s < before.weak_s + MOVES_UP_S or all_stand(request)  # else they may only be late
        memory = replace(before, demands=demands, weak_s=now_s if is_weak else before.weak_s)
        homes = {name: at for name, at in request.homeward.items() if name in situation.robots}
        robots = {name: at for name, at in situation.robots.items() if name not in homes}
        posts = self._choose(situation, robots, tables, memory) if robots else {}
        plan = read_tree(self._team, request, demands, posts | homes)
        return PlannedPosts.of(plan, memory=note_posts(memory, posts, now_s), attended=[*demands])

    def _choose(
        self, situation: Situation, robots: Mapping[str, Point], tables: CoverTables, memory: CoverMemory
    ) -> dict[str, Point]:
        """The stops are the base station, the robots' positions, their posts so far, and the posts of the floor."""
        request = situation.plan_request
        count = len(robots)
        kept = [self._roadmap.park(name, memory.posts.get(name, at)) for name, at in robots.items()]
        own = np.array([self._team.base_position, *robots.values(), *kept])
        stops = np.vstack([own, self._roadmap.graph.positions[self._rows]])
        crew = [self._list_needs(one, memory.demands[one.name], request, own, stops) for one in request.targets]
        covers = np.hstack([one.covers for one in crew])
        due_s = np.concatenate([one.due_s for one in crew])
        weights = np.concatenate([NEXT_PERSON**rank * one.weights for rank, one in enumerate(crew)])
        is_taken = cdist(stops, np.reshape(situation.obstacles, (-1, 2))) < self._roadmap.apart_m
        # The robots spend their own reserve only when the person needs it.
        away, needed_db = (MOVES_UP, GOOD_DB) if request.time_s < memory.weak_s + MOVES_UP_S else (AWAY, AMPLE_DB)
        stands = self._price_standing(stops, memory.demands[request.targets[0].name], away)
        if request.links.radio is not None:
            apart_m = cdist(stops[len(own) :], memory.demands[request.targets[0].name].guesses)
            beside = (apart_m < BESIDE_M).mean(axis=1)
            is_trap = (beside > 0.5) & self._stands_with_tag(request.targets[0])
            stands[len(own) :] += np.where(is_trap, math.inf, BESIDE * beside)
        ties = find_ties(self._roadmap, request)
        misses = []
        drives_s = []
        costs = np.empty((count, len(stops)))
        for row, name in enumerate(robots):
            ways_m = self._measure_ways_m(name, own[1 + row], own, request)
            is_slow = self._is_slow(name)
            drives_s.append(ways_m / self._team.speed_of(name))
            late_s = np.maximum(drives_s[-1][:, None] - due_s, 0.0)
            already = np.minimum(covers, covers[1 + row])
            misses.append(1.0 - already - (covers - already) * np.exp(-late_s / (SLOW_LATE_S if is_slow else LATE_S)))
            costs[row] = (
                stands
                + METRE * ways_m
                + (SLOW_CHANGE if is_slow else CHANGE) * (np.arange(len(stops)) != 1 + count + row)
            )
            if name in memory.left:
                from_left_m = cdist([memory.left[name][0]], stops)[0]
                costs[row] += BACK * ((from_left_m[1 + count + row] - from_left_m) / BACK_M).clip(0.0, 1.0)
            is_unfit = np.asarray(is_taken.any(axis=1))
            is_unfit[: 1 + count] = np.arange(1 + count) != 1 + row
            for tie in ties.get(name, ()):
                is_unfit |= self._find_leaving(tie, stops, len(own))
            costs[row, is_unfit] = math.inf
        linked = self._link(request, tables, stops, count, needed_db)
        is_apart = cdist(stops, stops) > self._roadmap.apart_m
        is_apart[1 : 1 + count, 1 : 1 + count] = True
        problem = CoverProblem(linked, is_apart, misses, costs, weights)
        so_far = [*range(1 + count, len(own))]
        # One poor reading must not turn a robot round, so posts that are being driven to are not judged again.
        gets_on = bool(memory.posts) and not all_stand(request)
        for _ in range(TRIES):
            chosen = improve_cover(problem, so_far) or improve_cover(problem, range(1, 1 + count))
            if chosen is None:
                break
            handed = stops[_hand_out(problem, np.array(drives_s)[:, chosen], chosen)].tolist()
            posts = {name: (x, y) for name, (x, y) in zip(robots, handed, strict=True)}
            if (gets_on and chosen == so_far) or (found := find_break(self._roadmap, request, posts)) is None:
                return posts
            row = [*robots].index(found.robot)
            name = found.robot
            onward_s = self._measure_ways_m(name, np.array(found.beyond), own, request) / self._team.speed_of(name)
            is_beyond = onward_s[1 + row] + onward_s <= drives_s[row] + BESIDE_BREAK_M / self._team.speed_of(name)
            is_beyond[: len(own) if gets_on else 1 + count] = False
            costs[row if found.is_tied else slice(None), is_beyond] = math.inf
        stays = {name: self._roadmap.park(name, at) for name, at in robots.items()}
        return stays | {name: kept[row] for row, name in enumerate(robots) if costs[row, so_far[row]] < math.inf}

    def _find_leaving(self, tie: Tie, stops: Floats, own: int) -> Bools:
        """At which stops (s, 2) a tied robot would have left its agent. All but the first ``own`` are posts."""
        near_m = measure_away_m(self._roadmap, tie.place, stops[:own])
        far_m = np.minimum(self._roadmap.graph.distances_from(tie.place)[self._rows], NO_WAY_M)
        return tie.find_leaving(stops, np.append(near_m, far_m))

    def _list_needs(self, person: Target, demand: Demand, request: PlanRequest, own: Floats, stops: Floats) -> _Needs:
        """The needs of one person: cover ahead, cover where they are, and ranges. ``own`` are the first stops."""
        tables = self._tables_of(request)
        cover = request.belief.cover
        from_own = cover(own, self._roadmap.destinations.places)
        groups = request.belief.router_groups
        reaches = _reach_routers(request, stops, GOOD_DB)
        of_groups = [cover(one, self._roadmap.destinations.places).max(axis=0) for one in groups]
        given = np.max([from_own[0], *compress(of_groups, reaches[:, 0])], axis=0)
        columns = np.argsort(demand.weights * (given - 1.0))[:SPOTS]
        ahead = np.vstack([from_own[:, columns], tables.posts_cover(columns)])
        here = cover(stops, demand.guesses)
        ranges = _price_ranging(tables, stops, demand.guesses)
        # Routers cover for the base station if they reach it, and otherwise for any robot that joins them to it.
        for group, of_group, rows in zip(groups, of_groups, reaches, strict=True):
            served = [0] if rows[0] else rows
            ahead[served] = np.maximum(ahead[served], of_group[columns])
            here[served] = np.maximum(here[served], cover(group, demand.guesses).max(axis=0))
        covers = np.hstack([ahead, here, ranges])
        each = np.full(len(demand.guesses), 1.0 / len(demand.guesses))
        ranged = 0.0 if person.announced_path else CALLED if person.has_called else RANGED
        weights = np.concatenate([demand.weights[columns], HERE * each, ranged * each]) * (1.0 - covers[0])
        due_s = np.append(demand.away_m[columns] / self._team.person_speed_m_s, np.zeros(2 * len(each)))
        return _Needs(covers, weights, due_s)

    def _price_standing(self, stops: Floats, demand: Demand, away: float) -> Floats:
        """The cost (s,) of being in the person's way, or far from them, where each metre costs ``away``."""
        away_m = np.hypot(*self._roadmap.graph.free.space.offsets(demand.middle, stops).T)
        corners_m = cdist(stops, self._roadmap.world.likely.reflex_vertices).min(axis=1, initial=math.inf)
        costs = away * away_m + AT_CORNER * (corners_m < self._team.envelope.clear_radius_m + CORNER_M)
        costs[self._roadmap.mouths.contain(stops)] = math.inf
        return np.asarray(costs + IN_DOOR * find_in_the_way(self._roadmap, stops))

    def _link(self, request: PlanRequest, tables: CoverTables, stops: Floats, robots: int, needed_db: float) -> Bools:
        """Which stops are linked. Robots keep a link that is a little short, so that they do not waver."""
        own = 1 + 2 * robots
        model_db = np.empty((len(stops), len(stops)))
        model_db[own:, own:], model_db[:own] = tables.model_db, request.belief.predict_db(stops[:own, None], stops)
        model_db[:, :own] = model_db[:own].T
        believed = request.belief.between(stops, stops, model_db)
        linked = believed.holds & (believed.sure_db >= needed_db)
        linked[:own, :own] |= believed.sure_db[:own, :own] >= needed_db - KEPT_DB
        reaches = _reach_routers(request, stops, np.where(np.arange(len(stops)) < own, needed_db - KEPT_DB, needed_db))
        return np.asarray(linked | (reaches.T @ reaches))

    def _measure_ways_m(self, robot: str, start: Floats, own: Floats, request: PlanRequest) -> Floats:
        """How far a robot has to drive to some positions (m, 2), and then to each post of the floor; inf: it cannot."""
        kind = self._roadmap.fleet[robot]
        paths = kind.graph.geodesics
        x, y = paths.nearest(start).tolist()
        ends = np.array([paths.nearest(one) for one in own])
        if (detours := find_detours(kind, request.blocked)) is None:
            near_m = paths.lengths((x, y), ends)
            far_m = kind.graph.distances_from((x, y))
        else:
            near_m = detours.lengths_m((x, y), ends)
            far_m = detours.to_placements_m((x, y))
        if isinstance(kind.graph, WiderPlacements):
            far_m = np.where(kind.graph.alike, far_m, math.inf)
        ways_m = np.append(near_m, far_m[self._rows])
        return np.where(ways_m < NO_WAY_M, ways_m, math.inf)


def is_left_behind(request: PlanRequest, person: Target) -> bool:
    """Whether a person is located, and no member of the team is near them."""
    position = person.likely_position
    space = request.world.free.space
    return position is not None and all(space.distance_m(position, at) > LEFT_M for at in request.onset.places.values())


def _reach_routers(request: PlanRequest, stops: Floats, needed_db: Floats | float) -> Bools:
    """Which groups of routers reach which stops (g, s). Stop 0, the base station, cannot move and needs no reserve."""
    return request.belief.reach_routers_db(stops) >= np.where(np.arange(len(stops)), needed_db, FAILING_DB)


def _hand_out(problem: CoverProblem, drives_s: Floats, chosen: list[int]) -> list[int]:
    """Which of k chosen stops each robot takes, given the driving times (k, k).

    The robot in front goes on, and the next one takes its post. That is quicker, and nobody has to overtake. But an
    exchange must not lose the cover that the stops were chosen for, or the next plan would undo it.
    """
    squares = np.minimum(drives_s, 1e4) ** 2 * (1.0 - LOYAL * np.eye(len(chosen)))
    handed = [chosen[column] for column in linear_sum_assignment(squares)[1]]
    return handed if price_cover(problem, handed) <= price_cover(problem, chosen) + EXCHANGE else chosen


def _price_ranging(tables: CoverTables, stops: Floats, person: Floats) -> Floats:
    """How well (s, g), from 0 to 1, a robot at each stop would range a person at each guess."""
    apart_m = cdist(stops, person)
    sees = tables.drawn.in_sight.between(person, stops).T
    return np.asarray(RANGES * sees * np.exp(-((apart_m / RANGES_M) ** 2)) * (apart_m > NEAREST_M))
