"""The constants of the team's motions. *Chosen* means set by judgement; *computed* means derived from others."""

from __future__ import annotations

from dataclasses import dataclass


@dataclass(frozen=True, slots=True)
class MotionConstants:
    """The constants by which the team drives to a deployment (:mod:`agents.thesis.stages.motion_planner`)."""

    foresight_s: float = 1.0
    """Duration of the part of the person's announced path that stays in sight throughout a motion. Chosen."""
    stage_s: float = 0.4
    """Duration of a stage. Robots may go on to the end of the released stages. Chosen."""
    lag: float = 0.3
    """Share of its braking time that a body with inertia loses at each stage. Measured on office: 5 stages a second."""
    growth: float = 0.2
    """Seconds that a stage may last longer for each second that it lies ahead. Chosen."""
    slower_s: float = 0.3
    """Greatest loss of contact time at which a motion is good enough, compared with all robots driving at once.
    Chosen."""
    laxity_s: float = 0.3
    """Cost of each demand on sight that a motion drops, in seconds of contact. Chosen."""
    parted_s: float = 5.0
    """Cost of letting the robots part where radio ends at walls, in seconds of contact. A robot that hears nobody
    stands for long. Chosen."""
    stranded_s: float = 2.0
    """Cost of a motion that does not reach its goals, in seconds of contact. Chosen."""
    clearance_m: float = 0.02
    """Distance kept from where a lost robot may be, because paths around it are not quite round. Chosen."""
    effort: int = 300
    """Number of search steps for a motion that keeps lines of sight. Chosen."""
    last_effort: int = 2000
    """Number of search steps for a motion that only keeps the robots' discs apart. Chosen."""
    hasty_effort: int = 40
    """Number of search steps for either kind of motion if the goals are near and will soon be replaced. Chosen."""
    backlog: float = 2.2
    """A robot is late if it has more released stages to drive than this. Computed: a robot on time has two."""


MOTION = MotionConstants()
