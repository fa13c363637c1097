"""Runs tours on all cores. A tree without changes keeps each result at once, so a run that was cut off goes on."""

from __future__ import annotations

import re
from pathlib import Path

from launcher.simulate.workers.mission_pool import run_seeds
from tests.figures.page import describe_commit
from tests.yardstick.kept import Result, keep_result, read_results
from tests.yardstick.rows import Tour
from tests.yardstick.touring import run_tour


def measure_tours(tours: list[Tour], pictures: Path | None = None) -> dict[str, Result]:
    """Tour → its result in this tree. With ``pictures``, tours run even if their results are kept."""
    clean = re.fullmatch(r"commit (\w+)", describe_commit())
    found = read_results(clean[1]) if clean else {}
    due = [tour for tour in tours if pictures or tour.name not in found]
    results = run_seeds(lambda number: run_tour(due[number], pictures=pictures), range(len(due)))
    for number, (tour, result) in enumerate(zip(due, results, strict=True), 1):
        print(f"{number} of {len(due)}: {tour.name} keeps {100 * result.contact:.1f} %", flush=True)
        if clean and tour.name not in found:
            keep_result(clean[1], tour.name, result)
        found[tour.name] = result
    if not clean:
        print("These results are not kept, because the tree is not that of a commit.")
    return {tour.name: found[tour.name] for tour in tours}
