"""The constants of the team's motions. A value is chosen by judgement, unless its description names another source."""

from __future__ import annotations

from dataclasses import dataclass


@dataclass(frozen=True, slots=True)
class MotionConstants:
    """The constants by which the team drives to a deployment (:mod:`agents.thesis.stages.motion_planner`)."""

    foresight_s: float = 1.0
    """Duration of the part of the person's announced path that stays in sight throughout a motion."""
    stage_s: float = 0.4
    """Duration of a stage. Robots may go on to the end of the released stages."""
    lag: float = 0.3
    """Share of its braking time that a body with inertia loses at each stage. It was measured on the map ``office``, at
    5 stages a second."""
    growth: float = 0.2
    """Later stages may last longer. This is the extra duration of a stage for each second that the stage lies ahead."""
    slower_s: float = 0.3
    """A motion is good enough if it loses at most this much contact time, compared with all robots driving at once."""
    laxity_s: float = 0.3
    """Cost of each demand on sight that a motion drops, in seconds of contact."""
    parted_s: float = 5.0
    """Cost of letting the robots lose sight of each other if radio ends at walls, in seconds of contact. A robot that
    hears nobody stands still for a long time."""
    stranded_s: float = 2.0
    """Cost of a motion that does not reach its goals, in seconds of contact."""
    clearance_m: float = 0.02
    """Extra distance kept from where a lost robot may be, because the paths around that robot only approximate
    circles."""
    effort: int = 300
    """Number of search steps for a motion that keeps lines of sight."""
    last_effort: int = 2000
    """Number of search steps for a motion that only keeps the robots' discs apart."""
    hasty_effort: int = 40
    """Number of search steps for either kind of motion if the goals are near and will soon be replaced."""
    backlog: float = 2.2
    """A robot is late if it has more released stages to drive than this. The value is derived: a robot on time has two
    such stages."""


MOTION = MotionConstants()
