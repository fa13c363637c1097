"""Compresses tiles of cells for messages, and unpacks them."""

from __future__ import annotations

import zlib

import numpy as np

from planning.arrays import Int8s
from planning.mapping.raster import OCCUPIED, TILE, Index
from protocol.messages import ScannedTile


def pack_tile(index: Index, cells: Int8s) -> ScannedTile:
    """The message of a tile's cells, (TILE, TILE)."""
    return ScannedTile(column=index[0], row=index[1], cells=zlib.compress(cells.tobytes(), 9))


def unpack_tile(tile: ScannedTile) -> Int8s | None:
    """The cells of a message; None if they are damaged."""
    try:
        content = zlib.decompressobj().decompress(tile.cells, TILE * TILE + 1)
    except zlib.error:
        return None
    if len(content) != TILE * TILE or max(content) > OCCUPIED:
        return None
    return np.frombuffer(content, dtype=np.int8).reshape(TILE, TILE)
