"""Shortens the runs of single robots, and combines them into stages in which as many as possible drive together.

A *run* is the path of one robot while all others stand. Bends are removed where a straight leg is allowed. The leg must
keep clear of the others' discs. The required members must also stay joined. For this, a link of the mover counts only
if it holds on the whole leg.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from itertools import pairwise
from typing import Final

import numpy as np
from numpy.typing import NDArray

from planning.arrays import Floats, Ints
from planning.environment.connectivity import component_labels
from planning.motion.team_roadmap import see_throughout
from planning.motion.team_task import Level, TeamTask
from planning.motion_plan import Schedule
from planning.scheduling.pair_clearance import segment_distance
from planning.scheduling.pair_tables import APART, SEES, PairTables, make_tables
from planning.scheduling.path_elements import cut_path
from planning.scheduling.staging import choose_cuts, time_stages
from planning.scheduling.step_rules import Demand, is_joined

LONGEST_PIECE_M: Final = 1.0
"""Greatest length of the pieces into which runs are cut, metres. Stages begin and end only between pieces."""


@dataclass(frozen=True, slots=True, eq=False)
class StraightRun:
    """One robot's run: its row in the task, and its path (m, 2) float, metres, m ≥ 2."""

    row: int
    way: Floats


def make_runs(rows: Sequence[int], places: Floats) -> list[StraightRun]:
    """Turn successive places (n, m, 2) of the robots in ``rows`` into runs. One robot moves in each step."""
    runs: list[StraightRun] = []
    for before, after in pairwise(places):
        for i in np.flatnonzero(np.any(before != after, axis=1)).tolist():
            if runs and runs[-1].row == rows[i]:
                runs[-1] = StraightRun(rows[i], np.concatenate([runs[-1].way, after[i : i + 1]]))
            else:
                runs.append(StraightRun(rows[i], np.array([before[i], after[i]])))
    return runs


def shorten_runs(task: TeamTask, level: Level, runs: Sequence[StraightRun]) -> list[StraightRun]:
    """Remove needless bends from every run, and drop runs that lead nowhere. O(n² k w) for a run of n bends."""
    places = task.starts.copy()
    found = []
    for run in runs:
        network = task.network(places)
        way = [run.way[0]]
        at = 0
        while at < len(run.way) - 1:
            to = len(run.way) - 1
            while to > at + 1 and not _leg_is_allowed(task, level, places, network, run.row, run.way[[at, to]]):
                to -= 1
            way.append(run.way[to])
            at = to
        if np.any(way[0] != way[-1]):
            found.append(StraightRun(run.row, np.array(way)))
        places[run.row] = run.way[-1]
    return found


def _leg_is_allowed(
    task: TeamTask, level: Level, places: Floats, network: NDArray[np.bool_], mover: int, leg: Floats
) -> bool:
    if not task.free.line_of_sight(leg[0], leg[1]):
        return False
    apart = task.separations()[mover] - task.environment.tolerance_m
    for i, place in enumerate(places):
        if i != mover and segment_distance(leg[0], leg[1], place, place) < apart[i]:
            return False
    if not level.asks:
        return True
    links = network.copy()
    for j, other in enumerate([*(place[None] for place in places), *task.unscheduled.values()]):
        if j != mover and links[mover, j] and not see_throughout(task.links, leg, other):
            links[mover, j] = links[j, mover] = False
    labels = component_labels(links)
    return len({int(labels[row]) for row in level.rows}) == 1


def stage_runs(task: TeamTask, level: Level, runs: Sequence[StraightRun]) -> Schedule | None:
    """Schedule the runs in their order, in parallel where possible. None if a run turns out to be forbidden.

    O(p k + p² k²) for p pieces in total, besides the tables of pairs.
    """
    n = len(task.names)
    paths = [[place] for place in task.starts]
    state = np.zeros(n, dtype=np.int64)
    states = [state.copy()]
    for run in runs:
        paths[run.row] += list(run.way[1:])
        for _ in range(cut_path(run.way, LONGEST_PIECE_M).pieces):
            state[run.row] += 1
            states.append(state.copy())

    elements = [cut_path(np.array(path), LONGEST_PIECE_M) for path in (*paths, *task.unscheduled.values())]
    anywhere = list(range(len(task.members), n))
    separations = np.zeros((n, n))
    separations[: len(task.members), : len(task.members)] = task.separations()
    tables = make_tables(
        elements, separations, anywhere, task.links if level.asks else None, task.environment.tolerance_m
    )
    demand = Demand(sum(1 << row for row in level.rows), np.zeros(n, dtype=np.int64))

    order = np.array(states)
    if not all(_step_is_allowed(tables, demand, *step) for step in pairwise(order)):
        return None

    cuts = choose_cuts(order, tables, demand) if len(order) > 1 else np.zeros(2, dtype=np.int64)
    timed, stages = time_stages(order[cuts], elements, task.all_speeds, anywhere)
    radii = np.append(task.radii_m, np.zeros(len(task.unscheduled)))
    return Schedule(task.names, timed, radii, task.all_speeds, stages, list(task.unscheduled))


def _step_is_allowed(tables: PairTables, demand: Demand, before: Ints, after: Ints) -> bool:
    """Whether one member may advance by one piece, by the tables that also define stages."""
    elements = before + after
    adjacent = np.zeros(len(before), dtype=np.int64)
    for i in range(len(before)):
        for j in range(i):
            bits = tables.table(i, j)[elements[i], elements[j]]
            if not bits & APART:
                return False
            if bits & SEES:
                adjacent[i] |= 1 << j
                adjacent[j] |= 1 << i
    return bool(is_joined(adjacent, demand.joined))
