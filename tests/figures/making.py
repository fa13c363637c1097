"""Measures tables one after the other, and writes each into the documents as soon as it is done."""

from __future__ import annotations

import tempfile
import time
import traceback
from collections.abc import Mapping
from concurrent.futures import ProcessPoolExecutor
from multiprocessing import get_context
from pathlib import Path
from pkgutil import resolve_name

from tests.figures.page import MEASUREMENTS_PAGE, THESIS_PAGE, describe_commit, describe_machine, write_block
from tests.figures.table import MissingInput, Size, Table

OF_CAMPAIGNS = (
    "routers", "phone-walks", "counted-steps", "hostile", "doors", "barn", "queues", "hold-ups", "corridors", "chase",
    "gazebo", "slow-host", "router-host",
)  # fmt: skip
"""The tables that campaigns return, at the sizes of :mod:`tests.figures.campaigns`."""

TABLES = ("benchmark", "fast-world", "tags", "ranges", "signals", "wifi", "scans", *OF_CAMPAIGNS, "air")
"""The tables of the page of measurements, but for the yardstick's."""

OF_THESIS = ("thesis", "ellipsoid")
"""The tables of the thesis' page."""

WRITTEN = (*TABLES, *OF_THESIS)
"""These tables are printed with their aims, and written into the manual without them."""

RATIOS = ("simulation-cost", "live-cost", "command-cost", "start")
"""The tables that compare costs with those of one earlier commit."""

ONLY_PRINTED = (
    "references", "evidence", "building", "crews", "storeys", "fleet", "batteries",
    "faults", "data", "traffic", "demo", "speed", "training-speed", "growth", *RATIOS,
)  # fmt: skip
"""The tables for developers, which `make bench` prints."""

MEASUREMENTS = {
    name: "tests.figures." + (f"campaigns:{name}" if name in OF_CAMPAIGNS else f"{name}:measure").replace("-", "_")
    for name in (*WRITTEN, *ONLY_PRINTED)
}
"""The function of each table. It takes a `Size` and an empty folder, and returns a `Table`."""


def make_tables(measurements: Mapping[str, str], size: Size, root: Path | None) -> list[str]:
    """Measure and print each table, and write it to the documents below ``root``. Return the names of failed ones."""
    failed = []
    for name, function in measurements.items():
        print(f"Measuring {name} ...", flush=True)
        began_s = time.monotonic()
        commit = describe_commit()
        try:
            # A process for each table: it inherits no threads or caches, and its crash ends no other table.
            with (
                tempfile.TemporaryDirectory(prefix="sightline-figures-") as folder,
                ProcessPoolExecutor(1, get_context("spawn")) as process,
            ):
                table = process.submit(_measure, function, size, Path(folder)).result()
            _publish(name, table, size, f"at {commit}, in {time.monotonic() - began_s:.0f} s", root)
            if table.failures:
                failed.append(name)
        except MissingInput as problem:
            print(f"The table {name} is left as it stands: {problem}.", flush=True)
        except Exception:
            traceback.print_exc()
            print(f"The table {name} is left as it stands, because its measurement failed.", flush=True)
            failed.append(name)
    return failed


def _measure(function: str, size: Size, folder: Path) -> Table:
    return resolve_name(function)(size, folder)


def _publish(name: str, table: Table, size: Size, when: str, root: Path | None) -> None:
    command = f"make {'bench' if root is None else 'figures'} ONLY={name}" + f" SCALE={size.scale:g}" * (
        size.scale != 1.0
    )
    trial = " **This is a shortened trial, too small for conclusions.**" * (size.scale < 1.0)
    origin = f"Measured by `{command}` {when}, on {describe_machine()}.{trial}"
    print(f"\n{table.markdown()}\n\n{origin}\n", flush=True)
    if root is not None:
        page = THESIS_PAGE if name in OF_THESIS else MEASUREMENTS_PAGE
        write_block(root / page, name, f"\n{table.for_manual().markdown()}\n\n{origin}\n")
