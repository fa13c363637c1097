"""The shadowing of a radio link by furniture, people and pipes: a random field over both ends of the link.

A sum of sinusoids after Z. Wang, E. K. Tameh and A. R. Nix, Joint Shadowing Process in Urban Peer-to-Peer Radio
Channels, IEEE Transactions on Vehicular Technology 57 (2008). Moving either end changes the link equally, and
independently of the other: the correlation is exp(-(a + b) / D) after moves by a and b. D is 6 m, as in the indoor
office without sight of 3GPP TR 38.901, table 7.5-6.
"""

from __future__ import annotations

from typing import Final

import numpy as np

from planning.arrays import Floats

CORRELATED_M: Final = 6.0
"""Distance after which 1/e of the correlation is left."""

WAVES: Final = 128


class Shadowing:
    """A field of shadowing. The same two positions always have the same value, in both directions.

    Args:
        seed: the seed of the field.
        deviation_db: standard deviation over all positions.
    """

    def __init__(self, seed: int, deviation_db: float) -> None:
        rng = np.random.default_rng([seed, 0x5AD0])
        # Two-dimensional spectrum of exp(-a / D): a wave number is below k with probability 1 - 1 / sqrt(1 + (k D)²).
        number = np.sqrt((1.0 - rng.random((2, WAVES))) ** -2 - 1.0) / CORRELATED_M
        angle = rng.uniform(0.0, 2.0 * np.pi, (2, WAVES))
        first, second = np.stack([number * np.cos(angle), number * np.sin(angle)], axis=1)
        self._of_start = np.hstack([first, second])
        """(2, 2 WAVES), 1/m: the wave vectors at a link's start, for the link itself and then for the link reversed."""
        self._of_end = np.hstack([second, first])
        self._phases = np.tile(rng.uniform(0.0, 2.0 * np.pi, WAVES), 2)
        self._scale_db = deviation_db / np.sqrt(WAVES)

    def between(self, p: Floats, q: Floats) -> Floats:
        """Additional loss between ``p[i]`` and ``q[i]``, each (n, 2) metres: (n,) dB, 0 on average."""
        # Single precision is ten times as fast, and errs by far less than a radio can measure.
        waves = np.cos((p @ self._of_start + q @ self._of_end + self._phases).astype(np.float32))

        # One direction alone has a variance of WAVES / 2. The two are independent unless the ends are near each other.
        loss_db: Floats = self._scale_db * (waves[:, :WAVES] + waves[:, WAVES:]).sum(axis=1, dtype=np.float64)
        return loss_db
