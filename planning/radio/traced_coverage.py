"""The traced radio, a ground truth for simulations. Unlike the formula, it has rays, bodies and a steep packet loss."""

from __future__ import annotations

import math
from copy import copy
from typing import Final

import numpy as np

from planning.arrays import Floats
from planning.environment import Environment
from planning.environment.walls_crossed import TracedLinks, walls_crossed
from planning.radio.coverage import Coverage
from planning.radio.facing import Headings, body_losses_db
from planning.radio.loss_table import loss_table
from planning.radio.path_loss import fading_margin_db
from planning.radio.radio_model import RadioModel

EDGE_DB: Final = 4.5
"""Delivery falls from 90 to 10 % within this span of signal, as between the fixed nodes of the ORBIT testbed."""


class TracedCoverage(Coverage):
    """Coverage by :mod:`planning.radio.loss_table`. Obstacles weaken only links whose straight line they cross.

    Args:
        radio: a radio with the model ``path-loss``.
        environment: a single floor, without temporary obstacles.
        seed: the seed of the shadowing; None: there is no shadowing.
    """

    def __init__(self, radio: RadioModel, environment: Environment, seed: int | None = None) -> None:
        environment = environment.in_sight
        self._bare = environment.unwalled or environment
        self._table = loss_table(self._bare, radio)
        self._headings: Headings = {}
        super().__init__(radio, environment, seed)

    def facing(self, headings: Headings) -> Coverage:
        """Return this coverage with persons at these positions, whose bodies shadow their own radios."""
        other = copy(self)
        other._headings = headings
        return other

    def delivery(self, margins_db: Floats) -> Floats:
        """A logistic curve, which passes one half at the same margin as Rayleigh fading does."""
        shares: Floats = 0.5 + 0.5 * np.tanh(math.log(9.0) / EDGE_DB * (margins_db - fading_margin_db(0.5)))
        return shares

    def _median_db(self, starts: Floats, ends: Floats, lines: TracedLinks) -> Floats:
        loss_db = self._table.between(starts, ends)
        if self._free is not self._bare:
            loss_db += self._radio.wall_db * np.maximum(lines.walls - walls_crossed(self._bare, starts, ends), 0)
        return loss_db + body_losses_db(self._headings, starts, ends) + body_losses_db(self._headings, ends, starts)
