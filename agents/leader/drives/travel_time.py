"""How far a robot has to drive, and how long that takes. Positions are metres in the map frame.

    travel time = (path length + extra length of the stairs) / top speed + SETS_OFF_S

The path leads round blocked passages. A robot that is at its goal needs no time.
"""

from __future__ import annotations

from typing import Final

import numpy as np

from agents.leader.drives.detours import Blocked, find_detours, find_path
from agents.policies.fleet import RobotKind
from planning.arrays import Floats
from protocol.messages import Point

SETS_OFF_S: Final = 0.8
"""Time that a robot needs to set off."""

AT_GOAL_M: Final = 0.4
"""A robot within this distance of the goal of its task has arrived."""

AT_POST_M: Final = 0.3
"""A relay within this distance of its post has the links of that post."""


def drive_m(kind: RobotKind, start: Point, goal: Point, blocked: Blocked) -> float:
    """How far a robot has to drive between the free points nearest to two positions, metres; inf if it cannot."""
    if (detours := find_detours(kind, blocked)) is not None:
        return detours.length_m(start, goal)
    geodesics = kind.graph.geodesics
    return geodesics.length(geodesics.nearest(start), geodesics.nearest(goal))


def drive_s(kind: RobotKind, start: Point, goal: Point, blocked: Blocked) -> float:
    """A robot's travel time between two positions, with the delay in speed zones; inf if it cannot get there."""
    time_s = time_drives_s(kind, start, np.array([goal]), np.array([drive_m(kind, start, goal, blocked)])).item()
    if not kind.zones.slow:
        return float(time_s)
    return float(time_s) + kind.zones.measure_delay_s(find_path(kind, start, goal, blocked), kind.speed_m_s)


def time_drives_s(kind: RobotKind, start: Point, goals: Floats, lengths_m: Floats) -> Floats:
    """A robot's travel times (n,) to some goals (n, 2), given the lengths (n,) of its paths there."""
    if (building := kind.graph.free.building) is not None and building.flights:
        rises_m = np.abs(building.elevations_m(goals) - building.elevations_m([start])[0])
        lengths_m = lengths_m + kind.stretch * building.run_per_rise * rises_m
    return np.asarray(lengths_m / kind.speed_m_s + SETS_OFF_S * (lengths_m > 0.0))
