"""Campaign: a Unitree Go2 with its own lidar, and with an added one.

    python -m tests.campaigns.keeping_up go2

The scenes are those of the campaigns ``doors`` and ``queues``, and a walk along their corridor. The status is 1 if a
robot has broken a rule.
"""

from __future__ import annotations

import argparse
import math
from collections.abc import Sequence
from typing import Final

import numpy as np

from launcher.review.trace.hold_ups import longest_hold_up_s
from tests.campaigns.keeping_up.doors import GIVEN_UP_S, PASSAGES, pass_door
from tests.campaigns.keeping_up.queues import WALKS_M_S, DoorScene, draw_meeting, play
from tests.figures.table import Table, conclude, seeded

LIDARS: Final = {"its own lidar": None, "an added lidar of 20 m": 20.0}
ROUGH_M: Final = 0.8
WALK_M: Final = 20.0

TITLES: Final = (
    "Go2 with", "speed behind a walker, m/s", "distance at the end, m", "passages completed", "median passage, s",
    "scenes with a hold-up", "longest hold-up, s",
)  # fmt: skip


def follow_walker(reach_m: float | None) -> tuple[float, float, tuple[str, ...]]:
    """One Go2's mean speed in the second half of a straight walk, its last distance to the person, and the failures."""
    walk = ((6.0, 6.1), (6.0 + WALK_M, 6.1))
    duration_s = round(3.0 + WALK_M / WALKS_M_S, 1)
    scene = DoorScene("walk", 0, "go2", 1.0, walk, 60.0, duration_s, "starts = [[4.0, 6.1]]", reach_m=reach_m)
    trace, failures = play(scene)
    person, robot = (next(one for one in trace.trails if one.peer == name) for name in ("agent", "robot1"))
    half_s = 0.5 * WALK_M / WALKS_M_S
    before_m, after_m = np.interp([duration_s - half_s, duration_s], robot.times_s, robot.positions[:, 0])
    return (after_m - before_m) / half_s, math.dist(person.positions[-1], robot.positions[-1]), failures


def measure_lidars(doors: range, meetings: range) -> Table:
    """One row for each lidar, with a seed for each rough door and each meeting."""
    rows = []
    failures = []
    for lidar, reach_m in LIDARS.items():
        speed_m_s, behind_m, failed = follow_walker(reach_m)
        failures += seeded(f"{lidar}, walk", 0, failed)
        took_s = []
        held_s = []
        for seed in doors:
            passages = pass_door("go2", seed, ROUGH_M, reach_m)
            took_s += [one.took_s for one in passages]
            failures += seeded(f"{lidar}, door", seed, {str(breach) for one in passages for breach in one.breaches})
        for seed in meetings:
            trace, failed = play(draw_meeting("go2", seed, reach_m))
            held_s.append(longest_hold_up_s(trace))
            failures += seeded(f"{lidar}, meeting", seed, failed)
        completed = sum(round(one, 1) < GIVEN_UP_S for one in took_s)
        rows.append(
            (
                lidar,
                f"{speed_m_s:.1f}",
                f"{behind_m:.1f}",
                f"{completed} of {PASSAGES * len(doors)}",
                f"{np.median(took_s):.1f}",
                f"{np.count_nonzero(held_s)} of {len(held_s)}",
                f"{max(held_s):.1f}",
            )
        )
        print(*rows[-1], sep=" | ", flush=True)
    return Table(TITLES, rows, failures=failures)


def main(arguments: Sequence[str]) -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--doors", type=int, default=3, help=f"each is passed {PASSAGES} times")
    parser.add_argument("--hold-ups", type=int, default=8, help="the number of scenes")
    options = parser.parse_args(arguments)
    return conclude(measure_lidars(range(200, 200 + options.doors), range(300, 300 + options.hold_ups)))
