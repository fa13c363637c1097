"""Single functions beside other libraries, on the same input: a choice among the cases of `make bench`."""

from __future__ import annotations

import re
from pathlib import Path

from tests.benchmarks import estimation_benchmarks, planning_benchmarks, sight_benchmarks, steiner_cases
from tests.benchmarks.timing import format_time, time_case
from tests.figures.table import Size, Table

CHOSEN = (
    (sight_benchmarks, {"sight, office": "a line of sight on `office`"}),
    (
        planning_benchmarks,
        {
            "decomposition": "the aspect cells of `room3`",
            "mutual visibility, room3": "which of these cells see each other",
            "all pairs": "all shortest paths between them",
            "locate": "the cells of 1,000 points",
        },
    ),
    (steiner_cases, {"Steiner tree, MST, 570 cells, 5": "an approximate Steiner tree, 570 cells, 5 terminals"}),
    (
        estimation_benchmarks,
        {
            "40 ranges into the tight set": "tight set, 40 ranges of a target that stands",
            "40 predictions and ranges, tight set": "tight set, 40 ranges of a target that walks",
        },
    ),
)
"""For each module, how the names of cases begin, and what the table calls them."""

LIBRARIES = re.compile("shapely|scipy|networkx|filterpy|codac")


def measure(size: Size, folder: Path) -> Table:
    rows = []
    for module, titles in CHOSEN:
        cases = module.cases()
        for beginning, title in titles.items():
            name, target_s, work, *references = next(case for case in cases if case[0].startswith(beginning))
            pairs = zip(references[::2], references[1::2], strict=True)
            others = [part for pair in pairs if LIBRARIES.match(pair[0]) for part in pair]
            timed = time_case((name, target_s, work, *others), least_s=min(1.0, size.scale))
            ours_s = timed["minimum_s"]
            rows += [
                (title, format_time(ours_s).strip(), other, format_time(theirs_s).strip(), _ratio(theirs_s / ours_s))
                for other, theirs_s in timed["references_s"].items()
            ]
    notes = [
        f"The comparison with {library} is left out, because it is not installed."
        for library in ("filterpy", "codac")
        if not any(row[2].startswith(library) for row in rows)
    ]
    return Table(("task", "Sightline", "other library", "its time", "times as long"), rows, notes)


def _ratio(ratio: float) -> str:
    return f"{ratio:.1f}" if ratio < 10.0 else f"{ratio:,.0f}"
