"""The floor and the start time that the tests of orders share."""

from __future__ import annotations

import time

BEGAN_S = float(round(time.time()) + 86_400)
"""After the keys are made, however long the tests before these take."""


CORRIDOR = (6.0, -1.0), (7.0, -1.0), (7.0, 4.0), (6.0, 4.0)
