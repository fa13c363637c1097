"""The two tiers of the packaged benchmark. No policy was run to choose their scenarios.

Figures that users have published rest on these files, so do not change them.
"""

from __future__ import annotations

from pathlib import Path
from typing import Final

BENCHMARK: Final = "benchmark"
"""The word that names all scenarios of the first tier on the command line."""

TIERS: Final = {BENCHMARK: "the benchmark", "benchmark-hard": "the hard benchmark"}
"""The word that names each tier on the command line, and how a sentence names that tier."""

BENCHMARK_SEEDS: Final = 2
"""The number of walks of each scenario, unless the command line gives another."""

_SCENARIOS: Final = Path(__file__).parents[2] / "scenarios"


def benchmark_scenarios(tier: str = BENCHMARK) -> dict[str, Path]:
    """Return the scenario files of a tier, by their names on the command line, such as ``benchmark/ring_sight``."""
    return {f"{tier}/{file.stem}": file for file in sorted((_SCENARIOS / tier).glob("*.toml"))}
