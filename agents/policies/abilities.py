"""What a policy says of itself. The tables for planning depend on it."""

from __future__ import annotations

from dataclasses import dataclass

from agents.tracking.constants import SEARCH


@dataclass(frozen=True, kw_only=True)
class Abilities:
    """What a policy handles itself. A policy may state this in a class attribute ``abilities``."""

    crews: bool = False
    """Whether the policy plans for several persons: it reads ``request.targets``, and returns a plan with branches."""
    fleets: bool = False
    """Whether the policy gives each robot goals from that robot's own graph, ``site.roadmap.fleet``. Otherwise all
    robots are planned as the largest and the slowest."""
    batteries: bool = False
    """Whether the policy brings the robots of ``request.homeward`` to their charging positions. Otherwise the leader
    sends them there."""
    is_steady: bool = False
    """Whether the policy's result changes only when persons or robots move. The leader then calls it less often."""
    pursues_s: float = SEARCH.leave_s
    """How long the policy follows the person's track without a range measurement, before all robots search."""
