"""Completes an estimate in an older format with the bound and the sentence that pages show."""

from __future__ import annotations

from msgspec import structs

from agents.reporting.whereabouts import disc_around, tell_where
from protocol.messages import Envelope, EstimateReport


def worded(envelope: Envelope) -> Envelope:
    """Add ``within_m`` and ``text`` to an estimate that lacks them. Return any other message unchanged."""
    estimate = envelope.body
    if not isinstance(estimate, EstimateReport) or (estimate.text and estimate.within_m is not None):
        return envelope
    if (disc := disc_around(estimate, 0.0, 0.0)) is None:
        return envelope
    return structs.replace(envelope, body=structs.replace(estimate, within_m=disc.radius_m, text=tell_where(disc)))
