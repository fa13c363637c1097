"""Campaign: robots follow a person through a door, and the person comes back to it.

    python -m tests.campaigns.keeping_up queues --pictures tracks

A room of 5 by 5 m opens on a corridor that is 1.8 m wide. In the scenes ``queue``, three Jackals follow the person out
of the room. In the scenes ``hold-up``, the person walks out and turns back, or comes from the corridor while two robots
are on their way out. In every fourth scene the door opens on a hall, and the person turns round straight ahead of it,
about when the first robot comes through. The profiles take turns.
The person ignores the phone. The status is 1 if an aim is missed.
"""

from __future__ import annotations

import argparse
import json
import math
import tempfile
from collections.abc import Sequence
from itertools import chain
from pathlib import Path
from random import Random
from typing import Final, NamedTuple

import numpy as np
import shapely
from matplotlib.figure import Figure

from agents.hardware.profiles import PROFILES
from agents.policies.fleet import KEEPS_UP
from launcher.describe.scenario_file.preparation import prepare
from launcher.review.judging.report import measure
from launcher.review.trace.hold_ups import longest_hold_up_s
from launcher.review.trace.mission_trace import MissionTrace
from launcher.simulate.virtual_team import simulate
from protocol.messages import Point
from tests.figures.table import Table, conclude, judged, seeded

WALKS_M_S: Final = 1.3

MORE_S: Final = 14.0
"""A scene lasts this much longer if its end would cut a hold-up short."""

OUT_Y_M: Final = 5.4
"""A body is out of the door when its centre has passed this line."""

OUT_S: Final = (6.0, 9.0)
"""The aim: in the median, the first and the second robot are out this long after the person."""

USUAL_S = 3.0
USUAL = 0.95
LONGEST_S = 6.0
"""The aim: this share of the hold-ups lasts the first time at most, and all the second. Slow robots get twice that."""

QUEUE_TITLES = (
    "door, m", "scenes", "first robot, median, s", "first robot, worst, s", "second robot, median, s",
    "second robot, worst, s", "third robot, median, s", "aim",
)  # fmt: skip
HOLD_UP_TITLES = ("robots", "scenes", "with a hold-up", f"with one above {USUAL_S:g} s", "longest hold-up, s", "aim")


class DoorScene(NamedTuple):
    """One mission. Positions are metres in the map frame."""

    name: str
    seed: int
    profile: str
    door_m: float
    walk: tuple[Point, ...]
    """The person's start and goals."""
    pause_s: float
    duration_s: float
    robots: str
    """Further keys of ``[robots]``."""
    corridor_m: float = 1.8
    start_after_s: float = 3.0
    reach_m: float | None = None
    """That of an added lidar."""

    @property
    def floor(self) -> shapely.Polygon:
        boxes = (0, 0, 5, 5), (3.5, 4, 3.5 + self.door_m, 6), (0, 5.2, 30, 5.2 + self.corridor_m)
        return shapely.union_all([shapely.box(*box) for box in boxes])


def is_slow(profile: str, reach_m: float | None = None) -> bool:
    return not reach_m and PROFILES[profile].speed_m_s < KEEPS_UP * WALKS_M_S


def stage_queue(door_m: float, seed: int) -> DoorScene:
    walk = (3.9, 4.0), (28.0, 6.1)
    return DoorScene(f"queue_{door_m}_{seed}", seed, "jackal", door_m, walk, 60.0, 16.0, "count = 3")


def draw_meeting(profile: str, seed: int, reach_m: float | None = None) -> DoorScene:
    """With an even seed, the person turns back. The scene ends when they should be in the room."""
    chance = Random(seed)
    door_m = chance.choice((0.8, 0.9, 1.0))
    far = (chance.uniform(6.0, 12.0), 6.1)
    inside = (1.0, 4.0)
    x = 3.5 + 0.5 * door_m
    y = chance.uniform(3.4, 4.2) - (0.0 if seed % 2 or is_slow(profile, reach_m) else 1.0)
    walk = (far, inside) if seed % 2 else ((x, y + 1.3), far, inside)
    walks_s = (len(walk) - 1) * (far[0] - 2.0) / WALKS_M_S
    duration_s = round(walks_s + 4.0)
    robots = f"starts = [[{x}, {y}], [{x - 0.5}, {y - 1.3}]]"
    if seed % 4 == 2:
        apart_m = max(0.6, PROFILES[profile].radius_m + 0.41)  # the robot's margin, and the person's radius
        walk = (x, max(4.6, y + apart_m)), (x, chance.uniform(7.3, 9.3)), inside
        return DoorScene(f"{profile}_{seed}", seed, profile, door_m, walk, 0.2, 13.0, robots, 6.0, 1.5, reach_m)
    return DoorScene(f"{profile}_{seed}", seed, profile, door_m, walk, 1.0, duration_s, robots, reach_m=reach_m)


def play(scene: DoorScene) -> tuple[MissionTrace, tuple[str, ...]]:
    """The trace of a scene, and its failures.

    Walls cost next to no signal, so the robots only have to follow. Slow robots escort nobody, and would not come to
    the door at all. Their links are by sight.
    """
    radio = 'radio = { model = "path-loss", links = "radio", wall_db = 0.5 }'
    radio = "" if is_slow(scene.profile, scene.reach_m) else radio
    lidar = f"scan_reach_m = {scene.reach_m}" if scene.reach_m else ""
    with tempfile.TemporaryDirectory() as folder:
        Path(folder, "floor.json").write_text(json.dumps({"outer": scene.floor.exterior.coords[:-1], "holes": []}))
        (file := Path(folder, "door.toml")).write_text(f"""\
map = "floor.json"
duration_s = {scene.duration_s}
seed = {scene.seed}
base = {{ position = [0.6, 0.6] }}
ranging = {{ tag = "helmet", simulated.model = "building" }}
{radio}
[agent]
start = {json.dumps(scene.walk[0])}
behaviour = "script"
goals = {json.dumps(scene.walk[1:])}
pause_s = {scene.pause_s}
start_after_s = {scene.start_after_s}
speed_m_s = {WALKS_M_S}
announces = false
[robots]
profile = "{scene.profile}"
scanner = true
{lidar}
{scene.robots}""")
        ready = prepare(file, lambda _: None)
    assert ready.mission.robot_radius_m == PROFILES[scene.profile].radius_m, ready.warnings
    trace = simulate(ready.mission, ready.environment, casting=ready.casting)
    person = next(one for one in trace.trails if one.peer == "agent")
    if longest_hold_up_s(trace) and math.dist(person.positions[-1], scene.walk[-1]) > 1.5:
        trace = simulate(ready.mission, ready.environment, casting=ready.casting, duration_s=scene.duration_s + MORE_S)
    return trace, measure(trace, ready.environment).failures


def measure_out_s(trace: MissionTrace) -> list[float]:
    """How long after the person the robots are out of the door, in their order; inf for those that never are."""
    out_s = {one.peer: one.times_s[one.positions[:, 1] > OUT_Y_M].min(initial=np.inf) for one in trace.trails}
    return sorted(float(at_s - out_s["agent"]) for name, at_s in out_s.items() if name.startswith("robot"))


def draw_tracks(scene: DoorScene, trace: MissionTrace, folder: Path) -> None:
    """Save a picture of the tracks, with a number at every second second."""
    figure = Figure(figsize=(11, 7), layout="tight")
    axes = figure.add_subplot(aspect="equal", xlim=(-0.2, 12.0), title=scene.name)
    axes.plot(*scene.floor.exterior.xy, color="black")
    for trail in (one for one in trace.trails if one.peer != "base"):
        (line,) = axes.plot(*trail.positions.T, label=trail.peer)
        for time_s in range(0, int(trace.duration_s), 2):
            place = [np.interp(time_s, trail.times_s, axis) for axis in trail.positions.T]
            axes.annotate(str(time_s), place, color=line.get_color())
    axes.legend(loc="lower right")
    folder.mkdir(parents=True, exist_ok=True)
    figure.savefig(folder / f"{scene.name}.png")


def _run(scene: DoorScene, pictures: Path | None) -> tuple[list[float], float, list[str]]:
    """Play and print one scene. Returns the times out of the door, the hold-up, and the mission's failures."""
    trace, failures = play(scene)
    out_s = measure_out_s(trace)
    held_s = longest_hold_up_s(trace)
    if pictures is not None:
        draw_tracks(scene, trace, pictures)
    print(f"{scene.name:15} out after {np.round(out_s, 1)} s, held up for {held_s:.1f} s", *failures, flush=True)
    return out_s, held_s, seeded(f"{PROFILES[scene.profile].model}, door of {scene.door_m} m", scene.seed, failures)


def measure_queues(seeds: range, pictures: Path | None = None) -> Table:
    """How long after the person three Jackals are out of each door."""
    rows = []
    failures = []
    for door_m in (0.8, 0.9):
        out_s, _, failed = zip(*(_run(stage_queue(door_m, seed), pictures) for seed in seeds), strict=True)
        usual_s = np.median(out_s, axis=0)
        worst_s = np.max(out_s, axis=0)
        times_s = usual_s[0], worst_s[0], usual_s[1], worst_s[1], usual_s[2]
        cells = (f"{one:.1f}" if math.isfinite(one) else "still inside" for one in times_s)
        aim = judged(f"{OUT_S[0]:g} and {OUT_S[1]:g} s", met=bool((usual_s[:2] <= OUT_S).all()))
        rows.append((f"{door_m:g}", str(len(seeds)), *cells, aim))
        failures += chain(*failed)
    return Table(QUEUE_TITLES, rows, failures=failures)


def measure_hold_ups(profiles: Sequence[str], seeds: range, pictures: Path | None = None) -> Table:
    """How often and how long the robots of each profile hold the person up."""
    rows = []
    failures = []
    for profile in profiles:
        _, held_s, failed = zip(*(_run(draw_meeting(profile, seed), pictures) for seed in seeds), strict=True)
        usual_s, longest_s = np.multiply((USUAL_S, LONGEST_S), 1 + is_slow(profile))
        met = sum(one <= usual_s for one in held_s) >= USUAL * len(seeds) and max(held_s) <= longest_s
        counts = len(seeds), sum(one > 0.0 for one in held_s), sum(one > USUAL_S for one in held_s)
        aim = judged(f"{usual_s:g} s in {USUAL:.0%}, and {longest_s:g} s in all", met=met)
        rows.append((PROFILES[profile].model, *map(str, counts), f"{max(held_s):.1f}", aim))
        failures += chain(*failed)
    return Table(HOLD_UP_TITLES, rows, failures=failures)


def main(arguments: Sequence[str]) -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--queues", type=int, default=10, help="the number of scenes for each door")
    parser.add_argument("--hold-ups", type=int, default=25, help="the number of scenes for each profile")
    parser.add_argument("--profiles", nargs="+", choices=PROFILES, default=[*PROFILES], help="those of the hold-ups")
    parser.add_argument("--seed", type=int, default=0, help="the first one")
    parser.add_argument("--pictures", type=Path, help="a folder for the tracks")
    options = parser.parse_args(arguments)
    queues, meetings = (range(options.seed, options.seed + count) for count in (options.queues, options.hold_ups))
    tables = [measure_queues(queues, options.pictures)] if queues else []
    tables += [measure_hold_ups(options.profiles, meetings, options.pictures)] if meetings else []
    return max(map(conclude, tables), default=0)
