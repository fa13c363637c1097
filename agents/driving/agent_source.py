"""What a robot needs to know of the agent to give way."""

from __future__ import annotations

from typing import Protocol

import shapely

from agents.driving.path_follower import Leg
from protocol.messages import Point


class PossiblePlaces(Protocol):
    """Where the agent's centre may have been at some time."""

    @property
    def shape(self) -> shapely.Geometry:
        """The region, metres, map frame. Dear."""

    @property
    def circle(self) -> tuple[Point, float] | None:
        """Centre and radius, metres, of a circle around it; None: not known. Cheap."""

    def is_near(self, distance_m: float, place: Point) -> bool:
        """Whether any of its places is within a distance of another place. Mostly cheap."""

    def is_within(self, distance_m: float, other: shapely.Geometry) -> bool:
        """Whether any of its places is within a distance of another shape."""

    def shortest_line(self, other: shapely.Geometry) -> tuple[Point, Point]:
        """Ends of a short line from one of its places to another shape, often the shortest one. Cheap."""


class AgentSource(Protocol):
    """What a robot knows of the agent's place."""

    def where(self, now_s: float) -> tuple[PossiblePlaces, float] | None:
        """Where the agent's centre may have been at some time, as late as is known; None if it was never found."""

    def is_out_of_sight(self, now_s: float) -> bool:
        """Whether all robots have looked for it and none has seen it."""

    def sees(self, now_s: float) -> bool | None:
        """Whether this robot has just ranged the agent; None if it does not look for it."""

    def gaps(self, now_s: float) -> tuple[tuple[float, float, float], ...]:
        """What this robot's own last ranges say; one of them at least is true, if there are any.

        Each has the least distance, metres, between its body at one time or later and the agent at another time.
        """

    def receding(self, position: Point, now_s: float) -> tuple[tuple[float, float, float], float] | None:
        """The latest of such gaps, and the speed at which the agent was walking away then; None: not known."""


class AgentRadio(Protocol):
    """Tells whether the agent's silence means anything."""

    def has_failed(self, position: Point, now_s: float) -> bool:
        """Whether it fell silent in sight of the team, so that silence proves nothing. To be asked at every step."""


class GivesWay(Protocol):
    """Keeps a robot out of the way of the person (:class:`agents.driving.right_of_way.RightOfWay`), or of a crew."""

    @property
    def waits(self) -> bool:
        """Whether it has just kept the robot from moving."""

    def grant(self, leg: Leg, position: Point, longest_s: float, now_s: float) -> Leg:
        """As much of a leg as leads nowhere where a person may be."""

    def sees(self, now_s: float) -> bool:
        """Whether this robot has just ranged a person."""

    def leads_away(self, leg: Leg, position: Point, now_s: float) -> bool:
        """Whether a leg takes the robot away from where it has just lost a person whom nobody sees."""

    def is_stuck(self, position: Point, now_s: float, *, stands: bool, patient: bool = False) -> bool:
        """Whether the robot and a person have been in each other's way for too long."""
