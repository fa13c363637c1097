"""Compares two commits tour by tour, and says whether the later one is no worse."""

from __future__ import annotations

from collections.abc import Mapping
from statistics import mean

from tests.figures.table import Table, with_interval
from tests.yardstick.kept import DEATH_S, Result
from tests.yardstick.rows import by_row
from tests.yardstick.tables import Results, column, list_failures

CONTACT_FALLS = 0.02
"""Contact may fall by two points."""

PROGRESS_FALLS = 0.05
"""Progress may fall by this share of itself. So nobody wins by telling the person to wait."""

WORST = 3
"""Number of walks that are named for their loss of contact."""

PAIRED = {"contact": "contact", "time held": "held", "right room": "right_room"}
"""The shares whose paired differences are given → their fields."""

COLUMNS = {
    "in contact, %": column("contact", form=".1%"),
    "lost by a death, s": column("lost_s"),
    "progress, m/min": column("progress_m_min"),
    "held, %": column("held", form=".1%"),
    "at a limit, %": column("at_limit", form=".1%"),
    "longest stall, s": column("longest_stall_s", max, ".0f"),
    "changes of advice": column("most_changes", max, "d"),
    "goals reached": column("goals_reached", sum, "d"),
    "goals given up": column("goals_given_up", sum, "d"),
    "of these, coverable": column("goals_coverable", sum, "d"),
    "further goals given up at a limit": column("goals_at_limit", sum, "d"),
    "goal jumps": column("goal_jumps", sum, "d"),
    "right room, %": column("right_room", form=".0%"),
    "hold-up, s": column("hold_up_s", max),
    "processor, s": column("processor_s", sum, ".0f"),
}


def compare(before: Results, now: Results) -> Table:
    """The changes in the tours that both have. The table's failures say why ``now`` cannot be called no worse.

    A tour whose team was refused before is shown, but not judged: its gain would hide the losses of all others.
    Walks of different durations are different walks, although they have one name.
    """
    shared = [name for name in now if name in before]
    paired = [name for name in shared if before[name].duration_s == now[name].duration_s]
    judged = [name for name in paired if before[name].has_run and now[name].has_run]

    def changes(names: list[str]) -> list[float]:
        """The change of contact in each tour, and in the minute after its deaths."""
        pairs = [(before[name], now[name]) for name in names]
        deaths = [(old.lost_s - new.lost_s) / DEATH_S for old, new in pairs if old.deaths and new.deaths]
        return [new.contact - old.contact for old, new in pairs] + deaths

    def line(title: str, names: list[str]) -> tuple[str, ...]:
        sides = [{name: side[name] for name in names} for side in (before, now)]
        return title, *(" → ".join(map(cell, sides)) for cell in COLUMNS.values()), with_interval(changes(names), "+")

    lines = []
    misses = []
    for row, names in by_row(paired).items():
        lines += [*(line(name, [name]) for name in names), line(f"**{row}**", names)]
    failures = list_failures(now)
    failures += [
        f"`{name}` is refused now: {why}" for name in paired if (why := now[name].refusal) and before[name].has_run
    ]
    if judged:
        lines.append(line("**all that ran in both**", judged))
        in_tours = mean(now[name].contact - before[name].contact for name in judged)
        if round(fall := -min(in_tours, mean(changes(judged))), 6) > CONTACT_FALLS:
            misses.append(f"contact falls by {100.0 * fall:.1f} points")
        old, new = (mean(side[name].progress_m_min for name in judged) for side in (before, now))
        if round(old - new - PROGRESS_FALLS * old, 6) > 0.0:
            misses.append(f"progress falls from {old:.1f} to {new:.1f} m/min")
    else:
        failures.append("no tour ran in both commits")
    notes = [f"Of these {len(now)} tours, {len(judged)} ran in both commits."]
    notes += _describe_differences({name: (before[name], now[name]) for name in judged})
    if lacking := len(now) - len(shared):
        notes.append(f"The other commit lacks {lacking}; measure them there to pool them.")
    if unequal := len(shared) - len(paired):
        notes.append(f"The comparison leaves out {unequal} whose duration differs in the other commit, or is unknown.")
    if any((before[name].goals_at_limit is None) != (now[name].goals_at_limit is None) for name in judged):
        notes.append("Only one of the commits counts the goals given up at a limit apart from the others.")
    if misses:
        notes.append("After a first miss, run both commits once with `SEEDS=1`. All their tours are then pooled.")
    elif not failures:
        notes.append("In those that ran in both, this commit is no worse.")
    return Table(("tour", *COLUMNS, "change with deaths, points"), lines, notes, failures=[*misses, *failures])


def _describe_differences(pairs: Mapping[str, tuple[Result, Result]]) -> list[str]:
    """The paired differences with their 95 % intervals, by the kind of link, and the walks that lose most contact."""
    notes = []
    for title, start in (("In all walks", ""), ("By radio", "short-radio"), ("By sight", "short-sight")):
        own = [pair for name, pair in pairs.items() if name.startswith(start)]
        parts = []
        for figure, field in PAIRED.items():
            values = [(getattr(old, field), getattr(new, field)) for old, new in own]
            if changes := [new - old for old, new in values if None not in (old, new)]:
                parts.append(f"{figure} {with_interval(changes, '+')}")
        if parts:
            notes.append(f"{title}, the paired differences in points are: {'; '.join(parts)}.")

    losses = sorted((new.contact - old.contact, name) for name, (old, new) in pairs.items())
    if worst := [f"`{name}` ({100.0 * change:+.1f})" for change, name in losses[:WORST] if change < 0.0]:
        notes.append(f"Contact falls most in {', '.join(worst)}.")
    return notes
