"""The guard, a robot's collision monitor: finds the fastest speed of each command that keeps all limits.

The limits (:mod:`planning.guard.limits`) judge a command by its stopping track.
"""

from __future__ import annotations

import math
from typing import Final, NamedTuple

import numpy as np

from planning.arrays import Bools, Floats, Ints
from planning.guard import limits
from planning.guard.scene import Commands, FlightEntry, Hazard, Scene
from planning.guard.stopping import (
    POINTS,
    SPEEDS,
    STANDS_M_S,
    StoppingTracks,
    track_paths,
    track_velocities,
    turning_at,
)
from planning.kernel import borrowing, callee, kernel
from planning.segments import distance_to_capsules

SAMPLE_M: Final = 0.05
"""Spacing of the points at which a path is checked against the area that the leader has reserved for the robot."""


class Verdict(NamedTuple):
    """What the guard permits of n commands. A driver gets one of these commands, or is told to brake."""

    speeds_m_s: Floats
    """(n,): the permitted speeds; 0 for a command that is refused."""
    turnings_rad_s: Floats
    """(n,): the permitted turning rates; 0 for a command that is refused."""
    levels: Ints
    """(n,): the index of each permitted speed among the tried speeds; :data:`SPEEDS` for a command that is refused."""
    slowed_m_s: Floats
    """(n,): by how much the limits slow each command."""
    for_s: float
    """For how long the driver may obey."""
    tracks: StoppingTracks
    permits: list[tuple[str, limits.Permit]]
    """The answers of the limits, each with the name of its limit."""

    def track_of(self, row: int) -> Floats | None:
        """The points (p, 2) of a permitted command's stopping tracks from the robot on, metres; None if refused."""
        level = self.levels.item(row)
        return None if level == SPEEDS else _merge_tracks(self.tracks.places, row, len(self.levels), level)

    def limit_of(self, row: int) -> tuple[str, Hazard | FlightEntry | None]:
        """The name of the limit that slows a command most, and its cause. The name is empty if no limit slows it."""
        if not self.levels[row]:
            return "", None

        # Count how many of the fastest speeds each answer refuses. An answer that forbids all motion counts most.
        rows = slice(row, None, len(self.levels))
        refused = [
            SPEEDS + 1 if answer.speeds is None else [*map(all, answer.speeds[rows].T.tolist()), True].index(True)
            for _, answer in self.permits
        ]
        name, permit = self.permits[refused.index(max(refused))]
        return name, permit.because_of


def judge(scene: Scene, commands: Commands) -> Verdict:
    """Judge n ≥ 1 commands, whatever values they have. Equal arguments give equal verdicts.

    A disc that stands may turn on the spot wherever it is. The turn of any other body has to keep all limits.

    Complexity: O(n) for each obstacle, hazard and reserved capsule within reach, and O(1) for each that is out of
    reach.
    """
    body = scene.body
    dynamics = scene.body.dynamics
    wished_m_s, turnings_rad_s = bound_commands(
        commands.speeds_m_s,
        commands.turnings_rad_s,
        dynamics.top_m_s,
        body.most_reverse_m_s,
        dynamics.turning_rad_s,
        dynamics.wheel_m_s,
        dynamics.axle_m,
    )

    # Compute the stopping tracks. A path that is not finite becomes a command to stand.
    if commands.paths is None:
        tracks = track_velocities(body, scene.motion, wished_m_s, turnings_rad_s)
    else:
        is_sound = np.asarray(np.isfinite(commands.paths).all(axis=(1, 2)))
        paths = np.where(is_sound[:, None, None], commands.paths, scene.motion.state[:2])
        paths[:, 0] = scene.motion.state[:2]
        tracks = track_paths(body, scene.motion, wished_m_s * is_sound, paths)

    permits = [(limit.__name__, permit) for limit in limits.LIMITS for permit in limit(scene, tracks)]
    answers = [permit.speeds for _, permit in permits if permit.speeds is not None]
    fastest = _find_fastest(
        np.array(answers, np.bool_).reshape(len(answers), *tracks.told_m_s.shape),
        tracks.told_m_s,
        tracks.speeds_m_s,
        turnings_rad_s,
        len(answers) == len(permits),
        body.outline is not None,
    )
    return Verdict(*fastest, min(body.lasts_s, max(scene.lease_s, 0.0)), tracks, permits)


def turning_s(scene: Scene) -> float:
    """For how long a robot without a pose may turn on the spot; 0 if it moves, or if a limit forbids turning.

    A robot with corners also needs room for its whole disc, at every position where it may have stopped. The reason is
    that its scanner may not see to the rear.
    """
    x, y, *_ = scene.motion.state
    body = scene.body
    if body.outline is not None and distance_to_capsules(x, y, scene.walls) < body.wall_m + scene.motion.astray_m:
        return 0.0

    tracks = track_velocities(scene.body, scene.motion, np.zeros(1), np.zeros(1))
    may_move = all(permit.speeds is not None for limit in limits.LIMITS for permit in limit(scene, tracks))
    return scene.lease_s if may_move and scene.motion.fastest_m_s <= STANDS_M_S else 0.0


def length_on_ground(scene: Scene, path: Floats) -> float:
    """The length of the first part of a path (m, 2) that lies within the robot's reserved area, in metres.

    A driver may get no more than this part, because it might follow its path to the end.
    """
    along_m = np.append(0.0, np.cumsum(np.hypot(*np.diff(path, axis=0).T)))
    samples_m = np.append(np.arange(SAMPLE_M, along_m[-1], SAMPLE_M), along_m[-1])

    passed_m = 0.0
    xs, ys = (np.interp(samples_m, along_m, axis).tolist() for axis in path.T)
    for sample_m, x, y in zip(samples_m.tolist(), xs, ys, strict=True):
        if not distance_to_capsules(x, y, scene.ground) <= 1e-9 - scene.body.ground_m:
            break
        passed_m = sample_m
    return passed_m


@kernel
def bound_commands(
    speeds_m_s: Floats,
    turnings_rad_s: Floats,
    top_m_s: float,
    reverse_m_s: float,
    most_rad_s: float,
    wheel_m_s: float,
    axle_m: float,
) -> tuple[Floats, Floats]:
    """Clip speeds (n,) and turning rates (n,) to what the body can do. A command with a NaN becomes zero.

    If a wheel would be too fast, the speed is lowered and the turning rate is kept.
    """
    speeds = np.zeros(len(speeds_m_s))
    turnings = np.zeros(len(speeds_m_s))
    for i in range(min(len(speeds_m_s), len(turnings_rad_s))):
        if not (math.isnan(speeds_m_s[i]) or math.isnan(turnings_rad_s[i])):
            turnings[i] = max(-most_rad_s, min(turnings_rad_s[i], most_rad_s))
            left_m_s = max(wheel_m_s - 0.5 * axle_m * abs(turnings[i]), 0.0)
            speeds[i] = max(-min(reverse_m_s, left_m_s), min(speeds_m_s[i], top_m_s, left_m_s))
    return speeds, turnings


@kernel
def _find_fastest(
    answers: Bools, told_m_s: Floats, speeds_m_s: Floats, wished_rad_s: Floats, may_move: bool, has_corners: bool
) -> tuple[Floats, Floats, Ints, Floats]:
    """The first four fields of a :class:`Verdict`, for the first speed of each of n commands that is permitted.

    Args:
        answers: (a, t, SPEEDS): which tracks each answer of the limits permits.
        told_m_s: (t, SPEEDS): as in :class:`StoppingTracks`.
        speeds_m_s: (t, SPEEDS, POINTS): likewise.
        wished_rad_s: (n,): the requested turning rates.
        may_move: False if a limit forbids all motion.
        has_corners: False for a disc, which is also permitted any track on which it stays on the spot.
    """
    commands = len(wished_rad_s)
    allowed_m_s = np.zeros(commands)
    allowed_rad_s = np.zeros(commands)
    levels = np.empty(commands, np.int64)
    slowed_m_s = np.empty(commands)

    for i in range(commands):
        levels[i] = SPEEDS
        for k in range(SPEEDS if may_move else 0):
            stands = not has_corners and told_m_s[i, k] == 0.0
            for point in range(POINTS if stands else 0):
                stands &= speeds_m_s[i, k, point] <= STANDS_M_S

            if stands or _is_permitted(answers, i, commands, k):
                levels[i] = k
                allowed_m_s[i] = told_m_s[i, k]
                allowed_rad_s[i] = turning_at(wished_rad_s[i], told_m_s[i, 0], k if has_corners else 0)
                break
        slowed_m_s[i] = abs(told_m_s[i, 0] - allowed_m_s[i])
    return allowed_m_s, allowed_rad_s, levels, slowed_m_s


@borrowing
@callee
def _is_permitted(answers: Bools, command: int, commands: int, level: int) -> bool:
    """Whether all answers (a, t, SPEEDS) permit one speed of a command, for every time at which the command may end."""
    is_permitted = True
    for answer in range(len(answers)):
        for row in range(command, answers.shape[1], commands):
            is_permitted &= answers[answer, row, level]
    return is_permitted


@kernel
def _merge_tracks(places: Floats, command: int, commands: int, level: int) -> Floats:
    """The points (p, 2) of a command's tracks at one speed. Several tracks are merged by distance from their start."""
    endings = len(places) // commands
    points = np.empty((endings * POINTS, 2))
    away_m = np.empty(endings * POINTS)
    start_x, start_y = places[command, level, 0]

    for new in range(len(points)):
        x, y = places[command + new // POINTS * commands, level, new % POINTS]
        new_m = math.hypot(x - start_x, y - start_y)

        # Move the farther points back by one row.
        row = new
        while endings > 1 and row > 0 and away_m[row - 1] > new_m:
            points[row, 0], points[row, 1] = points[row - 1]
            away_m[row] = away_m[row - 1]
            row -= 1
        points[row, 0], points[row, 1] = x, y
        away_m[row] = new_m
    return points
