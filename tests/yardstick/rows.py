"""The rows of the yardstick, and their tours. Whoever changes one has to measure the base again."""

from __future__ import annotations

from collections.abc import Iterable
from pathlib import Path
from typing import NamedTuple

from tests.figures.scenarios import TOURS, read_tour

SCENARIOS = Path(__file__).resolve().with_name("scenarios")

DIES_S = 35.0
"""A relay dies at this time, or as soon as a robot has that role."""

FURTHER_SEEDS = 5000


class Row(NamedTuple):
    title: str
    files: list[Path]
    seeds: tuple[int, ...] = (0, 4000)
    """Each is added to the seed of each scenario."""
    has_death: bool = False


def _find(pattern: str) -> list[Path]:
    return sorted(SCENARIOS.glob(f"{pattern}.toml"))


ROWS = {
    "turtlebots": Row(
        "2 TurtleBot 4, radio links; the person waits or turns back when told", _find("turtlebots_floor*")
    ),
    "jackals": Row("2 Jackals, radio links; the person waits or turns back when told", _find("jackals_*")),
    "turtlebots-sight": Row(
        "3 TurtleBot 4, line-of-sight links; the person waits or turns back when told", _find("turtlebots_by_sight_*")
    ),
    "large": Row("4 Jackals on 2,000 m², radio links", _find("large*")),
    "large-death": Row("4 Jackals on 2,000 m², radio links; one relay robot fails", _find("large*"), has_death=True),
    "office": Row("6 to 9 small, fast robots, line-of-sight links", TOURS, (4000,)),
    "office-death": Row(
        "6 to 9 small, fast robots, line-of-sight links; one relay robot fails", TOURS, (4000,), has_death=True
    ),
}


class Tour(NamedTuple):
    row: str
    file: Path
    added_seed: int

    @property
    def name(self) -> str:
        return f"{self.row}/{self.file.stem}+{self.added_seed}"

    @property
    def scenario(self) -> str:
        """The text of its scenario, for any folder."""
        death = f'\n[[faults]]\nkind = "kill"\nwho = "relay"\nat_s = {DIES_S}\n'
        return read_tour(self.file) + death * ROWS[self.row].has_death


def list_tours(rows: Iterable[str] = ROWS, more_seeds: int = 0) -> list[Tour]:
    further = range(FURTHER_SEEDS, FURTHER_SEEDS + more_seeds)
    return [Tour(row, file, seed) for row in rows for seed in (*ROWS[row].seeds, *further) for file in ROWS[row].files]
