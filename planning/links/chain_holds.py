"""Tests whether a moving team connects its base station to a moving agent."""

from __future__ import annotations

import numpy as np

from planning.arrays import Bools, Floats, Int8s
from planning.kernel import callee, kernel
from planning.links.link_kernels import LinkTables, linked_from, locate
from planning.links.link_model import LinkModel

UNKNOWN = 0
SEEN = 1
HIDDEN = -1
"""The states of a link in the cache: not tested yet, present, or absent."""


def chain_holds(links: LinkModel, team: Floats, agents: Floats, blind: int = 0) -> Bools:
    """Whether direct links join a team's first member to an agent, directly or through others.

    Args:
        links: the link model. Routers count only as members.
        team: (t, k, 2) float, metres, map frame: positions of the k members at each time, all in free space.
        agents: (p, t, 2) float, likewise: positions of an agent on each of p paths.
        blind: number of members, at the end of the team, that link to other members but not to the agent.

    Returns:
        (p, t) bool.

    Complexity: O(t k (k + p) s) at worst for the s triangles that a line passes. Links between members that have not
    moved are not tested again.
    """
    tables = links.without_routers.tables
    holds: Bools = _chain_holds(np.ascontiguousarray(team), np.ascontiguousarray(agents), tables, blind)
    return holds


@kernel
def _chain_holds(team: Floats, agents: Floats, links: LinkTables, blind: int) -> Bools:
    times, members, _ = team.shape
    seeing = members - blind
    holds = np.zeros((len(agents), times), dtype=np.bool_)
    sight = np.zeros((members, members), dtype=np.int8)
    joined = np.zeros(members, dtype=np.bool_)
    watchers = np.zeros(len(agents), dtype=np.int64)  # the member last linked to the agent, which is tested first

    for t in range(times):
        moved = t == 0
        for i in range(members):
            if t > 0 and (team[t, i, 0] != team[t - 1, i, 0] or team[t, i, 1] != team[t - 1, i, 1]):
                moved = True
                sight[i, :] = sight[:, i] = UNKNOWN
        if moved:
            _join(team[t], sight, joined, links)

        for p in range(len(agents)):
            x, y = agents[p, t]
            if not moved and x == agents[p, t - 1, 0] and y == agents[p, t - 1, 1]:
                holds[p, t] = holds[p, t - 1]
                continue
            located = locate(x, y, links)
            for k in range(seeing):
                i = (watchers[p] + k) % seeing
                if joined[i] and linked_from(located, x, y, team[t, i, 0], team[t, i, 1], links):
                    holds[p, t] = True
                    watchers[p] = i
                    break
    return holds


@callee
def _join(team: Floats, sight: Int8s, joined: Bools, links: LinkTables) -> None:
    """Mark the members that are connected to the first. Test only unknown links, and store them in ``sight``."""
    waiting = np.empty(len(team), dtype=np.int64)
    joined[:] = False
    joined[0] = True
    waiting[0] = 0
    size = 1

    while size > 0:
        size -= 1
        i = waiting[size]
        located = locate(team[i, 0], team[i, 1], links)
        for j in range(len(team)):
            if joined[j]:
                continue
            if sight[i, j] == UNKNOWN:
                sees = linked_from(located, team[i, 0], team[i, 1], team[j, 0], team[j, 1], links)
                sight[i, j] = sight[j, i] = SEEN if sees else HIDDEN
            if sight[i, j] == SEEN:
                joined[j] = True
                waiting[size] = j
                size += 1
