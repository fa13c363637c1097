"""The price of what comes after the next moves.

There will be other plans then, made with more knowledge. So for each position where the person may be, the outlook only
compares the time that robots need to make a chain to it with the time that they have. The time that several robots need
is the root of the sum of their squares: a bit more than that of the slowest, so that each of them gains by coming
nearer.
"""

from __future__ import annotations

from collections.abc import Sequence
from typing import Final

import numpy as np

from agents.policies.foresight.constants import FORESIGHT_COSTS, Urgency
from agents.policies.foresight.network import StopNetwork
from agents.tracking.forecast import PathForecast
from planning.arrays import Bools, Float32s, Floats, Ints
from planning.readiness.effort import efforts_to_see, least_sums
from planning.readiness.lateness import weigh_lateness
from planning.readiness.reserves import call_up, count_missing, follow_chain

SAME_M: Final = 0.5
"""Positions of the person in one square of this size are one target."""

LAST_LEG: Final = 1.2
"""Factor for the path from a position in sight to the person, since that path may be too narrow to drive."""

NEVER_S: Final = 600.0
"""The time needed for a chain that cannot be made."""


class Outlook:
    """The M targets of a forecast, and when chains to them are due.

    Args:
        forecast: for the moments ``later_s`` of the constants.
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
        every = forecast.places.reshape(-1, 2)
        squares = np.round(every[:, 0] / SAME_M) + 1j * np.round(every[:, 1] / SAME_M)
        squares[to_agent.direct(places[0], every)] = np.inf  # all alike: they need no robot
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
        last_leg_m = LAST_LEG * to_agent.lengths_m(agent, places)
        self._last_leg_m = np.where(to_agent.direct(agent, places), last_leg_m, np.inf)
        self._counts = np.exp(-due_s * max(speed_ratio - 1.0, 0.0) / FORESIGHT_COSTS.made_up_s)
        lasts_s = np.gradient(later_s) * np.exp(-later_s / urgency.fading_s)
        chances = forecast.chances[:, None]
        self._late = (urgency.late * self._counts * chances).astype(np.float32)
        self._unready = (FORESIGHT_COSTS.unready * lasts_s * chances).astype(np.float32)

    def price(self, efforts_s2: Float32s) -> Floats:
        """The price (c,) of these efforts of chains to the targets, (c, M)."""
        finite_s2 = np.minimum(efforts_s2.T, NEVER_S**2, order="C")
        return weigh_lateness(finite_s2, self._which, self._have_s, self._late, self._unready)

    def find_lags(self, chain: Ints, costs_s2: Sequence[Float32s]) -> tuple[list[Float32s], Floats]:
        """How long after the person robots come to where each forecast path leaves the sight of the standing chain.

        Args:
            chain: the places of base station and relays.
            costs_s2: what each robot pays for the places after each move, (c, n).

        Returns:
            Seconds, (c, p), for each robot; and how much each walk counts, (p,).
        """
        hidden = ~np.asarray(self.reaches[chain].any(axis=0))[self._which]
        due = np.arange(len(hidden)), np.maximum(hidden.argmax(axis=1), FORESIGHT_COSTS.lag_from)
        legs_m = self._network.links.lengths_m(self._places[:, None], self._walks[due])
        legs_s = (legs_m / self._speed_m_s).astype(np.float32)
        legs_s[~self._near[:, self._which[due]]] = np.inf
        have_s = self._due_s[due] + FORESIGHT_COSTS.set_off_m / self._speed_m_s
        lags_s = [np.clip(least_sums(np.sqrt(own), legs_s) - have_s, 0.0, NEVER_S) for own in costs_s2]
        return lags_s, self._chances * self._counts[due] * hidden.any(axis=1)

    def find_chances_beyond(self, chain: Ints) -> Floats:
        """The chance (n,) that each stop sees the person at some moment at which the stops of a chain do not."""
        is_hidden = ~np.asarray(self.reaches[chain].any(axis=0))
        return np.asarray((self.reaches & is_hidden)[:, self._which].any(axis=2) @ self._chances)

    def price_reserves(self, chain: Ints, spares: Sequence[tuple[Float32s, int]]) -> list[Floats]:
        """For each spare the price (c,) of coming too late to join the standing chain, after each of its moves.

        Args:
            chain: the places of base station and relays.
            spares: what each pays for the places after each move, (c, n), and the move that it is making.
        """
        if not spares:
            return []
        missing = count_missing(self._network.linked, self.reaches, chain, len(spares))
        drives_s = _time_s(efforts_to_see(np.array([costs[chosen] for costs, chosen in spares]), self.reaches))
        prices = []
        network = self._network
        straight = (
            network.direct
            if network.links.radio is None and network.links.sight.building is None
            else network.stops.visible
        )
        along_m = follow_chain(self._places, straight, network.linked[chain], self._last_leg_m, FORESIGHT_COSTS.astray)
        along_s = np.minimum((along_m + FORESIGHT_COSTS.set_off_m) / self._speed_m_s, NEVER_S)
        for (costs, chosen), moments in zip(
            spares, call_up(missing[self._which], drives_s[:, self._which]), strict=True
        ):
            due = np.arange(len(moments)), moments
            need_s = _time_s(efforts_to_see(costs, self.reaches[:, self._which[due]]))
            to_agent_s = along_s[costs.argmin(axis=1)] + _time_s(costs.min(axis=1))  # from the goal of each move
            trail_s = to_agent_s[:, None] + self._from_agent_s[due]
            if network.links.sight.building is not None and to_agent_s[chosen] >= NEVER_S:
                trail_s = need_s  # the chain leads through a floor, where no robot can follow it
            need_s += FORESIGHT_COSTS.trail * (need_s[chosen] > self._from_agent_s[due]) * (trail_s - need_s)
            weights = self._reserve * self._chances * self._counts[due] * (moments >= 0)
            late_s = _late_s(need_s, FORESIGHT_COSTS.early * self._have_s[due])
            prices.append(FORESIGHT_COSTS.hopeless_s * np.log1p(late_s / FORESIGHT_COSTS.hopeless_s) @ weights)
        return prices


def price_lags(own_s: Float32s, others_s: Sequence[Float32s]) -> Floats:
    """The price (c, p) of the two least lags on each walk, of a robot after each move (c, p) and of others, (p,)."""
    first_s, second_s = np.sort([*others_s, *np.full((2, own_s.shape[1]), NEVER_S)], axis=0)[:2]
    return np.asarray(
        FORESIGHT_COSTS.lags[0] * np.minimum(own_s, first_s)
        + FORESIGHT_COSTS.lags[1] * np.clip(own_s, first_s, second_s)
    )


def _time_s(efforts_s2: Float32s) -> Float32s:
    return np.asarray(np.sqrt(np.minimum(efforts_s2, NEVER_S**2)))


def _late_s(need_s: Float32s, have_s: Float32s) -> Float32s:
    """By how much one time exceeds another, rounded off: to be only just in time is a risk."""
    return np.asarray(np.sqrt(np.sqrt(np.square(np.square(need_s)) + np.square(np.square(have_s)))) - have_s)
