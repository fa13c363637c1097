"""Describes the errors that the team has found in its radios, as sentences for the log."""

from __future__ import annotations

from typing import Final

import numpy as np

from estimation.measurements.learned_bounds import LearnedBounds, Span

NOTABLE_M: Final = 0.02
"""The log mentions the offset of a radio only if it is at least this large."""


def findings(known: LearnedBounds, peer: str, speaks_for_all: bool) -> dict[str, str]:
    """Subject → a sentence, for each way in which the radios exceed their stated error bound.

    Args:
        known: what has been learned from the ranges.
        peer: the peer whose radio is described.
        speaks_for_all: whether to add the findings that concern all radios.
    """
    sentences = {}
    own = dict(known.spans).get(peer)
    if own is not None:
        sentences["own"] = f"{peer}'s ranges {_describe(own)}"

    if speaks_for_all and known.through_walls and not known.told_of_walls:
        sentences["walls"] = (
            "ranges pass through walls or contradict each other, so a range no longer proves line of sight"
        )
    if speaks_for_all and known.wall_span is not None:
        sentences["late"] = f"ranges through walls {_describe(known.wall_span)}"
    if speaks_for_all and known.common is not None:
        error_m = known.correction.error_m(float(np.mean(known.common.distances_m)))
        if abs(error_m) > known.correction.wider_m:
            sentences["common"] = (
                f"all ranges to the person read {_off(error_m)}, as if the person's radio were biased; "
                "the estimate allows for this"
            )
    return sentences


def _describe(span: Span) -> str:
    middle = 0.5 * (span.low + span.high)
    half = 0.5 * (span.high - span.low)
    if abs(middle) < NOTABLE_M:
        return f"are up to {half:.2f} m off; the estimate allows for this"
    return f"read {_off(middle)}; after correction they are up to {half:.2f} m off"


def _off(error_m: float) -> str:
    return f"{abs(error_m):.2f} m {'long' if error_m > 0.0 else 'short'}"
