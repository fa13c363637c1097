"""Whole processes, timed from outside: what a user waits for."""

from __future__ import annotations

import json
import math
import subprocess
import sys
import tempfile
import uuid
from collections.abc import Callable, Iterator
from pathlib import Path

from launcher.describe.scenario_file.scenario import find_scenario
from tests.benchmarks.simulation_benchmarks import HOSPITAL, ON_HOSPITAL_FLOOR


def cases() -> Iterator[tuple[str, float, Callable[[], object]]]:
    """Name, target in seconds, what to time."""
    folder = Path(tempfile.mkdtemp(prefix="sightline-bench-"))
    comb = folder / "comb.json"
    comb.write_text(json.dumps(_comb(vertices=200)), encoding="utf-8")

    def plan() -> None:
        subprocess.run(
            [sys.executable, "-m", "launcher.cli", "plan", str(comb), "--base", "1,1", "--agent", "47,1", "--json"],
            check=True,
            capture_output=True,
        )

    yield "sightline plan, 200 vertices, whole process", 2.0, plan

    teams = {"office, 8 processes": (find_scenario("office").read_text(encoding="utf-8"), 0.040, 0.090)}
    if HOSPITAL.exists():
        teams["hospital floor, 9 processes"] = ON_HOSPITAL_FLOOR, 0.080, 0.200
    for name, (text, median_s, p95_s) in teams.items():
        plans = _Plans(folder, text)
        yield f"leader's plans, {name}, median", median_s, plans.median_s
        yield f"leader's plans, {name}, 95 %", p95_s, plans.p95_s


class _Plans:
    """How long the leader of a live run waits for its plans, seconds."""

    def __init__(self, folder: Path, scenario: str) -> None:
        self._folder = folder
        self._scenario = scenario
        self._times: dict[str, float] = {}

    def median_s(self) -> float:
        """Of a new run."""
        name = uuid.uuid4().hex
        (self._folder / f"{name}.toml").write_text(self._scenario, encoding="utf-8")
        command = [sys.executable, "-m", "launcher.cli", "run", f"{name}.toml", "--duration", "15", "--name", name]
        subprocess.run([*command, "--real-time-factor", "1"], cwd=self._folder, check=True, capture_output=True)
        metrics = json.loads((self._folder / "runs" / name / "metrics.json").read_text(encoding="utf-8"))
        self._times = metrics["planning"]
        return self._times["median_s"]

    def p95_s(self) -> float:
        """Of the latest run."""
        if not self._times:
            self.median_s()
        return self._times["p95_s"]


def _comb(vertices: int) -> dict[str, object]:
    """A corridor with niches: a rectilinear polygon with the given number of vertices, in metres."""
    niches = (vertices - 4) // 4
    ring = [[0.0, 0.0], [2.0 * niches + 2.0, 0.0], [2.0 * niches + 2.0, 3.0]]
    for niche in reversed(range(niches)):
        left = 2.0 * niche + 1.0
        depth = 2.0 + math.fmod(0.37 * niche, 1.0)
        ring += [[left + 1.0, 3.0], [left + 1.0, 3.0 + depth], [left, 3.0 + depth], [left, 3.0]]
    ring.append([0.0, 3.0])
    return {"name": "comb", "units": "metres", "outer": ring, "holes": []}
