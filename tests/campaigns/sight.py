"""Campaign: staged scenes in which a chain of sight has to recover.

    python -m tests.campaigns.sight lost        # a dozen scenes on a ring
    python -m tests.campaigns.sight stranded    # three corners in a row

``lost``: five small robots are stuck at first, while the person walks out of their sight on a ring of corridors. The
person goes on round the ring, or into one of its rooms. Each line says for how long they were out of contact after the
robots came free, and for how long the mender or the ladder had to lead a robot meanwhile.

``stranded``: Jackals follow a person who follows advice, along narrow corridors with three corners and across a hall.
Each line says when the person arrives, and for how long they had to wait at most.
"""

from __future__ import annotations

import argparse
import json
import math
import tempfile
from collections.abc import Callable, Sequence
from itertools import pairwise
from pathlib import Path
from typing import Final

import numpy as np
import shapely

from launcher.describe.scenario_file.fault_timetable import Timetable
from launcher.describe.scenario_file.preparation import prepare
from launcher.review.judging.report import Metrics, measure
from launcher.review.trace.mission_trace import MissionTrace
from launcher.simulate.virtual_team import SimulatedTeam, simulate
from protocol.messages import Point

SMALL: Final = 'speed_m_s = 1.5\nradius_m = 0.17\nbody = "differential"\npose_noise_m = 0.02\nscanner = true\n'

ROOMS: Final = {
    "east": (shapely.box(26.15, 4, 31, 9), shapely.box(25, 5, 27, 5.9)),
    "north-east": (shapely.box(17, 16.15, 22, 21), shapely.box(20, 15, 20.9, 17)),
    "north-west": (shapely.box(4, 16.15, 9, 21), shapely.box(7, 15, 7.9, 17)),
    "core": (shapely.box(10, 9, 16, 13.85), shapely.box(14, 13, 14.9, 15)),
    "west": (shapely.box(-5, 7, -0.15, 12), shapely.box(-1, 10, 1, 10.9)),
    "south": (shapely.box(16, -5, 21, -0.15), shapely.box(19, -1, 19.9, 1)),
}
"""The rooms of the ring, each with its door."""

RING: Final = shapely.union_all(
    [shapely.box(0, 0, 26, 16).difference(shapely.box(2, 2, 24, 14)), *(part for one in ROOMS.values() for part in one)]
)

LOST_GOALS: Final = ((30.0, 8.0), (18.0, 20.0), (11.0, 10.0), (5.0, 20.0), (13.0, 15.0), (25.0, 15.0))
"""Where the person goes. Each goal is played twice."""

STUCK_S: Final = (8.0, 18.0)
"""The robots' wheels do not turn for this long. By then the person has turned one corner, or two."""

LOST_S: Final = 60.0

HALL_DOOR: Final = (-3.0, 18.5)
CORNERS: Final = shapely.union_all(
    [
        shapely.box(-4, -2.5, 1, 2.5),
        shapely.box(0, -0.85, 15, 0.85),
        shapely.box(13.7, 0, 15, 11),
        shapely.box(2, 9.6, 15, 11),
        shapely.box(-5, 8, 3, 16),
        shapely.box(-3.5, 15, -2.5, 17),
        shapely.box(-6, 16.15, -1, 20),
    ]
)
"""A corridor of 1.7 m, a left turn into one of 1.3 m, another into one of 1.4 m, and a hall with a door."""


def write_lost(scene: int, folder: Path) -> Path:
    goal = LOST_GOALS[scene % len(LOST_GOALS)]
    starts = [(8.0 - 1.2 * row, 1.3 - 0.6 * (row % 2)) for row in range(5)]
    stuck = f'kind = "stuck"\nat_s = 0.0\nfor_s = {measure_stuck_s(scene)}'
    faults = "".join(f'\n[[faults]]\nwho = "robot{row + 1}"\n{stuck}' for row in range(len(starts)))
    keys = f"{SMALL}starts = {json.dumps(starts)}{faults}"
    return _write(folder, RING, LOST_S, scene, (1.0, 1.0), (20.0, 1.0), [goal], "start_after_s = 0.5", keys)


def measure_stuck_s(scene: int) -> float:
    return STUCK_S[scene // len(LOST_GOALS) % 2]


def write_stranded(seed: int, folder: Path, duration_s: float = 100.0) -> Path:
    keys = 'profile = "jackal"\nscanner = true\ncount = 5'
    return _write(folder, CORNERS, duration_s, seed, (-3.0, 0.0), (2.0, 0.0), [HALL_DOOR], "heeds = true", keys)


def write_box(pause_s: float, folder: Path) -> Path:
    """The person walks past one side of a box, rests behind it, and steps out on the side of the escort."""
    floor = shapely.box(0, 0, 7, 16).difference(shapely.box(1.14, 10.56, 1.72, 11.19))
    person = f"start_after_s = 0.5\npause_s = {pause_s}\nradius_m = 0.17"
    robots = f"{SMALL}starts = [[2.3, 3.5], [6.0, 12.5]]"
    return _write(folder, floor, 8.0, 1, (6.0, 1.0), (1.35, 6.0), [(0.82, 11.45), (6.5, 11.0)], person, robots)


def _write(
    folder: Path,
    floor: shapely.Polygon,
    duration_s: float,
    seed: int,
    base: Point,
    start: Point,
    goals: Sequence[Point],
    person: str,
    robots: str,
) -> Path:
    floor = floor.simplify(0.0)
    rings = {"outer": floor.exterior.coords[:-1], "holes": [one.coords[:-1] for one in floor.interiors]}
    (folder / "floor.json").write_text(json.dumps(rings))
    (file := folder / "sight.toml").write_text(f"""\
map = "floor.json"
duration_s = {duration_s}
seed = {seed}
base = {{ position = {list(base)} }}
radio = {{ model = "sight" }}
[agent]
start = {list(start)}
behaviour = "script"
goals = {json.dumps(goals)}
speed_m_s = 1.3
announces = false
{person}
[robots]
{robots}
""")
    return file


def play(file: Path, conduct: Callable[[SimulatedTeam, float], float] | None = None) -> tuple[MissionTrace, Metrics]:
    ready = prepare(file, lambda _: None)
    faults = Timetable(faults=ready.scenario.faults)
    trace = simulate(ready.mission, ready.environment, casting=ready.casting, faults=faults, conduct=conduct)
    return trace, measure(trace, ready.environment)


def measure_lost_s(figures: Metrics, since_s: float) -> float:
    """The time out of contact after a moment."""
    return sum(max(one.at_s + one.lasted_s - max(one.at_s, since_s), 0.0) for one in figures.chain_breaks)


def measure_mending_s(trace: MissionTrace) -> float:
    """The time in which any robot has a task of the mender or the ladder."""
    sources: dict[str, str] = {}
    mending_s = 0.0
    for (time_s, robot, obeyed), (next_s, *_) in pairwise([*trace.obeyed, (trace.duration_s,)]):
        sources[robot] = obeyed.task.source if obeyed.task else ""
        if {"mender", "ladder"} & {*sources.values()}:
            mending_s += next_s - time_s
    return mending_s


def measure_arrival_s(trace: MissionTrace, goal: Point) -> float:
    """When the person arrives at a goal; inf if they never do."""
    person = next(one for one in trace.trails if one.role == "tracked_agent")
    return float(person.times_s[np.hypot(*(person.positions - goal).T) < 0.3].min(initial=math.inf))


def measure_longest_wait_s(trace: MissionTrace, until_s: float) -> float:
    """The longest time before ``until_s`` in which the person has got less than a metre on."""
    person = next(one for one in trace.trails if one.role == "tracked_agent")
    places = person.positions_at(np.arange(0.0, min(until_s, trace.duration_s), 0.5))
    is_near = np.hypot(*(places[:, None] - places).transpose(2, 0, 1)) < 1.0
    return 0.5 * max(int(np.argmin([*row[first:], False])) for first, row in enumerate(is_near))


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("kind", choices=["lost", "stranded"])
    parser.add_argument("scenes", nargs="*", type=int, help="their numbers, which are also their seeds")
    options = parser.parse_args()

    has_failed = False
    for scene in options.scenes or range(12 if options.kind == "lost" else 4):
        with tempfile.TemporaryDirectory() as folder:
            trace, figures = play((write_lost if options.kind == "lost" else write_stranded)(scene, Path(folder)))

        if options.kind == "lost":
            lost_s = measure_lost_s(figures, measure_stuck_s(scene))
            line = f"out of contact for {lost_s:.1f} s; the team mends gaps for {measure_mending_s(trace):.1f} s"
        else:
            arrival_s = measure_arrival_s(trace, HALL_DOOR)
            line = f"arrives at {arrival_s:.0f} s; waits for {measure_longest_wait_s(trace, arrival_s):.0f} s at most"
        print(f"{options.kind} {scene}: {line}", *figures.failures, flush=True)
        has_failed |= bool(figures.failures)
    return int(has_failed)


if __name__ == "__main__":
    raise SystemExit(main())
