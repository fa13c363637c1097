"""Campaign: a person wants to get past the robots in a narrow corridor.

    python -m tests.campaigns.corridors --widths 1.2 1.4 --robots jackal    # the staged scenes
    python -m tests.campaigns.corridors --drawn 20                          # corridors that are drawn at random

A corridor leads out of a hall. The staged scenes are:

=====  ==================================================================================================
out    the person walks 7 m in, turns round, and walks out past the two robots that have followed
ahead  one robot stands in the corridor before the person, who walks to a second hall at its far end
bend   the corridor turns a corner into a dead end, where the person turns round
side   the person visits the side room, and steps back into the corridor beside the robots
=====  ==================================================================================================

A drawn scene has up to two bends, a dead end, a random width, and a random point at which the person turns round.
The person ignores the phone. A scene passes if they arrive, and no hold-up exceeds 10 s. The status is 1 otherwise.
"""

from __future__ import annotations

import argparse
import json
import math
import tempfile
from collections.abc import Sequence
from itertools import product
from pathlib import Path
from random import Random
from typing import Final, NamedTuple

import numpy as np
import shapely

from agents.hardware.profiles import PROFILES
from launcher.describe.scenario_file.preparation import prepare
from launcher.review.judging.report import measure
from launcher.review.trace.hold_ups import longest_hold_up_s
from launcher.review.trace.mission_trace import MissionTrace
from launcher.simulate.virtual_team import simulate
from protocol.messages import Point
from tests.endings import until_arrival
from tests.figures.table import Table, conclude, judged, seeded

WALKS_M_S: Final = 1.3
LONGEST_S: Final = 10.0

HALL: Final = shapely.box(0, 0, 6, 8)
START: Final = (4.0, 4.0)
EXIT: Final = (1.0, 6.5)
BEHIND: Final = ((2.2, 3.0), (2.2, 5.0))

WIDTHS_M: Final = {"jackal": (1.2, 1.6), "turtlebot4": (1.0, 1.3)}
"""The widths that are drawn for each profile. All leave a person room beside a robot at the wall."""

RADIOS: Final = {"radio": 'model = "path-loss"\nlinks = "radio"', "sight": 'model = "sight"'}

TITLES: Final = ("robots", "scenes", "the person arrives", "with a hold-up above 5 s", "longest hold-up, s", "aim")


class Scene(NamedTuple):
    """One mission. Positions are metres in the map frame."""

    name: str
    floor: shapely.Polygon
    goals: Sequence[Point]
    duration_s: float
    profile: str = "jackal"
    links: str = "radio"
    seed: int = 1
    starts: Sequence[Point] = BEHIND
    start: Point = START
    """That of the person."""
    pause_s: float = 2.0
    agent: str = ""
    """Further keys of ``[agent]``."""
    tables: str = ""
    """Further tables of the scenario."""


class Outcome(NamedTuple):
    trace: MissionTrace
    held_s: float
    """The longest hold-up."""
    arrives: bool
    robot_m: float
    """The distance from the person to the nearest robot at the end."""
    failures: tuple[str, ...]


def draw_floor(line: Sequence[Point], width_m: float, *rooms: shapely.Polygon) -> shapely.Polygon:
    """The hall, a corridor along a line, and further rooms."""
    corridor = shapely.LineString(line).buffer(0.5 * width_m, cap_style="flat", join_style="mitre")
    return shapely.union_all([HALL, corridor, *rooms]).simplify(0.0)


def stage(name: str, width_m: float, profile: str = "jackal", links: str = "radio", seed: int = 1) -> Scene:
    """One of the staged scenes."""
    room = shapely.box(13.5, -1, 17.5, 3.85 - 0.5 * width_m).union(shapely.box(15, 0, 15.9, 4))
    straight = draw_floor([(5, 4), (21, 4)], width_m, room, shapely.box(20, 0, 26, 8))
    bent = draw_floor([(5, 4), (12, 4), (12, 9)], width_m)
    scene = {
        "out": Scene("", straight, [(13.0, 4.0), EXIT], 34.0),
        "ahead": Scene("", straight, [(23.0, 4.0)], 22.0, starts=[(9.0, 4.0), BEHIND[1]]),
        "bend": Scene("", bent, [(12.0, 8.5), EXIT], 44.0),
        "side": Scene("", straight, [(14.0, 2.0), EXIT], 38.0),
    }[name]
    return scene._replace(name=f"{name} {width_m:g} m", profile=profile, links=links, seed=seed)


def draw_scene(seed: int) -> Scene:
    """A corridor with a dead end. It turns to the north and to the east again, so it never meets itself."""
    chance = Random(seed)
    profile = ("jackal", "jackal", "turtlebot4")[seed % 3]
    width_m = round(chance.uniform(*WIDTHS_M[profile]), 2)

    line = [(5.0, 4.0)]
    for heading_rad in (0.0, chance.choice((0.25, 0.5, -0.5)) * math.pi, 0.0)[: chance.randint(1, 3)]:
        x, y = line[-1]
        leg_m = chance.uniform(4.0, 9.0)
        line.append((x + leg_m * math.cos(heading_rad), y + leg_m * math.sin(heading_rad)))

    axis = shapely.LineString(line)
    turns_m = chance.uniform(0.5 * axis.length, axis.length - 0.4)
    turn = axis.interpolate(turns_m).coords[0]
    pause_s = chance.choice((0.2, 2.0, 8.0))
    duration_s = round((2.0 * turns_m + 6.0) / WALKS_M_S + pause_s + 25.0)
    links = chance.choice([*RADIOS])
    name = f"drawn {width_m:g} m"
    return Scene(name, draw_floor(line, width_m), [turn, EXIT], duration_s, profile, links, seed, pause_s=pause_s)


def write_scenario(scene: Scene, folder: Path) -> Path:
    rings = {"outer": scene.floor.exterior.coords[:-1], "holes": [one.coords[:-1] for one in scene.floor.interiors]}
    (folder / "floor.json").write_text(json.dumps(rings))
    (file := folder / "corridor.toml").write_text(f"""\
map = "floor.json"
duration_s = {scene.duration_s}
seed = {scene.seed}
base = {{ position = [1.0, 4.0] }}
[agent]
start = {json.dumps(scene.start)}
behaviour = "script"
goals = {json.dumps(scene.goals)}
pause_s = {scene.pause_s}
speed_m_s = {WALKS_M_S}
announces = false
{scene.agent}
[robots]
profile = "{scene.profile}"
scanner = true
starts = {json.dumps(scene.starts)}
[radio]
{RADIOS[scene.links]}
{scene.tables}""")
    return file


def play(scene: Scene, *, ends_at_arrival: bool = False) -> Outcome:
    with tempfile.TemporaryDirectory() as folder:
        ready = prepare(write_scenario(scene, Path(folder)), lambda _: None)
    assert ready.mission.robot_radius_m == PROFILES[scene.profile].radius_m, ready.warnings
    conduct = until_arrival(scene.goals[-1]) if ends_at_arrival else None
    trace = simulate(ready.mission, ready.environment, casting=ready.casting, conduct=conduct)

    person = next(one for one in trace.trails if one.peer == "agent").positions
    arrives = bool(np.hypot(*(person - scene.goals[-1]).T).min() < 0.2)
    robot_m = min(math.dist(one.positions[-1], person[-1]) for one in trace.trails if one.role == "robot")
    return Outcome(trace, longest_hold_up_s(trace), arrives, robot_m, measure(trace, ready.environment).failures)


def measure_corridors(scenes: Sequence[Scene]) -> Table:
    """How long the robots of each profile hold the person up. Each scene is printed when it has ended."""
    rows = []
    failures = []
    for profile in dict.fromkeys(one.profile for one in scenes):
        held_s = []
        arrivals = 0
        for scene in (one for one in scenes if one.profile == profile):
            outcome = play(scene)
            held_s.append(outcome.held_s)
            arrivals += outcome.arrives
            failures += seeded(f"{PROFILES[profile].model}, {scene.name}", scene.seed, outcome.failures)

            end = f"arrives, {outcome.robot_m:.0f} m from a robot" if outcome.arrives else "never arrives"
            label = f"{scene.name}, {profile}, by {scene.links}, seed {scene.seed}"
            print(f"{label}: held up for {outcome.held_s:.1f} s; {end}", flush=True)

        aim = judged(f"all arrive; {LONGEST_S:g} s", met=arrivals == len(held_s) and max(held_s) <= LONGEST_S)
        counts = len(held_s), arrivals, sum(one > 5.0 for one in held_s)
        rows.append((PROFILES[profile].model, *map(str, counts), f"{max(held_s):.1f}", aim))
    return Table(TITLES, rows, failures=failures)


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--scenes", nargs="+", default=["out", "ahead", "bend", "side"])
    parser.add_argument("--widths", nargs="+", type=float, default=[1.2], help="metres")
    parser.add_argument("--robots", nargs="+", choices=PROFILES, default=[*WIDTHS_M])
    parser.add_argument("--links", nargs="+", choices=RADIOS, default=[*RADIOS])
    parser.add_argument("--drawn", type=int, default=0, help="the number of drawn scenes, in place of the staged ones")
    parser.add_argument("--seed", type=int, default=1, help="the first one")
    options = parser.parse_args()

    drawn = [draw_scene(options.seed + row) for row in range(options.drawn)]
    cases = product(options.scenes, options.widths, options.robots, options.links)
    return conclude(measure_corridors(drawn or [stage(*case, options.seed) for case in cases]))


if __name__ == "__main__":
    raise SystemExit(main())
