"""The figures of a mission in a building, in words: the storey that was shown, and the robots at stairs and lifts."""

from __future__ import annotations

from collections.abc import Collection, Iterator

from launcher.review.judging.locating.report_estimate import describe_storeys
from launcher.review.judging.report import Metrics
from launcher.wording import counted


def tell_storeys(missions: Collection[Metrics]) -> Iterator[tuple[str, str]]:
    """Yield headings and texts on the storeys and the stairs in some missions; nothing on a single floor."""
    if text := describe_storeys([metrics.estimate for metrics in missions if metrics.estimate is not None]):
        yield "Storey", text
    if any(metrics.falls is not None for metrics in missions):
        yield "Stairs", _describe_conduct(missions)


def _describe_conduct(missions: Collection[Metrics]) -> str:
    falls = sum(metrics.falls or 0 for metrics in missions)
    parts = [counted(falls, "fall") if falls else "no fall"]
    if shared := [metrics.shared_flights for metrics in missions if metrics.shared_flights is not None]:
        an_agent = next(iter(missions)).naming.a
        who = f"robots entered a flight of stairs with {an_agent} on it {counted(sum(shared), 'time')}"
        parts.append(who if sum(shared) else f"no robot entered a flight of stairs with {an_agent} on it")
    if entries := sum(metrics.lift_entries or 0 for metrics in missions):
        parts.append(f"robots entered a lift {counted(entries, 'time')}")
    return "; ".join(parts)
