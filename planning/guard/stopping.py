"""Stopping tracks: where a body goes that obeys one command until it runs out, and then brakes.

A command is safe if its stopping track is, because the body then stops in time whatever becomes of its peer or its
links. Each of n commands is tried at several speeds, from the wished one down.
"""

from __future__ import annotations

import math
from typing import Final, NamedTuple

import numpy as np

from planning.arrays import Floats
from planning.guard.body import Body, BodyState, Dynamics, advance
from planning.guard.scene import Motion
from planning.kernel import kernel

SPEEDS: Final = 10
POINTS: Final = 13
OBEYED: Final = 3
"""A body on wheels obeys up to this point of its track, and brakes from there on."""

STANDS_M_S: Final = 0.03
"""A slower body stands. No command is slower, or the robot would creep past any limit in the end."""

NO_HEADINGS: Final[Floats] = np.empty((0, SPEEDS, POINTS))

ENDINGS_APART_M: Final = 0.5
"""If a command may end at different times, the places at which its tracks begin to brake are at most so far apart."""


class StoppingTracks(NamedTuple):
    """The tracks of n commands, each at :data:`SPEEDS` speeds. All begin at the same position.

    Commands that may end at different times are listed once for each of these, so n is a multiple of their number.
    """

    told_m_s: Floats
    """(n, SPEEDS): the speeds that are tried, the fastest first; below 0 in reverse."""
    places: Floats
    """(n, SPEEDS, POINTS, 2), metres."""
    times_s: Floats
    """(n, SPEEDS, POINTS): from now until the body is there, at the latest."""
    speeds_m_s: Floats
    """(n, SPEEDS, POINTS): its speed there, which is never below 0."""
    headings_rad: Floats = NO_HEADINGS
    """(n, SPEEDS, POINTS): its heading there; empty for a disc."""


def track_velocities(body: Body, motion: Motion, wished_m_s: Floats, turnings_rad_s: Floats) -> StoppingTracks:
    """The tracks of a body that is told speeds (n,) and turning rates (n,), and brakes straight on afterwards."""
    state = motion.state
    dynamics = body.dynamics
    told_m_s = list_speeds(state.speed_m_s, wished_m_s, dynamics.gain_m_s2 * body.lasts_s)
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

    A base with a timeout stays on its curve if its peer dies, and leaves it much sooner if the peer tells it to brake.
    """
    longest_s = body.unaware_s - body.usual_s
    if body.obeys_s == body.lasts_s:
        return np.array([longest_s])
    gaps = math.ceil((spread_s := longest_s - body.period_s) * body.top_m_s / ENDINGS_APART_M - 1e-9)
    return np.array([longest_s - spread_s * gap / gaps for gap in range(gaps + 1)])


def track_paths(body: Body, motion: Motion, wished_m_s: Floats, paths: Floats) -> StoppingTracks:
    """The tracks of a body that is told speeds (n,) along paths (n, m, 2), and stands at their ends at the latest."""
    speed_m_s = motion.state.speed_m_s
    dynamics = body.dynamics
    told_m_s = list_speeds(speed_m_s, wished_m_s, dynamics.gain_m_s2 * (body.late_s + 2.0 * body.lasts_s))
    found = stop_along(paths, motion.fastest_m_s, speed_m_s, dynamics.brake_m_s2, told_m_s, body.late_s, body.obeys_s)
    return StoppingTracks(told_m_s, *found)


@kernel
def list_speeds(speed_m_s: float, wished_m_s: Floats, change_m_s: float) -> Floats:
    """The speeds (n, SPEEDS) to try for n wishes, if a command can change the body's speed by so much at most."""
    speeds_m_s = np.empty((len(wished_m_s), SPEEDS))
    for i in range(len(wished_m_s)):
        sign = -1.0 if wished_m_s[i] < 0.0 else 1.0
        most_m_s = min(abs(wished_m_s[i]), max(sign * speed_m_s, 0.0) + change_m_s)
        least_m_s = min(max(sign * speed_m_s - change_m_s, 0.0), most_m_s)
        for k in range(SPEEDS):
            tried_m_s = most_m_s - (most_m_s - least_m_s) * k / SPEEDS
            speeds_m_s[i, k] = sign * tried_m_s if tried_m_s > STANDS_M_S + 1e-6 else 0.0  # not by rounding alone
    return speeds_m_s


@kernel
def turning_at(wished_rad_s: float, fastest_m_s: float, level: int) -> float:
    """The turning rate of a command at one of its levels. A turn on the spot has no speed to lower, so this falls."""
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
    """The tracks of a body that is in a state after ``late_s``, and then obeys for each of some times (e,)."""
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
                slid_s = slides_s if point == POINTS - 1 else min(time_s - late_s, slides_s)
                slid_m = sideways_m_s * slid_s * (1.0 - 0.5 * slid_s / max(slides_s, 1e-9))
                places[i, k, point, 0], places[i, k, point, 1] = now.x_m + slid_m * left_x, now.y_m + slid_m * left_y
                times_s[i, k, point], speeds_m_s[i, k, point] = time_s, abs(now.speed_m_s)
                if has_corners:
                    headings_rad[i, k, point] = now.heading_rad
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
    """The places, times and speeds of a body that keeps to a path.

    Its driver may gain speed at once, or dawdle. So the body may be at any of the places until it has to stand.

    Args:
        paths: (n, m, 2), m ≥ 2, from the body's position on.
        before_m_s: its greatest speed until the command takes effect.
        then_m_s: its greatest speed at that moment.
        brake_m_s2: infinite if it stands at once.
        told_m_s: (n, SPEEDS), none below 0.
        late_s: time until the command takes effect, at most.
        obeys_s: for how long it is obeyed then.
    """
    shape = (len(told_m_s), SPEEDS, POINTS)
    is_inert = brake_m_s2 < math.inf
    places = np.empty((len(told_m_s), SPEEDS, POINTS, 2))
    times_s = np.empty(shape)
    speeds_m_s = np.empty(shape)
    for i in range(len(told_m_s)):
        for k in range(SPEEDS):
            # The body slows down to the told speed, keeps that, and brakes. Either of the first two may take no time.
            told = told_m_s[i, k]
            piece = 0
            passed_m = 0.0
            first = max(told, then_m_s) if is_inert else told
            slows_s = min((first - told) / brake_m_s2, obeys_s)
            kept = first - slows_s * brake_m_s2 if is_inert else told
            stands_s = late_s + obeys_s + kept / brake_m_s2
            for point in range(POINTS):
                time_s = stands_s * point / (POINTS - 1)
                obeyed_s = max(time_s - late_s, 0.0)
                speed = told
                gone_m = min(time_s, late_s) * max(before_m_s, told) + obeyed_s * first
                if is_inert:
                    slowed_s = min(obeyed_s, slows_s)
                    braked_s = max(obeyed_s - obeys_s, 0.0)
                    gone_m -= brake_m_s2 * (slowed_s * (obeyed_s - 0.5 * slowed_s) + 0.5 * braked_s**2)
                    speed = max(before_m_s, told) if time_s < late_s else first - brake_m_s2 * (slowed_s + braked_s)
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
