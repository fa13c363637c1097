"""Runs the missions of an evaluation, one on each processor, and stores each outcome as soon as it arrives."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from itertools import chain, groupby, product, repeat
from pathlib import Path
from typing import TYPE_CHECKING, Final

from agents.leader.foresight.options import describe_unused
from launcher.review.judging.locating.floor_rooms import FloorRooms
from launcher.simulate.evaluation.methods import label_estimator
from launcher.simulate.evaluation.mission_state import list_plug_ins
from launcher.simulate.evaluation.missions import Cell, prepare_cell
from launcher.simulate.evaluation.range_tap import describe_sites
from launcher.simulate.evaluation.replay import Replay
from launcher.simulate.workers.job import Job, run_each
from launcher.simulate.workers.machines import THIS_MACHINE, Machines

if TYPE_CHECKING:
    from launcher.simulate.evaluation.floors import Floor
    from launcher.simulate.evaluation.outcomes import Outcome, OutcomeFile
    from launcher.simulate.evaluation.reuse import StoredMissions
    from launcher.simulate.evaluation.settings import Settings

FAST_MISSIONS: Final = 50
"""Greatest number of missions of the fast world that share a process."""


class Batch:
    """A group of maps whose tables are in memory at the same time, with the missions on these maps.

    Each seed runs in every cell of its map, so that cells can be compared mission by mission.

    Args:
        floors: the maps.
        settings: the settings, which determine the cells and the seeds.
        stored: the missions that need not run again.
        record: the file for the recording of the first mission. That mission runs even if it is stored.

    Attributes:
        reused: the stored outcomes that are still valid.
        outdated: a stored outcome for each mission that runs again because one of its inputs has changed.
        resumable: the number of missions that run again only because they use a user's plug-in.

    Raises:
        ScenarioFault: a cell does not fit its map, or there is no such policy or estimator.
    """

    def __init__(
        self, floors: Sequence[Floor], settings: Settings, stored: StoredMissions, record: Path | None = None
    ) -> None:
        self._stored = stored
        self._record = record
        self._keeps_ranges = bool(settings.replayed)
        self._keeps_tracks = settings.keeps_tracks
        self._is_fast = settings.world == "fast"

        axes = product(floors, settings.walks, settings.sizes, settings.policies, settings.estimators)
        cells = [
            prepare_cell(floor, walk, policy, size, settings.duration_s(floor), estimator, settings.world)
            for floor, walk, size, policy, estimator in axes
        ]
        self._cells = {cell.name: cell for cell in cells}
        self._replayed = {
            cell.name: {label_estimator(cell.floor, one): cell.choose_estimator(one) for one in settings.replayed}
            for cell in cells
        }

        self.reused: list[Outcome] = []
        self.outdated: list[Outcome] = []
        self.resumable = 0
        self._missing: list[tuple[Cell, int]] = []
        for cell in self._cells.values():  # two names of a policy may give the same label
            for seed in settings.seeds(cell.floor):
                self._sort(cell, seed)

    def describe_unused_weights(self) -> list[str]:
        """A sentence for each floor and team whose planner does not use a given weight."""
        sentences = (
            f"{cell.floor.name}: {sentence}"
            for cell in self._cells.values()
            for sentence in describe_unused(cell.preparation.casting.roadmap)
        )
        return [*dict.fromkeys(sentences)]

    def run(self, file: OutcomeFile, machines: Machines = THIS_MACHINE) -> Iterator[Outcome]:
        """Run the missing missions. Write each outcome to the file, and then yield it.

        If processes are needed, they are forked before this method returns.
        """
        plug_ins = {name for cell in self._cells.values() for name in list_plug_ins(cell.preparation)}
        self._stored.begin_anew(plug_ins, file)

        if self._is_fast:
            parts = machines.run_all(self._list_fast_jobs())
            return self._keep(chain.from_iterable(parts), file)

        records = chain([self._record], repeat(None))
        jobs = [
            Job(Cell.run, cell, (seed, record, self._keeps_ranges, self._keeps_tracks), stays=record is not None)
            for (cell, seed), record in zip(self._missing, records, strict=False)
        ]
        return self._keep(machines.run_all(jobs), file)

    def in_order(self, outcomes: Iterable[Outcome]) -> list[Outcome]:
        """Sort outcomes into the order of the request, because reports compare the first method with the others."""
        places = {name: place for place, name in enumerate(self._cells)}
        return sorted(outcomes, key=lambda one: (places[one.cell], one.seed))

    def list_replays(self, outcomes: Iterable[Outcome]) -> Iterator[Replay]:
        """One replay for each of this batch's outcomes and each replayed estimator."""
        for outcome in outcomes if self._keeps_ranges else ():
            ready = self._cells[outcome.cell].preparation
            for name, choice in self._replayed[outcome.cell].items():
                rooms = FloorRooms(ready.environment, ready.true_floor)
                yield Replay(outcome, choice, describe_sites(ready), rooms, name)

    def _list_fast_jobs(self) -> list[Job[list[Outcome]]]:
        """Group missions into jobs, because starting a process takes longer than a mission of the fast world."""
        jobs = []
        for cell, missions in groupby(self._missing, key=lambda one: one[0]):
            calls = [(seed, None, False, self._keeps_tracks) for _, seed in missions]
            parts = (calls[first : first + FAST_MISSIONS] for first in range(0, len(calls), FAST_MISSIONS))
            jobs += [Job(run_each, cell, (Cell.run, part)) for part in parts]
        return jobs

    def _sort(self, cell: Cell, seed: int) -> None:
        """Count a mission as reused or as missing."""
        state = cell.state(seed)
        found = self._stored.find(state)
        is_recorded = self._record is not None and not self._missing
        lacks_ranges = self._keeps_ranges and found is not None and found.ranged is None
        lacks_tracks = self._keeps_tracks and found is not None and found.tracks is None
        if found is not None and not (is_recorded or lacks_ranges or lacks_tracks):
            self.reused.append(cell.adopt(found))
            return

        self._missing.append((cell, seed))
        self.resumable += self._stored.needs_resume(state)
        if outdated := self._stored.find_outdated(state, (*cell.name, seed, cell.duration_s, cell.world)):
            self.outdated.append(outdated)

    def _keep(self, outcomes: Iterator[Outcome], file: OutcomeFile) -> Iterator[Outcome]:
        for outcome in map(self._stored.enter, outcomes):
            file.add(outcome)
            yield outcome
