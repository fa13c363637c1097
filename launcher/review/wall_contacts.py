"""Counts how often walls that the team's map does not have stopped a robot."""

from __future__ import annotations

from typing import Final

import msgspec
import numpy as np
import shapely

from agents.driver import CLEARANCE_M
from launcher.trace.mission_trace import MissionTrace

AT_WALL_M: Final = 0.5 * CLEARANCE_M
"""A body is at a wall if it is this near to where it cannot go on. No planned path comes so near."""

CLEAR_M: Final = 0.05
"""A contact ends when the body is this far from there again: wheels that push against a wall slide and bounce."""


class WallContact(msgspec.Struct, frozen=True, kw_only=True):
    """A robot that walls stopped."""

    robot: str
    episodes: int
    seconds: float
    first_s: float
    """Mission time of the first contact."""
    first_position: tuple[float, float]
    """Where the robot's centre was then; metres, map frame."""


def find_wall_contacts(trace: MissionTrace) -> tuple[WallContact, ...] | None:
    """The contacts of each robot that had any, by its true track; None if the trace has no true floor."""
    if trace.true_floor is None:
        return None
    from planning.world.world import World  # loads compiled code, which other reviews do without

    found, world = [], None
    for trail in trace.trails:
        if trail.role != "robot" or not len(trail.times_s):
            continue
        x, y = trail.positions[0].tolist()
        world = world or World(trace.true_floor, (x, y))
        room = world.space(max(trail.radius_m - CLEARANCE_M, 0.0), (x, y)).free
        gaps_m = shapely.distance(room.polygon.boundary, shapely.points(trail.positions))
        touching = np.flatnonzero(gaps_m < AT_WALL_M)
        if len(touching):
            x, y = trail.positions[touching[0]].tolist()
            contact = WallContact(
                robot=trail.peer,
                episodes=len(np.unique(np.cumsum(gaps_m > CLEAR_M)[touching])),
                seconds=len(touching) / trace.control_hz,
                first_s=float(trail.times_s[touching[0]]),
                first_position=(x, y),
            )
            found.append(contact)
    return tuple(found)
