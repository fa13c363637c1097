"""What all policies assume of chains and of a person's reach.

Each field says what it does and where it comes from; its unit stands in its name. *Chosen* means set by judgement, not
measured. *Computed* means that it follows from something else, which is named.

Tolerances of arithmetic are no choices; they stand where they are used. Planners read :data:`DEPLOYMENTS` when they are
built: a test that wants other values puts another :class:`DeploymentConstants` in its place before.
"""

from __future__ import annotations

from dataclasses import dataclass, field


@dataclass(frozen=True, slots=True)
class ChainConstants:
    """What a chain costs, and for what places chains are made (:mod:`agents.thesis.deployments.proposals`)."""

    metres_per_weight: float = 3.0
    """Metres of driving that are worth a virtual weight of 1 (thesis eq. 25-26). Chosen."""
    relay_m: float = 1.5
    """Extra metres of driving that are accepted to save a relay, besides what its link costs. Chosen."""
    lateness: float = 3.0
    """Factor for metres that a robot drives while the person already needs that robot at its post. Chosen."""
    unseen_m: float = 60.0
    """Penalty in metres of driving if the last relay sees none of its aim. Chosen: high, so that sight comes first."""
    previews_m: tuple[float, ...] = (0.0, 1.5, 4.0, 8.0, 16.0)
    """How far ahead on the person's announced path each proposed chain reaches. Chosen."""
    piece_m: float = 0.5
    """Spacing of the points on a path at which the planner checks that a chain's end sees the person. Chosen."""
    keeping_s: float = 0.3
    """A proposal replaces the standing chain only if it holds so many seconds longer. Chosen."""
    transmission_s: float = 0.5
    """Seconds of a chain that one transmission fewer for each packet is worth, if radio weighs the links. Chosen: a
    link that takes four gives way to two good ones."""
    most_cells: int = 6000
    """Cells of a map that relays can stand in, at most. Computed: a matrix over pairs of so many takes
    0.29 GB, and both placement graph and planner keep one."""


@dataclass(frozen=True, slots=True)
class ReachConstants:
    """Where a person who announces nothing may go (:mod:`agents.policies.reachable_ways`)."""

    unknown: int = 100
    """Number of positions that represent the whole map before the first range. Chosen."""
    growths_m: tuple[float, ...] = (1.5, 4.0, 8.0)
    """Distances that the person may have walked from the estimate; a chain is proposed for each. Chosen: these are the
    middle values of ``previews_m``."""
    reach_s: float = 8.0
    """Duration of the person's possible paths at top speed. Chosen."""
    ways: int = 12
    """Greatest number of possible paths. Chosen."""
    aimed: int = 3
    """Number of the likeliest paths for which a chain is proposed that sees the whole path. Chosen."""
    stays: float = 0.2
    """Probability that the person stays where they are. Chosen."""
    staying: int = 4
    """Greatest number of positions in the estimate at which the person may stay. Chosen."""
    insistence: float = 2.0
    """For a person at top speed, a path straight ahead is e to this power times as likely as one at right angles.
    Chosen."""
    heading_m: float = 1.5
    """The direction of a path is measured after this distance. Paths that end closer together count as one. Chosen."""


@dataclass(frozen=True, slots=True)
class DeploymentConstants:
    """All constants that the policies share."""

    chain: ChainConstants = field(default_factory=ChainConstants)
    reach: ReachConstants = field(default_factory=ReachConstants)
    apart_m: float = 0.1
    """Least free distance between any two discs at their goals. Chosen: far more than rounding."""


DEPLOYMENTS = DeploymentConstants()
