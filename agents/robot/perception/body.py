"""Describes a robot's body from the scenario and the driver: how it moves, and how much room it needs."""

from __future__ import annotations

import math
from dataclasses import dataclass, replace
from typing import Final, Literal

from agents.core.briefing import Rates, RobotTraits
from agents.core.wheel_limits import USUAL_DELAY, WheelLimits
from planning.guard.body import Body, Dynamics
from planning.guard.limits import CRAWL_M_S, UNSEEN_M_S
from planning.world.door_radii import SAME_M, DoorRadii

REVERSE_SHARE: Final = 0.4
"""A robot whose driver accepts velocity commands reverses at up to this share of its top speed."""

LASTS_PERIODS: Final = 1.3
"""A velocity is usually obeyed for this many control periods. The robot has to be able to stop after that."""

PATH_PERIODS: Final = 2.0
"""A path is obeyed for this many control periods, since it may pass through another process."""

WALKS_M_S: Final = 1.5
"""The greatest speed of a passer-by."""

SWEEPS: Final = 2.0
"""A scanner needs this many sweeps to show that somebody moves."""

KEEPS_PATH_S: Final = 0.6
"""If a robot's driver accepts paths as commands, the robot reserves extra area for this much driving time. The driver
can then keep each path for a while."""

PATH_SLACK_M: Final = 0.02
"""A path for the driver may come this much nearer to walls than the planned driving route does. Otherwise no path would
fit through the narrowest door."""

LEAST_SPARE_M: Final = 0.03
"""Even a robot without errors of pose or tracking reserves this much more than its radius."""

CORNERING_SHARE: Final = 0.6
"""A body that brakes badly may slide. Its sideways acceleration is limited to this share of its measured
deceleration."""


@dataclass(frozen=True, kw_only=True)
class SteeredBody(Body):
    """A body with extra values for the local planner and the scanner. Distances are metres from its centre."""

    tracking_m: float
    """Greatest distance between the robot and the path that it follows."""
    clear_m: float
    """The distance from walls that driving routes keep."""
    door_m: float
    """The distance from walls that the robot's centre keeps while it crawls through a door. It equals ``wall_m`` if the
    robot has no smaller margin for doors."""
    unsure_s: float = 0.0
    """The driver may obey a velocity this much sooner or later than usual. It is 0 for a robot that Sightline simulates
    itself."""
    may_lag: bool = False
    """Whether the poses come from a driver, and so may show a commanded velocity later than stated."""

    @classmethod
    def of(
        cls,
        robot: RobotTraits,
        door_radii: DoorRadii,
        rates: Rates,
        wheels: WheelLimits | None = None,
        lasts_periods: float = LASTS_PERIODS,
    ) -> SteeredBody:
        """The body of a robot in a team with these door radii. ``wheels`` is given for velocity commands only."""
        top_m_s = robot.speed_m_s
        period_s = 1.0 / rates.control_hz
        limits = wheels or robot.wheel_limits

        # The kind of command, the deceleration and the delay follow from the stated braking.
        takes: Literal["velocities", "paths", "steps"] = "steps"
        brake_m_s2 = math.inf
        late_s = 0.0
        if robot.braking_s:
            brakes_s = max(2.0 * (robot.braking_s - robot.braking_m / top_m_s), 1e-3)
            takes = "velocities" if wheels else "paths"
            brake_m_s2 = top_m_s / brakes_s
            late_s = max(robot.braking_s - brakes_s, 0.0)
        usual_s = USUAL_DELAY * late_s
        unsure_s = 0.0
        if takes == "velocities":
            brake_m_s2 = min(brake_m_s2, limits.deceleration_m_s2)
            usual_s = limits.latency_s or usual_s
            unsure_s = robot.has_driver * (max(late_s - usual_s, 0.0) if limits.latency_s else usual_s)
        gain_m_s2 = brake_m_s2 if takes == "steps" or limits.brake_m_s2 is None else limits.gain_m_s2

        # A velocity begins at the robot's pose, so only half of the tracking error can build up until it stands.
        slack_m = 0.5 * robot.tracking_error_m
        wall_m = robot.clear_radius_m - (min(slack_m, PATH_SLACK_M) if takes == "paths" else slack_m)
        door_m = door_radii.least_m(robot.clear_radius_m) + (robot.radius_m - robot.box.side_m)
        ground_m = robot.clear_radius_m if takes == "paths" else wall_m

        top_m_s = limits.within_wheels(top_m_s, 0.0)[0]
        turning_rad_s = limits.within_wheels(0.0, limits.turning_rad_s)[1]
        lasts_s = (PATH_PERIODS if takes == "paths" else lasts_periods) * period_s
        wheel_m_s = math.inf if limits.wheel_m_s is None or limits.axle_m is None else limits.wheel_m_s
        reverses = takes == "velocities" and robot.reverses and limits.reverses
        body = cls(
            takes=takes,
            dynamics=Dynamics(
                float(top_m_s),
                REVERSE_SHARE * top_m_s * reverses,
                float(gain_m_s2),
                float(brake_m_s2),
                float(turning_rad_s),
                float(limits.turn_gain_rad_s2),
                period_s,
                float(wheel_m_s),
                float(limits.axle_m or 0.0),
            ),
            late_s=max(late_s, usual_s),
            usual_s=usual_s,
            unsure_s=unsure_s,
            may_lag=takes == "velocities" and robot.has_driver,
            lasts_s=lasts_s,
            extended_s=0.0 if takes == "paths" else (lasts_periods - LASTS_PERIODS) * period_s,
            timeout_s=0.0 if takes == "steps" else max(limits.timeout_s, robot.wheel_limits.timeout_s),
            radius_m=robot.radius_m,
            pose_error_m=robot.pose_error_m,
            tracking_m=robot.tracking_error_m,
            clear_m=robot.clear_radius_m,
            wall_m=wall_m,
            door_m=min(wall_m, 0.5 * (door_m + robot.radius_m)) if door_m < robot.clear_radius_m - SAME_M else wall_m,
            outline=robot.box if takes == "velocities" and not robot.box.is_disc else None,
            ground_m=max(ground_m, robot.radius_m + LEAST_SPARE_M),
        )

        # A scanner's reach limits the speed, and its field of view limits reversing.
        if (scanner := robot.scanner_limits) is None:
            return body
        top_m_s = min(body.top_m_s, body.sighted_m_s(scanner.reach_m, scanner.rate_hz))
        reverse_m_s = REVERSE_SHARE * top_m_s * reverses
        dynamics = body.dynamics._replace(top_m_s=top_m_s, reverse_m_s=reverse_m_s if scanner.sees_behind else 0.0)
        return replace(body, dynamics=dynamics, backs_m_s=0.0 if scanner.sees_behind else min(reverse_m_s, UNSEEN_M_S))

    def sighted_m_s(self, reach_m: float, scan_hz: float) -> float:
        """The greatest speed from which the robot stops in time for a passer-by who appears at the scanner's reach.

        The result is max(v, CRAWL_M_S), where v solves::

            (v + w) unaware_s + (v / 2 + w) v / brake_m_s2 = reach_m - clear_m

        Here w is the passer-by's speed :data:`WALKS_M_S`, and ``unaware_s`` is the time until the robot brakes.
        """
        unaware_s = self.unaware_s + SWEEPS / scan_hz
        brake_m_s2 = self.dynamics.brake_m_s2
        left_m = max(reach_m - self.clear_m - WALKS_M_S * unaware_s, 0.0)
        linear_s = unaware_s + WALKS_M_S / brake_m_s2
        return max(2.0 * left_m / (linear_s + math.sqrt(linear_s**2 + 2.0 * left_m / brake_m_s2)), CRAWL_M_S)

    @property
    def keeps_s(self) -> float:
        """The time for which the driver should be able to go on without a new path; 0 unless it follows paths."""
        return KEEPS_PATH_S if self.takes == "paths" else 0.0

    def braking_at(self, brake_m_s2: float) -> SteeredBody:
        """The same body with weaker brakes. Its top speed is lowered so that it stops within the same distance."""
        stated = self.dynamics
        unaware_s = self.unaware_s
        room_m = self.stopping_m(stated.top_m_s)
        top_m_s = brake_m_s2 * (math.sqrt(unaware_s**2 + 2.0 * room_m / brake_m_s2) - unaware_s)
        weakened = stated._replace(
            top_m_s=top_m_s,
            reverse_m_s=min(stated.reverse_m_s, REVERSE_SHARE * top_m_s),
            brake_m_s2=brake_m_s2,
            turning_rad_s=min(stated.turning_rad_s, CORNERING_SHARE * brake_m_s2 / top_m_s),
        )
        return replace(self, dynamics=weakened)
