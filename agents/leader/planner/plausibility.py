"""Removes impossible positions from a plan request, because robots and earlier leaders may report anything.

The request's *onset* is the start state of the plan: it has the positions of the robots.
"""

from __future__ import annotations

import math
from collections.abc import Callable, Mapping
from dataclasses import replace
from typing import NamedTuple, TypeAlias

import numpy as np
from msgspec import structs

from agents.policies.onset import Onset
from agents.policies.request import PlanRequest
from agents.policies.roadmap import Roadmap
from planning.arrays import Floats
from planning.placements.placement_graph import PlacementGraph
from planning.world.zones import zone_at
from protocol.messages import Plan, Point

ComingClear: TypeAlias = Callable[[Onset, Mapping[str, Floats]], tuple[Onset, dict[str, Point]]]
"""A function that moves touching robots apart. It takes the onset and the possible positions of lost robots. It returns
an onset at which no robot touches anything, and the robots that have no room to move apart."""


class PlausibleRequest(NamedTuple):
    """A request in which all robots are clear of each other and of walls."""

    request: PlanRequest
    left_out: dict[str, Point]
    """The robots that claim to be where no robot can be."""
    hemmed_in: dict[str, Point]
    """The robots that touch something and have no room to move away."""


def nearest_free(graph: PlacementGraph, position: Point) -> Point | None:
    """The nearest position where a robot can stand; None if that is farther away than a robot's radius."""
    x, y = graph.geodesics.nearest(position).tolist()
    return (x, y) if math.dist((x, y), position) <= graph.radius_m else None


def make_plausible(request: PlanRequest, roadmap: Roadmap, clear: ComingClear | None = None) -> PlausibleRequest:
    """The request without robots, goals and routers in walls.

    ``clear`` is given for robots that drive in stages. It adds the moves that separate touching robots.
    """
    graph = roadmap.graph
    fleet = roadmap.fleet
    base = roadmap.team.base

    def graph_of(name: str) -> PlacementGraph:
        return fleet[name].graph if name in fleet else graph

    positions: dict[str, Point] = {}
    left_out: dict[str, Point] = {}
    for name, position in request.onset.places.items():
        inside = position if name == base else nearest_free(graph_of(name), position)
        if inside is None and _is_pushed_into_zone(roadmap, position):
            inside = graph_of(name).geodesics.nearest_point(position)
        if inside is None:
            left_out[name] = position
        else:
            positions[name] = position if clear is not None and request.onset.kept is None else inside

    lost = {}
    for name, path in {**request.lost, **{name: np.array([at]) for name, at in left_out.items()}}.items():
        # An obstacle that a revision of the map shows at a robot's position may be that robot. So keep the position.
        if request.world.is_revised and request.world.possible.contains(path).all():
            lost[name] = path
        elif name not in left_out and (
            free := [found for x, y in path.tolist() if (found := nearest_free(graph_of(name), (x, y))) is not None]
        ):
            lost[name] = np.array(free)

    onset = replace(request.onset, places=positions)
    hemmed_in = dict[str, Point]()
    if clear is not None:
        onset, hemmed_in = clear(onset, lost)
    lost |= {name: np.array([position]) for name, position in hemmed_in.items()}

    links = request.links
    if routers := links.routers:
        links = replace(links, routers=tuple(router for router in routers if links.sight.contains([router[1]])[0]))
    previous = None if request.previous is None else _plausible_plan(request.previous, graph, request.world.is_revised)
    return PlausibleRequest(
        replace(request, onset=onset, lost=lost, previous=previous, links=links), left_out, hemmed_in
    )


def _is_pushed_into_zone(roadmap: Roadmap, position: Point) -> bool:
    """Whether a robot is in a keep-out zone or too near to one. It needs a task, with which it drives out by itself."""
    world = roadmap.world
    within_m = roadmap.team.envelope.clear_radius_m + world.zones.unsure_m
    return zone_at(world.zones.polygons, position, within_m) is not None and bool(world.free.contains([position])[0])


def _plausible_plan(plan: Plan, graph: PlacementGraph, is_revised: bool) -> Plan | None:
    """The plan without the spare robots whose goals are inside walls; None if a relay's goal is inside a wall.

    After a revision of the map, each goal is first moved to the nearest free position.
    """
    if is_revised:
        moved = (
            structs.replace(one, position=nearest_free(graph, one.position) or one.position) for one in plan.placements
        )
        plan = structs.replace(plan, placements=tuple(moved))
    kept = tuple(one for one in plan.placements if nearest_free(graph, one.position) == one.position)
    return structs.replace(plan, placements=kept) if all(relay in kept for relay in plan.relays) else None
