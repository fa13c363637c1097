"""The shapes with which pictures show the team's radio coverage. Metres, map frame."""

from __future__ import annotations

from typing import Final

import numpy as np
import shapely

from planning.radio.radio_map import PLACE_M
from protocol.messages import CoverageReport, LearnedRadio

LEAST_SHOWN_LOSS_DB: Final = 4.0
"""A cell of the radio map is drawn only if its learned loss is at least this."""


def covered_floor(report: CoverageReport, floor: shapely.Geometry) -> shapely.Geometry:
    """The part of a floor on which a person would be in contact."""
    left, right, y = np.reshape(report.covered, (-1, 3)).T
    half_m = 0.5 * report.pitch_m + 0.01  # the strips are rounded to centimetres
    return shapely.intersection(shapely.union_all(shapely.box(left, y - half_m, right, y + half_m)), floor)


def lossy_floor(learned: LearnedRadio) -> shapely.Geometry:
    """The cells of the radio map in which the team has learned that the signal is weakened."""
    x, y = np.reshape([place[:2] for place in learned.places if place[2] >= LEAST_SHOWN_LOSS_DB], (-1, 2)).T
    half_m = 0.5 * PLACE_M
    return shapely.union_all(shapely.box(x - half_m, y - half_m, x + half_m, y + half_m))
