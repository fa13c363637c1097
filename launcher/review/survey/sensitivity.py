"""Estimates the weakest signal that the radios can use, from the signals at which their links lost packets."""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence
from typing import Final, NamedTuple

import numpy as np
from numpy.lib.stride_tricks import sliding_window_view

from launcher.review.survey.link_histories import LinkHistory
from planning.radio.coverage import LIVE_SHARE

STEADY: Final = 5
"""Number of reports in a row over whose median signal a link counts as having held. A single weak report may be due to
fading."""

FADES_DB: Final = 6.0
"""A link has faded out if its last signal was at most this far above the weakest signal that held. Other links broke at
a wall."""

LOSSY_SHARE: Final = 0.85
"""Greatest last delivery of a link that has faded out. Among thick walls, even the weakest link may be strong."""

LEAST_BREAKS: Final = 2
"""Least number of fade-outs that counts. A single break may have another cause than a weak signal."""

JOINED_S: Final = 3.0
"""Longest time between two reports that are in a row."""


class Sensitivity(NamedTuple):
    """A value for ``radio.sensitivity_dbm``."""

    dbm: float
    """The weakest signal at which a link has steadily delivered half of its packets."""
    breaks: int
    """How often a link has faded out. With 0, ``dbm`` is only a bound: the radios may hear weaker signals."""


def find_sensitivity(histories: Sequence[LinkHistory]) -> Sensitivity | None:
    """Return the sensitivity, or a bound on it; None if no link has held with a signal for some seconds."""
    held_dbm = []
    last_dbm = {}
    for one in histories:
        if len(one.times_s) < STEADY:
            continue
        in_a_row = sliding_window_view(np.diff(one.times_s), STEADY - 1).max(axis=1) <= JOINED_S
        signals_dbm = sliding_window_view(one.signals_dbm, STEADY)
        holds = in_a_row & (sliding_window_view(one.deliveries, STEADY).min(axis=1) > 0.0)
        holds &= sliding_window_view(one.deliveries, STEADY).mean(axis=1) >= LIVE_SHARE
        held_dbm += np.median(signals_dbm[holds], axis=1).tolist()
        breaks = one.is_heard[:-1] & ~one.is_heard[1:] & (np.diff(one.times_s) <= JOINED_S)
        last_dbm[one.peer, one.other] = one.signals_dbm[:-1][breaks & (one.deliveries[:-1] <= LOSSY_SHARE)]
    if not held_dbm:
        return None

    by_link = Counter[frozenset[str]]()
    for ends, own_dbm in last_dbm.items():  # both ends report the same breaks, so the greater count stands
        by_link |= Counter({frozenset(ends): int(np.count_nonzero(own_dbm <= min(held_dbm) + FADES_DB))})
    faded = by_link.total()
    return Sensitivity(float(np.ceil(min(held_dbm))), faded if faded >= LEAST_BREAKS else 0)
