"""The cost term that gives slow robots the posts near the base station, on the *trunk* that all chains share.

A robot that is much slower than the person and than its teammates is too late wherever the other terms would call it.
So the slow robot takes a post, and stays there like a router. The post is chosen to save most relays, on average over
all positions to which the person may go. The slow robot stays joined to the base station without the fast robots.
Otherwise the fast robots would have to wait whenever it falls behind.
"""

from __future__ import annotations

from typing import Final

import numpy as np
from scipy.spatial import KDTree

from agents.leader.foresight.cost_term import CostTerm
from agents.leader.foresight.moves import RobotMoves
from agents.leader.foresight.outlook import NEVER_S
from agents.leader.foresight.scene import MoveScene
from planning.arrays import Bools, Floats
from planning.environment.connectivity import component_labels
from planning.paths.carving import carve

SLOW_SHARE: Final = 0.6
"""A slow robot has less than this share of the speed of the fastest robot."""

COST_PER_S: Final = 1.0
"""Cost of each second of driving to the post. The gain of a move then outweighs the costs of a turn and of changing the
goal."""

DISCOUNT_S: Final = 60.0
"""The value of a post falls to 1/e at this driving time. So a robot leaves its post only for a clearly better post."""

LEAST_SAVED_RELAYS: Final = 0.05
"""Least number of relays that a post has to save on average."""

CORNER_FACTOR: Final = 0.5
"""Factor for the value of a post beside a corner, where the shortest paths of the person and the fast robots pass."""

SAMPLES: Final = 48
"""Approximate number of placements that represent all future goals of the person. Together they have the same weight as
the forecast."""


def is_slow(scene: MoveScene, robot: RobotMoves) -> bool:
    """Whether a robot keeps up neither with the person nor with the fastest robots."""
    return robot.kind.speed_m_s < min(SLOW_SHARE * scene.model.speed_m_s, scene.target_speed_m_s)


class TrunkPost(CostTerm):
    """The cost of a slow robot's driving time to its post, and of a goal at which it needs a fast robot as a relay.

        cost = COST_PER_S · (needs_s - least needs_s of all moves) + (2 · COST_PER_S · move_s if the goal is not joined)

    ``needs_s`` is the driving time from the goal of the move to the post. A goal is joined if it is linked with the
    base station, directly or over slow robots.
    """

    name = "trunk_post"

    def __init__(self, scene: MoveScene) -> None:
        super().__init__(scene)
        self._slow = [robot for robot in scene.moves if is_slow(scene, robot) and robot.row not in scene.homeward]
        self._posts = self._choose_posts() if self._slow else {}

    def cost(self, robot: RobotMoves) -> Floats | None:
        """The cost (c,) of each move; None for robots that are not slow, or have to charge."""
        if robot not in self._slow:
            return None

        scene = self.scene
        links = self.scene.network.links
        others = np.array([scene.model.base, *(one.goals[one.chosen] for one in self._slow if one is not robot)])
        labels = component_labels(links.linked(others, others))
        is_joined = links.linked(others[labels == labels[0]], robot.goals).any(axis=0)
        costs = np.where(is_joined, 0.0, 2.0 * COST_PER_S * scene.model.move_s)

        if robot.row in self._posts:
            needs_s = self._time_to_post_s(robot)
            costs += COST_PER_S * (needs_s - needs_s.min())
        return costs

    def _time_to_post_s(self, robot: RobotMoves) -> Floats:
        """The driving time (c,) to the post after each move.

        The path leads around robots that stand nearby, because no short move gets past them.
        """
        post = self._posts[robot.row]
        here = robot.goals[0]
        needs_s = np.sqrt(np.minimum(robot.efforts_s2[:, post], NEVER_S**2), dtype=np.float64)
        discs = [
            (other.goals[0], 0.5 * other.apart_m)
            for other in self.scene.others(robot)
            if other.chosen == 0 and np.hypot(*(other.goals[0] - here)) < robot.lengths_m.max() + other.apart_m
        ]
        if not discs or needs_s[0] == 0.0:
            return needs_s

        direct = robot.kind.graph.geodesics
        around = carve(direct, discs, 0.5 * robot.apart_m, here[None])
        goal = direct.nearest(self.scene.network.stops.positions[post])
        is_clear = around.environment.contains(robot.goals)
        if around.environment.contains([goal])[0]:
            detours_m = around.lengths(goal, robot.goals[is_clear]) - direct.lengths(goal, robot.goals[is_clear])
            needs_s[is_clear] += detours_m / robot.kind.speed_m_s
            needs_s[~is_clear] = needs_s.max()
        return needs_s

    def _choose_posts(self) -> dict[int, int]:
        """Row of a slow robot → the stop of its post. Each post is linked with the base station or an earlier post.

        The choice is greedy. The next pair of robot and stop has the greatest

            value = expected number of relays saved · exp(-driving time / DISCOUNT_S)

        Beside a corner, the value is multiplied by ``CORNER_FACTOR``.

        Complexity: O(r n² M) for chains of up to r relays, n stops and M positions of the person.
        """
        scene = self.scene
        network = self.scene.network
        targets, chances = self._destinations()
        beyond = _count_beyond(network.linked, network.reaching(targets))

        corners = scene.model.graph.free.reflex_vertices
        stops = network.stops.positions
        is_in_way = KDTree(corners).query(stops)[0] < scene.model.apart_m if len(corners) else False
        discounts = {robot.row: np.exp(-np.sqrt(robot.efforts_s2[0]) / DISCOUNT_S) for robot in self._slow}
        # A fast robot leaves its post only when it is needed elsewhere. So a slow robot takes a stop nearby.
        held = [robot.goals[0] for robot in scene.moves if robot.chosen == 0 and robot not in self._slow]
        is_free = ~scene.model.are_taken(stops, np.reshape(held, (-1, 2)))

        needed = beyond[0]
        joined = network.linked[0]
        posts = dict[int, int]()
        while discounts:
            saved = np.maximum(needed - beyond, 0.0) @ chances
            is_useful = joined & is_free & (saved >= LEAST_SAVED_RELAYS)
            values = np.where(is_useful, saved, 0.0) * np.where(is_in_way, CORNER_FACTOR, 1.0)
            row = max(discounts, key=lambda one: float((values * discounts[one]).max()))
            discounted = values * discounts.pop(row)
            if discounted.max() <= 0.0:
                break

            post = posts[row] = int(discounted.argmax())
            needed = np.minimum(needed, beyond[post])
            joined = joined | network.linked[post]
        return posts

    def _destinations(self) -> tuple[Floats, Floats]:
        """Where the persons may be in the long run, (M, 2) metres, and the chances of that, (M,), which add up to 1."""
        scene = self.scene
        placements = self.scene.model.graph.positions
        anywhere = placements[:: max(1, len(placements) // SAMPLES)]
        aims = [one.aim for one in scene.crew]
        chances = [np.full(len(anywhere), 1.0 / len(anywhere)), *(aim.chances / len(aims) for aim in aims)]
        return np.concatenate([anywhere, *(aim.places[:, -1] for aim in aims)]), 0.5 * np.concatenate(chances)


def _count_beyond(linked: Bools, reaches: Bools) -> Floats:
    """The fewest relays between each of n stops and each of M targets, (n, M); 0 where no chain joins the two."""
    relays = np.zeros(reaches.shape)
    reached = reaches
    links = linked.astype(np.float32)
    for count in range(1, len(linked)):
        new = (links @ reached.astype(np.float32) > 0.0) & ~reached
        if not new.any():
            break
        relays[new] = count
        reached = reached | new
    return relays
