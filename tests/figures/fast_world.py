"""The same policies in the fast world and in the whole simulation, for three kinds of team."""

from __future__ import annotations

import sys
import time
from dataclasses import replace
from pathlib import Path
from statistics import fmean

from msgspec import structs
from scipy.stats import spearmanr

from launcher.simulate.evaluation.axes import AS_STATED, read_size, read_walk
from launcher.simulate.evaluation.floors import Floor, read_floor
from launcher.simulate.evaluation.missions import Cell, prepare_cell
from launcher.simulate.evaluation.outcomes import Outcome
from launcher.simulate.fast_world.limits import JACKALS_BY_RADIO, JACKALS_BY_SIGHT, SMALL_BY_SIGHT
from launcher.simulate.workers.mission_pool import run_seeds
from tests.figures.evaluated import FIRST_SEED, failures_of
from tests.figures.table import Size, Table, judged, percent
from tests.places import ROOT

FLOORS = ("benchmark/corridor", "benchmark/ring", "benchmark/warehouse")
FROM_A_ROOM = str(ROOT / "tests/yardstick/scenarios/jackals_by_sight_floor11.toml")
"""Five Jackals start in a small room. That is the worst known case of the fast world."""

BY_RADIO = ("escort:Escort+alone", "learner:Learner+alone")
BY_SIGHT = (*BY_RADIO, "corner_watch:CornerWatch+alone")
POLICIES = {SMALL_BY_SIGHT: BY_SIGHT, JACKALS_BY_SIGHT: BY_SIGHT, JACKALS_BY_RADIO: BY_RADIO}

AIMS = {SMALL_BY_SIGHT: 5.0, JACKALS_BY_SIGHT: 8.0}
"""The greatest mean error that is aimed at, in points."""

SEEDS = 2
DURATION_S = 45.0

Timed = tuple[Outcome, float]
"""A mission, and the processor time that it took."""


def measure(size: Size, folder: Path) -> Table:
    sys.path.append(str(ROOT / "examples"))
    seeds = range(FIRST_SEED, FIRST_SEED + size.count(SEEDS))
    duration_s = size.seconds(DURATION_S)

    rows = []
    notes = []
    aims = []
    outcomes = []
    for team, policies in POLICIES.items():
        whole, fast = ([_run(team, one, seeds, duration_s, world) for one in policies] for world in ("whole", "fast"))
        rows += [_write_row(team, *row) for row in zip(policies, whole, fast, strict=True)]

        all_whole, all_fast = ([one for own in world for one in own] for world in (whole, fast))
        error = _measure_error(all_whole, all_fast)
        correlation = spearmanr(_list_contact(all_whole), _list_contact(all_fast)).statistic
        notes.append(f"For {team}, the mean error is {error:.1f} points, and the rank correlation {correlation:.2f}.")
        if team in AIMS:
            aims.append(judged(f"A mean error of {AIMS[team]:g} points at most for {team}", met=error <= AIMS[team]))
        outcomes += [one for one, _ in all_whole + all_fast]

    return Table(
        [
            "team",
            "policy",
            "missions",
            "contact, %",
            "in the fast world, %",
            "mean error, points",
            "greatest error, points",
            "distance driven, fast to whole",
            "times as fast",
        ],
        rows,
        [f"Each mission lasts {duration_s:g} s.", *notes],
        failures=failures_of(outcomes),
        aims=aims,
    )


def _run(team: str, policy: str, seeds: range, duration_s: float, world: str) -> list[Timed]:
    walk = read_walk(AS_STATED)
    size = read_size(AS_STATED)
    floors = [_read(team, name) for name in FLOORS]
    if team == JACKALS_BY_SIGHT:
        floors.append(read_floor(FROM_A_ROOM))
    cells = [prepare_cell(_ignore_advice(one), walk, policy, size, duration_s, world=world) for one in floors]
    missions = [(cell, seed) for cell in cells for seed in seeds]
    if world == "whole":
        return list(run_seeds(lambda number: _time(*missions[number]), range(len(missions))))

    for cell in cells:  # builds the tables, which all missions of an evaluation's process share
        cell.run(FIRST_SEED - 1)
    return [_time(*mission) for mission in missions]


def _read(team: str, name: str) -> Floor:
    """A floor with a kind of team."""
    floor = read_floor(f"{name}_radio" if team == JACKALS_BY_RADIO else f"{name}_sight")
    scenario = floor.scenario
    if team == JACKALS_BY_SIGHT:
        jackals = read_floor("benchmark-hard/zigzag_jackals").scenario
        scenario = structs.replace(
            scenario,
            robots=structs.replace(jackals.robots, count=scenario.robot_count),
            agent=structs.replace(scenario.agent, speed_m_s=jackals.agent.speed_m_s),
        )
    return replace(floor, scenario=scenario)


def _ignore_advice(floor: Floor) -> Floor:
    scenario = floor.scenario
    return replace(floor, scenario=structs.replace(scenario, agent=structs.replace(scenario.agent, heeds=False)))


def _time(cell: Cell, seed: int) -> Timed:
    began_s = time.process_time()
    return cell.run(seed), time.process_time() - began_s


def _list_contact(missions: list[Timed]) -> list[float]:
    return [one.chain for one, _ in missions]


def _list_errors(whole: list[Timed], fast: list[Timed]) -> list[float]:
    """The error of each mission's contact, in points."""
    return [100.0 * abs(one - other) for one, other in zip(_list_contact(whole), _list_contact(fast), strict=True)]


def _measure_error(whole: list[Timed], fast: list[Timed]) -> float:
    return fmean(_list_errors(whole, fast))


def _write_row(team: str, policy: str, whole: list[Timed], fast: list[Timed]) -> list[str]:
    driven = sum(one.driven_m for one, _ in fast) / sum(one.driven_m for one, _ in whole)
    speed = sum(spent_s for _, spent_s in whole) / sum(spent_s for _, spent_s in fast)
    return [
        team,
        f"`{policy.rpartition(':')[2].removesuffix('+alone')}`",
        str(len(whole)),
        percent(fmean(_list_contact(whole))),
        percent(fmean(_list_contact(fast))),
        f"{_measure_error(whole, fast):.1f}",
        f"{max(_list_errors(whole, fast)):.0f}",
        f"{driven:.1f}",
        f"{speed:.0f}",
    ]
