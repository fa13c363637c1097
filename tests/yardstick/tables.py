"""The yardstick's tables: a short one for the README, and the full ones for the page of measurements."""

from __future__ import annotations

import re
from collections.abc import Callable, Mapping, Sequence
from pathlib import Path
from statistics import mean

from launcher.wording import counted
from tests.figures.page import MEASUREMENTS_PAGE, THESIS_PAGE, blocks, write_block
from tests.figures.table import Table
from tests.yardstick.kept import DEATH_S, Result, read_results
from tests.yardstick.rows import DRIVEN_ROWS, NO_STEPS, PLAIN_ROWS, ROWS, STEP_ROWS, by_row, is_fetched

Results = Mapping[str, Result]
Column = Callable[[Results], str]
"""Makes a cell of the results of a row's tours."""

BLOCKS = {"yardstick": PLAIN_ROWS, "steps": STEP_ROWS, "driven": DRIVEN_ROWS}
"""A block of the page of measurements → its rows."""

WRITTEN_SEEDS = 1
"""The documents show so many further seeds of each scenario, which gives each row at least four walks."""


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


HEADLINE = {
    "time in contact, %": column("contact", form=".1%"),
    "with dropped radios instead of robots, %": column("breadcrumbs", form=".1%"),
    "right room, % of the time": column("right_room", form=".0%"),
    "person's progress towards goals, m/min": column("progress_m_min", form=".0f"),
    "contact lost when a relay fails, s": column("lost_s", form=".0f"),
}
CONTACT = {
    "simulated walks": lambda tours: str(len(tours)),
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
    "goals reached": column("goals_reached", sum, "d"),
    "goals given up": column("goals_given_up", sum, "d"),
    "further goals given up at a limit, without a step": column("goals_at_limit", sum, "d"),
    "longest hold-up by a robot, s": column("hold_up_s", max),
    "estimate in the correct room, % of the time": column("right_room", form=".1%"),
    "median position error, m": column("error_median_m", form=".2f"),
    "95th percentile of the error, m": column("error_p95_m"),
}
DRIVEN = {
    "simulated drives": CONTACT["simulated walks"],
    "time in contact, %": column("contact", form=".1%"),
    "in the worst drive, %": column("contact", min, ".1%"),
    "longest loss of contact, s": column("longest_break_s", max),
    "with the base station alone, %": column("no_relays", form=".1%"),
    "progress towards goals, m/min": column("progress_m_min", form=".0f"),
    "goals reached": column("goals_reached", sum, "d"),
    "goals given up": column("goals_given_up", sum, "d"),
    "further goals given up at a limit, without a step": column("goals_at_limit", sum, "d"),
}
DEATHS = {
    "walks with failures of a relay": lambda tours: str(len(tours)),
    "failures": lambda tours: str(len(_deaths(tours))),
    "contact lost when a relay fails, s": column("lost_s"),
    "after the worst failure, s": lambda tours: f"{max(one.lost_s for one in _deaths(tours)):.1f}",
    f"failures not healed in {DEATH_S:.0f} s": lambda tours: str(sum(not one.is_healed for one in _deaths(tours))),
}
LOCATED = {
    "simulated walks": lambda tours: str(len(tours)),
    "right room, % of the time": column("right_room", form=".1%"),
    "median error, m": column("error_median_m"),
    "95th percentile, m": column("error_p95_m"),
    "person within the radius, %": column("within_radius", form=".1%"),
    "median radius, m": column("radius_median_m"),
    "track lost, %": column("lost", form=".1%"),
    "time in contact, %": column("contact", form=".1%"),
    "progress, m/min": column("progress_m_min", form=".0f"),
    "processor time of a walk, s": column("simulation_s", form=".0f"),
}


def _pick(results: Results, is_wanted: Callable[[str], bool]) -> Results:
    return {name: one for name, one in results.items() if is_wanted(name)}


def of_rows(results: Results, rows: Sequence[str]) -> Results:
    return _pick(results, lambda name: name.partition("/")[0] in rows)


def list_failures(results: Results) -> list[str]:
    return [f"`{name}`: {failure}" for name in sorted(results) for failure in results[name].all_failures]


def show_headline(root: Path, folder: Path) -> str:
    """The README's table: the walks on our floors and on the thesis' maps that the pages below ``root`` show."""
    kept = read_results(folder, find_commit(root))
    results = _pick(kept, lambda name: not is_fetched(name) and NO_STEPS not in name)
    failed = sum(bool(one.all_failures) for one in results.values())
    failures = [f"{failed} of the {len(results)} walks; the full tables say why."] if failed else []
    thesis = blocks((root / THESIS_PAGE).read_text(encoding="utf-8")).get("thesis", "")
    return _tabulate(HEADLINE, results, _list_thesis_rows(thesis), notes=_note_refusals(results), failures=failures)


def _list_thesis_rows(table: str) -> list[tuple[str, ...]]:
    """The README's rows for the manual's table of the thesis' maps, whose last column is the time in contact."""
    return [
        (f"{counted(int(robots), 'robot')} on the thesis' map {name}, line-of-sight links", contact)
        + ("–",) * (len(HEADLINE) - 1)
        for name, robots, contact in re.findall(r"^\| (`\w+`) \| \d+ \| (\d+) \|.* (\S+) \|$", table, re.MULTILINE)
    ]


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
        tables.append(_tabulate(PERSON, plain))
    if with_deaths := {name: one for name, one in plain.items() if one.deaths}:
        tables.append(_tabulate(DEATHS, with_deaths))
    if located := of_rows(results, STEP_ROWS):
        tables.append(_show_located(located))
    if driven := of_rows(results, DRIVEN_ROWS):
        tables.append(_tabulate(DRIVEN, driven, notes=_note_refusals(driven), failures=list_failures(driven)))
    return "\n\n".join(tables)


def _show_located(results: Results) -> str:
    """Each row with steps. Its walks on other people's floors, and those without steps, have lines of their own."""
    lines = []
    for row, names in by_row(results).items():
        groups: dict[str, dict[str, Result]] = {}
        for name in names:
            variant = "; other people's floors" * is_fetched(name) + "; without the steps" * (NO_STEPS in name)
            groups.setdefault(ROWS[row].title + variant, {})[name] = results[name]
        lines += [(title, *(cell(groups[title]) for cell in LOCATED.values())) for title in sorted(groups)]
    refused = [f"`sightline check` refuses the team of `{name}`." for name, one in results.items() if one.refusal]
    return Table(("team and conditions", *LOCATED), lines, refused, list_failures(results)).markdown()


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


def _tabulate(
    columns: Mapping[str, Column], results: Results, more: Sequence[Sequence[str]] = (), **below: list[str]
) -> str:
    rows = [
        (ROWS[row].title, *(cell({name: results[name] for name in names}) for cell in columns.values()))
        for row, names in by_row(results).items()
    ]
    return Table(("team and conditions", *columns), [*rows, *more], **below).markdown()


def _note_refusals(results: Results) -> list[str]:
    counts = [
        f"in {refused} of the {len(names)} walks of row {number}"
        for number, names in enumerate(by_row(results).values(), 1)
        if (refused := sum(bool(results[name].refusal) for name in names))
    ]
    remark = "Those walks count with the contact of the base station alone."
    return [f"`sightline check` refuses the team {', and '.join(counts)}.", remark] if counts else []
