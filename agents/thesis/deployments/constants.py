"""The weights of the thesis' deployment planner. All values are chosen by judgement, and not measured."""

from __future__ import annotations

import math
from dataclasses import dataclass


@dataclass(frozen=True, slots=True)
class RolloutConstants:
    """The constants of a rollout, which predicts a deployment (:mod:`agents.thesis.deployments.rollout`)."""

    foresight_s: float = 16.0
    """Horizon of a rollout. A person at 1 m/s takes this time to walk as far as the planner looks ahead."""
    step_s: float = 0.4
    """Time between two moments of a rollout at which lines of sight are checked."""
    fading_s: float = 4.0
    """Time constant of the discount. A second of contact that comes this much later is worth 1/e as much, because new
    plans will be made in between."""
    hopeless_s: float = 30.0
    """Extra seconds charged to a chain that is still broken at the horizon, with no relay under way."""
    relay_s: float = 0.1
    """Cost of one relay, in seconds of contact."""

    @property
    def rest(self) -> float:
        """The discount factor of a second after the last step."""
        return math.exp(-self.foresight_s / self.fading_s)


@dataclass(frozen=True, slots=True)
class RangingConstants:
    """The constants for placing the spare that accompanies the person (:mod:`.ranging_places`)."""

    near_m: tuple[float, ...] = (1.2, 2.2)
    """Distances between a ranging place and the centre of the estimate."""
    directions: int = 12
    """Number of directions in which ranging places lie."""
    ahead_s: float = 1.0
    """Time by which the estimate is predicted ahead. It counts from the moment at which the robots can set out."""
    onward_m: float = 3.0
    """Distance that the person is assumed to walk on. The spare then has to drive from its ranging place to the
    person's new position. That path costs as much per metre as the path to the ranging place."""
    anchors: int = 2
    """Number of relays at the end of the chain that are assumed to range the person too."""
    halving_m: float = 3.0
    """Value of halving the estimate, in metres of driving."""
    unseen_m: float = 8.0
    """Cost of a ranging place that sees nothing of the estimate, in metres of driving."""
    settled_m: float = 1.0
    """Bonus of the previous ranging place over all others, in metres of driving."""


@dataclass(frozen=True, slots=True)
class SpareConstants:
    """The constants for where spares wait (:mod:`.spares`), and for the assignment of robots to positions."""

    stand_off_m: float = 0.4
    """Least gap between two robots in a queue, and between such a robot and the person."""
    near_m: float = 3.0
    """Greatest distance by which the first spare may fall behind the person. It is a bit more than the distance of any
    ranging place."""
    growth_m: float = 4.0
    """Distance that the person walks before the chain has to grow by another relay."""
    kept_m: float = 1.0
    """A robot whose last goal is within this distance of a position is preferred for that position."""
    keeping_m2: float = 0.5
    """Bonus of a robot within ``kept_m``, subtracted from the sum of squared path lengths."""


ROLLOUT = RolloutConstants()
RANGING = RangingConstants()
SPARES = SpareConstants()
