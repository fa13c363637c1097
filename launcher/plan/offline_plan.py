"""Finds trees of lines of sight to any number of agents, and assigns robots to the nodes of these trees.

The terminals of a tree are the base station and the agents. They need not stand on placements, so they are added to the
placement graph as extra nodes. With N placements, terminal i is node N + i.
"""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from itertools import pairwise
from typing import TYPE_CHECKING, Literal

import numpy as np

from planning.arrays import Floats, Ints
from planning.placements.placement_graph import PlacementGraph
from planning.placements.router_links import RoutedSight
from planning.trees.deployment import TooFewRobots, identify_robots
from planning.trees.redeployment import redeploy
from planning.trees.relays import fewest_relays, join_terminals
from planning.trees.steiner import Method, steiner_tree
from planning.trees.tree import InvalidRequest, NoTree, Tree

if TYPE_CHECKING:
    from launcher.plan.present_tree import TreeEdges
    from protocol.messages import Point


EXACT_COUNT = 8
"""With up to this many terminals, the least number of relays is computed exactly, whichever method is chosen. That
takes milliseconds."""


class NoPlan(ValueError):
    """There is no such plan. The text says why."""


@dataclass(frozen=True)
class Need:
    """How many relays join all terminals.

    Attributes:
        relays: a number of relays that suffices.
        least: whether that number is proven to be the least.
    """

    relays: int
    least: bool


@dataclass(frozen=True)
class TreePlan:
    """A tree of lines of sight.

    Attributes:
        relays: the positions of the relays, from the base station outwards.
        links: both ends of each line of sight. The end nearer to the base station comes first.
        cost: the sum of the links' weights (the thesis' virtual cost), without unit.
    """

    relays: tuple[Point, ...]
    links: tuple[tuple[Point, Point], ...]
    cost: float


@dataclass(frozen=True)
class MovePlan:
    """The assignment of robots to placements, with its tree and its costs.

    Attributes:
        placements: the placement of each robot; None if it idles.
        targets: the positions of those placements.
        tree: pairs of members that are to see each other. Base station, agents and robots are numbered from 0, in
            this order.
        links: both ends of each line of sight.
        movement: the cost of driving to the targets, in metres or seconds.
        virtual: the cost of the links, without unit.
        cost: ``movement`` + μ ``virtual``.
        lower_bound: a lower bound on the cost of any plan of this kind; None if the search gives none.
    """

    placements: tuple[int | None, ...]
    targets: tuple[Point | None, ...]
    tree: TreeEdges
    links: tuple[tuple[Point, Point], ...]
    movement: float
    virtual: float
    cost: float
    lower_bound: float | None


class Terminals:
    """A placement graph with a base station and agents on it.

    Args:
        graph: the placements.
        places: (t, 2) metres: the base station, then the agents.
        last: the same placements, with only those links that can end at an agent. With None, every link can.
    """

    def __init__(self, graph: PlacementGraph, places: Sequence[Point], last: PlacementGraph | None = None) -> None:
        self._graph = graph
        self._places: list[Point] = [(float(x), float(y)) for x, y in places]
        last = graph if last is None else last
        self.links: Floats = np.array([graph.link_weights(places[0]), *map(last.link_weights, places[1:])])
        direct = np.array([last.direct_weights(place, places) for place in places])
        self.direct: Floats = np.minimum(direct, direct.T)
        self.weights: Floats = join_terminals(graph.weights, self.links, self.direct)
        """(N + t, N + t) float: weights of all links."""
        self.nodes = len(graph) + np.arange(len(places))
        self._standing = np.arange(len(self.weights)) < len(graph)

    def unreachable(self) -> list[int]:
        """Agents, numbered from 0, that no chain of relays joins to the base station."""
        reached = self._graph.relays_from(self._places[0]) >= 0
        joined = np.isfinite(self.direct[0]) | (np.isfinite(self.links) & reached).any(axis=1)
        return [int(agent) for agent in np.flatnonzero(~joined[1:])]

    def need(self, method: Method = "exact") -> Need:
        """Count the relays that join all terminals. For many terminals, the count is that of ``method``'s tree.

        Raises:
            NoPlan: too many terminals for an exact answer.
        """
        if method == "exact" or len(self.nodes) <= EXACT_COUNT:
            seen = np.isfinite(self.links)
            direct = np.isfinite(self.direct)
            np.fill_diagonal(direct, True)
            try:
                return Need(len(fewest_relays(self._graph.visible, seen, direct).relays), True)
            except InvalidRequest as problem:
                raise self._too_many("use --method takahashi-matsuyama or --method mst") from problem
        tree = steiner_tree(np.where(np.isfinite(self.weights), 1.0, np.inf), self.nodes, method, None, self._standing)
        relays = int(np.count_nonzero(tree.nodes < len(self._graph)))
        return Need(relays, relays == 0)

    def tree(self, method: Method = "exact", vertices: int | None = None, robots: int | None = None) -> TreePlan:
        """Find a tree of low cost that joins all terminals.

        Args:
            method: the method of the search.
            vertices: exact number of nodes, terminals included; None: any.
            robots: greatest number of robots; None: any.

        Raises:
            NoPlan: no tree has this size, or there are too many terminals for an exact search.
        """
        try:
            if vertices is not None:
                remedy = "leave out --vertices, and use --method takahashi-matsuyama"
                return self._ordered(steiner_tree(self.weights, self.nodes, "exact", vertices, self._standing))
            remedy = "use --method takahashi-matsuyama or --method mst"
            tree = steiner_tree(self.weights, self.nodes, method, None, self._standing)
            count = len(tree.nodes) - len(self.nodes)
            if robots is not None and count > robots:
                remedy = f"give --robots {count}, which the tree by --method {method} takes, or move the persons"
                tree = steiner_tree(self.weights, self.nodes, "exact", len(self.nodes) + robots, self._standing)
        except NoTree as problem:
            raise NoPlan(f"no tree joins the base station and all persons: {problem}") from problem
        except InvalidRequest as problem:
            raise self._too_many(remedy) from problem
        return self._ordered(tree)

    def _too_many(self, remedy: str) -> NoPlan:
        return NoPlan(
            f"{len(self.nodes) - 1} persons and the base station on {len(self._graph)} placements are too many for an "
            f"exact tree; {remedy}"
        )

    def place_of(self, node: int) -> Point:
        """The position of a node."""
        if node >= len(self._graph):
            return self._places[node - len(self._graph)]
        x, y = self._graph.positions[node]
        return float(x), float(y)

    def routers_between(self, here: Point, there: Point) -> tuple[int, ...]:
        """Return the routers that a link between two positions passes, numbered from 0; empty for a direct link."""
        sight = self._graph.sight
        return sight.between(here, there) if isinstance(sight, RoutedSight) else ()

    def _lines(self, links: Iterable[tuple[Point, Point]]) -> tuple[tuple[Point, Point], ...]:
        """Split links over routers into their single lines of sight, without duplicates."""
        sight = self._graph.sight
        if not isinstance(sight, RoutedSight):
            return tuple(links)
        routers: list[Point] = [(x, y) for x, y in sight.routers.tolist()]
        ways = ((here, *(routers[row] for row in sight.between(here, there)), there) for here, there in links)
        return tuple(dict.fromkeys(line for way in ways for line in pairwise(way)))

    def _ordered(self, tree: Tree) -> TreePlan:
        """Sort a tree breadth first from the base station. Nodes at the same placement share their links."""
        neighbours: dict[int, list[int]] = {}
        for u, v in tree.edges.tolist():
            if u != v:
                neighbours.setdefault(u, []).append(v)
                neighbours.setdefault(v, []).append(u)
        order = [int(self.nodes[0])]
        links = []
        for node in order:
            for other in neighbours.get(node, []):
                if other not in order:
                    order.append(other)
                    links.append((self.place_of(node), self.place_of(other)))
        counts = np.bincount(tree.nodes, minlength=len(self.weights))
        relays = [self.place_of(node) for node in order if node < len(self._graph) for _ in range(counts[node])]
        return TreePlan(tuple(relays), self._lines(links), tree.cost)

    def assign(self, movement: Floats, mu: float, method: Method) -> MovePlan:
        """Find the cheapest tree, then assign a robot to each of its relays (thesis §3.4, eq. 38).

        Args:
            movement: (k, N) float: the cost of each robot's path to each placement.
            mu: the weight of virtual costs relative to those of movement.
            method: the method of the search for the tree.

        Raises:
            NoPlan: too many terminals for an exact tree.
            TooFewRobots: the tree needs more robots, or the robots cannot get to its nodes.
        """
        try:
            tree = steiner_tree(self.weights, self.nodes, method, None, self._standing)
        except InvalidRequest as problem:
            raise self._too_many("use --method takahashi-matsuyama or --method mst") from problem

        relays = tree.nodes[tree.nodes < len(self._graph)]
        chosen = identify_robots(movement[:, relays])
        placements: list[int | None] = [None] * len(movement)
        for robot, node in zip(chosen, relays, strict=True):
            placements[robot] = int(node)

        moved = float(movement[chosen, relays].sum())
        links = self._ordered(tree).links
        cost = moved + mu * tree.cost
        labelled = self._labelled(tree, chosen, relays)
        return MovePlan(
            placements=tuple(placements),
            targets=self._places_of(placements),
            tree=labelled,
            links=links,
            movement=moved,
            virtual=tree.cost,
            cost=cost,
            lower_bound=None,
        )

    def redeploy(
        self,
        movement: Floats,
        mu: float,
        search: Literal["exact", "one-edge", "fixed", "chain"],
        tree: TreeEdges | None = None,
        idle: bool = False,
    ) -> MovePlan:
        """Minimise the cost of moving and of links together.

        Args:
            movement: as for :meth:`assign`.
            mu: as for :meth:`assign`.
            search: see :mod:`planning.trees.redeployment`.
            tree: the present tree, as pairs of node numbers. Terminals come before robots. ``exact`` needs no tree.
            idle: whether robots may be left out.

        Raises:
            NoPlan: the search finds no plan.
            InvalidRedeployment: a chain is requested for several agents.
        """
        t = len(self.nodes)
        k = len(movement)
        move = np.full((t + k, len(self.weights)), np.inf)
        move[np.arange(t), self.nodes] = 0.0
        move[t:, : len(self._graph)] = movement

        if tree is None and search == "exact":
            tree = self._joining_tree(movement)
        found = redeploy(move, self.weights, mu, search, tree, tuple(range(t)), idle)
        if found.tree is None:
            remedy = "give more of them, or more time"
            if search in ("one-edge", "fixed"):
                remedy = "use --search exact, or give the present tree with --link"
            raise NoPlan(
                f"from where the {k} robots are, --search {search} finds no tree that joins all persons to the base; "
                f"{remedy}"
            )

        cells = [None if cell < 0 else int(cell) for cell in found.cells]
        places = self._places_of(cells)
        links = [(places[u], places[v]) for u, v in found.tree.tolist()]
        robots = np.flatnonzero(found.cells[t:] >= 0)
        moved = float(movement[robots, found.cells[t:][robots]].sum())
        ends = found.cells[found.tree]
        virtual = float(self.weights[ends[:, 0], ends[:, 1]].sum())
        return MovePlan(
            placements=tuple(cells[t:]),
            targets=places[t:],
            tree=tuple((u, v) for u, v in found.tree.tolist()),
            links=self._lines((here, there) for here, there in links if here is not None and there is not None),
            movement=moved,
            virtual=virtual,
            cost=found.cost,
            lower_bound=found.lower_bound,
        )

    def _joining_tree(self, movement: Floats) -> TreeEdges | None:
        """Return a starting tree for an exact search that is too large to try all trees.

        The starting tree has a low cost, and the nearest robots on its nodes. The other robots are linked to the base
        station. The result is None if the robots do not reach the nodes in time.
        """
        tree = steiner_tree(self.weights, self.nodes, "takahashi-matsuyama", None, self._standing)
        relays = tree.nodes[tree.nodes < len(self._graph)]
        try:
            chosen = identify_robots(movement[:, relays])
        except TooFewRobots:
            return None
        t = len(self.nodes)
        k = len(movement)
        spare = sorted({*range(t, t + k)} - {t + int(robot) for robot in chosen})
        return (*self._labelled(tree, chosen, relays), *((0, robot) for robot in spare))

    def _labelled(self, tree: Tree, chosen: Ints, relays: Ints) -> TreeEdges:
        """Renumber the edges of a tree, so that the terminals come first, and then the robots."""
        label = {int(node): terminal for terminal, node in enumerate(self.nodes)}
        label |= {int(node): len(self.nodes) + int(robot) for robot, node in zip(chosen, relays, strict=True)}
        return tuple((label[u], label[v]) for u, v in tree.edges.tolist())

    def _places_of(self, nodes: Sequence[int | None]) -> tuple[Point | None, ...]:
        return tuple(None if node is None else self.place_of(node) for node in nodes)
