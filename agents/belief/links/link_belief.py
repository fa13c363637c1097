"""A voter's belief about the link between any two positions. Posts, mender, leash and advice use it.

The model gives a first margin. The nearest reading corrects that margin, after M. A. Hsieh et al., "Maintaining network
connectivity and performance in robot teams". The reading may come from a present link or from a failed link. The doubt
is zero at a reading, and grows with the distance until it equals the model's doubt
(:mod:`planning.links.nearest_links`).

The evidence consists of positions and decibels, and every voter gathers it (:mod:`agents.belief.links.margin_monitor`).
So the belief outlasts a change of planner, leader or map.
"""

from __future__ import annotations

import math
from dataclasses import dataclass, replace
from functools import cached_property, lru_cache
from typing import Final, NamedTuple

import numpy as np
from scipy.spatial.distance import cdist
from scipy.special import expit

from agents.belief.links.link_margins import AMPLE_DB, FAILING_DB, GOOD_DB, MOVED_M, Margins
from planning.arrays import Bools, Floats
from planning.environment import Environment
from planning.environment.certain_sight import pulled_inside
from planning.environment.connectivity import component_labels
from planning.links.link_model import LinkModel
from planning.links.nearest_links import correct_by_readings, find_nearest_links
from planning.links.radio_links import NOTHING_DB

SAME_M: Final = 1.5
"""A link whose ends are within this distance of the ends of a failed link is not tried again."""

GRAZING_DB: Final = 9.0
"""A link that just misses a wall counts as only this much better than a link through that wall."""

WHOLE_DB: Final = GOOD_DB + 1.0
"""Least margin assumed for a link without a signal strength, if it loses too few packets for an estimate of its
margin."""

SPREAD_DB = 3.0
"""Each such gain of margin multiplies the odds of reaching a person by e."""

SURE = 0.95
"""Greatest probability of reaching a person. It is below 1 because the model may be wrong."""


class Believed(NamedTuple):
    """The margins (m, n) of some links, and their standard deviations, dB."""

    margins_db: Floats
    doubts_db: Floats

    @property
    def sure_db(self) -> Floats:
        """The margins minus their doubts. A plan may count on these values."""
        return self.margins_db - self.doubts_db

    @property
    def holds(self) -> Bools:
        """A mask of the links on which a plan may rely."""
        return self.sure_db >= GOOD_DB


@dataclass(frozen=True, eq=False)
class LinkBelief:
    """The belief at one moment. Positions are metres in the map frame.

    Attributes:
        links: the model, with the learned radio and the dead links, on a map whose walls are grown by the pose error.
        floor: the map as drawn.
        measured: the evidence.
    """

    links: LinkModel
    floor: Environment
    measured: Margins

    @cached_property
    def drawn(self) -> LinkModel:
        """The model on the map as drawn."""
        return _on_floor(self.links, self.floor)

    def between(self, points: Floats, others: Floats, model_db: Floats | None = None) -> Believed:
        """Return the belief about the links between members at some points (m, 2) and at others (n, 2).

        ``model_db`` (m, n) are the model's margins of these links, for a caller that has them already.
        """
        margins_db = self.predict_db(points[:, None], others) if model_db is None else model_db.copy()
        believed = Believed(margins_db, self.links.doubts_db(points, others, margins_db))
        self.correct(believed, points, others)
        return believed

    def correct(self, model: Believed, points: Floats, others: Floats) -> None:
        """Correct the model's margins and doubts (m, n) between some points (m, 2) and others (n, 2), in place."""
        if self.measured.readings:
            starts = np.array(points, dtype=np.float64, order="C")
            ends = np.array(others, dtype=np.float64, order="C")
            correct_by_readings(*model, starts, ends, *self._surprises)

    def drop_failed(self, linked: Bools, stops: Floats) -> Bools:
        """Return the links (n, n) among stops (n, 2), without those that hold in the model but were measured to fail.

        This method is cheap. It is meant for the planners that keep large tables of the model's links.
        """
        if not self.measured.readings:
            return linked
        ends, read_db, surprises_db = self._surprises
        if not (fails := (read_db + surprises_db < FAILING_DB) & (surprises_db < 0.0)).any():
            return linked
        near = np.flatnonzero(cdist(ends[fails, 0], stops).min(axis=0) < SAME_M)
        rows = find_nearest_links(ends, stops[near], stops[near], SAME_M)
        linked = linked.copy()
        linked[np.ix_(near, near)] &= ~(fails[rows] & (rows >= 0))
        return linked

    def predict_db(self, p: Floats, q: Floats) -> Floats:
        """Return the model's own margins from p to q, allowing for pose errors. Shapes (..., 2) broadcast."""
        inside = (pulled_inside(self.links.sight, one).reshape(one.shape) for one in (p, q))
        return np.minimum(self.drawn.expected_margins_db(p, q), self.links.expected_margins_db(*inside) + GRAZING_DB)

    def cover(self, radios: Floats, spots: Floats) -> Floats:
        """Return the probability (m, n) that a radio at each position (m, 2) reaches a person at each spot (n, 2).

        The probability is about one half at an ample margin. Most breaks are on the link to the person, because the
        person's body shades the link and their position is uncertain. For the same reasons, no reading of this link
        corrects the model.
        """
        margins_db = self.drawn.expected_margins_db(radios[:, None], spots)
        return np.asarray(SURE * expit((margins_db - AMPLE_DB) / SPREAD_DB) * (margins_db > NOTHING_DB))

    @cached_property
    def router_groups(self) -> list[Floats]:
        """The positions (r, 2) of each group of working routers that are joined to each other."""
        routers = np.reshape([*self.links.working_routers.values()], (-1, 2))
        labels = component_labels(self.between(routers, routers).sure_db >= FAILING_DB) if len(routers) else np.empty(0)
        return [routers[labels == label] for label in np.unique(labels)]

    def reach_routers_db(self, points: Floats) -> Floats:
        """The margin minus its doubt (g, m), from each group of routers to each of some points (m, 2)."""
        found = [self.between(group, points).sure_db.max(axis=0) for group in self.router_groups]
        return np.reshape(found, (-1, len(points)))

    @cached_property
    def _surprises(self) -> tuple[Floats, Floats, Floats]:
        """The informative readings in both directions: ends (r, 2, 2), the model's margins, and the residuals."""
        readings = self.measured.readings
        ends = np.array([(reading.ends, reading.before) for reading in readings], dtype=np.float64)
        measured_db = np.array([reading.margin_db for reading in readings])
        p = ends[:, :, 0]
        q = ends[:, :, 1]

        # A report is up to a second old. So a reading has no residual if the model explains it anywhere on the paths
        # that the two ends have driven in that second.
        model_db = self.predict_db(p, q)
        most_db = self.drawn.expected_margins_db(p, q).max(axis=1)
        has_moved = np.abs(ends[:, 0] - ends[:, 1]).max(axis=(1, 2)) > MOVED_M
        most_db = np.where(has_moved, most_db, model_db.max(axis=1))
        known_db = np.maximum(np.where(measured_db == math.inf, np.maximum(most_db, WHOLE_DB), measured_db), NOTHING_DB)
        surprises_db = known_db - known_db.clip(model_db.min(axis=1), most_db)

        is_informative = (known_db > NOTHING_DB) | (surprises_db < 0.0)
        now = ends[is_informative, 0]
        read_db = model_db[is_informative, 0]
        surprises_db = surprises_db[is_informative]
        return np.concatenate([now, now[:, ::-1]]), np.concatenate([read_db] * 2), np.concatenate([surprises_db] * 2)


@lru_cache(8)
def _on_floor(links: LinkModel, floor: Environment) -> LinkModel:
    """Return the model on another floor. Each call returns the same object, so that its tables are built once."""
    return replace(links, sight=floor)
