"""A lower bound on the contact that a team could have kept if it had known the person's whole path beforehand.

A joint search over the paths of all robots would be too large. So the search starts from the paths that the team really
drove, and improves them one by one. For each robot in turn, a dynamic programme over time finds the best path among the
placements (the positions at which a robot may stand), while the other robots keep their paths:

    V(t, v) = max( gain(t, v) + V(t + 1, v),  max over places u of V(t + time from v to u, u) )

A moment has the value 1 if the chain holds with the robot at v. Each missing relay divides that value by ten, so a
robot also prepares a chain that later robots can complete. The search ends when no robot can improve its path.

The result is a path for each robot, and the link model judges the chain on these paths. Robots may pass through one
another in this search. So a team that knows everything does at least as well only if its robots do not hinder each
other.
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

MISSING_RELAY_FACTOR: Final = 0.1
"""Factor by which each missing relay reduces the value of a moment."""

MOST_ROUNDS: Final = 4


class Hindsight:
    """Computes the lower bound for missions of one team on one map.

    Args:
        graph: the positions at which robots can stand. The graph's map determines the lines of sight.
        speed_m_s: greatest speed of the robots.
        max_link_m: greatest length of a link.
        radio: decides on links by radio. With None, links are by sight.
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
        """For each number of relays, an (N, N) matrix: 1 if at most that many relays join two placements, else 0."""
        self._lags = self._steps(graph.distances)

    def share(self, trace: MissionTrace, from_s: float) -> float:
        """Return a lower bound on the possible share of the time in contact since ``from_s``, from 0 to 1.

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
            value = self._mean_value(sights)
            before = -1.0
            for _ in range(MOST_ROUNDS):
                if best == 1.0 or value <= before:
                    break
                before = value
                for robot in range(2, places.shape[1]):
                    kept = sights.places[:, robot].copy()
                    sights.move(robot, self._best_path(sights, robot))
                    if (now := self._mean_value(sights)) < value:
                        sights.move(robot, kept)
                    value = max(value, now)
                    best = max(best, float(sights.joined().mean()))
        return best

    def _waiting(self, places: Floats) -> Floats:
        """Return the positions (T, k + 2, 2), changed so that each robot stays at its start."""
        waiting = places.copy()
        waiting[:, 2:] = places[0, 2:]
        return waiting

    def _mean_value(self, sights: _Sights) -> float:
        """Return the mean value of all moments."""
        missing = self._missing_to(sights.seen_from(0)) + self._missing_to(sights.seen_from(1)) + 1.0
        return float(np.mean(MISSING_RELAY_FACTOR ** np.where(sights.joined(), 0.0, missing.min(axis=1))))

    def _best_path(self, sights: _Sights, robot: int) -> Floats:
        """Return a robot's best position at each moment, (T, 2), while the other robots keep their paths."""
        gain = self._gains(sights, robot)
        moments, number = gain.shape
        value = np.zeros((moments + 1, number))
        successor = np.zeros((moments, number), dtype=np.int64)
        everywhere = np.arange(number)

        for now in range(moments - 1, -1, -1):
            arriving = value[np.minimum(now + self._lags, moments), everywhere]
            successor[now] = arriving.argmax(axis=1)
            stays = gain[now] + value[now + 1]
            leaves = arriving[everywhere, successor[now]]
            successor[now] = np.where(leaves > stays, successor[now], everywhere)
            value[now] = np.maximum(leaves, stays)

        here = self.graph.geodesics.nearest(sights.places[0, robot])
        lags = self._steps(self.graph.distances_from(here))
        place = int(value[np.minimum(lags, moments), everywhere].argmax())

        trajectory = np.empty((moments, 2))
        now = 0
        now = self._drive(trajectory, now, here, place, int(lags[place]))
        while now < moments:
            other = int(successor[now, place])
            if other == place:
                trajectory[now] = self.graph.positions[place]
                now += 1
            else:
                now = self._drive(trajectory, now, self.graph.positions[place], other, int(self._lags[place, other]))
                place = other
        return trajectory

    def _drive(self, trajectory: Floats, now: int, start: Floats, place: int, lag: int) -> int:
        """Fill in the robot's positions until it arrives at a placement, and return the moment of arrival."""
        path = self.graph.geodesics.path(start, self.graph.positions[place])
        steps = np.arange(min(lag, len(trajectory) - now))
        trajectory[now : now + len(steps)] = walk(path, steps * STEP_S * self._speed_m_s)
        return now + lag

    def _gains(self, sights: _Sights, robot: int) -> Floats:
        """Return the value that the robot adds to each moment at each placement, (T, N)."""
        missing = [self._missing_to(sights.seen_from(end, without=robot)) for end in (0, 1)]
        relays = missing[0] + missing[1]  # besides this robot
        without = np.where(sights.joined(without=robot), 0.0, relays.min(axis=1) + 1.0)[:, None]
        return np.asarray(MISSING_RELAY_FACTOR ** np.minimum(relays, without) - MISSING_RELAY_FACTOR**without)

    def _missing_to(self, seen: Bools) -> Floats:
        """Return how many relays are needed to join each placement to any placement in ``seen``.

        Both arrays are (T, N).
        """
        missing = np.full(seen.shape, np.inf)
        sees = seen.astype(np.float32)
        for relays in range(len(self._within) - 1, -1, -1):
            missing[sees @ self._within[relays] > 0.0] = relays
        return missing

    def _steps(self, distances_m: Floats) -> Ints:
        """Return the number of moments that each drive takes; a very large number where there is no path."""
        steps = np.ceil(distances_m / (self._speed_m_s * STEP_S) - 1e-9)
        return np.asarray(np.where(np.isfinite(steps), steps, 2**40), dtype=np.int64)


class _Sights:
    """The links among the peers, and to the placements, at each moment. Base station and person come first."""

    def __init__(self, graph: PlacementGraph, links: LinkModel, places: Floats) -> None:
        self._graph = graph
        self._links = links
        self.places = places.copy()
        moments, members = places.shape[:2]
        self._between = np.ones((moments, members, members), dtype=np.bool_)
        self._placements = np.zeros((moments, members, len(graph)), dtype=np.bool_)
        for member in range(members):
            self.move(member, places[:, member])

    def move(self, member: int, trajectory: Floats) -> None:
        """Give a peer another path, (T, 2)."""
        self.places[:, member] = trajectory
        sees = self._links.direct
        for other in range(self.places.shape[1]):
            if other != member:
                self._between[:, member, other] = self._between[:, other, member] = sees(
                    trajectory, self.places[:, other]
                )
        stops, moments = np.unique(trajectory, axis=0, return_inverse=True)
        number = len(self._graph)
        seen = sees(np.repeat(stops, number, axis=0), np.tile(self._graph.positions, (len(stops), 1)))
        self._placements[:, member] = np.reshape(seen, (len(stops), number))[moments.ravel()]

    def joined(self, without: int | None = None) -> Bools:
        """Return for each moment whether a chain joins the base station and the person, (T,)."""
        return self._reached(0, without)[:, 1]

    def seen_from(self, end: int, without: int | None = None) -> Bools:
        """Return which placements have a link to a peer that is joined to one end of the chain, (T, N)."""
        return np.asarray((self._reached(end, without)[:, :, None] & self._placements).any(axis=1))

    def _reached(self, end: int, without: int | None) -> Bools:
        """Return which peers are joined to one end of the chain, (T, k + 2)."""
        between = self._between
        if without is not None:
            between = between.copy()
            between[:, without] = between[:, :, without] = False
        reached: Bools = between[:, end]
        for _ in range(between.shape[1] - 2):
            reached = np.any(between & reached[:, :, None], axis=1)
        return reached
