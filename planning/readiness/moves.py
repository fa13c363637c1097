"""Evaluates the candidate moves of one robot, while all other robots make their own moves.

Symbols: c moves, t moments, k other members with the base station first, p paths of the agent. Metres, map frame.
"""

from __future__ import annotations

import math
from typing import Final

import numpy as np

from planning.arrays import Bools, Floats, Ints
from planning.environment.line_of_sight import points_see, sees_from
from planning.environment.triangulation import Triangulation, find_triangle
from planning.kernel import borrowing, callee, kernel
from planning.links.link_kernels import LinkTables, linked_from, locate
from planning.paths.corner_paths import CornerPaths
from planning.paths.geodesic import find_path
from planning.paths.polyline import walk_points
from planning.plane import PITCH_M

STEPS: Final = 3
"""Number of steps from one moment to the next. In each step a robot either drives, or waits for the agent."""

BEHIND: Final = 0.3
"""An agent no longer stops a robot once it is behind the robot by this share of the required distance."""


@kernel
def drive(start: Floats, goals: Floats, driven: Floats, triangles: Triangulation, paths: CornerPaths) -> Floats:
    """Positions (c, t, 2) on the shortest paths from a start (2,) to some goals (c, 2) after these lengths (c, t).

    Without a path the robot stays. Complexity: c shortest paths.
    """
    tracks = np.empty((len(goals), driven.shape[1], 2))
    for c in range(len(goals)):
        path = find_path(start[0], start[1], goals[c, 0], goals[c, 1], triangles, paths)
        places = walk_points(path if len(path) else start.reshape(1, 2), driven[c])
        for t in range(len(places)):
            tracks[c, t, 0], tracks[c, t, 1] = places[t, 0], places[t, 1]
    return tracks


@kernel
def price_breaks(
    prices: Floats,
    tracks: Floats,
    others: Floats,
    agents: Floats,
    broken: Floats,
    parted: float,
    links: LinkTables,
    agent_links: LinkTables,
) -> Floats:
    """Add to each move's cost the cost of links that fail to connect the agent or robots to the base station.

    Args:
        prices: (c,) float: the other costs of each move.
        tracks: (c, t, 2) float: the robot's positions on each move.
        others: (k, t, 2) float: the positions of the other members.
        agents: (p, t, 2) float: the agent's positions on each of its paths.
        broken: (p,) float, not negative: cost of a moment at which the chain is broken, for each path of the agent.
        parted: cost of a moment for each robot that is not connected.
        links: the links between members.
        agent_links: the links between members and the agent.

    Returns:
        (c,) float. The least cost is exact. Any other cost is added up only until it exceeds the least.

    Complexity: O(t (k + c) (k + p)) lines of sight at worst. Usually the other costs already rule out most moves.
    """
    k = len(others)
    moments = tracks.shape[1]
    groups = np.empty((moments, k), np.int64)
    watches = np.zeros((moments, len(agents), k), np.bool_)

    # Without this robot: the groups of connected members, and which of them are linked with the agent.
    for t in range(moments):
        group = _find_groups(others, t, links)
        for i in range(k - 1, -1, -1):
            groups[t, i], x, y = group[i], others[i, t, 0], others[i, t, 1]
            at = locate(x, y, agent_links)
            for p in range(len(agents)):
                if not watches[t, p, 0] and linked_from(at, x, y, agents[p, t, 0], agents[p, t, 1], agent_links):
                    watches[t, p, group[i]] = True

    # Begin with the cheapest move, so that the others can be given up early.
    found = prices.copy()
    meets = np.empty(k, np.bool_)
    first = 0
    least = np.inf
    for c in range(len(prices)):
        first = c if prices[c] < prices[first] else first

    for turn in range(len(prices)):
        c = (first + turn) % len(prices)
        for t in range(moments - 1, -1, -1):
            if found[c] > least:
                break
            x, y = tracks[c, t, 0], tracks[c, t, 1]
            at = locate(x, y, links)
            for i in range(k):
                meets[i] = False
                if not meets[groups[t, i]]:
                    meets[groups[t, i]] = linked_from(at, x, y, others[i, t, 0], others[i, t, 1], links)
            found[c] += parted * (not meets[0])
            for i in range(k):
                found[c] += parted * (groups[t, i] != 0 and not (meets[0] and meets[groups[t, i]]))

            at = locate(x, y, agent_links)
            for p in range(len(agents)):
                holds = watches[t, p, 0]
                if meets[0] and not holds:
                    for i in range(k):
                        holds = holds or (meets[i] and watches[t, p, i])
                    holds = holds or linked_from(at, x, y, agents[p, t, 0], agents[p, t, 1], agent_links)
                if not holds:
                    found[c] += broken[p]
        least = min(least, found[c])
    return found


@kernel
def drive_apart(members: Floats, links: LinkTables) -> Bools:
    """Which members (k,) on these tracks (k, t, 2) are ever cut off from the first member. O(t k²) lines of sight."""
    apart = np.zeros(len(members), np.bool_)
    for t in range(members.shape[1]):
        group = _find_groups(members, t, links)
        for i in range(len(members)):
            apart[i] |= group[i] != 0
    return apart


@callee
def _find_groups(members: Floats, t: int, links: LinkTables) -> Ints:
    """For each member (k,), the first member to which links connect it at a moment."""
    group = np.arange(len(members))
    for i in range(len(members)):
        x, y = members[i, t, 0], members[i, t, 1]
        at = locate(x, y, links)
        for j in range(i):
            low, high = min(group[i], group[j]), max(group[i], group[j])
            if low < high and linked_from(at, x, y, members[j, t, 0], members[j, t, 1], links):
                for other in range(i + 1):
                    if group[other] == high:
                        group[other] = low
    return group


@kernel
def measure_crowding(tracks: Floats, others: Floats, weights: Floats, near: float, triangles: Triangulation) -> Floats:
    """How much a robot on each track (c, t, 2) is in the way of others (k, t, 2), who count by their weights (k,).

    Returns:
        (c,) float: the sum of 1 − distance / ``near`` over all moments, and all others in sight and within ``near``.

    Complexity: O(c t k).
    """
    crowding = np.zeros(len(tracks))
    for t in range(tracks.shape[1]):
        x, y = tracks[0, t, 0], tracks[0, t, 1]
        spread = 0.0
        for c in range(len(tracks)):
            spread = max(spread, (tracks[c, t, 0] - x) ** 2 + (tracks[c, t, 1] - y) ** 2)
        for i in range(len(others)):
            u, v = others[i, t, 0], others[i, t, 1]
            if (u - x) ** 2 + (v - y) ** 2 > (math.sqrt(spread) + near) ** 2:
                continue
            at = find_triangle(u, v, triangles[0], triangles[2], triangles[3])
            for c in range(len(tracks)):
                square = (u - tracks[c, t, 0]) ** 2 + (v - tracks[c, t, 1]) ** 2
                if square < near * near and sees_from(at, u, v, tracks[c, t, 0], tracks[c, t, 1], triangles):
                    crowding[c] += weights[i] * (1.0 - math.sqrt(square) / near)
    return crowding


@kernel
def measure_hold_ups(
    start: Floats, tracks: Floats, agents: Floats, chances: Floats, near: float, triangles: Triangulation
) -> Floats:
    """Return the expected number of moments for which a robot waits for the agent, which has the right of way.

    The robot stands while it sees the agent nearer than ``near``, in front or beside it. Afterwards it drives on.

    Args:
        start: (2,) float: the robot's first position.
        tracks: (c, t, 2) float: its later positions if it never waited.
        agents: (p, 1 + t, 2) float: the agent's first and later positions.
        chances: (p,) float: the probability of each path of the agent.
        near: the distance within which the robot waits, metres.
        triangles: the map.

    Returns:
        (c,) float, from 0 to t.

    Complexity: O(c t p).
    """
    steps = STEPS * tracks.shape[1]
    walked = np.empty((len(agents), steps, 2))
    for p in range(len(agents)):
        for step in range(steps):
            t = step // STEPS
            share = (step % STEPS) / STEPS
            walked[p, step, 0] = agents[p, t, 0] + share * _fold(agents[p, t + 1, 0] - agents[p, t, 0])
            walked[p, step, 1] = agents[p, t, 1] + share * (agents[p, t + 1, 1] - agents[p, t, 1])

    waits = np.zeros(len(tracks))
    driven = np.empty((steps, 4))
    for c in range(len(tracks)):
        for step in range(steps):
            t = step // STEPS
            share = (step % STEPS) / STEPS
            x, y = (tracks[c, t - 1, 0], tracks[c, t - 1, 1]) if t else (start[0], start[1])
            dx, dy = _fold(tracks[c, t, 0] - x), tracks[c, t, 1] - y
            driven[step, 0], driven[step, 1] = x + share * dx, y + share * dy
            driven[step, 2], driven[step, 3] = dx, dy

        for p in range(len(agents)):
            waits[c] += _count_waits(driven, walked[p], near, triangles) * chances[p] / STEPS
    return waits


@borrowing
@callee
def _count_waits(driven: Floats, walked: Floats, near: float, triangles: Triangulation) -> int:
    """The number of steps for which a robot waits for the agent.

    ``driven`` (s, 4) has the robot's position and direction at each step if it never waited, and ``walked`` (s, 2) the
    agent's position.
    """
    done = 0
    for now in range(len(walked)):
        x, y = driven[done, 0], driven[done, 1]
        dx, dy = driven[done, 2], driven[done, 3]
        u, v = walked[now, 0] - x, walked[now, 1] - y
        is_ahead = u * u + v * v < near * near and u * dx + v * dy > -BEHIND * near * math.sqrt(dx * dx + dy * dy)
        if not (is_ahead and points_see(x, y, x + u, y + v, triangles)):
            done += 1
    return len(walked) - done


@callee
def _fold(dx: float) -> float:
    """Return a short step along x, without any jump between layers of a building that it contains."""
    return dx - PITCH_M * round(dx / PITCH_M)
