"""The cost terms of posts, and the cost of each stop for a robot.

    driving         = DRIVING_COST_PER_M · travel time to the stop · the robot's speed
    goal_change     = CHANGE_COST, unless the stop is the robot's previous post
    person_distance = DISTANCE_COST_PER_M · distance from the stop to the first person

``turn_back``, ``in_door``, ``at_corner`` and ``beside_person`` have one constant each. The costs of unmet needs depend
on the stops of all robots (:mod:`agents.leader.covering.needs`).
"""

from __future__ import annotations

import math
from collections.abc import Mapping
from functools import cached_property
from typing import Final

import numpy as np
from scipy.spatial.distance import cdist

from agents.belief.tracking.demand import Demand
from agents.belief.tracking.target import Target
from agents.leader.covering.memory import CoverMemory
from agents.leader.covering.tables import Stops, find_in_the_way
from agents.leader.covering.when_due import is_slow
from agents.policies.request import PlanRequest
from agents.policies.roadmap import Roadmap
from agents.policies.weights import Weights
from planning.arrays import Floats

POST_TERMS: Final = {
    "driving": "The cost of the distance driven.",
    "goal_change": "The cost of a new goal.",
    "in_door": "The cost of a goal in a door, or in a corridor where nobody could pass the robot.",
    "at_corner": "The cost of a post at a corner, where shortest paths pass.",
    "beside_person": "By radio: the cost of a new post beside the person, where a robot could hardly turn round.",
    "person_distance": "The cost of the distance between a post and the person.",
    "turn_back": "The cost of turning back towards a post that the robot has just given up.",
    "uncovered_now": "The cost of the chance that no post has a link to the person's present position.",
    "uncovered_ahead": "The cost of the floor ahead of the person that no post covers in time.",
    "unranged": "The cost of having no post from which a robot ranges the person well.",
}
"""Name of each term of posts → a sentence on what the term counts. Terms that short moves have too share their name."""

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

DISTANCE_COST_PER_M: Final = 0.002
"""Cost of each metre between a post and the person. If a robot covers nothing yet, this cost pulls it nearer."""

WEAK_DISTANCE_COST_PER_M: Final = 0.015
"""Cost of each metre between a post and the person after the person's link has been weak. A shorter link then helps,
whatever the link model predicts."""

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


class StopCosts:
    """Prices the stops of one floor. Each result maps the name of a term to its weighted cost (s,) of the stops.

    Args:
        roadmap: the tables of the floor.
        floor_stops: (p, 2), the stops that are spread over the floor; metres, map frame.
        weights: the weights of the terms.
    """

    def __init__(self, roadmap: Roadmap, floor_stops: Floats, weights: Weights) -> None:
        self._roadmap = roadmap
        self._team = roadmap.team
        self._floor_stops = floor_stops
        self._weights = weights

    def price_going(
        self, robot: str, drives_s: Floats, stops: Stops, kept: int, memory: CoverMemory
    ) -> dict[str, Floats]:
        """The costs of sending a robot to each stop. ``kept`` is the index of its previous post."""
        change_cost = SLOW_CHANGE_COST if is_slow(self._team, robot) else CHANGE_COST
        costs = {
            "driving": DRIVING_COST_PER_M * self._team.speed_of(robot) * drives_s,
            "goal_change": change_cost * (np.arange(len(drives_s)) != kept),
        }

        if robot in memory.left:
            abandoned, _ = memory.left[robot]
            (from_abandoned_m,) = cdist([abandoned], stops.positions)
            nearer_m = from_abandoned_m[kept] - from_abandoned_m
            costs["turn_back"] = TURN_BACK_COST * (nearer_m / TURN_BACK_M).clip(0.0, 1.0)
        return self._weigh(costs)

    def price_standing(
        self, request: PlanRequest, stops: Stops, memory: CoverMemory, *, was_weak: bool
    ) -> dict[str, Floats]:
        """The costs of standing at each stop, for any robot."""
        of_team = self._price_blocking(stops.positions[stops.of_team])
        costs = {name: np.append(of_team[name], of_floor) for name, of_floor in self._blocking_costs.items()}

        person = request.targets[0]
        demand = memory.demands[person.name]
        away_m = np.hypot(*self._roadmap.graph.free.space.offsets(demand.middle, stops.positions).T)
        costs["person_distance"] = (WEAK_DISTANCE_COST_PER_M if was_weak else DISTANCE_COST_PER_M) * away_m

        if request.links.radio is not None:
            costs["beside_person"] = np.zeros(len(away_m))
            costs["beside_person"][stops.of_floor] = self._price_nearness(person, demand, self._floor_stops)
        return self._weigh(costs)

    def _weigh(self, costs: Mapping[str, Floats]) -> dict[str, Floats]:
        return {name: self._weights.weigh(name, cost) for name, cost in costs.items()}

    def _price_blocking(self, stops: Floats) -> dict[str, Floats]:
        """The unweighted costs (m,) of standing at each of some stops (m, 2), for being at a corner or in the way."""
        corners_m = cdist(stops, self._roadmap.world.likely.reflex_vertices).min(axis=1, initial=math.inf)
        is_at_corner = corners_m < self._team.envelope.clear_radius_m + CORNER_M
        return {"at_corner": CORNER_COST * is_at_corner, "in_door": DOOR_COST * find_in_the_way(self._roadmap, stops)}

    @cached_property
    def _blocking_costs(self) -> dict[str, Floats]:
        """:meth:`_price_blocking` for the stops that are spread over the floor."""
        return self._price_blocking(self._floor_stops)

    def _price_nearness(self, person: Target, demand: Demand, stops: Floats) -> Floats:
        """The unweighted cost (m,) of a new post at each of some stops (m, 2), for being beside a person."""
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
