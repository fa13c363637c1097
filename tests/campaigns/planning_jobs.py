"""Campaign: how much processor time a leader's plans take, in missions in virtual time.

python -m tests.campaigns.planning_jobs office my_floor.toml --seeds 3
"""

from __future__ import annotations

import argparse
import time

import numpy as np
import pytest

from agents.planner.result import PlanResult
from agents.planner.team_planner import TeamPlanner
from agents.policies.request import PlanRequest
from launcher.scenario_file.preparation import prepare
from launcher.scenario_file.scenario import find_scenario
from launcher.simulation import simulate


def time_jobs(scenario: str, seeds: int, seconds: float) -> tuple[list[float], float]:
    """Processor time of each planning job, s, and of all missions."""
    ready = prepare(find_scenario(scenario), lambda _: None)
    taken_s: list[float] = []
    plan = TeamPlanner.plan

    def timed(planner: TeamPlanner, request: PlanRequest) -> PlanResult:
        began_s = time.process_time()
        answer = plan(planner, request)
        taken_s.append(time.process_time() - began_s)
        return answer

    began_s = time.process_time()
    with pytest.MonkeyPatch.context() as patches:
        patches.setattr(TeamPlanner, "plan", timed)
        for seed in range(seeds):
            simulate(ready.mission, ready.environment, duration_s=seconds, seed=seed, casting=ready.casting)
    return taken_s, time.process_time() - began_s


def main() -> None:
    """Entry of the command."""
    parser = argparse.ArgumentParser(prog="python -m tests.campaigns.planning_jobs", description="Times of plans.")
    parser.add_argument("scenarios", nargs="*", default=["office"], help="names or files; default: office")
    parser.add_argument("--seeds", type=int, default=3, help="missions of each")
    parser.add_argument("--seconds", type=float, default=30.0, help="duration of a mission")
    options = parser.parse_args()
    for scenario in options.scenarios:
        taken_s, whole_s = time_jobs(scenario, options.seeds, options.seconds)
        half, most = 1e3 * np.quantile(taken_s, [0.5, 0.95])
        print(
            f"{scenario}: {len(taken_s)} plans, {half:.0f} ms in the median, {most:.0f} ms at 95 %, at most "
            f"{1e3 * max(taken_s):.0f} ms; {sum(taken_s):.1f} s of {whole_s:.1f} s",
            flush=True,
        )


if __name__ == "__main__":
    main()
