"""How long a team could have kept the chain, had it known the agent's whole way beforehand: a lower bound.

The best ways of all robots together are too many to search. So they are improved one by one, from what the team really
did. For each robot in turn, a dynamic programme over time finds the best way among the placements while the others keep
to theirs:

    V(t, v) = max( gain(t, v) + V(t + 1, v),  max over places u of V(t + time from v to u, u) )

The gain of a moment is 1 if the chain holds with the robot in v, and else a tenth for each relay that is missing, so
that robots also make way for those that come after them. It ends when no robot can improve anything.

The result is a way for each robot, and the chain is judged on these by the link model. A team that knows
everything does at least as well, if its robots do not hinder each other: here they may pass through one another.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, Final

import numpy as np
from scipy.sparse.csgraph import shortest_path

from launcher.review.judging.report import sample
from planning.arrays import Bools, Floats, Ints
from planning.links.link_model import LinkModel
from planning.paths.polyline import walk

if TYPE_CHECKING:
    from launcher.review.trace.mission_trace import MissionTrace
    from planning.links.radio_links import RadioLinks
    from planning.placements.placement_graph import PlacementGraph

STEP_S: Final = 0.5
"""Time between two moments at which the chain is judged."""

MISSING: Final = 0.1
"""Worth of a moment for which a relay is missing."""

MOST_ROUNDS: Final = 4


class Hindsight:
    """Looks back on missions of one team on one map.

    Args:
        graph: places where robots can stand; its map decides who sees whom.
        speed_m_s: greatest speed of the robots.
        max_link_m: greatest length of a link.
        radio: decides on links in the place of sight.
    """

    def __init__(
        self, graph: PlacementGraph, speed_m_s: float, max_link_m: float = np.inf, radio: RadioLinks | None = None
    ) -> None:
        self.graph = graph
        self._speed_m_s = speed_m_s
        self._links = LinkModel(graph.environment, max_link_m, radio=radio)
        hops = shortest_path(self._links.restrict(graph.visible, graph.positions, graph.positions), unweighted=True)
        most = int(hops[np.isfinite(hops)].max())
        self._within = [np.asarray(hops <= relays, dtype=np.float32) for relays in range(most + 1)]
        """For each number of relays: (N, N), 1 for places that see each other over at most that many, else 0."""
        self._lags = self._steps(graph.distances)

    def share(self, trace: MissionTrace, from_s: float) -> float:
        """The share of the time since ``from_s`` for which the chain could have held, at least, from 0 to 1.

        Complexity: O(r k (T N² + T k s)) for r rounds, k robots, T moments, N placements and s triangles on a line.
        """
        times_s = np.arange(from_s, trace.duration_s, STEP_S)
        if len(times_s) == 0:
            return 0.0
        roles = [trail.role for trail in trace.trails]
        order = [roles.index("base_station"), roles.index("tracked_agent")]
        order += [row for row, role in enumerate(roles) if role == "robot"]
        places = sample(trace, times_s)[1][:, order]
        best = 0.0
        for begun in (places, self._waiting(places)):
            sights = _Sights(self.graph, self._links, begun)
            best = max(best, float(sights.joined().mean()))
            worth = self._worth(sights)
            before = -1.0
            for _ in range(MOST_ROUNDS):
                if best == 1.0 or worth <= before:
                    break
                before = worth
                for robot in range(2, places.shape[1]):
                    kept = sights.places[:, robot].copy()
                    sights.move(robot, self._best_way(sights, robot))
                    if (now := self._worth(sights)) < worth:
                        sights.move(robot, kept)
                    worth = max(worth, now)
                    best = max(best, float(sights.joined().mean()))
        return best

    def _waiting(self, places: Floats) -> Floats:
        """The same with robots that stay where they are at first."""
        waiting = places.copy()
        waiting[:, 2:] = places[0, 2:]
        return waiting

    def _worth(self, sights: _Sights) -> float:
        """What all moments are worth on average."""
        missing = self._missing_to(sights.seen_from(0)) + self._missing_to(sights.seen_from(1)) + 1.0
        return float(np.mean(MISSING ** np.where(sights.joined(), 0.0, missing.min(axis=1))))

    def _best_way(self, sights: _Sights, robot: int) -> Floats:
        """Where a robot would best be at each moment, (T, 2), while the others keep to their ways."""
        gain = self._gains(sights, robot)
        moments, number = gain.shape
        worth = np.zeros((moments + 1, number))
        goes = np.zeros((moments, number), dtype=np.int64)
        everywhere = np.arange(number)
        for now in range(moments - 1, -1, -1):
            arriving = worth[np.minimum(now + self._lags, moments), everywhere]
            goes[now] = arriving.argmax(axis=1)
            stays = gain[now] + worth[now + 1]
            leaves = arriving[everywhere, goes[now]]
            goes[now] = np.where(leaves > stays, goes[now], everywhere)
            worth[now] = np.maximum(leaves, stays)
        here = self.graph.geodesics.nearest(sights.places[0, robot])
        lags = self._steps(self.graph.distances_from(here))
        place = int(worth[np.minimum(lags, moments), everywhere].argmax())
        way = np.empty((moments, 2))
        now = 0
        now = self._drive(way, now, here, place, int(lags[place]))
        while now < moments:
            other = int(goes[now, place])
            if other == place:
                way[now] = self.graph.positions[place]
                now += 1
            else:
                now = self._drive(way, now, self.graph.positions[place], other, int(self._lags[place, other]))
                place = other
        return way

    def _drive(self, way: Floats, now: int, start: Floats, place: int, lag: int) -> int:
        """Fill in where the robot is until it arrives, and return when that is."""
        path = self.graph.geodesics.path(start, self.graph.positions[place])
        steps = np.arange(min(lag, len(way) - now))
        way[now : now + len(steps)] = walk(path, steps * STEP_S * self._speed_m_s)
        return now + lag

    def _gains(self, sights: _Sights, robot: int) -> Floats:
        """What a moment is worth more with the robot in each place than without it, (T, N)."""
        missing = [self._missing_to(sights.seen_from(end, without=robot)) for end in (0, 1)]
        relays = missing[0] + missing[1]  # besides this robot
        without = np.where(sights.joined(without=robot), 0.0, relays.min(axis=1) + 1.0)[:, None]
        return np.asarray(MISSING ** np.minimum(relays, without) - MISSING**without)

    def _missing_to(self, seen: Bools) -> Floats:
        """How many relays are missing between somebody who sees these places (T, N) and each place, (T, N)."""
        missing = np.full(seen.shape, np.inf)
        sees = seen.astype(np.float32)
        for relays in range(len(self._within) - 1, -1, -1):
            missing[sees @ self._within[relays] > 0.0] = relays
        return missing

    def _steps(self, distances_m: Floats) -> Ints:
        """How many moments a drive takes; a very large number where there is no way."""
        steps = np.ceil(distances_m / (self._speed_m_s * STEP_S) - 1e-9)
        return np.asarray(np.where(np.isfinite(steps), steps, 2**40), dtype=np.int64)


class _Sights:
    """Who sees whom, and which placements, at each moment. Base station and agent come first."""

    def __init__(self, graph: PlacementGraph, links: LinkModel, places: Floats) -> None:
        self._graph = graph
        self._links = links
        self.places = places.copy()
        moments, members = places.shape[:2]
        self._between = np.ones((moments, members, members), dtype=np.bool_)
        self._placements = np.zeros((moments, members, len(graph)), dtype=np.bool_)
        for member in range(members):
            self.move(member, places[:, member])

    def move(self, member: int, way: Floats) -> None:
        """Have somebody go another way, (T, 2)."""
        self.places[:, member] = way
        sees = self._links.direct
        for other in range(self.places.shape[1]):
            if other != member:
                self._between[:, member, other] = self._between[:, other, member] = sees(way, self.places[:, other])
        stops, moments = np.unique(way, axis=0, return_inverse=True)
        number = len(self._graph)
        seen = sees(np.repeat(stops, number, axis=0), np.tile(self._graph.positions, (len(stops), 1)))
        self._placements[:, member] = np.reshape(seen, (len(stops), number))[moments.ravel()]

    def joined(self, without: int | None = None) -> Bools:
        """When a chain joined base station and agent, (T,)."""
        return self._reached(0, without)[:, 1]

    def seen_from(self, end: int, without: int | None = None) -> Bools:
        """Which placements somebody sees who is joined to one end, (T, N)."""
        return np.asarray((self._reached(end, without)[:, :, None] & self._placements).any(axis=1))

    def _reached(self, end: int, without: int | None) -> Bools:
        """Who is joined to one end, (T, k + 2)."""
        between = self._between
        if without is not None:
            between = between.copy()
            between[:, without] = between[:, :, without] = False
        reached: Bools = between[:, end]
        for _ in range(between.shape[1] - 2):
            reached = np.any(between & reached[:, :, None], axis=1)
        return reached
