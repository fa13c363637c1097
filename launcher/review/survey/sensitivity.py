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
"""Number of successive reports over which a link has to hold. The median of their signals counts, because a single weak
report may be due to fading."""

FADES_DB: Final = 6.0
"""A link has faded out if its last signal was at most this far above the weakest signal at which any link has held. A
link with a stronger last signal broke at a wall."""

LOSSY_SHARE: Final = 0.85
"""A link counts as faded out only if its last delivery ratio was at most this. The signal alone does not tell, because
among thick walls even the weakest link may be strong."""

LEAST_BREAKS: Final = 2
"""Least number of fade-outs from which the sensitivity is inferred. A single break may have a cause other than a weak
signal."""

JOINED_S: Final = 3.0
"""Longest time between two reports that count as successive."""


class Sensitivity(NamedTuple):
    """A value for ``radio.sensitivity_dbm``."""

    dbm: float
    """The weakest signal at which a link has steadily delivered half of its packets."""
    breaks: int
    """How often a link has faded out. If this is 0, ``dbm`` is only a bound: the radios may hear weaker signals."""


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
    for ends, own_dbm in last_dbm.items():  # both ends report the same breaks, so the greater count is used
        by_link |= Counter({frozenset(ends): int(np.count_nonzero(own_dbm <= min(held_dbm) + FADES_DB))})
    faded = by_link.total()
    return Sensitivity(float(np.ceil(min(held_dbm))), faded if faded >= LEAST_BREAKS else 0)
