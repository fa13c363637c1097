"""What the guard knows of a robot's body: what it can do, how late it obeys, and how much room it needs."""

from __future__ import annotations

import math
from dataclasses import dataclass
from typing import Literal, NamedTuple

from planning.footprint import Box
from planning.kernel import borrowing, kernel


class Dynamics(NamedTuple):
    """What a body can do. One with infinite ``gain_m_s2`` and ``brake_m_s2`` takes any velocity at once."""

    top_m_s: float
    reverse_m_s: float
    """Its greatest speeds, forward and in reverse."""
    gain_m_s2: float
    brake_m_s2: float
    """It gains speed no faster, and loses speed no more slowly."""
    turning_rad_s: float
    turn_gain_rad_s2: float
    period_s: float
    """The time between two of its commands."""
    wheel_m_s: float = math.inf
    axle_m: float = 0.0
    """The greatest speed of each wheel, and the distance between the two."""


class BodyState(NamedTuple):
    """A body's pose and velocity. Angles are counter-clockwise from the x axis."""

    x_m: float
    y_m: float
    heading_rad: float
    speed_m_s: float
    """Along the heading; below 0 in reverse."""
    turning_rad_s: float


@dataclass(frozen=True, slots=True, kw_only=True)
class Body:
    """One robot's body. Distances are metres from its centre as its pose has it."""

    takes: Literal["velocities", "paths", "steps"]
    """What its driver is told: speed and turning rate, a path, or the straight steps of an ideal disc."""
    dynamics: Dynamics
    late_s: float
    """Longest time until a command takes effect."""
    usual_s: float
    """The usual time until then."""
    lasts_s: float
    """Time for which a command is obeyed unless another one follows."""
    extended_s: float = 0.0
    """The part of ``lasts_s`` that was added because the control loop runs late."""
    timeout_s: float = 0.0
    """Time for which the base keeps a command if the process or the computer that gave it dies."""
    radius_m: float
    pose_error_m: float
    wall_m: float
    """The distance from walls that its stopping track keeps. It includes the errors of pose and tracking."""
    ground_m: float
    """The radius of the ground that it needs around each position of its stopping track, likewise."""
    outline: Box | None = None
    """The box around its footprint; None if it is judged as a disc, as is any body that takes no velocities."""
    backs_m_s: float = 0.0
    """The speed at which it may back out although it is blind behind; 0 if it sees there, or cannot reverse."""

    @property
    def most_reverse_m_s(self) -> float:
        """Its greatest speed in reverse, which includes backing out."""
        return max(self.dynamics.reverse_m_s, self.backs_m_s)

    @property
    def box(self) -> Box:
        """Its outline, or the square around its disc."""
        return self.outline or Box(*[float(self.radius_m)] * 4)

    @property
    def top_m_s(self) -> float:
        """Its greatest speed."""
        return self.dynamics.top_m_s

    @property
    def period_s(self) -> float:
        """The time between two of its commands."""
        return self.dynamics.period_s

    @property
    def obeys_s(self) -> float:
        """Longest time for which the body obeys one command. Whatever follows a path commands the base to the end."""
        return self.lasts_s + self.timeout_s if self.takes == "paths" else max(self.lasts_s, self.timeout_s)

    @property
    def unaware_s(self) -> float:
        """Longest time from a command until the body brakes, if no other follows."""
        return self.late_s + self.obeys_s

    @property
    def stands_after_s(self) -> float:
        """Longest time from a command until the body stands, if no other follows."""
        return self.unaware_s + self.top_m_s / self.dynamics.brake_m_s2

    def stopping_m(self, speed_m_s: float) -> float:
        """How far the body gets at most on one command of this speed."""
        return speed_m_s * (self.unaware_s + 0.5 * speed_m_s / self.dynamics.brake_m_s2)


@kernel
def next_speed(speed_m_s: float, told_m_s: float, gain_m_s2: float, brake_m_s2: float, for_s: float) -> float:
    """The speed of a body that has been told another one for a short time. Before it reverses, it has to stand."""
    if speed_m_s * (told_m_s - speed_m_s) < 0.0:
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
    """The state of a body on wheels that has been told a speed and a turning rate for a short time."""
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
