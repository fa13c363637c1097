"""Tells where the person is and which peers see them, as far as one peer knows.

There is one class for a person who announces their position, and one for a person who is located by ranges.
"""

from __future__ import annotations

import math
from collections.abc import Callable
from dataclasses import dataclass, field
from typing import Final, Protocol

import numpy as np

from agents.belief.locating.announced_place import AnnouncedPlace
from agents.belief.locating.height import HeightWatch
from agents.belief.locating.shared_estimate import SharedEstimate
from agents.belief.locating.target_set import TargetSet, fill_rings
from agents.core.briefing import Ranging
from agents.reporting.alarms import Concern
from planning.arrays import Bools, Floats
from planning.links.link_model import LinkModel
from protocol.messages import Point

SILENT_S: Final = 2.0
"""A person who has not been heard for longer than this may be anywhere by now."""


@dataclass(frozen=True, slots=True)
class AgentRegion:
    """Where the person may be. Metres, map frame."""

    center: Point
    age_s: float
    """How long ago the person was last ranged or heard."""
    area_m2: float = 0.0
    outline: tuple[tuple[Point, ...], ...] = ()
    storeys: tuple[str, ...] = ()
    """In a building, the names of the storeys on which the person may be. The first is the storey of ``center``."""
    guesses: Floats | None = field(default=None, compare=False)
    """(n, 2): equally likely positions within the region; None: no position is known to be likelier than another."""
    error_m: float = 0.0
    """The error of an announced ``center``. Such a region has no outline."""


class AgentInView(Protocol):
    """Tells where the person is, and which peers see them."""

    @property
    def heard_s(self) -> float:
        """When the person was last ranged or heard; -inf: never."""

    def region(self, now_s: float) -> AgentRegion | None:
        """Where the person may be; None before anything is known. Expensive if the person is located by ranges."""

    def seen_from(self, peer: str, place: Point, now_s: float) -> bool | None:
        """Whether a peer at a position sees the person; None if that is unknown."""

    def measured_by(self, peer: str, now_s: float) -> bool | None:
        """Whether a peer's ranges show a link to the person; None if they tell nothing about the link."""

    def answered(self, peer: str, now_s: float) -> float:
        """The share of a peer's recent ranges that the person has answered."""

    def concerns(self, now_s: float) -> list[Concern]:
        """What is wrong with the sensors that locate the person."""


class AnnouncedInView:
    """A person who announces where they are.

    Args:
        links: returns the link model on the present map.
        place: where the person was at their last message.
    """

    def __init__(self, links: Callable[[], LinkModel], place: AnnouncedPlace) -> None:
        self._links = links
        self._place = place

    @property
    def heard_s(self) -> float:
        """The time of the person's last message."""
        known = self._place.latest
        return -math.inf if known is None else known[1]

    def region(self, now_s: float) -> AgentRegion | None:
        """The position that the person has announced."""
        known = self._place.latest
        if known is None:
            return None
        place, spoke_s = known
        storey = self._links().sight.space.name_storey(place)
        return AgentRegion(
            place, max(0.0, now_s - spoke_s), storeys=(storey,) if storey else (), error_m=self._place.error_m
        )

    def seen_from(self, peer: str, place: Point, now_s: float) -> bool | None:  # noqa: ARG002 - the position alone decides
        """Whether the link model joins a position to the announced position; None if the person is silent."""
        region = self.region(now_s)
        if region is None or region.age_s > SILENT_S:
            return None
        return self._links().direct(place, region.center)

    def measured_by(self, peer: str, now_s: float) -> None:
        """Always None, because nobody ranges this person."""

    def answered(self, peer: str, now_s: float) -> float:  # noqa: ARG002 - nobody ranges them
        """Always 0, because nobody ranges this person."""
        return 0.0

    def concerns(self, now_s: float) -> list[Concern]:  # noqa: ARG002 - the person says where they are
        """No concerns, because no sensor of the team locates this person."""
        return []


class RangedInView:
    """A person whose position is known only from ranges.

    Args:
        ranging: has the rate of ranges.
        links: returns the link model on the present map.
        estimate: the shared estimate.
        height: knows the barometers of a building.
        guesses_in: returns the likely positions within a feasible set.
    """

    def __init__(
        self,
        ranging: Ranging,
        links: Callable[[], LinkModel],
        estimate: SharedEstimate,
        height: HeightWatch | None = None,
        guesses_in: Callable[[TargetSet], Floats | None] = lambda _: None,
    ) -> None:
        self._height = height
        self._guesses_in = guesses_in
        self._links = links
        self._estimate = estimate
        self._silent_s = 2.5 / ranging.rate_hz if ranging.tag is None else math.inf
        """Time without any range after which no peer has a link. This time is infinite if the person wears a ranging
        tag. Such a tag may be silent in plain sight, while the radio for messages still works."""

    @property
    def heard_s(self) -> float:
        """Time of the newest range."""
        return self._estimate.newest_s

    def region(self, now_s: float) -> AgentRegion | None:
        """The feasible set: all positions that agree with the ranges, and with the barometers if there are any."""
        target = self._estimate.target(now_s)
        if target is None:
            return None
        position = self._estimate.position_in(target)
        guesses = self._guesses_in(target)
        age_s = max(0.0, now_s - target.newest_s)

        height = self._height
        if height is None:
            return AgentRegion(position, age_s, target.area_m2, target.rings, guesses=guesses)
        rings = tuple(tuple(ring) for ring, _, _ in height.narrow(target.rings, now_s))
        area_m2 = target.area_m2 if len(rings) == len(target.rings) else fill_rings(rings).area
        return AgentRegion(position, age_s, area_m2, rings, height.storeys(rings, position, now_s), guesses)

    def seen_from(self, peer: str, place: Point, now_s: float) -> bool | None:
        """Whether a peer sees the person; None if that is unknown.

        The peer's latest ranges decide if walls block its ranging radio. Otherwise the link model decides, but only if
        it gives the same answer for all samples of the region.
        """
        if (measured := self.measured_by(peer, now_s)) is not None:
            return measured
        target = self._estimate.recent_target(now_s)
        if target is None:
            return None
        seen: Bools = np.asarray(self._links().direct(place, target.samples))
        return True if seen.all() else None if seen.any() else False

    def measured_by(self, peer: str, now_s: float) -> bool | None:
        """Whether a peer has lately ranged the person.

        The result is None if ranges pass through walls, or if the peer may have no ranging radio.
        If all ranging radios have fallen silent, no peer has a link.
        """
        estimate = self._estimate
        if -math.inf < estimate.newest_s < now_s - self._silent_s:
            return False
        if estimate.radios.through_walls or peer in estimate.deaf:
            return None
        return peer in estimate.seen_by(now_s)

    def answered(self, peer: str, now_s: float) -> float:
        """The share of a peer's recent ranges that the person has answered."""
        return self._estimate.answered(peer, now_s)

    def concerns(self, now_s: float) -> list[Concern]:
        """What is wrong with the barometers."""
        faults = () if self._height is None else self._height.faults(now_s)
        return [Concern("barometer_faulty", fault.text, fault.remedy, fault.peer) for fault in faults]
