"""Counts how often walls and things stopped a robot.

If an external simulator is the world, the contacts that it reports count instead.
"""

from __future__ import annotations

from itertools import pairwise
from typing import Final

import msgspec
import numpy as np
import shapely

from agents.core.wheel_limits import TICK_S
from agents.driver import CLEARANCE_M
from agents.mission import FIRST_RULES
from agents.simulated.scenery import Thing
from agents.simulator import THING, WALL, Testimony
from launcher.review.trace.mission_trace import MissionTrace, Trail
from planning.arrays import Floats
from planning.environment import Environment
from planning.environment.inflation import NothingLeft

AT_WALL_M: Final = 0.5 * CLEARANCE_M
"""A body counts as touching a wall if it is within this distance of the border of its free space. No planned path comes
that near."""

CLEAR_M: Final = 0.05
"""A contact ends when the body is this far from the border of its free space again. Wheels that push against a wall
slide and bounce."""

APART_S: Final = 0.5
"""A contact that a simulator reports ends after this time without a touch, because the robot may bounce."""


class WallContact(msgspec.Struct, frozen=True, kw_only=True):
    """A robot that walls or things stopped."""

    robot: str
    episodes: int
    seconds: float
    first_s: float
    """Mission time of the first contact."""
    first_position: tuple[float, float]
    """Position of the robot's centre at the first contact; metres, map frame."""
    storey: str = ""
    """In a building, the name of the storey or the flight at ``first_position``."""


def find_wall_contacts(trace: MissionTrace, plan: Environment) -> tuple[WallContact, ...] | None:
    """Return the wall contacts of each robot that had any, by its true track; None if no robot can be judged.

    Args:
        trace: the mission's trace.
        plan: the team's map. Without a true floor, the walls of this map stop the simulated robots that have no driver.
            These walls count only for robots that steer themselves, and not in a recording made under the first edition
            of the rules.
    """
    if trace.testimony is not None:
        return _reported_contacts(trace.testimony, WALL)
    floor = trace.true_floor
    robots = [trail for trail in trace.trails if trail.role == "robot"]
    if floor is None:
        floor = plan
        robots = [trail for trail in robots if not trail.has_driver]
        if not (robots and trace.steered and trace.rules > FIRST_RULES):
            return None
    from planning.world.world import World  # imported late, because it loads compiled code

    found = []
    world = None
    for trail in (trail for trail in robots if len(trail.times_s)):
        world = world or World(floor, trail.position(0))
        inflated_m = 0.0 if trail.footprint else max(trail.radius_m - CLEARANCE_M, 0.0)
        try:
            border = world.space(inflated_m, trail.position(0)).free.polygon.boundary
        except NothingLeft:
            continue  # the robot began inside a wall, which :mod:`launcher.review.trace.wall_entries` reports
        shapely.prepare(border)
        centres = np.asarray(shapely.points(trail.positions))
        gaps_m = np.full(len(trail.times_s), np.inf)
        if trail.footprint:
            gaps_m = trail.gaps_m(border, shapely.dwithin(border, centres, trail.radius_m + CLEAR_M), CLEAR_M)
        else:
            is_near = shapely.dwithin(border, centres, CLEAR_M)
            gaps_m[is_near] = shapely.distance(border, centres[is_near])
        found += _contacts(trail, gaps_m, trace.control_hz)
    return tuple(found)


def find_thing_contacts(trace: MissionTrace) -> tuple[WallContact, ...] | None:
    """Return the contacts with things; None without things.

    A thing that appears on a robot does not count as a contact.
    """
    if trace.testimony is not None:
        return _reported_contacts(trace.testimony, THING)
    if not trace.scenery.things:
        return None
    found = []
    for trail in trace.trails:
        if trail.role == "robot" and len(trail.times_s):
            gaps_m = np.min([_gaps_m(thing, trail) for thing in trace.scenery.things], axis=0)
            found += _contacts(trail, gaps_m, trace.control_hz)
    return tuple(found)


def _gaps_m(thing: Thing, trail: Trail) -> Floats:
    """Return a robot's gaps to a thing, (n,) metres; infinite while the thing could not stop the robot."""
    shape = shapely.Polygon(thing.outline)
    from_s, until_s = thing.span_s
    is_there = (from_s <= trail.times_s) & (trail.times_s < until_s)
    gaps_m = trail.gaps_m(shape, is_there, CLEAR_M) + (0.0 if trail.footprint else CLEARANCE_M)
    has_been_clear = np.logical_or.accumulate(is_there & (gaps_m >= AT_WALL_M))
    return np.where(is_there & has_been_clear, gaps_m, np.inf)


def _contacts(trail: Trail, gaps_m: Floats, control_hz: float) -> list[WallContact]:
    """Summarise a robot's contacts, if it had any, from its gap (n,) at each of its records."""
    touching = np.flatnonzero(gaps_m < AT_WALL_M)
    if not len(touching):
        return []
    first = trail.position(touching[0])
    contact = WallContact(
        robot=trail.peer,
        episodes=len(np.unique(np.cumsum(gaps_m > CLEAR_M)[touching])),
        seconds=len(touching) / control_hz,
        first_s=float(trail.times_s[touching[0]]),
        first_position=trail.space.in_frame(first),
        storey=trail.space.name_level(first),
    )
    return [contact]


def _reported_contacts(testimony: Testimony, other: str) -> tuple[WallContact, ...]:
    """Return the contacts of each robot that touched ``other``, which is ``"wall"`` or ``"thing"``."""
    found = []
    for robot in sorted({touch.robot for touch in testimony.touches if touch.other == other}):
        touches = [touch for touch in testimony.touches if (touch.robot, touch.other) == (robot, other)]
        contact = WallContact(
            robot=robot,
            episodes=1 + sum(later.at_s - before.at_s > APART_S for before, later in pairwise(touches)),
            seconds=len(touches) * TICK_S,
            first_s=touches[0].at_s,
            first_position=touches[0].position,
        )
        found.append(contact)
    return tuple(found)


def reported_collisions(testimony: Testimony | None) -> list[str]:
    """Return a sentence for each pair of robots that touched."""
    first_s: dict[str, float] = {}
    for touch in testimony.touches if testimony else ():
        if touch.other not in (WALL, THING):
            first_s.setdefault(" and ".join(sorted((touch.robot, touch.other))), touch.at_s)
    return [f"{pair} collided in the simulator, first at {at_s:.1f} s" for pair, at_s in first_s.items()]
