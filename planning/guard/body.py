"""The model of a robot's body that the guard (the collision monitor) uses: dynamics, latency and size."""

from __future__ import annotations

import math
from dataclasses import dataclass
from functools import cached_property
from typing import Literal, NamedTuple

from planning.footprint import Box
from planning.kernel import borrowing, kernel


class Dynamics(NamedTuple):
    """The limits of a body's speed and acceleration.

    A body with infinite ``gain_m_s2`` and ``brake_m_s2`` takes on any velocity at once.
    """

    top_m_s: float
    """Greatest forward speed."""
    reverse_m_s: float
    """Greatest speed in reverse."""
    gain_m_s2: float
    """Greatest acceleration."""
    brake_m_s2: float
    """Guaranteed deceleration when the body brakes."""
    turning_rad_s: float
    """Greatest turning rate."""
    turn_gain_rad_s2: float
    """Greatest angular acceleration."""
    period_s: float
    """The control period: the time between two commands."""
    wheel_m_s: float = math.inf
    """Greatest speed of each wheel."""
    axle_m: float = 0.0
    """Distance between the left and the right wheel."""


class BodyState(NamedTuple):
    """A body's pose and velocity. Angles are counter-clockwise from the x axis."""

    x_m: float
    y_m: float
    heading_rad: float
    speed_m_s: float
    """Speed along the heading; negative in reverse."""
    turning_rad_s: float


@dataclass(frozen=True, kw_only=True)
class Body:
    """One robot's body. Distances are in metres from the centre that its pose reports."""

    takes: Literal["velocities", "paths", "steps"]
    """The kind of command that the driver takes: speed and turning rate, a path, or straight steps of an ideal disc."""
    dynamics: Dynamics
    late_s: float
    """Longest time until a command takes effect."""
    usual_s: float
    """Usual time until a command takes effect."""
    lasts_s: float
    """Time for which a command is obeyed unless another one follows."""
    extended_s: float = 0.0
    """The part of ``lasts_s`` that was added because the control loop runs late."""
    timeout_s: float = 0.0
    """Time for which the mobile base keeps its last command after the robot's process or computer has died."""
    radius_m: float
    pose_error_m: float
    wall_m: float
    """Least distance between walls and the stopping track. The distance includes the errors of pose and tracking."""
    ground_m: float
    """Radius of the disc that the robot needs around each point of its stopping track, errors included. The disc has to
    lie within the area that the leader has reserved for the robot."""
    outline: Box | None = None
    """The box around the footprint. None if the guard treats the body as a disc. A body that accepts paths or steps as
    commands is always treated as a disc."""
    backs_m_s: float = 0.0
    """Speed at which the robot may back out blindly, without a view to the rear. It is 0 if the robot has that view, or
    cannot reverse."""

    @cached_property
    def most_reverse_m_s(self) -> float:
        """The body's greatest speed in reverse, which includes backing out blindly."""
        return max(self.dynamics.reverse_m_s, self.backs_m_s)

    @cached_property
    def box(self) -> Box:
        """The body's outline, or the square around its disc."""
        return self.outline or Box(*[float(self.radius_m)] * 4)

    @cached_property
    def top_m_s(self) -> float:
        """The body's greatest speed."""
        return self.dynamics.top_m_s

    @cached_property
    def period_s(self) -> float:
        """The control period: the time between two commands."""
        return self.dynamics.period_s

    @cached_property
    def obeys_s(self) -> float:
        """Longest time for which the body obeys one command.

        A path follower commands the mobile base until the command runs out, so the base's timeout is added.
        """
        return self.lasts_s + self.timeout_s if self.takes == "paths" else max(self.lasts_s, self.timeout_s)

    @cached_property
    def unaware_s(self) -> float:
        """Longest time from a command until the body brakes, if no other command follows."""
        return self.late_s + self.obeys_s

    @cached_property
    def stands_after_s(self) -> float:
        """Longest time from a command until the body stands, if no other command follows."""
        return self.unaware_s + self.top_m_s / self.dynamics.brake_m_s2

    def stopping_m(self, speed_m_s: float) -> float:
        """The stopping distance: the farthest that the body moves if it obeys one command of this speed, and brakes."""
        return speed_m_s * (self.unaware_s + 0.5 * speed_m_s / self.dynamics.brake_m_s2)


@kernel
def next_speed(speed_m_s: float, told_m_s: float, gain_m_s2: float, brake_m_s2: float, for_s: float) -> float:
    """The speed of a body after it has obeyed ``told_m_s`` for the short time ``for_s``.

    A body that has to change its direction first brakes to a standstill.
    """
    if speed_m_s * (told_m_s - speed_m_s) < 0.0:  # the body has to brake
        aim_m_s = told_m_s if speed_m_s * told_m_s > 0.0 else 0.0
        needs_s = abs(speed_m_s - aim_m_s) / brake_m_s2
        if needs_s >= for_s:
            return speed_m_s - math.copysign(brake_m_s2 * for_s, speed_m_s)
        speed_m_s = aim_m_s
        for_s = for_s - needs_s

    return speed_m_s + max(-gain_m_s2 * for_s, min(gain_m_s2 * for_s, told_m_s - speed_m_s))


@borrowing
@kernel
def advance(state: BodyState, speed_m_s: float, turning_rad_s: float, for_s: float, dynamics: Dynamics) -> BodyState:
    """The state of a body on wheels after it has obeyed a speed and a turning rate for the short time ``for_s``.

    This is a unicycle model. It moves at the mean of the old and the new speed, along the heading at half of the turn.
    """
    speed_m_s = next_speed(state.speed_m_s, speed_m_s, dynamics.gain_m_s2, dynamics.brake_m_s2, for_s)
    change_rad_s = dynamics.turn_gain_rad_s2 * for_s
    turning_rad_s = state.turning_rad_s + max(-change_rad_s, min(change_rad_s, turning_rad_s - state.turning_rad_s))

    half_rad = 0.25 * (state.turning_rad_s + turning_rad_s) * for_s
    x_m = state.x_m
    y_m = state.y_m
    forth_m = 0.5 * (state.speed_m_s + speed_m_s) * for_s
    if forth_m != 0.0:  # many steps need no sine
        x_m += forth_m * math.cos(state.heading_rad + half_rad)
        y_m += forth_m * math.sin(state.heading_rad + half_rad)

    return BodyState(x_m, y_m, state.heading_rad + 2.0 * half_rad, speed_m_s, turning_rad_s)
