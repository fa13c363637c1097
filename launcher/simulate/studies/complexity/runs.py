"""Counts the elements of maps, and times the precomputation for each map and the deployments."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass
from functools import partial

import numpy as np

import maps
from launcher.simulate.studies.complexity.scaling import shortest_time
from launcher.simulate.studies.complexity.thesis_tables import ROWS, Row
from planning import AdjacencyPaths, Environment, decompose, mutual_visibility, redeploy, steiner_tree, virtual_weights
from planning.arrays import Floats, Ints
from planning.cells.decomposition import CellKind
from planning.trees.edge_modification import best_modification
from planning.trees.known_topology import place_nodes
from planning.trees.min_plus import SparseLinks, scaled_links
from planning.trees.shortest_paths import all_pairs

BEYOND: tuple[tuple[str, CellKind, bool], ...] = (
    ("maze", "aspect", True),
    ("l457", "aspect", False),
    ("cityblocks", "aspect", False),
)
"""The maps that had too many bitangents for the thesis. Each flag says whether anything besides the map's cells is
computed."""

MU = 5.0
"""μ: metres that a robot moves for one unit of virtual weight."""

TERMINALS = (3, 4, 5, 6, 7, 8)
TRIALS = 5
"""Number of random sets for each number of terminals."""

NODES = (4, 5, 6, 7, 8, 9, 10)


@dataclass(frozen=True, slots=True, eq=False)
class MapRun:
    """The counts of a map with one decomposition, and the seconds of its precomputation."""

    map: str
    kind: CellKind
    thesis: Row | None
    counts: dict[str, int]
    holes: int
    links: int
    """Number of pairs of different cells that see each other; 0 if not computed."""
    decomposition_s: float
    visibility_s: float
    all_pairs_s: float
    adjacency_paths_s: float
    """Time of all shortest paths in the adjacency graph. This field and the two fields before it are NaN if not
    computed."""
    W: Floats
    """(N, N) float, virtual weights; (0, 0) if not computed."""
    lengths: Floats
    """(N, N) float, metres between centroids; (0, 0) if not computed."""

    @property
    def name(self) -> str:
        """Name in titles and labels."""
        return f"{self.map} ({'w/' if self.kind == 'aspect' else 'w/o'} bit.)"

    @property
    def segments(self) -> int:
        """L: line segments of walls, inflection rays and bitangents."""
        return self.counts["Lb"] + self.counts["Lr"] + self.counts["La"]


@dataclass(frozen=True, slots=True)
class Timing:
    """Processor time of one algorithm on one map."""

    map: str
    cells: int
    links: int
    size: int
    """Number of terminals, or of nodes of a tree."""
    algorithm: str
    mean_s: float
    least_s: float
    most_s: float


def run_maps(quick: bool, tell: Callable[[str], None]) -> Iterator[MapRun]:
    """Run the maps of the thesis' ten rows, and then those of :data:`BEYOND`.

    With ``quick``, only maps of at most 200 cells are run.
    """
    wanted: list[tuple[str, CellKind, bool, Row | None]] = [(row.map, row.kind, True, row) for row in ROWS]
    wanted += [(*beyond, None) for beyond in BEYOND]
    for name, kind, whole, row in wanted:
        if not quick or (row is not None and row.N <= 200):
            tell(f"{name}, {kind}: cells" + (", visibility, shortest paths" if whole else ""))
            yield run_map(name, kind, whole, row)


def run_map(name: str, kind: CellKind, whole: bool, row: Row | None) -> MapRun:
    """Count and time one map."""
    environment = Environment.load(maps.path(name))
    decomposing = partial(decompose, environment, kind)
    cells = decomposing()
    decomposition_s = shortest_time(decomposing)

    if not whole:
        return MapRun(
            map=name,
            kind=kind,
            thesis=row,
            counts=cells.counts,
            holes=len(environment.holes),
            links=0,
            decomposition_s=decomposition_s,
            visibility_s=float("nan"),
            all_pairs_s=float("nan"),
            adjacency_paths_s=float("nan"),
            W=np.empty((0, 0)),
            lengths=np.empty((0, 0)),
        )

    seen = mutual_visibility(cells)
    W = virtual_weights(cells, seen)
    return MapRun(
        map=name,
        kind=kind,
        thesis=row,
        counts=cells.counts,
        holes=len(environment.holes),
        links=(seen.nnz - len(cells)) // 2,
        decomposition_s=decomposition_s,
        visibility_s=shortest_time(lambda: mutual_visibility(cells)),
        all_pairs_s=shortest_time(lambda: all_pairs(W)),
        adjacency_paths_s=shortest_time(lambda: AdjacencyPaths(cells).lengths),
        W=W,
        lengths=np.hypot(*(cells.centroids[:, None] - cells.centroids).transpose(2, 0, 1)),
    )


def time_steiner(run: MapRun) -> Iterator[Timing]:
    """Time exact Steiner trees between random terminals."""
    rng = np.random.default_rng(0)
    for number in TERMINALS:
        asked = [rng.choice(len(run.W), number, replace=False) for _ in range(TRIALS)]
        times = [shortest_time(partial(steiner_tree, run.W, terminals)) for terminals in asked]
        yield _timing(run, number, "Steiner tree", times)


def time_redeployment(run: MapRun) -> Iterator[Timing]:
    """Time redeployments of a base, an agent and robots in a line, from random positions (figures 46 to 50).

    Four searches are timed. The first places a single tree. The second places all :func:`modifications` of that tree
    one after the other, as in the thesis (algorithm 7). The third places them all by message passing. The fourth finds
    the optimum over all trees. The links are computed once, because W does not change.
    """
    rng = np.random.default_rng(0)
    links = scaled_links(run.W, MU)
    for number in NODES:
        move = run.lengths[rng.integers(0, len(run.W), number)].copy()
        move[:2] = np.inf
        move[[0, 1], rng.integers(0, len(run.W), 2)] = 0.0
        line = line_tree(number)
        nodes = list(range(number))
        works: dict[str, Callable[[], object]] = {
            "one tree": partial(place_nodes, links, move, line, nodes),
            "tree by tree": partial(place_each, links, move, modifications(line), MU * run.W),
            "by messages": partial(best_modification, links, move, line, nodes),
            "exact": partial(redeploy, move, run.W, MU),
        }
        for name, work in works.items():
            yield _timing(run, number, name, [shortest_time(work)])


def line_tree(number: int) -> Ints:
    """A line of base 0, robots 2 to k − 1 and agent 1: (k − 1, 2) int."""
    order = np.array([0, *range(2, number), 1])
    return np.column_stack((order[:-1], order[1:]))


def place_each(links: SparseLinks, move: Floats, topologies: Sequence[Ints], priced: Floats) -> float:
    """Place each of some trees, and return the least cost; inf if none can be placed.

    Args:
        links: the links of N placements.
        move: (k, N) float: costs of moving.
        topologies: the trees, (k − 1, 2) int each.
        priced: (N, N) float: μ W, from which the links are made.
    """
    nodes = list(range(len(move)))
    least = np.inf
    for topology in topologies:
        placed = place_nodes(links, move, topology, nodes)
        if placed is not None:
            edges, cells = placed
            least = min(least, float(move[nodes, cells].sum() + priced[cells[edges[:, 0]], cells[edges[:, 1]]].sum()))
    return least


def modifications(tree: Ints) -> list[Ints]:
    """The tree, and all trees that differ from it in one edge (thesis eq. 46 and 47); (k − 1, 2) int each."""
    found = [tree]
    for cut in range(len(tree)):
        rest = np.delete(tree, cut, axis=0)
        side = {int(tree[cut, 0])}
        while grown := {int(v) for edge in rest for v in edge if side & set(edge.tolist())} - side:
            side |= grown
        others = set(range(len(tree) + 1)) - side
        for a in sorted(side):
            for b in sorted(others):
                if {a, b} != set(tree[cut].tolist()):
                    modified = tree.copy()
                    modified[cut] = a, b
                    found.append(modified)
    return found


def _timing(run: MapRun, size: int, algorithm: str, times: Sequence[float]) -> Timing:
    return Timing(
        map=run.name,
        cells=len(run.W),
        links=run.links,
        size=size,
        algorithm=algorithm,
        mean_s=float(np.mean(times)),
        least_s=min(times),
        most_s=max(times),
    )
