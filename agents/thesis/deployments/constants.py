"""What the thesis' whole deployments weigh. *Chosen* means set by judgement, not measured."""

from __future__ import annotations

import math
from dataclasses import dataclass


@dataclass(frozen=True, slots=True)
class RolloutConstants:
    """How a deployment is followed into the future (:mod:`agents.thesis.deployments.rollout`)."""

    foresight_s: float = 16.0
    """How far ahead a rollout goes. Chosen: the longest of the previews takes a person at 1 m/s this long."""
    step_s: float = 0.4
    """Time between two moments of it at which lines of sight are checked. Chosen."""
    fading_s: float = 4.0
    """A second of a chain counts 1/e if it comes this much later: there will be other plans before. Chosen."""
    hopeless_s: float = 30.0
    """Extra seconds charged to a chain that is still broken at the horizon, with no relay under way. Chosen."""
    relay_s: float = 0.1
    """Seconds of a chain that one relay fewer is worth. Chosen."""

    @property
    def rest(self) -> float:
        """What a second counts after the last step."""
        return math.exp(-self.foresight_s / self.fading_s)


@dataclass(frozen=True, slots=True)
class RangingConstants:
    """Where a spare goes that accompanies the person (:mod:`agents.thesis.deployments.ranging_places`)."""

    near_m: tuple[float, ...] = (1.2, 2.2)
    """Distances between a ranging place and the middle of the estimate. Chosen."""
    directions: int = 12
    """Directions in which these places lie. Chosen."""
    ahead_s: float = 1.0
    """Time for which the estimate is predicted, from when the robots can set out. Chosen."""
    onward_m: float = 3.0
    """The way from a place to where the person will be after this distance counts like the way to the place.
    Chosen."""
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
    """Where spares wait (:mod:`agents.thesis.deployments.spares`), and which robot takes which place."""

    stand_off_m: float = 0.4
    """Least free distance between discs that queue, and between them and the person. Chosen."""
    near_m: float = 3.0
    """How far behind the person the first spare may fall. Chosen: a bit more than to any ranging place."""
    growth_m: float = 4.0
    """How far the person walks before the chain has to grow by yet another relay. Chosen."""
    kept_m: float = 1.0
    """A robot that was sent nearer to a place than this before is preferred for it. Chosen."""
    keeping_m2: float = 0.5
    """Amount by which a robot within ``kept_m`` is preferred, in square metres of the sum of squared ways. Chosen."""


ROLLOUT = RolloutConstants()
RANGING = RangingConstants()
SPARES = SpareConstants()
