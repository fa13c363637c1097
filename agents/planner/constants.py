"""What the leader's planners weigh and how far they look: every constant that somebody might want another way.

Each field says what it does and where it comes from; its unit stands in its name. *Chosen* means set by judgement, not
measured. *Computed* means that it follows from something else, which is named.

Tolerances of arithmetic are no choices; they stand where they are used. Planners read :data:`PLANNER` when they are
built: a test that wants other values puts another :class:`PlannerConstants` in its place before.
"""

from __future__ import annotations

import math
from dataclasses import dataclass, field


@dataclass(frozen=True, slots=True)
class ChainConstants:
    """What a chain costs, and for what places chains are made (:mod:`agents.planner.proposals`)."""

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
class RolloutConstants:
    """How a deployment is followed into the future (:mod:`agents.planner.rollout`)."""

    foresight_s: float = 16.0
    """How far ahead a rollout goes. Chosen: the longest of the previews takes an agent at 1 m/s so long."""
    step_s: float = 0.4
    """Time between two moments of it at which lines of sight are checked. Chosen."""
    fading_s: float = 4.0
    """A second of a chain counts 1/e if it comes so much later: there will be other plans before. Chosen."""
    hopeless_s: float = 30.0
    """Extra seconds charged to a chain that is still broken at the horizon, with no relay under way. Chosen."""
    relay_s: float = 0.1
    """Seconds of a chain that one relay fewer is worth. Chosen."""

    @property
    def rest(self) -> float:
        """What a second counts after the last step."""
        return math.exp(-self.foresight_s / self.fading_s)


@dataclass(frozen=True, slots=True)
class ReachConstants:
    """Where an agent may go that announces nothing (:mod:`agents.planner.reachable_ways`)."""

    nodes: int = 600
    """Places that stand for all that the agent can reach, about. Chosen."""
    samples: int = 16
    """Places that stand for its estimate, at most. Chosen."""
    pitch_m: float = 0.3
    """Least distance between these. Chosen."""
    unknown: int = 100
    """Places that stand for the whole map while nothing has been measured. Chosen."""
    growths_m: tuple[float, ...] = (1.5, 4.0, 8.0)
    """How far the agent may have gone from its estimate when a proposed chain sees it. Chosen: the middle previews."""
    reach_s: float = 8.0
    """How long the agent's ways last at its greatest speed. Chosen."""
    ways: int = 12
    """Ways that it may take, at most. Chosen."""
    silent_s: float = 1.0
    """An agent that has answered nobody for so long is where nobody sees it. Chosen: some lost answers are no sign."""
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
class SearchConstants:
    """How the team looks for an agent that has been lost for long (:mod:`agents.planner.search_party`)."""

    leave_s: float = 8.0
    """The robots leave the chain to look for an agent that nobody has ranged for so long. Chosen: round a corner it is
    mostly found again within half of that."""
    pursued_s: float = 30.0
    """The same if they have a guess at its course. Chosen: they follow that with the chain behind them, and one that
    has been let go can take 20 s to make again."""
    filling_s: float = 20.0
    """After so long out of sight, a place is 63 % as likely to hide the agent as one that nobody has looked at.
    Chosen."""
    patience_s: float = 10.0
    """What a robot can see from a place counts 1/e if it takes so much longer to get there. Chosen."""
    keeping: float = 2.0
    """Another place must be better by this factor than the one where a robot is going. Chosen."""


@dataclass(frozen=True, slots=True)
class RangingConstants:
    """Where a spare goes that accompanies the agent (:mod:`agents.planner.ranging_places`)."""

    near_m: tuple[float, ...] = (1.2, 2.2)
    """Distances between a ranging place and the middle of the estimate. Chosen."""
    directions: int = 12
    """Directions in which these places lie. Chosen."""
    ahead_s: float = 1.0
    """The estimate is predicted for so long after the robots can set out. Chosen."""
    onward_m: float = 3.0
    """The way from a place to where the agent will be after so many metres counts like the way to the place. Chosen."""
    anchors: int = 2
    """How many of the last relays count as ranging, too. Chosen."""
    halving_m: float = 3.0
    """Metres of driving that are worth half the estimate. Chosen."""
    unseen_m: float = 8.0
    """Metres of driving that are as bad as a place that sees nothing of the estimate. Chosen."""
    settled_m: float = 1.0
    """Metres that another place must be worth more than the one before, besides the way there. Chosen."""


@dataclass(frozen=True, slots=True)
class SpareConstants:
    """Where spares wait (:mod:`agents.planner.spares`), and which robot takes which place."""

    stand_off_m: float = 0.4
    """Least free distance between discs that queue, and between them and the agent. Chosen."""
    near_m: float = 3.0
    """How far behind the agent the first spare may fall. Chosen: a bit more than to any ranging place."""
    growth_m: float = 4.0
    """How far the agent walks before the chain has to grow by yet another relay. Chosen."""
    apart_m: float = 0.1
    """Least free distance between any two discs at their places. Chosen: far more than rounding."""
    kept_m: float = 1.0
    """A robot that was sent nearer to a place than this before is preferred for it … Chosen."""
    keeping_m2: float = 0.5
    """… by so many square metres of the sum of squared ways. Chosen."""


@dataclass(frozen=True, slots=True)
class MotionConstants:
    """How the team drives to a deployment (:mod:`agents.planner.motion_planner`)."""

    foresight_s: float = 1.0
    """How much of the agent's announced way stays in sight throughout a motion. Chosen."""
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
    hasty_s: tuple[float, ...] = (0.6, 1.2, 1.8)
    """Moments at which such motions are compared. Chosen: what comes later is hardly ever released."""
    backlog: float = 2.2
    """A robot with more released stages to drive is late. Computed: one that is on time has two."""
    in_sight_s: float = 60.0
    """Longest time in sight that the leader reports. Chosen."""


@dataclass(frozen=True, slots=True)
class PlannerConstants:
    """All of them."""

    chain: ChainConstants = field(default_factory=ChainConstants)
    rollout: RolloutConstants = field(default_factory=RolloutConstants)
    reach: ReachConstants = field(default_factory=ReachConstants)
    search: SearchConstants = field(default_factory=SearchConstants)
    ranging: RangingConstants = field(default_factory=RangingConstants)
    spares: SpareConstants = field(default_factory=SpareConstants)
    motion: MotionConstants = field(default_factory=MotionConstants)


PLANNER = PlannerConstants()
