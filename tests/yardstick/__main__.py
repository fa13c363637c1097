"""`make yardstick`: runs rows of the yardstick, and compares them tour by tour with the kept results of a commit."""

from __future__ import annotations

import argparse
import sys
from pathlib import Path

from launcher.kernels import warm_up
from tests.yardstick.kept import list_commits, read_results
from tests.yardstick.measuring import measure_tours
from tests.yardstick.rows import ROWS, list_tours
from tests.yardstick.tables import compare, tabulate


def main() -> int:
    parser = argparse.ArgumentParser(prog="python -m tests.yardstick", description=__doc__)
    parser.add_argument("rows", nargs="*", help=f"{', '.join(ROWS)}; default: all")
    parser.add_argument("--against", type=lambda commit: commit[:8], choices=list_commits(), help="a measured commit")
    parser.add_argument("--seeds", type=int, default=0, help="so many further seeds for each scenario")
    parser.add_argument("--pictures", type=Path, help="a folder for the tracks of each tour")
    options = parser.parse_args()
    if unknown := [row for row in options.rows if row not in ROWS]:
        parser.error(f"there is no row '{unknown[0]}'; choose among {', '.join(ROWS)}")
    warm_up(print)
    results = measure_tours(list_tours(dict.fromkeys(options.rows or ROWS), options.seeds), options.pictures)
    tables = [tabulate(results), *([compare(read_results(options.against), results)] if options.against else [])]
    for table in tables:
        print(f"\n{table.markdown()}")
    return int(any(table.failures for table in tables))


if __name__ == "__main__":
    sys.exit(main())
