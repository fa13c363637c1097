"""Plans posts for a team that cannot spare an escort. Contact comes first, and locating the person second.

This is a part of the default policy. Each robot gets a post. The posts are joined to the base station, and cover most
of the floor towards which the person is heading (:mod:`agents.belief.tracking.demand`). A post from which a robot
ranges the person has a little more value, so a fast robot follows as far as its own link allows. A slow robot goes
ahead, and stays there.

A *stop* is a candidate for a post. A *spot* is a sample point of the floor. A person has three kinds of *needs*: a link
at each spot ahead, a link at each of their possible positions, and a range to each of these positions. The planner
(:mod:`planning.links.best_cover`) seeks one stop for each robot r that minimises

    Σ_need weights[need] · Π_r misses[r][stop_r, need]  +  Σ_r costs[r, stop_r]

    misses = 1 - already - (covers - already) · exp(-late_s / LATENESS_SCALE_S)
    costs  = DRIVING_COST_PER_M · path length to the stop
           + DISTANCE_COST_PER_M · distance from the stop to the first person
           + CHANGE_COST, unless the stop is the robot's previous post
           + TURN_BACK_COST, DOOR_COST, CORNER_COST and BESIDE_PERSON_COST, as far as they apply

``covers``, from 0 to 1, says how well a robot at the stop meets the need. ``already`` is the part of ``covers`` that
the robot also meets from its current position. ``late_s`` is the time by which the robot arrives after the person
could. ``weights`` has only the part of each need that the base station does not meet.

When a person loses contact, their path back stays covered for 10 s. While their link is weak, the robots come nearer as
far as their own links allow. With several persons, each person has half the weight of the person before them in
priority. No new post lies where the leash would not let a robot go (:mod:`agents.leader.drives.kept_links`). A robot
that has to charge gets no post, and the leash holds it until the other robots have taken over.

A person who is sent back after a failed link still wants to go on, so the robots keep to that direction. For 10 s after
a robot has set off for a distant post, it turns back only if that would cover much more.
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

from agents.belief.links.link_margins import AMPLE_DB, FAILING_DB, GOOD_DB
from agents.belief.tracking.demand import Demand, find_demand
from agents.belief.tracking.target import Target
from agents.leader.covering.memory import CoverMemory, all_stand, is_linked, note_posts, recall
from agents.leader.covering.tables import CoverTables, choose_posts, find_in_the_way
from agents.leader.covering.tree import read_tree
from agents.leader.drives.detours import find_detours
from agents.leader.drives.kept_links import TRIES, find_break
from agents.leader.drives.ties import Tie, find_ties, measure_away_m
from agents.policies.fleet import KEEPS_UP
from agents.policies.request import PlanRequest
from agents.policies.roadmap import Roadmap
from agents.policies.robot_modes import Mode
from agents.policies.situation import PlannedPosts, Situation
from planning.arrays import Bools, Floats, Ints
from planning.links.best_cover import CoverProblem, improve_cover, price_cover
from planning.paths.geodesic import NO_WAY_M
from planning.placements.wider_placements import WiderPlacements
from protocol.messages import Point

MOST_ROBOTS_BY_SIGHT: Final = 4
"""Largest team of fast robots that takes posts if links need a line of sight. A larger team keeps its escort."""

LEFT_BEHIND_M: Final = 4.0
"""A person has left the team behind if all its members are farther from them than this distance."""

MOST_SPOTS: Final = 200
"""Number of spots that enter the cost. The spots are ranked by the part of their demand that the base station does not
meet."""

CONTACT_WEIGHT: Final = 1.0
"""Weight of covering the person's current position. All spots ahead together have the weight 1."""

RANGING_WEIGHT: Final = 0.08
"""Weight of ranging the person."""

MAYDAY_RANGING_WEIGHT: Final = 0.5
"""Weight of ranging a person who has called for help."""

MOST_RANGING_SHARE: Final = 0.8
"""Greatest share of the need for ranges that one robot can meet."""

LEAST_RANGING_M: Final = 1.5
"""A robot gains nothing from ranging the person at this distance or less."""

RANGING_SCALE_M: Final = 10.0
"""Distance from the person at which the value of a range has fallen to 1/e."""

NEXT_PERSON_FACTOR: Final = 0.5
"""Weight of each person of a crew, relative to the person with the next higher priority."""

LATENESS_SCALE_S: Final = 8.0
"""The value of covering a spot falls to 1/e if the robot arrives this long after the person could be there."""

SLOW_LATENESS_SCALE_S: Final = 150.0
"""The value of covering a spot falls to 1/e if a slow robot arrives this long after the person could be there."""

DRIVING_COST_PER_M: Final = 0.001
"""Cost of each metre that a robot drives to its post."""

CHANGE_COST: Final = 0.025
"""Cost of giving a robot another post."""

SLOW_CHANGE_COST: Final = 0.04
"""Cost of giving a slow robot another post."""

TURN_BACK_COST: Final = 0.2
"""Cost of turning back towards a post that the robot has just given up. The first metres of a long drive gain nothing,
so a robot that follows each change of the estimate arrives nowhere."""

TURN_BACK_M: Final = 8.0
"""Scale of ``TURN_BACK_COST``. That cost grows as a stop lies nearer to the abandoned post than the current post does.
It is complete at a difference of this length."""

LEAST_EXCHANGE_SAVING: Final = 0.05
"""Robots exchange their posts if that saves this share of their squared driving times."""

MOST_EXCHANGE_COST: Final = 0.15
"""An exchange of posts may raise the total cost by at most this amount."""

DISTANCE_COST_PER_M: Final = 0.002
"""Cost of each metre between a post and the person. If a robot covers nothing yet, this cost pulls it nearer."""

WEAK_DISTANCE_COST_PER_M: Final = 0.015
"""Cost of each metre between a post and the person after the person's link has been weak. A shorter link then helps,
whatever the link model predicts."""

AFTER_WEAK_LINK_S: Final = 10.0
"""Time after a weak link for which ``WEAK_DISTANCE_COST_PER_M`` applies."""

HYSTERESIS_DB: Final = 3.0
"""The required margin is lower by this amount for links between the robots' current positions or posts."""

DOOR_COST: Final = 0.15
"""Cost of a post in line with a door, on stairs, or in a corridor where nobody could pass the robot."""

CORNER_COST: Final = 0.02
"""Cost of a post at a corner, where shortest paths pass."""

CORNER_M: Final = 0.4
"""A post is at a corner if the gap between the robot and the corner is less than this distance."""

BESIDE_PERSON_COST: Final = 0.15
"""Cost of a new post beside the person. The guard might keep a robot from turning there when the robot has to leave."""

BESIDE_PERSON_M: Final = 2.5
"""A post is beside the person within this distance."""

STANDING_M_S: Final = 0.3
"""A person below this speed counts as standing: they will still be there when the robot arrives."""

BESIDE_BREAK_M: Final = 1.5
"""A *break* is the point at which the leash would stop a robot. A post lies beyond the break if a path through the
break is at most this much longer than the shortest path."""


class _Needs(NamedTuple):
    """The n needs of one person, and how well robots at s stops meet them."""

    covers: Floats
    """(s, n), from 0 to 1: how well a robot at each stop meets each need."""
    weights: Floats
    """(n,): the cost of leaving each need unmet."""
    due_s: Floats
    """(n,): the time from now at which each need can arise."""


class Covering:
    """Plans the posts of one team on one floor. Every result depends only on the arguments of the call."""

    def __init__(self, roadmap: Roadmap) -> None:
        self._roadmap = roadmap
        self._team = roadmap.team
        self._tables: CoverTables | None = None

    @cached_property
    def _rows(self) -> Ints:
        """The rows of the placements that serve as candidate posts."""
        return choose_posts(self._roadmap)

    def _tables_of(self, request: PlanRequest) -> CoverTables:
        """The tables for the request's link model. They are built again when that model changes."""
        if (tables := self._tables) is None or tables.links != request.links:
            tables = self._tables = CoverTables(
                self._roadmap, self._roadmap.graph.positions[self._rows], request.belief
            )
        return tables

    def _is_slow(self, robot: str) -> bool:
        return self._team.speed_of(robot) < KEEPS_UP * self._team.person_speed_m_s

    def _stands_with_tag(self, person: Target) -> bool:
        """Whether a person stands and wears a tag. A nearby robot may then be unable to move.

        Scans identify only persons who walk, and the range to a worn tag reads too long. So the robot's guard may have
        to assume that the person is on any side of the robot.
        """
        if self._roadmap.briefing.ranging.tag is None or person.track is None:
            return False
        return math.hypot(*person.track.velocities.mean(axis=0)) < STANDING_M_S

    @property
    def has_posts(self) -> bool:
        """Whether the floor has any position for a post."""
        return len(self._rows) > 0

    def is_due(self, request: PlanRequest, robots: Collection[str], *, has_begun: bool) -> bool:
        """Whether these robots have to take posts, because they are all too slow or may all be needed as relays.

        If a second chain is requested and the robots suffice for it, they can spare an escort. ``has_begun`` says
        whether the robots take posts already.
        """
        team = self._team
        persons = request.targets
        count = len({*robots} - request.homeward.keys())
        announces = all(one.is_foretold for one in persons)
        is_slow = all(map(self._is_slow, robots))

        if request.links.radio is None:
            is_slow = team.is_outpaced
            is_small = len(team.robots) <= MOST_ROBOTS_BY_SIGHT and len(persons) == 1
            suits_posts = is_slow or is_small
            if announces or not self._roadmap.briefing.radio.is_relayed or not suits_posts:
                return False

        if (announces and not is_slow) or not self.has_posts:
            return False
        if any(one.chains > 1 for one in persons) and count >= 2 * self._tables_of(request).robots_needed:
            return False
        return is_slow or self._needs_all(request, count, has_begun=has_begun)

    def _needs_all(self, request: PlanRequest, robots: int, *, has_begun: bool) -> bool:
        """Whether this number of fast robots is too small for a chain that ends with an escort beside a person.

        If the chain needs exactly all robots, the choice depends on how far the links reach. Following the person is
        better while links are long. Once the leash holds a robot, the links have proved short, and posts make better
        use of them. A single robot has no chain to prepare, so it follows.
        """
        tables = self._tables_of(request)
        places = [one.likely_position for one in request.targets if one.likely_position]
        is_spent = request.previous is not None and len(request.previous.relays) == robots
        if request.links.radio is None and is_spent and all(is_left_behind(request, one) for one in request.targets):
            return True  # another chain may need fewer robots, but the current chain has none left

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
            person.name: find_demand(
                spots,
                person,
                before.demands.get(person.name),
                now_s,
                is_linked=is_linked(person, request),
                failed_at=failed.get(person.name),
            )
            for person in request.targets
        }

        # A weak link of the first person begins to count only once all robots stand. Until then they may just be late.
        is_weak = max(request.margins.of(first).values(), default=math.inf) < AMPLE_DB
        is_weak &= now_s < before.weak_s + AFTER_WEAK_LINK_S or all_stand(request)
        memory = replace(before, demands=demands, weak_s=now_s if is_weak else before.weak_s)

        homes = {name: at for name, at in request.homeward.items() if name in situation.robots}
        robots = {name: at for name, at in situation.robots.items() if name not in homes}
        posts = self._choose(situation, robots, tables, memory) if robots else {}
        plan = read_tree(self._team, request, demands, posts | homes)
        return PlannedPosts.of(plan, memory=note_posts(memory, posts, now_s), attended=[*demands])

    def _choose(
        self, situation: Situation, robots: Mapping[str, Point], tables: CoverTables, memory: CoverMemory
    ) -> dict[str, Point]:
        """Choose the post of each robot, by the cost in the module's docstring.

        For k robots, the stops are in this order: the base station, the k positions of the robots, their k previous
        posts, and the candidate posts of the floor. ``own`` has the first 1 + 2 k of them.
        """
        request = situation.plan_request
        count = len(robots)
        previous_posts = [self._roadmap.park(name, memory.posts.get(name, at)) for name, at in robots.items()]
        own = np.array([self._team.base_position, *robots.values(), *previous_posts])
        stops = np.vstack([own, self._roadmap.graph.positions[self._rows]])

        # The needs of all persons, side by side.
        crew = [self._list_needs(one, memory.demands[one.name], request, own, stops) for one in request.targets]
        covers = np.hstack([one.covers for one in crew])
        due_s = np.concatenate([one.due_s for one in crew])
        weights = np.concatenate([NEXT_PERSON_FACTOR**rank * one.weights for rank, one in enumerate(crew)])
        is_taken = cdist(stops, np.reshape(situation.obstacles, (-1, 2))) < self._roadmap.apart_m

        # The costs that all robots share. The robots accept weaker links only after the person's link was weak.
        was_weak = request.time_s < memory.weak_s + AFTER_WEAK_LINK_S
        cost_per_m = WEAK_DISTANCE_COST_PER_M if was_weak else DISTANCE_COST_PER_M
        needed_db = GOOD_DB if was_weak else AMPLE_DB
        standing_costs = self._price_standing(stops, memory.demands[request.targets[0].name], cost_per_m)
        if request.links.radio is not None:
            apart_m = cdist(stops[len(own) :], memory.demands[request.targets[0].name].guesses)
            beside = (apart_m < BESIDE_PERSON_M).mean(axis=1)
            is_trap = (beside > 0.5) & self._stands_with_tag(request.targets[0])
            standing_costs[len(own) :] += np.where(is_trap, math.inf, BESIDE_PERSON_COST * beside)

        # Each robot's own misses and costs.
        ties = find_ties(self._roadmap, request)
        misses = []
        drives_s = []
        costs = np.empty((count, len(stops)))
        for row, name in enumerate(robots):
            lengths_m = self._measure_ways_m(name, own[1 + row], own, request)
            is_slow = self._is_slow(name)
            drives_s.append(lengths_m / self._team.speed_of(name))
            late_s = np.maximum(drives_s[-1][:, None] - due_s, 0.0)
            already = np.minimum(covers, covers[1 + row])
            scale_s = SLOW_LATENESS_SCALE_S if is_slow else LATENESS_SCALE_S
            misses.append(1.0 - already - (covers - already) * np.exp(-late_s / scale_s))
            costs[row] = (
                standing_costs
                + DRIVING_COST_PER_M * lengths_m
                + (SLOW_CHANGE_COST if is_slow else CHANGE_COST) * (np.arange(len(stops)) != 1 + count + row)
            )
            if name in memory.left:
                from_left_m = cdist([memory.left[name][0]], stops)[0]
                nearer_m = from_left_m[1 + count + row] - from_left_m
                costs[row] += TURN_BACK_COST * (nearer_m / TURN_BACK_M).clip(0.0, 1.0)

            # Forbid occupied stops, the positions of other members, and stops that would break a tie.
            is_unfit = np.asarray(is_taken.any(axis=1))
            is_unfit[: 1 + count] = np.arange(1 + count) != 1 + row
            for tie in ties.get(name, ()):
                is_unfit |= self._find_leaving(tie, stops, len(own))
            costs[row, is_unfit] = math.inf

        linked = self._link(request, tables, stops, count, needed_db)
        is_apart = cdist(stops, stops) > self._roadmap.apart_m
        is_apart[1 : 1 + count, 1 : 1 + count] = True
        problem = CoverProblem(linked, is_apart, misses, costs, weights)
        previous_stops = [*range(1 + count, len(own))]

        # One poor reading must not turn a robot round, so a post is not tested again while a robot drives to it.
        is_under_way = bool(memory.posts) and not all_stand(request)
        for _ in range(TRIES):
            chosen = improve_cover(problem, previous_stops) or improve_cover(problem, range(1, 1 + count))
            if chosen is None:
                break

            handed = stops[_hand_out(problem, np.array(drives_s)[:, chosen], chosen)].tolist()
            posts = {name: (x, y) for name, (x, y) in zip(robots, handed, strict=True)}
            drives_on = is_under_way and chosen == previous_stops
            if drives_on or (found := find_break(self._roadmap, request, posts)) is None:
                return posts

            # The leash would stop a robot on its path. Forbid the stops beyond that break, and search again.
            row = [*robots].index(found.robot)
            name = found.robot
            onward_s = self._measure_ways_m(name, np.array(found.beyond), own, request) / self._team.speed_of(name)
            is_beyond = onward_s[1 + row] + onward_s <= drives_s[row] + BESIDE_BREAK_M / self._team.speed_of(name)
            is_beyond[: len(own) if is_under_way else 1 + count] = False
            costs[row if found.is_tied else slice(None), is_beyond] = math.inf

        # No posts were found. Each robot keeps its previous post if that is allowed, and otherwise stays in place.
        stays = {name: self._roadmap.park(name, at) for name, at in robots.items()}
        return stays | {
            name: previous_posts[row] for row, name in enumerate(robots) if costs[row, previous_stops[row]] < math.inf
        }

    def _find_leaving(self, tie: Tie, stops: Floats, own: int) -> Bools:
        """At which stops (s, 2) a tied robot would have left its person.

        A robot is *tied* if it is on the person's only measured radio route. The first ``own`` stops are the base
        station, the robots' positions and their previous posts. The remaining stops are the candidate posts.
        """
        near_m = measure_away_m(self._roadmap, tie.place, stops[:own])
        far_m = np.minimum(self._roadmap.graph.distances_from(tie.place)[self._rows], NO_WAY_M)
        return tie.find_leaving(stops, np.append(near_m, far_m))

    def _list_needs(self, person: Target, demand: Demand, request: PlanRequest, own: Floats, stops: Floats) -> _Needs:
        """The needs of one person: links at the spots ahead, links at their position, and ranges.

        ``own`` has the first rows of ``stops``. The cached tables do not contain these rows.
        """
        tables = self._tables_of(request)
        cover = request.belief.cover

        # Keep the spots with the greatest demand that the base station and its routers do not meet.
        from_own = cover(own, self._roadmap.destinations.places)
        groups = request.belief.router_groups
        reaches = _reach_routers(request, stops, GOOD_DB)
        of_groups = [cover(one, self._roadmap.destinations.places).max(axis=0) for one in groups]
        by_base = np.max([from_own[0], *compress(of_groups, reaches[:, 0])], axis=0)
        columns = np.argsort(demand.weights * (by_base - 1.0))[:MOST_SPOTS]

        ahead = np.vstack([from_own[:, columns], tables.posts_cover(columns)])
        here = cover(stops, demand.guesses)
        ranges = _price_ranging(tables, stops, demand.guesses)

        # The coverage of routers counts for the base station if they are linked with it. Otherwise it counts for each
        # stop that is linked with them.
        for group, of_group, rows in zip(groups, of_groups, reaches, strict=True):
            served = [0] if rows[0] else rows
            ahead[served] = np.maximum(ahead[served], of_group[columns])
            here[served] = np.maximum(here[served], cover(group, demand.guesses).max(axis=0))

        covers = np.hstack([ahead, here, ranges])
        shares = np.full(len(demand.guesses), 1.0 / len(demand.guesses))
        if person.announced_path:
            ranging_weight = 0.0
        else:
            ranging_weight = MAYDAY_RANGING_WEIGHT if person.has_called else RANGING_WEIGHT
        weights = np.concatenate([demand.weights[columns], CONTACT_WEIGHT * shares, ranging_weight * shares])
        weights = weights * (1.0 - covers[0])
        due_s = np.append(demand.away_m[columns] / self._team.person_speed_m_s, np.zeros(2 * len(shares)))
        return _Needs(covers, weights, due_s)

    def _price_standing(self, stops: Floats, demand: Demand, cost_per_m: float) -> Floats:
        """The cost (s,) of standing at each stop, for any robot; inf in the mouth of a door.

        The cost is ``cost_per_m`` times the distance to the person, plus ``CORNER_COST`` at a corner, plus
        ``DOOR_COST`` where the robot would block the way.
        """
        away_m = np.hypot(*self._roadmap.graph.free.space.offsets(demand.middle, stops).T)
        corners_m = cdist(stops, self._roadmap.world.likely.reflex_vertices).min(axis=1, initial=math.inf)
        costs = cost_per_m * away_m + CORNER_COST * (corners_m < self._team.envelope.clear_radius_m + CORNER_M)
        costs[self._roadmap.mouths.contain(stops)] = math.inf
        return np.asarray(costs + DOOR_COST * find_in_the_way(self._roadmap, stops))

    def _link(self, request: PlanRequest, tables: CoverTables, stops: Floats, robots: int, needed_db: float) -> Bools:
        """Which stops (s, s) are linked. Current links may be a little weaker, so that robots do not waver."""
        own = 1 + 2 * robots
        model_db = np.empty((len(stops), len(stops)))
        model_db[own:, own:], model_db[:own] = tables.model_db, request.belief.predict_db(stops[:own, None], stops)
        model_db[:, :own] = model_db[:own].T

        believed = request.belief.between(stops, stops, model_db)
        linked = believed.holds & (believed.sure_db >= needed_db)
        linked[:own, :own] |= believed.sure_db[:own, :own] >= needed_db - HYSTERESIS_DB

        to_routers_db = np.where(np.arange(len(stops)) < own, needed_db - HYSTERESIS_DB, needed_db)
        reaches = _reach_routers(request, stops, to_routers_db)
        return np.asarray(linked | (reaches.T @ reaches))

    def _measure_ways_m(self, robot: str, start: Floats, own: Floats, request: PlanRequest) -> Floats:
        """A robot's path lengths from ``start`` to ``own`` (m, 2) and to each candidate post; inf without a path."""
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
    return position is not None and all(
        space.distance_m(position, at) > LEFT_BEHIND_M for at in request.onset.places.values()
    )


def _reach_routers(request: PlanRequest, stops: Floats, needed_db: Floats | float) -> Bools:
    """Which groups of routers reach which stops (g, s).

    A stop needs the margin ``needed_db``. Stop 0 is the base station, which cannot move, so ``FAILING_DB`` suffices.
    """
    return request.belief.reach_routers_db(stops) >= np.where(np.arange(len(stops)), needed_db, FAILING_DB)


def _hand_out(problem: CoverProblem, drives_s: Floats, chosen: list[int]) -> list[int]:
    """Assign the k chosen stops to the robots by the least sum of squared driving times ``drives_s`` (k, k).

    So the robot in front goes on, and the next robot takes its post. That is quicker, and no robot has to overtake. But
    an exchange must not lose the coverage that the stops were chosen for, because the next plan would then undo the
    exchange.
    """
    squares = np.minimum(drives_s, 1e4) ** 2 * (1.0 - LEAST_EXCHANGE_SAVING * np.eye(len(chosen)))
    handed = [chosen[column] for column in linear_sum_assignment(squares)[1]]
    return handed if price_cover(problem, handed) <= price_cover(problem, chosen) + MOST_EXCHANGE_COST else chosen


def _price_ranging(tables: CoverTables, stops: Floats, person: Floats) -> Floats:
    """How well (s, g), from 0 to 1, a robot at each stop would range a person at each of g positions.

    The value is 0 without a line of sight, and within ``LEAST_RANGING_M``. Otherwise it is

        MOST_RANGING_SHARE · exp(-(apart_m / RANGING_SCALE_M)²)
    """
    apart_m = cdist(stops, person)
    sees = tables.drawn.in_sight.between(person, stops).T
    return np.asarray(
        MOST_RANGING_SHARE * sees * np.exp(-((apart_m / RANGING_SCALE_M) ** 2)) * (apart_m > LEAST_RANGING_M)
    )
