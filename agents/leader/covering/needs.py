"""Lists what a person needs from the robots, and how well a robot at each stop meets these *needs*.

A person has three kinds of needs: a link at each spot ahead, a link at each of their possible positions, and a range to
each of these positions. Their cost terms are ``uncovered_ahead``, ``uncovered_now`` and ``unranged``. A *spot* is a
sample point of the floor.
"""

from __future__ import annotations

from itertools import compress
from typing import Final, NamedTuple

import numpy as np
from numpy.typing import NDArray
from scipy.spatial.distance import cdist

from agents.belief.links.link_margins import FAILING_DB, GOOD_DB
from agents.belief.tracking.demand import Demand
from agents.belief.tracking.target import Target
from agents.core.briefing import Team
from agents.leader.covering.tables import CoverTables
from agents.policies.request import PlanRequest
from agents.policies.weights import Weights
from planning.arrays import Bools, Floats

BASE: Final = 0
"""The row of the base station among the stops."""

MOST_SPOTS: Final = 200
"""Number of spots that enter the cost. The spots are ranked by the part of their demand that the base station does not
meet."""

CONTACT_WEIGHT: Final = 1.0
"""Weight of covering the person's current position. All spots ahead together have the weight 1."""

RANGING_WEIGHT: Final = 0.3
"""Weight of ranging the person. It keeps a fast robot near them."""

SLOW_RANGING_WEIGHT: Final = 0.08
"""The same for robots that the person outpaces. They would stay behind for a range, and come late to the next post."""

MAYDAY_RANGING_WEIGHT: Final = 0.5
"""Weight of ranging a person who has called for help."""

MOST_RANGING_SHARE: Final = 0.8
"""Greatest share of the need for ranges that one robot can meet."""

LEAST_RANGING_M: Final = 1.5
"""A robot gains nothing from ranging the person at this distance or less."""

RANGING_SCALE_M: Final = 10.0
"""Distance from the person at which the value of a range has fallen to 1/e."""


class Needs(NamedTuple):
    """The n needs of one person, and how well robots at s stops meet them."""

    covers: Floats
    """(s, n), from 0 to 1: how well a robot at each stop meets each need."""
    weights: Floats
    """(n,): the cost of leaving each need unmet."""
    due_s: Floats
    """(n,): the time from now at which each need can arise."""
    terms: NDArray[np.str_]
    """(n,): the name of each need's cost term."""


def list_needs(
    person: Target,
    demand: Demand,
    request: PlanRequest,
    tables: CoverTables,
    stops: Floats,
    team: Team,
    term_weights: Weights,
) -> Needs:
    """The needs of one person.

    ``stops`` (s, 2) begins with the base station, and ends with the stops of ``tables``; metres, map frame.
    """
    cover = request.belief.cover
    spots = demand.spots.places

    # Keep the spots with the greatest demand that the base station and its routers do not meet.
    groups = request.belief.router_groups
    reaches = reach_routers(request, stops, GOOD_DB)
    of_groups = [cover(one, spots).max(axis=0) for one in groups]
    by_base = np.max([tables.of_base, *compress(of_groups, reaches[:, BASE])], axis=0)
    kept = np.argsort(demand.weights * (by_base - 1.0))[:MOST_SPOTS]

    of_team = cover(stops[: len(stops) - len(tables.stops)], spots[kept])
    ahead = np.vstack([of_team, tables.cover_spots(kept)])
    here = cover(stops, demand.guesses)
    ranges = _price_ranging(request, stops, demand.guesses)

    # The coverage of routers counts for the base station if they are linked with it. Otherwise it counts for each stop
    # that is linked with them.
    for group, of_group, is_reached in zip(groups, of_groups, reaches, strict=True):
        served = [BASE] if is_reached[BASE] else is_reached
        ahead[served] = np.maximum(ahead[served], of_group[kept])
        here[served] = np.maximum(here[served], cover(group, demand.guesses).max(axis=0))

    covers = np.hstack([ahead, here, ranges])
    shares = np.full(len(demand.guesses), 1.0 / len(demand.guesses))
    by_term = {
        "uncovered_ahead": demand.weights[kept],
        "uncovered_now": CONTACT_WEIGHT * shares,
        "unranged": _weigh_ranging(person, team) * shares,
    }
    weights = np.concatenate([term_weights.weigh(term, costs) for term, costs in by_term.items()])
    terms = np.repeat([*by_term], [len(costs) for costs in by_term.values()])
    due_s = np.append(demand.away_m[kept] / team.person_speed_m_s, np.zeros(2 * len(shares)))
    return Needs(covers, weights * (1.0 - covers[BASE]), due_s, terms)


def reach_routers(request: PlanRequest, stops: Floats, needed_db: Floats | float) -> Bools:
    """Which groups of routers reach which stops (g, s).

    A stop needs the margin ``needed_db``. The base station cannot move, so ``FAILING_DB`` suffices for it.
    """
    is_base = np.arange(len(stops)) == BASE
    return request.belief.reach_routers_db(stops) >= np.where(is_base, FAILING_DB, needed_db)


def _weigh_ranging(person: Target, team: Team) -> float:
    if person.announced_path:
        return 0.0
    if person.has_called:
        return MAYDAY_RANGING_WEIGHT
    return SLOW_RANGING_WEIGHT if team.is_outpaced else RANGING_WEIGHT


def _price_ranging(request: PlanRequest, stops: Floats, person: Floats) -> Floats:
    """How well (s, g), from 0 to 1, a robot at each stop would range a person at each of g positions.

    The value is 0 without a line of sight, and within ``LEAST_RANGING_M``. Otherwise it is

        MOST_RANGING_SHARE · exp(-(apart_m / RANGING_SCALE_M)²)
    """
    apart_m = cdist(stops, person)
    sees = request.belief.drawn.in_sight.between(person, stops).T
    return np.asarray(
        MOST_RANGING_SHARE * sees * np.exp(-((apart_m / RANGING_SCALE_M) ** 2)) * (apart_m > LEAST_RANGING_M)
    )
