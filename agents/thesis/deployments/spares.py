"""Chooses where spares wait. A spare stays where it is, as long as it could join the chain in time from there.

The chain grows by one robot at a time. The *first* spare is the spare nearest to the person. It may have to join at
once, so it stays near the person. Each further spare joins later than the one before, by the time in which the person
walks ``growth_m``. So a further spare may fall behind by the distance that it can catch up in that time.

Spares that fall farther behind are called into a queue behind the person. No more spares are called than the chain can
still need on this map. The first spare always accompanies a person who announces nothing, so that it is at hand if the
chain has to change. All other spares move only to make way. If radio ends at walls, a spare that would not hear the
team is also called.

The first spare goes to where it learns most about the person (:mod:`agents.thesis.deployments.ranging_places`).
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
    """Chooses waiting positions for the spares of a team.

    Args:
        geodesics: shortest paths in the free space of the robots' centres.
        ranging_places: finds new positions for the first spare.
        robot_radius_m: radius of the robots' discs.
        refuges: (n, 2) float, metres: positions for spares that would be in the way elsewhere.
        most_relays: the number of relays that suffices wherever the person goes.
        speed_ratio: the robots' speed divided by the person's speed.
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
        """Least distance between the positions of two robots."""

    def places(
        self,
        agent: Whereabouts,
        relays: Sequence[Point],
        spares: Mapping[str, Point],
        before: Mapping[str, Point],
        obstacles: Sequence[Point] = (),
    ) -> dict[str, Point]:
        """Return a position for each spare, ``apart_m`` from all others as far as the refuges allow.

        Args:
            agent: whereabouts of the person.
            relays: positions of the base station and the relays, from the base station outward.
            spares: positions of the spares, in free space.
            before: the last goals of the spares. A spare without a last goal was a relay until now, or is new.
            obstacles: positions of lost robots, where no other robot can stand.

        Complexity: a geodesic for each spare, and
        :meth:`agents.thesis.deployments.ranging_places.RangingPlaces.choose`.
        """
        if not spares:
            return {}

        here = _point(self._geodesics.nearest(agent.center))  # the person may be thinner than robots
        wanted = {name: before.get(name, place) for name, place in spares.items()}
        away_m = {name: self._geodesics.length(place, here) for name, place in wanted.items()}
        order = sorted(wanted, key=lambda name: away_m[name])

        needed = max(0 if agent.announced else 1, self._most_relays + 1 - len(relays))
        late = [
            name
            for rank, name in enumerate(order[:needed])
            if away_m[name] > max(SPARES.near_m, 2 * rank * self.pitch_m)
        ]
        joined = dict(
            zip(order, self._ranging_places.are_joined([wanted[name] for name in order], relays), strict=True)
        )
        late += [name for name in order if not joined[name] and name not in late]

        fixed = [*relays[1:], *obstacles]
        taken = [*fixed, *(place for name, place in wanted.items() if name not in late)]
        first = order[0]
        stays = None if first in late else wanted[first]
        others = [place for place in taken if place != stays]
        choice = self._ranging_places.choose(agent, relays, spares[first], stays, others) if needed else None
        if choice is not None:
            wanted[first] = choice
            late = [name for name in late if name != first]

        queue = self._queue(here, relays, [*taken, wanted[first]], len(late))
        names = assign(self._geodesics, {name: spares[name] for name in late}, queue, before)
        for name, place in zip(names, queue, strict=True):
            # A robot that is already as near to the person as its place in the queue stays. Otherwise it would turn
            # round for nothing, and turn again when the person walks on.
            own_m, queued_m = (self._geodesics.length(start, here) for start in (spares[name], place))
            wanted[name] = spares[name] if own_m <= queued_m else place

        waiting: dict[str, Point] = {}
        for name in order:
            waiting[name] = self._clear(wanted[name], spares[name], [*fixed, *waiting.values()])
        return {name: waiting[name] for name in spares}

    def _clear(self, preferred: Point, here: Point, taken: Sequence[Point]) -> Point:
        """Return the first position that is clear of ``taken``: ``preferred``, ``here``, or the nearest refuge."""
        for place in chain([preferred, here], self._nearest_refuges(here)):
            if all(math.dist(place, other) > self.apart_m - ROUNDING_M for other in taken):
                return place
        return here

    def _nearest_refuges(self, here: Point) -> Iterator[Point]:
        for index in np.argsort(self._geodesics.lengths(here, self._refuges), kind="stable"):
            yield _point(self._refuges[index])

    def _queue(self, agent: Point, relays: Sequence[Point], taken: Sequence[Point], number: int) -> list[Point]:
        """Return up to ``number`` positions, ``pitch_m`` apart, on the path from the person back along the relays."""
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
