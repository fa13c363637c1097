"""Plans posts for a team that cannot spare an escort. Contact comes first, and locating the person second.

:mod:`agents.leader.covering.when_due` says which teams these are. The posts are joined to the base station, and cover
most of the floor towards which the person is heading (:mod:`agents.belief.tracking.demand`). A post from which a robot
ranges the person has more value, so a fast robot follows as far as its own link allows. A slow robot goes ahead, and
stays there.

A *post* is the stop that a robot gets. The planner (:mod:`planning.links.best_cover`) weighs the persons' needs
(:mod:`agents.leader.covering.needs`), and seeks one stop for each robot r that minimises

    Σ_need weights[need] · Π_r misses[r][stop_r, need]  +  Σ_r costs[r, stop_r]

    misses = 1 - already - (covers - already) · exp(-late_s / LATENESS_SCALE_S)
    costs  = DRIVING_COST_PER_M · travel time to the stop · the robot's speed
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
from collections.abc import Mapping, Sequence
from dataclasses import replace
from functools import cached_property
from typing import Final, NamedTuple

import numpy as np
import scipy
from scipy.spatial.distance import cdist

from agents.belief.links.link_belief import Believed
from agents.belief.links.link_margins import AMPLE_DB, GOOD_DB
from agents.belief.tracking.demand import Demand, find_demand
from agents.belief.tracking.target import Target
from agents.leader.covering.memory import CoverMemory, all_stand, is_linked, list_covered, note_posts, recall
from agents.leader.covering.needs import BASE, Needs, list_needs, reach_routers
from agents.leader.covering.tables import CoverTables, choose_stops, find_in_the_way
from agents.leader.covering.tree import read_tree
from agents.leader.covering.when_due import is_slow
from agents.leader.drives.stop_graph import Barred, StopGraph
from agents.leader.drives.ties import find_ties
from agents.policies.request import PlanRequest
from agents.policies.roadmap import Roadmap
from agents.policies.situation import PlannedPosts
from planning.arrays import Bools, Floats, Ints
from planning.links.best_cover import CoverProblem, improve_cover, price_cover
from protocol.messages import Point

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


class _Stops(NamedTuple):
    """The s stops among which k robots choose: the base station, the robots' own stops, and those of the floor."""

    rows: Ints
    """(s,): the row of each stop in the graph of stops."""
    positions: Floats
    """(s, 2): metres, map frame."""
    present: range
    """For each robot, the index of its position."""
    previous: range
    """For each robot, the index of its previous post."""

    @property
    def of_team(self) -> slice:
        """The base station, and the robots' own stops."""
        return slice(self.previous.stop)

    @property
    def of_floor(self) -> slice:
        """The stops that are spread over the floor."""
        return slice(self.previous.stop, None)


class Covering:
    """Plans the posts of one team on one floor. Every result depends only on the arguments of the call."""

    def __init__(self, roadmap: Roadmap) -> None:
        self._roadmap = roadmap
        self._team = roadmap.team
        self._tables: CoverTables | None = None

    @cached_property
    def _placements(self) -> Ints:
        """The rows of the placements that serve as stops."""
        return choose_stops(self._roadmap)

    def plan(self, graph: StopGraph, robots: Mapping[str, Point]) -> tuple[PlannedPosts, list[Floats]]:
        """The posts of the robots at these positions, and the groups of positions (m, 2) that must stay covered."""
        request = graph.request
        now_s = request.time_s
        before = recall(request)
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

        homes = {name: at for name, at in request.homeward.items() if name in robots}
        serving = {name: at for name, at in robots.items() if name not in homes}
        posts = self._choose(graph, serving, memory) if serving else {}

        plan = read_tree(self._team, request, demands, posts | homes)
        planned = PlannedPosts.of(plan, memory=note_posts(memory, posts, now_s), attended=[*demands])
        return planned, list_covered(request, demands)

    def _choose(self, graph: StopGraph, robots: Mapping[str, Point], memory: CoverMemory) -> dict[str, Point]:
        """The post of each robot, by the cost in the module's docstring."""
        previous = {name: memory.posts.get(name, at) for name, at in robots.items()}
        stops = self._list_stops(graph, [*robots.values()], [*previous.values()])
        drives_s = np.array([graph.drives_s(name, at)[stops.rows] for name, at in robots.items()])
        problem = self._pose(graph, stops, dict(zip(robots, drives_s, strict=True)), memory)

        def choose(barred: Barred) -> dict[str, Point] | None:
            problem.costs[np.array([barred[name][stops.rows] for name in robots])] = math.inf
            if (chosen := improve_cover(problem, stops.previous) or improve_cover(problem, stops.present)) is None:
                return None
            handed = _hand_out(problem, drives_s[:, chosen], chosen)
            return {name: graph[row] for name, row in zip(robots, stops.rows[handed], strict=True)}

        # One poor reading must not turn a robot round, so a post is not tested again while a robot drives to it.
        is_under_way = bool(memory.posts) and not all_stand(graph.request)
        permitted = previous.values() if is_under_way else ()

        # Posts are handed out anew after each try, so the next robot would be sent to the same break.
        if posts := graph.avoid_breaks(robots, choose, permitted, bars_all=True):
            return posts

        # No posts were found. Each robot keeps its previous post if that is allowed, and otherwise stays in place.
        is_allowed = problem.costs[range(len(robots)), stops.previous] < math.inf
        return {
            name: previous[name] if keeps else self._roadmap.park(name, at)
            for (name, at), keeps in zip(robots.items(), is_allowed, strict=True)
        }

    def _list_stops(self, graph: StopGraph, present: Sequence[Point], previous: Sequence[Point]) -> _Stops:
        own = graph.rows_of([self._team.base_position, *present, *previous])
        rows = np.append(own, graph.placements.start + self._placements)
        first_previous = 1 + len(present)
        return _Stops(rows, graph.positions[rows], range(1, first_previous), range(first_previous, len(own)))

    def _pose(
        self, graph: StopGraph, stops: _Stops, drives_s: Mapping[str, Floats], memory: CoverMemory
    ) -> CoverProblem:
        """The problem of choosing posts for the robots that have these travel times (s,)."""
        request = graph.request
        needs = self._list_needs(request, stops, memory)
        was_weak = request.time_s < memory.weak_s + AFTER_WEAK_LINK_S
        shared_costs = self._price_standing(request, stops, memory, was_weak=was_weak)
        ties = find_ties(self._roadmap, request)

        misses = []
        costs = []
        for (name, own_s), here, kept in zip(drives_s.items(), stops.present, stops.previous, strict=True):
            late_s = np.maximum(own_s[:, None] - needs.due_s, 0.0)
            already = np.minimum(needs.covers, needs.covers[here])
            scale_s = SLOW_LATENESS_SCALE_S if is_slow(self._team, name) else LATENESS_SCALE_S
            misses.append(1.0 - already - (needs.covers - already) * np.exp(-late_s / scale_s))

            # Forbid the positions of other members, and the stops that would break a tie.
            is_unfit = np.zeros(len(own_s), np.bool_)
            is_unfit[[BASE, *stops.present]] = True
            is_unfit[here] = False
            for tie in ties.get(name, ()):
                is_unfit |= tie.find_leaving(stops.positions, graph.distances_m(tie.place)[stops.rows])
            own_costs = shared_costs + self._price_going(name, own_s, stops, kept, memory)
            costs.append(np.where(is_unfit, math.inf, own_costs))

        # The robots accept weaker links only after the person's link was weak.
        linked = self._link(request, stops, GOOD_DB if was_weak else AMPLE_DB)
        is_apart = cdist(stops.positions, stops.positions) > self._roadmap.apart_m
        is_apart[np.ix_(stops.present, stops.present)] = True
        return CoverProblem(linked, is_apart, misses, np.array(costs), needs.weights)

    def _list_needs(self, request: PlanRequest, stops: _Stops, memory: CoverMemory) -> Needs:
        """The needs of all persons, side by side."""
        tables = self._tables_of(request)
        crew = [
            list_needs(one, memory.demands[one.name], request, tables, stops.positions, self._team)
            for one in request.targets
        ]
        return Needs(
            covers=np.hstack([one.covers for one in crew]),
            weights=np.concatenate([NEXT_PERSON_FACTOR**rank * one.weights for rank, one in enumerate(crew)]),
            due_s=np.concatenate([one.due_s for one in crew]),
        )

    def _price_going(self, robot: str, drives_s: Floats, stops: _Stops, kept: int, memory: CoverMemory) -> Floats:
        """The cost (s,) of sending a robot to each stop. ``kept`` is the index of its previous post."""
        change_cost = SLOW_CHANGE_COST if is_slow(self._team, robot) else CHANGE_COST
        costs = DRIVING_COST_PER_M * self._team.speed_of(robot) * drives_s
        costs += change_cost * (np.arange(len(costs)) != kept)

        if robot in memory.left:
            abandoned, _ = memory.left[robot]
            (from_abandoned_m,) = cdist([abandoned], stops.positions)
            costs += TURN_BACK_COST * ((from_abandoned_m[kept] - from_abandoned_m) / TURN_BACK_M).clip(0.0, 1.0)
        return np.asarray(costs)

    def _price_standing(self, request: PlanRequest, stops: _Stops, memory: CoverMemory, *, was_weak: bool) -> Floats:
        """The cost (s,) of standing at each stop, for any robot.

        The cost grows with the distance to the first person. It is higher at a corner, where the robot would block the
        way, and beside that person.
        """
        roadmap = self._roadmap
        person = request.targets[0]
        demand = memory.demands[person.name]
        away_m = np.hypot(*roadmap.graph.free.space.offsets(demand.middle, stops.positions).T)

        costs = (WEAK_DISTANCE_COST_PER_M if was_weak else DISTANCE_COST_PER_M) * away_m
        costs[stops.of_team] += self._price_blocking(stops.positions[stops.of_team])
        costs[stops.of_floor] += self._blocking_costs
        if request.links.radio is not None:
            costs[stops.of_floor] += self._price_nearness(person, demand, stops.positions[stops.of_floor])
        return np.asarray(costs)

    def _price_blocking(self, stops: Floats) -> Floats:
        """The cost (m,) of standing at each of some stops (m, 2), for being at a corner or in the way."""
        corners_m = cdist(stops, self._roadmap.world.likely.reflex_vertices).min(axis=1, initial=math.inf)
        is_at_corner = corners_m < self._team.envelope.clear_radius_m + CORNER_M
        return np.asarray(CORNER_COST * is_at_corner + DOOR_COST * find_in_the_way(self._roadmap, stops))

    @cached_property
    def _blocking_costs(self) -> Floats:
        """:meth:`_price_blocking` for the stops that are spread over the floor."""
        return self._price_blocking(self._roadmap.graph.positions[self._placements])

    def _price_nearness(self, person: Target, demand: Demand, stops: Floats) -> Floats:
        """The cost (m,) of a new post at each of some stops (m, 2), for being beside a person."""
        chances = (cdist(stops, demand.guesses) < BESIDE_PERSON_M).mean(axis=1)
        is_trap = (chances > 0.5) & self._stands_with_tag(person)
        return np.where(is_trap, math.inf, BESIDE_PERSON_COST * chances)

    def _stands_with_tag(self, person: Target) -> bool:
        """Whether a person stands and wears a tag. A nearby robot may then be unable to move.

        Scans identify only persons who walk, and the range to a worn tag reads too long. So the robot's guard may have
        to assume that the person is on any side of the robot.
        """
        if self._roadmap.briefing.ranging.tag is None or person.track is None:
            return False
        return math.hypot(*person.track.velocities.mean(axis=0)) < STANDING_M_S

    def _link(self, request: PlanRequest, stops: _Stops, needed_db: float) -> Bools:
        """Which stops (s, s) are linked. Current links may be a little weaker, so that robots do not waver."""
        positions = stops.positions
        team = stops.of_team
        belief = request.belief
        team_db = belief.predict_db(positions[team, None], positions)
        of_team = Believed(team_db, belief.links.doubts_db(positions[team], positions, team_db))
        of_floor = self._tables_of(request).model

        believed = Believed(*np.empty((2, len(positions), len(positions))))
        for table_db, among_floor_db, from_team_db in zip(believed, of_floor, of_team, strict=True):
            table_db[stops.of_floor, stops.of_floor] = among_floor_db
            table_db[team] = from_team_db
            table_db[:, team] = table_db[team].T
        belief.correct(believed, positions, positions)

        sure_db = believed.sure_db
        linked = sure_db >= max(needed_db, GOOD_DB)
        linked[team, team] |= sure_db[team, team] >= needed_db - HYSTERESIS_DB

        to_routers_db = np.full(len(positions), needed_db)
        to_routers_db[team] -= HYSTERESIS_DB
        reaches = reach_routers(request, positions, to_routers_db)
        return np.asarray(linked | (reaches.T @ reaches))

    def _tables_of(self, request: PlanRequest) -> CoverTables:
        """The tables for the request's link model. They are built again when that model changes."""
        if self._tables is None or self._tables.links != request.links:
            stops = self._roadmap.graph.positions[self._placements]
            spots = self._roadmap.destinations.places
            self._tables = CoverTables(stops, spots, self._team.base_position, request.belief)
        return self._tables


def _hand_out(problem: CoverProblem, drives_s: Floats, chosen: list[int]) -> list[int]:
    """Assign the k chosen stops to the robots by the least sum of squared travel times ``drives_s`` (k, k).

    So the robot in front goes on, and the next robot takes its post. That is quicker, and no robot has to overtake. But
    an exchange must not lose the coverage that the stops were chosen for, because the next plan would then undo the
    exchange.
    """
    squares = np.minimum(drives_s, 1e4) ** 2 * (1.0 - LEAST_EXCHANGE_SAVING * np.eye(len(chosen)))
    handed = [chosen[column] for column in scipy.optimize.linear_sum_assignment(squares)[1]]
    return handed if price_cover(problem, handed) <= price_cover(problem, chosen) + MOST_EXCHANGE_COST else chosen
