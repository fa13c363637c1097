"""What a person would have without robots: radios that they drop on the same walk, under the same true radio.

The model flatters breadcrumbs. It knows each link's true delivery at once, ignores airtime, and lets no radio die.
"""

from __future__ import annotations

from collections.abc import Callable

import numpy as np

from planning.radio.coverage import LIVE_SHARE

DROPS_BELOW = (0.8, 0.55)
"""The person drops a radio when their best link delivers less. On each walk, the better of these rules counts."""


def contact_with_breadcrumbs(deliver: Callable, base, walk: np.ndarray, radios: int) -> float:
    """The share of a walk (t, 2) in contact. ``deliver`` gives the delivery (t,) between pairs of positions."""

    def hear(place) -> np.ndarray:
        return deliver(np.tile(place, (len(walk), 1)), walk)

    from_base = hear(base)

    def drop_below(share: float) -> float:
        best = from_base.copy()
        left = radios
        for step in range(1, len(walk)):
            if left and best[step] < share and best[step - 1] >= LIVE_SHARE:  # it falls where the link still held
                best[step:] = np.maximum(best, hear(walk[step - 1]))[step:]
                left = left - 1
        return float(np.mean(best >= LIVE_SHARE))

    return max(map(drop_below, DROPS_BELOW))
