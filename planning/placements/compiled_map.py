"""A map with everything that planning derives from it before the first decision, computed once and cached on disk.

All processes of a team plan on the same map. The first of them, or the launcher before them, divides it into cells and
computes their visibility. The other processes, and later missions on the same map, read the results in milliseconds
(`planning.map_cache`). Each part is computed or read on first use, so a robot that only drives never loads the cells.

Some parts depend on where a robot starts. The free space of its centre is cached by map, radius and a point that it
contains. The shortest paths are cached by that space itself, so a team in one room computes them only once.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import dataclass, replace
from functools import cached_property
from typing import Any, get_args

import numpy as np
from numpy.typing import ArrayLike, NDArray
from scipy.sparse import csr_array
from shapely.geometry.base import BaseGeometry

from planning.arrays import Floats, Int32s
from planning.cells.decomposition import CellKind, Cells, Frame, decompose
from planning.cells.mutual_visibility import mutual_visibility
from planning.environment import Environment
from planning.environment.building_floor import BuildingFloor
from planning.environment.certain_sight import PIECES_PER_QUARTER
from planning.map_cache import Arrays, digest, fetch
from planning.paths.geodesic import GeodesicMap
from planning.paths.geodesic_table import GeodesicTable
from planning.placements.edge_weights import virtual_weights
from planning.placements.placement_graph import NoPlacement, PlacementGraph
from planning.placements.placement_sight import CellSight, PointSight
from planning.trees.shortest_paths import all_pairs


def _say_nothing(_: str) -> None: ...


@dataclass(frozen=True, eq=False)
class CompiledMap:
    """A map with the tables that planning needs, which are computed on first use and cached.

    Every table raises the errors of the function that computes it: `decompose`, `mutual_visibility`, `virtual_weights`,
    `all_pairs`, `Environment.inflated`, and the factories of a `PlacementGraph`.
    """

    environment: Environment
    """The map as drawn."""
    kind: CellKind = "inflection"
    """The kind of the cells."""
    radius_m: float = 0.0
    """The radius of the robots."""
    max_bitangent_m: float | None = None
    """Greatest length of a bitangent, as in `decompose`."""
    least_area_m2: float = 0.0
    """Least area of a cell that is a placement. The agent can still be in smaller cells, so no part of the map is lost,
    but chains may need more relays. On room3, office, maze and cityblocks, a limit of 0.01 m² adds no relay to the
    chain between the worst two cells. A limit of 0.1 m² or more adds relays on some maps."""
    containing: tuple[float, float] | None = None
    """Point of the free space's component that holds the robots, metres, as in `Environment.inflated`."""
    announce: Callable[[str], None] = _say_nothing
    """Receives a message if a cache file is damaged or cannot be written. Neither case is an error."""
    drivable: Environment | None = None
    """The part of the map in which robots can be, if some obstacles block wheels but not sight."""
    is_passing: bool = False
    """Whether the map is soon replaced. Then nothing is cached on disk, and corners are rounded in fewer pieces."""
    lanes: BaseGeometry | None = None
    """Additional space for the robots' centres in narrow doors (`planning.world.door_lanes`)."""

    def __post_init__(self) -> None:
        if not isinstance(self.environment, Environment):
            raise TypeError(
                f"a compiled map is made of an Environment, not of {self.environment!r}: Environment.load it"
            )
        if self.kind not in get_args(CellKind):
            raise ValueError(f"there are no {self.kind!r} cells: use one of {', '.join(get_args(CellKind))}")
        if not 0.0 <= self.radius_m < np.inf:
            raise ValueError(f"a robot's radius is a finite number of metres, at least 0, not {self.radius_m!r}")

    @cached_property
    def cells(self) -> Cells:
        """The decomposition."""
        arrays = self._fetch(
            "cells", self._cells_key, lambda: _pack_cells(decompose(self.environment, self.kind, self.max_bitangent_m))
        )
        return _unpack_cells(arrays, self.environment, self.kind)

    @cached_property
    def seen(self) -> csr_array:
        """Which cells are mutually visible: (N, N) bool."""
        arrays = self._fetch("seen", self._cells_key, lambda: _pack_graph("seen", mutual_visibility(self.cells)))
        return _unpack_graph("seen", arrays)

    @cached_property
    def weights(self) -> Floats:
        """The normalised virtual weights of the cells, (N, N)."""
        rows, columns = self.seen.nonzero()
        arrays = self._fetch(
            "weights", self._cells_key, lambda: {"seen": virtual_weights(self.cells, self.seen)[rows, columns]}
        )
        weights = np.full(self.seen.shape, np.inf)
        weights[rows, columns] = arrays["seen"]
        return weights

    @property
    def distances(self) -> Floats:
        """Costs of the cheapest paths between cells, (N, N)."""
        return self._paths["distances"]

    @property
    def predecessors(self) -> Int32s:
        """The predecessor of the last cell on each cheapest path, (N, N)."""
        return self._paths["predecessors"]

    @cached_property
    def free(self) -> Environment:
        """The map inflated by the radius: where a robot's centre can be."""
        drawn = self.drivable or self.environment
        if self.radius_m == 0.0:
            return drawn
        containing = None if self.containing is None else np.array(self.containing, dtype=np.float64)
        if self.is_passing:
            return drawn.inflated(self.radius_m, containing, pieces_per_quarter=PIECES_PER_QUARTER, lanes=self.lanes)
        if isinstance(drawn, BuildingFloor):
            return drawn.inflate_layers(containing, self._free_of_layer)
        arrays = self._fetch(
            "free", self._free_key, lambda: _pack_rings(drawn.inflated(self.radius_m, containing, lanes=self.lanes))
        )
        rings = np.split(arrays["vertices"], arrays["starts"][1:-1])
        return Environment(rings[0], rings[1:], drawn.name, source=drawn.source, validate=False)

    def _free_of_layer(self, layer: Environment, at: Floats | None) -> Environment:
        containing = None if at is None else (float(at[0]), float(at[1]))
        return replace(self, environment=layer, drivable=None, containing=containing).free

    @cached_property
    def geodesics(self) -> GeodesicMap:
        """Shortest paths of the robots' centres."""
        return GeodesicMap(self.free)

    @cached_property
    def cell_placements(self) -> PlacementGraph:
        """`PlacementGraph.from_cells` of these cells with the virtual weights, without cells that are too small.

        Raises:
            NoPlacement: no cell is large enough, or robots can stand in none.
        """

        def compute() -> Arrays:
            graph = PlacementGraph.from_free_cells(
                self.cells, self.seen, self.environment, self.free, self.radius_m, self.weights
            )
            kept = self.cells.areas[graph.cells] >= self.least_area_m2
            if not kept.any():
                name = self.environment.name
                least = f"{self.least_area_m2:g} m²"
                raise NoPlacement(
                    f"the map {name!r} has no cell of {least} for a robot to stand in: allow smaller ones"
                )
            return {"positions": graph.positions[kept], "cells": graph.cells[kept]}

        arrays = self._fetch("standing", digest(self._cells_key, self._free_key, self.least_area_m2), compute)
        positions = arrays["positions"]
        kept = arrays["cells"]
        weights = np.ascontiguousarray(self.weights[np.ix_(kept, kept)])
        sight = CellSight(self.cells, self.weights, kept)
        return PlacementGraph(
            kind="cells",
            environment=self.environment,
            radius_m=self.radius_m,
            free=self.free,
            positions=positions,
            visible=np.isfinite(weights),
            weights=weights,
            cells=kept,
            sight=sight,
            known_table=lambda: _CachedTable(self.geodesics, positions, self._fetch),
        )

    def point_placements(self, spacing_m: float | None = None) -> PlacementGraph:
        """Candidate positions for relays, and their links. The default spacing suits the map."""

        def compute() -> Arrays:
            graph = PlacementGraph.from_free_points(self.environment, self.free, self.radius_m, spacing_m)
            sight = graph.sight
            assert isinstance(sight, PointSight)
            return {
                "positions": graph.positions,
                "visible": graph.visible,
                "weights": graph.weights,
                "greatest_m": np.array(sight.greatest_m),
            }

        arrays = self._fetch("points", digest(self._free_key, spacing_m), compute)
        positions = arrays["positions"]
        sight = PointSight(self.environment, self.free, positions, float(arrays["greatest_m"]))
        no_cells = np.full(len(positions), -1)
        return PlacementGraph(
            kind="points",
            environment=self.environment,
            radius_m=self.radius_m,
            free=self.free,
            positions=positions,
            visible=arrays["visible"],
            weights=arrays["weights"],
            cells=no_cells,
            sight=sight,
            known_table=lambda: _CachedTable(self.geodesics, positions, self._fetch),
        )

    def placements_at(self, positions: Floats) -> PlacementGraph:
        """The placements at some positions (N, 2) of :attr:`free`, metres, and their links."""
        visible = self.environment.visibility_matrix(positions)
        graph = PlacementGraph.at_points(self.environment, self.free, self.radius_m, positions, visible)
        return replace(graph, known_table=lambda: _CachedTable(self.geodesics, positions, self._fetch))

    @cached_property
    def _paths(self) -> Arrays:
        def compute() -> Arrays:
            distances, predecessors = all_pairs(self.weights)
            return {"distances": distances, "predecessors": predecessors}

        return self._fetch("paths", self._cells_key, compute)

    @cached_property
    def _cells_key(self) -> str:
        return digest(*self.environment.rings, self.kind, self.max_bitangent_m)

    @cached_property
    def _free_key(self) -> str:
        drivable = self.drivable.rings if self.drivable else ()
        lanes = () if self.lanes is None else (self.lanes.wkb,)
        return digest(*self.environment.rings, *drivable, self.radius_m, self.containing, *lanes)

    def _fetch(self, part: str, key: str, compute: Callable[[], Mapping[str, NDArray[Any]]]) -> Arrays:
        return dict(compute()) if self.is_passing else fetch(part, key, compute, self.announce)


class _CachedTable(GeodesicTable):
    """A table that takes its legs and lengths from the cache."""

    def __init__(
        self,
        geodesics: GeodesicMap,
        places: ArrayLike,
        fetch: Callable[[str, str, Callable[[], Mapping[str, NDArray[Any]]]], Arrays],
    ) -> None:
        def compute() -> Arrays:
            return dict(zip(("starts", "bends", "lengths"), GeodesicTable(geodesics, places).legs, strict=True))

        self._fetch = fetch
        self._key = digest(*geodesics.environment.rings, np.asarray(places))
        legs = fetch("legs", self._key, compute)
        super().__init__(geodesics, places, (legs["starts"], legs["bends"], legs["lengths"]))

    @cached_property
    def between(self) -> Floats:
        """The lengths between all places, as in `GeodesicTable`, but from the cache."""
        arrays = self._fetch(
            "between", self._key, lambda: {"metres": GeodesicTable(self.geodesics, self.places, self.legs).between}
        )
        arrays["metres"].flags.writeable = False
        return arrays["metres"]


def _pack_rings(environment: Environment) -> Arrays:
    return {"vertices": environment.vertices, "starts": environment.ring_starts}


def _pack_graph(name: str, graph: csr_array) -> Arrays:
    return {f"{name}_columns": graph.indices, f"{name}_starts": graph.indptr}


def _unpack_graph(name: str, arrays: Arrays) -> csr_array:
    columns = arrays[f"{name}_columns"]
    starts = arrays[f"{name}_starts"]
    n = len(starts) - 1
    return csr_array((np.ones(len(columns), np.bool_), columns, starts), shape=(n, n))


def _pack_cells(cells: Cells) -> Arrays:
    return {
        "counted": np.array(list(cells.counts)),
        "counts": np.array(list(cells.counts.values())),
        "areas": cells.areas,
        "centroids": cells.centroids,
        **_pack_graph("adjacent", cells.adjacency),
        "starts": cells.starts,
        "corners": cells.corners,
        "unit_corners": cells.unit_corners,
    }


def _unpack_cells(arrays: Arrays, environment: Environment, kind: CellKind) -> Cells:
    return Cells(
        environment,
        kind,
        dict(zip(arrays["counted"].tolist(), arrays["counts"].tolist(), strict=True)),
        arrays["areas"],
        arrays["centroids"],
        _unpack_graph("adjacent", arrays),
        arrays["starts"],
        arrays["corners"],
        Frame.of(environment),
        arrays["unit_corners"],
    )
