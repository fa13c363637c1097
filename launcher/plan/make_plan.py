"""Makes a plan without a mission: from a request to everything that is printed and drawn."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import dataclass

import numpy as np

from launcher.describe.scenario_file.ground import Ground
from launcher.describe.scenario_file.scenario import ScenarioFault
from launcher.plan.offline_plan import Need, NoPlan, Terminals, TreePlan
from launcher.plan.placements import Weighting
from launcher.plan.plan_facts import RedeploymentFacts, RelayDemand, SentRobot, TreeFacts, find_crowds, name_agents
from launcher.plan.plan_request import Request, check_robots, check_two_ways
from launcher.plan.planned_motion import CertifiedMotion
from launcher.plan.present_tree import name_links
from launcher.plan.second_way import plan_two_ways
from launcher.plan.sent_robots import move_team, present_tree, send_robots
from launcher.plan.team_placements import find_placements
from planning.arrays import Floats
from planning.cells.decomposition import Cells
from planning.environment import Environment
from planning.environment.certain_sight import pulled_inside
from planning.environment.narrow_doors import find_reach
from planning.placements.edge_weights import NORMALISED_PENALTY
from planning.placements.placement_graph import PlacementGraph
from planning.placements.router_links import link_over_routers


@dataclass(frozen=True)
class OfflinePlan:
    """A plan. JSON and tables show ``demand`` and ``facts``. Pictures use all fields."""

    demand: RelayDemand
    facts: TreeFacts | RedeploymentFacts
    motion: CertifiedMotion | None
    """The motion that brings the robots to their planned positions; None if only a tree was requested."""
    environment: Environment
    polygons: Sequence[Floats] | None
    """Cells, each (m, 2) metres; None if placements are points."""


def make_plan(request: Request, ground: Ground, announce: Callable[[str], None]) -> OfflinePlan:
    """Make the plan that is asked for.

    Args:
        request: a request that has been checked.
        ground: its map.
        announce: receives the assumptions about the map, and a notice before any slow work.

    Raises:
        ScenarioFault: there is no such plan.
        ValueError: the map has no room for such robots.
    """
    file = request.file
    check_places(request, ground)
    for assumption in (*ground.environment.assumptions, *ground.environment.describe_doubts()):
        announce(f"{file.name}: {assumption}")

    plain, cells, in_sight = find_placements(request, ground.environment, announce)
    persons = request.agents
    if request.team is not None:  # links are planned with a margin from walls, and a person may stand in that margin
        persons = tuple((x, y) for x, y in pulled_inside(plain.environment, np.array(persons)).tolist())
    usual = request.placements.weighting == Weighting() and request.placements.budget_db is None
    robot_penalty = NORMALISED_PENALTY if usual else 0.0
    graph = link_over_routers(plain, request.routers, robot_penalty) if request.routers else plain
    terminals = Terminals(graph, [request.base, *persons], in_sight)

    if lost := terminals.unreachable():
        x, y = request.agents[lost[0]]
        clear_m = plain.radius_m if request.team is None else request.team.clear_radius_m
        if doors := find_reach(ground.environment, plain.free, clear_m, 0.0, (x, y)).doors:
            raise ScenarioFault(
                f"{file}: no chain of robots joins --agent {x:g},{y:g} to --base, because the door at "
                f"{ground.roughly(doors[0].middle)} is too narrow: it is {doors[0].width_m:.2f} m wide; check the door "
                "on the map, or make --radius smaller"
            )
        raise ScenarioFault(
            f"{file}: no chain of robots joins --agent {x:g},{y:g} to --base; move it, make --radius smaller, or "
            "choose other placements"
        )

    try:
        need = _count_relays(request, terminals)
        check_robots(request, need)
        facts: TreeFacts | RedeploymentFacts
        motion = None
        if request.moves.robots:
            facts, motion = _redeploy(request, terminals, graph, cells)
        elif request.redundancy > 1:
            ways = plan_two_ways(plain, request.base, request.agents[0], request.routers, robot_penalty)
            check_two_ways(request, len(ways.relays))
            facts = _state_tree(request, ways)
        else:
            facts = _state_tree(request, terminals.tree(request.method, request.vertices, request.robots))
    except NoPlan as problem:
        raise ScenarioFault(f"{file}: {problem}") from problem

    polygons = None if cells is None else cells.polygons
    return OfflinePlan(_state_demand(request, need, graph), facts, motion, ground.environment, polygons)


def check_places(request: Request, ground: Ground) -> None:
    """Check that everybody can be at the position that the request gives.

    Raises:
        ScenarioFault: a member stands in a wall, cannot reach its goal, or overlaps another.
        ValueError: the map has no room for such robots.
    """
    radius_m = request.placements.radius_m
    base = request.base
    for agent in request.agents:
        ground.check_inside("--agent", agent)
    for router in request.routers:
        ground.check_inside("--router", router)
    walkers = [("--robot", start) for start in request.moves.robots]
    walkers += [("--agent-from", agent) for agent in request.moves.agents]
    for option, start in walkers:
        ground.check_walk("--radius", {option: start}, radius_m, base, "--base")
    ground.check_apart([(option, start, radius_m) for option, start in walkers])
    if request.moves.agents:
        for agent in request.agents:
            ground.check_walk("--radius", {"--agent": agent}, radius_m, base, "--base")
    ground.room("--radius", radius_m, base, "--base")


def _count_relays(request: Request, terminals: Terminals) -> Need:
    try:
        return terminals.need(request.method)
    except NoPlan:
        # If the plan itself does not use this method's tree, an approximate count is enough.
        if request.vertices is None and (not request.moves.robots or request.moves.search == "tree"):
            raise
        return terminals.need("takahashi-matsuyama")


def _state_demand(request: Request, need: Need, graph: PlacementGraph) -> RelayDemand:
    options = request.placements
    return RelayDemand(
        map=str(request.file),
        base=request.base,
        agents=request.agents,
        agent_names=request.names,
        routers=request.routers,
        placements=options.kind,
        decomposition=options.decomposition if options.kind == "cells" else None,
        robot_radius_m=options.radius_m,
        relays_needed=need.relays,
        relays_needed_is_least=need.least,
        most_relays_needed=max(0, int(graph.relays_from(request.base).max()) - 1),
        links_by="sight" if options.radio is None else "radio",
    )


def _state_tree(request: Request, tree: TreePlan) -> TreeFacts:
    relays = [(f"relay {number}", place) for number, place in enumerate(tree.relays, 1)]
    return TreeFacts(
        relays=tree.relays,
        links=tree.links,
        cost=tree.cost,
        spares=None if request.robots is None else request.robots - len(tree.relays),
        crowds=find_crowds(name_agents(request.agents, request.names), relays, request.placements.radius_m),
    )


def _redeploy(
    request: Request, terminals: Terminals, graph: PlacementGraph, cells: Cells | None
) -> tuple[RedeploymentFacts, CertifiedMotion]:
    moves = request.moves
    plan, ways = send_robots(request, terminals, graph, cells)
    present = present_tree(request)
    motion = move_team(request, plan, terminals, graph)

    relays = [(f"robot {number}", target) for number, target in enumerate(plan.targets, 1) if target is not None]
    facts = RedeploymentFacts(
        robots=tuple(
            SentRobot(start=start, end=end, way=way)
            for start, end, way in zip(moves.robots, plan.targets, ways, strict=True)
        ),
        relays=tuple(target for _, target in relays),
        links=plan.links,
        movement=plan.movement,
        virtual=plan.virtual,
        cost=plan.cost,
        mu=moves.mu,
        unit="m" if moves.speed_m_s is None else "s",
        lower_bound=plan.lower_bound,
        search=moves.search,
        present_tree=None if present is None else name_links(present, len(request.agents), len(moves.robots)),
        motion=motion.facts(),
        crowds=find_crowds(name_agents(request.agents, request.names), relays, request.placements.radius_m),
    )
    return facts, motion
