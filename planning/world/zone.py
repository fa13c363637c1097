"""A zone: an area that robots keep out of, or in which they drive slowly. People, sight and radio pass it."""

from __future__ import annotations

from typing import TypeAlias

import msgspec

Ring: TypeAlias = tuple[tuple[float, float], ...]
"""The corners of an open ring; metres, map frame."""


class Zone(msgspec.Struct, frozen=True, kw_only=True, forbid_unknown_fields=True):
    """One valid polygon of a scenario's ``[[zones]]``. In a building, it lies on one storey."""

    name: str
    """The name in texts and pictures. The polygons of one table share it."""
    outline: Ring
    holes: tuple[Ring, ...] = ()
    speed_m_s: float | None = None
    """The greatest speed of a robot whose centre is in the zone. None: no part of a robot may enter the zone."""

    @property
    def keeps_out(self) -> bool:
        """Whether this is a keep-out zone, and no speed zone."""
        return self.speed_m_s is None
