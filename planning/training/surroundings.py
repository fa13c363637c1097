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
from planning.kernel import borrowing, kernel
from planning.links.link_kernels import LinkTables, linked_from, locate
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
    links: LinkModel, geodesics: GeodesicMap, radius_m: float, members: Floats, is_heard: Bools, range_ages_s: Floats
) -> Float32s:
    """The observations (b, k, :data:`FEATURES`) of b teams of k robots on one floor.

    Args:
        links: tells which positions are linked. Its map has the walls.
        geodesics: shortest paths of the robots' centres.
        radius_m: the distance that a probe keeps from the wall in its direction.
        members: (b, k + 2, 2), metres, map frame: the base station, the robots, and the person.
        is_heard: (b, k): whether the leader hears each robot. A robot that is not heard does not count as a relay.
        range_ages_s: (b,): the time since the last range to the person.

    Complexity: for each team, O(k²) links and O(k) shortest paths, and O(k w) for w walls.
    """
    seen = pulled_inside(links.sight, members).reshape(members.shape)
    free_m, linked = _probe(seen, is_heard, radius_m, links.sight.walls.reshape(-1, 4), links.tables)

    standing = pulled_inside(geodesics.environment, members).reshape(members.shape)
    observations = np.zeros((*is_heard.shape, FEATURES), dtype=np.float32)
    tables = geodesics.environment.triangles, geodesics.paths
    _describe_each(observations, standing, is_heard, linked, free_m, range_ages_s, *tables)
    return observations


@kernel
def _probe(members: Floats, is_heard: Bools, radius_m: float, walls: Floats, links: LinkTables) -> tuple[Floats, Bools]:
    """The free distances (b, k, 1 + RAYS) around the robots, and each team's links for :func:`_describe`."""
    teams, robots = is_heard.shape
    free_m = np.zeros((teams, robots, 1 + RAYS))
    linked = np.zeros((teams, 1 + robots * (1 + RAYS), robots + 2), dtype=np.bool_)
    ends = np.empty((linked.shape[1], 2))

    for i in range(teams):
        ends[0, 0], ends[0, 1] = members[i, 0, 0], members[i, 0, 1]
        _cast_probes(free_m[i], ends[1:], members[i, 1:-1], walls, radius_m)
        _link_probes(linked[i], ends, members[i], is_heard[i], links)
    return free_m, linked


@kernel
def _cast_probes(free_m: Floats, probes: Floats, robots: Floats, walls: Floats, radius_m: float) -> None:
    """Fill in the free distances (k, 1 + RAYS) around the robots, and their probes (k · (1 + RAYS), 2)."""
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


@borrowing
@kernel
def _link_probes(linked: Bools, ends: Floats, members: Floats, is_heard: Bools, links: LinkTables) -> None:
    """Fill in the links of the members to the base station and the probes, which are the ``ends``.

    No observation needs the links of a robot that is not heard, or those of a robot to its own probes.
    """
    for member in range(len(members)):
        if 0 < member <= len(is_heard) and not is_heard[member - 1]:
            continue

        x, y = members[member, 0], members[member, 1]
        located = locate(x, y, links)
        for end in range(len(ends)):
            if not _row_of(member) <= end < _row_of(member + 1):
                linked[end, member] = linked_from(located, x, y, ends[end, 0], ends[end, 1], links)


@kernel
def _describe_each(
    found: Float32s,
    members: Floats,
    is_heard: Bools,
    linked: Bools,
    free_m: Floats,
    range_ages_s: Floats,
    triangles: Triangulation,
    paths: CornerPaths,
) -> None:
    for i in range(len(found)):
        _describe(found[i], members[i], is_heard[i], linked[i], free_m[i], range_ages_s[i], triangles, paths)


@kernel
def _describe(
    found: Float32s,
    members: Floats,
    is_heard: Bools,
    linked: Bools,
    free_m: Floats,
    range_age_s: float,
    triangles: Triangulation,
    paths: CornerPaths,
) -> None:
    """Fill in one team's rows. ``linked`` has a row for the base station and each probe, and a column per member."""
    robots = len(is_heard)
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
