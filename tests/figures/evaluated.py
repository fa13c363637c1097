"""Missions as `sightline evaluate` runs and judges them, on all cores."""

from __future__ import annotations

from collections.abc import Hashable, Mapping
from typing import TypeVar

from launcher.simulate.evaluation.missions import Cell
from launcher.simulate.evaluation.outcomes import Outcome
from launcher.simulate.evaluation.summary import name_mission
from launcher.simulate.workers.mission_pool import run_seeds

FIRST_SEED = 4000
"""Keep these seeds out of all tuning."""

KeyT = TypeVar("KeyT", bound=Hashable)


def run_cells(cells: Mapping[KeyT, tuple[Cell, int]]) -> dict[KeyT, list[Outcome]]:
    """Run each cell with its number of seeds."""
    missions = [(key, cell, FIRST_SEED + number) for key, (cell, seeds) in cells.items() for number in range(seeds)]
    outcomes = run_seeds(lambda index: missions[index][1].run(missions[index][2]), range(len(missions)))
    found: dict[KeyT, list[Outcome]] = {key: [] for key in cells}
    for (key, _, _), outcome in zip(missions, outcomes, strict=True):
        found[key].append(outcome)
    return found


def failures_of(outcomes: list[Outcome]) -> list[str]:
    return [f"{name_mission(outcome)}: {failure}" for outcome in outcomes for failure in outcome.failures]
