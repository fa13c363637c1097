"""The cost term that attracts robots to the posts from which they range a standing person."""

from __future__ import annotations

from typing import Final

import numpy as np
from scipy.sparse.csgraph import dijkstra
from scipy.spatial.distance import cdist

from agents.leader.foresight.cost_term import CostTerm
from agents.leader.foresight.moves import RobotMoves
from planning.arrays import Floats

COST_PER_M: Final = 10.0
"""Cost of each metre that remains to the post. It outweighs the costs of lateness, since the person has not begun to
walk."""


class RangingPost(CostTerm):
    """The cost of a robot's distance from its post for ranging a person who stands.

        cost = COST_PER_M · (left_m - least left_m of all moves)

    ``left_m`` is the distance from the goal of the move to the post: by the shortest path, or along the team's links if
    that is longer. :mod:`agents.leader.foresight.ranging_posts` chooses the posts.
    """

    name = "ranging_post"
    scope = "branch"

    def cost(self, robot: RobotMoves) -> Floats | None:
        """The cost (c,) of each move; None for a robot without a ranging post."""
        posts = self.scene.ranging_posts
        if posts is None or (post := posts.of_row.get(robot.row)) is None:
            return None

        geodesics = robot.kind.graph.geodesics
        left_m = geodesics.lengths(geodesics.nearest(post), robot.goals)
        along_m = self._along_links_m(robot, post)
        if np.isfinite(along_m).any():
            left_m = np.maximum(left_m, np.minimum(along_m, along_m[np.isfinite(along_m)].max()))
        return np.asarray(COST_PER_M * (left_m - left_m.min()))

    def _along_links_m(self, robot: RobotMoves, post: Floats) -> Floats:
        """The distance (c,) from each goal to a post along the team's links. A shortest path may lose contact."""
        scene = self.scene
        links = self.scene.network.links
        nodes = np.vstack([post, scene.model.base, np.delete(scene.team.positions, robot.row, axis=0)])
        onward_m = dijkstra(cdist(nodes, nodes) * scene.network.as_drawn.linked(nodes, nodes), indices=[0])[0]
        return np.asarray(
            np.where(links.linked(robot.goals, nodes), cdist(robot.goals, nodes) + onward_m, np.inf).min(1)
        )
