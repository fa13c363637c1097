"""Simulates missions with the tree that ``PYTHONPATH`` names, and says what each one cost.

    python mission_worker.py SCENARIO

It reads a seed and a duration in seconds from each line, and answers with a line of JSON. It is started by its path,
and uses only names that the baseline commit has, too.
"""

import json
import os
import sys
import time
from collections import Counter
from pathlib import Path

import msgspec
import numpy as np

import launcher
from launcher.describe.scenario_file.fault_timetable import Timetable
from launcher.describe.scenario_file.preparation import prepare
from launcher.kernels import load, parts_for, warm_up
from launcher.review.judging.report import measure
from launcher.simulate.virtual_team import simulate

WARM_UP_SEED = 999_999
WARM_UP_S = 5.0

SLOT_S = 0.5
"""In each slot of this length, a robot counts as standing or as driving."""

STANDING_M = 0.02
"""A robot that moves less in a slot stands."""


class PeerCosts:
    """Charges each peer with the processor time of its events, slot by slot."""

    def __init__(self) -> None:
        self._spent_s: Counter[tuple[str, int]] = Counter()

    def conduct(self, team, ends_s: float) -> float:
        charged_s = time.process_time()

        def charge(peer) -> None:
            nonlocal charged_s
            now_s = time.process_time()
            self._spent_s[peer.name, int(team.time.now_s / SLOT_S)] += now_s - charged_s
            charged_s = now_s

        for peer in team.peers.values():
            peer.watch = charge
        team.time.run_until(ends_s)
        return ends_s

    def divide(self, trace) -> dict[str, float]:
        """The cores that a robot uses while it stands, and while it drives. A robot that has died does not count."""
        edges_s = np.arange(0.0, trace.duration_s, SLOT_S)
        slots_s = {}
        for trail in trace.trails:
            steps_m = np.hypot(*np.diff(trail.positions_at(edges_s), axis=0).T) if trail.role == "robot" else ()
            for slot, step_m in enumerate(steps_m):
                if spent_s := self._spent_s[trail.peer, slot]:
                    slots_s.setdefault("standing_cores" if step_m < STANDING_M else "driving_cores", []).append(spent_s)
        return {kind: float(np.mean(spent_s)) / SLOT_S for kind, spent_s in slots_s.items()}


def peak_memory_mb() -> float:
    """Of this program alone: ``getrusage`` would count the process that started it."""
    status = Path("/proc/self/status").read_text()
    return int(status.partition("VmHWM:")[2].split()[0]) / 1024


def main() -> None:
    assert Path(launcher.__file__).is_relative_to(os.environ["PYTHONPATH"]), f"{launcher.__file__} is of another tree"
    parts = parts_for("points", announces=False, scans=True)
    warm_up(parts=parts)
    load(parts)
    loaded_mb = peak_memory_mb()
    loaded_s = time.process_time()
    ready = prepare(Path(sys.argv[1]), lambda _: None)
    faults = Timetable(faults=ready.scenario.faults)

    def run(seed: int, duration_s: float) -> dict[str, object]:
        began_s = time.process_time()
        costs = PeerCosts()
        trace = simulate(
            ready.mission,
            ready.environment,
            duration_s=duration_s,
            seed=seed,
            casting=ready.casting,
            faults=faults,
            conduct=costs.conduct,
        )
        metrics = msgspec.to_builtins(measure(trace, ready.environment))
        spent_s = time.process_time() - began_s
        return {"processor_s": spent_s, "peak_mb": peak_memory_mb(), "metrics": metrics, **costs.divide(trace)}

    run(WARM_UP_SEED, WARM_UP_S)  # builds what all missions on this map share
    once = {"preparation_s": time.process_time() - loaded_s, "loaded_mb": loaded_mb}
    for line in sys.stdin:
        seed, duration_s = line.split()
        print(json.dumps(run(int(seed), float(duration_s)) | once), flush=True)


if __name__ == "__main__":
    main()
