"""Draws a moment of the fast world from above."""

from __future__ import annotations

from itertools import combinations
from typing import Final

import numpy as np
from numpy.typing import NDArray
from PIL import Image, ImageDraw

from launcher.simulate.fast_world.mission import FastMission

SIZE: Final = (640, 480)
"""Width and height of a picture in pixels. They are the same on every floor, because a video needs that."""

MARGIN: Final = 10
DOT: Final = 4

WALL: Final = "#7b8794"
LINK: Final = "#009e73"
BASE: Final = "#22272e"
ROBOT: Final = "#0072b2"
CUT_OFF: Final = "#d55e00"
PERSON: Final = "#cc79a7"


def draw_mission(mission: FastMission) -> NDArray[np.uint8]:
    """Draw the floor, the members and their true links as an RGB array (480, 640, 3). A cut-off member is orange."""
    floor = mission.world.ready.true_floor
    low, high = np.reshape(floor.bounds, (2, 2))
    scale = float(np.min((np.array(SIZE) - 2 * MARGIN) / (high - low)))

    def to_pixels(points: NDArray[np.float64]) -> list[tuple[float, float]]:
        pixels = 0.5 * np.array(SIZE) + (points - 0.5 * (low + high)) * (scale, -scale)
        return [(x, y) for x, y in pixels.tolist()]

    image = Image.new("RGB", SIZE, WALL)
    pen = ImageDraw.Draw(image)
    for number, ring in enumerate(floor.rings):
        pen.polygon(to_pixels(ring), fill=WALL if number else "white", outline=WALL)

    members = to_pixels(mission.members)
    connections = mission.connections
    for one, other in combinations(range(len(members)), 2):
        if connections.linked[one, other]:
            pen.line([members[one], members[other]], fill=LINK)

    robots = len(mission.world.robots)
    colours = [BASE, *[ROBOT] * robots, *[BASE] * (len(members) - robots - 2), PERSON]
    for member, colour, has_route in zip(members, colours, connections.has_route, strict=True):
        pen.circle(member, DOT + 1, fill=colour, outline=colour if has_route else CUT_OFF, width=3)
    return np.array(image)
