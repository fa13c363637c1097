"""`make figures`: measures the tables of docs/measurements.md and the README's headline figures, and writes them.

    make figures                                  # all tables
    make figures ONLY="takeover faults" SCALE=3   # two tables, with three times as many trials
    make bench ONLY=ratios                        # prints the costs beside the baseline commit, and writes nothing

Each table is written as soon as it is measured. A table that fails, or whose optional input is missing, stays as it is.
"""

from __future__ import annotations

import argparse
import os
import sys
import tempfile
import textwrap
import time
import traceback
from collections.abc import Callable, Mapping
from importlib import import_module
from pathlib import Path

# Idle threads of the numerical libraries would count as processor time.
for variable in ("OMP_NUM_THREADS", "OPENBLAS_NUM_THREADS", "NUMBA_NUM_THREADS"):
    os.environ.setdefault(variable, "1")

from tests.figures.page import describe_commit, describe_machine, write_block  # noqa: E402
from tests.figures.table import MissingInput, Size, Table  # noqa: E402
from tests.places import ROOT  # noqa: E402

RATIOS = ("simulation-cost", "live-cost")
TABLES = (*RATIOS,)
"""Each is measured by the module of its name."""

Measurement = Callable[[Size, Path], Table]
"""Takes a size and an empty folder."""


def measurement_of(name: str) -> Measurement:
    """Its module is imported when it is called, so a module that cannot be imported fails only its own table."""
    return lambda size, folder: import_module(f"tests.figures.{name.replace('-', '_')}").measure(size, folder)


def make_tables(measurements: Mapping[str, Measurement], size: Size, root: Path | None) -> list[str]:
    """Measure and print each table, and write it to the documents below ``root``. Return the names of failed ones."""
    failed = []
    for name, measure in measurements.items():
        print(f"Measuring {name} ...", flush=True)
        began_s, commit = time.monotonic(), describe_commit()
        try:
            with tempfile.TemporaryDirectory(prefix="sightline-figures-") as folder:
                table = measure(size, Path(folder))
            command = f"make figures ONLY={name}" + f" SCALE={size.scale:g}" * (size.scale != 1.0)
            origin = f"`{command}` at {commit}, on {describe_machine()}; it took {time.monotonic() - began_s:.0f} s."
            trial = "**This is a shortened trial, too small for conclusions.** " * (size.scale < 1.0)
            text = f"{table.markdown()}\n\n{trial}Measured by {origin}"
            print(f"\n{text}\n", flush=True)
            if root is not None:
                write_block(root / "docs" / "measurements.md", name, f"\n{text}\n")
                if table.headline:
                    headline = table.headline + " This figure is from a shortened trial." * bool(trial)
                    write_block(root / "README.md", name, textwrap.fill(headline, 160))
            if table.failures:
                failed.append(name)
        except MissingInput as problem:
            print(f"The table {name} is left as it stands: {problem}.", flush=True)
        except Exception:
            traceback.print_exc()
            print(f"The table {name} is left as it stands, because its measurement failed.", flush=True)
            failed.append(name)
    return failed


def main() -> int:
    parser = argparse.ArgumentParser(
        prog="python -m tests.figures", description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter
    )
    parser.add_argument("tables", nargs="*", help=f"{', '.join(TABLES)}; ratios stands for {', '.join(RATIOS)}")
    parser.add_argument("--scale", type=float, default=1.0, help="factor on the numbers of missions and trials")
    parser.add_argument("--print", action="store_true", help="leave the documents as they are")
    options = parser.parse_args()
    names = [name for asked in options.tables or TABLES for name in (RATIOS if asked == "ratios" else [asked])]
    if unknown := [name for name in names if name not in TABLES]:
        parser.error(f"there is no table '{unknown[0]}'; choose among {', '.join(TABLES)} and ratios")
    if not 0.0 < options.scale <= 1000.0:
        parser.error(f"the scale is {options.scale:g}; give more than 0 and at most 1000")
    failed = make_tables(
        {name: measurement_of(name) for name in names}, Size(options.scale), None if options.print else ROOT
    )
    if failed:
        print(f"Failed: {', '.join(failed)}.")
    return int(bool(failed))


if __name__ == "__main__":
    sys.exit(main())
