"""Runs the missions of an evaluation, as many at once as there are processors, and keeps each outcome at once."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from itertools import chain, product, repeat
from pathlib import Path
from typing import TYPE_CHECKING

from launcher.simulate.evaluation.floors import Floor
from launcher.simulate.evaluation.missions import Cell, prepare_cell
from launcher.simulate.evaluation.outcomes import Outcome, OutcomeFile
from launcher.simulate.workers.machines import THIS_MACHINE, Job, Machines

if TYPE_CHECKING:
    from launcher.simulate.evaluation.axes import TeamSize, Walk


class Batch:
    """The missions on one map.

    Args:
        floor: the map.
        walks: how the agent walks.
        policies: by name.
        sizes: of the team.
        seeds: each is run in every cell, so that cells can be compared mission by mission.
        duration_s: of each mission.
        known: outcomes by their state, which are not run again.
        record: takes the recording of the first mission, which is run even if it is known.

    Attributes:
        outdated: a known outcome for each mission that is run again, because something that decides on it has changed.

    Raises:
        ScenarioFault: a cell does not fit the map, or there is no such policy.
    """

    def __init__(
        self,
        floor: Floor,
        walks: Sequence[Walk],
        policies: Sequence[str],
        sizes: Sequence[TeamSize],
        seeds: Sequence[int],
        duration_s: float,
        known: dict[str, Outcome],
        record: Path | None = None,
    ) -> None:
        cells = [
            prepare_cell(floor, walk, policy, size, duration_s)
            for walk, size, policy in product(walks, sizes, policies)
        ]
        missions = [(cell, seed, cell.state(seed)) for cell in cells for seed in seeds]
        self._record = record
        self._places = {
            (floor.name, cell.walk.text, cell.policy, cell.size.text): place for place, cell in enumerate(cells)
        }
        alike = {(*one.cell, one.seed, one.duration_s): one for one in known.values()}
        asked = (
            (floor.name, cell.walk.text, cell.policy, cell.size.text, seed, duration_s)
            for cell, seed, state in missions
            if state not in known
        )
        self.outdated = [alike[mission] for mission in asked if mission in alike]
        if record is not None:
            known = {state: one for state, one in known.items() if state != missions[0][2]}
        self.known = [cell.adopt(known[state]) for cell, _, state in missions if state in known]
        self.missing: list[tuple[Cell, int]] = [(cell, seed) for cell, seed, state in missions if state not in known]

    def run(self, file: OutcomeFile, machines: Machines = THIS_MACHINE) -> Iterator[Outcome]:
        """Run what is missing, and write each outcome to the file before it is returned.

        On this machine, the processes are forked before this returns.
        """
        records = chain([self._record], repeat(None))
        jobs = [
            Job(Cell.run, cell, (seed, record), stays=record is not None)
            for (cell, seed), record in zip(self.missing, records, strict=False)
        ]
        return self._keep(machines.run_all(jobs), file)

    def in_order(self, outcomes: Iterable[Outcome]) -> list[Outcome]:
        """Outcomes as they were asked for, whichever were known: reports compare all policies with the first."""
        return sorted(outcomes, key=lambda one: (self._places[one.cell], one.seed))

    def _keep(self, outcomes: Iterator[Outcome], file: OutcomeFile) -> Iterator[Outcome]:
        for outcome in outcomes:
            file.add(outcome)
            yield outcome
