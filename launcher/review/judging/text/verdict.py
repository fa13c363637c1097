"""Writes the verdict, which says on one screen how a mission went.

It can also cover several missions that differ only in their seeds.

The verdict says how much contact there was, how the person got on, how well they were located, and what failed. The
worst news comes first.
"""

from __future__ import annotations

from typing import Final

from launcher.review.judging.text.measured_missions import Entry, MeasuredMissions
from launcher.review.judging.text.verdict_contact import tell_breaks, tell_contact, tell_crew
from launcher.review.judging.text.verdict_figures import tell_batteries, tell_further_figures, tell_weights
from launcher.review.judging.text.verdict_layout import lay_out
from launcher.review.judging.text.verdict_leader import tell_leader
from launcher.review.judging.text.verdict_person import tell_estimator, tell_located, tell_progress
from launcher.review.judging.text.verdict_troubles import (
    tell_drivers,
    tell_errors,
    tell_failures,
    tell_incidents,
    tell_injected_faults,
    tell_maydays,
    tell_notes,
    tell_unrecorded,
    tell_zones,
)

MOST_LINES: Final = 20
"""Length of a verdict in a terminal, with the lines that name files. Maydays, failures and incidents may exceed this
length."""


def tell_verdict(missions: MeasuredMissions, most_lines: int | None = MOST_LINES) -> list[Entry]:
    """Return the entries of the verdict, in their order.

    Args:
        missions: seed → figures.
        most_lines: the number of lines of a terminal that the entries may take, besides maydays and incidents. The
            least important entries are left out. With None, the verdict has all figures, and the details of each break.
    """
    is_whole = most_lines is None
    has_failed = any(metrics.failures for metrics in missions.values())
    failures = [*tell_failures(missions)]

    urgent = [*tell_maydays(missions), *tell_unrecorded(missions)]
    urgent += [*(failures if has_failed else []), *tell_incidents(missions)]
    contact = [*tell_contact(missions)]
    person = [*tell_progress(missions), *tell_located(missions)]
    weights = [*tell_weights(missions)]
    no_failures = [] if has_failed else failures
    breaks = [*tell_breaks(missions, is_whole=is_whole)]

    troubles = [*tell_zones(missions), *tell_injected_faults(missions, is_whole=is_whole), *tell_errors(missions)]
    troubles += [*tell_drivers(missions), *tell_notes(missions), *tell_leader(missions)]
    crew = [*tell_crew(missions)]
    figures = [*tell_estimator(missions), *tell_batteries(missions)]
    if most_lines is None:
        figures += tell_further_figures(missions)
    else:
        room = most_lines - len(lay_out([*contact, *person, *weights, *no_failures, *breaks]))
        troubles, room = _take(troubles, room)
        room -= len(lay_out(urgent))  # an urgent entry displaces figures, but no trouble
        crew, room = _take(crew, room)
        figures, room = _take(figures, room)

    return [*urgent, *contact, *crew, *person, *weights, *figures, *no_failures, *troubles, *breaks]


def _take(entries: list[Entry], room: int) -> tuple[list[Entry], int]:
    """Return the entries that fit into a number of lines, earlier ones first, and the number of lines left."""
    taken = []
    for entry in entries:
        if (length := len(lay_out([entry]))) <= room:
            taken.append(entry)
            room -= length
    return taken, room
