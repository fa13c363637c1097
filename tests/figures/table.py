"""What every table of figures is made of, and how large a measurement is."""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, replace
from statistics import fmean

from launcher.simulate.evaluation.summary import half_width

SHORTEST_S = 10.0
"""A shorter mission would end before the team has moved."""

MISSED = "**missed**"


class MissingInput(Exception):
    """A table needs something optional that is not there. The text says what, and how to get it."""


@dataclass(frozen=True)
class Size:
    """A factor on the usual numbers of missions and trials. Below 1 it shortens the missions, too."""

    scale: float = 1.0

    def count(self, usual: int) -> int:
        return max(1, round(usual * self.scale))

    def seconds(self, usual_s: float) -> float:
        return float(max(SHORTEST_S, round(usual_s * min(1.0, self.scale))))


@dataclass(frozen=True)
class Table:
    titles: Sequence[str]
    rows: Sequence[Sequence[str]]
    notes: Sequence[str] = ()
    """Sentences below the table: sizes, and what was left out."""
    failures: Sequence[str] = ()
    """What must not happen and did. The table is written with them, and the command fails."""
    aims: Sequence[str] = ()
    """Sentences on the aims that hold for all rows. The aims of single rows stand in the column "aim"."""

    def for_manual(self) -> Table:
        """The table without its aims, and without the seeds of its failures."""
        kept = [column for column, title in enumerate(self.titles) if title != "aim"]
        titles, *rows = ([row[column] for column in kept] for row in (self.titles, *self.rows))
        failures = [re.sub(r" \(seed \d+\)$", "", failure) for failure in self.failures]
        return replace(self, titles=titles, rows=rows, failures=failures, aims=())

    def markdown(self) -> str:
        lines = [_row(self.titles), "|---" * len(self.titles) + "|", *map(_row, self.rows)]
        if self.notes or self.aims:
            lines += ["", " ".join([*self.notes, *self.aims])]
        if self.failures:
            lines += ["", *(f"- **Failed:** {failure}" for failure in self.failures)]
        return "\n".join(lines)


def conclude(table: Table) -> int:
    """Print a campaign's table, and return its exit status: 1 after a failure or a missed aim."""
    print(f"\n{table.markdown()}\n", flush=True)
    return int(bool(table.failures) or MISSED in table.markdown())


def seeded(case: str, seed: int, failures: Iterable[object]) -> list[str]:
    """The failures of one mission, each with the seed that plays it again."""
    return [f"{case}: {failure} (seed {seed})" for failure in failures]


def _row(cells: Sequence[str]) -> str:
    return "| " + " | ".join(cells) + " |"


def percent(share: float | None) -> str:
    return "–" if share is None else f"{100.0 * share:.1f}"


def with_interval(shares: Iterable[float], sign: str = "") -> str:
    """The mean in percent, and half the width of its 95 % interval if there are several values."""
    percents = [100.0 * share for share in shares]
    return f"{fmean(percents):{sign}.1f}" + (f" ± {half_width(percents):.1f}" if len(percents) > 1 else "")


def judged(aim: str, *, met: bool) -> str:
    return f"{aim}: {'met' if met else MISSED}"


def contact_of(metrics: Mapping) -> float:
    """Share of a mission in contact, from its JSON: since the person was found, else since the first deployment."""
    shares = metrics.get("since_found") or metrics["since_first_deployment"] or metrics["whole_run"]
    return shares["chain_connected"]
