"""Finds the robots that were inside a wall or a thing of the true world.

Walls and things stop a simulated robot that has no driver. A robot with a driver is wherever its driver says, and
nothing stops it.
"""

from __future__ import annotations

from collections.abc import Iterator

import numpy as np
import shapely
from numpy.typing import NDArray

from agents.simulated.scenery import Thing
from launcher.review.trace.mission_trace import MissionTrace, Trail
from launcher.review.trace.shown_positions import tell_position
from planning.arrays import Bools
from planning.environment import Environment
from planning.space import Space


def wall_entries(trace: MissionTrace, plan: Environment) -> Iterator[str]:
    """Yield a sentence for each robot whose centre was in a wall, and for each whose centre drove into a thing.

    Args:
        trace: the mission's trace.
        plan: the team's map. Without a true floor its walls are the true ones, except where an operator opened them.
            Unexplored space is no wall.
    """
    floor = trace.true_floor or plan
    opened = {area for _, one in trace.corrections for area in one.areas if area.kind == "opened"}
    doors = [shapely.make_valid(shapely.Polygon(one.outline, one.holes)) for one in opened if trace.true_floor is None]
    unwalled = shapely.union_all([(floor.unwalled or floor).polygon, *doors])  # a copy, so it may be prepared
    shapely.prepare(unwalled)
    wall = "a wall of the plan" if trace.true_floor is None else "a wall of the true floor"
    for trail in trace.trails:
        if trail.role == "robot" and len(trail.times_s):
            steps = _steps(trail)
            yield from _first(trail, ~shapely.covers(unwalled, steps), wall, plan.space)
            for index, thing in enumerate(trace.scenery.things):
                yield from _first(trail, _entered(thing, trail, steps), f"world.things[{index}]", plan.space)


def _steps(trail: Trail) -> NDArray[np.object_]:
    """Return for each record the line from the previous position, so that a thin wall between two records counts.

    A step that is longer than the robot is wide may cut a corner or be a jump of the pose. So only the end of such a
    step counts.
    """
    steps = np.asarray(shapely.points(trail.positions))
    lengths_m = np.hypot(*np.diff(trail.positions, axis=0).T)
    rows = np.flatnonzero((lengths_m > 0.0) & (lengths_m < 2.0 * trail.radius_m))
    steps[rows + 1] = shapely.linestrings(np.stack([trail.positions[rows], trail.positions[rows + 1]], axis=1))
    return steps


def _entered(thing: Thing, trail: Trail, steps: NDArray[np.object_]) -> Bools:
    """Return which steps reach into a thing.

    A thing that appeared on the robot counts only after the robot has once left it.
    """
    shape = shapely.Polygon(thing.outline)
    from_s, until_s = thing.span_s
    is_there = (from_s <= trail.times_s) & (trail.times_s < until_s)
    is_in = is_there & shapely.intersects(shape, steps)
    if not is_in.any():
        return np.asarray(is_in)
    is_clear = is_there & ~shapely.dwithin(shape, steps, trail.radius_m)
    return np.asarray(is_in & (np.logical_or.accumulate(is_clear) | (thing.from_s == 0.0)))


def _first(trail: Trail, is_inside: Bools, what: str, space: Space) -> Iterator[str]:
    if is_inside.any():
        row = int(is_inside.argmax())
        where = tell_position(trail.position(row), space)
        yield f"{trail.peer} was inside {what}, first at {trail.times_s[row]:.1f} s, at {where}"
