"""Makes the placements for a plan without a mission, according to the command's options."""

from __future__ import annotations

import math
from collections.abc import Callable
from dataclasses import dataclass
from pathlib import Path
from typing import TYPE_CHECKING, Literal

from launcher.describe.scenario_file.scenario import ScenarioFault
from planning.radio.radio_model import RadioModel
from planning.world.door_radii import LaneSize

if TYPE_CHECKING:
    from planning.cells.decomposition import Cells
    from planning.cells.forecast import Forecast
    from planning.environment import Environment
    from planning.links.link_model import LinkModel
    from planning.placements.edge_weights import AreaCost, Form, RobotPenalty
    from planning.placements.placement_graph import PlacementGraph
    from protocol.messages import Point

ANNOUNCE_ABOVE_S = 5.0
"""Work that takes longer than this is announced."""


@dataclass(frozen=True)
class Weighting:
    """The virtual weights of links between cells (thesis §3.3.1). Links between points have fixed weights instead."""

    form: Form = "normalised"
    distance_weight: float = 1.0
    area_weight: float = 1.0
    area_cost: AreaCost = "negative-exponential"
    robot_penalty: RobotPenalty | None = None


@dataclass(frozen=True)
class PlacementOptions:
    """The kind of placements, and the robots and links that they are for."""

    kind: Literal["cells", "points"]
    radius_m: float
    decomposition: Literal["inflection", "aspect"] = "inflection"
    max_bitangent_m: float | None = None
    spacing_m: float | None = None
    weighting: Weighting = Weighting()
    budget_db: float | None = None
    """The link budget: the loss between two radios at which a share of 1/e of the packets arrives. If a budget is
    given, a link costs its expected number of transmissions."""
    radio: RadioModel | None = None
    """The radio model that decides which links exist; None if a link needs a line of sight."""
    lanes: tuple[LaneSize, ...] = ()
    """The sizes of the lanes on which robots pass doors that are narrower than the robots' discs."""

    def links_by_radio(self, environment: Environment) -> LinkModel | None:
        """The radio links that plans on a map rely on; None if links are lines of sight."""
        if (radio := self.radio) is None:
            return None
        from planning.links.link_model import LinkModel
        from planning.links.radio_links import PLANNED, RadioLinks

        return LinkModel(environment, radio.max_link_m or math.inf, radio=RadioLinks(radio, radio.known, PLANNED))

    def check(self) -> None:
        """Raise if an option belongs to the other kind of placements.

        Raises:
            ScenarioFault: options contradict each other.
        """
        if self.kind == "cells" and self.spacing_m is not None:
            raise ScenarioFault("--spacing applies only to points: add --placements points, or leave it out")
        if self.kind == "points" and self.weighting != Weighting():
            raise ScenarioFault("the weights of links between points are fixed: use --placements cells to choose them")
        if self.kind == "cells" and self.budget_db is not None:
            raise ScenarioFault("--weights radio applies only to points: add --placements points, or use other weights")
        if self.kind == "cells" and self.radio is not None:
            raise ScenarioFault("links by radio join points: add --placements points, or --radio sight")
        coefficients = (self.weighting.distance_weight, self.weighting.area_weight)
        if self.weighting.form == "normalised" and coefficients != (1.0, 1.0):
            raise ScenarioFault("normalised weights have no coefficients: use --weights combined to choose them")
        if self.max_bitangent_m is not None and self.decomposition != "aspect":
            raise ScenarioFault(
                "--max-bitangent applies only to aspect cells: add --decomposition aspect, or leave it out"
            )


def place(
    file: Path,
    environment: Environment,
    options: PlacementOptions,
    containing: Point | None,
    announce: Callable[[str], None],
    *,
    parks: bool = False,
) -> tuple[PlacementGraph, Cells | None]:
    """Make the placements and their cells. For points, the cells are None. `CompiledMap` caches both on disk.

    Args:
        file: the map's file, which faults name.
        environment: the map.
        options: options that have been checked.
        containing: a point in the part of the map that holds the robots; None for the largest part.
        announce: receives a notice before any slow work, and a warning if results cannot be cached.
        parks: whether robots are to park at the points. If so, no point lies in the mouth of a door.

    Raises:
        ScenarioFault: the map has too many cells for a mutual visibility graph.
        ValueError: the map has no room for robots of this radius.
    """
    from planning.placements.compiled_map import CompiledMap
    from planning.world.door_lanes import door_lanes
    from planning.world.door_mouths import DoorMouths

    compiled = CompiledMap(
        environment,
        options.decomposition,
        options.radius_m,
        options.max_bitangent_m,
        containing=containing,
        announce=announce,
        lanes=door_lanes(environment, options.lanes),
    )
    if options.kind == "points":
        if parks:
            points = DoorMouths(environment, options.radius_m, 0.0).clear_placements(compiled, options.spacing_m)
        else:
            points = compiled.point_placements(options.spacing_m)
        return _link_points(points, options), None

    from planning.cells.forecast import forecast_cells
    from planning.cells.mutual_visibility import MOST_CELLS
    from planning.placements.edge_weights import virtual_weights
    from planning.placements.placement_graph import PlacementGraph

    forecast = forecast_cells(environment, options.decomposition, options.max_bitangent_m)
    if forecast.cells > MOST_CELLS:
        raise ScenarioFault(
            f"{file}: about {forecast.cells:,} {options.decomposition} cells would be more than the {MOST_CELLS:,} "
            "that a mutual visibility graph is made for; use --placements points, inflection cells or --max-bitangent"
        )
    if forecast.seconds > ANNOUNCE_ABOVE_S:
        announce(f"{price(forecast)} ...")

    weighting = options.weighting
    if weighting == Weighting():
        return compiled.cell_placements, compiled.cells
    weights = virtual_weights(
        compiled.cells,
        compiled.seen,
        form=weighting.form,
        distance_weight=weighting.distance_weight,
        area_weight=weighting.area_weight,
        area_cost=weighting.area_cost,
        robot_penalty=weighting.robot_penalty,
    )
    graph = PlacementGraph.from_free_cells(
        compiled.cells, compiled.seen, environment, compiled.free, options.radius_m, weights
    )
    return graph, compiled.cells


def _link_points(points: PlacementGraph, options: PlacementOptions) -> PlacementGraph:
    """Replace the links by sight between placements by the links and weights that the options ask for."""
    if (links := options.links_by_radio(points.environment)) is not None:
        from planning.placements.limited_links import limit_links

        return limit_links(points, links)
    if options.budget_db is None:
        return points
    from planning.placements.radio_weights import weighed_by_radio

    return weighed_by_radio(points, RadioModel(power_dbm=options.budget_db, sensitivity_dbm=0.0))


def price(forecast: Forecast) -> str:
    """Say how much time and memory the cells will take."""
    seconds = forecast.seconds
    gibibytes = forecast.memory_bytes / 2**30
    time = "less than 1 s"
    if seconds >= 1:
        time = f"about {seconds:.0f} s" if seconds < 120 else f"about {seconds / 60:,.0f} minutes"
    memory = f"{gibibytes:,.1f} GiB" if gibibytes >= 0.1 else "less than 0.1 GiB"
    if forecast.cells == 1:
        return "A single cell"
    return f"About {forecast.cells:,} cells; their mutual visibility takes {time} and {memory}"
