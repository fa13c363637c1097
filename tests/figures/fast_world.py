"""The same policies in the fast world and in the whole simulation, on floors that are new to both."""

from __future__ import annotations

import sys
import time
from dataclasses import replace
from pathlib import Path
from statistics import fmean

from msgspec import structs
from scipy.stats import spearmanr

from launcher.simulate.evaluation.axes import AS_STATED, read_size, read_walk
from launcher.simulate.evaluation.comparison import write_difference, write_mean
from launcher.simulate.evaluation.figures import CONTACT, HOLD_UP, STEERING
from launcher.simulate.evaluation.floors import read_floor
from launcher.simulate.evaluation.missions import Cell, prepare_cell
from launcher.simulate.evaluation.outcomes import Outcome
from launcher.simulate.evaluation.summary import compare, mean_of
from launcher.simulate.workers.mission_pool import run_seeds
from tests.figures.evaluated import FIRST_SEED, failures_of
from tests.figures.table import Size, Table, judged
from tests.places import ROOT

FLOORS = {
    "sight": [f"benchmark/{name}_sight" for name in ("corridor", "ring", "warehouse")]
    + [f"benchmark-hard/{name}_small" for name in ("blocks", "zigzag")],
    "radio": [f"benchmark/{name}_radio" for name in ("corridor", "ring", "warehouse")],
}

LEARNER = "learner:Learner+alone"
ESCORT = "escort:Escort+alone"
CORNER_WATCH = "corner_watch:CornerWatch+alone"
UNFITTED = (LEARNER, CORNER_WATCH, "relaying_policies:ChainOnly+alone", "relaying_policies:EvenRow+alone")
"""The policies that relay, and that the fast world was not fitted to."""

POLICIES = {"sight": ("foresight", ESCORT, *UNFITTED, "still"), "radio": (ESCORT, LEARNER, CORNER_WATCH)}

SEEDS = 2
DURATION_S = 60.0

Timed = tuple[Outcome, float]
"""A mission, and the processor time that it took."""


def measure(size: Size, folder: Path) -> Table:
    sys.path += [str(ROOT / "examples"), str(Path(__file__).parent)]
    seeds = range(FIRST_SEED, FIRST_SEED + size.count(SEEDS))
    duration_s = size.seconds(DURATION_S)
    rows = [(links, policy) for links, policies in POLICIES.items() for policy in policies]

    whole = {row: _run(*row, seeds, duration_s, "whole") for row in rows}
    fast = {row: _run(*row, seeds, duration_s, "fast") for row in rows if row[1] != "foresight"}

    contact, fast_contact = (
        [100.0 * one.chain for policy in UNFITTED for one, _ in world["sight", policy]] for world in (whole, fast)
    )
    error = fmean(abs(one - other) for one, other in zip(contact, fast_contact, strict=True))
    correlation = spearmanr(contact, fast_contact).statistic
    learned, escorted = ([one for one, _ in whole["sight", policy]] for policy in (LEARNER, ESCORT))
    lead = compare(learned, escorted, lambda one: (one.map, one.seed))

    counts = {links: len(floors) * len(seeds) for links, floors in FLOORS.items()}
    return Table(
        ["links", "policy", "contact, %", "progress, m/min", "hold-up, s", "contact in the fast world, %",
         "mean error, points", "times as fast"],
        [_write_row(row, whole[row], fast.get(row)) for row in rows],
        [
            f"Missions of each policy: {counts['sight']} by sight and {counts['radio']} by radio, of {duration_s:g} s.",
            f"By sight, over the missions of the four policies below `Escort`, the mean error is {error:.1f} points, "
            f"and the rank correlation {correlation:.2f}.",
            f"`Learner` minus `Escort` is {write_difference(lead, CONTACT)} points.".replace("*", r"\*"),
        ],
        failures=failures_of([one for world in (whole, fast) for own in world.values() for one, _ in own]),
        aims=[
            judged("A mean error of 5 points at most", met=error <= 5.0),
            judged("A rank correlation of 0.8", met=correlation >= 0.8),
            judged("The example is clearly above the manual's", met=lead.value > 0.0 and lead.is_clear),
        ],
    )  # fmt: skip


def _run(links: str, policy: str, seeds: range, duration_s: float, world: str) -> list[Timed]:
    cells = [_prepare(name, policy, duration_s, world) for name in FLOORS[links]]
    missions = [(cell, seed) for cell in cells for seed in seeds]
    if world == "whole":
        return list(run_seeds(lambda number: _time(*missions[number]), range(len(missions))))

    for cell in cells:  # builds the tables, which all missions of an evaluation's process share
        cell.run(FIRST_SEED - 1)
    return [_time(*mission) for mission in missions]


def _prepare(name: str, policy: str, duration_s: float, world: str) -> Cell:
    """The person ignores advice in both worlds."""
    floor = read_floor(name)
    scenario = structs.replace(floor.scenario, agent=structs.replace(floor.scenario.agent, heeds=False))
    floor = replace(floor, scenario=scenario)
    return prepare_cell(floor, read_walk(AS_STATED), policy, read_size(AS_STATED), duration_s, world=world)


def _time(cell: Cell, seed: int) -> Timed:
    began_s = time.process_time()
    return cell.run(seed), time.process_time() - began_s


def _write_row(row: tuple[str, str], whole: list[Timed], fast: list[Timed] | None) -> list[str]:
    links, policy = row
    outcomes = [one for one, _ in whole]
    cells = [links, f"`{policy.rpartition(':')[2].removesuffix('+alone')}`"]
    cells += [write_mean(mean_of(figure.read_all(outcomes)), figure) for figure in STEERING[:2]]
    cells.append(f"{max(HOLD_UP.read_all(outcomes)):.1f}")
    if fast is None:
        return [*cells, "–", "–", "–"]

    error = fmean(abs(one.chain - other.chain) for one, (other, _) in zip(outcomes, fast, strict=True))
    ratio = sum(spent_s for _, spent_s in whole) / sum(spent_s for _, spent_s in fast)
    return [*cells, write_mean(mean_of(one.chain for one, _ in fast), CONTACT), f"{100.0 * error:.1f}", f"{ratio:.0f}"]
