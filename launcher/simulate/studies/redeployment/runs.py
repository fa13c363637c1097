"""Random redeployments on the thesis' maps, each planned by every search.

Base, agents and robots begin at random positions. The exact search deploys them at the least cost, which gives the
first deployment. Then every agent gets another random position, the base stays, and the team is redeployed. The cost of
a robot's path is its length in metres. The cost of a link is μ times its virtual weight (thesis eq. 42). Robots that
are not needed stay in the tree. If k nodes cannot join the old or the new positions, these positions are drawn again.
"""

from __future__ import annotations

import time
from collections.abc import Callable, Iterator, Mapping
from dataclasses import dataclass
from functools import partial

import numpy as np

import maps
from planning import Environment, PlacementGraph, decompose, mutual_visibility, redeploy
from planning.arrays import Floats, Ints
from planning.cells.decomposition import CellKind
from planning.trees.edge_modification import best_modification
from planning.trees.known_topology import place_nodes
from planning.trees.min_plus import SparseLinks, scaled_links
from planning.trees.redeployment import EXACT_STATES
from planning.trees.redeployment_bound import count_nodes, relax

GROUNDS: tuple[tuple[str, CellKind], ...] = (
    ("room1", "aspect"),
    ("room2", "aspect"),
    ("room3", "aspect"),
    ("cityblocks", "inflection"),
    ("maze", "inflection"),
    ("l457", "inflection"),
    ("l457mod", "aspect"),
)
"""Each map with the finest decomposition that the thesis used."""

RADIUS_M = 0.2
"""Radius of robots."""

MU_M = 5.0
"""μ: metres that a robot drives for one unit of virtual weight. A link weighs 1.01 to 2.01."""

SEARCHES = ("exact", "one-edge", "one-edge, repeated", "fixed")

TRIES = 2000
"""Greatest number of draws for positions that k nodes can join."""


class NothingToJoin(ValueError):
    """The nodes are so few that they can join hardly any positions on this map. The text names the map."""


@dataclass(frozen=True, slots=True)
class RedeploymentTask:
    """The parameters of random tasks."""

    nodes: int
    """k: number of base, agents and robots."""
    agents: int = 1
    mu_m: float = MU_M
    near: bool = False
    """Whether agents go only to places that they see."""
    idle: bool = False
    """Whether robots that are not needed may leave the tree. Before the redeployment, all robots are in it."""

    @property
    def ends(self) -> list[int]:
        """Nodes that the tree must contain."""
        return list(range(1 + self.agents if self.idle else self.nodes))


@dataclass(frozen=True, slots=True, eq=False)
class Task:
    """One redeployment."""

    before: Ints
    """(k,) int: placements of base, agents and robots."""
    tree: Ints
    """(k − 1, 2) int: the links between them."""
    move: Floats
    """(k, N) float, metres: cost of each node's path to each placement. Base and agents have only one placement."""
    drawn: int
    """Number of draws until the positions could be joined."""


@dataclass(frozen=True, slots=True)
class SearchResults:
    """Answers of all searches to one task."""

    costs: Mapping[str, float]
    """The cost of each search's result, in metres; inf if the search found nothing."""
    seconds: Mapping[str, float]
    """The processor time of each search. The links are made beforehand, because they do not change."""
    drawn: int


def load_ground(name: str, kind: CellKind | None) -> PlacementGraph:
    """Place robots on the cells of a map, or on points if no kind of cell is given."""
    environment = Environment.load(maps.path(name))
    if kind is None:
        return PlacementGraph.from_points(environment, RADIUS_M)
    cells = decompose(environment, kind)
    return PlacementGraph.from_cells(cells, mutual_visibility(cells), environment, RADIUS_M)


def draw_tasks(ground: PlacementGraph, question: RedeploymentTask, number: int, seed: int) -> Iterator[Task]:
    """Draw random redeployments. Equal arguments give equal ones.

    Raises:
        NothingToJoin: none of :data:`TRIES` draws could be joined.
    """
    rng = np.random.default_rng([seed, question.nodes, question.agents])
    places = len(ground)
    fixed = 1 + question.agents

    for _ in range(number):
        for drawn in range(1, TRIES + 1):
            before = rng.choice(places, fixed, replace=False)
            after = before.copy()
            for agent in range(1, fixed):
                choices = np.flatnonzero(ground.visible[before[agent]]) if question.near else np.arange(places)
                after[agent] = rng.choice(choices[choices != before[0]])

            team = np.concatenate((before, rng.integers(0, places, question.nodes - fixed)))
            start = redeploy(_terminals(before, ground.distances[team]), ground.weights, question.mu_m)
            if start.tree is None:
                continue

            move = _terminals(after, ground.distances[start.cells])
            if np.isfinite(redeploy(move, ground.weights, question.mu_m).cost):
                yield Task(start.cells, start.tree, move, drawn)
                break
        else:
            raise NothingToJoin(
                f"{question.nodes} nodes join hardly any positions of the map {ground.environment.name!r}: ask for more"
            )


def answer(task: Task, ends: list[int], links: SparseLinks, priced: Floats) -> SearchResults:
    """Plan a redeployment by every search.

    Args:
        task: the redeployment.
        ends: nodes that the tree must contain.
        links: the links of the placements.
        priced: (N, N) float: μ W, from which the links are made.
    """
    prices = np.zeros(len(task.move))
    searches: dict[str, Callable[[], float]] = {
        "exact": lambda: relax(links, task.move, count_nodes(task.move, ends, EXACT_STATES), prices).bound,
        "one-edge": partial(_search_one_edge, task, ends, links, priced, False),
        "one-edge, repeated": partial(_search_one_edge, task, ends, links, priced, True),
        "fixed": lambda: _cost(task.move, priced, place_nodes(links, task.move, task.tree, ends)),
    }
    costs = {}
    seconds = {}
    for name, search in searches.items():
        begin = time.thread_time()
        costs[name] = search()
        seconds[name] = time.thread_time() - begin
    return SearchResults(costs, seconds, task.drawn)


def answer_all(ground: PlacementGraph, question: RedeploymentTask, number: int, seed: int) -> list[SearchResults]:
    """Draw some redeployments, and plan each by every search."""
    links = scaled_links(ground.weights, question.mu_m)
    priced = question.mu_m * ground.weights
    tasks = list(draw_tasks(ground, question, number, seed))
    answer(tasks[0], question.ends, links, priced)  # a first run fills the caches
    return [answer(task, question.ends, links, priced) for task in tasks]


def _search_one_edge(task: Task, ends: list[int], links: SparseLinks, priced: Floats, repeated: bool) -> float:
    """Return the cost that algorithm 7 reaches from the present tree.

    If ``repeated``, the algorithm is repeated until the cost stops falling.
    """
    cost, tree = best_modification(links, task.move, task.tree, ends)
    while repeated:
        better, tree = best_modification(links, task.move, tree, ends)
        repeated = better < cost
        cost = better
    return _cost(task.move, priced, place_nodes(links, task.move, tree, ends))


def _cost(move: Floats, priced: Floats, placed: tuple[Ints, Ints] | None) -> float:
    """Return the cost of the paths and links of a placed tree; inf if it could not be placed."""
    if placed is None:
        return np.inf
    tree, cells = placed
    nodes = np.flatnonzero(cells >= 0)
    return float(move[nodes, cells[nodes]].sum() + priced[cells[tree[:, 0]], cells[tree[:, 1]]].sum())


def _terminals(places: Ints, move: Floats) -> Floats:
    """Costs of moving (k, N), with the first nodes fixed to these places."""
    move[: len(places)] = np.where(np.arange(move.shape[1]) == places[:, None], 0.0, np.inf)
    return move
