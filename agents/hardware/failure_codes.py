"""The values by which ranging radios report a failed measurement, in each unit that a radio may use."""

from __future__ import annotations

import math
from typing import Final

_CODES_M: Final = tuple((2**bits - 1) * unit_m for bits in (15, 16, 23, 24, 31, 32) for unit_m in (1.0, 0.01, 0.001))
"""The greatest values of signed and unsigned integer fields, in metres. For example, FiRa's UCI reports a failed range
as 65535 cm."""


def is_failure_code(range_m: float) -> bool:
    """Whether a range is a failure code. The tolerance covers single precision, and a projection onto the floor."""
    return any(math.isclose(range_m, code_m, rel_tol=1e-5) for code_m in _CODES_M)
