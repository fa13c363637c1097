"""Campaign: a person walks into a room, turns round, and wants out again past the robots that have followed.

    python -m tests.campaigns.making_room

The person keeps a distance from robots, and never steps aside. Each line gives the longest hold-up for each depth at
which the person turns. The command ends with status 1 if one is above 2 s, or a mission has failed.
"""

from __future__ import annotations

import argparse
import json
import tempfile
from concurrent.futures import ProcessPoolExecutor
from itertools import product
from pathlib import Path
from typing import NamedTuple

import shapely

from launcher.describe.scenario_file.preparation import prepare
from launcher.review.judging.report import measure
from launcher.review.trace.hold_ups import longest_hold_up_s
from launcher.review.trace.mission_trace import MissionTrace
from launcher.simulate.virtual_team import simulate

WHEELS = 'speed_m_s = 1.5\nradius_m = 0.17\nbody = "differential"\npose_noise_m = 0.02\n'
ROBOTS = {"discs": "", "wheels": WHEELS, "scanners": f"{WHEELS}scanner = true\n"}
DOORS_M = (0.9, 1.2)
DEPTHS_M = (1.0, 2.0, 3.5)
LONGEST_S = 2.0


class Visit(NamedTuple):
    """One mission. The corridor is 2 m wide."""

    robots: str
    door_m: float
    aside_m: float
    """How far beside the door the person turns round."""
    depth_m: float
    seed: int = 0


def simulate_visit(visit: Visit) -> tuple[MissionTrace, tuple[str, ...]]:
    """The trace of a visit, and its failures."""
    half_m = 0.5 * visit.door_m
    boxes = (0, 0, 16, 2), (8 - half_m, 1, 8 + half_m, 3), (4, 2.15, 12, 7)
    floor = shapely.simplify(shapely.union_all([shapely.box(*box) for box in boxes]), 0.0)
    with tempfile.TemporaryDirectory() as folder:
        Path(folder, "floor.json").write_text(json.dumps({"outer": floor.exterior.coords[:-1], "holes": []}))
        (file := Path(folder, "visit.toml")).write_text(f"""\
map = "floor.json"
base = {{ position = [0.5, 1.0] }}
[agent]
start = [5.5, 1.0]
behaviour = "script"
goals = [[{8 + visit.aside_m}, {2 + visit.depth_m}], [{1.5 if visit.seed % 2 else 15.0}, 1.0]]
start_after_s = 1.5
pause_s = 2.5
announces = false
speed_m_s = {1.3 if visit.robots != "discs" else 0.8}
manners = {{ personal_distance_m = 0.15, steps_aside = false }}
[robots]
starts = [[3.5, 1.0], [2.3, 1.0], [1.2, 1.5]]
{ROBOTS[visit.robots]}""")
        ready = prepare(file, lambda _: None)
    duration_s = 22.0 if visit.robots == "discs" else 16.0
    trace = simulate(ready.mission, ready.environment, casting=ready.casting, duration_s=duration_s, seed=visit.seed)
    return trace, measure(trace, ready.environment).failures


def hold_up(visit: Visit) -> tuple[float, tuple[str, ...]]:
    """The longest hold-up of a visit, seconds, and its failures."""
    trace, failures = simulate_visit(visit)
    return longest_hold_up_s(trace), failures


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("robots", nargs="*", help=f"some of {', '.join(ROBOTS)}")
    parser.add_argument("--seed", type=int, default=0, help="with an odd one, the person leaves westwards")
    parser.add_argument("--processes", type=int, default=2)
    options = parser.parse_args()
    if unknown := set(options.robots) - set(ROBOTS):
        parser.error(f"there are no robots {min(unknown)!r}")
    has_failed = False
    with ProcessPoolExecutor(options.processes) as pool:
        for robots, door_m, aside_m in product(options.robots or ROBOTS, DOORS_M, (0.0, 2.0)):
            found = [*pool.map(hold_up, (Visit(robots, door_m, aside_m, one, options.seed) for one in DEPTHS_M))]
            failures = [text for _, texts in found for text in texts]
            times = (f"{held_s:5.1f}" for held_s, _ in found)
            print(f"{robots:9} door {door_m} m, {aside_m} m aside:", *times, *failures, flush=True)
            has_failed |= bool(failures) or max(found)[0] > LONGEST_S
    return int(has_failed)


if __name__ == "__main__":
    raise SystemExit(main())
