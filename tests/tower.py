"""Three storeys of 10 m by 8 m with a stairwell, in which one flight lies above the other, and a lift.

The storeys are not listed in the order of their heights. Each flight leads from (7.5, 3) over two turns to (9, 3).
"""

from __future__ import annotations

from functools import cache
from pathlib import Path

from planning.environment import Environment
from planning.environment.building_floor import BuildingFloor
from planning.environment.named_rooms import Room
from planning.environment.original_plan import OriginalPlan
from planning.map_files.storeys.drawn_building import DrawnBuilding, DrawnLift, DrawnStairs, DrawnStorey
from planning.map_files.storeys.stacking import stack

GROUND, ATTIC, UPPER, LOWER_FLIGHT, UPPER_FLIGHT = range(5)
"""The layers."""

WALLS = (0, 0), (10, 0), (10, 8), (0, 8)
CABIN = (0.2, 6.2), (1.8, 6.2), (1.8, 7.8), (0.2, 7.8)


def at(x: float, y: float, layer: int) -> tuple[float, float]:
    return x + 1009.0 * layer, float(y)


@cache
def tower(upper_plan: Path | None = None) -> BuildingFloor:
    """Each storey has one named room, from (0, 0) to (5, 5). Only ``upper`` has a plan, if a picture is given."""

    def storey(name: str, elevation_m: float, room: str) -> DrawnStorey:
        floor = Environment(WALLS).with_rooms([Room(room, ((0, 0), (5, 0), (5, 5), (0, 5)))])
        plan = OriginalPlan(upper_plan, (0.0, 0.0, 10.0, 8.0)) if upper_plan and name == "upper" else None
        return DrawnStorey(name, elevation_m, floor if plan is None else floor.with_plan(plan))

    storeys = storey("ground", 0.0, "Lobby"), storey("attic", 7.0, "Store"), storey("upper", 3.5, "Lab")
    stairs = tuple(
        DrawnStairs(ends=((7.5, 3.0, foot), (9.0, 3.0, head)), turns=((7.5, 6.0), (9.0, 6.0)))
        for foot, head in (("ground", "upper"), ("upper", "attic"))
    )
    return stack(DrawnBuilding("tower", storeys, stairs, (DrawnLift(outline=CABIN, storeys=("ground", "attic")),)))
