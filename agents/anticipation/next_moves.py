"""The next move of each robot: where it drives within a few seconds.

A move has a price. While it lasts, lines of sight tell for each walk of the forecast whether the chain holds. After it,
it counts how late the team would be for what the agent may do (:mod:`agents.anticipation.outlook`). That puts robots at
doors and forks before the agent is there, calls up spares in time, and leaves those where they are that gain nothing.
For an announced way there is an itinerary besides (:mod:`agents.anticipation.itinerary`).

The robots choose one after the other, from the end of the chain to its beginning, each with the moves of all others as
they stand. That finds no optimum, but the next plan goes on from this one.
"""

from __future__ import annotations

import math
from collections.abc import Sequence
from typing import Final

import numpy as np

from agents.anticipation.constants import PRESSED, PURSUIT, RELAXED, Urgency
from agents.anticipation.forecast import Walks
from agents.anticipation.itinerary import Itinerary, ItineraryMaker
from agents.anticipation.outlook import NEVER_S, Outlook, price_lags
from agents.anticipation.possible_moves import FORBIDDEN, SAME_M, Lineup, MoveChoice, PossibleMoves
from planning.arrays import Bools, Float32s, Floats
from planning.environment import Environment
from planning.environment.places_in_view import visible_places
from planning.placements.placement_graph import PlacementGraph
from planning.readiness.effort import ChainEfforts
from planning.readiness.moves import drive_apart, measure_crowding, price_breaks
from protocol.messages import Point

TELLING: Final = 0.1
"""Ranges are half as vague as those along one line if they tell so much across it: two, 26° apart."""


class MovePlanner:
    """Chooses moves for one team on one map. Every answer is a function of its arguments alone.

    Args:
        graph: placements on points, in the map that lines of sight between members are planned in.
        environment: the map as drawn, in which they see the agent.
        base: position of the base station, metres, map frame.
        speed_m_s: of the robots.
        agent_speed_m_s: greatest speed of the agent.
        apart_m: least distance between the places of two robots.
        braking_s: longest time that a robot needs to stand.
        waits_m: how near to the agent a robot has to wait for it.
        most_relays: as many as the map can need.
        ranges: whether ranges have to tell where the agent is.
    """

    def __init__(
        self,
        graph: PlacementGraph,
        environment: Environment,
        base: Point,
        *,
        speed_m_s: float,
        agent_speed_m_s: float,
        apart_m: float,
        braking_s: float,
        waits_m: float,
        most_relays: int,
        ranges: bool,
    ) -> None:
        self._geodesics, self._sight, self._drawn, self._base = graph.geodesics, graph.environment, environment, base
        self._possible = PossibleMoves(graph, base, speed_m_s, apart_m, braking_s, waits_m=waits_m, guesses=ranges)
        self._apart_m, self._speed_ratio, self._ranges = apart_m, speed_m_s / agent_speed_m_s, ranges
        self._speed_m_s = speed_m_s
        faster = float(np.clip(self._speed_ratio, 1.0, PURSUIT.at_leisure))
        self._metre, self._in_way = PURSUIT.metre * faster**2, PURSUIT.in_way * faster**2
        self._leisure = (faster - 1.0) / (PURSUIT.at_leisure - 1.0)
        self._clear_m = apart_m + PURSUIT.clear_m * faster**0.5
        self._most_robots = most_relays + PURSUIT.more_robots
        soon_s = self._possible.times_s
        self._step_s, self._base_track = float(soon_s[0]), np.tile(np.array(base, dtype=np.float64), (len(soon_s), 1))
        self._move_s = float(soon_s[-1])
        self.lead_s = min(PURSUIT.lead_s[0] + braking_s, PURSUIT.lead_s[1])
        """How long after the plan the moves begin."""
        self.times_s = self.lead_s + np.concatenate([[0.0], soon_s, soon_s[-1] + np.array(PURSUIT.later_s)])
        """The moments that a forecast is needed for, seconds after the plan."""
        self._itineraries = None
        if not ranges and self._leisure < 1.0:
            self._itineraries = ItineraryMaker(
                graph, environment, base, step_s=self._step_s, speed_m_s=speed_m_s, agent_speed_m_s=agent_speed_m_s,
                apart_m=apart_m,
            )  # fmt: skip

    def choose(
        self, team: Lineup, forecast: Walks, way: Sequence[Point], itinerary: Itinerary | None
    ) -> tuple[Floats, Itinerary | None]:
        """The goal of each robot, (k, 2) float, metres; and the itinerary from now on, if there is any.

        Args:
            team: the robots.
            forecast: for :attr:`times_s`.
            way: the announced one, from where the agent is; empty if there is none.
            itinerary: of the last plan.

        Complexity: O(k e M) for e lines of sight among placements and goals, and M places of the forecast.
        """
        during = 1 + PURSUIT.moments
        soon, later = forecast.during(slice(1, during)), forecast.during(slice(during, None))
        moves, places, visible = self._possible.of(team, forecast.during(slice(during)))
        urgency = PRESSED.towards(RELAXED, max(self._leisure, forecast.strolls))
        outlook = Outlook(later, self._drawn, places, self._speed_m_s, self._speed_ratio, urgency)
        orders = self._orders(team, soon)
        for own in moves:
            own.price += self._metre * own.lengths_m + self._price_in_way(own, team.obstacles, soon)
        spares = [moves[row] for row in orders[0] if row not in team.relays]
        chain = 1 + np.array([-1, *team.relays])
        prices = outlook.price_reserves(visible, chain, [(own.costs_s2, own.chosen) for own in spares])
        for own, price in zip(spares, prices, strict=True):
            own.price += price

        costs_s2 = np.array([own.costs_s2[own.chosen] for own in moves])
        efforts = ChainEfforts(visible, outlook.sees, costs_s2[:0])
        tried = [(order, efforts.of(costs_s2[list(order)])) for order in orders]
        order, efforts = tried[int(outlook.price(np.array([one.least() for _, one in tried])).argmin())]
        turns = [*(moves[row] for row in reversed(order)), *(own for row, own in enumerate(moves) if row not in order)]
        lags_s, counts = outlook.find_lags(chain, [own.costs_s2 for own in turns if later.purpose])
        draft = None
        if self._itineraries is not None and way:
            draft = self._itineraries.draft(np.array(way), self.lead_s, turns[: len(order)], itinerary)
        for number, own in enumerate(turns):
            if later.purpose:
                others_s = [its_s[one.chosen] for its_s, one in zip(lags_s, turns, strict=True) if one is not own]
                own.price += later.purpose * price_lags(lags_s[number], others_s) @ counts
            if number < len(order):
                own.price += outlook.price(_stress(efforts.compare(own.costs_s2), self._move_s, urgency.delays))
            valued = draft.value(number, own) if draft and number < len(order) else None
            if draft and valued:
                own.price += draft.price(valued)
            self._respond(own, moves, soon, urgency, PURSUIT.parted_at_first, ousts=True)
            if draft and valued:
                draft.enter(valued, own.chosen)
            if number + 1 < len(order):
                efforts.choose(own.costs_s2[own.chosen])
        for own in sorted(turns, key=lambda one: -one.lengths_m[one.chosen]):
            goal = own.goals[own.chosen].tolist()
            if sum(math.dist(goal, one.goals[one.chosen].tolist()) < self._apart_m - SAME_M for one in moves) > 1:
                self._respond(own, moves, soon, urgency, PURSUIT.parted_at_first)
        self._keep_joined(turns, places, soon, urgency)
        return self._uncross(moves), None if draft is None else draft.itinerary

    def _uncross(self, moves: Sequence[MoveChoice]) -> Floats:
        """The goals, (k, 2). Robots whose ways meet exchange theirs if the sum of the squares of their lengths falls.

        Then nobody overtakes. Else the first in a door would have to wait there for one behind it that goes farther.
        One that stays is only sent on by a robot that would drive through it.
        """
        goals, tracks = np.array([own.goals[own.chosen] for own in moves]), self._tracks(moves)[1:]
        through = np.linalg.norm(tracks[:, None] - tracks, axis=3).min(axis=2) < PURSUIT.through * self._apart_m
        ways, going = np.concatenate([tracks, goals[:, None]], axis=1), np.array([own.chosen > 0 for own in moves])
        meet = np.linalg.norm(ways[:, None, :, None] - ways[:, None], axis=4).min(axis=(2, 3)) < self._apart_m
        pairs = np.argwhere(np.triu(through | (meet & going & going[:, None]), 1))
        for pair in (*pairs, *pairs):  # one exchange can make another worthwhile
            ways_m = [[self._geodesics.length(moves[row].goals[0], goal) for goal in goals[pair]] for row in pair]
            if math.hypot(ways_m[0][1], ways_m[1][0]) < math.hypot(ways_m[0][0], ways_m[1][1]) - SAME_M:
                goals[pair] = goals[pair[::-1]]
        return goals

    def _orders(self, team: Lineup, soon: Walks) -> list[tuple[int, ...]]:
        """Some orders in which the robots that take part could make chains; the relays keep theirs in all."""
        ends = (self._geodesics.nearest(end) for end in (self._base, soon.middle))
        from_base_m, to_agent_m = (np.array([self._geodesics.length(end, at) for at in team.places]) for end in ends)
        spare = np.array([row not in team.relays for row in range(len(team.places))])
        rows = np.lexsort((to_agent_m, spare))[: max(self._most_robots, len(team.relays) + 1)]
        orders = []
        for ranks in (from_base_m, -to_agent_m, from_base_m - to_agent_m, np.where(spare, -to_agent_m, -np.inf)):
            order = rows[np.argsort(ranks[rows], kind="stable")]
            order[~spare[order]] = team.relays
            orders.append(tuple(order.tolist()))
        return list(dict.fromkeys(orders))

    def _keep_joined(self, moves: Sequence[MoveChoice], places: Floats, soon: Walks, urgency: Urgency) -> None:
        """Who would be left out of sight follows; where that takes longer, the others wait for it.

        If they waited from the start, it would never have a reason to come.
        """
        apart = self._find_parted(moves)
        if not apart.any():
            return
        eyes = self._tracks(moves)[np.append(True, ~apart), -1]
        seen = visible_places(eyes, places, self._sight.triangles).any(axis=0)
        for row in np.flatnonzero(apart).tolist():
            own = moves[row]
            own.price += urgency.broken * np.sqrt(own.costs_s2[:, seen].min(axis=1, initial=NEVER_S**2))
            self._respond(own, moves, soon, urgency, urgency.broken)
        for own in moves:
            if self._find_parted(moves).any():
                self._respond(own, moves, soon, urgency, urgency.broken)

    def _find_parted(self, moves: Sequence[MoveChoice]) -> Bools:
        return drive_apart(self._tracks(moves), self._sight.triangles)[1:]

    def _tracks(self, moves: Sequence[MoveChoice]) -> Floats:
        """Those of the base station and of the chosen moves, (k + 1, t, 2)."""
        return np.array([self._base_track, *(own.tracks[own.chosen] for own in moves)])

    def _respond(
        self,
        own: MoveChoice,
        moves: Sequence[MoveChoice],
        soon: Walks,
        urgency: Urgency,
        parting: float,
        *,
        ousts: bool = False,
    ) -> None:
        """Let a robot choose the move that costs least while the others make theirs."""
        others = [one for one in moves if one is not own]
        tracks, sight, drawn = self._tracks(others), self._sight.triangles, self._drawn.triangles
        crowding = measure_crowding(own.tracks, tracks[1:], np.ones(len(others)), self._apart_m + PURSUIT.room_m, drawn)
        price = own.price + self._step_s * PURSUIT.crowded * crowding
        price[self._find_taken(own, others, ousts=ousts)] += FORBIDDEN
        if self._ranges:
            price += urgency.vague * self._vagueness(own.goals, tracks[:, -1], soon.middle)
        broken, parted = self._step_s * urgency.broken * soon.chances, self._step_s * parting
        own.chosen = int(price_breaks(price, own.tracks, tracks, soon.places, broken, parted, sight, drawn).argmin())

    def _find_taken(self, own: MoveChoice, others: Sequence[MoveChoice], *, ousts: bool) -> Bools:
        """Which goals (c,) are too near to those of others; one that ousts has those where it is clearly first."""
        taken, reach_m = np.zeros(len(own.goals), dtype=np.bool_), own.lengths_m.max() + self._apart_m
        for one in others:
            x, y = goal = one.goals[one.chosen].tolist()
            if math.dist(goal, own.goals[0].tolist()) < reach_m:
                near = np.hypot(own.goals[:, 0] - x, own.goals[:, 1] - y) < self._apart_m - SAME_M
                taken |= near & (own.lengths_m + self._apart_m > one.lengths_m[one.chosen]) if ousts else near
        return taken

    def _price_in_way(self, own: MoveChoice, obstacles: Floats, soon: Walks) -> Floats:
        """The price (c,) of coming near to the agent, and to obstacles."""
        drawn = self._drawn.triangles
        price = self._in_way * measure_crowding(own.tracks, soon.places, soon.chances, self._clear_m, drawn)
        if len(obstacles):
            standing = np.repeat(obstacles[:, None], PURSUIT.moments, axis=1)
            price += PURSUIT.barred * measure_crowding(
                own.tracks, standing, np.ones(len(standing)), self._apart_m, drawn
            )
        return self._step_s * price

    def _vagueness(self, goals: Floats, others: Floats, agent: Floats) -> Floats:
        """How little ranges tell, (c,), from each goal (c, 2) and other places (k, 2): 1 if all come along one line."""
        anchors, c = np.concatenate([goals, others]), len(goals)
        seen = np.asarray(self._drawn.line_of_sight(agent, anchors))
        axes = seen * np.exp(2j * np.arctan2(*(anchors - agent).T))
        # The lesser eigenvalue of the sum of u uᵀ over the directions u.
        across = 0.5 * (seen[:c] + seen[c:].sum() - np.abs(axes[:c] + axes[c:].sum()))
        return np.asarray(TELLING / (TELLING + across))


def _stress(efforts_s2: Float32s, move_s: float, share: float) -> Float32s:
    """The efforts (c, M) after each move of a robot, the first of which is to stay, with its own part made to count.

    Beside the long way of another robot, a short one adds next to nothing to an effort. But that other one may not be
    able to set off before this one is in its place. So this share of a move that is left undone counts at least.
    """
    efforts_s2 = np.minimum(efforts_s2, NEVER_S**2)
    least_s2 = efforts_s2.min(axis=0)
    own_s2 = efforts_s2 - least_s2
    left = np.minimum(own_s2 / np.maximum(own_s2[0], 1e-3), 2.0)
    delays_s = share * np.minimum(np.sqrt(own_s2[0]), np.float32(move_s)) * left
    return np.asarray(np.maximum(efforts_s2, np.square(np.sqrt(least_s2) + delays_s)))
