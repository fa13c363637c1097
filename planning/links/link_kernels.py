"""The kernels that decide whether two positions are linked. :class:`~planning.links.link_model.LinkModel` calls them.

Two positions are linked *directly* if they see each other and the link *carries*. A link carries if it is not too long,
and does not run along a dead link. With links by radio, a sufficient margin takes the place of sight
(:mod:`planning.links.radio_links`). Two positions are *linked* if they are linked directly, or if both are linked
directly to the same group of routers.

A *dead* link was expected to hold, and was measured to carry nothing. Either it is too long, or an obstacle at an
unknown point blocks it. So a link that runs along the middle of a dead link counts as dead, too. Two shorter links that
meet at a relay in that middle are still worth a try.

All positions are metres in the map frame.
"""

from __future__ import annotations

import math
from typing import Final, TypeAlias

import numpy as np

from planning.arrays import Bools, Floats
from planning.environment.line_of_sight import sees_from
from planning.environment.sight_across import sees_across
from planning.environment.triangulation import Triangulation, find_triangle
from planning.kernel import borrowing, callee, kernel
from planning.links.radio_links import spare_across_db, spare_db
from planning.plane import APART_M, PITCH_M

LinkTables: TypeAlias = tuple[Triangulation, float, Floats, Floats, Floats, Floats, Floats]
"""A link model as plain data, which kernels can take.

- ``triangles``: of the map in which the ends of a link must see each other.
- ``max_length``: of a link, metres; inf if any length will do.
- ``dead`` (L, 4) float: x and y of both ends of each dead link.
- ``routers`` (R, 3) float: x and y of each router, and the number of its group, from 0 to 62.
- ``walls`` and ``radio``: the last arguments of :func:`~planning.links.radio_links.spare_db`; empty for links by sight.
- ``layers``: the :attr:`~planning.environment.Environment.layer_table` of the map; empty for a single floor.
"""

ALONG: Final = 1.0 / 3.0
"""Length of the middle part of a dead link, as a share of its length. A link that runs along this whole part counts as
dead."""

BESIDE_M: Final = 2.0
"""Greatest distance at which a link still runs along a dead link. It is about the width of a corridor."""

BESIDE_SHARE: Final = 1.0 / 6.0
"""A second limit on the distance from a dead link, as a share of the dead link's length."""


@callee
def _passes(px: float, py: float, qx: float, qy: float, x: float, y: float, gap: float) -> bool:
    """Whether the segment from p to q comes within ``gap`` of the point (x, y)."""
    vx, vy = qx - px, qy - py
    x, y = x - px, y - py
    share = min(max((vx * x + vy * y) / max(vx * vx + vy * vy, 1e-300), 0.0), 1.0)
    return math.hypot(x - share * vx, y - share * vy) <= gap


@borrowing
@kernel
def carries(px: float, py: float, qx: float, qy: float, max_length: float, dead: Floats) -> bool:
    """Whether a link from p to q would carry messages if no wall were in its way. O(L) for L dead links."""
    if (qx - px) ** 2 + (qy - py) ** 2 > max_length * max_length:
        return False

    rest = 0.5 * (1.0 - ALONG)
    for row in range(len(dead)):
        ax, ay = dead[row, 0], dead[row, 1]
        bx, by = dead[row, 2], dead[row, 3]
        dx, dy = rest * (bx - ax), rest * (by - ay)
        gap = min(BESIDE_M, BESIDE_SHARE * math.hypot(bx - ax, by - ay))
        # A straight link that passes both ends of the middle part is near to all of that part.
        if _passes(px, py, qx, qy, ax + dx, ay + dy, gap) and _passes(px, py, qx, qy, bx - dx, by - dy, gap):
            return False
    return True


@borrowing
@callee
def _carries_across(px: float, py: float, qx: float, qy: float, max_length: float, dead: Floats) -> bool:
    """:func:`carries` between two layers. Such a link counts as dead if its ends are near the ends of a dead link."""
    if (qx - px - PITCH_M * round((qx - px) / PITCH_M)) ** 2 + (qy - py) ** 2 > max_length * max_length:
        return False

    for row in range(len(dead)):
        for first in range(0, 3, 2):
            ax, ay = dead[row, first], dead[row, first + 1]
            bx, by = dead[row, 2 - first], dead[row, 3 - first]
            if math.hypot(ax - px, ay - py) <= BESIDE_M and math.hypot(bx - qx, by - qy) <= BESIDE_M:
                return False
    return True


@borrowing
@callee
def _links_across(px: float, py: float, qx: float, qy: float, links: LinkTables) -> bool:
    """Whether positions in two layers of a building are linked directly."""
    if not _carries_across(px, py, qx, qy, links[1], links[2]):
        return False
    if len(links[5]):
        return spare_across_db(px, py, qx, qy, links[4], links[5], links[6]) >= 0.0
    return sees_across(px, py, qx, qy, links[0], links[6])


@borrowing
@kernel
def locate(x: float, y: float, links: LinkTables) -> tuple[int, int]:
    """Return the triangle of a position, and a bit for each router group that it reaches, for :func:`linked_from`.

    O(R) lines of sight for R routers.
    """
    triangles, max_length, dead, routers, walls, radio, layers = links
    triangle = find_triangle(x, y, triangles[0], triangles[2], triangles[3])

    groups = 0
    for row in range(len(routers)):
        u, v = routers[row, 0], routers[row, 1]
        if abs(u - x) > APART_M and len(layers):
            is_linked = _links_across(x, y, u, v, links)
        else:
            is_linked = carries(x, y, u, v, max_length, dead) and (
                spare_db(x, y, u, v, walls, radio) >= 0.0 if len(radio) else sees_from(triangle, x, y, u, v, triangles)
            )
        if is_linked:
            groups |= 1 << int(routers[row, 2])
    return triangle, groups


@borrowing
@kernel
def linked_from(located: tuple[int, int], px: float, py: float, qx: float, qy: float, links: LinkTables) -> bool:
    """Whether p, which :func:`locate` has described, is linked with q, directly or over routers."""
    triangle, groups = located
    if abs(qx - px) > APART_M and len(links[6]):
        if _links_across(px, py, qx, qy, links):
            return True
    elif carries(px, py, qx, qy, links[1], links[2]) and (
        spare_db(px, py, qx, qy, links[4], links[5]) >= 0.0
        if len(links[5])
        else sees_from(triangle, px, py, qx, qy, links[0])
    ):
        return True
    return groups != 0 and groups & locate(qx, qy, links)[1] != 0


@borrowing
@callee
def _carries_anywhere(
    px: float, py: float, qx: float, qy: float, max_length: float, dead: Floats, has_layers: bool
) -> bool:
    if has_layers and abs(qx - px) > APART_M:
        return _carries_across(px, py, qx, qy, max_length, dead)
    return carries(px, py, qx, qy, max_length, dead)


@kernel
def pairs_carry(p: Floats, q: Floats, max_length: float, dead: Floats, has_layers: bool) -> Bools:
    """:func:`carries` for ``p[i]`` and ``q[i]``, each (n, 2): (n,) bool."""
    found = np.empty(len(p), np.bool_)
    for i in range(len(p)):
        found[i] = _carries_anywhere(p[i, 0], p[i, 1], q[i, 0], q[i, 1], max_length, dead, has_layers)
    return found


@kernel
def keep_carrying(seen: Bools, p: Floats, q: Floats, max_length: float, dead: Floats, has_layers: bool) -> Bools:
    """Of the lines of sight (m, n) from positions p (m, 2) to positions q (n, 2), those that carry: (m, n) bool."""
    found = np.empty((len(p), len(q)), np.bool_)
    for i in range(len(p)):
        px, py = p[i, 0], p[i, 1]
        for j in range(len(q)):
            found[i, j] = seen[i, j] and _carries_anywhere(px, py, q[j, 0], q[j, 1], max_length, dead, has_layers)
    return found
