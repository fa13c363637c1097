"""The positions of a team's bodies, in a memory-mapped file. All processes share the file, and it outlives them.

Each process writes the position of its own body. The launcher reads that position when it restarts the process, and
simulated scanners see the bodies at these positions. Messages cannot replace this file: they would be late, and a
person who does not announce publishes no position.

A body's *pace* is its true speed divided by the commanded speed. The launcher writes the pace, to test what happens
when a body is slow or stuck. A simulated battery also keeps its charge in this file.
"""

from __future__ import annotations

import math
import mmap
import struct
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Final

from protocol.messages import Point

BODIES: Final = "bodies"
"""Name of the file in the folder of a run."""

_PLACE: Final = struct.Struct("<dd")
_PACE: Final = struct.Struct("<d")
_CHARGE: Final = struct.Struct("<d")
_SIZE: Final = _PLACE.size + _PACE.size + _CHARGE.size
"""Number of bytes for each body: its position, its pace and its charge."""


class BodyPlaces:
    """The last position, pace and charge of each body, by the peer's name.

    Args:
        file: the shared file, which the launcher creates.
        names: the names of all bodies, in an order that all processes know.
        create: whether to create the file, without positions.

    Raises:
        OSError: the file cannot be created or opened.
        ValueError: the file does not fit a team of this size.
    """

    def __init__(self, file: Path, names: Sequence[str], *, create: bool = False) -> None:
        self._index = {name: index for index, name in enumerate(names)}
        if create:
            file.write_bytes((_PLACE.pack(math.nan, math.nan) + _PACE.pack(1.0) + _CHARGE.pack(math.nan)) * len(names))
        with file.open("r+b") as opened:
            self._cells = mmap.mmap(opened.fileno(), 0)
        if len(self._cells) != _SIZE * len(names):
            raise ValueError(f"{file}: does not hold the positions of {len(names)} bodies; remove it")

    def put(self, name: str, place: Point) -> None:
        """Store the position of a body."""
        _PLACE.pack_into(self._cells, self._index[name] * _SIZE, *place)

    def get(self, name: str) -> Point | None:
        """Return the last position of a body; None if none was ever stored."""
        x, y = _PLACE.unpack_from(self._cells, self._index[name] * _SIZE)
        return None if math.isnan(x) else (x, y)

    def locate(self, name: str, carriers: Mapping[str, str]) -> Point | None:
        """Return a position like :meth:`get`, but the position of its carrier for a router that is still carried."""
        return self.get(name) or self.get(carriers.get(name, name))

    def set_pace(self, name: str, pace: float) -> None:
        """Let a body drive this share of the speed that its role commands."""
        _PACE.pack_into(self._cells, self._index[name] * _SIZE + _PLACE.size, pace)

    def pace(self, name: str) -> float:
        """The share of the commanded speed that a body drives."""
        (pace,) = _PACE.unpack_from(self._cells, self._index[name] * _SIZE + _PLACE.size)
        return float(pace)

    def set_charge(self, name: str, charge: float) -> None:
        """Store the charge of a body's battery, from 0 to 1."""
        _CHARGE.pack_into(self._cells, (self._index[name] + 1) * _SIZE - _CHARGE.size, charge)

    def charge(self, name: str) -> float | None:
        """The last charge of a body's battery; None if none was ever stored."""
        (charge,) = _CHARGE.unpack_from(self._cells, (self._index[name] + 1) * _SIZE - _CHARGE.size)
        return None if math.isnan(charge) else float(charge)

    def close(self) -> None:
        """Unmap the file."""
        self._cells.close()
