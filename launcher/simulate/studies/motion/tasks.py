"""Random successive deployments on the thesis' maps: the members' starts, their goals, and their links.

The exact search deploys a base, an agent and robots on cells at the least cost. Then the agent goes to another random
position, or to a random position in its sight. The team is redeployed at the least cost over all trees: metres driven
plus μ times the links (thesis eq. 42). The next redeployment begins there. After :data:`WALK` redeployments, a new
series begins with a new base. All k members are in the tree, and those that are not needed stand where they cost least.

Several members may share a placement. A member that stays in its placement does not move. Any other member takes the
placement's own position, or the nearest free position beside it. If the placement is a cell, the member may stand
anywhere in it, because linked cells see each other completely. If the placement is a point, the member must still see
the members to which it is linked.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass

import numpy as np
import shapely

from launcher.plan.standing_room import overlapping, stand_apart
from launcher.simulate.studies.redeployment.runs import RADIUS_M, TRIES, NothingToJoin
from planning import PlacementGraph, redeploy
from planning.arrays import Floats, Ints

WALK = 10
"""Number of successive redeployments with one base."""

ROOM_M = RADIUS_M + 0.01
"""Half the least distance between two members."""


@dataclass(frozen=True, slots=True)
class TaskKind:
    """The parameters of random tasks."""

    nodes: int
    """k: number of base, agent and robots."""
    mu_m: float = 25.0
    """μ: metres that a robot drives for one unit of virtual weight. The study of redeployments uses 5 m. With that
    value, robots would hardly move, because they are spread over the map, and one of them already sees the agent's new
    position."""
    near: bool = False
    """Whether the agent goes only to places that it sees."""
    governed: bool = True
    """Whether the agent is scheduled and belongs to the network. If not, robots only avoid it."""


@dataclass(frozen=True, slots=True, eq=False)
class MotionTask:
    """One redeployment.

    Attributes:
        starts: (k, 2) float, metres, map frame: the positions of base, agent and robots.
        goals: (k, 2) float, metres: their goals. The base stays.
        tree: (k − 1, 2) int: the links before the redeployment.
        next_tree: (k − 1, 2) int: the links after it.
    """

    starts: Floats
    goals: Floats
    tree: Ints
    next_tree: Ints


def draw_tasks(graph: PlacementGraph, question: TaskKind, number: int, seed: int) -> Iterator[MotionTask]:
    """Draw random redeployments. Equal arguments give equal ones.

    Args:
        graph: the placements.
        question: the parameters of the tasks, such as the number of nodes.
        number: the number of redeployments.
        seed: the seed of the random positions.

    Raises:
        NothingToJoin: hardly any positions could be joined, or had room for all members.
    """
    rng = np.random.default_rng([seed, question.nodes, question.near])
    standing: _Standing | None = None
    drawn = 0
    for _ in range(TRIES * number):
        if standing is None or drawn % WALK == 0:
            standing = _deploy_anew(graph, question, rng)
            if standing is None:
                continue

        choices = np.flatnonzero(graph.visible[standing.cells[1]]) if question.near else np.arange(len(graph))
        after = _redeploy(graph, standing, int(rng.choice(choices)), question.mu_m)
        if after is None:
            continue

        yield MotionTask(standing.places, after.places, standing.tree, after.tree)
        standing = after
        drawn = drawn + 1
        if drawn == number:
            return

    raise NothingToJoin(
        f"{question.nodes} nodes join hardly any positions of the map {graph.environment.name!r}, or have no room "
        "there: ask for more, or for another map"
    )


@dataclass(frozen=True, slots=True, eq=False)
class _Standing:
    """A deployment: the placement of each node, where exactly it stands, and the tree."""

    cells: Ints
    places: Floats
    tree: Ints


def _deploy_anew(graph: PlacementGraph, question: TaskKind, rng: np.random.Generator) -> _Standing | None:
    """Deploy base, agent and robots at random places; None if these cannot be joined or do not fit."""
    team = rng.integers(0, len(graph), question.nodes)
    if not 0 <= graph.relays_from(graph.positions[team[0]])[team[1]] - 1 <= question.nodes - 2:
        return None
    return _settle(graph, graph.distances[team], team[:2], None, question.mu_m)


def _redeploy(graph: PlacementGraph, standing: _Standing, agent: int, mu_m: float) -> _Standing | None:
    """Redeploy the team after its agent has gone elsewhere; None if it cannot be joined or does not fit."""
    base = standing.cells[0]
    if (
        agent in standing.cells[:2]
        or not 0 <= graph.relays_from(graph.positions[base])[agent] - 1 <= len(standing.cells) - 2
    ):
        return None
    move = np.array([graph.distances_from(place) for place in standing.places])
    return _settle(graph, move, np.array([base, agent]), standing, mu_m)


def _settle(
    graph: PlacementGraph, move: Floats, ends: Ints, standing: _Standing | None, mu_m: float
) -> _Standing | None:
    """Find the cheapest deployment with base and agent in these placements, and a place for each member."""
    move[:2] = np.where(np.arange(len(graph)) == ends[:, None], 0.0, np.inf)
    found = redeploy(move, graph.weights, mu_m)
    tree = found.tree
    if tree is None:
        return None

    places = graph.positions[found.cells]
    stay = np.zeros(len(places), dtype=np.bool_)
    if standing is not None:
        stay = standing.cells == found.cells
        places = np.where(stay[:, None], standing.places, places)

    def fits(node: int, place: Floats, chosen: Floats) -> bool:
        """Whether a member may stand at a position.

        If its placement is a cell, the member has to be in that cell. If it is a point, the member has to see its
        neighbours in the tree.
        """
        if not graph.free.contains(place[None])[0]:
            return False
        if graph.kind == "cells":
            cell = shapely.Polygon(graph.outlines[graph.cells[found.cells[node]]])
            return bool(shapely.covers(cell, shapely.Point(place)))
        return _sees_all(graph, place, chosen[tree[(tree == node).any(axis=1)].sum(axis=1) - node])

    places = stand_apart(places, np.flatnonzero(stay).tolist(), np.full(len(places), ROOM_M), fits)
    joined = all(_sees_all(graph, places[u], places[v : v + 1]) for u, v in tree)
    if not joined or any(overlapping(places, np.full(len(places), RADIUS_M))):
        return None
    return _Standing(found.cells, places, tree)


def _sees_all(graph: PlacementGraph, place: Floats, others: Floats) -> bool:
    return bool(np.all(graph.environment.line_of_sight(place[None], others)))
