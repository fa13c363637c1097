"""The placements on which ``plan`` works. For a scenario, ``check`` and ``size`` use the same placements."""

from __future__ import annotations

from collections.abc import Callable
from typing import TYPE_CHECKING, NamedTuple

from msgspec import structs

from launcher.plan.placements import place
from planning.placements.limited_links import limit_links
from planning.world.world import World

if TYPE_CHECKING:
    from launcher.plan.plan_request import Request
    from planning.cells.decomposition import Cells
    from planning.environment import Environment
    from planning.placements.placement_graph import PlacementGraph


class TeamPlacements(NamedTuple):
    """The positions at which robots may stand, and the links between them. Routers are not included."""

    graph: PlacementGraph
    cells: Cells | None = None
    """The cells that the placements stand for; None for points."""
    in_sight: PlacementGraph | None = None
    """The same placements, with only those links that can end at a person; None if every link can."""


def find_placements(request: Request, floor: Environment, announce: Callable[[str], None]) -> TeamPlacements:
    """Return the placements of the request's team. Without a team, make the placements that the options ask for.

    Raises:
        ValueError: the map has no room for such robots, or too many cells.
    """
    if (team := request.team) is None:
        return TeamPlacements(*place(request.file, floor, request.placements, request.base, announce, parks=True))
    from launcher.describe.scenario_file.preparation import roadmap_of  # late: a bare map needs none of the peers' code

    base = structs.replace(team.base, position=request.base)
    radio = structs.replace(team.radio, routers=request.routers)
    planning = structs.replace(team.planning, placements="points")
    team = structs.replace(team, base=base, radio=radio, routers={}, planning=planning)
    roadmap = roadmap_of(team, World(floor, request.base))
    in_sight = roadmap.sighted_graph if roadmap.ends_in_sight else None
    return TeamPlacements(limit_links(roadmap.graph, roadmap.links), None, in_sight)
