"""Computes *stopping tracks*: where a robot goes if it obeys one command until it expires, and then brakes.

A command is safe if its stopping track is safe, because the robot then stops in time even if its process or its links
fail. Each of n commands is tried at several speeds, from the requested speed down. The index of a tried speed is called
its *level*.
"""

from __future__ import annotations

import math
from typing import Final, NamedTuple

import numpy as np

from planning.arrays import Floats
from planning.guard.body import Body, BodyState, Dynamics, advance
from planning.guard.scene import Motion
from planning.kernel import callee, kernel

SPEEDS: Final = 10
"""Number of speeds at which each command is tried."""

POINTS: Final = 13
"""Number of points on each stopping track."""

OBEYED: Final = 3
"""Index of the point of its track at which a body on wheels stops obeying, and begins to brake."""

STANDS_M_S: Final = 0.03
"""A body below this speed counts as standing. A slower command is replaced by 0. Otherwise the robot could move while
it counts as standing, and so creep past the guard's limits."""

NO_HEADINGS: Final[Floats] = np.empty((0, SPEEDS, POINTS))

ENDINGS_APART_M: Final = 0.5
"""Greatest distance between two braking points of one command. A command that may end at different times gets several
tracks, each with its own braking point."""


class StoppingTracks(NamedTuple):
    """The tracks of n commands, each at :data:`SPEEDS` speeds. All begin at the same position.

    A command that may end at different times has one row for each of these times. Then n is a multiple of the number of
    commands.
    """

    told_m_s: Floats
    """(n, SPEEDS): the speeds that are tried, the fastest first; below 0 in reverse."""
    places: Floats
    """(n, SPEEDS, POINTS, 2): the points of the tracks, in metres."""
    times_s: Floats
    """(n, SPEEDS, POINTS): the longest time from now until the body reaches each point."""
    speeds_m_s: Floats
    """(n, SPEEDS, POINTS): the body's speed at each point; never negative."""
    headings_rad: Floats = NO_HEADINGS
    """(n, SPEEDS, POINTS): the body's heading at each point; empty for a disc."""


def track_velocities(body: Body, motion: Motion, wished_m_s: Floats, turnings_rad_s: Floats) -> StoppingTracks:
    """The tracks of a body that obeys speeds (n,) and turning rates (n,), and then brakes.

    While the body brakes, its turning rate falls to 0 at the greatest angular acceleration.
    """
    state = motion.state
    dynamics = body.dynamics
    told_m_s = list_speeds(state.speed_m_s, wished_m_s, dynamics, body.lasts_s)
    found = stop_on_wheels(
        state,
        motion.sideways_m_s,
        dynamics,
        told_m_s,
        turnings_rad_s,
        body.usual_s,
        _list_endings(body),
        body.outline is not None,
    )
    return StoppingTracks(*found)


def _list_endings(body: Body) -> Floats:
    """The times (e,) for which a velocity may be obeyed, the longest first.

    If the robot's process dies, the mobile base stays on its curve until its own timeout. If the process tells the base
    to brake, the base leaves the curve much sooner. So both cases are checked, and times between them.
    """
    longest_s = body.unaware_s - body.usual_s
    if body.obeys_s == body.lasts_s:
        return np.array([longest_s])
    gaps = math.ceil((spread_s := longest_s - body.period_s) * body.top_m_s / ENDINGS_APART_M - 1e-9)
    return np.array([longest_s - spread_s * gap / gaps for gap in range(gaps + 1)])


def track_paths(body: Body, motion: Motion, wished_m_s: Floats, paths: Floats) -> StoppingTracks:
    """The tracks of a body that follows paths (n, m, 2) at speeds (n,), and stops at their ends at the latest."""
    speed_m_s = motion.state.speed_m_s
    dynamics = body.dynamics
    told_m_s = list_speeds(speed_m_s, wished_m_s, dynamics, body.late_s + 2.0 * body.lasts_s)
    found = stop_along(paths, motion.fastest_m_s, speed_m_s, dynamics.brake_m_s2, told_m_s, body.late_s, body.obeys_s)
    return StoppingTracks(told_m_s, *found)


@kernel
def list_speeds(speed_m_s: float, wished_m_s: Floats, dynamics: Dynamics, for_s: float) -> Floats:
    """The speeds (n, SPEEDS) to try for n requested speeds, among those that the body reaches within ``for_s``."""
    speeds_m_s = np.empty((len(wished_m_s), SPEEDS))
    for i in range(len(wished_m_s)):
        sign = -1.0 if wished_m_s[i] < 0.0 else 1.0
        most_m_s = min(abs(wished_m_s[i]), max(sign * speed_m_s, 0.0) + dynamics.gain_m_s2 * for_s)
        least_m_s = min(max(sign * speed_m_s - dynamics.brake_m_s2 * for_s, 0.0), most_m_s)
        for k in range(SPEEDS):
            tried_m_s = most_m_s - (most_m_s - least_m_s) * k / SPEEDS
            # The 1e-6 keeps a rounding error from lifting a speed above the threshold.
            speeds_m_s[i, k] = sign * tried_m_s if tried_m_s > STANDS_M_S + 1e-6 else 0.0
    return speeds_m_s


@callee
def turning_at(wished_rad_s: float, fastest_m_s: float, level: int) -> float:
    """The turning rate of a command at a level. A turn on the spot has no speed to lower, so its rate is lowered."""
    return wished_rad_s if fastest_m_s else wished_rad_s * (1.0 - level / SPEEDS)


@kernel
def stop_on_wheels(
    state: BodyState,
    sideways_m_s: float,
    dynamics: Dynamics,
    tried_m_s: Floats,
    turnings_rad_s: Floats,
    late_s: float,
    endings_s: Floats,
    has_corners: bool,
) -> tuple[Floats, Floats, Floats, Floats, Floats]:
    """The fields of :class:`StoppingTracks` for a body that accepts velocity commands.

    The body is in ``state`` after ``late_s``. It then obeys each command for each of the times ``endings_s`` (e,), and
    brakes. A body that slides sideways loses that speed at its braking deceleration.
    """
    commands = len(tried_m_s)
    told_m_s = np.empty((len(endings_s) * commands, SPEEDS))
    shape = len(told_m_s), SPEEDS, POINTS
    places = np.empty((len(told_m_s), SPEEDS, POINTS, 2))
    times_s = np.empty(shape)
    speeds_m_s = np.empty(shape)
    headings_rad = np.empty((len(told_m_s) if has_corners else 0, SPEEDS, POINTS))

    slides_s = abs(sideways_m_s) / dynamics.brake_m_s2
    left_x = -math.sin(state.heading_rad)
    left_y = math.cos(state.heading_rad)

    for i in range(len(told_m_s)):
        for k in range(SPEEDS):
            told_m_s[i, k] = tried_m_s[i % commands, k]
            turning_rad_s = turning_at(turnings_rad_s[i % commands], told_m_s[i, 0], k if has_corners else 0)
            now = state
            time_s = late_s
            step_s = endings_s[i // commands] / OBEYED

            for point in range(POINTS):
                # Record this point, shifted by the sideways slide so far.
                slid_s = slides_s if point == POINTS - 1 else min(time_s - late_s, slides_s)
                slid_m = sideways_m_s * slid_s * (1.0 - 0.5 * slid_s / max(slides_s, 1e-9))
                places[i, k, point, 0], places[i, k, point, 1] = now.x_m + slid_m * left_x, now.y_m + slid_m * left_y
                times_s[i, k, point], speeds_m_s[i, k, point] = time_s, abs(now.speed_m_s)
                if has_corners:
                    headings_rad[i, k, point] = now.heading_rad

                # Advance to the next point. The points after OBEYED share the braking time equally.
                if point == OBEYED:
                    turns_s = abs(now.turning_rad_s) / dynamics.turn_gain_rad_s2 if has_corners else 0.0
                    step_s = max(abs(now.speed_m_s) / dynamics.brake_m_s2, turns_s) / (POINTS - 1 - OBEYED)
                obeys = 1.0 if point < OBEYED else 0.0
                now = advance(now, obeys * told_m_s[i, k], obeys * turning_rad_s, step_s, dynamics)
                time_s += step_s
    return told_m_s, places, times_s, speeds_m_s, headings_rad


@kernel
def stop_along(
    paths: Floats,
    before_m_s: float,
    then_m_s: float,
    brake_m_s2: float,
    told_m_s: Floats,
    late_s: float,
    obeys_s: float,
) -> tuple[Floats, Floats, Floats]:
    """The positions, times and speeds of the stopping tracks of a body that follows a path.

    The driver may accelerate at once, or may drive more slowly than it is told. So the time at which a body with
    inertia passes a point is unknown. Each point therefore gets the latest possible time: the time at which the body
    stands.

    Args:
        paths: (n, m, 2), m ≥ 2, from the body's position on.
        before_m_s: the body's greatest speed until the command takes effect.
        then_m_s: the body's greatest speed at the moment when the command takes effect.
        brake_m_s2: the deceleration; infinite if the body stops at once.
        told_m_s: (n, SPEEDS): the speeds to try, none of them negative.
        late_s: longest time until the command takes effect.
        obeys_s: for how long the command is obeyed after that.
    """
    shape = (len(told_m_s), SPEEDS, POINTS)
    is_inert = brake_m_s2 < math.inf
    places = np.empty((len(told_m_s), SPEEDS, POINTS, 2))
    times_s = np.empty(shape)
    speeds_m_s = np.empty(shape)

    for i in range(len(told_m_s)):
        for k in range(SPEEDS):
            # Three phases: slow down to the commanded speed, keep that speed, and brake. The first two may be empty.
            told = told_m_s[i, k]
            piece = 0
            passed_m = 0.0
            first = max(told, then_m_s) if is_inert else told
            slows_s = min((first - told) / brake_m_s2, obeys_s)
            kept = first - slows_s * brake_m_s2 if is_inert else told
            stands_s = late_s + obeys_s + kept / brake_m_s2

            for point in range(POINTS):
                # The distance that the body has covered by this time, and its speed.
                time_s = stands_s * point / (POINTS - 1)
                obeyed_s = max(time_s - late_s, 0.0)
                speed = told
                gone_m = min(time_s, late_s) * max(before_m_s, told) + obeyed_s * first
                if is_inert:
                    slowed_s = min(obeyed_s, slows_s)
                    braked_s = max(obeyed_s - obeys_s, 0.0)
                    gone_m -= brake_m_s2 * (slowed_s * (obeyed_s - 0.5 * slowed_s) + 0.5 * braked_s**2)
                    speed = max(before_m_s, told) if time_s < late_s else first - brake_m_s2 * (slowed_s + braked_s)

                # Find the piece of the path on which that distance ends.
                while True:
                    u = paths[i, piece + 1, 0] - paths[i, piece, 0]
                    v = paths[i, piece + 1, 1] - paths[i, piece, 1]
                    length_m = math.sqrt(u * u + v * v)
                    if passed_m + length_m >= gone_m or piece == paths.shape[1] - 2:
                        break
                    piece = piece + 1
                    passed_m = passed_m + length_m

                share = min((gone_m - passed_m) / max(length_m, 1e-12), 1.0)
                places[i, k, point, 0] = paths[i, piece, 0] + share * u
                places[i, k, point, 1] = paths[i, piece, 1] + share * v
                times_s[i, k, point] = stands_s if is_inert else time_s
                speeds_m_s[i, k, point] = max(speed, 0.0)
    return places, times_s, speeds_m_s
