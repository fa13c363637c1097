"""The terminal cost of the next moves (the *outlook*): how late the team would be for what the person does afterwards.

Later plans will be made with more knowledge. So the outlook is a rough estimate. A *target* is a position where the
person may be. For each target, the outlook compares two times: the time that robots need to form a chain to it, and the
time that they have. The *effort* of a chain is the sum of its robots' squared driving times. The square root of the
effort is a little more than the time of the slowest robot, so each robot gains by coming nearer.

For each of p forecast paths and each moment of ``later_s``, with the constants of ``FORESIGHT_COSTS`` and ``urgency``:

    due_s    = time after the moves at which the person gets to the target
    have_s   = grace_s + pace · due_s
    need_s   = sqrt(least effort of a chain to the target)
    late_s   = (need_s⁴ + have_s⁴)^(1/4) - have_s              a smooth max(need_s - have_s, 0)
    risk     = need_s⁴ / (need_s⁴ + have_s⁴)                   a smooth step from 0 to 1 at need_s = have_s
    discount = exp(-due_s · max(speed_ratio - 1, 0) / made_up_s)
    lasts_s  = duration of the moment · exp(-later_s / fading_s)

    cost = Σ_paths chance · (late · max_moments(discount · late_s) + unready · Σ_moments lasts_s · risk)

A *stop* is one of the n positions at which a member of a chain can stand. Each robot has c moves.
"""

from __future__ import annotations

from collections.abc import Sequence
from typing import Final

import numpy as np

from agents.belief.tracking.forecast import PathForecast
from agents.leader.foresight.constants import FORESIGHT_COSTS, Urgency
from agents.leader.foresight.network import StopNetwork
from planning.arrays import Bools, Float32s, Floats, Ints
from planning.readiness.effort import efforts_to_see, least_sums
from planning.readiness.lateness import weigh_lateness
from planning.readiness.reserves import call_up, count_missing, follow_chain

TARGET_GRID_M: Final = 0.5
"""Forecast positions of the person in one square of this size are merged into one target."""

LAST_LEG_FACTOR: Final = 1.2
"""Factor for the straight distance from a stop to the person in its sight. It is above 1, because the line of sight may
pass a gap that is too narrow for a robot."""

NEVER_S: Final = 600.0
"""The time that is assumed for a chain that cannot be formed."""


class Outlook:
    """The M targets of a forecast, and when chains to them are due.

    Args:
        forecast: the person's paths at the moments ``later_s`` of the constants.
        network: the n stops where members can stand, and their links.
        speed_m_s: speed of the robots.
        speed_ratio: the robots' speed divided by the person's.
        urgency: how much lateness costs.
    """

    def __init__(
        self,
        forecast: PathForecast,
        network: StopNetwork,
        speed_m_s: float,
        speed_ratio: float,
        urgency: Urgency,
    ) -> None:
        self._reserve = urgency.reserve
        self._network = network
        places = network.stops.positions
        to_agent = network.target_links
        later_s = np.array(FORESIGHT_COSTS.later_s)
        self._chances = forecast.chances

        # Merge the forecast positions into targets. _which (p, t) has the target of each path at each moment.
        every = forecast.places.reshape(-1, 2)
        squares = np.round(every[:, 0] / TARGET_GRID_M) + 1j * np.round(every[:, 1] / TARGET_GRID_M)
        squares[to_agent.direct(places[0], every)] = np.inf  # in the base station's reach: these need no robot
        _, first, which = np.unique(squares, return_index=True, return_inverse=True)
        self._which: Ints = which.reshape(forecast.rested_s.shape)
        self.reaches: Bools = network.reaching(every[first])
        """(n, M) bool: which stops are linked with which targets."""
        self._near: Bools = (
            np.ascontiguousarray(to_agent.between(every[first], places).T) if to_agent.routers else self.reaches
        )
        """(n, M) bool: the links without routers. From these stops a robot can drive straight to the target."""
        due_s = np.maximum(later_s - forecast.rested_s, 0.0).astype(np.float32, order="C")
        self._have_s = urgency.grace_s + urgency.pace * due_s
        self._due_s = due_s
        self._walks = forecast.places
        self._places = places
        self._speed_m_s = speed_m_s
        self._from_agent_s = due_s / speed_ratio

        agent = forecast.during(slice(1)).middle
        last_leg_m = LAST_LEG_FACTOR * to_agent.lengths_m(agent, places)
        self._last_leg_m = np.where(to_agent.direct(agent, places), last_leg_m, np.inf)

        self._discounts = np.exp(-due_s * max(speed_ratio - 1.0, 0.0) / FORESIGHT_COSTS.made_up_s)
        lasts_s = np.gradient(later_s) * np.exp(-later_s / urgency.fading_s)
        chances = forecast.chances[:, None]
        self._late = (urgency.late * self._discounts * chances).astype(np.float32)
        self._unready = (FORESIGHT_COSTS.unready * lasts_s * chances).astype(np.float32)

    def price(self, efforts_s2: Float32s) -> Floats:
        """The cost (c,) of each move, given the efforts (c, M) of chains to the targets. See the module's equations."""
        finite_s2 = np.minimum(efforts_s2.T, NEVER_S**2, order="C")
        return weigh_lateness(finite_s2, self._which, self._have_s, self._late, self._unready)

    def find_lags(self, chain: Ints, costs_s2: Sequence[Float32s]) -> tuple[list[Float32s], Floats]:
        """How long after the person each robot reaches the point where a forecast path leaves the chain's sight.

        Args:
            chain: the stops of the base station and of the current relays.
            costs_s2: for each robot, its efforts to reach the stops after each move, (c, n).

        Returns:
            The lags of each robot, (c, p), in seconds. And the weight of each path, (p,): its chance times the
                discount, or 0 if the path stays in sight.
        """
        hidden = ~np.asarray(self.reaches[chain].any(axis=0))[self._which]
        due = np.arange(len(hidden)), np.maximum(hidden.argmax(axis=1), FORESIGHT_COSTS.lag_from)
        legs_m = self._network.links.lengths_m(self._places[:, None], self._walks[due])
        legs_s = (legs_m / self._speed_m_s).astype(np.float32)
        legs_s[~self._near[:, self._which[due]]] = np.inf

        have_s = self._due_s[due] + FORESIGHT_COSTS.set_off_m / self._speed_m_s
        lags_s = [np.clip(least_sums(np.sqrt(own), legs_s) - have_s, 0.0, NEVER_S) for own in costs_s2]
        return lags_s, self._chances * self._discounts[due] * hidden.any(axis=1)

    def find_chances_beyond(self, chain: Ints) -> Floats:
        """The chance (n,) that each stop sees the person at some moment at which the stops of a chain do not."""
        is_hidden = ~np.asarray(self.reaches[chain].any(axis=0))
        return np.asarray((self.reaches & is_hidden)[:, self._which].any(axis=2) @ self._chances)

    def price_reserves(self, chain: Ints, spares: Sequence[tuple[Float32s, int]]) -> list[Floats]:
        """For each spare, the cost (c,) of being too late to join the current chain after each of its moves.

        On each path, the nearest free spare is called whenever the chain comes to lack one more relay. ``need_s`` is
        the time until that spare sees the person's position at that moment. If the spare is behind the person,
        ``need_s`` is blended, by the share ``trail``, with its time along the chain and the person's path. ``late_s``
        is as in the module's equations, with ``early · have_s`` in place of ``have_s``:

            cost = reserve · Σ_paths chance · discount · hopeless_s · ln(1 + late_s / hopeless_s)

        Args:
            chain: the stops of the base station and of the current relays.
            spares: for each spare, its efforts (c, n) to reach the stops after each move, and its chosen move.
        """
        if not spares:
            return []

        missing = count_missing(self._network.linked, self.reaches, chain, len(spares))
        drives_s = _time_s(efforts_to_see(np.array([costs[chosen] for costs, chosen in spares]), self.reaches))

        # The time from each stop to the person, on a path that prefers the chain's sight.
        network = self._network
        are_links_drivable = network.links.radio is None and network.links.sight.building is None
        straight = network.direct if are_links_drivable else network.stops.visible
        goals = [costs.argmin(axis=1) for costs, _ in spares]
        is_goal = np.zeros(len(self._places), np.bool_)
        is_goal[np.concatenate(goals)] = True
        covered = network.linked[chain]
        along_m = follow_chain(self._places, straight, covered, self._last_leg_m, FORESIGHT_COSTS.astray, is_goal)
        along_s = np.minimum((along_m + FORESIGHT_COSTS.set_off_m) / self._speed_m_s, NEVER_S)

        prices = []
        called_at = call_up(missing[self._which], drives_s[:, self._which])
        for (costs, chosen), stops, moments in zip(spares, goals, called_at, strict=True):
            due = np.arange(len(moments)), moments
            need_s = _time_s(efforts_to_see(costs, self.reaches[:, self._which[due]]))
            to_agent_s = along_s[stops] + _time_s(costs[range(len(stops)), stops])  # from the goal of each move
            trail_s = to_agent_s[:, None] + self._from_agent_s[due]
            if network.links.sight.building is not None and to_agent_s[chosen] >= NEVER_S:
                trail_s = need_s  # a link passes through a ceiling, so no robot can drive along the chain
            need_s += FORESIGHT_COSTS.trail * (need_s[chosen] > self._from_agent_s[due]) * (trail_s - need_s)

            weights = self._reserve * self._chances * self._discounts[due] * (moments >= 0)
            late_s = _late_s(need_s, FORESIGHT_COSTS.early * self._have_s[due])
            prices.append(FORESIGHT_COSTS.hopeless_s * np.log1p(late_s / FORESIGHT_COSTS.hopeless_s) @ weights)
        return prices


def price_lags(own_s: Float32s, others_s: Sequence[Float32s]) -> Floats:
    """The cost (c, p) of the two least lags on each path: lags[0] · least lag + lags[1] · second least lag.

    ``own_s`` (c, p) has the lags of one robot after each move. ``others_s`` has the lags (p,) of each other robot.
    """
    first_s, second_s = np.sort([*others_s, *np.full((2, own_s.shape[1]), NEVER_S)], axis=0)[:2]
    return np.asarray(
        FORESIGHT_COSTS.lags[0] * np.minimum(own_s, first_s)
        + FORESIGHT_COSTS.lags[1] * np.clip(own_s, first_s, second_s)
    )


def _time_s(efforts_s2: Float32s) -> Float32s:
    return np.asarray(np.sqrt(np.minimum(efforts_s2, NEVER_S**2)))


def _late_s(need_s: Float32s, have_s: Float32s) -> Float32s:
    """A smooth max(need_s - have_s, 0). It is above 0 for a robot that is just in time, because that is a risk."""
    return np.asarray(np.sqrt(np.sqrt(np.square(np.square(need_s)) + np.square(np.square(have_s)))) - have_s)
