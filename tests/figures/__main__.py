"""`make figures`: measures the tables of the manual, and writes them.

    make figures                                 # all tables of the manual
    make figures ONLY=tags SCALE=3               # one table, with three times as many missions
    make bench ONLY=ratios                       # prints the tables of costs, and writes nothing

Each table is written as soon as it is measured. A table that fails, or whose optional input is missing, stays as it is.
"""

from __future__ import annotations

import argparse
import os
import subprocess
import sys

from tests.figures.making import MEASUREMENTS, RATIOS, WRITTEN, make_tables
from tests.figures.table import Size
from tests.figures.trees import ONE_THREAD
from tests.places import ROOT, SHARED
from tests.yardstick.tables import WRITTEN_SEEDS


def main() -> int:
    parser = argparse.ArgumentParser(
        prog="python -m tests.figures", description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter
    )
    parser.add_argument(
        "tables", nargs="*", help=f"yardstick, {', '.join(MEASUREMENTS)}; ratios stands for {', '.join(RATIOS)}"
    )
    parser.add_argument("--scale", type=float, default=1.0, help="factor on the numbers of missions and trials")
    parser.add_argument("--print", action="store_true", help="leave the documents as they are")
    options = parser.parse_args()
    asked = options.tables or ["yardstick", *WRITTEN]
    names = [name for one in asked if one != "yardstick" for name in (RATIOS if one == "ratios" else [one])]
    if unknown := [name for name in names if name not in MEASUREMENTS]:
        parser.error(f"there is no table '{unknown[0]}'; choose among yardstick, {', '.join(MEASUREMENTS)} and ratios")
    if not options.print and (unwritten := [name for name in names if name not in WRITTEN]):
        parser.error(f"the manual has no table '{unwritten[0]}'; `make bench ONLY={unwritten[0]}` prints it")
    if not 0.0 < options.scale <= 1000.0:
        parser.error(f"the scale is {options.scale:g}; give more than 0 and at most 1000")
    os.environ.update(ONE_THREAD)
    failed = make_tables(
        {name: MEASUREMENTS[name] for name in names}, Size(options.scale), None if options.print else ROOT
    )
    yardstick = [sys.executable, "-m", "tests.yardstick", f"--seeds={WRITTEN_SEEDS}"]
    yardstick += ["--fetched"] * (SHARED / "maps").is_dir() + ["--write"] * (not options.print)
    if "yardstick" in asked and subprocess.run(yardstick, cwd=ROOT, check=False).returncode:
        failed.append("yardstick")
    if failed:
        print(f"These tables failed: {', '.join(failed)}.")
    return int(bool(failed))


if __name__ == "__main__":
    sys.exit(main())
