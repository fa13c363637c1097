"""What simulated sensors need to know of the run in which they take part."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass

from agents.simulated.physics import Physics
from protocol.messages import Point


@dataclass(frozen=True)
class Stage:
    """The true time, and the true positions of the bodies. By default time stands still, and nobody is there."""

    now_s: Callable[[], float] = lambda: 0.0
    """Returns the mission time, whatever a peer's own clock shows."""
    place_of: Callable[[str], Point | None] = lambda _: None
    """Returns where the body of a peer is, metres in the map frame; None if that is not known here."""
    physics: Physics | None = None
    """A third-party simulator, which moves the robots and casts all rays."""
    has_radio: Callable[[str], bool] = lambda _: True
    """Says in a live run whether messages pass to and from a peer."""
    put_down_at: Callable[[str], Point | None] = lambda _: None
    """Returns the position at which a router was put down (metres, map frame); None while it is carried."""
