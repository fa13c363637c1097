"""Finds the robots that drove faster than a speed zone allows. That fails a mission."""

from __future__ import annotations

from itertools import product

import msgspec
import numpy as np
import shapely
from shapely.geometry.base import BaseGeometry

from launcher.review.judging.safety.pose_steps import find_jumps, find_least_speeds_m_s
from launcher.review.trace.mission_trace import MissionTrace, Trail
from launcher.review.trace.shown_positions import tell_framed
from launcher.wording import counted
from planning.arrays import Floats, Ints
from planning.world.zones import Zones


class Speeding(msgspec.Struct, frozen=True, kw_only=True):
    """A robot that was too fast while its centre was in one speed zone."""

    robot: str
    zone: str
    limit_m_s: float
    speed_m_s: float
    """The greatest speed that the records prove. The true speed was at least this."""
    episodes: int
    """Number of the robot's stays in the zone in which it was too fast."""
    first_s: float
    """Mission time of the first record that proves a speed above the limit."""
    first_position: tuple[float, float]
    """Position of the robot's centre at ``first_s``; metres, map frame."""
    storey: str = ""
    """In a building, the name of the storey or the flight at ``first_position``."""


def find_speeding(trace: MissionTrace) -> tuple[Speeding, ...] | None:
    """Return an entry for each robot and zone in which that robot was certainly too fast; None without speed zones.

    Complexity: O(n log n) for each robot with n records, and each zone.
    """
    limits = dict.fromkeys((zone.name, zone.speed_m_s) for zone in trace.zones if zone.speed_m_s is not None)
    if not limits:
        return None

    entries = []
    for (name, limit_m_s), robot in product(limits, trace.recorded_robots):
        polygons = tuple(zone for zone in trace.zones if zone.name == name)
        stays = _number_stays(robot, Zones(polygons, building=trace.space.building).slow[limit_m_s], trace.control_hz)
        speeds_m_s = _prove_speeds_m_s(robot, stays, trace.control_hz)
        if len(rows := np.flatnonzero(speeds_m_s > limit_m_s)):
            first = robot.position(rows[0])
            speeding = Speeding(
                robot=robot.peer,
                zone=name,
                limit_m_s=limit_m_s,
                speed_m_s=float(speeds_m_s.max()),
                episodes=len(np.unique(stays[rows])),
                first_s=float(robot.times_s[rows[0]]),
                first_position=robot.space.in_frame(first),
                storey=robot.space.name_level(first),
            )
            entries.append(speeding)
    return tuple(sorted(entries, key=lambda speeding: speeding.first_s))


def describe_speeding(speeding: Speeding) -> str:
    """Return a sentence that names the robot, the zone, the speed and the time."""
    return (
        f"{speeding.robot} drove too fast in the speed zone '{speeding.zone}' {counted(speeding.episodes, 'time')}, "
        f"at {speeding.speed_m_s:.3g} m/s or more where {speeding.limit_m_s:g} m/s is allowed, "
        f"first at {speeding.first_s:.1f} s, at {tell_framed(speeding.first_position, speeding.storey)}"
    )


def _number_stays(robot: Trail, shape: BaseGeometry, control_hz: float) -> Ints:
    """Return (n,) for each record the number of the robot's stay in a shape, from 1; 0 where it may be outside.

    A jump begins another stay.
    """
    is_inside = shapely.contains_xy(shapely.buffer(shape, -robot.pose_error_m), *robot.positions.T)
    begins = np.diff(is_inside, prepend=False) | find_jumps(robot, control_hz)
    return np.asarray(np.where(is_inside, np.cumsum(begins), 0))


def _prove_speeds_m_s(robot: Trail, stays: Ints, control_hz: float) -> Floats:
    """Return (n,) for each record the greatest speed that it proves together with an earlier record of its stay.

    The earlier records lie 1, 2, 4, ... periods back. Short spans show a burst, and long spans a small excess.
    """
    is_dated = stays > 0
    if robot.has_driver:  # a driver repeats its last pose until it has a new one
        is_dated[1:] &= np.diff(robot.positions, axis=0).any(axis=1)

    speeds_m_s = np.zeros(len(stays))
    periods = 1
    while len(first_rows := np.flatnonzero(is_dated[:-periods] & (stays[:-periods] == stays[periods:]))):
        last_rows = first_rows + periods
        least_m_s = find_least_speeds_m_s(robot, first_rows, last_rows, control_hz)
        speeds_m_s[last_rows] = np.maximum(speeds_m_s[last_rows], least_m_s)
        periods *= 2
    return speeds_m_s
