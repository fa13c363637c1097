"""A Jackal crosses the worlds of the BARN challenge (Daffan/the-barn-challenge), which its map shows.

The score is BARN's: 0.5 for a mean speed of 1 m/s or more along the reference path, and 0 for a failure. The challenge
itself gives no map, and is harder. The command ends with status 1 if the robot has touched anything.
"""

from __future__ import annotations

import argparse
import json
import math
import tempfile
from pathlib import Path

import numpy as np
import shapely

from launcher.describe.scenario_file.preparation import prepare
from launcher.simulate.virtual_team import simulate
from tests.campaigns.keeping_up.doors import Errand, Passage, draw_slowest, watch_bumps
from tests.figures.table import MissingInput, Table, conclude
from tests.places import SHARED

WORLDS = SHARED / "data" / "barn" / "worlds.json"
START = (-2.25, 3.0)
GOAL = (-2.25, 13.0)
ARRIVED_M = 1.0
LONGEST_S = 100.0
STUCK_S = 15.0


def make_floor(posts: list) -> shapely.Polygon:
    """Each post is the octagon around its disc. Those of the rim become walls, and the person has an annex."""
    inner = shapely.points([(x, y) for x, y in posts if -4.4 < x < -0.1 and y > 0.1])
    free = shapely.box(-4.35, -8, -0.15, 15) - shapely.union_all(shapely.buffer(inner, 0.0812, quad_segs=2))
    return next(one for one in shapely.get_parts(free) if shapely.contains_xy(one, *START))


def cross(name: str, world: dict) -> Passage:
    """The passage from setting off to the goal. It takes for ever if the robot does not get there."""
    floor = make_floor(world["posts"])
    Errand.goal = GOAL
    rings = {"outer": floor.exterior.coords[:-1], "holes": [one.coords[:-1] for one in floor.interiors]}
    with tempfile.TemporaryDirectory() as folder:
        Path(folder, "floor.json").write_text(json.dumps(rings))
        (file := Path(folder, "barn.toml")).write_text(f"""\
map = "floor.json"
base = {{ position = [-3.5, -7.0] }}
agent = {{ start = [-2.0, -7.0], behaviour = "script", goals = [[-1.5, -7.0]] }}
robots = {{ profile = "jackal", starts = [{list(START)}], scanner = true }}
radio = {{ model = "path-loss", links = "radio", wall_db = 0.1 }}
planning = {{ policy = "{Errand.__module__}:Errand" }}
""")
        ready = prepare(file, lambda _: None)
    passages = []

    def conduct(team, _ends_s):
        now_s = began_s = gained_s = 0.0
        track = [START]
        least_m = math.inf
        bumps = set()
        while least_m > ARRIVED_M and now_s < min(began_s + LONGEST_S, gained_s + STUCK_S):
            team.time.run_until(now_s := now_s + 0.1)
            track.append(team.peers["robot1"].place)
            bumps |= watch_bumps(team)
            began_s = now_s if math.dist(track[-1], START) < 0.1 else began_s
            if (left_m := math.dist(track[-1], GOAL)) < max(least_m - 0.1, ARRIVED_M):
                least_m = left_m
                gained_s = now_s
        breaches = (*team.breaches.values(), *bumps)
        took_s = math.inf if breaches or least_m > ARRIVED_M else now_s - began_s
        passages.append(Passage(f"world {name}", floor, np.array(track), took_s, world["path_m"] / 2.0, 0, breaches))
        return now_s

    simulate(ready.mission, ready.environment, casting=ready.casting, duration_s=2.0 * LONGEST_S, conduct=conduct)
    return passages[0]


def measure_worlds(every: int, picture: Path | None = None) -> Table:
    """Cross one world in ``every``. Raises `MissingInput` without their file."""
    if not WORLDS.exists():
        raise MissingInput(f"there is no {WORLDS}; set SIGHTLINE_DATA to the folder above data")
    passages = []
    for name, world in [*json.loads(WORLDS.read_text()).items()][::every]:
        passages.append(one := cross(name, world))
        print(f"{one.title}: {one.took_s:.1f} s, ended at {one.track[-1].round(1)}", *one.breaches, flush=True)
    if picture is not None:
        draw_slowest(passages, picture)
    crossed = [one for one in passages if one.took_s < math.inf]
    score = sum(np.clip(one.free_s / one.took_s, 0.125, 0.5) for one in crossed) / len(passages)
    return Table(
        ("worlds", "crossed without a touch", "mean score"),
        [(str(len(passages)), str(len(crossed)), f"{score:.3f}")],
        failures=[f"{one.title}: {breach}" for one in passages for breach in one.breaches],
    )


def main(arguments: list[str]) -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--every", type=int, default=1, help="take only one in this many of the 50 worlds")
    parser.add_argument("--picture", type=Path, help="draw the slowest passages into this file")
    options = parser.parse_args(arguments)
    try:
        return conclude(measure_worlds(options.every, options.picture))
    except MissingInput as problem:
        print(f"The BARN worlds are left out: {problem}.")
        return 0
