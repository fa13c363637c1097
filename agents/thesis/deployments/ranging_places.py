"""Ranging places: the positions at which a spare learns most about the person.

The control law comes from :mod:`estimation.control.look_ahead`. A robot goes to the position from which a range is
expected to shrink the feasible set most. The prediction first grows the set by the distance that the person can walk in
a moment. It then cuts the set with ranges from the last relays and from the candidate position. So the robots do not
all measure along one line. From a single line, the person's position cannot be told from its mirror image.

The chain loses nothing by this choice. Relays stand where the chain needs them, and only a spare goes to a ranging
place. That place is near the person, so the spare is at hand when the chain has to grow. Nothing needs to be learned
about a person who announces their path. All positions that see such a person are equally good, and the nearest position
is chosen.
"""

from __future__ import annotations

import math
from collections.abc import Sequence
from typing import TYPE_CHECKING

import numpy as np

from agents.policies.whereabouts import Whereabouts
from agents.thesis.deployments.constants import RANGING
from estimation.exact_sets.predicted_shares import predict_shares
from planning.arrays import Bools, Floats
from planning.links.link_model import LinkModel
from planning.paths.polyline import walk
from protocol.messages import Point

if TYPE_CHECKING:
    from planning.paths.geodesic import GeodesicMap


class RangingPlaces:
    """Chooses ranging places.

    Args:
        links: the link model.
        geodesics: shortest paths of the robots.
        apart_m: least distance between the positions of two robots.
        agent_speed_m_s: greatest speed of the person.
        bound_m: range bound: the greatest error of a range.
        joined: whether radio may end at walls, so that spares have to stay in sight of the chain.
        routers: positions of the routers, metres.
    """

    def __init__(
        self,
        links: LinkModel,
        geodesics: GeodesicMap,
        *,
        apart_m: float,
        agent_speed_m_s: float,
        bound_m: float,
        joined: bool = False,
        routers: Sequence[Point] = (),
    ) -> None:
        self._constants = chosen = RANGING
        self._links = links
        self._geodesics = geodesics
        self._apart_m = apart_m
        self._joined = joined
        self._routers = routers
        self._ahead_m = chosen.ahead_s * agent_speed_m_s
        self._bound_m = bound_m
        turns = np.arange(chosen.directions) * (2.0 * math.pi / chosen.directions)
        self._ring = np.concatenate([near * np.column_stack([np.cos(turns), np.sin(turns)]) for near in chosen.near_m])

    def choose(
        self,
        agent: Whereabouts,
        relays: Sequence[Point],
        robot: Point,
        stays: Point | None,
        taken: Sequence[Point],
    ) -> Point | None:
        """Return the best ranging place for a robot; None if there is no room near the person.

        Args:
            agent: whereabouts of the person.
            relays: positions of the base station and the relays, from the base station outward.
            robot: position of the robot, in free space.
            stays: the position that the robot keeps unless another is clearly better; None if there is none to keep.
            taken: the positions of other robots.

        Complexity: O(c m²) for c places and m points of the set, and a geodesic for each place.
        """
        chosen = self._constants
        points = np.concatenate([agent.aims[0].places, *(walk(way, np.array([self._ahead_m])) for way in agent.ways)])
        last = relays[-chosen.anchors :]
        anchors = [relay for relay, seen in zip(last, self._sight(last, points), strict=True) if seen > 0.5]

        ring = np.array(agent.center) + self._ring
        near = self._apart_m < math.dist(robot, agent.center) < max(chosen.near_m)
        own = np.reshape([place for place, fits in ((stays, stays), (robot, near)) if fits], (-1, 2))
        places = np.concatenate([ring[self._geodesics.environment.contains(ring)], own])
        gaps = np.hypot(*(places[:, None] - np.reshape(taken, (-1, 2))).transpose(2, 0, 1))
        places = places[(gaps.min(axis=1, initial=np.inf) > self._apart_m) & self.are_joined(places, relays)]
        if len(places) == 0:
            return None

        stops = np.empty((len(places), len(anchors) + 1, 2))
        stops[:, :-1] = np.reshape(anchors, (-1, 2))
        stops[:, -1] = places
        left = predict_shares(points, stops, self._bound_m, False)
        seen = self._sight(places, points)

        costs_m = chosen.halving_m * seen * np.log2(left) + chosen.unseen_m * (1.0 - seen)
        costs_m += self._geodesics.lengths(robot, places) + self._way_on(agent, places)
        if stays is not None:
            costs_m -= chosen.settled_m * (np.hypot(*(places - np.array(stays)).T) == 0.0)
        x, y = places[int(np.argmin(costs_m))].tolist()
        return x, y

    def _way_on(self, agent: Whereabouts, places: Floats) -> Floats:
        """The expected path length (c,) from each position (c, 2) to the person's next position, in metres.

        A robot that goes back for a better range has to drive that distance twice. If the person is as fast as the
        robot, the robot never catches up.
        """
        ends = [self._geodesics.nearest(walk(way, np.array([self._constants.onward_m]))[0]) for way in agent.ways]
        return np.asarray(agent.chances @ np.array([self._geodesics.lengths(end, places) for end in ends]))

    def are_joined(self, places: Sequence[Point] | Floats, relays: Sequence[Point]) -> Bools:
        """Return which positions (c, 2), metres, are in sight of the base station, a relay or a router."""
        if not self._joined:
            return np.ones(len(places), dtype=np.bool_)
        return self._sight(places, np.reshape([*relays, *self._routers], (-1, 2))) > 0.0

    def _sight(self, places: Sequence[Point] | Floats, points: Floats) -> Floats:
        """Share of the set that is in sight of each place, (c,)."""
        pairs = np.repeat(np.reshape(places, (-1, 2)), len(points), axis=0), np.tile(points, (len(places), 1))
        seen = np.asarray(self._links.direct(*pairs))
        return np.mean(seen.reshape(-1, len(points)), axis=1)  # type: ignore[no-any-return]
