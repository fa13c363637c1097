"""Constants that all policies share: the cost of a chain, and how far a person may walk.

Each field says what it does and where its value comes from; its unit is in its name. *Chosen* means set by judgement,
not measured. *Computed* means that the value follows from another quantity, which is named.

Numerical tolerances are defined where they are used. Planners read :data:`DEPLOYMENTS` when they are built. A test that
needs other values replaces it with another :class:`DeploymentConstants` before it builds a planner.
"""

from __future__ import annotations

from dataclasses import dataclass, field


@dataclass(frozen=True, slots=True)
class ChainConstants:
    """The cost of a chain, and where proposed chains lead (:mod:`agents.thesis.deployments.proposals`)."""

    metres_per_weight: float = 3.0
    """Metres of driving that cost as much as a virtual weight of 1 (thesis eq. 25-26). Chosen."""
    relay_m: float = 1.5
    """Cost of a relay, in metres of driving. The cost of the relay's link is added to it. Chosen."""
    lateness: float = 3.0
    """Extra cost factor for the metres that a robot drives late, when the person already needs it at its goal.
    Chosen."""
    unseen_m: float = 60.0
    """Penalty, in metres of driving, if the last relay sees none of the positions that it should see. Chosen: high, so
    that sight comes first."""
    previews_m: tuple[float, ...] = (0.0, 1.5, 4.0, 8.0, 16.0)
    """How far ahead on the person's announced path each proposed chain reaches. Chosen."""
    piece_m: float = 0.5
    """Spacing of the points on a path at which the planner checks that a chain's end sees the person. Chosen."""
    keeping_s: float = 0.3
    """A proposed chain replaces the current chain only if it holds longer by at least this time. Chosen."""
    transmission_s: float = 0.5
    """One transmission less for each packet is worth as much as a chain that holds longer by this time. This applies
    only if links are weighted by radio quality. Chosen: two good links then replace a link that needs four
    transmissions."""
    most_cells: int = 6000
    """Greatest number of map cells in which relays can stand. Computed: a matrix over all pairs of these cells takes
    0.29 GB, and both the placement graph and the planner keep such a matrix."""


@dataclass(frozen=True, slots=True)
class ReachConstants:
    """Constants for the possible paths of a person who announces no path (:mod:`agents.policies.reachable_ways`)."""

    unknown: int = 100
    """Number of positions that represent the whole map before the first range measurement. Chosen."""
    growths_m: tuple[float, ...] = (1.5, 4.0, 8.0)
    """Distances that the person may have walked from the estimate; a chain is proposed for each. Chosen: these are the
    middle values of ``previews_m``."""
    reach_s: float = 8.0
    """A possible path is at most as long as the person walks in this time at top speed. Chosen."""
    ways: int = 12
    """Greatest number of possible paths. Chosen."""
    aimed: int = 3
    """Number of paths that get a proposed chain of their own, which sees the whole path. The likeliest paths are taken.
    Chosen."""
    stays: float = 0.2
    """Probability that the person stays where they are. Chosen."""
    staying: int = 4
    """Greatest number of positions in the estimate at which the person may stay. Chosen."""
    insistence: float = 2.0
    """For a person at top speed, a path straight ahead is exp(``insistence``) times as likely as a path at right
    angles. Chosen."""
    heading_m: float = 1.5
    """The direction of a path is measured after this distance. Two paths count as one if their ends are closer together
    than this distance. Chosen."""


@dataclass(frozen=True, slots=True)
class DeploymentConstants:
    """All constants that the policies share."""

    chain: ChainConstants = field(default_factory=ChainConstants)
    reach: ReachConstants = field(default_factory=ReachConstants)
    apart_m: float = 0.1
    """Least gap between the discs of any two robots at their goals. Chosen: far more than rounding errors."""


DEPLOYMENTS = DeploymentConstants()
