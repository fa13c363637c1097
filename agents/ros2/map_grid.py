"""The map of a mission as a ``nav_msgs/OccupancyGrid``."""

from __future__ import annotations

import math
from collections.abc import Sequence
from typing import Any, Final

import numpy as np
from numpy.typing import NDArray
from PIL import Image, ImageDraw

from agents.ros2.messages import message
from planning.arrays import Floats
from planning.environment import Environment

FREE: Final = 0
WALL: Final = 100
UNKNOWN: Final = -1

CELL_M: Final = 0.05
"""Side of a cell, as most maps of robots have it;"""

MOST_CELLS: Final = 4_000_000
"""or longer, for no grid is larger."""

AROUND_M: Final = 10.0
"""The grid reaches no farther beyond the floor. Without a plan, unexplored space is a kilometre wide."""


def map_grid(environment: Environment, frame: str) -> Any:
    """The message. Walls thinner than a cell are in it, too. Cells outside and in unexplored space are unknown.

    Args:
        environment: the map.
        frame: its name.

    Complexity: O(c + n) for c cells and n corners.
    """
    around = environment.unwalled or environment
    low = np.maximum(around.outer.min(axis=0), environment.outer.min(axis=0) - AROUND_M)
    high = np.minimum(around.outer.max(axis=0), environment.outer.max(axis=0) + AROUND_M)
    cell_m = max(CELL_M, math.sqrt(float(np.prod(high - low)) / MOST_CELLS))
    low = low - 2.0 * cell_m  # a border of unknown cells
    width, height = (int(count) for count in np.ceil((high - low) / cell_m) + 2)

    def cells(rings: Sequence[Floats], *, filled: bool = True) -> NDArray[np.bool_]:
        image = Image.new("1", (width, height))
        pencil = ImageDraw.Draw(image)
        for ring in rings:
            corners = [(float(x), float(y)) for x, y in (ring - low) / cell_m - 0.5]
            if filled:
                pencil.polygon(corners, fill=1, outline=1)
            else:
                pencil.line([*corners, corners[0]], fill=1)
        return np.asarray(image, dtype=bool)

    data = np.full((height, width), UNKNOWN, dtype=np.int8)
    data[cells([environment.outer]) & ~cells(environment.holes)] = FREE
    data[cells(around.holes) | cells([around.outer], filled=False)] = WALL
    info = {
        "resolution": cell_m,
        "width": width,
        "height": height,
        "origin": {"position": {"x": float(low[0]), "y": float(low[1])}, "orientation": {"w": 1.0}},
    }
    return message("nav_msgs/OccupancyGrid", header={"frame_id": frame}, info=info, data=data.ravel().tolist())
