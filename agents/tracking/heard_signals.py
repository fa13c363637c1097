"""What the links to a person's radio tell of their position. Wi-Fi reaches much farther than ranges do.

That is a rough guess, which only guides the track. It never narrows the feasible set.
"""

from __future__ import annotations

import math
from collections.abc import Mapping
from typing import Final, NamedTuple

import numpy as np

from agents.team.link_margins import GOOD_DB
from agents.tracking.evidence import Walks
from planning.arrays import Floats
from planning.links.link_model import LinkModel
from planning.links.radio_links import NOTHING_DB
from protocol.messages import Point

SPREAD_DB: Final = 10.0
"""The scale of a margin's error, which has the heavy tails of Student's t with three degrees of freedom."""

ALIKE_S: Final = 0.7
"""Readings within so short a time count as one."""

ALIKE_M: Final = 6.0
STANDING_S: Final = 20.0
"""Where steps tell how far the person has walked, the readings of this distance count as one, or of this time. The
error of the radio's model belongs to the place, so it repeats while the person stands."""


class HeardSignals(NamedTuple):
    """The measured links to one person."""

    links: LinkModel
    """By radio."""
    margins_db: Mapping[Point, float]
    """The position of a member, metres → the margin of its link (:mod:`agents.team.link_margins`)."""

    def weigh(self, walks: Walks) -> Floats:
        """As :meth:`~agents.tracking.evidence.Evidence.weigh`."""
        if walks.walked_m is None:
            return self.fit(walks.ends, walks.lasts_s)
        return self.fit(walks.ends, ALIKE_S * (walks.walked_m / ALIKE_M + walks.lasts_s / STANDING_S))

    def fit(self, places: Floats, passed_s: float) -> Floats:
        """The log-likelihood (n,) of the readings of some seconds, for a person at each of some places (n, 2)."""
        fit = np.zeros(len(places))
        for member, measured_db in self.margins_db.items():
            expected_db = self.links.expected_margins_db(member, places)
            read_db = np.maximum(expected_db, GOOD_DB) if measured_db == math.inf else max(measured_db, NOTHING_DB)
            fit -= 2.0 * np.log1p(((expected_db - read_db) / SPREAD_DB) ** 2)
        return fit * min(passed_s / ALIKE_S, 1.0)
