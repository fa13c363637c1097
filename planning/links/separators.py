"""The nodes of a graph that separate two others."""

from __future__ import annotations

import numpy as np

from planning.arrays import Bools


def separating_nodes(linked: Bools, source: int, target: int) -> list[int] | None:
    """The other nodes that lie on every path from source to target, in their order; None if there is no path.

    Args:
        linked: (n, n) bool, symmetric; the diagonal is ignored.
        source: a node.
        target: another node.

    Complexity: O(n²) operations on sets of n bits.
    """
    neighbours = [int.from_bytes(row.tobytes(), "little") for row in np.packbits(linked, axis=1, bitorder="little")]

    def reach(without: int) -> int:
        """The nodes that the source reaches if the nodes ``without`` are removed. Bit k of a set stands for node k."""
        reached = waiting = 1 << source
        while waiting:
            node = waiting.bit_length() - 1
            new = neighbours[node] & ~(reached | without)
            reached = reached | new
            waiting = waiting ^ (1 << node) | new
        return reached

    if not reach(0) >> target & 1:
        return None
    before = {node: reach(1 << node) for node in range(len(linked)) if node not in (source, target)}
    # Sort by the set that is reached without each node. The set of a later node contains the sets of all earlier nodes.
    return sorted((node for node, part in before.items() if not part >> target & 1), key=before.__getitem__)
