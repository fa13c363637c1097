"""Type aliases of arrays. Docstrings give shape, unit and frame, e.g. ``(n, 2) float, metres, map frame``."""

from __future__ import annotations

from typing import TypeAlias

import numpy as np
from numpy.typing import NDArray

Floats: TypeAlias = NDArray[np.float64]
Ints: TypeAlias = NDArray[np.int64]
