"""The link model, which decides whether two positions are linked. Planners, tree, reports and figures all use it.

The motion certificate does not use it. The certificate takes the greatest length as a number, and checks walls and
lengths by its own code (:mod:`planning.certificate`).
"""

from __future__ import annotations

import math
from dataclasses import dataclass, replace
from functools import cached_property
from typing import Final, TypeAlias, overload

import numpy as np
from numpy.typing import ArrayLike

from planning.arrays import Bools, Floats, Int16s
from planning.environment import Environment
from planning.environment.connectivity import component_labels
from planning.environment.places_in_view import visible_places
from planning.environment.sight_across import places_see_across
from planning.links.link_kernels import LinkTables, keep_carrying, pairs_carry
from planning.links.radio_links import (
    AUDIBLE,
    KEPT,
    NOTHING_DB,
    RadioLinks,
    find_doubts_db,
    heard_places,
    pairs_spare_db,
)
from planning.plane import all_beside
from planning.radio.path_loss import fading_margin_db, surviving_share
from planning.radio.radio_map import RadioMap

Position: TypeAlias = tuple[float, float]
"""A position in metres, in the map frame."""

IN_SIGHT_DB: Final = 30.0
"""The ample margin that is assumed for a link by sight."""


@dataclass(frozen=True)
class LinkModel:
    """Decides which positions are linked, given walls, the greatest length of a link, dead links and routers.

    The value is immutable and can be hashed. All positions are metres in the map frame. The rules are those of
    :mod:`planning.links.link_kernels`.

    Attributes:
        sight: the map in which the ends of a link must see each other, or whose walls weaken the radio.
        max_length_m: greatest length of a link.
        routers: name and position of each relay that is no robot; at most 63.
        dead: both ends of each link that was expected to hold, and was measured to carry nothing.
        silent_routers: names of the routers that were measured to pass nothing on.
        radio: the radio model that decides on links; None: a link needs a line of sight.
    """

    sight: Environment
    max_length_m: float = math.inf
    routers: tuple[tuple[str, Position], ...] = ()
    dead: tuple[tuple[Position, Position], ...] = ()
    silent_routers: frozenset[str] = frozenset()
    radio: RadioLinks | None = None

    @classmethod
    def of(cls, links: Environment | LinkModel) -> LinkModel:
        """Return a link model unchanged, or turn a map into a model in which every line of sight is a link."""
        return links if isinstance(links, LinkModel) else cls(links)

    @property
    def is_limited(self) -> bool:
        """Whether the links differ from the lines of sight within a floor."""
        return self._refuses or self.radio is not None or self.sight.building is not None

    @property
    def unmeasured(self) -> LinkModel:
        """The same model without what was measured: no link is dead, and every router works."""
        return replace(self, dead=(), silent_routers=frozenset()) if self.dead or self.silent_routers else self

    @property
    def without_routers(self) -> LinkModel:
        """The same model with direct links only."""
        return replace(self, routers=(), silent_routers=frozenset()) if self.routers else self

    @property
    def in_sight(self) -> LinkModel:
        """The model of the links that have a line of sight, which is what ranging needs."""
        return self if self.radio is None else self._in_sight

    @cached_property
    def _in_sight(self) -> LinkModel:
        assert self.radio is not None
        reach_m = replace(self.radio, known=self.radio.radio.known).reach_m  # the same while the team learns
        return replace(self, max_length_m=min(self.max_length_m, reach_m), radio=None)

    @property
    def strained(self) -> LinkModel:
        """The same model with the smaller margin that suffices to keep an existing link by radio."""
        return self if self.radio is None or self.radio.caution == KEPT else self._strained

    @cached_property
    def _strained(self) -> LinkModel:
        return replace(self, radio=self.radio and replace(self.radio, caution=KEPT))

    def knowing(self, known: RadioMap) -> LinkModel:
        """Return the model with the radio map ``known``; this object if that changes nothing."""
        if self.radio is None or self.radio.known is known:
            return self
        return replace(self, radio=replace(self.radio, known=known))

    @cached_property
    def working_routers(self) -> dict[str, Position]:
        """Name → position of each router that is not silent. Read only."""
        return {name: position for name, position in self.routers if name not in self.silent_routers}

    @cached_property
    def tables(self) -> LinkTables:
        """The model as plain data for kernels."""
        positions = _read(list(self.working_routers.values()))
        groups = component_labels(self.matrix(positions)) if len(positions) else np.zeros(0)
        routers: Floats = np.column_stack([positions, groups])
        return self.sight.triangles, float(self.max_length_m), self._dead_ends, routers, *self._radio_tables

    @cached_property
    def _radio_tables(self) -> tuple[Floats, Floats, Floats]:
        if self.radio is None:
            return np.empty(0), np.empty(0), self.sight.layer_table
        return self.sight.wall_grid, self.radio.table(self.sight.bounds), self.sight.layer_table

    @cached_property
    def _dead_ends(self) -> Floats:
        return np.array(self.dead, dtype=np.float64).reshape(-1, 4)

    @property
    def _refuses(self) -> bool:
        """Whether :meth:`carries` refuses any link."""
        return self.max_length_m < math.inf or bool(self.dead)

    def lengths_m(self, p: ArrayLike, q: ArrayLike) -> Floats:
        """The lengths of links from p to q as seen from above, also between storeys. Shapes (..., 2) broadcast."""
        starts = np.asarray(p)
        ends = np.asarray(q) if self.sight.building is None else all_beside(q, p)
        dx = ends[..., 0] - starts[..., 0]
        dy = ends[..., 1] - starts[..., 1]
        return np.asarray(np.sqrt(dx * dx + dy * dy))  # several times as fast as `hypot`

    def spare_db(self, p: ArrayLike, q: ArrayLike) -> Floats:
        """Return the margin of radio links from p to q beyond the required margin, dB. Shapes broadcast.

        The result is negative for a link that lacks the required margin.
        """
        assert self.radio is not None
        starts, ends, shape = _pair_up(p, q)
        found: Floats = pairs_spare_db(starts, ends, *self._radio_tables)
        return found.reshape(shape)

    def expected_margins_db(self, p: ArrayLike, q: ArrayLike) -> Floats:
        """The median power above the sensitivity of links from p to q, dB. Shapes broadcast.

        The least margin, about -4 dB, stands for no link. With links by sight, the result is 30 dB for a link, and
        otherwise that least margin.
        """
        starts, ends, shape = _pair_up(p, q)
        if self.radio is None:
            return np.where(self.direct(starts, ends), IN_SIGHT_DB, NOTHING_DB).reshape(shape)

        spare_db: Floats = np.maximum(pairs_spare_db(starts, ends, *self._audible._radio_tables), 0.0)
        if self._refuses:
            spare_db *= self._carry(starts, ends)
        return (spare_db + NOTHING_DB).reshape(shape)

    def doubts_db(self, points: ArrayLike, others: ArrayLike, margins_db: Floats) -> Floats:
        """The standard deviations (m, n) of the expected margins (m, n) from ``points`` (m, 2) to ``others`` (n, 2)."""
        if self.radio is None:
            return np.zeros(margins_db.shape)
        _, table, layers = self._audible._radio_tables
        starts = _read(points)
        ends = _read(others)
        found: Floats = find_doubts_db(starts, ends, margins_db.reshape(len(starts), len(ends)), table, len(layers) > 0)
        return found

    @cached_property
    def _audible(self) -> LinkModel:
        return replace(self, radio=self.radio and replace(self.radio, caution=AUDIBLE))

    def sure_share(self, p: ArrayLike, q: ArrayLike) -> Floats:
        """Return the share of packets that radio links from p to q deliver at the worst loss that is allowed for."""
        assert self.radio is not None
        return surviving_share(np.maximum(self.spare_db(p, q), 0.0) + fading_margin_db(self.radio.caution.share))

    def carries(self, p: ArrayLike, q: ArrayLike) -> Bools:
        """Whether links from p to q would carry messages if no wall were in their way. p and q, (..., 2), broadcast."""
        starts, ends, shape = _pair_up(p, q)
        return self._carry(starts, ends).reshape(shape)

    def _carry(self, starts: Floats, ends: Floats) -> Bools:
        has_layers = self.sight.building is not None
        found: Bools = pairs_carry(starts, ends, float(self.max_length_m), self._dead_ends, has_layers)
        return found

    @overload
    def direct(self, p: Position, q: Position) -> bool: ...
    @overload
    def direct(self, p: ArrayLike, q: ArrayLike) -> bool | Bools: ...
    def direct(self, p: ArrayLike, q: ArrayLike) -> bool | Bools:
        """Whether p and q are linked without a router. Shapes as in :meth:`Environment.line_of_sight`."""
        if self.radio is None:
            seen = self.sight.sees(p, q)
        else:
            seen = self.spare_db(p, q) >= 0.0
            seen = seen if np.ndim(seen) else bool(seen)
        if not self._refuses or seen is False:
            return seen
        return bool(self.carries(p, q)) if isinstance(seen, bool) else seen & self.carries(p, q)

    def matrix(self, points: ArrayLike, counted: Int16s | None = None) -> Bools:
        """Return the direct links among ``points`` (n, 2): (n, n) bool, symmetric, True on the diagonal.

        ``counted`` is as in :meth:`between_counting`.
        """
        positions = _read(points)
        if self.radio is None:
            seen = self._with_flights(self.sight.visibility_matrix(positions), positions, positions)
        else:
            seen = self._hear(positions, positions, counted)
        linked = self._carrying(seen, positions, positions)
        np.fill_diagonal(linked, True)
        return linked

    def between(self, points: ArrayLike, others: ArrayLike) -> Bools:
        """Return the direct links between ``points`` (m, 2) and ``others`` (n, 2): (m, n) bool."""
        return self.between_counting(points, others, None)

    def between_counting(self, points: ArrayLike, others: ArrayLike, counted: Int16s | None) -> Bools:
        """As :meth:`between`, and keep the walls that are counted on links by radio.

        ``counted`` (m, n) takes the counts, and is all zeros at first. Pass it again to ask another model on the same
        map about the same positions, which is then several times as fast.
        """
        rows = _read(points)
        columns = _read(others)
        if self.radio is None:
            return self.restrict(visible_places(rows, columns, self.sight.triangles), rows, columns)
        return self._carrying(self._hear(rows, columns, counted), rows, columns)

    def _hear(self, points: Floats, others: Floats, counted: Int16s | None) -> Bools:
        if counted is None:
            counted = np.zeros((len(points), len(others)), np.int16)
        elif counted.shape != (len(points), len(others)):
            raise ValueError(f"walls of {counted.shape} links for {len(points)} by {len(others)} positions")
        heard: Bools = heard_places(points, others, counted, *self._radio_tables, points is others)
        return heard

    def restrict(self, seen: Bools, points: Floats, others: Floats) -> Bools:
        """The direct links (m, n) between ``points`` (m, 2) and ``others`` (n, 2), given which see each other."""
        if self.radio is None:
            return self._carrying(self._with_flights(seen, points, others), points, others)
        return self.matrix(points) if points is others else self.between(points, others)

    def _with_flights(self, seen: Bools, points: Floats, others: Floats) -> Bools:
        """The lines of sight (m, n) within layers, and those from one layer along a flight to another."""
        if self.sight.building is None:
            return seen
        along: Bools = places_see_across(_read(points), _read(others), self.sight.triangles, self.sight.layer_table)
        return seen | along

    def _carrying(self, seen: Bools, points: Floats, others: Floats) -> Bools:
        if not self._refuses:
            return seen
        has_layers = self.sight.building is not None
        limits = float(self.max_length_m), self._dead_ends, has_layers
        linked: Bools = keep_carrying(np.array(seen, order="C"), _read(points), _read(others), *limits)
        return linked

    def add_routers(self, direct: Bools, points: Floats, others: Floats) -> Bools:
        """Direct links (m, n) between ``points`` (m, 2) and ``others`` (n, 2), together with all links over routers."""
        if not self.working_routers:
            return direct
        routers = self.tables[3]
        linked = direct.copy()
        near_points, near_others = (self.between(routers[:, :2], ends) for ends in (points, others))
        for group in np.unique(routers[:, 2]):
            members = routers[:, 2] == group
            linked[near_points[members].any(axis=0)] |= near_others[members].any(axis=0)
        return linked

    def linked(self, points: ArrayLike, others: ArrayLike) -> Bools:
        """Return the links between ``points`` (m, 2) and ``others`` (n, 2), direct or over routers: (m, n) bool."""
        rows = _read(points)
        columns = _read(others)
        return self.add_routers(self.between(rows, columns), rows, columns)


def _pair_up(p: ArrayLike, q: ArrayLike) -> tuple[Floats, Floats, tuple[int, ...]]:
    """Broadcast positions (..., 2) into starts (n, 2) and ends (n, 2) for the kernels, and return the shape (...)."""
    shape = np.broadcast(p, q).shape
    starts = np.empty(shape)
    ends = np.empty(shape)
    starts[...] = p
    ends[...] = q
    return starts.reshape(-1, 2), ends.reshape(-1, 2), shape[:-1]


def _read(points: ArrayLike) -> Floats:
    """Points as a new (n, 2) array, because the kernels are compiled for writable arrays only."""
    return np.array(points, dtype=np.float64, order="C").reshape(-1, 2)
