"""Campaign: missions in which the agent's radio answers nobody for a while.

    python -m tests.campaigns.silent_radio office --seeds 8

Nobody may drive into the agent meanwhile, and it has to be found again. It wanders as in
:mod:`tests.campaigns.bodies`, with the same two kinds of robots. It ends with status 1 if a robot drove into the agent.
"""

from __future__ import annotations

import argparse
import sys
from concurrent.futures import ProcessPoolExecutor
from multiprocessing import get_context
from pathlib import Path
from statistics import median
from tempfile import TemporaryDirectory
from typing import Final, NamedTuple

from launcher.describe.scenario_file.fault_timetable import Timetable
from launcher.describe.scenario_file.preparation import prepare
from launcher.review.judging.report import Metrics, measure
from launcher.simulate.virtual_team import simulate
from tests.campaigns.bodies import BODIES, PLACES, keys

BEGINS_S: Final = 10.0
ROBOTS: Final = 6


class Case(NamedTuple):
    """What decides on a mission."""

    map_name: str
    bodies: str
    seed: int
    silent_s: float
    seconds: float


def run_one(case: Case) -> tuple[Metrics, float]:
    """The figures of a mission, and when the radio answers again."""
    begins_s = BEGINS_S + case.seed * 7 % 13
    base, agent = PLACES[case.map_name]
    tables = {
        "": {"name": "silent_radio", "map": case.map_name},
        "base": {"position": base},
        "agent": {"start": agent, "behaviour": "wander", "speed_m_s": 1.0, "announces": False},
        "robots": {"count": ROBOTS, "speed_m_s": 1.0, **BODIES[case.bodies]},
        "[faults]": {"kind": "loss", "at_s": begins_s, "for_s": case.silent_s, "share": 1.0, "speakers": ["agent"]},
    }
    with TemporaryDirectory() as folder:
        file = Path(folder) / "silent_radio.toml"
        file.write_text("".join((f"[{name}]\n" if name else "") + keys(table) for name, table in tables.items()))
        ready = prepare(file, lambda _: None)
    trace = simulate(
        ready.mission,
        ready.environment,
        duration_s=case.seconds,
        seed=case.seed,
        casting=ready.casting,
        faults=Timetable(faults=ready.scenario.faults),
    )
    return measure(trace, ready.environment), begins_s + case.silent_s


def joined_after_s(metrics: Metrics, answers_s: float) -> float:
    """How long after the radio answers again the chain was whole."""
    ends_s = [one.at_s + one.lasted_s for one in metrics.chain_breaks or () if one.at_s <= answers_s]
    return max(0.0, max(ends_s, default=0.0) - answers_s)


def main() -> None:
    """Entry of the command."""
    parser = argparse.ArgumentParser(prog="python -m tests.campaigns.silent_radio", description="Radios that fail.")
    parser.add_argument("maps", nargs="*", default=["office"], help="default: office")
    parser.add_argument("--seeds", type=int, default=8, help="missions of each kind on each map")
    parser.add_argument("--silent", type=float, default=20.0, help="for how many seconds the radio is silent")
    parser.add_argument("--seconds", type=float, default=60.0, help="duration of a mission")
    parser.add_argument("--processes", type=int, default=2)
    options = parser.parse_args()
    failed = False
    with ProcessPoolExecutor(options.processes, get_context("spawn")) as pool:
        for map_name in options.maps:
            for bodies in BODIES:
                cases = [Case(map_name, bodies, seed, options.silent, options.seconds) for seed in range(options.seeds)]
                results = list(pool.map(run_one, cases))
                drove = sum(bool(metrics.robot_drove) for metrics, _ in results)
                after_s = [joined_after_s(*result) for result in results]
                print(
                    f"{map_name:8} {bodies:6} robots drove into the agent in {drove} of {len(results)} missions; chain "
                    f"whole {median(after_s):.1f} s after it answers again, at worst {max(after_s):.1f} s",
                    flush=True,
                )
                failed = failed or drove > 0
    sys.exit(int(failed))


if __name__ == "__main__":
    main()
