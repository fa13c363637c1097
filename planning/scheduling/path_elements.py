"""Cuts paths into elements: nodes, where a member can wait, and the straight pieces between them.

Element 2 a of a path is node a, element 2 a + 1 the piece from node a to node a + 1, both ends included. A path of n
pieces has 2 n + 1 elements; a member that stands has one, its node.
"""

from __future__ import annotations

from dataclasses import dataclass

import numpy as np

from planning.arrays import Floats, Ints
from planning.kernel import borrowing, callee


@dataclass(frozen=True, slots=True, eq=False)
class PathElements:
    """The nodes of one path.

    Attributes:
        nodes: (n + 1, 2) float, metres, map frame.
        corners: (l + 1,) int: the nodes at which the path's l straight legs begin, and the last one ends.
    """

    nodes: Floats
    corners: Ints

    @property
    def pieces(self) -> int:
        """Number n of pieces."""
        return len(self.nodes) - 1


def cut_path(path: Floats, longest_m: float, halvings: int = 0) -> PathElements:
    """Cut a path at its corners, and each leg into equal pieces.

    Args:
        path: (m, 2) float, metres, map frame, m ≥ 1; repeated points are dropped.
        longest_m: greatest length of a piece, metres.
        halvings: how often all pieces are halved after that. Every schedule that is possible with fewer halvings stays
            possible with more.
    """
    if len(path) == 1:  # most members stand
        return PathElements(np.array(path, dtype=np.float64), np.zeros(1, dtype=np.int64))
    steps = np.hypot(*np.diff(path, axis=0).T)
    path = path[np.append(True, steps > 0.0)]
    counts = np.ceil(steps[steps > 0.0] / longest_m).astype(np.int64) << halvings
    corners = np.append(0, np.cumsum(counts))
    # Interpolate linearly between the corners' node numbers, so that corners are met exactly.
    at = np.arange(corners[-1] + 1)
    nodes = np.stack([np.interp(at, corners, path[:, axis]) for axis in (0, 1)], axis=1)
    return PathElements(nodes, corners)


@borrowing
@callee
def divide_block(a: int, b: int, c: int, d: int, count: int, waiting: Ints, top: int) -> int:
    """Push the halves of a block onto a stack, or the ends of a pair of elements; return the new top.

    The block covers nodes a to b of one path and c to d of another. ``waiting`` (n, 5) holds these four numbers, and
    ``count``, which is passed on.
    """
    first = (a, b, c, d)
    second = (a, b, c, d)
    if b - a > 1 and b - a >= d - c:
        middle = (a + b) // 2
        first = (a, middle, c, d)
        second = (middle, b, c, d)
    elif d - c > 1:
        middle = (c + d) // 2
        first = (a, b, c, middle)
        second = (a, b, middle, d)
    elif b > a:
        first = (a, a, c, d)
        second = (b, b, c, d)
    elif d > c:
        first = (a, b, c, c)
        second = (a, b, d, d)
    else:
        return top

    for block in (first, second):
        waiting[top, 0], waiting[top, 1], waiting[top, 2], waiting[top, 3] = block
        waiting[top, 4] = count
        top += 1
    if b - a == 1 and d - c == 1:
        for node in (c, d):
            waiting[top, 0], waiting[top, 1], waiting[top, 2], waiting[top, 3] = a, b, node, node
            waiting[top, 4] = count
            top += 1
    return top
