"""What the forecast of a person assumes, and how a lost person is looked for.

*Tried* means that other values held the chain no longer. *Chosen* means set by judgement.
"""

from __future__ import annotations

from dataclasses import dataclass


@dataclass(frozen=True, slots=True)
class ForecastConstants:
    """How people are expected to walk (:mod:`agents.tracking.forecast`)."""

    ways: int = 24
    """Goals of the agent that stand for all. Chosen."""
    errands: float = 0.12
    """Share of its walks that are short … Tried."""
    strolls: float = 0.85
    """… and the same for an agent that strolls. Tried."""
    headways: tuple[float, float] = (0.7, 0.88)
    """It does if it gets on at the first share of its pace at best, and not at all from the second on. Measured."""
    errand_m: float = 5.0
    """A goal of these counts 1/e if it is so much farther … Chosen."""
    trip_m: float = 80.0
    """… and one of the others. Chosen."""
    insistence: float = 5.0
    """At full speed a goal straight on is e to this power times as likely as one at right angles. Tried."""
    turns: float = 0.08
    """Chance that the agent's course tells nothing of its goal. Tried."""
    stays: float = 0.1
    """Chance that it stays where it is. Tried."""
    hides: float = 0.5
    """The same while nobody sees it. Chosen: most walks lead back into sight, and robots would wait for that."""
    caution: float = 0.8
    """Chances of goals are raised to this power, so that unlikely ones count more. Tried."""

    walking: float = 0.8
    """Share of its speed from which on a silent agent surely walks. The slower, the more surely it stands. Chosen."""


@dataclass(frozen=True, slots=True)
class SearchConstants:
    """How the team looks for an agent that has been lost for long (:mod:`agents.policies.search_party`)."""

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
    nodes: int = 600
    """About so many positions stand for all that the person can reach. Chosen."""
    samples: int = 16
    """At most so many positions stand for the feasible set. Chosen."""
    pitch_m: float = 0.3
    """Least distance between these. Chosen."""
    silent_s: float = 1.0
    """A person who has answered nobody for so long is out of everybody's sight. Chosen: some lost answers are no
    sign."""


FORECAST = ForecastConstants()
SEARCH = SearchConstants()
