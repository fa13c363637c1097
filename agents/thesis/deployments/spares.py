"""Where spares wait: where they are, as long as they would be in time for the chain.

The chain grows by one robot at a time. The *first* spare, the one nearest to the person, may have to join at once, so
it keeps near. Each further one joins later by the time in which the person walks ``growth_m``, so it may fall behind by
as much as it makes up meanwhile. Spares that fall back farther are called into a queue behind the person. These are as
many as the chain can still need relays on this map. The first goes along with a person who announces nothing in any
case: where the relays have to stand elsewhere, it is there already. All others only make way. Where radio ends at
walls, who would not hear the team is called as well.

The first goes to where it learns most about the person (:mod:`agents.thesis.deployments.ranging_places`).
"""

from __future__ import annotations

import math
from collections.abc import Iterator, Mapping, Sequence
from itertools import chain
from typing import TYPE_CHECKING, Final

import numpy as np

from agents.policies.constants import DEPLOYMENTS
from agents.policies.whereabouts import Whereabouts
from agents.thesis.deployments.assignment import assign
from agents.thesis.deployments.constants import SPARES
from planning.arrays import Floats
from planning.paths.geodesic import GeodesicMap
from planning.paths.polyline import length, walk
from protocol.messages import Point

if TYPE_CHECKING:
    from agents.thesis.deployments.ranging_places import RangingPlaces

ROUNDING_M: Final = 1e-6


class Waiting:
    """Chooses waiting places for the spares of a team.

    Args:
        geodesics: shortest paths in the free space of the robots' centres.
        ranging_places: finds new places for the first spare.
        robot_radius_m: radius of their discs.
        refuges: (n, 2) float, metres: places for spares that would be in the way elsewhere.
        most_relays: as many relays suffice wherever the person goes.
        speed_ratio: speed of the robots, divided by that of the person.
    """

    def __init__(
        self,
        geodesics: GeodesicMap,
        ranging_places: RangingPlaces,
        robot_radius_m: float,
        refuges: Floats,
        *,
        most_relays: int,
        speed_ratio: float,
    ) -> None:
        chosen = SPARES
        self._geodesics = geodesics
        self._ranging_places = ranging_places
        self._refuges = refuges
        self._most_relays = most_relays
        self.pitch_m = max(2 * robot_radius_m + chosen.stand_off_m, 0.5 * chosen.growth_m * (speed_ratio - 1.0))
        """Distance between one robot of the queue and the next, and between the first and the person."""
        self.apart_m = 2 * robot_radius_m + DEPLOYMENTS.apart_m
        """Least distance between the places of two robots."""

    def places(
        self,
        agent: Whereabouts,
        relays: Sequence[Point],
        spares: Mapping[str, Point],
        before: Mapping[str, Point],
        obstacles: Sequence[Point] = (),
    ) -> dict[str, Point]:
        """A place for each spare, ``apart_m`` from all others, as far as the refuges allow.

        Args:
            agent: whereabouts of the person.
            relays: positions of the base station and the relays, from the base station outward.
            spares: positions of the spares, in free space.
            before: where spares were sent last; the others have been relays, or are new.
            obstacles: places of lost robots, where nobody else can stand.

        Complexity: a geodesic for each spare, and
        :meth:`agents.thesis.deployments.ranging_places.RangingPlaces.choose`.
        """
        if not spares:
            return {}
        here = _point(self._geodesics.nearest(agent.center))  # the person may be thinner than robots
        wishes = {name: before.get(name, place) for name, place in spares.items()}
        away_m = {name: self._geodesics.length(place, here) for name, place in wishes.items()}
        order = sorted(wishes, key=lambda name: away_m[name])
        needed = max(0 if agent.announced else 1, self._most_relays + 1 - len(relays))
        late = [
            name
            for rank, name in enumerate(order[:needed])
            if away_m[name] > max(SPARES.near_m, 2 * rank * self.pitch_m)
        ]
        joined = dict(
            zip(order, self._ranging_places.are_joined([wishes[name] for name in order], relays), strict=True)
        )
        late += [name for name in order if not joined[name] and name not in late]
        fixed = [*relays[1:], *obstacles]
        taken = [*fixed, *(place for name, place in wishes.items() if name not in late)]
        first = order[0]
        stays = None if first in late else wishes[first]
        others = [place for place in taken if place != stays]
        choice = self._ranging_places.choose(agent, relays, spares[first], stays, others) if needed else None
        if choice is not None:
            wishes[first] = choice
            late = [name for name in late if name != first]
        queue = self._queue(here, relays, [*taken, wishes[first]], len(late))
        names = assign(self._geodesics, {name: spares[name] for name in late}, queue, before)
        for name, place in zip(names, queue, strict=True):
            # Who is as near to the person already would turn round for nothing, and again once the person has gone on.
            own_m, queued_m = (self._geodesics.length(start, here) for start in (spares[name], place))
            wishes[name] = spares[name] if own_m <= queued_m else place
        waiting: dict[str, Point] = {}
        for name in order:
            waiting[name] = self._clear(wishes[name], spares[name], [*fixed, *waiting.values()])
        return {name: waiting[name] for name in spares}

    def _clear(self, wish: Point, here: Point, taken: Sequence[Point]) -> Point:
        """The wish if it is clear of all taken places, else the nearest refuge that is."""
        for place in chain([wish, here], self._nearest_refuges(here)):
            if all(math.dist(place, other) > self.apart_m - ROUNDING_M for other in taken):
                return place
        return here

    def _nearest_refuges(self, here: Point) -> Iterator[Point]:
        for index in np.argsort(self._geodesics.lengths(here, self._refuges), kind="stable"):
            yield _point(self._refuges[index])

    def _queue(self, agent: Point, relays: Sequence[Point], taken: Sequence[Point], number: int) -> list[Point]:
        """Up to ``number`` places on the way back to the relays, one pitch apart; fewer if it is too short."""
        queue: list[Point] = []
        start = agent
        offset = self.pitch_m
        for relay in reversed(relays):
            way = self._geodesics.path(start, self._geodesics.nearest(relay))
            whole = length(way)
            while offset < whole and len(queue) < number:
                place = _point(walk(way, np.array([offset]))[0])
                if self._ranging_places.are_joined([place], relays)[0] and all(
                    math.dist(place, other) > self.apart_m for other in (agent, *taken, *queue)
                ):
                    queue.append(place)
                    offset += self.pitch_m
                else:
                    offset += self.apart_m
            if len(queue) == number:
                return queue
            offset = max(0.0, offset - whole)
            start = _point(way[-1])
        return queue


def _point(place: Floats) -> Point:
    return float(place[0]), float(place[1])
