"""Finds the positions at which a base station or a robot would block a door, stairs or a lift."""

from __future__ import annotations

from typing import TYPE_CHECKING, Final

import numpy as np
import shapely

if TYPE_CHECKING:
    from planning.arrays import Bools, Floats
    from planning.building import Building
    from planning.environment import Environment
    from protocol.messages import Point

SWING_M: Final = 1.0
"""A door sweeps the floor within this distance of its jambs. Any corner that juts out may be a jamb."""

LANDING_M: Final = 1.0
"""Depth of the floor that is kept free in front of a flight of stairs, and around a lift."""


def are_in_swing(floor: Environment, positions: Floats) -> Bools:
    """Whether a door may sweep over each position (n, 2), metres: (n,) bool."""
    return np.asarray(shapely.dwithin(shapely.MultiPoint(floor.reflex_vertices), shapely.points(positions), SWING_M))


def are_on_landing(building: Building, positions: Floats, radius_m: float = 0.0) -> Bools:
    """Whether a disc around each position (n, 2), metres, reaches the landing of a flight or a lift: (n,) bool."""
    landings = [
        *(gate.strip(gate.storey, -LANDING_M, LANDING_M) for gate in building.gates),
        *(cabin.buffer(LANDING_M) for lift in building.lifts for cabin in building.cabins(lift)),
    ]
    return np.asarray(shapely.dwithin(shapely.union_all(landings), shapely.points(positions), radius_m))


def are_in_the_way(floor: Environment, positions: Floats) -> Bools:
    """Whether a base station at each position (n, 2), metres, is in a door's swing or on a landing: (n,) bool."""
    in_swing = are_in_swing(floor, positions)
    return in_swing if floor.building is None else in_swing | are_on_landing(floor.building, positions)


def describe_obstruction(floor: Environment, base: Point) -> str:
    """Say in a sentence that a base station at a position may be in the way; empty if it is not."""
    if not are_in_the_way(floor, np.array([base]))[0]:
        return ""
    what = "a door post or a corner" if are_in_swing(floor, np.array([base]))[0] else "stairs or a lift"
    return f"The base station is within {max(SWING_M, LANDING_M):g} m of {what}, and may be in the way."
