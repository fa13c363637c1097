"""An upper bound on the contact that any team could have kept, from the person's head start.

A chain ends at a peer that sees the person. If neither the base station nor a router sees the person, a robot must have
reached the region from which the person is visible. While no robot can have driven that far from its start, there is no
chain, whatever the team knows. All other relays are assumed to be in place.

The bound holds for this one path of the person, and for robots that keep their margin from walls. It is exact to
:data:`STEP_S` for each break of the chain.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, Final

import numpy as np
import shapely

from launcher.review.judging.report import sample
from planning.environment.certain_sight import pulled_inside
from planning.environment.visible_region import visible_region

if TYPE_CHECKING:
    from launcher.review.trace.mission_trace import MissionTrace
    from planning.arrays import Floats
    from planning.environment import Environment
    from planning.paths.geodesic import GeodesicMap

STEP_S: Final = 0.5
"""Time between two moments that are judged."""

PITCH_M: Final = 0.3
"""Greatest spacing of the points that sample the edge of a region. Half of this spacing is the tolerance on the robots'
distances."""


def share_at_most(
    trace: MissionTrace, from_s: float, environment: Environment, drives: GeodesicMap, speed_m_s: float
) -> float:
    """The share of the time since ``from_s`` for which a team with these starts could have had a chain, from 0 to 1.

    Args:
        trace: has the person's path, and the robots' starts.
        from_s: mission time. Robots may have set off at 0.
        environment: the map as drawn.
        drives: shortest paths of the robots' centres.
        speed_m_s: the robots' greatest speed.

    Complexity: each moment at which no peer saw the person costs one visible region, and the shortest paths from each
    start to that region's edge.
    """
    times_s = np.arange(from_s + 0.5 * STEP_S, trace.duration_s, STEP_S)
    if len(times_s) == 0:
        return 1.0

    starts = [drives.nearest(trail.positions[0]) for trail in trace.trails if trail.role == "robot"]
    agent = [trail.role for trail in trace.trails].index("tracked_agent")
    standing = np.reshape([*starts, *(at for router in trace.routers for at in router.positions[:1])], (-1, 2))

    missed = 0
    for time_s, places in zip(times_s, sample(trace, times_s)[1], strict=True):
        viewpoints = np.concatenate([np.delete(places, agent, axis=0), standing])
        if not np.any(environment.line_of_sight(places[agent], viewpoints)):
            edge = _edge_of_sight(places[agent], environment, drives.environment)
            reach_m = speed_m_s * time_s + 0.5 * PITCH_M
            missed += not any(len(edge) and drives.lengths(start, edge).min() <= reach_m for start in starts)
    return 1.0 - missed / len(times_s)


def _edge_of_sight(agent: Floats, environment: Environment, free: Environment) -> Floats:
    """Return points (n, 2) along the edge of the region in which a robot can stand and see the person, in metres."""
    x, y = pulled_inside(environment, agent)[0].tolist()
    region = free.free_part(visible_region(environment, (x, y)))
    return pulled_inside(free, shapely.get_coordinates(shapely.segmentize(region, PITCH_M)))
