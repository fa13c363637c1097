"""Where somebody goes who keeps to a shortest path, when only the present place and heading are known."""

from __future__ import annotations

import math

import numpy as np

from planning.arrays import Bools, Floats, Ints
from planning.environment.triangulation import Triangulation
from planning.kernel import kernel
from planning.paths.corner_paths import CornerPaths
from planning.paths.geodesic import find_path
from planning.paths.polyline import walk_points


@kernel
def walk_on(
    tracks: Floats,
    velocities: Floats,
    goals: Floats,
    least: Floats,
    tries: Ints,
    times: Floats,
    triangles: Triangulation,
    paths: CornerPaths,
) -> Bools:
    """Let each of n walkers take the shortest path to the first of its goals that lies about ahead.

    Args:
        tracks: (n, t, 2) float, metres, map frame: the places at some times. Those of walkers who find a goal are
            overwritten, from the first on.
        velocities: (n, 2) float, m/s: at the first time; overwritten with those at the last.
        goals: (n, g, 2) float, metres.
        least: (n, g) float: a goal lies ahead if the cosine between heading and path is at least this.
        tries: (n,) int, from 0 to g: how many of its goals each tries.
        times: (t,) float, seconds, from 0; t ≥ 2.
        triangles: of the space in which they can walk.
        paths: of the same.

    Returns:
        (n,) bool: who has found one. Nobody does who stands, or is outside that space.

    Complexity: at most n g shortest paths.
    """
    found = np.zeros(len(tracks), np.bool_)
    for i in range(len(tracks)):
        x, y, u, v = tracks[i, 0, 0], tracks[i, 0, 1], velocities[i, 0], velocities[i, 1]
        speed = math.sqrt(u * u + v * v)
        for g in range(tries[i] if speed > 0.0 else 0):
            path = find_path(x, y, goals[i, g, 0], goals[i, g, 1], triangles, paths)
            if len(path) == 0:
                break
            dx, dy = path[1, 0] - x, path[1, 1] - y
            if dx * u + dy * v <= least[i, g] * speed * math.sqrt(dx * dx + dy * dy):
                continue
            places = walk_points(path, speed * times)
            for k in range(2):
                velocities[i, k] = (places[-1, k] - places[-2, k]) / (times[-1] - times[-2])
                for t in range(len(times)):
                    tracks[i, t, k] = places[t, k]
            now = math.sqrt(velocities[i, 0] ** 2 + velocities[i, 1] ** 2)
            for k in range(2):  # a chord is shorter than its bend; but who has arrived stands
                velocities[i, k] *= speed / now if now > 0.5 * speed else 0.0
            found[i] = True
            break
    return found
