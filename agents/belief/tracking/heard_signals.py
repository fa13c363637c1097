"""The likelihood of the measured link margins to a person's radio, for the particle filter.

Wi-Fi reaches much farther than ranges do, but gives only a rough position. So this evidence guides the track, and never
narrows the feasible set, which has to contain the person. Each link adds the log-likelihood::

    −2 log(1 + ((expected_db − read_db) / SPREAD_DB)²)

Successive readings have nearly the same error, so the sum is scaled by min(passed_s / ALIKE_S, 1).
"""

from __future__ import annotations

import math
from collections.abc import Mapping
from typing import Final, NamedTuple

import numpy as np

from agents.belief.links.link_margins import GOOD_DB
from agents.belief.tracking.evidence import Walks
from planning.arrays import Floats
from planning.links.link_model import LinkModel
from planning.links.radio_links import NOTHING_DB
from protocol.messages import Point

SPREAD_DB: Final = 10.0
"""The scale of a margin's error, which has the heavy tails of Student's t with three degrees of freedom."""

ALIKE_S: Final = 0.7
"""The readings within this time count as one measurement."""

ALIKE_M: Final = 6.0
"""If the person's phone reports steps, the readings along this walked distance count as one measurement. The error of
the radio model depends on the position, so it changes only when the person walks."""

STANDING_S: Final = 20.0
"""If the reported steps show that the person stands, the readings within this time count as one measurement."""


class HeardSignals(NamedTuple):
    """The measured links to one person."""

    links: LinkModel
    """The radio model that predicts the margins."""
    margins_db: Mapping[Point, float]
    """The position of a member, metres → the margin of its link (:mod:`agents.belief.links.link_margins`)."""

    def weigh(self, walks: Walks) -> Floats:
        """The log-likelihood (n,) of the margins at the particles' last positions."""
        if walks.walked_m is None:
            return self.fit(walks.ends, walks.lasts_s)
        return self.fit(walks.ends, ALIKE_S * (walks.walked_m / ALIKE_M + walks.lasts_s / STANDING_S))

    def fit(self, places: Floats, passed_s: float) -> Floats:
        """The log-likelihood (n,) of ``passed_s`` seconds of readings, for a person at each position (n, 2)."""
        fit = np.zeros(len(places))
        for member, measured_db in self.margins_db.items():
            expected_db = self.links.expected_margins_db(member, places)
            # An infinite margin stands for a link that loses too few messages to tell its strength.
            read_db = np.maximum(expected_db, GOOD_DB) if measured_db == math.inf else max(measured_db, NOTHING_DB)
            fit -= 2.0 * np.log1p(((expected_db - read_db) / SPREAD_DB) ** 2)
        return fit * min(passed_s / ALIKE_S, 1.0)
