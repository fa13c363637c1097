"""Plans posts for a team that cannot spare an escort. Contact comes first, and locating the person second.

:mod:`agents.leader.covering.when_due` says which teams these are. The posts are joined to the base station, and cover
most of the floor towards which the person is heading (:mod:`agents.belief.tracking.demand`). A post from which a robot
ranges the person has more value, so a fast robot follows as far as its own link allows. A slow robot goes ahead, and
stays there.

A *post* is the stop that a robot gets. The planner (:mod:`planning.links.best_cover`) weighs the persons' needs
(:mod:`agents.leader.covering.needs`), and seeks one stop for each robot r that minimises

    Σ_need weights[need] · Π_r misses[r][stop_r, need]  +  Σ_r costs[r, stop_r]

    misses = 1 - already - (covers - already) · exp(-late_s / LATENESS_SCALE_S)
    costs  = the weighted sum of the terms in :mod:`agents.leader.covering.costs`, and of the user's terms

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
from typing import Final, NamedTuple

import numpy as np
import scipy
from scipy.spatial.distance import cdist

from agents.belief.links.link_belief import Believed
from agents.belief.links.link_margins import AMPLE_DB, GOOD_DB
from agents.belief.tracking.demand import find_demand
from agents.leader.covering.costs import DRIVING_COST_PER_M, StopCosts
from agents.leader.covering.memory import CoverMemory, all_stand, is_linked, list_covered, note_posts, recall
from agents.leader.covering.needs import BASE, Needs, list_needs, reach_routers
from agents.leader.covering.tables import CoverTables, Stops, choose_stops
from agents.leader.covering.tree import read_tree
from agents.leader.covering.when_due import is_slow
from agents.leader.drives.stop_graph import Barred, StopGraph
from agents.leader.drives.ties import find_ties
from agents.policies.request import PlanRequest
from agents.policies.roadmap import Roadmap
from agents.policies.situation import PlannedPosts, Situation
from agents.policies.weights import Weights
from planning.arrays import Bools, Floats
from planning.links.best_cover import CoverProblem, improve_cover, price_cover
from protocol.messages import Point

NEXT_PERSON_FACTOR: Final = 0.5
"""Weight of each person of a crew, relative to the person with the next higher priority."""

LATENESS_SCALE_S: Final = 8.0
"""The value of covering a spot falls to 1/e if the robot arrives this long after the person could be there."""

SLOW_LATENESS_SCALE_S: Final = 150.0
"""The value of covering a spot falls to 1/e if a slow robot arrives this long after the person could be there."""

LEAST_EXCHANGE_SAVING: Final = 0.05
"""Robots exchange their posts if that saves this share of their squared driving times."""

MOST_EXCHANGE_COST: Final = 0.15
"""An exchange of posts may raise the total cost by at most this amount."""

AFTER_WEAK_LINK_S: Final = 10.0
"""Time after a weak link for which ``WEAK_DISTANCE_COST_PER_M`` applies."""

HYSTERESIS_DB: Final = 3.0
"""The required margin is lower by this amount for links between the robots' current positions or posts."""


class _Posed(NamedTuple):
    """The problem of choosing posts for k robots among s stops, with the names of its costs."""

    problem: CoverProblem
    needs: Needs
    terms: Mapping[str, Mapping[str, Floats]]
    """Robot → name of a term → its weighted cost (s,) of each stop."""


class Covering:
    """Plans the posts of one team on one floor. Every result depends only on the arguments of the call."""

    def __init__(self, roadmap: Roadmap, weights: Weights) -> None:
        self._roadmap = roadmap
        self._team = roadmap.team
        self._weights = weights
        self._placements = choose_stops(roadmap)
        """The rows of the placements that serve as stops."""
        self._costs = StopCosts(roadmap, roadmap.graph.positions[self._placements], weights)
        self._tables: CoverTables | None = None

    def plan(self, graph: StopGraph, situation: Situation) -> tuple[PlannedPosts, list[Floats]]:
        """The posts of the situation's robots, and the groups of positions (m, 2) that must stay covered."""
        request = graph.request
        robots = situation.robots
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
        posts, costs = self._choose(graph, situation, serving, memory) if serving else ({}, {})

        plan = read_tree(self._team, request, demands, posts | homes)
        planned = PlannedPosts.of(plan, costs=costs, memory=note_posts(memory, posts, now_s), attended=[*demands])
        return planned, list_covered(request, demands)

    def _choose(
        self, graph: StopGraph, situation: Situation, robots: Mapping[str, Point], memory: CoverMemory
    ) -> tuple[dict[str, Point], dict[str, dict[str, float]]]:
        """The post of each robot, by the cost in the module's docstring. With weights, also its costs by name."""
        previous = {name: memory.posts.get(name, at) for name, at in robots.items()}
        stops = self._list_stops(graph, [*robots.values()], [*previous.values()])
        drives_s = np.array([graph.drives_s(name, at)[stops.rows] for name, at in robots.items()])
        posed = self._pose(situation, graph, stops, dict(zip(robots, drives_s, strict=True)), memory)
        problem = posed.problem
        handed: list[int] = []

        def choose(barred: Barred) -> dict[str, Point] | None:
            problem.costs[np.array([barred[name][stops.rows] for name in robots])] = math.inf
            if (chosen := improve_cover(problem, stops.previous) or improve_cover(problem, stops.present)) is None:
                return None
            handed[:] = _hand_out(problem, drives_s[:, chosen], chosen)
            return {name: graph[row] for name, row in zip(robots, stops.rows[handed], strict=True)}

        # One poor reading must not turn a robot round, so a post is not tested again while a robot drives to it.
        is_under_way = bool(memory.posts) and not all_stand(graph.request)
        permitted = previous.values() if is_under_way else ()

        # Posts are handed out anew after each try, so the next robot would be sent to the same break.
        if posts := graph.avoid_breaks(robots, choose, permitted, bars_all=True):
            return posts, _itemise(posed, handed, self._weights) if self._weights else {}

        # No posts were found. Each robot keeps its previous post if that is allowed, and otherwise stays in place.
        is_allowed = problem.costs[range(len(robots)), stops.previous] < math.inf
        posts = {
            name: previous[name] if keeps else self._roadmap.park(name, at)
            for (name, at), keeps in zip(robots.items(), is_allowed, strict=True)
        }
        return posts, {}

    def _list_stops(self, graph: StopGraph, present: Sequence[Point], previous: Sequence[Point]) -> Stops:
        own = graph.rows_of([self._team.base_position, *present, *previous])
        rows = np.append(own, graph.placements.start + self._placements)
        first_previous = 1 + len(present)
        return Stops(rows, graph.positions[rows], range(1, first_previous), range(first_previous, len(own)))

    def _pose(
        self, situation: Situation, graph: StopGraph, stops: Stops, drives_s: Mapping[str, Floats], memory: CoverMemory
    ) -> _Posed:
        """The problem of choosing posts for the robots that have these travel times (s,)."""
        request = graph.request
        needs = self._list_needs(request, stops, memory)
        was_weak = request.time_s < memory.weak_s + AFTER_WEAK_LINK_S
        standing = self._costs.price_standing(request, stops, memory, was_weak=was_weak)
        ties = find_ties(self._roadmap, request)

        misses = []
        costs = []
        terms = {}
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

            going = self._costs.price_going(name, own_s, stops, kept, memory)
            going |= self._weights.price_users_terms(stops.positions, name, situation, DRIVING_COST_PER_M)
            terms[name] = standing | going
            costs.append(np.where(is_unfit, math.inf, sum(standing.values()) + sum(going.values())))

        # The robots accept weaker links only after the person's link was weak.
        linked = self._link(request, stops, GOOD_DB if was_weak else AMPLE_DB)
        is_apart = cdist(stops.positions, stops.positions) > self._roadmap.apart_m
        is_apart[np.ix_(stops.present, stops.present)] = True
        return _Posed(CoverProblem(linked, is_apart, misses, np.array(costs), needs.weights), needs, terms)

    def _list_needs(self, request: PlanRequest, stops: Stops, memory: CoverMemory) -> Needs:
        """The needs of all persons, side by side."""
        tables = self._tables_of(request)
        crew = [
            list_needs(one, memory.demands[one.name], request, tables, stops.positions, self._team, self._weights)
            for one in request.targets
        ]
        return Needs(
            covers=np.hstack([one.covers for one in crew]),
            weights=np.concatenate([NEXT_PERSON_FACTOR**rank * one.weights for rank, one in enumerate(crew)]),
            due_s=np.concatenate([one.due_s for one in crew]),
            terms=np.concatenate([needs.terms for needs in crew]),
        )

    def _link(self, request: PlanRequest, stops: Stops, needed_db: float) -> Bools:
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


def _itemise(posed: _Posed, posts: Sequence[int], weights: Weights) -> dict[str, dict[str, float]]:
    """Robot → name of a term → its cost, given the index of each robot's stop.

    All robots get the team's cost of the unmet needs. A term is left out if no such need exists, unless its weight of 0
    is the reason.
    """
    needs = posed.needs
    missed = np.prod([misses[post] for misses, post in zip(posed.problem.misses, posts, strict=True)], axis=0)
    of_terms = {term: needs.weights * (needs.terms == term) for term in np.unique(needs.terms).tolist()}
    unmet = {term: float(missed @ costs) for term, costs in of_terms.items() if costs.any() or not weights[term]}
    return {
        robot: {term: float(costs[post]) for term, costs in terms.items()} | unmet
        for (robot, terms), post in zip(posed.terms.items(), posts, strict=True)
    }


def _hand_out(problem: CoverProblem, drives_s: Floats, chosen: list[int]) -> list[int]:
    """Assign the k chosen stops to the robots by the least sum of squared travel times ``drives_s`` (k, k).

    So the robot in front goes on, and the next robot takes its post. That is quicker, and no robot has to overtake. But
    an exchange must not lose the coverage that the stops were chosen for, because the next plan would then undo the
    exchange.
    """
    squares = np.minimum(drives_s, 1e4) ** 2 * (1.0 - LEAST_EXCHANGE_SAVING * np.eye(len(chosen)))
    handed = [chosen[column] for column in scipy.optimize.linear_sum_assignment(squares)[1]]
    return handed if price_cover(problem, handed) <= price_cover(problem, chosen) + MOST_EXCHANGE_COST else chosen
