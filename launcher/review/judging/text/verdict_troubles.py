"""The entries of a verdict on what went wrong, and on the injected faults."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from itertools import groupby
from typing import Final

from launcher.review.judging.breaks.break_rules import RELIEVE_HOST
from launcher.review.judging.breaks.injected_faults import InjectedFault
from launcher.review.judging.figures.setbacks import SETBACKS, SetbackKind
from launcher.review.judging.report import Metrics
from launcher.review.judging.safety.zone_entries import describe_zone_entry
from launcher.review.judging.text.figure_text import OVERLOADED_S
from launcher.review.judging.text.measured_missions import Entry, MeasuredMissions, with_seed
from launcher.review.trace.maydays import describe_mayday
from launcher.review.trace.unrecorded_spans import describe_unrecorded
from launcher.wording import counted

MOST_FAULTS: Final = 2
"""Number of injected faults that a verdict names without ``--verbose``."""

MOST_NOTED: Final = 2
"""Number of a run's ``noted_failures`` that a verdict names. ``--json`` has all."""

_REMEDIES: Final[Mapping[SetbackKind, str]] = {
    "peer_lost": "check its power and its radio, and read its log",
    "stall": "put a router where the advice said to wait; --verbose says what the robots waited for",
    "sent_back": "put a router where the advice said to go back, or add a robot",
    "person_stuck": "clear the passages; `sightline check` names the doors that are too narrow",
    "robot_gave_up": "free that robot, and check its scanner and its link to the leader",
    "outside_set": "raise the scenario's bounds on the errors of ranges and on the walking speed",
    "full_channel": "send fewer pictures and less voice, or lower rate_hz in [ranging]",
}
"""Remedies for the kinds of incident that are not breaks, and whose own text has no remedy."""

_FROM_SLOW_HOSTS: Final = ("messages_failed", "full_channel")
"""The kinds of incident that an overloaded host explains."""


def tell_maydays(missions: MeasuredMissions) -> Iterator[Entry]:
    """Yield an entry for each call for help."""
    for seed, metrics in missions.items():
        for call in metrics.maydays:
            yield "MAYDAY", f"{with_seed(missions, seed)}{describe_mayday(call).rstrip()} “{call.text}”"


def tell_unrecorded(missions: MeasuredMissions) -> Iterator[Entry]:
    """Yield an entry for each time of which records are missing."""
    for metrics in missions.values():
        yield from (("UNRECORDED", describe_unrecorded(span)) for span in metrics.unrecorded)


def tell_failures(missions: MeasuredMissions) -> Iterator[Entry]:
    """Yield the number of failures. The commands list the failures themselves on stderr."""
    every = missions.values()
    if failures := sum(len(metrics.failures) for metrics in every):
        yield "Failures", str(failures)
    else:
        yield "Failures", "none: no collision, broken safety rule or exception was recorded"


def tell_incidents(missions: MeasuredMissions) -> Iterator[Entry]:
    """Yield one mission's incidents, the worst first.

    For several missions, yield the first incident of each kind, and how often that kind occurred.
    """
    found = [(seed, incident) for seed, metrics in missions.items() for incident in metrics.incidents]
    found.sort(key=lambda entry: SETBACKS.index(entry[1].kind))

    for kind, group in groupby(found, key=lambda entry: entry[1].kind):
        same = list(group)
        if len(missions) == 1:
            yield from (("INCIDENT", incident.text) for _, incident in same)
        else:
            seed, first = same[0]
            yield "INCIDENT", f"in {len(dict(same))} of {len(missions)} missions; with seed {seed}, {first.text}"
        if kind in _FROM_SLOW_HOSTS and all(_is_overloaded(missions[seed]) for seed, _ in same):
            yield "  remedy", RELIEVE_HOST
        elif kind in _REMEDIES:
            yield "  remedy", _REMEDIES[kind]


def _is_overloaded(metrics: Metrics) -> bool:
    return metrics.lateness is not None and metrics.lateness.p99_s > OVERLOADED_S


def tell_injected_faults(missions: MeasuredMissions, *, is_whole: bool = False) -> Iterator[Entry]:
    """Yield the faults that were caused on purpose, in the first mission that has any."""
    struck = [seed for seed, metrics in missions.items() if metrics.injected_faults]
    if not struck:
        return

    metrics = missions[struck[0]]
    texts = [_describe_injected(fault, metrics) for fault in metrics.injected_faults]
    if len(missions) > 1:
        texts[0] = f"in {len(struck)} of {len(missions)} missions; with seed {struck[0]}, {texts[0]}"
    if not is_whole and len(texts) > MOST_FAULTS:
        texts[MOST_FAULTS - 1 :] = [f"{texts[MOST_FAULTS - 1]}; and {len(texts) - MOST_FAULTS} more"]
    yield from (("Fault", text) for text in texts)


def _describe_injected(fault: InjectedFault, metrics: Metrics) -> str:
    why = "as the scenario orders" if fault.is_planned else "on purpose"
    is_lost = fault.until_s is None and any(one.is_injected and one.who in fault.who for one in metrics.setbacks)
    suffix = "; it stays out" if is_lost else ""
    return f"at {fault.at_s:.1f} s, {fault.text}, {why}{suffix}"


def tell_zones(missions: MeasuredMissions) -> Iterator[Entry]:
    """Yield the first entry of a robot into a keep-out zone that is no failure, and the number of further ones."""
    entries = [
        (seed, entry) for seed, metrics in missions.items() for entry in metrics.zone_entries or () if not entry.fails
    ]
    if entries:
        seed, first = entries[0]
        more = f" (and {len(entries) - 1} more)" if len(entries) > 1 else ""
        yield "Zones", f"{with_seed(missions, seed)}{describe_zone_entry(first)}{more}"


def tell_errors(missions: MeasuredMissions) -> Iterator[Entry]:
    """Yield the number of errors in the logs, and the first error."""
    if errors := sum(metrics.errors for metrics in missions.values()):
        seed, metrics = next((seed, metrics) for seed, metrics in missions.items() if metrics.errors)
        yield "Log", f"{counted(errors, 'error')}; {with_seed(missions, seed)}first {metrics.first_errors[0]}"


def tell_drivers(missions: MeasuredMissions) -> Iterator[Entry]:
    """Yield the first fault of each robot's driver."""
    firsts: dict[str, str] = {}
    for text in (text for metrics in missions.values() for text in metrics.driver_troubles):
        firsts.setdefault(text.split(": ")[1], text)  # as in "3.0 s: driver of robot1: ..."
    yield from (("Driver", f"first at {text}") for text in firsts.values())


def tell_notes(missions: MeasuredMissions) -> Iterator[Entry]:
    """Yield a note on what else affects the figures, such as a slow host, or rules that are newer than the run."""
    every = missions.values()
    notes = []
    if troubles := sum(len(metrics.driver_troubles) for metrics in every):
        notes.append(f"drivers reported {counted(troubles, 'fault')}")
    if (factor := min(metrics.real_time_factor for metrics in every)) < 1.0:
        notes.append(f"mission time passed at {100.0 * factor:.0f} % of real time")
    if any(map(_is_overloaded, every)):
        notes.append("the host was too slow for this team")
    if noted := [text for metrics in every for text in metrics.noted_failures]:
        more = f" (and {len(noted) - MOST_NOTED} more)" if len(noted) > MOST_NOTED else ""
        notes.append(f"a run of this version would fail, because {'; '.join(noted[:MOST_NOTED])}{more}")
    if notes:
        yield "Note", "; ".join(notes)
