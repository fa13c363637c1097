"""A robot of each profile drives to and fro through doors, from and to random positions.

    python -m tests.campaigns.keeping_up doors
    python -m tests.campaigns.keeping_up doors jackal --doors 5 --seed 100 --picture doors.png

Each door is 0.01 to 0.5 m wider than ``sightline check`` demands. A passage is *slow* if it takes more than twice as
long as the free drive, plus 3 s. The free drive turns on the spot, and follows the shortest path at top speed.
The command ends with status 1 if a passage is slow, or if a robot has broken a rule.
"""

from __future__ import annotations

import argparse
import json
import math
import tempfile
from collections.abc import Sequence
from functools import partial
from pathlib import Path
from random import Random
from typing import ClassVar, NamedTuple

import numpy as np
import shapely
from matplotlib.figure import Figure

from agents.hardware.profiles import PROFILES
from agents.policies import Posts
from launcher.describe.scenario_file.preparation import prepare
from launcher.kernels import warm_up
from launcher.simulate.virtual_team import simulate
from launcher.simulate.workers.mission_pool import run_seeds
from planning.footprint import Box
from planning.paths.polyline import length
from planning.world.door_radii import DOOR_MARGIN_M
from tests.campaigns.wheel_commands import count_reversals, record_commands
from tests.figures.table import Table, conclude, judged, seeded

PASSAGES = 5
"""Through each door."""

ARRIVED_M = 0.3
GIVEN_UP_S = 60.0
CORRIDOR_M = 2.0
ROOM_M = 3.0
CELL_M = 0.05

TITLES = (
    "robot", "doors", "passages", "completed", "median time, s", "median time, in free drives",
    "longest time, in free drives", "reversals a minute", "aim",
)  # fmt: skip


class Doors(NamedTuple):
    """The arguments of `pass_door` for one row of the table, with a seed for each door."""

    profile: str
    seeds: range
    rough_m: float | None = None
    reach_m: float | None = None


class Passage(NamedTuple):
    title: str
    floor: shapely.Polygon
    track: np.ndarray
    took_s: float
    free_s: float
    reversals: int
    breaches: tuple

    @property
    def is_slow(self) -> bool:
        return self.took_s > 2.0 * self.free_s + 3.0


class Errand:
    """A policy that sends the robot where the campaign says."""

    goal: ClassVar[tuple[float, float]]

    def __init__(self, _site) -> None: ...

    def plan(self, _situation) -> Posts:
        return Posts({}, {"robot1": self.goal}, attended=["agent"])


def pass_door(profile: str, seed: int, rough_m: float | None = None, reach_m: float | None = None) -> list[Passage]:
    """The passages of one door between a corridor and a room. The person stands far down the corridor.

    ``reach_m`` is that of an added lidar. The free drive keeps the profile's speed, because a Go2 holds each command
    for a second, and so crawls through a narrow door with any lidar.
    """
    chance = Random(seed)
    robot = PROFILES[profile]
    lidar = f", scan_reach_m = {reach_m}" if reach_m else ""
    least_m = max(2.0 * (Box.around(robot.footprint, robot.radius_m).side_m + DOOR_MARGIN_M), 0.48)
    width_m = least_m + 0.01 + 0.49 * chance.random() ** 2
    wall_m = chance.uniform(0.1, 0.3)
    width_m = rough_m or width_m
    boxes = (-12, -CORRIDOR_M, 3, 0), (-width_m / 2, -1, width_m / 2, 1), (-2.5, wall_m, 2.5, wall_m + ROOM_M)
    floor = shapely.simplify(shapely.union_all([shapely.box(*box) for box in boxes]), 0.0)
    start, *goals = (
        (chance.uniform(-1.5, 1.5), wall_m + chance.uniform(0.7, 1.6) if row % 2 else -chance.uniform(0.7, 1.3))
        for row in range(PASSAGES + 1)
    )
    plan = "floor.json"
    noise_m = 0.0
    radio = ""
    if rough_m:
        floor -= shapely.box(width_m / 2, 0.0, width_m / 2 + 0.04, wall_m + width_m)
        plan = "grid.yaml"
        noise_m = 0.02
        goals = [(x, y + width_m * (y > 0.0)) for x, y in goals]
        radio = ", wall_db = 0.5"  # or the leash would hold the robot before a goal so deep in the room
    Errand.goal = start
    with tempfile.TemporaryDirectory() as folder:
        Path(folder, "floor.json").write_text(json.dumps({"outer": floor.exterior.coords[:-1]}))
        if rough_m:
            _write_grid(floor, Path(folder), chance)
        (file := Path(folder, "door.toml")).write_text(f"""\
map = "{plan}"
{'world.map = "floor.json"' * bool(rough_m)}
base = {{ position = [-11.5, -1.0] }}
agent = {{ start = [-10.5, -1.0], behaviour = "script", goals = [[-10.0, -1.0]] }}
robots = {{ profile = "{profile}", starts = [{list(start)}], scanner = true, pose_noise_m = {noise_m}{lidar} }}
radio = {{ model = "path-loss", links = "radio"{radio} }}
planning = {{ policy = "{__name__}:Errand" }}
""")
        ready = prepare(file, lambda _: None)
    assert ready.mission.robot_radius_m == robot.radius_m, ready.warnings
    passages = []

    def conduct(team, _ends_s):
        team.time.run_until(now_s := 3.0)
        ((body, commands),) = told.items()
        for row, goal in enumerate(goals):
            jambs = [(0.0, 0.0), (0.0, wall_m)][:: -1 if row % 2 else 1]
            free_s = _drive_freely_s(robot, np.array([body.place, *jambs, goal]), body.heading_rad)
            Errand.goal, begun_s, track = goal, now_s, [body.place]
            commands.clear()
            bumps = set()
            while math.dist(body.place, goal) > ARRIVED_M and now_s < begun_s + GIVEN_UP_S:
                team.time.run_until(now_s := now_s + 0.1)
                track.append(body.place)
                bumps |= watch_bumps(team)
            title = f"{profile} {seed}/{row}, {width_m:.2f} m"
            breaches = (*team.breaches.values(), *bumps)
            passages.append(
                Passage(title, floor, np.array(track), now_s - begun_s, free_s, count_reversals(commands), breaches)
            )
            if math.dist(body.place, goal) > ARRIVED_M:
                break
            team.time.run_until(now_s := now_s + 1.0)
        return now_s

    with record_commands() as told:
        simulate(ready.mission, ready.environment, casting=ready.casting, seed=seed, duration_s=600.0, conduct=conduct)
    return passages


def watch_bumps(team) -> set[str]:
    """A sentence if the robot has hit something within the last tenth of a second."""
    return {"it has hit something"} if team.peers["robot1"]._body.is_blocked else set()


def _write_grid(floor: shapely.Polygon, folder: Path, chance: Random) -> None:
    """An occupancy grid with a random origin, in which each cell that touches a wall is occupied."""
    west, south = (one - CELL_M * chance.uniform(2.0, 3.0) for one in floor.bounds[:2])
    xs, ys = np.meshgrid(
        np.arange(west, floor.bounds[2] + 0.2, CELL_M), np.arange(south, floor.bounds[3] + 0.2, CELL_M)
    )
    is_free = shapely.contains_xy(floor.buffer(-CELL_M / 2, join_style="mitre"), xs + CELL_M / 2, ys + CELL_M / 2)
    header = f"P5 {xs.shape[1]} {xs.shape[0]} 255\n".encode()
    (folder / "grid.pgm").write_bytes(header + (254 * is_free[::-1]).astype(np.uint8).tobytes())
    keys = f"resolution: {CELL_M}\norigin: [{west}, {south}, 0]\nnegate: 0\noccupied_thresh: 0.65\nfree_thresh: 0.196\n"
    (folder / "grid.yaml").write_text(f"image: grid.pgm\n{keys}")


def _drive_freely_s(robot, path: np.ndarray, heading_rad: float) -> float:
    turn_rad = abs(math.remainder(math.atan2(*(path[1] - path[0])[::-1]) - heading_rad, math.tau))
    ramps_m_s2 = robot.acceleration_m_s2 or robot.deceleration_m_s2, robot.deceleration_m_s2
    drives_s = (length(path) - ARRIVED_M) / robot.speed_m_s + sum(0.5 * robot.speed_m_s / ramp for ramp in ramps_m_s2)
    return turn_rad / robot.turning_rad_s + drives_s


def draw_slowest(passages: list[Passage], file: Path) -> None:
    """A picture of twelve tracks, with a dot for each tenth of a second."""
    figure = Figure(figsize=(16, 11), layout="constrained")
    slowest = sorted(passages, key=lambda one: 2.0 * one.free_s - one.took_s)
    for axes, one in zip(figure.subplots(3, 4).flat, slowest, strict=False):
        for ring in (one.floor.exterior, *one.floor.interiors):
            axes.plot(*ring.xy, color="black")
        axes.scatter(*one.track.T, c=np.arange(len(one.track)), s=6)
        title = f"{one.title}: {one.took_s:.1f} s; free {one.free_s:.1f} s"
        xlim, ylim = ((min(axis) - 1.5, max(axis) + 1.5) for axis in one.track.T)
        axes.set(title=title, xlim=xlim, ylim=ylim, aspect="equal")
    figure.savefig(file)


def measure_doors(cases: Sequence[Doors], picture: Path | None = None) -> Table:
    """Pass all doors. After a passage that is given up, the others of that door count as not completed."""
    warm_up(print)
    rows = []
    failures = []
    everything = []
    for case in cases:
        passages = []
        doors = run_seeds(partial(pass_door, case.profile, rough_m=case.rough_m, reach_m=case.reach_m), case.seeds)
        for seed, door in zip(case.seeds, doors, strict=True):
            passages += door
            breaches = sorted({str(breach) for one in door for breach in one.breaches})
            failures += seeded(PROFILES[case.profile].model, seed, breaches)
            for one in door:
                print(f"{one.title}: {one.took_s:.1f} s, beside {one.free_s:.1f} s", *one.breaches, flush=True)
        rows.append(_sum_up(case, passages))
        everything += passages
    if picture is not None:
        draw_slowest(everything, picture)
    return Table(TITLES, rows, failures=failures)


def _sum_up(case: Doors, passages: list[Passage]) -> tuple[str, ...]:
    took_s, free_s, reversals = np.array([(one.took_s, one.free_s, one.reversals) for one in passages]).T
    return (
        PROFILES[case.profile].model,
        f"rough, {case.rough_m:g} m" if case.rough_m else "plain",
        str(PASSAGES * len(case.seeds)),
        str(np.sum(took_s.round(1) < GIVEN_UP_S)),
        f"{np.median(took_s):.1f}",
        f"{np.median(took_s / free_s):.1f}",
        f"{max(took_s / free_s):.1f}",
        f"{60.0 * reversals.sum() / took_s.sum():.1f}",
        judged("none is slow", met=not any(one.is_slow for one in passages)),
    )


def main(arguments: list[str]) -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("profiles", nargs="*", help=f"some of {', '.join(PROFILES)}")
    parser.add_argument("--doors", type=int, default=20, help=f"each is passed {PASSAGES} times")
    parser.add_argument("--seed", type=int, default=0, help="of the first door")
    rough = "doors of this width with an open leaf, on a map of 5 cm cells, and 2 cm of noise in the pose"
    parser.add_argument("--rough", type=float, metavar="METRES", help=rough)
    parser.add_argument("--picture", type=Path, help="draw the slowest passages into this file")
    options = parser.parse_args(arguments)
    if unknown := set(options.profiles) - set(PROFILES):
        parser.error(f"there is no profile {min(unknown)!r}")
    seeds = range(options.seed, options.seed + options.doors)
    cases = [Doors(profile, seeds, options.rough) for profile in options.profiles or PROFILES]
    return conclude(measure_doors(cases, options.picture))
