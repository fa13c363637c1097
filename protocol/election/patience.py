"""How long a voter without a leader waits before it stands. The first to stand usually wins.

This wait is the election's only preference. It has no part in safety, and nobody stands against a leader that is heard.
"""

from __future__ import annotations

import math
from typing import Final

from protocol.election.times import WAITING_S

IDLE: Final = 0.03
"""Smaller loads count as this one. Above it, each doubling of the load adds the same time to the wait."""

OVERLOADED = 0.8
OVERLOADED_S = 0.5
"""Above this load, a robot waits longer by up to so much. Its turns are then longer than the usual waits differ."""

CHANCE_PER_VOTER: Final = 0.03
"""The share of the wait that stays random grows with the team, so that few equal voters stand at once."""


def patience_s(chance: float, load: float | None, voters: int, *, is_first: bool) -> float:
    """The wait in seconds, within :data:`~protocol.election.times.WAITING_S` unless the voter is overloaded.

    Args:
        chance: a random number from 0 to 1.
        load: the share of its time for which the voter is at work; None leaves all to chance.
        voters: how many the roster has.
        is_first: whether it lists this voter first.
    """
    least_s, most_s = WAITING_S[not is_first]
    share = chance
    if load is not None:
        by_load = 1.0 - math.log(min(max(load, IDLE), 1.0), IDLE)
        share = by_load + min(CHANCE_PER_VOTER * voters, 1.0) * (chance - by_load)
    overload = 0.0 if load is None or is_first else max(min(load, 1.0) - OVERLOADED, 0.0) / (1.0 - OVERLOADED)
    return least_s + (most_s - least_s) * share + OVERLOADED_S * overload
