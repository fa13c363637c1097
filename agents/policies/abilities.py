"""The features that a policy declares to handle itself. They decide which planning tables are built."""

from __future__ import annotations

from dataclasses import dataclass

from agents.belief.tracking.constants import SEARCH


@dataclass(frozen=True, kw_only=True)
class Abilities:
    """What a policy handles itself. A policy may state this in a class attribute ``abilities``."""

    crews: bool = False
    """Whether the policy plans for several persons. It then reads them from ``request.targets``, and returns a branch
    of the relay tree for each."""
    fleets: bool = False
    """Whether the policy plans with each robot's own size and speed, with the roadmaps in ``site.roadmap.fleet``.
    Otherwise every robot is treated as if it were as large as the largest and as slow as the slowest."""
    batteries: bool = False
    """Whether the policy brings the robots of ``request.homeward`` to their charging positions. Otherwise the leader
    sends them there."""
    is_steady: bool = False
    """Whether the policy's result changes only when persons or robots move. The leader then calls it less often."""
    pursues_s: float = SEARCH.leave_s
    """Time after the last range measurement for which the policy goes on following the person. After that time, all
    robots search for the person."""
    patience_s: float = 90.0
    """Seconds of real time after which a plan counts as hanging, and the policy is not called again. The constructor
    may take ten times as long. Give ``math.inf`` for no limit, as in a debugger."""
