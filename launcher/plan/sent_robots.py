"""Assigns robots with given starts to the positions of a plan, and plans the team's motion to these positions."""

from __future__ import annotations

from itertools import pairwise

from launcher.describe.scenario_file.scenario import ScenarioFault
from launcher.plan.offline_plan import MovePlan, Terminals
from launcher.plan.plan_request import SPEED_M_S, Request
from launcher.plan.planned_motion import CertifiedMotion, StandingTeam
from launcher.plan.present_tree import TreeEdges, line_up
from launcher.plan.ways import Polyline, Ways
from planning.cells.decomposition import Cells
from planning.placements.physical_weights import arrival_times
from planning.placements.placement_graph import PlacementGraph


def present_tree(request: Request) -> TreeEdges | None:
    """The tree from which the search starts; None if the search needs none and none is given."""
    if request.moves.links or request.moves.search not in ("fixed", "one-edge"):
        return request.moves.links or None
    return line_up(len(request.agents), len(request.moves.robots))


def send_robots(
    request: Request, terminals: Terminals, graph: PlacementGraph, cells: Cells | None
) -> tuple[MovePlan, tuple[Polyline, ...]]:
    """Find each robot's goal and its path to that goal. The path of an idle robot consists only of its start.

    Args:
        request: a request that gives the robots' starts.
        terminals: base station and agents on the placements.
        graph: the placements.
        cells: the cells that the placements stand for; None for points.

    Raises:
        ValueError: these robots cannot join the terminals.
    """
    moves = request.moves
    ways = Ways(moves.robots, graph, moves.movement, cells, moves.jump_penalty_m)
    costs = ways.lengths()
    if moves.speed_m_s is not None:
        costs = arrival_times(costs, moves.speed_m_s, float("inf") if moves.deadline_s is None else moves.deadline_s)
    if moves.search == "tree":
        plan = terminals.assign(costs, moves.mu, request.method)
    else:
        plan = terminals.redeploy(costs, moves.mu, moves.search, present_tree(request), moves.idle)
    lines = [
        (start,) if placement is None else ways.line(robot, placement)
        for robot, (start, placement) in enumerate(zip(moves.robots, plan.placements, strict=True))
    ]
    return plan, tuple(lines)


def move_team(request: Request, plan: MovePlan, terminals: Terminals, graph: PlacementGraph) -> CertifiedMotion:
    """Plan the team's motion to its goals. The paths lead around walls, even if the costs assumed straight lines.

    Raises:
        ScenarioFault: a diagram is requested for a member that does not move.
    """
    moves = request.moves
    places = (request.base, *request.agents, *plan.targets)
    tree: list[tuple[int, int]] = []
    for one, other in plan.tree:
        here, there = places[one], places[other]
        routers = () if here is None or there is None else terminals.routers_between(here, there)
        tree += pairwise((one, *(len(places) + router for router in routers), other))

    by_radio = request.placements.links_by_radio(graph.environment)
    team = StandingTeam.sent(
        base=request.base,
        agents=list(zip(moves.agents or request.agents, request.agents, strict=True)),
        robots=list(zip(moves.robots, plan.targets, strict=True)),
        tree=tuple(dict.fromkeys(tree)),
        radius_m=graph.radius_m,
        environment=graph.environment,
        free=graph.free,
        routers=request.routers,
        by_radio=by_radio,
    )
    planned = CertifiedMotion.of(
        team, graph.environment, graph.geodesics, moves.speed_m_s or SPEED_M_S, by_sight=by_radio is None
    )

    still = [] if request.diagram is None else [team.names[row] for row in request.diagram[0] if planned.stays(row)]
    if still:
        movers = [name for row, name in enumerate(team.names) if not planned.stays(row)]
        raise ScenarioFault(
            f"{request.file}: a --diagram needs two members that move, and {still[0]} stays where it is; choose two of "
            f"{', '.join(movers) or 'other positions'}"
        )
    return planned
