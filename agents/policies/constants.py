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
    """Factor for metres that a robot drives while the agent already needs it at its place. Chosen."""
    unseen_m: float = 60.0
    """Penalty in metres of driving if the last relay sees none of its aim. Chosen: high, so that sight comes first."""
    previews_m: tuple[float, ...] = (0.0, 1.5, 4.0, 8.0, 16.0)
    """How far ahead on the agent's announced way each proposed chain reaches. Chosen."""
    piece_m: float = 0.5
    """Distance between the places on a way at which a chain's end is asked whether it sees the agent. Chosen."""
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
    """Where an agent may go that announces nothing (:mod:`agents.policies.reachable_ways`)."""

    unknown: int = 100
    """Places that stand for the whole map while nothing has been measured. Chosen."""
    growths_m: tuple[float, ...] = (1.5, 4.0, 8.0)
    """How far the agent may have gone from its estimate when a proposed chain sees it. Chosen: the middle previews."""
    reach_s: float = 8.0
    """How long the agent's ways last at its greatest speed. Chosen."""
    ways: int = 12
    """Ways that it may take, at most. Chosen."""
    aimed: int = 3
    """How many of them, the likeliest, have a chain proposed for the whole way. Chosen."""
    stays: float = 0.2
    """Chance that it stays where it is. Chosen."""
    staying: int = 4
    """Places of the estimate at which it may stay, at most. Chosen."""
    insistence: float = 2.0
    """For an agent at full speed a way straight on is e to this power times as likely as one at right angles. Chosen.
    """
    heading_m: float = 1.5
    """After how many metres the direction of a way is taken; ways that end nearer to each other are one. Chosen."""


@dataclass(frozen=True, slots=True)
class DeploymentConstants:
    """All of them."""

    chain: ChainConstants = field(default_factory=ChainConstants)
    reach: ReachConstants = field(default_factory=ReachConstants)
    apart_m: float = 0.1
    """Least free distance between any two discs at their goals. Chosen: far more than rounding."""


DEPLOYMENTS = DeploymentConstants()
