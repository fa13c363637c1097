"""Computes the greatest length of a radio link that has a line of sight."""

from __future__ import annotations

import math
from typing import Final

from planning.radio.coverage import LEAST_SHARE
from planning.radio.path_loss import distance_in_sight_m, fading_margin_db
from planning.radio.radio_model import RadioModel

RELIABLE_SHARE: Final = 0.5
"""Planned links deliver this share of packets even where shadowing costs one standard deviation."""


def reliable_reach_m(radio: RadioModel, *, weighed: bool = False) -> float:
    """The greatest length of a link that a team should plan with, metres; inf if any length will do.

    Args:
        radio: the model.
        weighed: whether to apply the radio's power budget even if its model is not ``path-loss``.
    """
    if radio.model != "path-loss" and not weighed:
        return radio.max_link_m or math.inf
    return min(radio.max_link_m or math.inf, _distance_m(radio, RELIABLE_SHARE, radio.shadowing_db))


def nominal_reach_m(radio: RadioModel) -> float:
    """The length, metres, beyond which a link without shadowing carries nothing; inf if there is no such length."""
    by_model_m = _distance_m(radio, LEAST_SHARE, 0.0) if radio.model == "path-loss" else math.inf
    return min(radio.max_link_m or math.inf, by_model_m)


def _distance_m(radio: RadioModel, share: float, further_loss_db: float) -> float:
    """The distance in sight at which this share of packets arrives."""
    return distance_in_sight_m(radio, radio.budget_db - further_loss_db - fading_margin_db(share))
