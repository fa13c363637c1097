"""Drives a pose judge through a true floor, with a map whose walls are off by up to 15 cm."""

import math

import numpy as np
import shapely

from agents.core.scanned import Scanned
from agents.driver import Pose
from agents.hardware.pose_judge import PoseJudge
from planning.environment import Environment
from planning.environment.ray_cast import cast_rays

OFF_M = 0.15
STEP_M = 0.1


def floor_of(shape):
    shape = max(shapely.get_parts(shape), key=lambda part: part.area)
    return Environment(shape.exterior.coords[:-1], [ring.coords[:-1] for ring in shape.interiors])


def _strips(shape, chance, length_m, least_m=0.0):
    """Strips of random widths around pieces of the outline."""
    rings = [np.array(ring.coords) for ring in shapely.get_rings(shape.segmentize(length_m))]
    pieces = shapely.linestrings(np.concatenate([np.stack([ring[:-1], ring[1:]], axis=1) for ring in rings]))
    return shapely.union_all(shapely.buffer(pieces, chance.uniform(least_m, OFF_M, len(pieces)), quad_segs=1))


MAPS = {
    "exact": lambda shape, _: shape,
    "thick": lambda shape, chance: shape.buffer(-chance.uniform(0.08, OFF_M), join_style="mitre"),
    "uneven": lambda shape, chance: shape - _strips(shape, chance, 4.0),
    "ragged": lambda shape, chance: (shape - _strips(shape, chance, 0.4, 0.03)).simplify(0.02),
    "thin": lambda shape, chance: shape | _strips(shape, chance, 4.0),
}

_ROOMS = [shapely.box(x, 1.9, x + 0.9, 2.5) | shapely.box(x - 1, 2.35, x + 2, 5) for x in range(3, 36, 4)]
DRIVES = {
    "corridor": (shapely.box(-20, 0, 20, 1.7), [(0, 0.8), (8, 0.6)]),
    "offices": (shapely.union_all([shapely.box(0, 0, 40, 2), *_ROOMS]), [(2, 1), (15.45, 1), (15.45, 3.5)]),
    "room": (shapely.box(0, 0, 7, 5) - shapely.box(5, 3.5, 7, 5), [(1, 1), (6, 1.5), (2, 4)]),
    "hall": (shapely.box(0, 0, 20, 20), [(1.5, 1.5), (2.5, 1), (1, 2.5)]),
}


def drive(place, kind, seed):
    """The true error and the claimed bound (2, n) at each step. The localiser is right, and odometry drifts by 1 %."""
    chance = np.random.default_rng(seed)
    shape, corners = DRIVES[place]
    judge = PoseJudge(floor_of(MAPS[kind](shape, chance)), 0.3)
    walls = floor_of(shape).walls
    reach_m, view_deg = [(12.0, 360), (5.6, 240), (3.5, 360)][seed % 3]
    track = np.array(shapely.LineString(corners).segmentize(STEP_M).coords)
    scale = chance.choice([0.99, 1.01])
    errors_m = []
    for step, ((x, y), (dx, dy)) in enumerate(zip(track.tolist(), np.gradient(track, axis=0), strict=True)):
        heading_rad = math.atan2(dy, dx)
        angles_rad = heading_rad + np.radians(np.arange(view_deg) - view_deg / 2)
        ranges_m = cast_rays((x, y), angles_rad[0], 360, reach_m, walls, ())[:view_deg]
        scan = Scanned((x, y), angles_rad, ranges_m + chance.normal(0.0, 0.015, view_deg))
        pose, _ = judge.judge(Pose(x, y, heading_rad, 1.2, (scale * x, scale * y, heading_rad)), scan, 0.2 * step)
        errors_m.append((math.dist((pose.x_m, pose.y_m), (x, y)), pose.error_m))
    return np.transpose(errors_m)
