"""Describes each robot's surroundings as a row of numbers from -1 to 1, in a form that does not depend on the map.

A *probe* is a position that the robot could take next. The first probe is its own position. The others lie up to
:data:`PROBE_M` away in :data:`RAYS` directions, counter-clockwise from the x axis. :class:`Observations` names the
numbers. Directions and offsets are in the map frame.
"""

from __future__ import annotations

import math
from typing import Final, NamedTuple

import numpy as np

from planning.arrays import Bools, Float32s, Floats, Ints
from planning.environment.certain_sight import pulled_inside
from planning.environment.ray_cast import cast_among
from planning.environment.triangulation import Triangulation
from planning.kernel import kernel
from planning.links.link_model import LinkModel
from planning.paths.corner_paths import CornerPaths
from planning.paths.geodesic import GeodesicMap, find_bends

RAYS: Final = 12
"""Number of directions in which a robot has probes."""

PROBE_M: Final = 1.5
"""Distance of a probe from its robot, unless a wall is nearer."""

SCALE_M: Final = 8.0
"""Free distances and offsets are divided by this length, and cut off at 1."""

SCALE_S: Final = 10.0
"""The age of the last range is divided by this time."""

TEAMMATES: Final = 3
"""Number of the nearest teammates that a robot observes."""

_OF_PROBE: Final = 5
_OF_TEAMMATE: Final = 5
_PERSON: Final = _OF_PROBE * (1 + RAYS)
_BASE: Final = _PERSON + 6
_OWN: Final = _BASE + 3
_MATES: Final = _OWN + 2

FEATURES: Final = _MATES + _OF_TEAMMATE * TEAMMATES
"""The length of a robot's row."""


class Observations(NamedTuple):
    """The parts of the observations of k robots. All numbers are from -1 to 1, and directions are in the map frame."""

    probes: Float32s
    """(k, 13, 5): the robot's own position, and then positions up to 1.5 m away at 0°, 30°, … 330°. Each has five
    numbers. The first is the free distance in its direction / 8 m. The others are what the team expects with the robot
    at that position: whether the robot has a route to the base station, the share of its teammates with such a route,
    whether the robot has a link to the person, and whether the person is in contact."""
    person: Float32s
    """(k, 6): the unit vector along the shortest path to the person's estimated position, tanh(the length of that path
    / 8 m), the offset to that position / 8 m, and tanh(the age of the last range / 10 s)."""
    base: Float32s
    """(k, 3): the unit vector along the shortest path to the base station, and tanh(the length of that path / 8 m)."""
    own: Float32s
    """(k, 2): whether the leader hears the robot, and the share of its teammates that are nearer to the person."""
    teammates: Float32s
    """(k, 3, 5), for each of the three nearest teammates: whether there is one, its offset / 8 m, whether it has a link
    to the robot, and whether it is nearer to the person."""


def split_observations(observations: Float32s) -> Observations:
    """The named parts of the observations (k, 91) of k robots. They are views of that array."""
    robots = len(observations)
    return Observations(
        observations[:, :_PERSON].reshape(robots, 1 + RAYS, _OF_PROBE),
        observations[:, _PERSON:_BASE],
        observations[:, _BASE:_OWN],
        observations[:, _OWN:_MATES],
        observations[:, _MATES:].reshape(robots, TEAMMATES, _OF_TEAMMATE),
    )


def observe_surroundings(
    links: LinkModel, geodesics: GeodesicMap, radius_m: float, members: Floats, is_heard: Bools, range_age_s: float
) -> Float32s:
    """The observations (k, :data:`FEATURES`) of k robots on one floor.

    Args:
        links: tells which positions are linked. Its map has the walls.
        geodesics: shortest paths of the robots' centres.
        radius_m: the distance that a probe keeps from the wall in its direction.
        members: (k + 2, 2), metres, map frame: the base station, the robots, and the person.
        is_heard: (k,): whether the leader hears each robot. A robot that is not heard does not count as a relay.
        range_age_s: the time since the last range to the person.

    Complexity: O(k²) links and O(k) shortest paths, and O(k w) for w walls.
    """
    seen = pulled_inside(links.sight, members)
    free_m, probes = _cast_probes(seen[1:-1], links.sight.walls.reshape(-1, 4), radius_m)
    linked = np.ascontiguousarray(links.linked(seen, np.concatenate([seen[:1], probes])).T)

    standing = pulled_inside(geodesics.environment, members)
    tables = geodesics.environment.triangles, geodesics.paths
    observations: Float32s = _describe(standing, is_heard, linked, free_m, range_age_s, *tables)
    return observations


@kernel
def _cast_probes(robots: Floats, walls: Floats, radius_m: float) -> tuple[Floats, Floats]:
    """The free distances (k, 1 + RAYS) around the robots, and their probes (k · (1 + RAYS), 2)."""
    free_m = np.zeros((len(robots), 1 + RAYS))
    probes = np.empty((len(robots) * (1 + RAYS), 2))
    for row in range(len(robots)):
        x, y = robots[row, 0], robots[row, 1]
        walls_m = cast_among(x, y, 0.0, RAYS, SCALE_M + radius_m, walls, np.empty((0, 3)), np.zeros(RAYS))
        for probe in range(1 + RAYS):
            if probe:
                free_m[row, probe] = min(max(walls_m[probe - 1] - radius_m, 0.0), SCALE_M)
            away_m = min(free_m[row, probe], PROBE_M)
            angle_rad = (probe - 1) * 2.0 * math.pi / RAYS
            probes[row * (1 + RAYS) + probe, 0] = x + away_m * math.cos(angle_rad)
            probes[row * (1 + RAYS) + probe, 1] = y + away_m * math.sin(angle_rad)
    return free_m, probes


@kernel
def _describe(
    members: Floats,
    is_heard: Bools,
    linked: Bools,
    free_m: Floats,
    range_age_s: float,
    triangles: Triangulation,
    paths: CornerPaths,
) -> Float32s:
    """Build the observations. ``linked`` has a row for the base station and each probe, and a column per member."""
    robots = len(is_heard)
    found = np.zeros((robots, FEATURES), dtype=np.float32)
    to_person_m = np.empty(robots)

    for row in range(robots):
        _describe_probes(found[row], row, is_heard, linked, free_m[row])
        to_person_m[row] = _describe_path(found[row, _PERSON:], members[1 + row], members[-1], triangles, paths)
        _describe_offset(found[row, _PERSON + 3 :], members[1 + row], members[-1])
        found[row, _PERSON + 5] = math.tanh(range_age_s / SCALE_S)
        _describe_path(found[row, _BASE:], members[1 + row], members[0], triangles, paths)
        found[row, _OWN] = is_heard[row]

    apart_m = np.empty(robots)
    for row in range(robots):
        for other in range(robots):
            apart_m[other] = math.hypot(
                members[1 + other, 0] - members[1 + row, 0], members[1 + other, 1] - members[1 + row, 1]
            )
            found[row, _OWN + 1] += (to_person_m[other] < to_person_m[row]) / max(robots - 1, 1)
        found[row, _OWN + 1] = min(found[row, _OWN + 1], 1.0)  # rounding
        apart_m[row] = math.inf

        for rank in range(min(TEAMMATES, robots - 1)):
            other = int(apart_m.argmin())
            apart_m[other] = math.inf
            first = _MATES + _OF_TEAMMATE * rank
            found[row, first] = 1.0
            _describe_offset(found[row, first + 1 :], members[1 + row], members[1 + other])
            found[row, first + 3] = is_heard[other] and linked[_row_of(1 + row), 1 + other]
            found[row, first + 4] = to_person_m[other] < to_person_m[row]
    return found


@kernel
def _describe_probes(found: Float32s, robot: int, is_heard: Bools, linked: Bools, free_m: Floats) -> None:
    """Fill in the probes of one robot."""
    groups = _group_others(robot, is_heard, linked)
    is_joined = np.empty(len(groups), dtype=np.bool_)

    for probe in range(1 + RAYS):
        own = linked[_row_of(1 + robot) + probe]
        has_route = False
        for member in range(len(groups)):
            has_route = has_route or (own[member] and groups[member] == 0)

        # Find the groups that have a route to the base station with the robot at this probe.
        for group in range(len(groups)):
            is_joined[group] = group == 0
        for member in range(len(groups)):
            if has_route and own[member] and groups[member] >= 0:
                is_joined[groups[member]] = True

        teammates = -1  # the loop also counts the base station, which is no teammate
        has_contact = has_route and own[-1]
        for member in range(len(groups)):
            if groups[member] >= 0 and is_joined[groups[member]]:
                teammates += 1
                has_contact = has_contact or linked[_row_of(member), -1]

        first = _OF_PROBE * probe
        found[first] = free_m[probe] / SCALE_M
        found[first + 1] = has_route
        found[first + 2] = teammates / max(len(is_heard) - 1, 1)
        found[first + 3] = own[-1]
        found[first + 4] = has_contact


@kernel
def _group_others(robot: int, is_heard: Bools, linked: Bools) -> Ints:
    """For the base station and each robot: the first member that it is joined with if one robot is taken away.

    That robot and the robots that are not heard get -1.
    """
    groups = np.arange(1 + len(is_heard))
    for row in range(len(is_heard)):
        if row == robot or not is_heard[row]:
            groups[1 + row] = -1

    for _ in range(len(is_heard)):
        for member in range(len(groups)):
            for other in range(len(groups)):
                if 0 <= groups[other] < groups[member] and linked[_row_of(member), other]:
                    groups[member] = groups[other]
    return groups


@kernel
def _row_of(member: int) -> int:
    """The row of a member's own position among the links."""
    return max(1 + (member - 1) * (1 + RAYS), 0)


@kernel
def _describe_path(found: Float32s, start: Floats, end: Floats, triangles: Triangulation, paths: CornerPaths) -> float:
    """Fill in the direction in which the shortest path begins, and its scaled length. Returns that length, metres."""
    length_m, bend, last = find_bends(start[0], start[1], end[0], end[1], triangles, paths)
    x, y = end[0], end[1]

    # Walk back from the end to the first bend. A robot that stands at that bend goes on to the next.
    while last >= 0:
        if math.hypot(paths[0][last, 1, 0] - start[0], paths[0][last, 1, 1] - start[1]) > 1e-3:
            x, y = paths[0][last, 1, 0], paths[0][last, 1, 1]
        last = paths[3][bend, last]

    away_m = max(math.hypot(x - start[0], y - start[1]), 1e-9)
    found[0], found[1] = (x - start[0]) / away_m, (y - start[1]) / away_m
    found[2] = math.tanh(length_m / SCALE_M)
    return length_m


@kernel
def _describe_offset(found: Float32s, start: Floats, end: Floats) -> None:
    """Fill in the scaled offset from one position to another. A long offset keeps its direction."""
    scale_m = max(math.hypot(end[0] - start[0], end[1] - start[1]), SCALE_M)
    found[0], found[1] = (end[0] - start[0]) / scale_m, (end[1] - start[1]) / scale_m
