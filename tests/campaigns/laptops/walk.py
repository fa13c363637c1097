"""The person's walk round a block of shops: where they truly are, and what their phone feels."""

from __future__ import annotations

import json
import math
from pathlib import Path

import numpy as np
import shapely
from PIL import Image

from planning.arrays import Floats
from protocol.messages import Point
from tests.phone_walks import FLOOR, STEPS_HZ

RECORDED = FLOOR / "06b17902_motion.csv"
"""A real walk of 83 s that ends where it has begun."""

ORIGIN = np.array([177.0, -3.0])
"""Of the picture of the floor, in the frame of that walk. All positions here are in the picture's frame."""

SHEET_M = (35.0, 63.0)
PIXEL_M = 0.05
WALL_M = 0.25

BASE = (23.0, 52.0)
"""Near the beginning of that walk."""

PART = shapely.box(3.0, 3.0, 27.0, 60.0)
"""Of its floor."""

CORNERS = [(23.0, 55.0), (23.0, 15.0), (7.0, 15.0), (7.0, 55.0), (23.0, 55.0)]
"""Of the made-up walk, in a corridor of 4 m."""

OFFICE = shapely.box(27.3, 51.0, 33.0, 59.0) | shapely.box(24.5, 54.4, 27.5, 55.6)
"""A room beside both walks, with its door."""

BEFORE_OFFICE = (23.0, 55.0)
IN_OFFICE = (30.5, 55.0)

RATE_HZ = 50
STEP_M = 0.7
TURN_S = 1.5


def draw_floor(file: Path, *, is_recorded: bool) -> None:
    """Write a picture of the walls round the block. North is up."""
    if is_recorded:
        rings = json.loads((FLOOR / "floor.json").read_text(encoding="utf-8"))
        whole = shapely.Polygon(rings["outer"], rings["holes"]).buffer(0.0).buffer(-0.02, join_style="mitre")
        whole = shapely.transform(whole, lambda points: points - ORIGIN)
        free = max(shapely.get_parts(whole & PART), key=shapely.area).simplify(0.01)
    else:
        free = shapely.LinearRing(CORNERS).buffer(2.0, join_style="mitre")
    free |= OFFICE

    walls = free.buffer(WALL_M, join_style="mitre") - free
    xs, ys = (np.arange(0.5 * PIXEL_M, side_m, PIXEL_M) for side_m in SHEET_M)
    Image.fromarray(~shapely.contains_xy(walls, xs, ys[::-1, None])).convert("L").save(file)


class Walk:
    """A walk that grows at its end. The phone lies flat in the person's hand.

    Attributes:
        rows: (n, 10), one for each reading: time in s, force in m/s², turning in rad/s, compass in degrees, x and y.
    """

    def __init__(self, start: Point) -> None:
        self.rows: Floats = np.array([[0.0, 0.0, 0.0, 9.81, 0.0, 0.0, 0.0, 0.0, *start]])

    @property
    def end_s(self) -> float:
        return float(self.rows[-1, 0])

    def position(self, time_s: float) -> Point:
        x, y = self.rows[min(np.searchsorted(self.rows[:, 0], time_s), len(self.rows) - 1), 8:].tolist()
        return x, y

    def stand(self, lasts_s: float, turn_deg: float = 0.0) -> None:
        """Stand, and turn clockwise meanwhile."""
        rows = self._rest(lasts_s)
        rows[:, 6] = -math.radians(turn_deg) / lasts_s
        rows[:, 7] = (rows[:, 7] + turn_deg * rows[:, 0] / lasts_s) % 360.0
        self._add(rows)

    def go_to(self, goal: Point) -> None:
        """Turn to a position, and walk straight there with made-up steps."""
        east_m, north_m = way_m = np.subtract(goal, self.rows[-1, 8:])
        if (length_m := math.hypot(east_m, north_m)) < STEP_M:
            return
        self._turn_to(math.degrees(math.atan2(east_m, north_m)))
        rows = self._rest(length_m / STEP_M / STEPS_HZ)
        rows[:, 3] += 2.5 * np.sin(math.tau * STEPS_HZ * rows[:, 0])
        rows[:, 8:] += np.outer(rows[:, 0] / rows[-1, 0], way_m)
        self._add(rows)

    def follow(self, rows: Floats) -> None:
        """Go on with rows of another walk."""
        self.go_to(tuple(rows[0, 8:]))
        self._turn_to(rows[0, 7])
        self._add(np.column_stack([rows[:, 0] - rows[0, 0] + 1.0 / RATE_HZ, rows[:, 1:]]))

    def _turn_to(self, bearing_deg: float) -> None:
        self.stand(TURN_S, (bearing_deg - self.rows[-1, 7] + 180.0) % 360.0 - 180.0)

    def _rest(self, lasts_s: float) -> Floats:
        rows = np.tile([0.0, 0.0, 0.0, 9.81, 0.0, 0.0, 0.0, *self.rows[-1, 7:]], (round(lasts_s * RATE_HZ), 1))
        rows[:, 0] = np.arange(1, len(rows) + 1) / RATE_HZ
        return rows

    def _add(self, rows: Floats) -> None:
        rows[:, 0] += self.end_s
        self.rows = np.concatenate([self.rows, rows])


def make_lap(*, is_recorded: bool) -> Floats:
    """The rows of one lap, as in :class:`Walk`. A recorded person walks straight from mark to mark."""
    if not is_recorded:
        walk = Walk(CORNERS[0])
        for corner in CORNERS[1:]:
            walk.go_to(corner)
        return walk.rows
    readings = np.loadtxt(RECORDED, delimiter=",", skiprows=1)
    times_s, *marks_m = np.loadtxt(str(RECORDED).replace("_motion.", "_path."), delimiter=",", skiprows=1).T
    positions = np.column_stack([np.interp(readings[:, 0], times_s, column) for column in marks_m])
    return np.column_stack([readings, positions - ORIGIN])
