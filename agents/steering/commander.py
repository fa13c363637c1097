"""Makes the command for a robot's driver: the best of some rollouts that the limits permit, as fast as they permit."""

from __future__ import annotations

import math
from functools import reduce
from typing import Final, NamedTuple

import numpy as np

from agents.role import Drive
from agents.steering.body import CommandLog, SteeredBody
from agents.steering.handed_path import HandedPath, on_ground, sampled
from agents.steering.limits import LIMITS
from agents.steering.snapshot import Snapshot
from planning.arrays import Floats
from planning.steering.rollouts import STEP_S, BodyState
from planning.steering.stopping import SPEEDS, STANDS_M_S, find_fastest, list_speeds, stop_along, stop_on_wheels
from protocol.messages import Point

SLOWED: Final = 1.5
"""The cost of a command that the limits slow from the robot's greatest speed to a standstill."""

KEEPING: Final = 0.3
"""The path that a driver has counts as so much cheaper than the wish if it serves, and else as so much dearer than
every other option."""

SETS_OFF_M, SETS_OFF_S = 0.3, 0.4
"""A driver that takes paths gets the greatest speed that a rollout has on so many metres, or within so many seconds."""


class Command(NamedTuple):
    """What a driver is told in one control period, and why."""

    drive: Drive
    track: Floats | None
    """(n, 2): all positions to which it may take the robot, metres in the map frame; None if the robot is to stand."""
    row: int
    """The rollout that it follows."""
    limit: str
    """The name of the limit that keeps the robot below the speed that it wishes; empty if none does."""
    because_of: str | None
    """The person whom that limit is about."""


class _Verdict(NamedTuple):
    """The best of some commands that the limits permit."""

    row: int
    speed_m_s: float
    track: Floats | None
    """(POINTS, 2): its stopping track; None if the limits permit it at no speed."""
    limit: str
    because_of: str | None


class Commander:
    """Gives all commands of one robot, and so knows what its body is doing.

    Args:
        body: of the robot.
    """

    def __init__(self, body: SteeredBody) -> None:
        self._body, self._log = body, CommandLog(body)
        self._path = HandedPath(body) if body.takes == "paths" else None
        self._heading_rad = 0.0
        """Stands in for the heading of a body that gives none."""

    def foresee(self, snapshot: Snapshot) -> BodyState:
        """The body's state when a new choice can take effect. Call it first in each period."""
        if self._path is not None:
            return self._path.follow(snapshot.position, snapshot.heading_rad, snapshot.time_s)
        if snapshot.is_bumped:
            self._log.bump()
        heading_rad = self._heading_rad if snapshot.heading_rad is None else snapshot.heading_rad
        return self._log.foresee(snapshot.position, heading_rad, snapshot.time_s)

    def halt(self, now_s: float) -> Drive:
        """The command to stand. A body that turns goes on turning as its last stopping track has it."""
        if self._path is not None:
            self._path.tell(0.0, 0.0, now_s)
        turning_rad_s, for_s = self._log.rest_of_turn(now_s)
        self._log.tell(0.0, turning_rad_s, for_s, now_s)
        if self._body.takes == "velocities" and turning_rad_s:
            return Drive((0.0, 0.0), for_s, wheels=(0.0, turning_rad_s))
        return Drive((0.0, 0.0), self._body.lasts_s)

    def choose(self, snapshot: Snapshot, state: BodyState, totals: Floats, tracks: Floats, commands: Floats) -> Command:
        """The best command that the limits permit among n rollouts, of which the first is the wish.

        Args:
            snapshot: of this period.
            state: as :meth:`foresee` has returned it.
            totals: (n,): the costs of the rollouts.
            tracks: (n, STEPS + 1, 5), as :func:`planning.steering.rollouts.roll_out` returns them.
            commands: (n, 3), likewise.
        """
        for_s = min(self._body.lasts_s, snapshot.lease_s)
        if self._path is not None:
            verdict, drive = self._hand_path(self._path, snapshot, totals, tracks, commands, for_s)
        elif self._body.takes == "velocities":
            verdict, drive = self._turn_wheels(snapshot, state, totals, commands, for_s)
        else:
            verdict, drive = self._step(snapshot, state, totals, commands, for_s)
        if drive is None:
            return Command(self.halt(snapshot.time_s), None, verdict.row, verdict.limit, verdict.because_of)
        return Command(drive, verdict.track, verdict.row, verdict.limit, verdict.because_of)

    def _turn_wheels(
        self, snapshot: Snapshot, state: BodyState, totals: Floats, commands: Floats, for_s: float
    ) -> tuple[_Verdict, Drive | None]:
        body = self._body
        speeds = _list_speeds(state[3], commands[:, 0].copy(), body.dynamics[2] * body.lasts_s)
        if body.wheels.wheel_m_s is not None:
            most_m_s = np.array([body.wheels.within_wheels(math.inf, rate)[0] for rate in commands[:, 1]])[:, None]
            speeds = np.clip(speeds, -most_m_s, most_m_s)
        lasts_s = body.late_s - body.usual_s + body.lasts_s
        stops = stop_on_wheels(state, body.dynamics, speeds, commands[:, 1].copy(), body.usual_s, lasts_s)
        verdict = self._judge(snapshot, totals, speeds, stops)
        speed_m_s, turning_rad_s = verdict.speed_m_s, float(commands[verdict.row, 1])
        if not speed_m_s and (abs(turning_rad_s) <= 0.05 or (verdict.track is None and abs(state[3]) > STANDS_M_S)):
            return verdict, None
        self._log.tell(speed_m_s, turning_rad_s, for_s, snapshot.time_s)
        return verdict, Drive(_velocity(speed_m_s, state[2]), for_s, wheels=(speed_m_s, turning_rad_s))

    def _step(
        self, snapshot: Snapshot, state: BodyState, totals: Floats, commands: Floats, for_s: float
    ) -> tuple[_Verdict, Drive | None]:
        body, paths = self._body, np.full((len(totals), 2, 2), state[:2])
        paths[:, 1] += body.top_m_s * body.lasts_s * np.column_stack([np.cos(commands[:, 2]), np.sin(commands[:, 2])])
        speeds = _list_speeds(state[3], commands[:, 0].copy(), math.inf)
        stops = stop_along(paths, (0.0, 0.0), math.inf, speeds, 0.0, body.lasts_s)
        verdict = self._judge(snapshot, totals, speeds, stops)
        if not verdict.speed_m_s:
            return verdict, None
        self._log.tell(verdict.speed_m_s, 0.0, for_s, snapshot.time_s)
        self._heading_rad = float(commands[verdict.row, 2])
        return verdict, Drive(_velocity(verdict.speed_m_s, self._heading_rad), for_s)

    def _hand_path(
        self, handed: HandedPath, snapshot: Snapshot, totals: Floats, tracks: Floats, commands: Floats, for_s: float
    ) -> tuple[_Verdict, Drive | None]:
        """The options are the paths of the rollouts and, in the last row, the path that the driver has."""
        body, now_s, kept = self._body, snapshot.time_s, len(totals)
        paths = [*(handed.continued(track[:, :2]) for track in tracks), handed.rest]
        held = [on_ground(path, snapshot.ground, body.ground_m) for path in paths]
        wished = np.array([_set_off(track, command) for track, command in zip(tracks, commands, strict=True)])
        wished = np.append(wished, wished[0]) * [handed.is_worth_driving(path) for path in paths]
        totals = np.append(totals, totals[0] - KEEPING if handed.serves(held[0], wished[0]) else totals.max() + KEEPING)
        if not handed.may_change(now_s):
            totals[:kept] = math.inf
        elif not handed.is_worth_driving(held[kept]):
            totals[kept] = math.inf
        # The driver heads from its own position to the first waypoint. The limit of the ground sees where that ends.
        ways = [np.vstack([snapshot.position, handed.waypoints(path) if len(path) > 1 else path]) for path in paths]
        longest = max(map(len, ways))
        padded = np.array([way[np.minimum(np.arange(longest), len(way) - 1)] for way in ways])
        speeds = _list_speeds(handed.speeds_m_s[1], wished, body.dynamics[2] * (body.late_s + 2.0 * body.lasts_s))
        stops = stop_along(padded, handed.speeds_m_s, body.dynamics[2], speeds, body.late_s, body.lasts_s)
        verdict = self._judge(snapshot, totals, speeds, stops)
        path, verdict = held[verdict.row], verdict._replace(row=verdict.row % kept)
        if not verdict.speed_m_s:
            return verdict, None
        if not handed.is_worth_driving(path):
            return verdict._replace(limit=verdict.limit or "ground"), None
        handed.hand(path, now_s)
        handed.tell(verdict.speed_m_s, for_s, now_s)
        way = handed.waypoints(path)
        velocity = _velocity(verdict.speed_m_s, math.atan2(*(way[0] - path[0])[::-1]))
        return verdict._replace(track=sampled(path)), Drive(velocity, for_s, tuple((x, y) for x, y in way.tolist()))

    def _judge(self, snapshot: Snapshot, totals: Floats, speeds: Floats, stops: Floats) -> _Verdict:
        """Put n commands before the limits, given their costs (n,), speeds (n, SPEEDS) and stopping tracks."""
        body = self._body
        permits = [(limit.__name__, one) for limit in LIMITS for one in limit(snapshot, body, stops)]
        permitted = reduce(np.logical_and, (one.speeds for _, one in permits))
        levels, allowed = find_fastest(permitted, speeds, stops, STANDS_M_S if body.takes == "velocities" else 0.0)
        best = int((totals + SLOWED * np.abs(speeds[:, 0] - allowed) / body.top_m_s).argmin())
        limit, because_of = "", None
        if levels[best] or (best and levels[0]):
            row = best if levels[best] else 0
            limit, (_, because_of) = max(permits, key=lambda one: [*one[1].speeds[row].tolist(), True].index(True))
        track = stops[best, levels[best], :, :2].copy() if levels[best] < SPEEDS else None
        return _Verdict(best, float(allowed[best]), track, limit, because_of)


def _list_speeds(speed_m_s: float, wished: Floats, change_m_s: float) -> Floats:
    """The speeds to try. The limit of the persons takes a very slow robot to stand, so it has to."""
    speeds = list_speeds(speed_m_s, wished, change_m_s)
    return np.where(np.abs(speeds) > STANDS_M_S, speeds, 0.0)


def _velocity(speed_m_s: float, heading_rad: float) -> Point:
    return speed_m_s * math.cos(heading_rad), speed_m_s * math.sin(heading_rad)


def _set_off(track: Floats, command: Floats) -> float:
    """The speed for a driver that follows a rollout's path. It turns by itself, so the first speed would be too low."""
    if command[0] == 0.0 and abs(command[1]) <= 0.05:
        return 0.0
    steps = max(int(np.searchsorted(np.cumsum(track[1:, 3]) * STEP_S, SETS_OFF_M)), round(SETS_OFF_S / STEP_S))
    return max(float(command[0]), float(track[2 : steps + 2, 3].max()))
