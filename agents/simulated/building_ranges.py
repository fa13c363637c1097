"""The effects of a building and of the wearer's body on ultra-wideband ranges: local errors and lost answers.

Each effect is a Gaussian field over both ends of a link (:mod:`planning.radio.shadowing`), so a link repeats its error
for as long as both ends stand still. A table of quantiles turns the field's value into metres.

Sources:

- Errors in and out of sight: the university data of J. Fontaine et al., doi:10.1109/JIOT.2023.3299319.
- The body: Sensors 23, 8289. If a chest tag faces away from the other radio, the median error is 0.32 m, and the 99th
  percentile is 1.53 m.
- Lost answers: along a corridor, 43 % of packets arrive over 15 to 20 m (github.com/d3s-trento/selfloc). A wall costs 5
  to 6 dB, with a spread of at least 6 dB.
"""

from __future__ import annotations

import math
from random import Random
from statistics import NormalDist
from typing import Final

import numpy as np

from agents.core.briefing import Tag
from planning.radio.shadowing import CORRELATED_M, Shadowing
from planning.space import ONE_FLOOR, Space
from protocol.messages import Point

_SCORES: Final = [NormalDist().inv_cdf(share) for share in (0.001, 0.01, 0.05, 0.25, 0.5, 0.75, 0.95, 0.99, 0.999)]

IN_SIGHT_M: Final = (-0.35, -0.27, -0.17, -0.08, -0.02, 0.04, 0.13, 0.65, 1.0)
HIDDEN_M: Final = (-0.22, -0.01, 0.16, 0.33, 0.58, 1.24, 3.14, 4.46, 4.92)
"""Quantiles of range minus distance, in sight and behind walls, at 0.1, 1, 5, 25, 50, 75, 95, 99 and 99.9 %."""

SHADOW_M = 0.33
SHADOW_SPREAD = 0.65
"""The error that the wearer's body adds is log-normal, with this median and this standard deviation of the
logarithm."""

SHADOW_RAD: Final = (math.radians(90.0), math.radians(135.0))
"""Angles between the person's heading and the other radio. The body's shadow begins at the first angle, and is complete
at the second. The values are chosen, and not measured."""

REPEATS_M: Final = 0.03
"""A link whose ends stand still repeats its range within this distance."""

CHANGES_M: Final = 1.2
"""Distance over which the correlation of the errors falls to 1/e. It was measured for signal strength in an
apartment."""

HALF_M = 15.5
"""Distance at which half of the answers arrive, if the line of sight is free."""

WALL_DB = 5.5
"""Loss by a wall, or by the wearer's body."""

PLACE_DB = 5.0
"""Standard deviation of the loss from position to position."""

PACKET_DB = 3.3
"""Standard deviation of the loss from packet to packet."""

STEP_M: Final = 0.1
"""The person faces in the direction of their last step of this length."""

_APART_M: Final = 1000.0
"""Distance at which a field's values are uncorrelated. Each effect and each end of a link reads the field at another
multiple of this distance, so a single field is enough."""

_OFFSETS_M: Final = _APART_M * np.arange(1.0, 4.0)[:, None]
"""(3, 1): these multiples for the link's own error, the body's error and the loss."""


class BuildingRanges:
    """The errors of the ranges to one tag.

    Args:
        seed: the building's seed. Equal seeds give equal errors at equal positions.
        tag: where the tag is worn; None if nothing shadows it.
        chance: draws the errors that differ from one range to the next.
        space: the space in which the positions lie.
    """

    def __init__(self, seed: int, tag: Tag | None, chance: Random, space: Space = ONE_FLOOR) -> None:
        self._space = space
        self._field = Shadowing(seed, 1.0)
        self._is_shadowed = tag == "body"
        self._chance = chance
        self._stepped: Point | None = None
        self._heading_rad = 0.0

    def follow(self, position: Point) -> None:
        """Note the tag's present position (metres, map frame). Its wearer faces in the direction in which they walk."""
        x, y = self._stepped = self._space.project(self._stepped or position, position)
        if math.dist((x, y), position) >= STEP_M:
            self._stepped = position
            self._heading_rad = math.atan2(position[1] - y, position[0] - x)

    def error_m(self, anchor: Point, position: Point, walls: int) -> float | None:
        """Return range minus distance between a radio and the tag, through this many walls; None if no answer comes."""
        ends = (CORRELATED_M / CHANGES_M) * np.array([anchor, position])
        own, body, loss = self._field.between(ends[0] + _OFFSETS_M, ends[1] - _OFFSETS_M).tolist()
        shadow = self._shadow(anchor, position)

        margin_db = 20.0 * math.log10(HALF_M / max(math.dist(anchor, position), 0.1)) - WALL_DB * (walls + shadow)
        if margin_db < PLACE_DB * loss + self._chance.gauss(0.0, PACKET_DB):
            return None

        error_m = float(np.interp(own, _SCORES, HIDDEN_M if walls else IN_SIGHT_M))
        error_m += shadow * SHADOW_M * math.exp(SHADOW_SPREAD * body)
        return error_m + self._chance.uniform(-REPEATS_M, REPEATS_M)

    def _shadow(self, anchor: Point, position: Point) -> float:
        """The share of the body's full shadow that lies between the tag and a radio, from 0 to 1."""
        if not self._is_shadowed:
            return 0.0

        bearing_rad = math.atan2(anchor[1] - position[1], anchor[0] - position[0])
        begins, ends = SHADOW_RAD
        off_rad = abs(math.remainder(bearing_rad - self._heading_rad, math.tau))
        return min(max((off_rad - begins) / (ends - begins), 0.0), 1.0)
