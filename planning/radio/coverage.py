"""Computes the share of packets that arrive between two positions of a map."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from copy import copy
from typing import Final, TypeAlias

import numpy as np
import shapely
from numpy.typing import ArrayLike

from planning.arrays import Floats
from planning.environment import Environment
from planning.environment.walls_crossed import TracedLinks, trace_links
from planning.plane import all_beside
from planning.radio.facing import Headings
from planning.radio.path_loss import path_loss_db, surviving_share
from planning.radio.radio_model import RadioModel
from planning.radio.shadowing import Shadowing

LEAST_SHARE: Final = 0.1
"""Least share of packets on a working link. Below it, the radios lose their connection, and nothing arrives."""

LIVE_SHARE: Final = 0.5
"""A link by radio holds while it carries this share of packets."""

PLANNED_SHARE: Final = 0.8
"""A plan makes a link by radio only if it carries this share of packets."""

LossyThings: TypeAlias = tuple[tuple[shapely.Polygon, float], ...]
"""The outline of each obstacle that has a loss of its own, metres, and that loss in dB."""


class Coverage:
    """The delivery of packets on a map, directly or over routers. It is the same in both directions.

    Args:
        radio: the model.
        environment: the map as drawn. Unexplored space stops no radio.
        seed: the seed of the shadowing; None: there is no shadowing, and each loss is its median.
        sees: decides whether two positions see each other, for the model ``sight``; None: the walls decide.
    """

    def __init__(
        self,
        radio: RadioModel,
        environment: Environment,
        seed: int | None = None,
        sees: Callable[[tuple[float, float], tuple[float, float]], bool] | None = None,
    ) -> None:
        self._sees = sees
        self._radio = radio
        self._free = environment.unwalled or environment
        self._nodes: Sequence[tuple[float, float]] = ()
        self._lossy: LossyThings = ()
        self._shadowing = None if seed is None else Shadowing(seed, radio.shadowing_db)
        self._count_with(radio.routers)

    def _count_with(self, routers: ArrayLike) -> None:
        self._routers = _points(routers)
        among = self._heard_from_routers(self._routers) if len(self._routers) else np.ones((0, 0))
        np.fill_diagonal(among, 1.0)
        for router in range(len(among)):
            among = np.maximum(among, among[:, router, None] * among[router])
        self._among = among
        """(R, R) float: share of packets that arrive from router to router, by the best route over other routers."""

    def among(self, nodes: Sequence[tuple[float, float]]) -> Coverage:
        """Return this coverage with further routers at these positions, metres."""
        if nodes == self._nodes:
            return self
        other = copy(self)
        other._nodes = nodes
        other._count_with([*self._radio.routers, *nodes])
        return other

    def on(self, environment: Environment, lossy: LossyThings = ()) -> Coverage:
        """Return this coverage on another floor, such as the true floor at a later time."""
        free = environment.unwalled or environment
        if free is self._free and lossy == self._lossy:
            return self
        other = copy(self)
        other._free = free
        other._lossy = lossy
        other._count_with(self._routers)
        return other

    def facing(self, headings: Headings) -> Coverage:  # noqa: ARG002 - a traced radio needs them
        """Return this coverage with persons at these positions. The formula ignores their bodies."""
        return self

    def delivery(self, margins_db: Floats) -> Floats:
        """Share of packets that arrive with ``margins_db`` more power than they need: (n,) float, 0 to 1."""
        return surviving_share(margins_db)

    def shares(self, p: ArrayLike, q: ArrayLike) -> Floats:
        """Share of packets that arrive between ``p[i]`` and ``q[i]``, each (n, 2) metres: (n,) float, 0 to 1.

        Complexity: as :func:`walls_crossed` with ``path-loss``, as :meth:`Environment.line_of_sight` with ``sight``; as
        much again for each router.
        """
        starts = _points(p)
        ends = _points(q)
        direct = self.direct_shares(starts, ends)
        if not len(self._routers) or np.all(direct == 1.0):
            return direct

        places, rows = np.unique(np.concatenate((starts, ends)), axis=0, return_inverse=True)
        heard = self._heard_from_routers(places)
        first = heard[:, rows.ravel()[: len(starts)]]
        last = heard[:, rows.ravel()[len(starts) :]]
        over: Floats = np.max(self._among[:, :, None] * first[:, None] * last, axis=(0, 1))
        return np.maximum(direct, over)

    def _heard_from_routers(self, places: Floats) -> Floats:
        """Share of packets that arrive from each router at each position (m, 2): (R, m)."""
        pairs = np.repeat(self._routers, len(places), axis=0), np.tile(places, (len(self._routers), 1))
        return self.direct_shares(*pairs).reshape(len(self._routers), len(places))

    def direct_shares(self, p: ArrayLike, q: ArrayLike) -> Floats:
        """Return :meth:`shares` without the help of routers."""
        starts = _points(p)
        ends = _points(q)
        shares = self._by_model(starts, ends)
        if self._radio.max_link_m is not None:
            beside = ends if self._free.building is None else all_beside(ends, starts)
            shares[np.hypot(*(beside - starts).T) > self._radio.max_link_m] = 0.0
        return shares

    def _by_model(self, starts: Floats, ends: Floats) -> Floats:
        match self._radio.model:
            case "ideal":
                return np.ones(len(starts))
            case "sight" if self._sees is not None:
                pairs = zip(starts.tolist(), ends.tolist(), strict=True)
                return np.array([self._sees((x, y), (u, v)) for (x, y), (u, v) in pairs], dtype=np.float64)
            case "sight":
                return np.asarray(self._free.sees(starts, ends), dtype=np.float64).reshape(-1)
            case "path-loss":
                share = self.delivery(self.margins_db(starts, ends))
                return np.where(share >= LEAST_SHARE, share, 0.0)

    def margins_db(self, p: ArrayLike, q: ArrayLike) -> Floats:
        """Return the power above the sensitivity that arrives directly from ``p[i]`` at ``q[i]``: (n,) dB."""
        return self._radio.budget_db - self.losses_db(p, q)

    def signals_dbm(self, p: ArrayLike, q: ArrayLike) -> Floats:
        """The power that arrives straight from ``p[i]`` at ``q[i]``: (n,) dBm; -inf if too weak for a link."""
        losses_db = self.losses_db(p, q)
        is_heard = self.delivery(self._radio.budget_db - losses_db) >= LEAST_SHARE
        return np.where(is_heard, self._radio.power_dbm - losses_db, -np.inf)

    def losses_db(self, p: ArrayLike, q: ArrayLike) -> Floats:
        """Loss from ``p[i]`` to ``q[i]`` by distance, walls, obstacles and shadowing, whatever the model: (n,) dB."""
        starts = _points(p)
        ends = _points(q)
        straight = trace_links(self._free, starts, ends)
        loss_db = self._median_db(starts, ends, straight)
        if self._lossy:
            lines = shapely.linestrings(straight.pieces)
            loss_db += sum(its_db * shapely.intersects(lines, shape).any(axis=0) for shape, its_db in self._lossy)
        return loss_db if self._shadowing is None else loss_db + self._shadowing.between(starts, ends)

    def _median_db(self, starts: Floats, ends: Floats, lines: TracedLinks) -> Floats:  # noqa: ARG002 - as in `facing`
        """The loss without shadowing, and without the obstacles that have a loss of their own."""
        return path_loss_db(self._radio, lines.lengths_m, lines.walls) + self._radio.floor_db * lines.floors


def _points(points: ArrayLike) -> Floats:
    return np.asarray(points, dtype=np.float64).reshape(-1, 2)
