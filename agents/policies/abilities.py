"""What a policy says of itself. The tables for planning depend on it."""

from __future__ import annotations

from dataclasses import dataclass

from agents.tracking.constants import SEARCH


@dataclass(frozen=True, kw_only=True)
class Abilities:
    """What a policy does itself. A policy states that in a class attribute ``abilities``; the defaults fit any."""

    crews: bool = False
    """Whether it plans for several persons: it reads ``request.targets``, and returns a plan with branches."""
    fleets: bool = False
    """Whether it gives each robot goals from that robot's own graph, ``site.roadmap.fleet``. Otherwise all robots are
    planned as the largest and the slowest."""
    batteries: bool = False
    """Whether it brings the robots of ``request.homeward`` home. Otherwise the leader sends them there."""
    is_steady: bool = False
    """Whether its answer changes only when persons or robots move. Then the leader asks less often."""
    pursues_s: float = SEARCH.leave_s
    """For how long it follows the track of a person whom nobody ranges, before all robots search."""
