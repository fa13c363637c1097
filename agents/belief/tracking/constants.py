"""The constants of the forecast of a person's path, and of the search for a lost person.

Each docstring ends with the origin of its value. *Tried* means that no other value that was tested kept the person in
contact for longer. *Chosen* means set by judgement.
"""

from __future__ import annotations

from dataclasses import dataclass


@dataclass(frozen=True, slots=True)
class ForecastConstants:
    """How people are expected to walk (:mod:`agents.belief.tracking.forecast`)."""

    ways: int = 24
    """Number of goals that a forecast picks to represent all possible goals of the person. Chosen."""
    errands: float = 0.12
    """A person who heads for far goals still makes some short walks. This is their share of all walks. Tried."""
    strolls: float = 0.85
    """Share of the walks that are short, for a person who strolls through nearby rooms. Tried."""
    headways: tuple[float, float] = (0.7, 0.88)
    """Two limits on the ratio of a person's best speed of progress to their walking speed. Up to the first limit, the
    person strolls. From the second limit on, they head for far goals (:mod:`agents.belief.tracking.habit`).
    Measured."""
    errand_m: float = 5.0
    """The weight of a short walk's goal falls to 1/e over this distance. Chosen."""
    trip_m: float = 80.0
    """The weight of a long walk's goal falls to 1/e over this distance. Chosen."""
    insistence: float = 5.0
    """At top speed, a goal straight ahead is exp(``insistence``) times as likely as a goal at right angles. Tried."""
    turns: float = 0.08
    """Probability that the person's heading tells nothing about their goal. Tried."""
    stays: float = 0.1
    """Probability that the person stays where they are. Tried."""
    hides: float = 0.5
    """Probability that the person stays where they are while nobody sees them. Chosen: most predicted paths lead back
    into sight, so with a lower value the robots would only wait for the person to return."""
    caution: float = 0.8
    """The probabilities of the goals are raised to this power, so that unlikely goals count more. Tried."""

    walking: float = 0.8
    """A person who announces nothing surely walks if they are faster than this share of their top speed. Below that
    speed, the probability that they stand rises linearly to 1 at speed zero. Chosen."""


@dataclass(frozen=True, slots=True)
class SearchConstants:
    """How the team looks for a person who has been lost for a long time (:mod:`agents.leader.planner.search`)."""

    leave_s: float = 8.0
    """The robots leave the chain to look for a person whom nobody has ranged for this time. Chosen: a person who has
    only gone round a corner is mostly found again within half of this time."""
    pursued_s: float = 30.0
    """This time replaces ``leave_s`` if the robots have an estimate of the person's track. Chosen: the robots can
    follow that track without giving up the chain, and a chain that has been given up can take 20 s to rebuild."""
    filling_s: float = 20.0
    """After this time out of sight, a position is 63 % as likely to hide the person as a position that nobody has
    looked at. Chosen."""
    patience_s: float = 10.0
    """A robot prefers search positions that it can reach soon. The value of a position falls to 1/e with this much more
    driving time. Chosen."""
    keeping: float = 2.0
    """A robot changes its goal only for a position that is better by this factor. Chosen."""
    nodes: int = 600
    """Approximate number of positions that represent the whole floor that the person can reach. Chosen."""
    samples: int = 16
    """Greatest number of samples that represent the feasible set, in which the person must be. Chosen."""
    pitch_m: float = 0.3
    """Least distance between two samples of the feasible set. Chosen."""
    silent_s: float = 1.0
    """Time without any range after which the person counts as out of everybody's sight. Chosen: a few lost answers do
    not show that the person is hidden."""


FORECAST = ForecastConstants()
SEARCH = SearchConstants()
