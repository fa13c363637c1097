"""Simulated missions of any tree, in a process of their own, with their processor time and memory."""

from __future__ import annotations

import json
import subprocess
import sys
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path
from tempfile import TemporaryDirectory

from tests.figures.trees import environment_of

WORKER = Path(__file__).with_name("mission_worker.py")


@dataclass(frozen=True)
class TimedMission:
    processor_s: float
    """Of simulating and judging the mission, without imports, kernels and the preparation of the map."""
    preparation_s: float
    """Processor time for the map, which no cache has yet, and for a few seconds of a first mission."""
    loaded_mb: float
    """Memory of the process with libraries and kernels, before it read the scenario."""
    peak_mb: float
    """The most memory that the process has held so far."""
    metrics: dict
    standing_cores: float | None = None
    """Processor time of a robot for each second in which it stands; None if no robot stands."""
    driving_cores: float | None = None
    """The same for each second in which it drives."""


@contextmanager
def simulator(tree: Path, scenario: Path) -> Iterator[Callable[[int, float], TimedMission]]:
    """Yield a function that simulates the scenario with a seed and a duration in seconds."""
    command = [sys.executable, "-P", WORKER, scenario]
    with (
        TemporaryDirectory() as map_cache,
        subprocess.Popen(
            command,
            env=environment_of(tree) | {"SIGHTLINE_CACHE": map_cache},
            stdin=subprocess.PIPE,
            stdout=subprocess.PIPE,
            text=True,
        ) as worker,
    ):

        def run(seed: int, duration_s: float) -> TimedMission:
            print(seed, duration_s, file=worker.stdin, flush=True)
            answer = worker.stdout.readline()
            if not answer:
                raise RuntimeError(f"{tree} could not simulate {scenario.name} with seed {seed}")
            return TimedMission(**json.loads(answer))

        try:
            yield run
        finally:
            worker.kill()
