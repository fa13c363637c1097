"""Rollouts: where a robot would be during the next 2.4 s if it aimed at one heading and speed, and then at another.

Positions are metres in the map frame, and headings are radians counter-clockwise from its x axis. Rollouts are sampled
and scored after G. Williams et al., "Aggressive driving with model predictive path integral control" (ICRA 2016). But
here the cheapest rollout is taken instead of a mean, because the mean of two paths round a pillar leads into it.
"""

from __future__ import annotations

import math
from typing import Final

import numpy as np

from planning.arrays import Floats
from planning.guard.body import BodyState, Dynamics, advance
from planning.guard.limits import CRAWL_M_S
from planning.guard.outlines import speed_within
from planning.guard.tracks import approach_m
from planning.kernel import borrowing, callee, kernel
from planning.plane import PITCH_M
from planning.steering.routes import Room, measure_room
from planning.steering.window import Grid, interpolate, look_up_way

STEP_S: Final = 0.1
STEPS: Final = 24
"""Number of steps of a rollout."""

STEPS_PER_MOMENT: Final = 3
MOMENTS: Final = STEPS // STEPS_PER_MOMENT
MOMENT_S: Final = STEP_S * STEPS_PER_MOMENT
"""A *moment* is the end of every third step. Most costs are judged at the moments, and an intention holds the positions
at them."""

ALONG_ROUTE: Final = 100.0
"""A special value of an aim's heading, which means that the rollout pursues the route."""

RIPPLE_M: Final = (0.002, 0.01)
"""Apparent variation of the clearance on the grid, for a disc and for a box, while the true distance is constant."""

TURN_SHARE: Final = 0.4
"""Share of its heading error that a robot corrects in each period. The robot turns more slowly than that if it needs
more time to stop turning."""

BRISK_S: Final = 0.5
"""A *brisk* robot reaches its greatest turning rate within this time. It corrects a small error by the whole
:data:`TURN_SHARE`. A more sluggish robot would swing to and fro in a narrow door, so it corrects a smaller share."""


@kernel
def sample_aims(state: BodyState, dynamics: Dynamics, kept: Floats, ways: Grid, draws: Floats) -> Floats:
    """The aims of c rollouts, (c, 5): first heading and speed, second heading and speed, and the time of the change.

    The first rows are the kept aims, then standing, then pursuing the route at three speeds. The others are random:
    near the first kept aim, near the robot's heading, near the direction of steepest descent, or anywhere.

    Args:
        state: the robot's state.
        dynamics: the robot's limits.
        kept: (k, 5): aims that were good at the last choice; k ≥ 1.
        ways: the grid of the distance to the goal.
        draws: (c, 8), uniform from 0 to 1; c ≥ k + 4.
    """
    x, y = state.x_m, state.y_m
    heading = state.heading_rad
    top = dynamics.top_m_s
    reverse = dynamics.reverse_m_s

    downhill = heading
    least = math.inf
    for turn in range(16):
        angle = turn * math.pi / 8.0
        way = look_up_way(ways[0], ways[1], ways[2], ways[3], x + 0.3 * math.cos(angle), y + 0.3 * math.sin(angle))
        if way < least:
            downhill, least = angle, way

    aims = np.empty((len(draws), 5))
    for c in range(len(draws)):
        draw = draws[c]
        kind = c - len(kept)
        if kind < 0 or (kind > 3 and c % 3 == 0):
            for k, size in enumerate((0.35, 0.3 * top, 0.6, 0.3 * top, 0.35)):
                before = kept[c if kind < 0 else 0, k]
                aims[c, k] = before if kind < 0 or before == ALONG_ROUTE else before + size * (2.0 * draw[k] - 1.0)
        elif kind <= 3:
            aims[c, 0] = aims[c, 2] = ALONG_ROUTE if kind else heading
            aims[c, 1] = aims[c, 3] = (0.0, top, 0.5 * top, 0.0)[kind]
            aims[c, 4] = 1.0
        else:
            spread = 2.0 * math.pi * draw[0] if c % 9 == 1 else 1.1 * (draw[0] - draw[1])
            aims[c, 0] = (heading if c % 3 == 1 else downhill) + spread
            aims[c, 1] = (top, top, top, 0.8 * top, 0.55 * top, 0.25 * top, 0.0, -reverse)[int(8.0 * draw[2])]
            aims[c, 2] = ALONG_ROUTE if draw[3] < 0.35 else aims[c, 0] + 2.2 * (draw[4] - draw[5])
            aims[c, 3] = (top, top, 0.6 * top, 0.0)[int(4.0 * draw[6])]
            aims[c, 4] = 0.2 + 1.4 * draw[7]
        aims[c, 1], aims[c, 3] = max(-reverse, min(top, aims[c, 1])), max(-reverse, min(top, aims[c, 3]))
    return aims


def aim_straight(state: BodyState, dynamics: Dynamics) -> Floats:
    """The aims (4, 5) of crawling exactly straight on or back for a while, and then pursuing the route.

    If a robot's side is within its margin of a door jamb, the robot may only slide along the jamb. No random aim is
    straight enough for that.
    """
    speeds_m_s = min(CRAWL_M_S, dynamics.top_m_s), -min(CRAWL_M_S, dynamics.reverse_m_s)
    return np.array(
        [(state.heading_rad, one, ALONG_ROUTE, dynamics.top_m_s, for_s) for one in speeds_m_s for for_s in (0.6, 1.5)]
    )


@borrowing
@callee
def _is_in_sight(clearances: Grid, x: float, y: float, u: float, v: float, length_m: float) -> bool:
    """Whether no wall lies on the segment from (x, y) along the unit vector (u, v)."""
    values, x0, y0, cell_m = clearances
    gone_m = 0.0
    while gone_m < length_m:
        clearance = interpolate(values, x0, y0, cell_m, x + gone_m * u, y + gone_m * v)
        if clearance < 0.6 * cell_m:
            return False
        gone_m += clearance
    return True


@borrowing
@callee
def _pace_behind(
    x: float, y: float, heading: float, speed: float, persons: Floats, step: int, dynamics: Dynamics, clearances: Grid
) -> float:
    """Estimate how much of a speed, at least 0, the guard's limit for persons would leave a robot on a heading."""
    top = dynamics.top_m_s
    brakes_s = top / dynamics.brake_m_s2
    allowed = min(speed, top)
    for p in range(len(persons)):
        u, v = persons[p, step, 0] - x, persons[p, step, 1] - y
        apart_m = persons[p, step, 4]
        unaware_s = persons[p, step, 5]
        walks_m_s = persons[p, step, 6]
        gap_m = math.sqrt(u * u + v * v) + 1e-9
        if gap_m > apart_m + (top + walks_m_s) * (unaware_s + brakes_s):
            continue

        u, v = u / gap_m, v / gap_m
        away = persons[p, step, 2] * u + persons[p, step, 3] * v
        away = min(away, persons[p, step, 7])
        stands_m = apart_m + approach_m(away, walks_m_s, unaware_s)
        nears_m = approach_m(away, walks_m_s, unaware_s + brakes_s)
        stops_m = top * (unaware_s + 0.5 * brakes_s)
        if gap_m >= apart_m + stops_m + nears_m:
            continue

        towards = u * math.cos(heading) + v * math.sin(heading)
        free_m = apart_m + max(towards, 0.0) * stops_m + nears_m
        if towards > -0.3 and gap_m < free_m:
            pace = top * max(gap_m - stands_m, 0.0) / (free_m - stands_m + 1e-9)
            if pace < allowed and _is_in_sight(clearances, x, y, u, v, gap_m - 0.1):
                allowed = pace
    return allowed


@callee
def _turn_towards(off_rad: float, turn_hz: float, period_s: float, dynamics: Dynamics) -> float:
    """The turning rate that removes a heading error soonest, without overshooting.

    At a small error, the rate is ``turn_hz`` times the error. At a greater error, the body could not slow its turn as
    fast as that law demands. It then turns at the rate r from which it slows down to the law's greatest rate r0 in
    time, if it begins one period later::

        error - r0 / turn_hz = (r² - r0²) / (2 turn_gain_rad_s2) + (r - r0) period_s
    """
    gain_rad_s2 = dynamics.turn_gain_rad_s2
    greatest_rad_s = gain_rad_s2 / turn_hz
    rate_rad_s = turn_hz * abs(off_rad)
    if rate_rad_s > greatest_rad_s:
        late_rad_s = gain_rad_s2 * period_s
        beyond_rad = abs(off_rad) - greatest_rad_s / turn_hz
        rate_rad_s = math.sqrt((greatest_rad_s + late_rad_s) ** 2 + 2.0 * gain_rad_s2 * beyond_rad) - late_rad_s
    return math.copysign(min(rate_rad_s, dynamics.turning_rad_s), off_rad)


@kernel
def roll_out(
    state: BodyState,
    dynamics: Dynamics,
    aims: Floats,
    route: Floats,
    paces_m_s: Floats,
    clearances: Grid,
    room: Room,
    persons: Floats,
) -> tuple[Floats, Floats, Floats]:
    """Drive c rollouts. A rollout ends where it would come too near to a wall.

    Args:
        state: the state in which all rollouts begin.
        dynamics: the robot's limits.
        aims: (c, 5), as :func:`sample_aims` returns them.
        route: (m, 2), m ≥ 1: evenly spaced points from the robot on.
        paces_m_s: (m,): at each point, the greatest speed of a rollout that pursues the route.
        clearances: the distances to walls.
        room: the clearance that the robot needs.
        persons: (p, STEPS, 8): eight values for each person or passer-by and each step. The first four are the likely
            position and velocity. Then come the distance at which the robot has to stand, the robot's reaction time,
            the person's greatest speed, and the greatest speed away from the robot that the guard would count on.

    Returns:
        tracks: (c, STEPS + 1, 5): a :class:`BodyState` for each step, from the start on.
        commands: (c, 3): speed, turning rate and the heading aimed at, in the first step.
        crashes: (c, 2): the speed and the step at which each rollout meets a wall; zeros if it meets none.
    """
    tracks = np.empty((len(aims), STEPS + 1, 5))
    commands = np.zeros((len(aims), 3))
    crashes = np.zeros((len(aims), 2))

    margin = room.margin
    at_start = measure_room(clearances, state.x_m, state.y_m, state.heading_rad, room)
    ripple_m = RIPPLE_M[1] if room.box.side_m < room.box.radius_m else RIPPLE_M[0]
    least_m = min(margin.full_m - margin.slack_m, at_start - ripple_m)
    is_nimble = dynamics.brake_m_s2 == math.inf
    period_s = max(dynamics.period_s, STEP_S)  # with fewer commands, each has to be gentler
    turn_hz = TURN_SHARE / period_s
    if dynamics.turning_rad_s > BRISK_S * dynamics.turn_gain_rad_s2:
        turn_hz = min(turn_hz, dynamics.turn_gain_rad_s2 / dynamics.turning_rad_s)
    change_rad_s = dynamics.turn_gain_rad_s2 * period_s

    for c in range(len(aims)):
        now = state
        nearest = 0
        clearance = at_start
        for step in range(STEPS + 1):
            for k in range(5):
                tracks[c, step, k] = now[k]
            if step == STEPS or crashes[c, 0] > 0.0:
                continue

            column = 2 if step * STEP_S >= max(aims[c, 4], STEP_S) else 0
            x, y = now.x_m, now.y_m
            aim = aims[c, column]
            speed = aims[c, column + 1]
            if aim == ALONG_ROUTE:
                ahead_m = 1.2 * period_s * abs(speed) if is_nimble else 0.25 + 0.3 * abs(now.speed_m_s)
                nearest, aim, left_m = _pursue(route, nearest, x, y, ahead_m)
                speed = min(abs(speed), math.sqrt(dynamics.brake_m_s2 * left_m + 1e-9) if left_m else 0.0)
                speed = min(speed, (1.0 if is_nimble else 0.6) * left_m / period_s, paces_m_s[nearest])
                aim = aim if left_m > 0.03 or is_nimble else now.heading_rad

            if margin.slack_m > 0.0 and clearance < margin.full_m:
                speed = math.copysign(min(abs(speed), speed_within(margin, clearance)), speed)
            off = aim - now.heading_rad
            off -= 2.0 * math.pi * math.floor((off + math.pi) / (2.0 * math.pi))
            turning = 0.0 if is_nimble else _turn_towards(off, turn_hz, period_s, dynamics)
            turning = max(now.turning_rad_s - change_rad_s, min(turning, now.turning_rad_s + change_rad_s))
            speed *= 1.0 if is_nimble else max(0.0, 1.0 - 0.45 * off * off)
            spare_m_s = max(dynamics.wheel_m_s - 0.5 * dynamics.axle_m * abs(turning), 0.0)  # as the guard bounds it
            speed = max(-spare_m_s, min(speed, spare_m_s))

            if not is_nimble and speed != 0.0 and abs(off) > 0.05:
                # Brake for a wall straight ahead, as the guard would, but keep turning.
                ahead_m = (
                    math.copysign(0.05 + 0.5 * now.speed_m_s**2 / dynamics.brake_m_s2, speed) + STEP_S * now.speed_m_s
                )
                course = now.heading_rad + 0.5 * STEP_S * now.turning_rad_s * abs(now.speed_m_s)
                ahead = measure_room(
                    clearances, x + ahead_m * math.cos(course), y + ahead_m * math.sin(course), course, room
                )
                speed = 0.0 if ahead < min(least_m + 0.01, clearance) else speed

            if len(persons) and speed != 0.0:
                course = (aim if is_nimble else now.heading_rad) + (math.pi if speed < 0.0 else 0.0)
                allowed = _pace_behind(x, y, course, abs(speed), persons, step, dynamics, clearances)
                commands[c, 0] = speed if step == 0 else commands[c, 0]  # the guard itself limits the first step
                speed = max(-allowed, min(speed, allowed))
            elif step == 0:
                commands[c, 0] = speed
            if step == 0:
                commands[c, 1] = turning
                commands[c, 2] = aim

            after = advance(BodyState(x, y, aim, speed, 0.0) if is_nimble else now, speed, turning, STEP_S, dynamics)
            clearance = measure_room(clearances, after.x_m, after.y_m, after.heading_rad, room)
            if clearance < least_m:
                crashes[c, 0] = max(abs(after.speed_m_s), 0.05)
                crashes[c, 1] = step
                now = BodyState(x, y, now.heading_rad, 0.0, 0.0)
            else:
                now = after
    return tracks, commands, crashes


@borrowing
@callee
def _pursue(route: Floats, nearest: int, x: float, y: float, ahead_m: float) -> tuple[int, float, float]:
    """Return the index of the route's nearest point, the heading to a point farther on, and the length left.

    The search for the nearest point goes forward from the index ``nearest``.
    """
    least = (route[nearest, 0] - x) ** 2 + (route[nearest, 1] - y) ** 2
    for k in range(nearest + 1, len(route)):
        square = (route[k, 0] - x) ** 2 + (route[k, 1] - y) ** 2
        if square < least:
            nearest, least = k, square
        elif k > nearest + 3:
            break

    aim = nearest
    while aim < len(route) - 1 and (aim == nearest or (route[aim, 0] - x) ** 2 + (route[aim, 1] - y) ** 2 < ahead_m**2):
        aim += 1
    left_m = math.sqrt((route[aim, 0] - x) ** 2 + (route[aim, 1] - y) ** 2)
    if aim < len(route) - 1:
        spacing_m = math.sqrt((route[-1, 0] - route[-2, 0]) ** 2 + (route[-1, 1] - route[-2, 1]) ** 2)
        left_m += (len(route) - 1 - aim) * spacing_m
    return nearest, math.atan2(route[aim, 1] - y, route[aim, 0] - x), left_m


@kernel
def describe_paths(
    paths: Floats, first: int, touch_m: float, unaware_s: float, top_m_s: float
) -> tuple[Floats, Floats]:
    """Return the first of a person's paths as :func:`roll_out` takes it, (STEPS, 8), and all at the moments.

    Args:
        paths: (p, t, 2), t > first + STEPS: the positions at each step.
        first: the step at which the rollouts begin.
        touch_m: the distance at which the robot has to stand.
        unaware_s: the robot's reaction time.
        top_m_s: the person's greatest speed.
    """
    likely = np.empty((STEPS, 8))
    for step in range(STEPS):
        x, y = paths[0, first + step, 0], paths[0, first + step, 1]
        dx, dy = paths[0, first + step + 1, 0] - x, paths[0, first + step + 1, 1] - y
        likely[step, 0], likely[step, 1] = x, y
        likely[step, 2], likely[step, 3] = (dx - PITCH_M * round(dx / PITCH_M)) / STEP_S, dy / STEP_S
        likely[step, 4] = touch_m
        likely[step, 5] = unaware_s
        likely[step, 6] = top_m_s
        likely[step, 7] = math.inf

    at_moments = np.empty((len(paths), MOMENTS, 2))
    for p in range(len(paths)):
        for k in range(MOMENTS):
            for axis in range(2):
                at_moments[p, k, axis] = paths[p, first + STEPS_PER_MOMENT * (k + 1), axis]
    return likely, at_moments


@kernel
def shift_intention(points: Floats, passed: float, last: float) -> Floats:
    """The positions (MOMENTS, 2) of an intention, some moments after it was published.

    Args:
        points: (k + 1, 2): where the robot was, and where it wanted to be at k moments; metres.
        passed: the moments since then.
        last: the moment at which the robot is taken to stop, at most k.
    """
    shifted = np.empty((MOMENTS, 2))
    for k in range(MOMENTS):
        moment = min(k + 1 + passed, last)
        before = max(min(int(moment), len(points) - 2), 0)
        for axis in range(2):
            step = points[before + 1, axis] - points[before, axis]
            jump = PITCH_M * round(step / PITCH_M)
            shifted[k, axis] = points[before, axis] + (moment - before) * (step - jump) + jump * (moment - before > 0.5)
    return shifted


@kernel
def measure_rollout(track: Floats, x: float, y: float, first_steps: int, far_steps: int) -> tuple[Floats, Floats]:
    """Return the path (STEPS + 2, 2) that leads from (x, y) along a rollout (STEPS + 1, 5), and five figures of it.

    The figures are its length, the length of its first ``far_steps`` points, its greatest speed within ``first_steps``,
    its greatest speed overall, and the farthest that it gets from its start along either axis. Metres and seconds.
    """
    path = np.empty((STEPS + 2, 2))
    figures = np.zeros(5)
    path[0, 0] = x
    path[0, 1] = y
    for step in range(STEPS + 1):
        path[step + 1, 0], path[step + 1, 1] = track[step, 0], track[step, 1]
        piece_m = math.hypot(track[step, 0] - path[step, 0], track[step, 1] - path[step, 1])
        figures[0] += piece_m
        figures[1] += piece_m if step + 1 < far_steps else 0.0
        figures[2] = max(figures[2], abs(track[step, 3]) if step < first_steps else 0.0)
        figures[3] = max(figures[3], abs(track[step, 3]))
        figures[4] = max(figures[4], abs(track[step, 0] - track[0, 0]), abs(track[step, 1] - track[0, 1]))
    return path, figures
