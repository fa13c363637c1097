"""Makes the command for a robot's driver: the best of the pilot's options, as fast as the guard permits.

The pilot's cheapest option is its *wish*. Every command of a steering robot is made here, from a verdict of the guard
(:mod:`planning.guard`).
"""

from __future__ import annotations

import math
from typing import Final, NamedTuple

import numpy as np

from agents.core.role import Drive
from agents.robot.perception.command_log import CommandLog
from agents.robot.steering.handed_path import HandedPath, sampled
from planning.arrays import Floats
from planning.guard.body import BodyState
from planning.guard.scene import Commands, FlightEntry, Hazard, Scene
from planning.guard.verdict import Verdict, judge, length_on_ground, turning_s
from planning.paths.polyline import head
from protocol.messages import Point

SLOWDOWN_COST: Final = 1.5
"""Cost added to an option that the guard slows from top speed to a standstill. A smaller slowdown costs in
proportion."""

KEPT_PATH_BONUS: Final = 0.3
"""If the driver's current path is still good enough, its cost is that of the wish minus this value. Otherwise its cost
is that of the most expensive option plus this value."""

TURNS_RAD_S: Final = 0.05
"""A command to turn on the spot at no more than this rate is replaced by a command to stand."""


class Options(NamedTuple):
    """The n motions that a pilot proposes; the first is its wish. Metres and radians, map frame."""

    costs: Floats
    """(n,): the pilot's cost of each motion."""
    speeds_m_s: Floats
    """(n,): the requested speeds."""
    turnings_rad_s: Floats
    """(n,): the turning rates, for a body that accepts velocity commands."""
    headings_rad: Floats
    """(n,): the headings, for an ideal disc, which moves in straight steps."""
    paths: Floats
    """(n, m, 2): the paths, for a driver that accepts paths as commands. They begin at the state from
    :meth:`Commander.foresee`."""


class Command(NamedTuple):
    """What a driver is told in one control period, and why. Positions are metres in the map frame."""

    drive: Drive
    track: Floats | None = None
    """(n, 2): all positions to which the command may take the robot; None if the robot is to stand."""
    row: int = 0
    """The index of the option that the command follows."""
    limit: str = ""
    """The name of the guard's limit that keeps the robot below the requested speed; empty if there is none."""
    because_of: Hazard | FlightEntry | None = None

    @property
    def yields_to_passer_by(self) -> bool:
        """Whether the robot is slowed for a passer-by: somebody unknown who moves in its scans."""
        return isinstance(self.because_of, Hazard) and self.because_of.who is None


class Commander:
    """Gives all commands of one robot.

    Args:
        log: records each command.
        handed: the driver's current path; None unless the driver accepts paths as commands.
    """

    def __init__(self, log: CommandLog, handed: HandedPath | None) -> None:
        self.heading_rad = 0.0
        """The heading of the last step. It is used for a body that reports no heading."""
        self._log = log
        self._handed = handed

    @property
    def has_strayed(self) -> bool:
        """Whether the driver has left a path by more than its tracking error, and is slowed for that."""
        return self._handed is not None and self._handed.strays.has_strayed

    def foresee(self, scene: Scene, heading_rad: float | None) -> BodyState:
        """The body's state when a new choice can take effect. Call it first in each period."""
        return scene.motion.state if self._handed is None else self._handed.follow(scene, heading_rad)

    def brake(self, now_s: float) -> Drive:
        """The command to stand.

        A body that is turning finishes its turn, because the guard has assumed that for the braking path.

        A mobile base with a command timeout does not get the rest of the turn, because it might keep turning for the
        whole timeout.
        """
        body = self._log.body
        turning_rad_s, for_s = self._log.rest_of_command(now_s)[1:] if body.obeys_s == body.lasts_s else (0.0, 0.0)
        self._log.tell(0.0, turning_rad_s, for_s, now_s)
        if turning_rad_s:
            return Drive((0.0, 0.0), for_s, wheels=(0.0, turning_rad_s))
        return Drive((0.0, 0.0), body.lasts_s)

    def let_turn(self, scene: Scene, for_s: float, now_s: float) -> Drive:
        """The command for a robot without a pose: turn on the spot for up to ``for_s`` if permitted, or else stand."""
        stand = self.brake(now_s)
        for_s = min(for_s, turning_s(scene))
        return Drive((0.0, 0.0), for_s, may_turn=True) if for_s > 0.0 else stand

    def choose(self, scene: Scene, options: Options, now_s: float) -> Command:
        """The best command that the guard permits."""
        if self._handed is not None:
            command = self._hand_path(self._handed, scene, options, now_s)
        elif scene.body.takes == "velocities":
            command = self._turn_wheels(scene, options, now_s)
        else:
            command = self._step(scene, options, now_s)
        return command._replace(drive=self.brake(now_s)) if command.track is None else command

    def _turn_wheels(self, scene: Scene, options: Options, now_s: float) -> Command:
        """The command for a body that takes a speed and a turning rate."""
        verdict = judge(scene, Commands(options.speeds_m_s, options.turnings_rad_s))
        stand = _pick(verdict, options.costs, scene)
        verdict, row = _ease(scene, verdict, stand.row)
        speed_m_s = verdict.speeds_m_s.item(row)
        turning_rad_s = verdict.turnings_rad_s.item(row)
        if not speed_m_s and abs(turning_rad_s) <= TURNS_RAD_S:
            return stand

        self._log.tell(speed_m_s, turning_rad_s, verdict.for_s, now_s)
        velocity = _velocity(speed_m_s, scene.motion.state.heading_rad)
        drive = Drive(velocity, verdict.for_s, wheels=(speed_m_s, turning_rad_s))
        return stand._replace(drive=drive, track=verdict.track_of(row))

    def _step(self, scene: Scene, options: Options, now_s: float) -> Command:
        """The command for an ideal disc, which moves in straight steps."""
        body = scene.body
        headings_rad = np.where(np.isinf(options.headings_rad), np.nan, options.headings_rad)
        paths = np.full((len(headings_rad), 2, 2), scene.motion.state[:2])
        paths[:, 1] += body.top_m_s * body.lasts_s * np.column_stack([np.cos(headings_rad), np.sin(headings_rad)])

        verdict = judge(scene, Commands(options.speeds_m_s, np.zeros(len(paths)), paths))
        stand = _pick(verdict, options.costs, scene)
        if not (speed_m_s := verdict.speeds_m_s.item(stand.row)):
            return stand

        self._log.tell(speed_m_s, 0.0, verdict.for_s, now_s)
        self.heading_rad = headings_rad.item(stand.row)
        drive = Drive(_velocity(speed_m_s, self.heading_rad), verdict.for_s)
        return stand._replace(drive=drive, track=verdict.track_of(stand.row))

    def _hand_path(self, handed: HandedPath, scene: Scene, options: Options, now_s: float) -> Command:
        """The command for a driver that accepts paths as commands.

        The candidates are the paths of the options and, in the last row, the driver's current path.
        """
        kept = len(options.costs)
        position = scene.motion.state[:2]
        paths = [*map(handed.continued, options.paths), handed.rest]
        held = [head(path, held_m) if (held_m := length_on_ground(scene, path)) else path[:1] for path in paths]
        wished_m_s = np.where([*map(handed.is_worth_driving, paths)], [*options.speeds_m_s, options.speeds_m_s[0]], 0.0)

        # Prefer the current path while it is good enough, or while it may not be replaced yet.
        serves = handed.serves(held[0], float(np.nan_to_num(wished_m_s[0], posinf=0.0, neginf=0.0)))
        costs = np.append(
            options.costs, options.costs[0] - KEPT_PATH_BONUS if serves else options.costs.max() + KEPT_PATH_BONUS
        )
        if not handed.may_change(now_s):
            costs[:kept] = math.inf
        elif not handed.is_worth_driving(held[kept]):
            costs[kept] = math.inf

        # The driver heads from its own position to the first waypoint, so the guard judges that line too. It gets the
        # uncut paths, so that the limit ``ground`` sees where the reserved area ends.
        ways = [np.vstack([position, handed.waypoints(path) if len(path) > 1 else path]) for path in paths]
        longest = max(map(len, ways))
        padded = np.array([way[np.minimum(np.arange(longest), len(way) - 1)] for way in ways])
        verdict = judge(scene, Commands(wished_m_s, np.zeros(len(paths)), padded))

        stand = _pick(verdict, costs, scene)
        path = held[stand.row]
        speed_m_s = verdict.speeds_m_s.item(stand.row)
        stand = stand._replace(row=stand.row % kept)
        if not speed_m_s:
            return stand
        if not handed.is_worth_driving(path):
            return stand._replace(limit=stand.limit or "ground")

        handed.hand(path, now_s)
        told, most_m_s = handed.entrust(path, scene.body)
        speed_m_s = min(speed_m_s, most_m_s)
        self._log.tell(speed_m_s, 0.0, verdict.for_s, now_s)
        way = handed.waypoints(told)
        velocity = _velocity(speed_m_s, math.atan2(*(way[0] - path[0])[::-1]))
        drive = Drive(velocity, verdict.for_s, tuple((x, y) for x, y in way.tolist()))
        return stand._replace(drive=drive, track=sampled(path))


def _pick(verdict: Verdict, costs: Floats, scene: Scene) -> Command:
    """Select the option that is cheapest at its permitted speed. The returned command has speed zero and no track.

    The command names the limit that slows this option. If there is none, it names the limit that slows the wish.
    """
    row = int((costs + SLOWDOWN_COST * verdict.slowed_m_s / scene.body.top_m_s).argmin())
    return Command(Drive((0.0, 0.0)), None, row, *verdict.limit_of(row if verdict.levels[row] else 0))


def _ease(scene: Scene, verdict: Verdict, row: int) -> tuple[Verdict, int]:
    """Replace a command that would brake harder than the body can by a gentler one, if the guard permits that.

    Returns the verdict and the row to use. A mobile base without acceleration limits would jerk at a sudden stop.
    """
    now_m_s = scene.motion.state.speed_m_s
    change_m_s = scene.body.dynamics.brake_m_s2 * scene.body.lasts_s
    gentle_m_s = now_m_s - math.copysign(change_m_s, now_m_s)
    is_sudden = abs(now_m_s) > change_m_s and (gentle_m_s - verdict.speeds_m_s.item(row)) * now_m_s > 0.0
    if not is_sudden or verdict.levels[row]:
        return verdict, row

    eased = judge(scene, Commands(np.array([gentle_m_s]), verdict.turnings_rad_s[[row]]))
    return (verdict, row) if eased.levels[0] else (eased, 0)


def _velocity(speed_m_s: float, heading_rad: float) -> Point:
    return speed_m_s * math.cos(heading_rad), speed_m_s * math.sin(heading_rad)
