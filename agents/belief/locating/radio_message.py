"""Converts what is known of the radios' errors between messages and the shared log of ranges."""

from __future__ import annotations

from dataclasses import replace
from typing import Final

import numpy as np

from estimation.measurements.common_error import CommonError, Correction, Remainder
from estimation.measurements.learned_bounds import Check, LearnedBounds, Span
from protocol.messages import KnownRadios, RadioErrors, RangeCheck, SharedError

ROUNDING_M: Final = 1e-6
"""Tolerance for rounding: a received error interval may be this much narrower than the mission states."""

COVARIANCE_TOLERANCE: Final = 1e-6
"""Tolerance for the symmetry and the eigenvalues of a received covariance, relative to its largest entry."""


def checks_to_wire(checks: tuple[Check, ...]) -> tuple[RangeCheck, ...]:
    """Convert checks (ranges to team members at known distances) to their form in a message."""
    return tuple(RangeCheck(**one._asdict()) for one in checks)


def checks_of(said: tuple[RangeCheck, ...]) -> tuple[Check, ...]:
    """The checks in a message."""
    return tuple(Check(one.range_m, one.distance_m, one.hidden, one.answered) for one in said)


def radios_to_wire(known: LearnedBounds) -> KnownRadios:
    """Convert what is known of the radios to a message, without loss."""
    errors = dict(known.errors)
    spans = dict(known.spans)
    return KnownRadios(
        radios=tuple(
            RadioErrors(owner=owner, errors_m=errors.get(owner, ()), span_m=spans.get(owner))
            for owner in sorted({*errors, *spans})
        ),
        hidden_m=known.hidden,
        silences=known.silences,
        hidden_span_m=known.wall_span,
        unseen=known.unseen,
        contradictions=known.contradictions,
        counted=known.counted,
        distrusted=known.distrusted,
        common=None if known.common is None else _common_to_wire(known.common),
        correction=known.correction,
        misread=known.misread,
        next_s=known.next_s,
    )


def _common_to_wire(common: CommonError) -> SharedError:
    return SharedError(
        time_s=common.time_s,
        mean=tuple(common.mean.tolist()),
        covariance=tuple(common.covariance.ravel().tolist()),
        scatter_m2=common.scatter_m2,
        remainders_m=common.remainders,
        surprises=common.surprises,
    )


def _common_of(said: SharedError) -> CommonError:
    covariance = np.array(said.covariance).reshape(6, 6)
    largest = float(np.abs(covariance).max())
    if np.abs(covariance - covariance.T).max() > COVARIANCE_TOLERANCE * largest or said.scatter_m2 <= 0.0:
        raise ValueError("the covariance is not symmetric, or the scatter is not positive; ignore this message")
    if np.linalg.eigvalsh(covariance)[0] < -COVARIANCE_TOLERANCE * largest:
        raise ValueError("the covariance has a negative variance; ignore this message")

    remainders = tuple(Remainder(*one) for one in said.remainders_m)
    return CommonError(said.time_s, np.array(said.mean), covariance, said.scatter_m2, remainders, said.surprises)


def radios_of(said: KnownRadios | None, stated: LearnedBounds) -> LearnedBounds:
    """What is known of the radios according to a message.

    Args:
        said: the message; None: nothing is known but what the mission states.
        stated: what the mission states of the radios.

    Raises:
        ValueError: the message narrows the stated bound, or its covariance is invalid. No correct peer does so.
    """
    if said is None:
        return stated
    spans = (*(one.span_m for one in said.radios), said.hidden_span_m)
    if any(span is not None and not span[1] - span[0] >= 2.0 * stated.bound_m - ROUNDING_M for span in spans):
        raise ValueError("an error interval is narrower than the stated bound; ignore this message")

    return replace(
        stated,
        errors=tuple((one.owner, one.errors_m) for one in said.radios),
        spans=tuple((one.owner, Span(*one.span_m)) for one in said.radios if one.span_m is not None),
        hidden=said.hidden_m,
        silences=said.silences,
        wall_span=None if said.hidden_span_m is None else Span(*said.hidden_span_m),
        unseen=said.unseen,
        contradictions=said.contradictions,
        counted=said.counted,
        distrusted=said.distrusted,
        common=None if said.common is None else _common_of(said.common),
        correction=Correction(*said.correction),
        misread=said.misread,
        next_s=said.next_s,
    )
