"""Campaign: up to three persons and a passer-by glance, part, cross, turn, pace and swap places at doors and corners.

    python -m tests.campaigns.ordinary_moves --scenes 200 --seed 5000
    python -m tests.campaigns.ordinary_moves --scenes 1 --seed 5017    # one of these again

It counts touches, mix-ups of persons, and unsafe approaches to a corner that hides somebody (``judge.py``). The command
ends with status 1 if there is any. Contact and distances show whether the robots still follow.
"""

from __future__ import annotations

import argparse
from collections.abc import Sequence
from concurrent.futures import ProcessPoolExecutor
from statistics import fmean

from launcher.kernels import warm_up
from tests.campaigns.ordinary_moves.judge import Outcome, judge, play
from tests.campaigns.ordinary_moves.scenes import Scene, draw_scene
from tests.figures.table import Table, conclude, percent, seeded

CLOSE_M = 0.5

TITLES = (
    "scenes",
    "with a touch",
    "with an unsafe approach",
    "with a mix-up",
    "time in contact, %",
    "a person walks, m",
    "a robot drives, m",
)


def judge_scene(scene: Scene) -> Outcome:
    outcome = judge(play(scene))
    print(f"{scene.seed} {scene.name}: contact {percent(outcome.contact)} %", *outcome.failures, sep="; ", flush=True)
    return outcome


def measure_moves(scenes: Sequence[Scene], processes: int) -> Table:
    warm_up(print)
    with ProcessPoolExecutor(processes) as pool:
        outcomes = [*pool.map(judge_scene, scenes)]

    row = (
        str(len(outcomes)),
        str(sum(bool(outcome.touches) for outcome in outcomes)),
        str(sum(bool(outcome.unsafe_approaches) for outcome in outcomes)),
        str(sum(bool(outcome.mix_ups) for outcome in outcomes)),
        percent(fmean(outcome.contact for outcome in outcomes)),
        f"{fmean(outcome.walked_m for outcome in outcomes):.1f}",
        f"{fmean(outcome.driven_m for outcome in outcomes):.1f}",
    )
    gaps_m = [outcome.passer_by_m for outcome in outcomes if outcome.passer_by_m is not None]
    notes = [
        f"Somebody vanished from a robot's sight {sum(outcome.vanishings for outcome in outcomes)} times.",
        f"{sum(gap_m < CLOSE_M for gap_m in gaps_m)} of {len(gaps_m)} passers-by came within {CLOSE_M} m of a robot.",
    ]
    failures = [
        text
        for scene, outcome in zip(scenes, outcomes, strict=True)
        for text in seeded(scene.name, scene.seed, outcome.failures)
    ]
    return Table(TITLES, [row], notes, failures)


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--scenes", type=int, default=40)
    parser.add_argument("--seed", type=int, default=0, help="that of the first scene")
    parser.add_argument("--processes", type=int, default=2)
    options = parser.parse_args()

    scenes = [draw_scene(options.seed + row) for row in range(options.scenes)]
    return conclude(measure_moves(scenes, options.processes))


if __name__ == "__main__":
    raise SystemExit(main())
