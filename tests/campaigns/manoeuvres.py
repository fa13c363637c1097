"""Campaign: short tours that each ask one thing of the robots, over a grid of widths and offsets.

    python -m tests.campaigns.manoeuvres
    python -m tests.campaigns.manoeuvres side_door corner --picture breaks.png

Manoeuvres show a cause where tours show noise. A table gives the seconds out of contact. Its rows are the widths of
the corridor, and its columns say how far the person starts from the middle of it, as a share of the room that there
is. The command ends with status 1 if a robot has driven into somebody.
"""

from __future__ import annotations

import argparse
import json
import tempfile
from collections.abc import Callable, Sequence
from concurrent.futures import ProcessPoolExecutor
from itertools import product
from pathlib import Path
from typing import NamedTuple

import shapely

from launcher.describe.scenario_file.preparation import prepare
from tests.campaigns.tour_tracks import run_tour
from tests.campaigns.tours import Toured, draw_breaks

Point = tuple[float, float]
Box = tuple[float, float, float, float]

WIDTHS_M = (1.2, 2.0, 3.0)
OFFSETS = (-0.8, 0.0, 0.8)
DOOR_M = 0.9
WALL_M = 0.15

WAITS_S = 2.0
WALKS_S = 10.0
"""The person stands until the team has found them, and then walks."""


class Stage(NamedTuple):
    """The floor of a manoeuvre as a union of boxes, and who is where. The corridor runs along the x axis."""

    boxes: Sequence[Box]
    base: Point
    robots: Sequence[Point]
    person: Point
    goals: Sequence[Point]
    walks_s: float = WALKS_S


def _corridor(half_m: float, end_m: float = 18.0) -> Box:
    return 0.0, -half_m, end_m, half_m


def _room(half_m: float, door_m: float) -> list[Box]:
    """A room of 6 m by 5 m beside the corridor, and its door, whose middle is ``door_m`` along the corridor."""
    wall_m = half_m + WALL_M
    return [
        (door_m - DOOR_M / 2, 0.0, door_m + DOOR_M / 2, wall_m + 1),
        (door_m - 4.0, wall_m, door_m + 2.0, wall_m + 5),
    ]


def corner(half_m: float, y: float) -> Stage:
    """The person walks round a corner of the corridor."""
    boxes = [_corridor(half_m, 10.0 + half_m), (10.0 - half_m, 0.0, 10.0 + half_m, 12.0)]
    return Stage(boxes, (0.5, 0.0), [(3.0, 0.0), (1.6, 0.0)], (5.0, y), [(10.0, 11.0)])


def side_door(half_m: float, y: float) -> Stage:
    """The person turns from the corridor into a room, and walks to the corner behind its door."""
    boxes = [_corridor(half_m), *_room(half_m, 11.0)]
    return Stage(boxes, (0.5, 0.0), [(3.0, 0.0), (1.6, 0.0)], (5.0, y), [(7.5, half_m + 1.5)], WALKS_S + 2.0)


def leaving_a_room(half_m: float, y: float) -> Stage:
    """The person leaves a room past the robot that has followed them in, and the one before its door."""
    boxes = [_corridor(half_m), *_room(half_m, 7.0)]
    robots = [(6.7, half_m + 1.2), (7.0, 0.0)]
    return Stage(boxes, (0.5, 0.0), robots, (5.0, half_m + 3.0 + y), [(17.0, y)])


def turning_round(half_m: float, y: float) -> Stage:
    """The person turns round, walks through the file of robots, and then round a corner."""
    boxes = [_corridor(half_m), (4.0 - half_m, 0.0, 4.0 + half_m, 12.0)]
    return Stage(boxes, (0.5, 0.0), [(5.5, 0.0), (4.0, 0.0)], (7.5, y), [(10.0, y), (4.0, 11.0)])


def leaving_the_base(half_m: float, y: float) -> Stage:
    """The person leaves the room in which the base station and all robots are."""
    robots = [(x, half_m + up_m) for x in (1.2, 2.2) for up_m in (2.0, 3.0)]
    boxes = [_corridor(half_m), *_room(half_m, 4.0)]
    return Stage(boxes, (0.5, half_m + 2.5), robots, (4.0 + y, half_m + 3.5), [(17.0, y)])


def two_at_a_door(half_m: float, y: float) -> Stage:
    """Two robots come to a door from either side at once, behind a person who has just walked in."""
    boxes = [_corridor(half_m), *_room(half_m, 7.0)]
    robots = [(5.5, y), (8.5, -y)]
    return Stage(boxes, (0.5, 0.0), robots, (7.0, half_m - 0.3), [(7.0, half_m + 4.0), (3.5, half_m + 0.6)])


MANOEUVRES: dict[str, Callable[[float, float], Stage]] = {
    one.__name__: one for one in (corner, side_door, leaving_a_room, turning_round, leaving_the_base, two_at_a_door)
}


def write_manoeuvre(name: str, width_m: float, offset: float, folder: Path) -> Path:
    """Write the scenario of a manoeuvre and its map into a folder, and return the scenario's file."""
    stage = MANOEUVRES[name](width_m / 2, offset * (width_m / 2 - 0.35))
    floor = shapely.simplify(shapely.union_all([shapely.box(*box) for box in stage.boxes]), 0.0)
    (folder / "floor.json").write_text(json.dumps({"name": name, "outer": floor.exterior.coords[:-1], "holes": []}))
    (file := folder / "manoeuvre.toml").write_text(f"""\
map = "floor.json"
duration_s = {WAITS_S + stage.walks_s}
base = {{ position = {list(stage.base)} }}
radio = {{ model = "sight" }}
planning = {{ motion = "steering" }}
[agent]
start = {list(stage.person)}
behaviour = "script"
goals = {json.dumps(stage.goals)}
start_after_s = {WAITS_S}
pause_s = 0.5
announces = false
speed_m_s = 1.3
radius_m = 0.17
[robots]
starts = {json.dumps(stage.robots)}
speed_m_s = 1.5
radius_m = 0.17
body = "differential"
pose_noise_m = 0.02
""")
    return file


def run_manoeuvre(what: tuple[str, float, float]) -> Toured:
    """The manoeuvre of a name, in a corridor of a width, with an offset of the person."""
    with tempfile.TemporaryDirectory() as folder:
        ready = prepare(write_manoeuvre(*what, Path(folder)), lambda _: None)
    return "{} {} m {:+}".format(*what), ready.environment, run_tour(ready.mission, ready.casting)


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("names", nargs="*", help=f"some of {', '.join(MANOEUVRES)}")
    parser.add_argument("--picture", type=Path, help="draw the longest breaks into this file")
    parser.add_argument("--processes", type=int, default=2)
    options = parser.parse_args()
    if unknown := set(options.names) - set(MANOEUVRES):
        parser.error(f"there is no manoeuvre {min(unknown)!r}")
    toured = []
    with ProcessPoolExecutor(options.processes) as pool:
        for name in options.names or MANOEUVRES:
            toured += (grid := list(pool.map(run_manoeuvre, product([name], WIDTHS_M, OFFSETS))))
            lost_s = iter([sum(lasted_s for _, lasted_s in tour.breaks) for *_, tour in grid])
            print(f"{name:18}", *(f"{offset:+5}" for offset in OFFSETS))
            for width_m in WIDTHS_M:
                print(f"{width_m:16} m", *(f"{next(lost_s):5.1f}" for _ in OFFSETS), flush=True)
    touches = [f"{title}: {touch}" for title, _, tour in toured for touch in tour.touches]
    print(*touches, sep="\n")
    if options.picture is not None:
        draw_breaks(toured, options.picture)
    return int(bool(touches))


if __name__ == "__main__":
    raise SystemExit(main())
