"""The geometric tests behind the guard's limits. Each test says which stopping tracks it permits: (n, SPEEDS) bool.

The arguments ``places``, ``times_s`` and ``told_m_s`` are the fields of
:class:`planning.guard.stopping.StoppingTracks`.
"""

from __future__ import annotations

import math
from typing import Final

import numpy as np

from planning.arrays import Bools, Floats
from planning.footprint import Box
from planning.guard.outlines import Margin, margin_at, room_of_box
from planning.guard.stopping import POINTS, SPEEDS, STANDS_M_S, StoppingTracks
from planning.kernel import borrowing, callee, kernel
from planning.segments import Bounds, distance_to_capsules, distance_to_segment, gap_between, is_beyond_bounds

ONTO_M: Final = 0.02
"""Greatest distance by which a robot's disc may stick out of its *reserved area* (the floor that only this robot may
use) when it starts to drive. This tolerance is needed because no wider area may fit around a robot between two others.
It is safe because every robot reserves at least this much more than it needs."""

PERSON_M_S2: Final = 6.0
"""Greatest acceleration of a person. A walker takes most of a second to turn round, which needs half of this value."""

SWEPT_RAD: Final = 0.06
"""Greatest angle between two headings at which a turning box is checked."""

EDGES_RAD_S: Final = 0.5
"""The greatest rate of a turn on the spot within the margin of a door."""

AWAY: Final = -0.3
"""A robot drives away from a position if cos(a) is below this value. Here a is the angle between the robot's velocity
and the direction to the position."""

NO_SPEEDS: Final = (math.inf, -math.inf)
"""An empty interval of speeds."""


@kernel
def stay_within(places: Floats, ground: Floats, radius_m: float) -> Bools:
    """On which tracks a disc stays within the capsules ``ground`` (g, 5), or enters them from just outside."""
    permitted = np.ones(places.shape[:2], np.bool_)
    beside_m = min(max(distance_to_capsules(places[0, 0, 0, 0], places[0, 0, 0, 1], ground) + radius_m, 0.0), ONTO_M)

    for i in range(len(places)):
        for k in range(SPEEDS):
            for point in range(POINTS - 1, 0, -1):
                may_m = 1e-9 + (beside_m if point < POINTS - 1 else 0.0)
                if distance_to_capsules(places[i, k, point, 0], places[i, k, point, 1], ground) + radius_m > may_m:
                    permitted[i, k] = False
                    break
    return permitted


@kernel
def keep_clear(
    tracks: StoppingTracks, box: Box, obstacles: Floats, margin: Margin, exempt_m_s: tuple[float, float]
) -> Bools:
    """On which tracks a body keeps a margin from the capsules ``obstacles`` (o, 5).

    The body is its box on tracks that have headings, and its disc on other tracks. A track is always permitted if its
    commanded speed lies in the closed interval ``exempt_m_s``.
    """
    permitted = np.ones(tracks.told_m_s.shape, np.bool_)
    for i in range(len(permitted)):
        # The tracks of one command lie close together, so most obstacles are far from all of them.
        bounds = _bound(tracks.places[i])
        for o in range(len(obstacles)):
            ax, ay, bx, by, radius_m = obstacles[o]
            if is_beyond_bounds(bounds, ax, ay, bx, by, radius_m + margin.full_m):
                continue

            for k in range(SPEEDS):
                if permitted[i, k] and not exempt_m_s[0] <= tracks.told_m_s[i, k] <= exempt_m_s[1]:
                    permitted[i, k] = _passes(tracks, i, k, box, obstacles[o], margin)
    return permitted


@borrowing
@callee
def _bound(places: Floats) -> Bounds:
    """The rectangle around the tracks (SPEEDS, POINTS, 2) of one command."""
    left = bottom = math.inf
    right = top = -math.inf
    for k in range(SPEEDS):
        for point in range(POINTS):
            left = min(left, places[k, point, 0])
            right = max(right, places[k, point, 0])
            bottom = min(bottom, places[k, point, 1])
            top = max(top, places[k, point, 1])
    return left, bottom, right, top


@borrowing
@callee
def _passes(tracks: StoppingTracks, i: int, k: int, box: Box, obstacle: Floats, margin: Margin) -> bool:
    """Whether a body on the track (i, k) keeps a margin from one capsule (5,).

    A body that is already too near may get no nearer. A box that is too near in a door turns on the spot only slowly,
    because an error of a few centimetres decides whether a corner swings away from the jamb.
    """
    track = tracks.places[i, k]
    headings_rad = tracks.headings_rad
    ax, ay, bx, by, radius_m = obstacle

    for point in range(1, POINTS):
        px = track[point - 1, 0]
        py = track[point - 1, 1]
        qx = track[point, 0]
        qy = track[point, 1]
        turn_rad = (headings_rad[i, k, point - 1], headings_rad[i, k, point]) if len(headings_rad) else (0.0, 0.0)
        if px == qx and py == qy and turn_rad[0] == turn_rad[1]:  # a body at rest loses no room
            continue
        if distance_to_segment(qx, qy, ax, ay, bx, by) > radius_m + margin.full_m + abs(qx - px) + abs(qy - py):
            continue

        # The step from p to q is fine if the disc keeps the margin, because the disc encloses the box.
        least_m = radius_m + margin_at(margin, tracks.speeds_m_s[i, k, point])
        gap_m = gap_between(px, py, qx, qy, ax, ay, bx, by)
        if gap_m >= least_m:
            continue

        # Otherwise the step has to keep the margin with the box, or must not lose any room.
        if len(headings_rad):
            before_m, gap_m = _sweep(box, qx - px, qy - py, turn_rad, ax - px, ay - py, bx - px, by - py)
            most_rad = EDGES_RAD_S * (tracks.times_s[i, k, point] - tracks.times_s[i, k, point - 1])
            spins = tracks.told_m_s[i, 0] == 0.0 and abs(turn_rad[1] - turn_rad[0]) > most_rad
            if spins and margin.slack_m > 0.0:
                before_m = math.inf
        else:
            at_start_m = distance_to_segment(track[0, 0], track[0, 1], ax, ay, bx, by)
            before_m = min(at_start_m, distance_to_segment(px, py, ax, ay, bx, by))
        if gap_m < min(least_m, before_m) - 1e-9:
            return False
    return True


@borrowing
@callee
def _sweep(
    box: Box, dx: float, dy: float, turn_rad: tuple[float, float], ax: float, ay: float, bx: float, by: float
) -> tuple[float, float]:
    """The room of a box beside the segment from a to b: at the origin, and the least during a step (dx, dy)."""
    parts = 1 + int(max(abs(turn_rad[1] - turn_rad[0]) / SWEPT_RAD, (abs(dx) + abs(dy)) / box.side_m))
    before_m = 0.0
    least_m = math.inf
    for part in range(parts + 1):
        x = dx * part / parts
        y = dy * part / parts
        heading_rad = turn_rad[0] + (turn_rad[1] - turn_rad[0]) * part / parts
        room_m = room_of_box(box, math.cos(heading_rad), math.sin(heading_rad), ax - x, ay - y, bx - x, by - y)
        before_m = before_m if part else room_m
        least_m = min(least_m, room_m)
    return before_m, least_m


@kernel
def approach_m(away_m_s: float, top_m_s: float, within_s: float) -> float:
    """How much nearer a person can come within ``within_s``, who now walks away at ``away_m_s``; at least 0.

    The person accelerates towards the robot at a = :data:`PERSON_M_S2` until they reach ``top_m_s``::

        turns_s  = min(within_s, (away_m_s + top_m_s) / a)
        approach = a turns_s² / 2 - away_m_s turns_s + top_m_s (within_s - turns_s)
    """
    away_m_s = max(-top_m_s, min(away_m_s, top_m_s))
    turns_s = min(within_s, (away_m_s + top_m_s) / PERSON_M_S2)
    return max((0.5 * PERSON_M_S2 * turns_s - away_m_s) * turns_s + top_m_s * (within_s - turns_s), 0.0)


@kernel
def give_way(
    places: Floats,
    times_s: Floats,
    told_m_s: Floats,
    sources: Floats,
    touch_m: Floats,
    away_m_s: Floats,
    age_s: float,
    top_m_s: float,
    creep_m_s: float,
    overtakes: bool,
) -> Bools:
    """On which tracks a robot has stopped by the time a person can touch its front.

    The arguments from ``sources`` on are those of a :class:`planning.guard.scene.Hazard`.
    """
    permitted = np.ones(places.shape[:2], np.bool_)
    for i in range(len(places)):
        for k in range(SPEEDS):
            track = places[i, k]
            is_exempt = creep_m_s > 0.0 and abs(told_m_s[i, k]) <= creep_m_s
            for point in range(1, 0 if is_exempt else POINTS):
                # Only the steps on which the robot moves count.
                u = track[point, 0] - track[point - 1, 0]
                v = track[point, 1] - track[point - 1, 1]
                step_m = math.sqrt(u * u + v * v)
                time_s = times_s[i, k, point]
                if step_m <= STANDS_M_S * (time_s - times_s[i, k, point - 1]) + 1e-9 or not permitted[i, k]:
                    continue

                for h in range(len(sources)):
                    dx = sources[h, 0] - track[point - 1, 0]
                    dy = sources[h, 1] - track[point - 1, 1]
                    ahead_m = (dx * u + dy * v) / step_m
                    aside_m = abs(dx * v - dy * u) / step_m
                    ahead_m -= min(max(ahead_m, 0.0), step_m)  # from the nearest point of the step
                    gap_m = math.sqrt(ahead_m * ahead_m + aside_m * aside_m)

                    # left_m is the distance that the person has to walk to touch the front.
                    if overtakes and ahead_m < 0.0:  # the nearest part of the front is beside the robot
                        left_m = math.hypot(ahead_m, aside_m - touch_m[h])
                    else:
                        left_m = math.inf if ahead_m < AWAY * gap_m else gap_m - touch_m[h]
                    if left_m < approach_m(away_m_s[h], top_m_s, age_s + time_s):
                        permitted[i, k] = False
                        break
    return permitted


@kernel
def swing_clear(
    tracks: StoppingTracks,
    radius_m: float,
    sources: Floats,
    touch_m: Floats,
    away_m_s: Floats,
    age_s: float,
    top_m_s: float,
) -> Bools:
    """On which tracks with headings a robot ends each turn before a person can step into its disc.

    Even while the robot drives away from a person, a fast turn can swing a corner towards that person. Only turns that
    are fast enough for this are checked. The arguments from ``sources`` on are those of a
    :class:`planning.guard.scene.Hazard`.
    """
    places = tracks.places
    times_s = tracks.times_s
    headings_rad = tracks.headings_rad
    permitted = np.ones(places.shape[:2], np.bool_)

    for i in range(len(headings_rad)):
        for k in range(SPEEDS):
            for point in range(POINTS - 1, 0, -1):
                swing_m = radius_m * abs(headings_rad[i, k, point] - headings_rad[i, k, point - 1])
                time_s = times_s[i, k, point]
                speed_m_s = max(-AWAY * tracks.speeds_m_s[i, k, point], STANDS_M_S)
                if swing_m <= speed_m_s * (time_s - times_s[i, k, point - 1]) + 1e-9 or not permitted[i, k]:
                    continue

                for h in range(len(sources)):
                    dx = sources[h, 0] - places[i, k, point, 0]
                    dy = sources[h, 1] - places[i, k, point, 1]
                    if math.sqrt(dx * dx + dy * dy) - touch_m[h] < approach_m(away_m_s[h], top_m_s, age_s + time_s):
                        permitted[i, k] = False
                        break
    return permitted
