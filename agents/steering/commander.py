"""Makes the command for a robot's driver: the best of some rollouts that the limits permit, as fast as they permit."""

from __future__ import annotations

import math
from typing import Final, NamedTuple

import numpy as np

from agents.role import Drive
from agents.steering.body import USUAL_DELAY, CommandLog, SteeredBody
from agents.steering.limits import LIMITS
from agents.steering.snapshot import Snapshot
from planning.arrays import Floats
from planning.paths.polyline import length, walk
from planning.steering.rollouts import STEPS, BodyState
from planning.steering.segments import distance_to_capsules
from planning.steering.stopping import SPEEDS, STANDS_M_S, list_speeds, stop_along, stop_on_wheels
from protocol.messages import Point

SLOWED: Final = 1.5
"""The cost of a command that the limits slow from the robot's greatest speed to a standstill."""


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


class Commander:
    """Gives all commands of one robot, and so knows what its body is doing.

    Args:
        body: of the robot.
    """

    def __init__(self, body: SteeredBody) -> None:
        self._body, self._log = body, CommandLog(body)
        self._heading_rad = 0.0
        """Stands in for the heading of a body that gives none."""

    def foresee(self, snapshot: Snapshot) -> BodyState:
        """The body's state when a command of this period takes effect. Call it first in each period."""
        if snapshot.is_bumped:
            self._log.bump()
        heading_rad = self._heading_rad if snapshot.heading_rad is None else snapshot.heading_rad
        return self._log.foresee(snapshot.position, heading_rad, snapshot.time_s)

    def halt(self, now_s: float) -> Drive:
        """The command to stand. A body that turns goes on turning as its last stopping track has it."""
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
        body, now_s = self._body, snapshot.time_s
        speeds, stops, paths = self._stop(snapshot, state, tracks, commands)
        permits = [(limit.__name__, one) for limit in LIMITS for one in limit(snapshot, body, stops)]
        permitted = np.all([one.speeds for _, one in permits], axis=0)
        permitted |= stops[..., 3].max(axis=2) <= (STANDS_M_S if body.takes == "velocities" else 0.0)
        levels = np.where(permitted.any(axis=1), permitted.argmax(axis=1), SPEEDS)
        allowed = np.where(levels < SPEEDS, speeds[np.arange(len(totals)), levels % SPEEDS], 0.0)
        best = int(np.argmin(totals + SLOWED * np.abs(speeds[:, 0] - allowed) / body.top_m_s))
        limit, because_of = "", None
        if levels[best] or (best and levels[0]):
            row = best if levels[best] else 0
            limit, (_, because_of) = max(permits, key=lambda one: np.append(one[1].speeds[row], True).argmax())
        speed_m_s, turning_rad_s = float(allowed[best]), float(commands[best, 1])
        for_s = min(body.lasts_s, snapshot.lease_s)
        if levels[best] == SPEEDS or speed_m_s == 0.0:
            turns = body.takes == "velocities" and abs(turning_rad_s) > 0.05
            if not turns or (levels[best] == SPEEDS and abs(state[3]) > STANDS_M_S):
                return Command(self.halt(now_s), None, best, limit, because_of)
        self._log.tell(speed_m_s, turning_rad_s, for_s, now_s)
        track = stops[best, levels[best], :, :2].copy() if levels[best] < SPEEDS else None
        if body.takes == "velocities":
            command = Drive(_velocity(speed_m_s, state[2]), for_s, wheels=(speed_m_s, turning_rad_s))
        elif body.takes == "steps":
            self._heading_rad = float(commands[best, 2])
            command = Drive(_velocity(speed_m_s, self._heading_rad), for_s)
        else:
            self._heading_rad, track = float(tracks[best, 1, 2]), _on_ground(paths[best], snapshot, body)
            way = tuple((x, y) for x, y in track[1:].tolist())
            command = Drive(_velocity(speed_m_s, self._heading_rad), for_s, way)
        return Command(command, track, best, limit, because_of)

    def _stop(
        self, snapshot: Snapshot, state: BodyState, tracks: Floats, commands: Floats
    ) -> tuple[Floats, Floats, Floats]:
        """For n rollouts: the speeds to try, their stopping tracks, and the paths (n, m, 2) that a driver would get."""
        body, gain_m_s2 = self._body, self._body.dynamics[2]
        paths, wished = tracks[:, :, :2].copy(), commands[:, 0].copy()
        if body.takes == "velocities":
            speeds, late_s = list_speeds(state[3], wished, gain_m_s2 * body.lasts_s), USUAL_DELAY * body.late_s
            lasts_s = body.late_s - late_s + body.lasts_s
            return speeds, stop_on_wheels(state, body.dynamics, speeds, commands[:, 1].copy(), late_s, lasts_s), paths
        if body.takes == "steps":
            paths = np.repeat(paths[:, :1], 2, axis=1)
            paths[:, 1] += body.top_m_s * np.column_stack([np.cos(commands[:, 2]), np.sin(commands[:, 2])])
        else:
            # The driver turns and gains speed by itself, so it gets the speed of the rollout a moment later.
            paths[:, 0], wished = snapshot.position, tracks[:, 1 : STEPS // 2, 3].max(axis=1)
        speeds = list_speeds(state[3], wished, gain_m_s2 * (body.late_s + 2.0 * body.lasts_s))
        return speeds, stop_along(paths, abs(state[3]), gain_m_s2, speeds, body.late_s + body.lasts_s), paths


def _velocity(speed_m_s: float, heading_rad: float) -> Point:
    return speed_m_s * math.cos(heading_rad), speed_m_s * math.sin(heading_rad)


def _on_ground(path: Floats, snapshot: Snapshot, body: SteeredBody) -> Floats:
    """The first part of a path (m, 2) that lies on the robot's ground, in steps that a driver can follow."""
    points = walk(path, np.append(np.arange(0.0, length(path), 0.1), length(path)))
    is_off = (distance_to_capsules(x, y, snapshot.ground) > 1e-9 - body.ground_m for x, y in points[1:].tolist())
    return points[: max(next((row for row, off in enumerate(is_off, 1) if off), len(points)), 2)]
