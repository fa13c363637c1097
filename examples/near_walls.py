"""A cost term of one's own for the default policy: robots prefer to stand near a wall.

    sightline simulate examples/near_walls.toml
    sightline evaluate examples/near_walls.toml --policies foresight --sweep near_walls:NearWalls=0,10,100 --seeds 3

docs/guides/compare.md tells more.
"""

import numpy as np
import shapely

from agents.policies import Site, Situation


class NearWalls:
    """With the weight w, a robot drives up to w metres farther to stand one metre nearer to a wall."""

    def __init__(self, site: Site) -> None:
        self.walls = site.environment.polygon.boundary

    def cost(self, positions: np.ndarray, robot: str, situation: Situation) -> np.ndarray:
        """The distance (n,) from each of the positions (n, 2) to the nearest wall, in metres."""
        return np.asarray(shapely.distance(self.walls, shapely.points(positions)))
