"""Distinguishes a robot that holds back for the sake of others from a robot that cannot find a way forward."""

from __future__ import annotations

from typing import Final

import numpy as np

from agents.robot.steering import terms
from planning.arrays import Floats

_ROOM_TERMS: Final = (
    terms.near_teammate,
    terms.detour,
    terms.near_person,
    terms.in_doorway,
    terms.past_person,
    terms.near_passer_by,
    terms.parked_in_door,
    terms.caught_in_door,
    terms.caught_in_corridor,
    terms.off_lane,
    terms.behind_door,
)
"""The cost terms that leave room to persons, passers-by and teammates."""

FOR_OTHERS: Final = frozenset((*terms.LINK_TERMS, *(term.__name__ for term in _ROOM_TERMS)))
"""The names of the cost terms that keep links, or leave room to persons and teammates."""

_OTHERS_ROWS: Final = [row for row, name in enumerate(terms.TERM_NAMES) if name in FOR_OTHERS]
_OWN_ROWS: Final = np.array([row for row, name in enumerate(terms.TERM_NAMES) if name not in FOR_OTHERS])
_PROGRESS_ROW: Final = terms.TERMS.index(terms.progress)


def defers(costs: Floats, wish: int) -> bool:
    """Whether a robot would make more progress without the cost terms in :data:`FOR_OTHERS`.

    ``costs`` (t, c) has each term's costs of c rollouts, and ``wish`` is the index of the rollout that the pilot (the
    local planner) prefers. A *rollout* is a simulated motion of the robot.
    """
    wished: list[float] = costs[:, wish].tolist()
    alone: list[float] = costs[:, costs.take(_OWN_ROWS, axis=0).sum(axis=0).argmin()].tolist()
    return alone[_PROGRESS_ROW] < wished[_PROGRESS_ROW] and any(wished[row] < alone[row] for row in _OTHERS_ROWS)
