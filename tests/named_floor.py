"""A floor of two offices above a corridor, and names that could be taken for something other than text."""

from __future__ import annotations

import shapely

from planning.environment import Environment
from planning.environment.named_rooms import Room

WEST = shapely.box(0, 2.2, 6, 8)
EAST = shapely.box(6.2, 2.2, 12, 8)
CORRIDOR = shapely.box(0, 0, 12, 2)
DOORS = shapely.box(1, 2, 2, 2.2), shapely.box(10, 2, 11, 2.2)
FLOOR = shapely.union_all([WEST, EAST, CORRIDOR, *DOORS])

ODD_NAMES = ("<b>&amp;</b> [/red]", r"""$\x$ "it's" """ + "\x1b[2J\u202e\nחדר", "long " * 200)
"""Markup of HTML and of rich; formulas, quotes, control characters and Hebrew; and too much."""


def named_floor(*names: str) -> Environment:
    """The floor, with these names for the western office, the eastern one and the corridor."""
    rooms = [Room(name, shape.exterior.coords) for name, shape in zip(names, (WEST, EAST, CORRIDOR), strict=False)]
    return Environment(FLOOR.exterior.coords, name="floor").with_rooms(rooms)
