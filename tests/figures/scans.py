"""The guard on other people's laser logs, as `sightline study scans` plays them, and judged by their labels."""

from __future__ import annotations

import math
from collections import defaultdict
from dataclasses import replace
from pathlib import Path

import numpy as np
from scipy.spatial import KDTree

from agents.robot.perception.scanned_person import ScannedPerson
from agents.ros2.body_place import stamp_of
from agents.ros2.laser import TIMINGS
from launcher.simulate.studies.scans.replay import Replay
from launcher.simulate.studies.scans.robot import make_robot
from planning.guard.scene import ScanScene
from planning.segments import NO_CAPSULES
from tests.figures.laser_logs import FOLDER, find_walks, make_log, make_plan, read_arrays, walkers_at
from tests.figures.table import MissingInput, Size, Table, judged, percent

DRIVES = ("tb4_spiral_a", "tb4_spiral_c", "empty_room")
WALKS = ("legs_room", "legs_7")
SPELLINGS = {"infinity": math.inf, "0": 0.0, "NaN": math.nan}

SLOWING = {
    "false": "slowed by falsely detected people, %",
    "false_top": "kept below 1.5 m/s by falsely detected people, %",
    "any": "slowed by all detected people, %",
    "any_top": "kept below 1.5 m/s by all detected people, %",
    "unseen": "slowed by blind spots, %",
    "unseen_top": "kept below 1.5 m/s by blind spots, %",
}
TITLES = (
    "laser log",
    *SLOWING.values(),
    "walking people detected, %",
    "longest time undetected, s",
    "followed person identified in the scan, %",
    "aim",
)

ON_FIXED_M = 0.1
ON_WALKER_M = 0.45
"""A hit within these distances of a label lies on it."""

NEAR_M = 4.5
WALKS_M_S = 0.4
"""A person has to be noticed who is within `NEAR_M`, and walks at `WALKS_M_S` or faster."""


def measure(size: Size, folder: Path) -> Table:
    if missing := [name for name in (*DRIVES, *WALKS) if not (FOLDER / f"{name}.npz").is_file()]:
        raise MissingInput(f"there is no {missing[0]}.npz in {FOLDER}; set SIGHTLINE_DATA to the folder above data")
    rows = []
    lost = []
    for name in DRIVES:
        found = measure_slowing(name, folder)
        aim = judged("5 and 10 %", met=found["false"] <= 0.05 and found["false_top"] <= 0.1)
        rows.append((f"`{name}`", *(percent(found[key]) for key in SLOWING), *"–––", aim))
        lost.append(found["lost"])
    for name in WALKS:
        for spelling, no_echo in SPELLINGS.items():
            noticed, gap_s, identified = measure_walkers(name, no_echo)
            aim = judged("97 %, 0.6 s and 90 %", met=noticed >= 0.97 and gap_s <= 0.6 and identified >= 0.9)
            figures = percent(noticed), f"{gap_s:.1f}", percent(identified)
            rows.append((f"`{name}`, missing echoes given as {spelling}", *"–" * len(SLOWING), *figures, aim))
    note = f"The table omits the time in which the robot was not localised: at most {percent(max(lost))} % of a drive."
    return Table(TITLES, rows, [note])


def measure_slowing(name, folder):
    """The shares of the driving time for the keys of `SLOWING`. The guard is asked about each cause alone."""
    arrays = read_arrays(name)
    is_turtlebot = name.startswith("tb4")
    robot = make_robot(None, [] if is_turtlebot else ["options.no_echo=zero"])
    replay = Replay(make_log(arrays, stamped_last=is_turtlebot), robot, make_plan(arrays, folder))
    if is_turtlebot:  # these logs begin in a turn, where the reader cannot learn the timing
        replay.reader._misfits_m[TIMINGS.index((0.0, -1.0))] = -math.inf
    fixed = KDTree(arrays["fixed"])
    counted = defaultdict(list)
    for period in (one for one in replay.periods() if one.drives):
        counted["lost"].append(period.scene is None)
        if period.scene is None:
            continue
        seen = period.scene.scan
        false = [one for one in seen.passers_by if np.median(fixed.query(one.places)[0]) < ON_FIXED_M]
        for key, part in (
            ("false", ScanScene(0.0, passers_by=false)),
            ("any", ScanScene(0.0, passers_by=seen.passers_by)),
            ("unseen", ScanScene(0.0, unseen=seen.unseen, blind=seen.blind, covered=seen.covered)),
        ):
            alone = period._replace(scene=replace(period.scene, walls=NO_CAPSULES, scan=part))
            counted[key].append(bool(alone.ask(period.speed_m_s, period.turning_rad_s).cause))
            counted[f"{key}_top"].append(bool(alone.ask(1.5).cause))
    return {key: np.mean(values) for key, values in counted.items()}


class LabelledPerson(ScannedPerson):
    """A person whose label stands in for the ranges and the feasible set. The scanner is at the origin."""

    at = None

    def is_near(self, within_m, point):
        return math.dist(point, self.at) <= within_m + 0.2

    def _fits(self, mover, _):
        return abs(math.hypot(*mover.centre) - math.hypot(*self.at)) <= 0.71  # the slack of a fresh range


def measure_walkers(name, no_echo):
    """The share of sightings that are noticed, the longest gap in seconds, and the share that is identified rightly."""
    arrays = read_arrays(name)
    robot = make_robot(None, [] if no_echo == math.inf else ["options.no_echo=zero"])
    replay = Replay(make_log(arrays, no_echo), robot, None)
    walks = find_walks(arrays)
    persons = [LabelledPerson(robot.briefing.team.first_person, None, has_tag=False) for _ in walks]
    sightings = []
    noticed_s = {}
    for period in (one for one in replay.periods() if one.message is not None):
        stamp_s = stamp_of(period.message)
        for number, at, speed_m_s in walkers_at(walks, stamp_s):
            person = persons[number]
            person.at = at
            found = person.identify(replay.view, person, 0.0, period.time_s, None)
            is_due = math.hypot(*at) <= NEAR_M and speed_m_s >= WALKS_M_S
            is_noticed = any(_is_on(one.places, at) for one in period.scene.scan.passers_by)
            if is_noticed or not is_due:
                noticed_s[number] = stamp_s
            if is_due:
                gap_s = stamp_s - noticed_s.setdefault(number, stamp_s - period.message.scan_time)
                sightings.append((is_noticed, gap_s, found is not None and _is_on(found.hits, at)))
    noticed, gaps_s, identified = np.transpose(sightings)
    return noticed.mean(), gaps_s.max(), identified.mean()


def _is_on(hits, at):
    return np.hypot(*(hits - at).T).min() < ON_WALKER_M
