"""The election timeout: how long a voter without a leader waits before it tries to become the leader.

The voter with the shortest timeout usually wins, so the timeout is how the election prefers a voter with little load.
Safety does not depend on the timeout, and no voter becomes a candidate while it hears a leader. The timeout is::

    by_load  = 1 - log(load) / log(IDLE)
    share    = by_load + min(CHANCE_PER_VOTER * voters, 1) * (chance - by_load)
    overload = max(load - OVERLOADED, 0) / (1 - OVERLOADED)
    timeout  = least_s + (most_s - least_s) * share + OVERLOADED_S * overload

Here ``load`` is clipped to the range from ``IDLE`` to 1, and ``overload`` is 0 for the voter that is listed first.
"""

from __future__ import annotations

import math
from typing import Final

from protocol.election.times import WAITING_S

IDLE: Final = 0.03
"""Least load that counts, as a share of the time. Above this load, each doubling of the load adds the same time to the
timeout."""

OVERLOADED = 0.8
"""Load above which a robot counts as overloaded, as a share of the time."""

OVERLOADED_S = 0.5
"""Extra timeout of a robot at full load. The usual timeouts differ too little to hold such a robot back, because the
delays of its control loop are longer than those differences."""

CHANCE_PER_VOTER: Final = 0.03
"""The random share of the timeout is this number times the number of voters, and at most 1. So in a large team, few
voters with equal loads become candidates at once."""


def patience_s(chance: float, load: float | None, voters: int, *, is_first: bool) -> float:
    """The timeout in seconds, within :data:`~protocol.election.times.WAITING_S` unless the voter is overloaded.

    Args:
        chance: a random number from 0 to 1.
        load: the share of the time in which the voter is busy. If it is None, the timeout is wholly random.
        voters: the number of voters on the roster.
        is_first: whether the roster lists this voter first.
    """
    least_s, most_s = WAITING_S[not is_first]
    share = chance
    if load is not None:
        by_load = 1.0 - math.log(min(max(load, IDLE), 1.0), IDLE)
        share = by_load + min(CHANCE_PER_VOTER * voters, 1.0) * (chance - by_load)

    overload = 0.0 if load is None or is_first else max(min(load, 1.0) - OVERLOADED, 0.0) / (1.0 - OVERLOADED)
    return least_s + (most_s - least_s) * share + OVERLOADED_S * overload
