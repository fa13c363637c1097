"""Chooses the lines of a verdict that a terminal shows without ``--verbose``."""

from __future__ import annotations

from typing import Final

from launcher.review.judging.report_crew import PersonFigures
from launcher.review.judging.verdict import MeasuredMissions, tell_verdict

_TROUBLES: Final = (
    "MAYDAY", "Failures", "INCIDENT", "Contact", "Worst", "Breaks", "Leader", "Note", "Driver", "Faults",
    "Log", "Warning",
)  # fmt: skip
_FIGURES: Final = ("Estimator", "Advice", "Alarms", "Storey", "Stairs", "Batteries", "Start", "Channel")
"""Headings by their weight. The persons of a crew stand between the two groups, and other headings are left out."""

_LAST: Final = "Located"
"""A verdict ends with where the team has located a person with steps."""

_ALWAYS: Final = (*_TROUBLES[:4], _LAST)
"""The first line of each of these headings is never left out."""

_MOST: Final = {"MAYDAY": 8, "INCIDENT": 2}
"""How many lines a heading may have, if more than one."""


def tell_short_verdict(missions: MeasuredMissions, most: int) -> list[tuple[str, str]]:
    """At most ``most`` ≥ 5 lines, each a heading and a text, the worst first."""
    every = missions.values()
    contact = {name: sum(_share(metrics.persons[name]) for metrics in every) for name in next(iter(every)).persons}
    headings = [*_TROUBLES, *sorted(contact, key=contact.__getitem__), *_FIGURES]
    if not any(metrics.errors for metrics in every):
        headings.remove("Log")
    if not any(metrics.failures for metrics in every):
        headings.sort(key=lambda heading: heading == "Failures")
    whole = tell_verdict(missions)
    lines = list[tuple[str, str]]()
    spare = most - len(dict(whole).keys() & _ALWAYS)
    for heading in (*headings, _LAST):
        texts = [text for other, text in whole if other == heading]
        reserved = int(heading in _ALWAYS)
        if kept := texts[: min(_MOST.get(heading, 1), spare + reserved)]:
            spare -= len(kept) - reserved
            kept[-1] += " (the details list more)" * (len(kept) < len(texts))
            lines += ((heading, text) for text in kept)
    return lines


def _share(person: PersonFigures) -> float:
    return person.measured.share if person.measured else person.counted.chain_connected or 0.0
