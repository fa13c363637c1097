"""Helpers that all parts of a verdict share. A verdict covers missions that differ only in their seeds."""

from __future__ import annotations

from collections.abc import Mapping
from typing import TypeAlias

from agents.core.naming import Naming
from launcher.review.judging.report import Metrics, Shares

MeasuredMissions: TypeAlias = Mapping[int, Metrics]
"""Seed → the figures of that mission. The mapping is never empty."""

Entry: TypeAlias = tuple[str, str]
"""A heading and its text. A terminal wraps the text if it is too long for a line."""


def first_of(missions: MeasuredMissions) -> Metrics:
    """Return the first mission. It stands for all missions in everything that depends only on the scenario."""
    return next(iter(missions.values()))


def naming_of(missions: MeasuredMissions) -> Naming:
    """Return the words by which sentences name the agents."""
    return first_of(missions).naming


def with_seed(missions: MeasuredMissions, seed: int) -> str:
    """Return the prefix of a text about one mission.

    The prefix names the seed, and is empty if there is only one mission.
    """
    return f"with seed {seed}, " if len(missions) > 1 else ""


def counted_shares(metrics: Metrics) -> tuple[Shares, str]:
    """Return the shares of time by which a mission is judged, and the words for that time.

    The time of the search for the person is excluded.
    """
    time = "the recorded time" if metrics.unrecorded else "the time"
    if metrics.since_found is not None:
        return metrics.since_found, f"{time} since {'everybody' if metrics.persons else metrics.naming.the} was found"
    if metrics.since_first_deployment is not None:
        return metrics.since_first_deployment, f"{time} since the first deployment"
    return metrics.whole_run, time
