"""The yardstick's table, and the comparison of two commits tour by tour."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from statistics import mean

from tests.figures.table import Table, percent, with_interval
from tests.yardstick.kept import Result
from tests.yardstick.rows import ROWS

TITLES = (
    "team and conditions", "simulated walks", "time in contact, %", "contact in the worst walk, %",
    "longest loss of contact, s", "person's progress towards goals, m/min", "person's goals: reached; given up",
    "contact with the base station alone, %", "contact with dropped radios instead of robots, %",
)  # fmt: skip

MEAN_FALLS, ROW_FALLS = 0.01, 0.03
"""A change is worse if mean contact falls by the first share. A row that falls by more than the second is traced."""

KEPT_PROGRESS = 0.75
"""A row has to keep this share of its progress, so that nobody wins by telling the person to wait."""


def tabulate(results: Mapping[str, Result]) -> Table:
    rows, notes = [], []
    for row, names in _by_row(results).items():
        tours = [results[name] for name in names]
        baselines = ([one.no_relays for one in tours], [one.breadcrumbs for one in tours])
        rows.append((
            ROWS[row].title, str(len(tours)), with_interval(one.contact for one in tours),
            percent(min(one.contact for one in tours)), f"{max(one.longest_break_s for one in tours):.1f}",
            f"{mean(one.progress_m_min for one in tours):.0f}",
            "; ".join(str(sum(counts)) for counts in zip(*(one.goals for one in tours if one.goals), strict=True)),
            *(percent(None if None in shares else mean(shares)) for shares in baselines),
        ))  # fmt: skip
        spared = [name for name in names if ROWS[row].has_death and not results[name].deaths]
        notes += [f"In `{name}` no robot became a relay, so none died." for name in spared]
    failures = [f"`{name}`: {failure}" for name, one in results.items() for failure in one.failures]
    return Table(TITLES, rows, notes, is_headline=True, failures=failures)


def compare(before: Mapping[str, Result], now: Mapping[str, Result]) -> Table:
    """The changes in the tours that both have. The table's failures say why ``now`` cannot be called no worse."""
    changes = {name: one.contact - before[name].contact for name, one in now.items() if name in before}

    def line(title: str, names: list[str]) -> tuple[str, ...]:
        sides = [[side[name] for name in names] for side in (before, now)]
        return (
            title,
            " → ".join(percent(mean(one.contact for one in side)) for side in sides),
            with_interval((changes[name] for name in names), "+"),
            " → ".join(f"{max(one.longest_break_s for one in side):.1f}" for side in sides),
            " → ".join(f"{mean(one.progress_m_min for one in side):.0f}" for side in sides),
        )

    lines, failures = [], []
    for row, names in _by_row(changes).items():
        lines += [*(line(name, [name]) for name in names), line(f"**{row}**", names)]
        if round(mean(changes[name] for name in names), 6) < -ROW_FALLS:
            failures.append(f"the row {row} falls by more than three points; run it with more seeds, and trace it")
        progress_before, progress = (mean(side[name].progress_m_min for name in names) for side in (before, now))
        if progress < KEPT_PROGRESS * progress_before:
            failures.append(f"the person of the row {row} loses more than a quarter of their progress")
    if lacking := len(now) - len(changes):
        failures.append(f"the other commit lacks {lacking} of these tours; measure them there")
    if changes:
        lines.append(line("**all tours**", [*changes]))
        if round(mean(changes.values()), 6) <= -MEAN_FALLS:
            failures.append("the mean over all tours falls by a point or more")
    notes = [] if failures else ["In these tours, this tree is no worse."]
    titles = "tour", "in contact, %", "change, points", "longest break, s", "progress, m/min"
    return Table(titles, lines, notes, failures=failures)


def _by_row(names: Iterable[str]) -> dict[str, list[str]]:
    rows = {row: [name for name in names if name.startswith(f"{row}/")] for row in ROWS}
    return {row: own for row, own in rows.items() if own}
