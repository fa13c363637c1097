"""A plan for the next seconds: forecast the agent, choose each robot's move, and name the chain that they make then."""

from __future__ import annotations

import math
from collections.abc import Mapping, Sequence
from itertools import pairwise
from typing import TYPE_CHECKING, Final

import numpy as np

from agents.anticipation.constants import PURSUIT
from agents.anticipation.course_filter import CourseFilter
from agents.anticipation.forecast import Forecaster, Walks
from agents.anticipation.habit import leave_footprint
from agents.anticipation.itinerary import Itinerary
from agents.anticipation.next_moves import MovePlanner
from agents.anticipation.possible_moves import Lineup
from agents.mission import Mission
from agents.planner import constants
from agents.planner.planning_job import Question
from agents.sensing.course import Course
from agents.tree.link_sight import places_on
from planning.arrays import Floats
from planning.environment import Environment
from planning.environment.certain_sight import pulled_inside
from planning.paths.geodesic_table import GeodesicTable
from planning.paths.polyline import length, walk
from planning.placements.placement_graph import PlacementGraph
from protocol.messages import ChainReason, OrderedMotion, Placement, Plan, Point

if TYPE_CHECKING:
    from agents.planner.deployment_planner import DeploymentPlanner

MOST_M2: Final = 20_000.0
"""On larger floors the places of the lattice are farther apart than a move is long."""

MOST_PLACEMENTS: Final = 1000
"""Time and memory grow with the square of their number."""

PITCH_M: Final = 0.3
"""Distance between the places that stand for a way on which a lost robot may be."""


def can_pursue(mission: Mission, graph: PlacementGraph) -> bool:
    """Whether a mission on these placements asks for nothing that only the searches for whole deployments can do."""
    if graph.free.area > MOST_M2 or len(graph) > MOST_PLACEMENTS:
        return False
    asked = mission.policy, mission.placements, mission.search, mission.topology, mission.weights, mission.redundancy
    return asked == (None, "points", "chain", "optimum", "normalised", 1) and not (mission.nodes or mission.routers)


class Pursuit:
    """Plans for a team that follows the agent. Every answer is a function of its arguments alone.

    Args:
        mission: roster, sizes and speeds.
        environment: the map as drawn.
        deployments: has the placements, on points, in the map that lines of sight are planned in.
        goals: the agent's shortest paths to places all over the floor.
    """

    def __init__(
        self, mission: Mission, environment: Environment, deployments: DeploymentPlanner, goals: GeodesicTable
    ) -> None:
        self._base, self._agent = mission.base_station, mission.tracked_agent.name
        self._graph, self._proposer = deployments.graph, deployments.proposer
        self._filter = CourseFilter(environment, goals, mission.agent_speed_m_s, 1.0 / mission.ranging.rate_hz)
        self._forecaster = Forecaster(goals, mission.agent_speed_m_s)
        self._moves = MovePlanner(
            self._graph, environment, self._base.start, speed_m_s=mission.robot_speed_m_s,
            agent_speed_m_s=mission.agent_speed_m_s, braking_s=mission.braking_s, ranges=not mission.announces,
            most_relays=deployments.most_relays_needed(), waits_m=_keeps_off_m(mission),
            apart_m=2.0 * mission.clear_radius_m + constants.PLANNER.spares.apart_m,
        )  # fmt: skip

    def follow(self, question: Question) -> Course | None:
        """The guess at the agent's course by now; None if it announces its way, or has never been ranged."""
        if question.target is None:
            return None
        unheard = question.seen_by | question.deaf
        silent = np.reshape([place for name, place in question.places.items() if name not in unheard], (-1, 2))
        course = self._filter.follow(question.course, question.target, question.heard, silent)
        return leave_footprint(question.course, course)

    def plan(
        self, question: Question, robots: Mapping[str, Point], obstacles: Sequence[Point]
    ) -> tuple[Plan | None, Itinerary | None]:
        """Where these robots go next, None if that makes no chain to where the agent may be; and their itinerary.

        Args:
            question: with the agent's course as :meth:`follow` has it, or its announced way.
            robots: their positions at the onset, in free space.
            obstacles: places where nobody can stand.
        """
        times_s, target = self._moves.times_s, question.target
        if target is not None and question.course is not None:
            forecast = self._forecaster.of_course(question.course, times_s, seen=bool(question.seen_by))
            may_be, why = target.samples, ChainReason(agent=target.center, estimate_m2=target.area_m2)
        elif question.way:
            forecast, may_be = self._forecaster.of_way(np.array(question.way), times_s), places_on(question.way)
            why = ChainReason(agent=question.way[0])
        else:
            return None, None
        team = _line_up(question, robots, obstacles, self._moves.lead_s)
        chosen, itinerary = self._moves.choose(team, forecast, question.way, question.itinerary)
        goals = {name: (x, y) for name, (x, y) in zip(robots, chosen.tolist(), strict=True)}
        return self._name_chain(robots, goals, forecast, may_be, question, why), itinerary

    def _name_chain(
        self,
        robots: Mapping[str, Point],
        goals: Mapping[str, Point],
        forecast: Walks,
        may_be: Sequence[Point],
        question: Question,
        why: ChainReason,
    ) -> Plan | None:
        """The plan with these goals. Its chain has few links, few new ones, and an end that sees much of the agent."""
        sight, names = self._graph.environment, [self._base.name, *goals, self._agent]
        places = np.array([self._base.start, *goals.values()])
        feasible, likely = (pulled_inside(sight, points) for points in (may_be, forecast.places[:, 2]))
        costs = np.full((len(names), len(names)), np.inf)
        costs[:-1, :-1][sight.visibility_matrix(places)] = 1.0
        for row, place in enumerate(places):
            if np.any(sight.line_of_sight(place, feasible)):
                costs[row, -1] = PURSUIT.unseen * float(forecast.chances @ ~sight.line_of_sight(place, likely))
        standing = () if question.previous is None else question.previous.edges
        new_link = len(names) + PURSUIT.unseen if question.tree_rests else PURSUIT.new_link
        costs += new_link * np.array([[(one, other) not in standing for other in names] for one in names])
        rows = _cheapest_path(costs)
        if rows is None:
            return None
        relays = [names[row] for row in rows[1:]]
        end = feasible[np.argmax(sight.line_of_sight(places[rows[-1]], feasible))]
        weights = [self._graph.direct_weights(one, [other])[0] for one, other in pairwise([*places[rows], end])]
        placements = [Placement(robot=name, position=goals[name]) for name in relays]
        placements += [Placement(robot=name, position=goals[name], spare=True) for name in goals if name not in relays]
        needed = int(self._proposer.relays_needed(end)[0])
        needed = needed if 0 <= needed < len(relays) else len(relays)
        driven_m, prices = sum(math.dist(robots[name], goals[name]) for name in relays), constants.PLANNER.chain
        return Plan(
            placements=tuple(placements), edges=tuple(pairwise([names[0], *relays, names[-1]])), why=why,
            cost=float(sum(weights)), relays_needed=needed,
            total_cost_m=driven_m + prices.relay_m * len(relays) + prices.metres_per_weight * float(sum(weights)),
            lower_bound_m=(prices.relay_m + prices.metres_per_weight) * needed,  # no link weighs less than 1
        )  # fmt: skip


def _keeps_off_m(mission: Mission) -> float:
    """About how near to the agent a robot has to wait for it (:mod:`agents.driving.right_of_way`), centre to centre."""
    unnoticed_s = 2.0 / mission.control_hz + (0.0 if mission.announces else 1.0 / mission.ranging.rate_hz)
    return mission.clear_radius_m + mission.agent_radius_m + mission.agent_speed_m_s * unnoticed_s + PURSUIT.unsure_m


def _standing(question: Question) -> list[Point]:
    """The place of the agent if it is likely to stand. Who tried to drive through it would hold up the whole team."""
    if question.course is None:
        return [] if length(question.way) else [question.way[0]]
    stands = ~question.course.velocities.any(axis=1)
    stop = question.course.stop
    if stands.mean() < PURSUIT.standing or stop is None or question.course.time_s < stop.time_s + PURSUIT.pause_s:
        return []
    x, y = np.median(question.course.places[stands], axis=0).tolist()
    return [(x, y)]


def _line_up(question: Question, robots: Mapping[str, Point], obstacles: Sequence[Point], lead_s: float) -> Lineup:
    names, before = list(robots), () if question.previous is None else question.previous.placements
    sent = {placement.robot: placement.position for placement in before}
    between = (walk(way, np.arange(PITCH_M, length(way), PITCH_M)) for way in question.lost.values())
    standing = np.reshape(_standing(question), (-1, 2))
    backlog_s = np.array([question.onset.backlog_s.get(name, 0.0) for name in names])
    return Lineup(
        places=np.array([*robots.values()]),
        goals=np.array([sent.get(name, place) for name, place in robots.items()]),
        headings=np.array([_heading(question.onset.kept, name) for name in names]),
        late_s=np.maximum(backlog_s - PURSUIT.reported_s, 0.0) - lead_s,
        relays=[*dict.fromkeys(names.index(one.robot) for one in before if not one.spare and one.robot in robots)],
        obstacles=np.concatenate([np.reshape(obstacles, (-1, 2)), *between, standing]),
        agent=standing,
    )


def _heading(motion: OrderedMotion | None, robot: str) -> Point:
    """The direction, of length 1, in which a robot drives last; 0 if it stands throughout."""
    ways = () if motion is None else motion.ways
    for after, before in pairwise(reversed(next((way.waypoints for way in ways if way.member == robot), ()))):
        if length_m := math.dist(before, after):
            return (after[0] - before[0]) / length_m, (after[1] - before[1]) / length_m
    return 0.0, 0.0


def _cheapest_path(costs: Floats) -> list[int] | None:
    """The nodes on the cheapest path from the first to the last, without the last; ``costs`` is (n, n)."""
    least, before = costs[0].copy(), np.zeros(len(costs), dtype=np.int64)
    least[0] = 0.0
    while (better := (over := least[:, None] + costs).min(axis=0) < least).any():
        least[better], before[better] = over.min(axis=0)[better], over.argmin(axis=0)[better]
    if least[-1] == np.inf:
        return None
    path = [int(before[-1])]
    while path[0]:
        path.insert(0, int(before[path[0]]))
    return path
