"""A simulated person's speed, tag height and body while they kneel, crawl or lie.

The person's position is the position of the tag. A body on the floor trails behind the tag, along the path by which the
person came.
"""

from __future__ import annotations

import math
from collections.abc import Sequence
from typing import Annotated, Final, Literal

import msgspec
from msgspec import Meta

from protocol.messages import Point

TRAILS_M: Final = 1.5
"""Distance from the tag of a person on the floor to their feet. A person who falls while walking moves on by this
distance."""

CRAWLS_M_S: Final = 0.35

CHANGES_S: Final = 1.0
"""Time that the tag takes to come down, or up again."""

_HIGHEST_M: Final = {"kneel": 0.9, "crawl": 0.5, "lie": 0.1}
"""Greatest height of the tag in each posture."""


class Posture(msgspec.Struct, frozen=True, kw_only=True, forbid_unknown_fields=True):
    """A time for which the simulated person does not stand upright.

    Example: ``postures = [{ at_s = 20, posture = "lie", for_s = 15 }]``. Scanners see a body on the floor, and a robot
    that drives against it fails the mission.
    """

    at_s: Annotated[float, Meta(ge=0, le=86400)]
    """The mission time at which the posture begins."""
    posture: Literal["kneel", "crawl", "lie"]
    """What the person does. They crawl at 0.35 m/s, and fall 1.5 m forward when they lie down."""
    for_s: Annotated[float, Meta(gt=0, le=86400)] | None = None
    """How long the posture lasts. Default: to the end."""

    @property
    def until_s(self) -> float:
        """The mission time at which the person is upright again."""
        return math.inf if self.for_s is None else self.at_s + self.for_s


def posture_at(postures: Sequence[Posture], now_s: float) -> Posture | None:
    """Return the present posture; None if the person is upright. If several overlap, the latest to begin counts."""
    return max((one for one in postures if one.at_s <= now_s < one.until_s), key=lambda one: one.at_s, default=None)


def is_on_floor(postures: Sequence[Posture], now_s: float) -> bool:
    """Whether the person crawls or lies."""
    return (one := posture_at(postures, now_s)) is not None and one.posture != "kneel"


def pace_at(postures: Sequence[Posture], speed_m_s: float, now_s: float) -> float:
    """The share of their speed at which the person moves."""
    if (one := posture_at(postures, now_s)) is None:
        return 1.0
    if one.posture == "crawl":
        return min(CRAWLS_M_S / speed_m_s, 1.0)
    return float(one.posture == "lie" and now_s < one.at_s + TRAILS_M / speed_m_s)


def tag_height_m(postures: Sequence[Posture], upright_m: float, now_s: float) -> float:
    """The height above the floor of a tag that is at ``upright_m`` while the person stands."""
    drops_m = (
        (upright_m - _HIGHEST_M[one.posture]) * min(now_s - one.at_s, one.until_s - now_s, CHANGES_S) / CHANGES_S
        for one in postures
        if one.at_s <= now_s < one.until_s
    )
    return upright_m - max((0.0, *drops_m))


class TrailingBody:
    """Follows one person's positions, and knows where their body lies."""

    def __init__(self, postures: Sequence[Posture]) -> None:
        self._postures = postures
        self._trail: list[Point] = []

    def follow(self, position: Point, now_s: float) -> list[Point]:
        """Note where the tag is, and return points along the body of a person who crawls or lies; else no points."""
        if not is_on_floor(self._postures, now_s):
            self._trail = []
        elif not self._trail or math.dist(self._trail[-1], position) >= 0.1:
            self._trail = [*(before for before in self._trail if math.dist(before, position) <= TRAILS_M), position]
        return self._trail
