"""The packaged benchmark: six scenarios on three floors, which were fixed before any policy ran on them.

Figures that users have published rest on these files, so do not change them.
"""

from __future__ import annotations

from pathlib import Path
from typing import Final

BENCHMARK: Final = "benchmark"
"""The word that names all of its scenarios on the command line."""

BENCHMARK_SEEDS: Final = 2
"""The number of walks of each scenario, unless the command line gives another."""

_FOLDER: Final = Path(__file__).parents[2] / "scenarios" / BENCHMARK


def benchmark_scenarios() -> dict[str, Path]:
    """The file of each scenario by its name on the command line, such as ``benchmark/ring_sight``."""
    return {f"{BENCHMARK}/{file.stem}": file for file in sorted(_FOLDER.glob("*.toml"))}
