"""Runs tours on all cores. Each result of a commit is kept at once, so a run that was cut off goes on."""

from __future__ import annotations

import os
import traceback
from pathlib import Path

from msgspec import structs

from launcher.simulate.workers.mission_pool import run_seeds
from tests.figures.page import describe_machine
from tests.yardstick.kept import Result, keep_result, read_results
from tests.yardstick.rows import ROWS, Tour
from tests.yardstick.touring import run_tour


def measure_tours(
    tours: list[Tour], folder: Path, commit: str | None, pictures: Path | None = None
) -> dict[str, Result]:
    """Tour → its result in this tree, for these tours and for all others that are kept.

    Args:
        tours: to measure.
        folder: of the kept results.
        commit: of this tree; None: the tree has changes, and nothing is kept.
        pictures: a folder for the tracks. With it, tours run even if their results are kept.
    """
    found = read_results(folder, commit) if commit else {}
    # The costly rows are the last ones. They begin, so that all cores end together.
    due = [tour for tour in reversed(tours) if pictures or tour.name not in found]

    def measure(number: int) -> Result:
        tour = due[number]
        before_s = _processor_s()
        try:
            result = run_tour(tour, pictures=pictures)
        except Exception as problem:  # the other tours go on, and the next run tries this one again
            traceback.print_exc()
            crash = f"the simulation crashed: {problem!r}"
            return Result(duration_s=ROWS[tour.row].duration_s, contact=0.0, failures=(crash,))
        result = structs.replace(result, processor_s=round(_processor_s() - before_s, 1), machine=describe_machine())
        if commit and tour.name not in found:
            keep_result(folder, commit, tour.name, result)
        said = f"{tour.name} keeps {100 * result.contact:.1f} %, and took {result.processor_s:.0f} s"
        if result.right_room is not None and result.error_p95_m is not None:
            said += f"; right room {100 * result.right_room:.0f} %, 95 % within {result.error_p95_m:.1f} m"
        print(
            "; ".join(filter(None, (f"{number + 1} of {len(due)}: {said}", result.refusal, *result.all_failures))),
            flush=True,
        )
        return result

    return found | {tour.name: result for tour, result in zip(due, run_seeds(measure, range(len(due))), strict=True)}


def _processor_s() -> float:
    """Of this process, and of the branches that have ended."""
    return sum(os.times()[:4])
