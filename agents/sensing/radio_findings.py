"""Says in words what the team has learned of its radios."""

from __future__ import annotations

from typing import Final

import numpy as np

from estimation.measurements.learned_bounds import LearnedBounds, Span

NOTABLE_M: Final = 0.02
"""A smaller offset is not worth a word."""


def findings(known: LearnedBounds, peer: str, speaks_for_all: bool) -> dict[str, str]:
    """What breaks the stated bound, a sentence for each subject.

    Args:
        known: what the ranges so far tell.
        peer: whose radio is spoken of.
        speaks_for_all: whether to say what concerns all radios, too.
    """
    said = {}
    own = dict(known.spans).get(peer)
    if own is not None:
        said["own"] = f"{peer}'s ranges {_describe(own)}"
    if speaks_for_all and known.through_walls and not known.told_of_walls:
        said["walls"] = "ranges pass through walls or contradict each other, so a range no longer proves line of sight"
    if speaks_for_all and known.wall_span is not None:
        said["late"] = f"ranges through walls {_describe(known.wall_span)}"
    if speaks_for_all and known.common is not None:
        error_m = known.correction.error_m(float(np.mean(known.common.distances_m)))
        if abs(error_m) > known.correction.wider_m:
            said["common"] = (
                f"all ranges to the person read {_off(error_m)}, as if the person's radio were biased; "
                "the estimate allows for this"
            )
    return said


def _describe(span: Span) -> str:
    middle = 0.5 * (span.low + span.high)
    half = 0.5 * (span.high - span.low)
    if abs(middle) < NOTABLE_M:
        return f"are up to {half:.2f} m off; the estimate allows for this"
    return f"read {_off(middle)}; after correction they are up to {half:.2f} m off"


def _off(error_m: float) -> str:
    return f"{abs(error_m):.2f} m {'long' if error_m > 0.0 else 'short'}"
