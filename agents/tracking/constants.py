"""What the forecast of a person assumes, and how a lost person is looked for.

*Tried* means that other values held the chain no longer. *Chosen* means set by judgement.
"""

from __future__ import annotations

from dataclasses import dataclass


@dataclass(frozen=True, slots=True)
class ForecastConstants:
    """How people are expected to walk (:mod:`agents.tracking.forecast`)."""

    ways: int = 24
    """Number of goals that represent all goals of the person. Chosen."""
    errands: float = 0.12
    """Share of short walks among the walks of a person who heads for far goals. Tried."""
    strolls: float = 0.85
    """Share of short walks among the walks of a person who strolls. Tried."""
    headways: tuple[float, float] = (0.7, 0.88)
    """A person strolls if their best progress is at most the first share of their pace, and heads for far goals if it
    is at least the second share. Measured."""
    errand_m: float = 5.0
    """The weight of a short walk's goal falls to 1/e over this distance. Chosen."""
    trip_m: float = 80.0
    """The weight of a long walk's goal falls to 1/e over this distance. Chosen."""
    insistence: float = 5.0
    """At full speed a goal straight ahead is e to this power times as likely as one at right angles. Tried."""
    turns: float = 0.08
    """Probability that the person's heading tells nothing about their goal. Tried."""
    stays: float = 0.1
    """Probability that the person stays where they are. Tried."""
    hides: float = 0.5
    """Probability that the person stays where they are while nobody sees them. Chosen: most walks lead back into sight,
    and robots would wait for that."""
    caution: float = 0.8
    """Probabilities of goals are raised to this power, so that unlikely ones count more. Tried."""

    walking: float = 0.8
    """From this share of their top speed on, a person who announces nothing surely walks. The slower they are, the more
    surely they stand. Chosen."""


@dataclass(frozen=True, slots=True)
class SearchConstants:
    """How the team looks for a person who has been lost for long (:mod:`agents.policies.search_party`)."""

    leave_s: float = 8.0
    """The robots leave the chain to look for a person whom nobody has ranged for this time. Chosen: round a corner, a
    person is mostly found again within half of it."""
    pursued_s: float = 30.0
    """This time replaces ``leave_s`` if the robots have an estimate of the person's track. Chosen: they follow that
    track with the chain behind them, and a chain that has been given up can take 20 s to make again."""
    filling_s: float = 20.0
    """After this time out of sight, a position is 63 % as likely to hide the person as one that nobody has looked at.
    Chosen."""
    patience_s: float = 10.0
    """The value of the view from a position falls to 1/e if a robot needs this much longer to get there. Chosen."""
    keeping: float = 2.0
    """A robot changes its goal only for a position that is better by this factor. Chosen."""
    nodes: int = 600
    """Approximate number of positions that represent all that the person can reach. Chosen."""
    samples: int = 16
    """Greatest number of samples that represent the feasible set. Chosen."""
    pitch_m: float = 0.3
    """Least distance between those samples. Chosen."""
    silent_s: float = 1.0
    """A person who has answered nobody for so long is out of everybody's sight. Chosen: some lost answers are no
    sign."""


FORECAST = ForecastConstants()
SEARCH = SearchConstants()
