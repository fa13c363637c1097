"""Formats positions for figures and sentences.

In a building, a position is in the building's frame, and names its storey.
"""

from __future__ import annotations

from planning.space import Space
from protocol.messages import Point


def on_storey(storey: str) -> str:
    """Return the suffix of a position: `` on storey first``, `` on the stairs from ground to first``, or nothing."""
    return f" on {'the' if storey.startswith(('stairs from ', 'ramp from ')) else 'storey'} {storey}" if storey else ""


def tell_framed(position: Point, storey: str) -> str:
    """Format a position of the figures, which is in the building's frame already, as :func:`tell_position` does."""
    return f"({position[0]:.1f}, {position[1]:.1f}) m{on_storey(storey)}"


def tell_position(position: Point, space: Space, digits: int = 1, unit: str = " m") -> str:
    """Format a position in metres as ``(12.1, 4.0) m``, or ``(12.1, 4.0) m on storey first``."""
    x, y = space.in_frame(position)
    return f"({x:.{digits}f}, {y:.{digits}f}){unit}{space.describe_level(position)}"
