"""Simulates missions with the tree that ``PYTHONPATH`` names, and says what each one cost.

    python mission_worker.py SCENARIO

It reads a seed and a duration in seconds from each line, and answers with a line of JSON. It is started by its path,
and uses only names that the baseline commit has, too.
"""

import json
import os
import sys
import time
from pathlib import Path

import msgspec

import launcher
from launcher.describe.scenario_file.fault_timetable import Timetable
from launcher.describe.scenario_file.preparation import prepare
from launcher.kernels import load, parts_for, warm_up
from launcher.review.judging.report import measure
from launcher.simulate.virtual_team import simulate

WARM_UP_SEED = 999_999
WARM_UP_S = 5.0


def peak_memory_mb() -> float:
    """Of this program alone: ``getrusage`` would count the process that started it."""
    status = Path("/proc/self/status").read_text()
    return int(status.partition("VmHWM:")[2].split()[0]) / 1024


def main() -> None:
    assert Path(launcher.__file__).is_relative_to(os.environ["PYTHONPATH"]), f"{launcher.__file__} is of another tree"
    parts = parts_for("points", announces=False)
    warm_up(parts=parts)
    load(parts)
    loaded_mb = peak_memory_mb()
    loaded_s = time.process_time()
    ready = prepare(Path(sys.argv[1]), lambda _: None)
    faults = Timetable(faults=ready.scenario.faults)

    def run(seed: int, duration_s: float) -> dict[str, object]:
        began_s = time.process_time()
        trace = simulate(
            ready.mission, ready.environment, duration_s=duration_s, seed=seed, casting=ready.casting, faults=faults
        )
        metrics = msgspec.to_builtins(measure(trace, ready.environment))
        return {"processor_s": time.process_time() - began_s, "peak_mb": peak_memory_mb(), "metrics": metrics}

    run(WARM_UP_SEED, WARM_UP_S)  # builds what all missions on this map share
    once = {"preparation_s": time.process_time() - loaded_s, "loaded_mb": loaded_mb}
    for line in sys.stdin:
        seed, duration_s = line.split()
        print(json.dumps(run(int(seed), float(duration_s)) | once), flush=True)


if __name__ == "__main__":
    main()
