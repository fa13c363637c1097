"""The policy of the thesis (§4.4.2): a redeployment for each goal of the person, and nothing else.

The tree of lines of sight joins all robots, the base station and the goal. The first tree is a line. For each new goal,
at most one link of the tree changes, at the least cost (algorithm 7). All trees are searched only if no such change
reaches the goal. The chain is not maintained while the person and the robots are moving.
"""

from __future__ import annotations

from itertools import pairwise
from typing import Final

import numpy as np

from agents.policies.constants import DEPLOYMENTS
from agents.policies.site import Site
from agents.policies.situation import Posts, Situation
from agents.thesis.deployments.proposals import path_between
from planning.arrays import Floats, Ints
from planning.trees.redeployment import redeploy
from protocol.messages import Point

BASE = 0
AGENT = 1
FIRST_ROBOT = 2
"""Numbers of the nodes in the tree."""

MOST_FOR_ALL_TREES: Final = 10
"""Greatest number of robots for a search over all trees. With more robots, that search takes too long."""


class ThesisPolicy:
    """Redeploys the team for each goal of the person, as the thesis does in §4.4.2.

    For a person who announces no goal, each position out of the chain's sight counts as a new goal.
    """

    def __init__(self, site: Site) -> None:
        self._site = site
        self._links = DEPLOYMENTS.chain.metres_per_weight * site.links.weights

    def plan(self, situation: Situation) -> Posts:
        """Return the posts for the present goal. They stay the same until the goal changes."""
        known: Posts | None = situation.notes.get("posts")
        goal = situation.agent if situation.way is None else _point(situation.way[-1])
        if known is not None and set(situation.notes["team"]) != set(situation.robots):
            known = None
        if known is not None:
            last = [self._site.base, *known.relays.values()][-1]
            if goal == situation.notes["goal"] or (situation.way is None and self._site.joins(last, goal)):
                return known

        posts = self._redeploy(situation, goal)
        if posts is None:
            return known or Posts(situation.relays)
        situation.notes.update(goal=goal, posts=posts)
        return posts

    def _redeploy(self, situation: Situation, goal: Point) -> Posts | None:
        """Return the cheapest redeployment for a goal, and note its tree; None if there is none."""
        names = list(situation.robots)
        notes = situation.notes
        move, W = self._costs(situation, goal)
        line = [BASE, *range(FIRST_ROBOT, len(move)), AGENT]
        tree = notes["tree"] if notes.get("team") == names else np.array([*pairwise(line)], dtype=np.int64)

        found = redeploy(move, W, search="one-edge", tree=tree)
        if found.tree is None and len(names) <= MOST_FOR_ALL_TREES:
            found = redeploy(move, W, search="exact")
        if found.tree is None:
            return None
        notes.update(team=names, tree=found.tree)
        return self._read(names, found.tree, found.cells)

    def _costs(self, situation: Situation, goal: Point) -> tuple[Floats, Floats]:
        """The costs in metres of moving each node to each place, (k + 2, N + 2), and of each link, (N + 2, N + 2)."""
        graph = self._site.links
        number = len(self._links)
        W = np.full((number + 2, number + 2), np.inf)
        W[:number, :number] = self._links
        for place, at in enumerate((self._site.base, goal), number):
            W[place, :number] = W[:number, place] = DEPLOYMENTS.chain.metres_per_weight * graph.link_weights(at)
        direct = float(graph.direct_weights(self._site.base, [goal])[0])
        W[number, number + 1] = W[number + 1, number] = DEPLOYMENTS.chain.metres_per_weight * direct
        np.fill_diagonal(W, 0.0)

        move = np.full((FIRST_ROBOT + len(situation.robots), number + 2), np.inf)
        move[BASE, number] = move[AGENT, number + 1] = 0.0
        for row, at in enumerate(situation.robots.values(), FIRST_ROBOT):
            move[row, :number] = graph.distances_from(graph.geodesics.nearest(at))
        return move, W

    def _read(self, names: list[str], tree: Ints, places: Ints) -> Posts:
        """The posts of a tree. If robots share a place, the first robot is the relay, and the others are spares."""
        positions = self._site.placements.positions
        relays: dict[int, str] = {}
        for node in path_between(tree):
            place = int(places[node])
            while place in relays and list(relays)[-1] != place:  # the path comes back to where it was
                relays.popitem()
            relays.setdefault(place, names[node - FIRST_ROBOT])

        spares = {
            name: _point(positions[places[node]])
            for node, name in enumerate(names, FIRST_ROBOT)
            if name not in relays.values()
        }
        return Posts({name: _point(positions[place]) for place, name in relays.items()}, spares)


def _point(place: Floats) -> Point:
    return float(place[0]), float(place[1])
