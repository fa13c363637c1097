"""`make yardstick`: runs rows of the yardstick, compares them with the kept results of a commit, and writes tables."""

from __future__ import annotations

import argparse
import re
import sys
from collections.abc import Sequence
from pathlib import Path

from launcher.kernels import warm_up
from tests.figures.page import describe_commit
from tests.places import ROOT
from tests.yardstick.comparing import compare
from tests.yardstick.kept import RESULTS, read_results
from tests.yardstick.measuring import measure_tours
from tests.yardstick.rows import MANUAL_ROWS, ROWS, SHORT_ROWS, STEP_ROWS, describe_missing, list_tours
from tests.yardstick.tables import WRITTEN_SEEDS, list_failures, of_rows, show_in_full, write_headline, write_manual


def main(arguments: Sequence[str] | None = None) -> int:
    options = _read_options(arguments)
    rows = options.rows
    commit = options.stored
    if commit:
        results = read_results(options.results, commit)
    else:
        tours = list_tours(rows, options.seeds, adds_fetched=options.fetched, drops_steps=options.no_steps)
        if missing := describe_missing(tours):
            sys.exit(missing)

        if clean := re.fullmatch(r"commit (\w+)", describe_commit()):
            commit = clean[1]
        elif options.write:
            sys.exit("Only the results of a commit are written; commit your changes first.")
        else:
            print("The results will not be kept, because the tree is not that of a commit.", flush=True)
        warm_up(print)
        results = measure_tours(tours, options.results, commit, options.pictures)
    results = of_rows(results, rows)
    print(f"\n{show_in_full(results)}")
    failures = list_failures(results)
    if options.against:
        comparison = compare(read_results(options.results, options.against), results)
        print(f"\n{comparison.markdown()}")
        failures = comparison.failures
    if options.write:
        _write(options.results, commit)
    return int(bool(failures))


def _write(folder: Path, commit: str) -> None:
    """Write the manual and the README."""
    kept = read_results(folder, commit)
    if lacking := [tour.name for tour in list_tours(MANUAL_ROWS, WRITTEN_SEEDS) if tour.name not in kept]:
        sys.exit(f"No table is written, because {commit} lacks {lacking[0]}; run all rows with SEEDS={WRITTEN_SEEDS}.")
    write_manual(ROOT, kept, commit)
    write_headline(ROOT, folder)


def _read_options(arguments: Sequence[str] | None) -> argparse.Namespace:
    parser = argparse.ArgumentParser(prog="python -m tests.yardstick", description=__doc__)
    groups = {"steps": STEP_ROWS, "short": SHORT_ROWS}
    parser.add_argument("rows", nargs="*", help=f"{', '.join([*ROWS, *groups])}; default: the rows of the manual")
    parser.add_argument("--fetched", action="store_true", help="add the walks on the floors in SIGHTLINE_DATA")
    parser.add_argument("--no-steps", action="store_true", help="rows with steps run the same walks without them")
    parser.add_argument("--against", type=lambda commit: commit[:8], help="compare with this measured commit")
    parser.add_argument("--stored", type=lambda commit: commit[:8], help="take this commit's results, and run nothing")
    parser.add_argument("--write", action="store_true", help="write the tables of the README and the manual")
    parser.add_argument("--seeds", type=int, default=0, help="number of further seeds for the scenarios")
    parser.add_argument("--pictures", type=Path, help="a folder for the tracks of each tour")
    parser.add_argument("--results", type=Path, default=RESULTS, help="the folder of the kept results")
    options = parser.parse_args(arguments)
    named = (row for name in options.rows or MANUAL_ROWS for row in groups.get(name, [name]))
    options.rows = [*dict.fromkeys(named)]
    if unknown := [row for row in options.rows if row not in ROWS]:
        parser.error(f"there is no row '{unknown[0]}'; choose among {', '.join(ROWS)}")
    measured = sorted(file.stem for file in options.results.glob("*.jsonl"))
    if unknown := [commit for commit in (options.against, options.stored) if commit and commit not in measured]:
        parser.error(f"{options.results} has no results of {unknown[0]}; it has {', '.join(measured) or 'none'}")
    return options


if __name__ == "__main__":
    sys.exit(main())
