"""Reads other people's laser logs, with their model-labelled poses, maps, fixed points and walkers."""

from __future__ import annotations

import json
import math
from collections import defaultdict
from types import SimpleNamespace

import numpy as np
from PIL import Image

from agents.core.frames import carried, composed, inverted
from launcher.simulate.studies.scans.log import LaserLog, LoggedPose, LoggedScan
from planning.environment import Environment
from tests.places import SHARED

FOLDER = SHARED / "data" / "scans"

UPDATE_M = 0.25
UPDATE_RAD = 0.2
"""As AMCL does, the localiser corrects the odometry only after the robot has moved or turned by this much."""


def read_arrays(name):
    with np.load(FOLDER / f"{name}.npz") as arrays:
        return dict(arrays)


def make_log(arrays, no_echo=None, *, stamped_last=False) -> LaserLog:
    """The log in which each scan arrives as its sweep ends. ``no_echo`` replaces all ranges without an echo."""
    fields = json.loads(str(arrays["about"]))["message"]
    mm = arrays["ranges_mm"]
    ranges_m = np.select([mm == 65535, mm == 65534, mm == 65533], [np.inf, np.nan, -np.inf], mm / 1000)
    if no_echo is not None:
        ranges_m[~((ranges_m >= fields["range_min"]) & (ranges_m <= fields["range_max"]))] = no_echo
    late_s = 0.0 if stamped_last else fields["time_increment"] * mm.shape[1]
    scans = []
    for stamp_s, row in zip(arrays["stamps_s"].tolist(), ranges_m, strict=True):
        header = SimpleNamespace(stamp=SimpleNamespace(sec=stamp_s, nanosec=0))
        scans.append(LoggedScan(stamp_s + late_s, SimpleNamespace(header=header, ranges=row, **fields)))
    return LaserLog("scan", scans, list(_localise(arrays)), tuple(arrays["mount"].tolist()))


def _localise(arrays):
    odometry = arrays["odometry"]
    stamps_s = arrays["stamps_s"]
    last = None
    for stamp_s, *driven in odometry[odometry[:, 0] <= stamps_s[-1]].tolist():
        row = np.searchsorted(stamps_s, stamp_s)
        then = _between(stamps_s[row], odometry)
        if last is None or math.dist(then[:2], last[:2]) > UPDATE_M or abs(then[2] - last[2]) > UPDATE_RAD:
            last = then
            frame = composed(arrays["poses"][row].tolist(), inverted(then.tolist()))
        yield LoggedPose(stamp_s, stamp_s, tuple(driven), frame)


def make_plan(arrays, folder) -> Environment | None:
    if "grid" not in arrays:
        return None
    x, y, cell_m = arrays["grid_origin"]
    file = folder / "map.yaml"
    Image.fromarray(arrays["grid"]).save(folder / "map.pgm")
    thresholds = "negate: 0\noccupied_thresh: 0.65\nfree_thresh: 0.196\n"
    file.write_text(f"image: map.pgm\nresolution: {cell_m}\norigin: [{x}, {y}, 0]\n{thresholds}")
    return Environment.load(file, arrays["poses"][len(arrays["poses"]) // 2, :2])


def find_walks(arrays):
    """The labels joined into tracks (n, 3) of time, x and y in the map, and smoothed over five labels."""
    unnamed = []
    named = defaultdict(list)
    for row, name, x, y in arrays["people"]:
        time_s = arrays["stamps_s"][int(row)]
        place = carried(composed(arrays["poses"][int(row)], arrays["mount"]), (x, y))
        near = [one for one in unnamed if 0 < time_s - one[-1][0] < 0.3 and math.dist(one[-1][1:], place) < 0.55]
        if name or near:
            (named[name] if name else near[0]).append((time_s, *place))
        else:
            unnamed.append([(time_s, *place)])
    return [_smoothed(np.array(one)) for one in (*(one for one in unnamed if len(one) >= 10), *named.values())]


def walkers_at(walks, time_s):
    """The number, the position and the speed of each labelled person."""
    for number, walk in enumerate(walks):
        if walk[0, 0] <= time_s <= walk[-1, 0]:
            from_s = max(time_s - 0.25, walk[0, 0])
            to_s = min(time_s + 0.25, walk[-1, 0])
            walked_m = math.dist(_between(from_s, walk), _between(to_s, walk))
            yield number, _between(time_s, walk), walked_m / (to_s - from_s)


def _smoothed(rows):
    halves = (min(2, row, len(rows) - 1 - row) for row in range(len(rows)))
    return np.array([rows[row - half : row + half + 1].mean(axis=0) for row, half in enumerate(halves)])


def _between(time_s, rows):
    return np.array([np.interp(time_s, rows[:, 0], column) for column in rows.T[1:]])
