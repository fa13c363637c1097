"""Keeps the last position of a person who announces their path.

The clocks of the two peers need not agree. The fastest message of a sender is assumed to have arrived without delay.
The delay of every other message is measured against that one.
"""

from __future__ import annotations

import math
from collections.abc import Iterable
from functools import lru_cache

import shapely

from agents.belief.locating.latest_ranges import Receding
from agents.belief.locating.walked_region import WalkedRegion
from agents.core.role import Effect, Event, Heard
from protocol.messages import Intent, Point


class AnnouncedPlace:
    """Keeps the position that a person has last announced.

    Args:
        agent: name of the person.
        pose_error_m: greatest error of this peer's own position.
        error_m: greatest error of the announced position.
    """

    hears = frozenset({"intent"})
    next_s = math.inf

    def __init__(self, agent: str, pose_error_m: float = 0.0, error_m: float = 0.0) -> None:
        self._pose_error_m = pose_error_m
        self.error_m = error_m
        self._agent = agent
        self._place: Point | None = None
        self.velocity: Point = (0.0, 0.0)
        """The velocity that the person has last announced, m/s."""
        self._spoke_s = -math.inf
        """The time of the person's last message, by their clock."""
        self._ahead_s = math.inf
        """The least value of (arrival time - sending time) of all messages. The arrival is read on this peer's clock,
        and the sending on the person's clock."""
        self._incarnation = -1

    def handle(self, event: Event, now_s: float) -> Iterable[Effect]:
        """Store what the person announces."""
        match event:
            case Heard(_, envelope) if isinstance(envelope.body, Intent) and envelope.sender == self._agent:
                if envelope.incarnation != self._incarnation:
                    self._incarnation = envelope.incarnation
                    self._spoke_s = -math.inf
                    self._ahead_s = math.inf
                self._ahead_s = min(self._ahead_s, now_s - envelope.sent_at_s)
                if envelope.sent_at_s >= self._spoke_s:
                    self._place = envelope.body.position
                    self._spoke_s = envelope.sent_at_s
                    self.velocity = envelope.body.velocity
        return ()

    @property
    def latest(self) -> tuple[Point, float] | None:
        """The position, and its time by this peer's clock; None before the person has been heard."""
        return None if self._place is None else (self._place, self._spoke_s + self._ahead_s)

    def where(self, now_s: float) -> tuple[WalkedRegion, float] | None:  # noqa: ARG002 - no more is known by now
        """The region around the announced position, and its time; None before the first announcement."""
        known = self.latest
        if known is None:
            return None
        place, time_s = known
        return WalkedRegion(lambda: _shape(place, self.error_m), circle=(place, self.error_m)), time_s

    def is_out_of_sight(self, now_s: float) -> bool:  # noqa: ARG002 - nobody looks for an announcing person
        """Always false: no radio ranges a person who announces their path, so sight plays no role."""
        return False

    def receding(self, position: Point, now_s: float) -> Receding | None:  # noqa: ARG002 - no more is known
        """The gap to a robot at ``position``, and how fast the person widens it, by the last announcement.

        None before the first announcement, or if the two positions coincide.
        """
        if (known := self.latest) is None or (apart_m := math.dist(known[0], position)) == 0.0:
            return None

        x, y = known[0]
        u, v = self.velocity
        away_m_s = (u * (x - position[0]) + v * (y - position[1])) / apart_m
        return Receding(apart_m - self._pose_error_m - self.error_m, away_m_s)


@lru_cache(maxsize=16)
def _shape(place: Point, error_m: float) -> shapely.Geometry:
    """The disc of possible positions. It is cached, since all robots of a simulation ask for the same disc."""
    return shapely.Point(place).buffer(error_m) if error_m else shapely.Point(place)
