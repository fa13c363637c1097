"""Distinguishes a robot that holds back for the sake of others from a robot that cannot find a way forward."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Final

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


def defers(costs: Mapping[str, Floats], wish: int) -> bool:
    """Whether a robot would make more progress without the cost terms in :data:`FOR_OTHERS`.

    ``costs`` has each term's costs (c,) of c rollouts, and ``wish`` is the index of the rollout that the pilot (the
    local planner) prefers. A *rollout* is a simulated motion of the robot.
    """
    alone = terms.add_up(cost for name, cost in costs.items() if name not in FOR_OTHERS).argmin()
    spares = any(cost[wish] < cost[alone] for name, cost in costs.items() if name in FOR_OTHERS)
    return spares and bool(costs["progress"][alone] < costs["progress"][wish])
