"""How the team's motions are planned. *Chosen* means set by judgement; *computed* means that it follows from others."""

from __future__ import annotations

from dataclasses import dataclass


@dataclass(frozen=True, slots=True)
class MotionConstants:
    """How the team drives to a deployment (:mod:`agents.thesis.stages.motion_planner`)."""

    foresight_s: float = 1.0
    """How much of the person's announced way stays in sight throughout a motion. Chosen."""
    stage_s: float = 0.4
    """How long a stage lasts: robots may go on to the end of what was released. Chosen."""
    lag: float = 0.3
    """Share of its braking time that a body with inertia loses at each stage. Measured on office: 5 stages a second."""
    growth: float = 0.2
    """Seconds that a stage may last longer for each second that it lies ahead. Chosen."""
    slower_s: float = 0.3
    """A motion is good enough if the chain holds no more than this shorter on it than if all could go at once.
    Chosen."""
    laxity_s: float = 0.3
    """Seconds of a chain that a motion must be worth more for each demand on sight that it drops. Chosen."""
    parted_s: float = 5.0
    """The same if the robots may part where radio ends at walls, as who hears nobody stands for long. Chosen."""
    stranded_s: float = 2.0
    """Seconds of a chain that a motion must be worth more if it does not arrive. Chosen."""
    clearance_m: float = 0.02
    """Distance kept from where a lost robot may be, since ways around it are not quite round. Chosen."""
    effort: int = 300
    """Steps of the search for a motion that keeps lines of sight … Chosen."""
    last_effort: int = 2000
    """… and for one that only keeps discs apart. Chosen."""
    hasty_effort: int = 40
    """The same for either if the goals are near, and there will be others in a moment. Chosen."""
    backlog: float = 2.2
    """A robot with more released stages to drive is late. Computed: one that is on time has two."""


MOTION = MotionConstants()
