"""Joins the signals of the persons' links to the paths that the persons may have walked."""

from __future__ import annotations

import math
from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from typing import Final

import numpy as np

from launcher.review.survey.link_histories import LinkHistory
from launcher.review.survey.stepped_walk import LEG_S
from launcher.review.survey.whereabouts import Whereabouts
from planning.environment import Environment
from planning.radio.tracked_fit import Leg

STRAYS: Final = 16
"""Number of other parts of the walk that serve as alternative positions of the person."""


def list_legs(
    person: str,
    histories: Sequence[LinkHistory],
    located: Mapping[str, Whereabouts],
    floor: Environment,
    power_dbm: float,
    silent_dbm: float,
) -> Iterator[Leg]:
    """Yield the legs of one person, by time. A link that is silent counts as weaker than ``silent_dbm``."""
    own = located[person]
    rng = np.random.default_rng(0)
    low, high = np.reshape(floor.bounds, (2, 2))
    for _, seconds in sorted(_gather(person, histories, located).items()):
        rows = np.array([own_row for _, own_row, _ in seconds.values()])
        others = np.stack([located[name].positions[row] for (name, *_), (row, _, _) in seconds.items()], axis=1)
        ends = np.stack([others, own.positions[rows].transpose(1, 0, 2)], axis=2)
        if ((ends < low - 1.0) | (ends > high + 1.0)).any():  # a peer may claim to be anywhere
            continue

        elsewhere = (rows + rng.integers(len(own.times_s), size=(STRAYS, 1))) % len(own.times_s)
        strays = np.stack([others[:STRAYS], own.positions[elsewhere, np.arange(STRAYS)[:, None]]], axis=2)
        signals_dbm = np.array([np.mean(signals) for _, _, signals in seconds.values()])
        links = np.unique([name for name, *_ in seconds], return_inverse=True)[1]
        yield Leg(ends, strays, power_dbm - np.nan_to_num(signals_dbm, nan=silent_dbm), np.isnan(signals_dbm), links)


def _gather(
    person: str, histories: Sequence[LinkHistory], located: Mapping[str, Whereabouts]
) -> dict[int, dict[tuple[str, int, bool], tuple[int, int, list[float]]]]:
    """Group a person's signals: leg → (other end, second, is silent) → (other end's row, person's row, signals)."""
    legs = defaultdict[int, dict[tuple[str, int, bool], tuple[int, int, list[float]]]](dict)
    own = located[person]
    for one in histories:
        other = one.other if one.peer == person else one.peer
        if person not in (one.peer, one.other) or other not in located:
            continue
        rows, is_known = located[other].find_rows(one.times_s)
        own_rows, is_placed = own.find_rows(one.times_s)
        for report in np.flatnonzero(is_known & is_placed & one.is_settled):
            second = round(own.times_s[own_rows[report]])
            signal_dbm = float(one.signals_dbm[report])
            entry = int(rows[report]), int(own_rows[report]), list[float]()
            legs[second // LEG_S].setdefault((other, second, math.isnan(signal_dbm)), entry)[2].append(signal_dbm)
    return legs
