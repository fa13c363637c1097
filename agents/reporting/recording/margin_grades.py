"""The grades by which a recording and a report colour a person's path."""

from __future__ import annotations

import math
from collections.abc import Mapping
from typing import Final, Literal, TypeAlias

from agents.belief.links.link_margins import AMPLE_DB, FAILING_DB

MarginGrade: TypeAlias = Literal["ample", "weak", "failing", "unmeasured"]

GRADE_LABELS: Final[Mapping[MarginGrade, str]] = {
    "ample": f"margin ≥ {AMPLE_DB:g} dB",
    "weak": f"margin < {AMPLE_DB:g} dB",
    "failing": f"margin < {FAILING_DB:g} dB",
    "unmeasured": "margin unknown",
}


def grade_margin(margin_db: float) -> MarginGrade:
    """The grade of a margin. NaN and inf stand for a link whose signal nobody measures."""
    if not margin_db < math.inf:
        return "unmeasured"
    return "ample" if margin_db >= AMPLE_DB else "weak" if margin_db >= FAILING_DB else "failing"
