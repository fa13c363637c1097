"""The yardstick's tables: a short one for the README, and the full ones for the page of measurements."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Callable, Mapping, Sequence
from pathlib import Path
from statistics import mean

from tests.figures.page import MEASUREMENTS_PAGE, blocks, write_block
from tests.figures.table import Table
from tests.yardstick.kept import DEATH_S, Result, read_results
from tests.yardstick.rows import (
    DRIVEN_ROWS,
    HEADLINE_ROWS,
    NO_STEPS,
    PLAIN_ROWS,
    ROWS,
    SHORT_ROWS,
    STEP_ROWS,
    by_row,
    is_fetched,
)

Results = Mapping[str, Result]
Column = Callable[[Results], str]
"""Makes a cell of the results of a row's tours."""

BLOCKS = {"yardstick": PLAIN_ROWS, "steps": STEP_ROWS, "driven": DRIVEN_ROWS}
"""A block of the page of measurements → its rows."""

WRITTEN_SEEDS = 1
"""Number of further seeds in the documents. It gives the README's rows four walks, and the others at least four."""


def column(field: str, combine: Callable = mean, form: str = ".1f") -> Column:
    """Combines a field over the tours that have it."""

    def cell(tours: Results) -> str:
        values = [value for one in tours.values() if (value := getattr(one, field)) is not None]
        return format(combine(values), form).removesuffix("%") if values else "–"

    return cell


def _contact_by_radio(*, is_traced: bool) -> Column:
    return lambda tours: column("contact", form=".1%")(
        {name: one for name, one in tours.items() if one.no_relays is not None and ("-traced" in name) == is_traced}
    )


def _deaths(tours: Results) -> list:
    return [death for one in tours.values() for death in one.deaths]


def _count_walks(tours: Results) -> str:
    """How many walks there are, and how long they lasted when they were measured."""
    counts = Counter(one.duration_s for one in tours.values())
    return ", ".join(f"{count} × {each_s:g} s" if each_s else str(count) for each_s, count in counts.items())


ADVICE = {
    "time held, %": column("held", form=".0%"),
    "time at a limit, %": column("at_limit", form=".0%"),
    "goals reached": column("goals_reached", sum, "d"),
    "goals given up": column("goals_given_up", sum, "d"),
    "longest stall, s": column("longest_stall_s", max, ".0f"),
    "changes of advice in the worst minute": column("most_changes", max, "d"),
    "further goals given up at a limit, without a step": column("goals_at_limit", sum, "d"),
}
PACE = {"pace, % of walking freely": column("pace", form=".0%")}
HEADLINE = {
    "time in contact, %": column("contact", form=".1%"),
    "longest break, s": column("longest_break_s", max, ".0f"),
    **PACE,
    "contact with dropped radios instead, %": column("breadcrumbs", form=".1%"),
}
CONTACT = {
    "simulated walks": _count_walks,
    "time in contact, %": column("contact", form=".1%"),
    "under the planner's formula, %": _contact_by_radio(is_traced=False),
    "under the traced radio, %": _contact_by_radio(is_traced=True),
    "in the worst walk, %": column("contact", min, ".1%"),
    "longest loss of contact, s": column("longest_break_s", max),
    "with the base station alone, %": column("no_relays", form=".1%"),
    "with dropped radios instead of robots, %": column("breadcrumbs", form=".1%"),
}
PERSON = {
    "person's progress towards goals, m/min": column("progress_m_min"),
    **PACE,
    "longest hold-up by a robot, s": column("hold_up_s", max),
    "right room, % of the time": column("right_room", form=".1%"),
    "median position error, m": column("error_median_m", form=".2f"),
    "95th percentile of the error, m": column("error_p95_m"),
}
DRIVEN = {
    "simulated drives": _count_walks,
    "time in contact, %": column("contact", form=".1%"),
    "in the worst drive, %": column("contact", min, ".1%"),
    "longest loss of contact, s": column("longest_break_s", max),
    "with the base station alone, %": column("no_relays", form=".1%"),
    "with dropped radios instead, %": column("breadcrumbs", form=".1%"),
    "progress towards goals, m/min": column("progress_m_min", form=".0f"),
    **PACE,
}
DEATHS = {
    "walks with failures of a relay": _count_walks,
    "failures": lambda tours: str(len(_deaths(tours))),
    "contact lost when a relay fails, s": column("lost_s"),
    "after the worst failure, s": lambda tours: f"{max(one.lost_s for one in _deaths(tours)):.1f}",
    f"failures not healed in {DEATH_S:.0f} s": lambda tours: str(sum(not one.is_healed for one in _deaths(tours))),
}
SHORT = {
    "simulated walks": _count_walks,
    "time in contact, %": column("contact", form=".1%"),
    "in the worst walk, %": column("contact", min, ".1%"),
    "contact lost when a relay fails, s": column("lost_s"),
    "progress, m/min": column("progress_m_min"),
    "time held, %": column("held", form=".0%"),
    "right room, % of the time": column("right_room", form=".1%"),
}
LOCATED = {
    "simulated walks": _count_walks,
    "right room, % of the time": column("right_room", form=".1%"),
    "median error, m": column("error_median_m"),
    "95th percentile, m": column("error_p95_m"),
    "person within the radius, %": column("within_radius", form=".1%"),
    "median radius, m": column("radius_median_m"),
    "track lost, %": column("lost", form=".1%"),
    "time in contact, %": column("contact", form=".1%"),
    "with dropped radios instead, %": column("breadcrumbs", form=".1%"),
    "progress, m/min": column("progress_m_min", form=".0f"),
    **PACE,
    "processor time of a walk, s": column("simulation_s", form=".0f"),
}


def _pick(results: Results, is_wanted: Callable[[str], bool]) -> Results:
    return {name: one for name, one in results.items() if is_wanted(name)}


def of_rows(results: Results, rows: Sequence[str]) -> Results:
    return _pick(results, lambda name: name.partition("/")[0] in rows)


def list_failures(results: Results) -> list[str]:
    return [f"`{name}`: {failure}" for name in sorted(results) for failure in results[name].all_failures]


def show_headline(root: Path, folder: Path) -> str:
    """The README's table of the headline rows, and its sentences on all rows, of the commit that the manual names."""
    kept = read_results(folder, find_commit(root))
    results = _pick(kept, lambda name: not is_fetched(name) and NO_STEPS not in name)
    shown = of_rows(results, HEADLINE_ROWS)
    failed = sum(bool(one.all_failures) for one in shown.values())
    failures = [f"{failed} of the {len(shown)} walks; the full tables say why."] if failed else []
    table = _tabulate(HEADLINE, shown, notes=_note_refusals(shown), failures=failures)

    walks = " or ".join(dict.fromkeys(map(_count_walks, _by_line(shown).values())))
    rows = list(_by_line(results).values())
    below = f"Walks in each row: {walks}. Over all {len(rows)} rows on our own floors, some with slower robots:"
    sentences = filter(None, (_tell_advice(rows), _tell_dropped_radios(rows)))
    return "\n".join((table, "", below, "", *(f"- {text}" for text in sentences)))


def _span(rows: Sequence[Results], field: str) -> str:
    """The least and the greatest mean of a share among some rows, in per cent."""
    cells = sorted({int(column(field, form=".0%")(row)) for row in rows})
    return f"{cells[0]} to {cells[-1]} %" if len(cells) > 1 else f"{cells[0]} %"


def _tell_advice(rows: Sequence[Results]) -> str:
    """What advice costs in the rows in which it is followed."""
    heeding = [row for row in rows if any(one.held is not None and one.pace is not None for one in row.values())]
    if not heeding:
        return ""

    walks = [walk for row in heeding for walk in row.values() if walk.held is not None]
    given_up = sum((walk.goals_given_up or 0) + (walk.goals_at_limit or 0) for walk in walks)
    reached = sum(walk.goals_reached or 0 for walk in walks)
    return (
        f"**Advice costs pace and goals.** Those who followed it were held for {_span(heeding, 'held')} of the time, "
        f"and kept {_span(heeding, 'pace')} of their pace. They gave up {given_up} of {given_up + reached} goals."
    )


def _tell_dropped_radios(rows: Sequence[Results]) -> str:
    compared = [[one for one in row.values() if one.breadcrumbs is not None] for row in rows]
    leads = [mean(one.breadcrumbs - one.contact for one in walks) for walks in compared if walks]
    if not leads:
        return ""
    wins = sum(lead > 0.0 for lead in leads)
    return f"**Dropped radios keep more contact than the team in {wins} of the {len(leads)} rows** with radio links."


def write_headline(root: Path, folder: Path) -> None:
    write_block(root / "README.md", "yardstick", f"\n{show_headline(root, folder)}\n")


def find_commit(root: Path) -> str:
    """The commit of the yardstick's results in the manual below ``root``; empty if it has none yet."""
    found = re.search(r"at commit (\w+)", blocks((root / MEASUREMENTS_PAGE).read_text(encoding="utf-8"))["yardstick"])
    return found[1] if found else ""


def show_in_full(results: Results) -> str:
    tables = []
    if plain := of_rows(results, PLAIN_ROWS):
        tables.append(_tabulate(CONTACT, plain, notes=_note_refusals(plain), failures=list_failures(plain)))
        tables.append(_tabulate(ADVICE, plain))
        tables.append(_tabulate(PERSON, plain))
    if with_deaths := {name: one for name, one in plain.items() if one.deaths}:
        tables.append(_tabulate(DEATHS, with_deaths))
    if located := of_rows(results, STEP_ROWS):
        tables.append(_tabulate(LOCATED, located, notes=_note_refusals(located), failures=list_failures(located)))
        tables.append(_tabulate(ADVICE, located))
    if driven := of_rows(results, DRIVEN_ROWS):
        tables.append(_tabulate(DRIVEN, driven, notes=_note_refusals(driven), failures=list_failures(driven)))
        tables.append(_tabulate(ADVICE, driven))
    if short := of_rows(results, SHORT_ROWS):
        tables.append(_tabulate(SHORT, short, notes=_note_refusals(short), failures=list_failures(short)))
    return "\n\n".join(tables)


def write_manual(root: Path, results: Results, commit: str) -> None:
    """Write the full tables of a commit's results into the manual below ``root``."""
    for block, rows in BLOCKS.items():
        own = of_rows(results, rows)
        minutes = sum(one.processor_s for one in own.values()) / 60.0
        machines = " and ".join(sorted({one.machine for one in own.values()}))
        command = f"make yardstick SEEDS={WRITTEN_SEEDS}" + " FETCHED=1" * any(map(is_fetched, own))
        again = ", with and without `NO_STEPS=1`" * any(NO_STEPS in name for name in own)
        origin = f"Measured by `{command}` at commit {commit}{again}, in {minutes:.0f} minutes of processor time"
        write_block(root / MEASUREMENTS_PAGE, block, f"\n{show_in_full(own)}\n\n{origin}, on {machines}.\n")


def _tabulate(columns: Mapping[str, Column], results: Results, **below: list[str]) -> str:
    rows = [(title, *(cell(tours) for cell in columns.values())) for title, tours in _by_line(results).items()]
    return Table(("team and conditions", *columns), rows, **below).markdown()


def _by_line(results: Results) -> dict[str, Results]:
    """Title → its walks. A row's walks on other people's floors, and those without steps, have lines of their own."""
    lines: dict[str, Results] = {}
    for row, names in by_row(results).items():
        groups: dict[str, dict[str, Result]] = {}
        for name in names:
            variant = "; other people's floors" * is_fetched(name) + "; without the steps" * (NO_STEPS in name)
            groups.setdefault(ROWS[row].title + variant, {})[name] = results[name]
        lines |= sorted(groups.items())
    return lines


def _note_refusals(results: Results) -> list[str]:
    counts = [
        f"in {refused} of the {len(tours)} walks of row {number}"
        for number, tours in enumerate(_by_line(results).values(), 1)
        if (refused := sum(bool(one.refusal) for one in tours.values()))
    ]
    remark = "Those walks count with the contact of the base station alone."
    return [f"`sightline check` refuses the team {', and '.join(counts)}.", remark] if counts else []
