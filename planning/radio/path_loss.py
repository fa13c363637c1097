"""The loss of a radio indoors, and how many packets survive it.

The loss is that of the enterprise scenario by which IEEE 802.11ax was judged (TGax Simulation Scenarios, document
11-14/0980). Up to 10 m, the loss is that of free space. Beyond, it grows with the distance to the power of 3.5. Each
wall adds a fixed loss. The model is made for 2.4 and 5 GHz on one floor of an office.
"""

from __future__ import annotations

import math
from typing import Final

import numpy as np

from planning.arrays import Floats, Ints
from planning.radio.radio_model import RadioModel

NEAREST_M: Final = 1.0
"""Antennas that are closer than this have the same loss as at this distance."""
BREAK_M: Final = 10.0
"""The breakpoint: up to this distance, radio spreads as in free space."""
NEAR_DB = 20.0
FAR_DB = 35.0
"""The loss for a tenfold distance, before and beyond the breakpoint."""


def first_metre_db(radio: RadioModel) -> float:
    """Loss over the first metre, dB."""
    return 40.05 + 20.0 * math.log10(radio.frequency_ghz / 2.4)


def path_loss_db(radio: RadioModel, distance_m: Floats, walls: Ints) -> Floats:
    """Median loss between two antennas, dB.

    Args:
        radio: gives the frequency, and the loss in a wall.
        distance_m: distance between the antennas, any shape.
        walls: number of walls between the antennas, the same shape.
    """
    far_m = np.maximum(distance_m, NEAREST_M)
    free_db = first_metre_db(radio) + NEAR_DB * np.log10(np.minimum(far_m, BREAK_M))
    loss_db: Floats = free_db + FAR_DB * np.log10(np.maximum(far_m / BREAK_M, 1.0)) + radio.wall_db * walls
    return loss_db


def distance_in_sight_m(radio: RadioModel, loss_db: float) -> float:
    """The distance in sight that has this median loss: the inverse of :func:`path_loss_db`."""
    beyond_db = loss_db - first_metre_db(radio)
    at_break_db = NEAR_DB * math.log10(BREAK_M / NEAREST_M)
    if beyond_db <= at_break_db:
        return NEAREST_M * math.pow(10.0, beyond_db / NEAR_DB)
    return BREAK_M * math.pow(10.0, (beyond_db - at_break_db) / FAR_DB)


def fading_margin_db(share: float) -> float:
    """The margin at which this share of packets arrives: the inverse of :func:`surviving_share`."""
    return -10.0 * math.log10(-math.log(share))


def surviving_share(margin_db: Floats) -> Floats:
    """Share of packets that arrive with ``margin_db`` more power than they need, on average: exp(-1 / margin).

    This is Rayleigh fading: waves come from all sides, so the power is distributed exponentially. A packet is lost
    whenever its power is too low. Retransmissions are lost as well, because they come within milliseconds, before a
    robot has moved by a fraction of a wavelength.
    """
    share: Floats = np.exp(-(10.0 ** (-margin_db / 10.0)))
    return share
