"""Takes operators' orders to close or open an area, and answers when a majority of voters has the map that results."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Final

import shapely

from agents.briefing import Team
from agents.mapping.areas import area_of
from agents.mapping.revising import MapNews
from agents.role import Effect, Publish
from planning.environment import Environment
from protocol.messages import MapRevision, OperatorOrder, OrderReply, Point

LONGEST_M: Final = 200.0
"""Greatest extent of an area, along either axis."""

REMEMBERED: Final = 64
"""Most orders whose answers are remembered."""


class MapDesk:
    """The desk of one term. It works on one order at a time; operators repeat theirs.

    Args:
        team: has the voters, and the robots' size.
        leader: of the term.
    """

    def __init__(self, team: Team, leader: str) -> None:
        self.news: MapNews | None = None
        """What the order at hand changes, until a job takes it."""
        self._team, self._leader = team, leader
        self._order: str | None = None
        """Correlation of the order at hand."""
        self._awaited: MapRevision | None = None
        self._answers: dict[str, OrderReply] = {}

    @property
    def is_waiting(self) -> bool:
        """Whether it waits for the others to get a revision."""
        return self._awaited is not None

    def take(self, order: OperatorOrder, positions: Mapping[str, Point], possible: Environment) -> Iterator[Effect]:
        """Take an order, given where the base station and the robots are, and all that is not known to be wall."""
        if order.correlation in self._answers:
            yield Publish(self._answers[order.correlation])
        elif self._order is None:
            self._order = order.correlation
            shape = shapely.Polygon(order.area or ())
            if objection := self._object(order, shape, positions, possible):
                yield self._answer(objection)
            elif order.what == "open":
                self.news = MapNews(opened=shape, keeps_walls=order.keeps_walls, only_seen=order.only_seen)
            else:
                self.news = MapNews(added=[area_of("closed", shape)])

    def settle(self, revision: MapRevision, refusal: str) -> Iterator[Effect]:
        """Learn which revision holds the order at hand, or why none does."""
        if refusal:
            yield self._answer(f"the order cannot be carried out, because then {refusal}")
        else:
            self._awaited = revision

    def look(self, others: Mapping[str, MapRevision]) -> Iterator[Effect]:
        """Answer if enough of the other voters have the revision."""
        if (awaited := self._awaited) is None:
            return
        if self._team.voters.is_majority({self._leader, *(name for name, one in others.items() if one >= awaited)}):
            yield self._answer("")

    def _object(
        self, order: OperatorOrder, shape: shapely.Polygon, positions: Mapping[str, Point], possible: Environment
    ) -> str:
        if order.area is None or order.robot is not None or order.place is not None:
            return f"the order '{order.what}' needs an area, and takes neither a robot nor a position"
        x0, y0, x1, y1 = shape.bounds
        if not shape.is_valid or shape.area < 0.001 or max(x1 - x0, y1 - y0) > LONGEST_M:
            return f"the area is empty, crosses itself, or is longer than {LONGEST_M:g} m: give a simple polygon"
        if not shape.intersects(possible.polygon):
            return "the area lies inside a wall or off the map: give one that reaches onto the floor"
        radius_m = self._team.envelope.radius_m
        inside = [name for name, place in positions.items() if shape.dwithin(shapely.Point(place), radius_m)]
        if order.what == "close" and inside:
            return f"the area holds {', '.join(inside)}: close another area, or send the robots out of it first"
        return ""

    def _answer(self, objection: str) -> Effect:
        assert self._order is not None
        reply = OrderReply(correlation=self._order, accepted=not objection, reason=objection[:500])
        self._answers[self._order], self._order, self._awaited = reply, None, None
        if len(self._answers) > REMEMBERED:
            del self._answers[next(iter(self._answers))]
        return Publish(reply)
