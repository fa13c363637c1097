"""Computes the value (*worth*) of a robot at each position and moment, while all others keep to their paths.

A moment at which the chain holds has the value 1. A moment at which it is broken has a small value, which is greater if
fewer relays are missing. So a robot also gains by starting a chain that it cannot complete alone. Each robot that is
not connected to the base station has a cost.

Symbols: T moments, N placements, k members: the base station, the agent, then the robots. Metres, map frame.
"""

from __future__ import annotations

from typing import Final

import numpy as np

from planning.arrays import Bools, Bytes, Float32s, Floats, Ints
from planning.kernel import borrowing, kernel
from planning.links.link_kernels import LinkTables, linked_from, locate

BASE: Final = 0
AGENT: Final = 1
FIRST_ROBOT: Final = 2

FAR: Final = 100
"""Stands for any number of relays that is too great. The sum of two fits into a byte."""


@kernel
def count_lacking(way: Floats, places: Floats, between: Bytes, model: LinkTables) -> Bytes:
    """Return the number of relays needed between a member on a path (T, 2) and each placement (N, 2): (T, N).

    The number is 0 where the two are linked. ``between`` (N, N) has the number of relays between each two placements,
    below :data:`FAR`. Complexity: O(T N v) for v placements in view.
    """
    lacking = np.empty((len(way), len(places)), np.uint8)
    seen = np.empty(len(places), np.int64)
    for t in range(len(way)):
        x, y = way[t, 0], way[t, 1]
        row = lacking[t]
        if t and x == way[t - 1, 0] and y == way[t - 1, 1]:
            for p in range(len(row)):
                row[p] = lacking[t - 1, p]
            continue

        at = locate(x, y, model)
        count = 0
        for p in range(len(row)):
            row[p] = FAR
            if linked_from(at, x, y, places[p, 0], places[p, 1], model):
                seen[count] = p
                count = count + 1

        for i in range(count):
            over = between[seen[i]]
            for p in range(len(row)):
                row[p] = min(row[p], np.uint8(over[p] + np.uint8(1)))
        for i in range(count):
            row[seen[i]] = 0
    return lacking


@borrowing
@kernel
def link_member(ways: Floats, member: int, links: Bools, model: LinkTables, agent_model: LinkTables) -> None:
    """Enter into ``links`` (T, k, k) the links of one member, given the paths of all members (k, T, 2)."""
    for t in range(ways.shape[1]):
        x, y = ways[member, t, 0], ways[member, t, 1]
        at = locate(x, y, model)
        at_for_agent = locate(x, y, agent_model)
        for j in range(len(ways)):
            if j == AGENT or member == AGENT:
                sees = linked_from(at_for_agent, x, y, ways[j, t, 0], ways[j, t, 1], agent_model)
            else:
                sees = linked_from(at, x, y, ways[j, t, 0], ways[j, t, 1], model)
            links[t, member, j] = links[t, j, member] = sees


@kernel
def find_groups(links: Bools, without: int) -> Ints:
    """Return for each member the first member to which ``links`` (T, k, k) connect it: (T, k). O(T k³) at worst.

    The agent forwards nothing, and neither does the member ``without``. Both get -1.
    """
    groups = np.empty(links.shape[:2], np.int64)
    for t in range(len(links)):
        group = groups[t]
        for i in range(len(group)):
            group[i] = -1 if i in (AGENT, without) else i
            for j in range(i):
                low, high = min(group[i], group[j]), max(group[i], group[j])
                if 0 <= low < high and links[t, i, j]:
                    for other in range(i + 1):
                        if group[other] == high:
                            group[other] = low
    return groups


@kernel
def weigh_places(
    lacking: Bytes, links: Bools, groups: Ints, worths: Float32s, parted: float
) -> tuple[Float32s, Float32s]:
    """Return the value of each moment with a robot in each placement.

    Args:
        lacking: (k, T, N): :func:`count_lacking` of each member.
        links: (T, k, k) bool: the links between the members.
        groups: :func:`find_groups` without this robot.
        worths: the value of a moment by the number of missing relays. The last entry holds for all greater numbers.
        parted: cost of each robot that is not connected to the base station.

    Returns:
        Two arrays (T, N). The first is the value. The second is the value that the chain alone has if it is broken.

    Complexity: O(T k (k + N)).
    """
    k, moments, n = lacking.shape
    found = np.empty((moments, n), np.float32)
    partly = np.empty((moments, n), np.float32)
    inward = np.empty(n, np.uint8)
    outward = np.empty(n, np.uint8)
    meets = np.empty(n, np.uint8)

    for t in range(moments):
        group = groups[t]
        row = found[t]
        without = len(worths) - 1
        for p in range(n):
            outward[p] = lacking[AGENT, t, p]
            row[p] = 0.0

        for first in range(k):
            if group[first] != first:
                continue
            robots = 0
            watches = False
            for p in range(n):
                meets[p] = FAR
            for j in range(first, k):
                if group[j] == first:
                    robots = robots + 1
                    watches = watches or links[t, AGENT, j]
                    own = lacking[j, t]
                    for p in range(n):
                        meets[p] = min(meets[p], own[p])

            if first == BASE:
                robots = 1  # this robot itself is cut off where the base station's group has no link to it
                without = 0 if watches else without
                for p in range(n):
                    inward[p] = meets[p]
            elif watches:
                for p in range(n):
                    outward[p] = min(outward[p], meets[p])
            cost = np.float32(parted * robots)
            for p in range(n):
                row[p] -= cost if meets[p] | inward[p] else np.float32(0.0)

        for p in range(n):
            without = min(without, int(np.int64(inward[p] + outward[p])) + 1)
        for p in range(n):
            lacks = min(int(np.int64(inward[p] + outward[p])), without)
            row[p] += worths[lacks]
            partly[t, p] = worths[max(lacks, 1)]
    return found, partly


@kernel
def weigh_tracks(
    tracks: Floats,
    partly: Float32s,
    ways: Floats,
    links: Bools,
    groups: Ints,
    parted: float,
    model: LinkTables,
    agent_model: LinkTables,
) -> Float32s:
    """Return the value (c, t) of the first t moments with a robot on each of c tracks.

    Args:
        tracks: (c, t, 2): positions anywhere in free space.
        partly: (c, t): the value of the chain if it does not hold.
        ways: (k, T, 2): the paths of all members.
        links: as for :func:`weigh_places`.
        groups: as for :func:`weigh_places`.
        parted: as for :func:`weigh_places`.
        model: the link model between members.
        agent_model: the link model between members and the agent.

    Complexity: O(c t k) lines of sight.
    """
    k = len(ways)
    found = np.empty(tracks.shape[:2], np.float32)
    meets = np.empty(k, np.bool_)

    for t in range(tracks.shape[1]):
        group = groups[t]
        for c in range(len(tracks)):
            x, y = tracks[c, t, 0], tracks[c, t, 1]
            at = locate(x, y, model)
            for j in range(k):
                meets[j] = False
                if group[j] >= 0 and not meets[group[j]]:
                    meets[group[j]] = linked_from(at, x, y, ways[j, t, 0], ways[j, t, 1], model)

            apart = 0 if meets[BASE] else 1
            holds = False
            for j in range(k):
                if group[j] == BASE or (group[j] > 0 and meets[BASE] and meets[group[j]]):
                    holds |= links[t, AGENT, j]
                elif group[j] > 0:
                    apart += 1
            if meets[BASE] and not holds:
                holds = linked_from(locate(x, y, agent_model), x, y, ways[AGENT, t, 0], ways[AGENT, t, 1], agent_model)
            found[c, t] = (1.0 if holds else partly[c, t]) - parted * apart
    return found
