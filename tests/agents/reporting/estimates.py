"""Floors, and the estimates that a team reports on them."""

import shapely

from agents.reporting.agent_in_view import AgentRegion
from agents.reporting.estimate_report import report_region
from tests.named_floor import EAST, WEST, named_floor
from tests.small_building import HOUSE

ROOMS = named_floor("Office", "Lab", "Corridor").rooms
ACROSS_THE_WALL = shapely.box(5.0, 4.0, 9.2, 6.0) & (WEST | EAST)
"""2 m² in the office, and 6 m² in the lab."""


def report(shape, center, guesses=None, age_s=0.0, rooms=ROOMS):
    rings = tuple(tuple(ring.coords[:-1]) for ring in shapely.get_rings(shapely.get_parts(shape)))
    return report_region(AgentRegion(center, age_s, shape.area, rings, guesses=guesses), rooms)


def square(x, y, layer, building=HOUSE):
    return tuple(building.place((x + u, y + v), layer) for u, v in ((-0.3, -0.4), (0.3, -0.4), (0.3, 0.4), (-0.3, 0.4)))
