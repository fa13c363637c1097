"""Stopping tracks, and the kernels of the limits that judge them.

A *stopping track* is where a body goes that obeys one command until it runs out, and then brakes. A command is safe if
its stopping track is. Each of n commands is tried at several speeds, from the wished one down.

``stops`` is (n, SPEEDS, POINTS, 4): x and y in metres in the map frame, the time from now in seconds, and the speed in
m/s, which is 0 once the body stands. Each limit returns (n, SPEEDS) bool: which of these tracks it permits.
"""

from __future__ import annotations

import math
from typing import Final

import numpy as np

from planning.arrays import Bools, Floats, Ints
from planning.kernel import kernel
from planning.steering.rollouts import BodyState, Dynamics, advance, approach_m
from planning.steering.segments import distance_to_capsules

SPEEDS: Final = 10
POINTS: Final = 13

STANDS_M_S: Final = 0.03
"""A slower body stands."""

ONTO_M: Final = 0.02
"""A robot may drive onto ground that its disc overhangs by so much. No wider ground fits round a robot between two
others, and every robot holds at least this much more ground than it needs."""

AWAY: Final = -0.3
"""A robot drives away from a position if the cosine between its course and the direction there is below this."""


@kernel
def list_speeds(speed_m_s: float, wished: Floats, change_m_s: float) -> Floats:
    """The speeds (n, SPEEDS) to try for n wishes, if a command can change the body's speed by so much at most."""
    speeds = np.empty((len(wished), SPEEDS))
    for i in range(len(wished)):
        sign = -1.0 if wished[i] < 0.0 else 1.0
        most = min(abs(wished[i]), max(sign * speed_m_s, 0.0) + change_m_s)
        least = min(max(sign * speed_m_s - change_m_s, 0.0), most)
        for k in range(SPEEDS):
            speeds[i, k] = sign * (most - (most - least) * k / SPEEDS)
    return speeds


@kernel
def stop_on_wheels(
    state: BodyState, dynamics: Dynamics, speeds: Floats, turnings: Floats, late_s: float, lasts_s: float
) -> Floats:
    """The stopping tracks of a body that is told velocities, and brakes straight on when they run out.

    Args:
        state: when the command takes effect.
        dynamics: of the body.
        speeds: (n, SPEEDS), m/s.
        turnings: (n,), rad/s.
        late_s: time until the command takes effect.
        lasts_s: for how long it is obeyed at most.
    """
    stops = np.empty((len(speeds), SPEEDS, POINTS, 4))
    for i in range(len(speeds)):
        for k in range(SPEEDS):
            now, time_s, step_s = state, late_s, lasts_s / 3.0
            for point in range(POINTS):
                stops[i, k, point, 0], stops[i, k, point, 1] = now[0], now[1]
                stops[i, k, point, 2], stops[i, k, point, 3] = time_s, abs(now[3])
                if point == 3:
                    step_s = abs(now[3]) / dynamics[2] / (POINTS - 4)
                obeys = 1.0 if point < 3 else 0.0
                now, time_s = advance(now, obeys * speeds[i, k], obeys * turnings[i], step_s, dynamics), time_s + step_s
    return stops


@kernel
def stop_along(
    paths: Floats, before: tuple[float, float], gain_m_s2: float, speeds: Floats, late_s: float, lasts_s: float
) -> Floats:
    """The stopping tracks of a body that keeps to a path, and stands at its end at the latest.

    Args:
        paths: (n, m, 2), m ≥ 2, from the body's position on.
        before: the greatest speed of the body until the command takes effect, and at that moment.
        gain_m_s2: its deceleration; infinite if it stands at once.
        speeds: (n, SPEEDS), m/s, none below 0. The body may gain such a speed at once.
        late_s: time until the command takes effect, at most.
        lasts_s: for how long it is obeyed then.
    """
    stops, is_inert = np.empty((len(speeds), SPEEDS, POINTS, 4)), gain_m_s2 < math.inf
    for i in range(len(speeds)):
        for k in range(SPEEDS):
            # The body slows down to the told speed, keeps that, and brakes. Either of the first two may take no time.
            told, piece, passed_m = speeds[i, k], 0, 0.0
            first = max(told, before[1]) if is_inert else told
            slows_s = min((first - told) / gain_m_s2, lasts_s)
            kept = first - slows_s * gain_m_s2 if is_inert else told
            for point in range(POINTS):
                time_s = (late_s + lasts_s + kept / gain_m_s2) * point / (POINTS - 1)
                obeyed_s, speed = max(time_s - late_s, 0.0), told
                gone_m = min(time_s, late_s) * max(before[0], told) + obeyed_s * first
                if is_inert:
                    slowed_s, braked_s = min(obeyed_s, slows_s), max(obeyed_s - lasts_s, 0.0)
                    gone_m -= gain_m_s2 * (slowed_s * (obeyed_s - 0.5 * slowed_s) + 0.5 * braked_s**2)
                    speed = max(before[0], told) if time_s < late_s else first - gain_m_s2 * (slowed_s + braked_s)
                while True:
                    u, v = paths[i, piece + 1, 0] - paths[i, piece, 0], paths[i, piece + 1, 1] - paths[i, piece, 1]
                    length_m = math.sqrt(u * u + v * v)
                    if passed_m + length_m >= gone_m or piece == paths.shape[1] - 2:
                        break
                    piece, passed_m = piece + 1, passed_m + length_m
                share = min((gone_m - passed_m) / max(length_m, 1e-12), 1.0)
                stops[i, k, point, 0] = paths[i, piece, 0] + share * u
                stops[i, k, point, 1] = paths[i, piece, 1] + share * v
                stops[i, k, point, 2], stops[i, k, point, 3] = time_s, max(speed, 0.0)
    return stops


@kernel
def stay_within(stops: Floats, ground: Floats, radius_m: float) -> Bools:
    """On which tracks a disc stays within some capsules (g, 5), or gets onto them from just beside."""
    permitted = np.ones(stops.shape[:2], np.bool_)
    for i in range(len(stops)):
        beside_m = min(max(distance_to_capsules(stops[i, 0, 0, 0], stops[i, 0, 0, 1], ground) + radius_m, 0.0), ONTO_M)
        for k in range(SPEEDS):
            for point in range(POINTS - 1, 0, -1):
                may_m = 1e-9 + (beside_m if point < POINTS - 1 else 0.0)
                if distance_to_capsules(stops[i, k, point, 0], stops[i, k, point, 1], ground) + radius_m > may_m:
                    permitted[i, k] = False
                    break
    return permitted


@kernel
def keep_clear(stops: Floats, obstacles: Floats, slack_m: float, slow_m_s: float) -> Bools:
    """On which tracks a point stays out of some capsules (o, 5). A point that is in one may not get deeper.

    A body that is no faster than ``slow_m_s`` may get into a capsule by ``slack_m``.
    """
    permitted = np.ones(stops.shape[:2], np.bool_)
    for i in range(len(stops)):
        for o in range(len(obstacles)):
            obstacle = obstacles[o : o + 1]
            at_start_m = distance_to_capsules(stops[i, 0, 0, 0], stops[i, 0, 0, 1], obstacle)
            if at_start_m > (stops[i, 0, 0, 3] + stops[i, 0, 3, 3]) * stops[i, 0, -1, 2]:
                continue
            for k in range(SPEEDS):
                for point in range(1, POINTS if permitted[i, k] else 0):
                    may_m = -slack_m if stops[i, k, point, 3] <= slow_m_s else 0.0
                    off_m = distance_to_capsules(stops[i, k, point, 0], stops[i, k, point, 1], obstacle)
                    if off_m < min(may_m, at_start_m) - 1e-9:
                        permitted[i, k] = False
    return permitted


@kernel
def give_way(stops: Floats, hazards: Floats) -> Bools:
    """On which tracks a robot stands before a person can touch its front.

    Args:
        stops: the tracks.
        hazards: (h, 7), each a position from where a person may come: x and y; the distance from there at which the
            two touch, which is below 0 if the person is still farther behind it; how long ago that was known, seconds;
            the speed at which the person was walking away; their greatest speed; and a speed up to which the robot
            may ignore this hazard.
    """
    permitted = np.ones(stops.shape[:2], np.bool_)
    for i in range(len(stops)):
        for k in range(SPEEDS):
            track, fastest = stops[i, k], stops[i, k, 3, 3]
            for point in range(1, POINTS):
                u, v = track[point, 0] - track[point - 1, 0], track[point, 1] - track[point - 1, 1]
                step_m = math.sqrt(u * u + v * v)
                if step_m <= STANDS_M_S * (track[point, 2] - track[point - 1, 2]) or not permitted[i, k]:
                    continue
                for h in range(len(hazards)):
                    dx, dy = hazards[h, 0] - track[point, 0], hazards[h, 1] - track[point, 1]
                    gap_m = math.sqrt(dx * dx + dy * dy)
                    if fastest <= hazards[h, 6] or dx * u + dy * v < AWAY * gap_m * step_m:
                        continue
                    if gap_m < hazards[h, 2] + approach_m(
                        hazards[h, 4], hazards[h, 5], hazards[h, 3] + track[point, 2]
                    ):
                        permitted[i, k] = False
                        break
    return permitted


@kernel
def find_fastest(permitted: Bools, speeds: Floats, stops: Floats, stands_m_s: float) -> tuple[Ints, Floats]:
    """For each of n commands, the first of its speeds that the limits permit: its number, and that speed.

    A body that stands may always turn on the spot. It may not creep, or it would pass any limit in the end. A command
    without a permitted speed gets the number ``SPEEDS``, and the speed 0.

    Args:
        permitted: (n, SPEEDS): what all limits together permit.
        speeds: (n, SPEEDS), m/s.
        stops: their stopping tracks.
        stands_m_s: a body that is never faster on a track stands.
    """
    levels, allowed = np.full(len(speeds), SPEEDS), np.zeros(len(speeds))
    for i in range(len(speeds)):
        for k in range(SPEEDS):
            stands = speeds[i, k] == 0.0
            for point in range(POINTS if stands else 0):
                stands &= stops[i, k, point, 3] <= stands_m_s
            if permitted[i, k] or stands:
                levels[i], allowed[i] = k, speeds[i, k]
                break
    return levels, allowed
