"""Campaign: the track of real walks with a phone, from their steps, the walls and one simulated radio.

    SIGHTLINE_DATA=... python -m tests.campaigns.real_walks --seeds 5
    python -m tests.campaigns.real_walks FLOOR... --no-north
    python -m tests.campaigns.real_walks FLOOR... --turned 150

The walks are from github.com/location-competition/indoor-location-competition-20, folder `data`. The folder of a floor
holds floor.json, and NAME_motion.csv and NAME_path.csv for each walk. North is +y. The errors are those at the
surveyors' marks after the first, which is the start. The radio stands there, and ranges twice a second within 15 m.
The manual's table also has site1_F2 and site2_F5, on which nothing is tuned: of each, the six longest files below 4 MiB
that cover 45 m or more. On these, it also leaves north unknown, and turns the compass as another way of carrying would.
"""

from __future__ import annotations

import argparse
import json
import math
from collections.abc import Sequence
from pathlib import Path
from typing import NamedTuple

import numpy as np
import shapely

from agents.belief.locating.latest_ranges import LatestRanges, ReadRange
from agents.belief.tracking.evidence import Moment
from agents.belief.tracking.likely_place import LOST_M
from launcher.simulate.studies.steps.log import read_marks, read_motion_log
from launcher.simulate.studies.steps.replay import Misses, WalkReplay, compare_with_marks
from launcher.simulate.workers.mission_pool import run_seeds
from planning.arrays import Floats
from planning.environment import Environment
from planning.environment.certain_sight import pulled_inside
from tests.figures.table import Table
from tests.places import SHARED

WALKS = SHARED / "data" / "phone_walks"
MISSING = f"no walks in {WALKS}: set SIGHTLINE_DATA to the folder that holds data/phone_walks"

TUNED_ON = ("site1_F4", "site2_F2")

TITLES = (
    "phone and north",
    "floor",
    "tuned on",
    "walks",
    "marks",
    "median error, m",
    "95th percentile, m",
    "within the radius, %",
    "median radius, m",
    f"radius above {LOST_M:g} m, %",
)

REACH_M = 15.0
NOISE_M = 0.15
STATED_M = 0.35
"""The radio's reach, the standard deviation of its ranges, and the error that it states."""


class Condition(NamedTuple):
    """What is changed about the recorded walks."""

    turned_deg: float = 0.0
    """Added to each reading of the compass."""
    has_north: bool = True

    @property
    def label(self) -> str:
        phone = f"turned by {self.turned_deg:g}°" if self.turned_deg else "points ahead"
        return phone if self.has_north else f"{phone}; north unknown"


AS_RECORDED = Condition()
CONDITIONS = (AS_RECORDED, Condition(90.0), Condition(150.0), Condition(has_north=False))


class OneRadio:
    """Ranges a person who walks straight from mark to mark. Behind walls its ranges are too long, for a while alike."""

    def __init__(self, replay: WalkReplay, marks: Floats, seed: int) -> None:
        self._replay = replay
        self._marks = marks
        self._seed = seed
        self._chance = np.random.default_rng(seed)
        self._excess_m = 0.0
        self.position = tuple(marks[0, 1:].tolist())

    def measure(self, time_s: float) -> Moment:
        floor = self._replay.floor
        chance = self._chance
        person = [np.interp(time_s, self._marks[:, 0], column) for column in self._marks[:, 1:].T]
        if chance.random() > 0.7:
            is_hidden = not floor.line_of_sight(*pulled_inside(floor, [self.position, person]))
            self._excess_m = chance.lognormal(math.log(0.68), 0.95) * is_hidden
        apart_m = math.dist(person, self.position)
        range_m = apart_m + self._excess_m + chance.normal(0.0, NOISE_M)
        ranges = (ReadRange("base", time_s, self.position, range_m, STATED_M),) if apart_m < REACH_M else ()
        heard = LatestRanges(ranges, False)
        evidence = self._replay.follower.ranging.list_evidence(heard, np.array([self.position]))
        # The filter draws its random numbers by the millisecond.
        return Moment(time_s + 0.001 * self._seed, evidence, None, heard.anchors)


def open_floor(folder: Path, *, has_north: bool = True) -> WalkReplay:
    """The replay on a floor. Its walls move in by 2 cm, which parts rings that touch."""
    rings = json.loads((folder / "floor.json").read_text(encoding="utf-8"))
    shrunk = shapely.Polygon(rings["outer"], rings["holes"]).buffer(0.0).buffer(-0.02, join_style="mitre")
    free = max(shapely.get_parts(shrunk), key=lambda part: part.area).simplify(0.01)
    floor = Environment(free.exterior.coords[:-1], [hole.coords[:-1] for hole in free.interiors])
    return WalkReplay(floor, 0.5 * math.pi if has_north else None, "helmet")


def track_walks(replay: WalkReplay, files: Sequence[Path], seeds: Sequence[int], turned_deg: float = 0.0) -> Misses:
    """The errors of some walks, pooled over the seeds. ``turned_deg`` is added to each reading of the compass."""
    found = []
    for file in files:
        log = read_motion_log(file)
        marks = read_marks(file.with_name(file.name.replace("_motion", "_path")), log)
        readings = [
            one if one.compass_deg is None else one._replace(compass_deg=(one.compass_deg + turned_deg) % 360.0)
            for one in log.readings
        ]
        for seed in seeds:
            radio = OneRadio(replay, marks, seed)
            track = [*replay.play(readings, radio.position, marks[0, 0], radio.measure)]
            found.append(compare_with_marks(track, marks[1:]))
    return Misses(*map(np.concatenate, zip(*found, strict=True)))


def list_floors() -> list[Path]:
    return sorted(one.parent for one in WALKS.glob("*/floor.json"))


def measure_floors(folders: Sequence[Path], seeds: int, conditions: Sequence[Condition] = CONDITIONS) -> Table:
    """A row for each condition and the folder of each floor. A floor that is tuned on gets only the first condition."""
    cases = [
        (one, folder) for one in conditions for folder in folders if one == conditions[0] or folder.name not in TUNED_ON
    ]

    def measure(number: int) -> tuple[str, ...]:
        condition, folder = cases[number]
        name = folder.name
        files = sorted(folder.glob("*_motion.csv"))
        replay = open_floor(folder, has_north=condition.has_north)

        misses = track_walks(replay, files, range(seeds), condition.turned_deg)
        median_m, high_m = np.quantile(misses.errors_m, (0.5, 0.95))
        marks = len(misses.errors_m)
        return (
            condition.label,
            f"`{name}`",
            "yes" if name in TUNED_ON else "no",
            str(len(files)),
            str(marks // seeds),
            f"{median_m:.1f}",
            f"{high_m:.1f}",
            f"{100 * misses.held / marks:.0f}",
            f"{np.median(misses.radii_m):.1f}",
            f"{100 * np.mean(misses.radii_m > LOST_M):.0f}",
        )

    return Table(TITLES, [*run_seeds(measure, range(len(cases)))], [f"The errors are pooled over {seeds} seeds."])


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("floors", nargs="*", type=Path, default=list_floors())
    parser.add_argument("--seeds", type=int, default=5)
    parser.add_argument("--no-north", action="store_true", help="leave the direction of north unknown")
    parser.add_argument("--turned", type=float, default=0.0, help="degrees that are added to the compass")
    asked = parser.parse_args()
    if asked.floors:
        print(measure_floors(asked.floors, asked.seeds, [Condition(asked.turned, not asked.no_north)]).markdown())
    else:
        print(f"Skipped: {MISSING}")


if __name__ == "__main__":
    main()
