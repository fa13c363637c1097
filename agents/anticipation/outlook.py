"""The price of what comes after the next moves.

There will be other plans then, made with more knowledge. So for each place where the agent may be, it only counts how
long robots need to make a chain to it, beside the time that they have. The time that several robots need is the root of
the sum of their squares: a bit more than that of the slowest, so that each of them gains by coming nearer.
"""

from __future__ import annotations

from collections.abc import Sequence
from typing import Final

import numpy as np

from agents.anticipation.constants import PURSUIT, Urgency
from agents.anticipation.forecast import Walks
from planning.arrays import Bools, Float32s, Floats, Ints
from planning.environment import Environment
from planning.environment.places_in_view import visible_places
from planning.readiness.effort import efforts_to_see, least_sums
from planning.readiness.lateness import weigh_lateness
from planning.readiness.reserves import call_up, count_missing, follow_chain

SAME_M: Final = 0.5
"""Places of the agent in one square of this size are one target."""

LAST_LEG: Final = 1.2
"""The way from a place in sight to the agent counts so much more, as it may be too narrow to drive."""

NEVER_S: Final = 600.0
"""The time needed for a chain that cannot be made."""


class Outlook:
    """The M targets of a forecast, and when chains to them are due.

    Args:
        forecast: for the moments ``later_s`` of the constants.
        environment: the map in which robots see the agent.
        places: (n, 2) float, metres, map frame: where members can stand; the base station first.
        speed_m_s: of the robots.
        speed_ratio: that, divided by that of the agent.
        urgency: how much lateness costs.
    """

    def __init__(
        self,
        forecast: Walks,
        environment: Environment,
        places: Floats,
        speed_m_s: float,
        speed_ratio: float,
        urgency: Urgency,
    ) -> None:
        self._reserve = urgency.reserve
        later_s, self._chances = np.array(PURSUIT.later_s), forecast.chances
        every = forecast.places.reshape(-1, 2)
        squares = np.round(every[:, 0] / SAME_M) + 1j * np.round(every[:, 1] / SAME_M)
        squares[environment.line_of_sight(places[0], every)] = np.inf  # all alike: they need no robot
        _, first, which = np.unique(squares, return_index=True, return_inverse=True)
        self._which: Ints = which.reshape(forecast.rested_s.shape)
        self.sees: Bools = np.ascontiguousarray(visible_places(every[first], places, environment.triangles).T)
        """(n, M) bool."""
        due_s = np.maximum(later_s - forecast.rested_s, 0.0).astype(np.float32, order="C")
        self._have_s = urgency.grace_s + urgency.pace * due_s
        self._due_s, self._walks, self._places, self._speed_m_s = due_s, forecast.places, places, speed_m_s
        self._from_agent_s = due_s / speed_ratio
        agent = forecast.during(slice(1)).middle
        last_leg_m = LAST_LEG * np.hypot(*(places - agent).T)
        self._last_leg_m = np.where(environment.line_of_sight(agent, places), last_leg_m, np.inf)
        self._counts = np.exp(-due_s * max(speed_ratio - 1.0, 0.0) / PURSUIT.made_up_s)
        lasts_s, chances = np.gradient(later_s) * np.exp(-later_s / urgency.fading_s), forecast.chances[:, None]
        self._late = (urgency.late * self._counts * chances).astype(np.float32)
        self._unready = (PURSUIT.unready * lasts_s * chances).astype(np.float32)

    def price(self, efforts_s2: Float32s) -> Floats:
        """The price (c,) of these efforts of chains to the targets, (c, M)."""
        finite_s2 = np.minimum(efforts_s2.T, NEVER_S**2, order="C")
        return weigh_lateness(finite_s2, self._which, self._have_s, self._late, self._unready)

    def find_lags(self, chain: Ints, costs_s2: Sequence[Float32s]) -> tuple[list[Float32s], Floats]:
        """How long after the agent robots come to where each walk leaves the sight of the standing chain.

        Args:
            chain: the places of base station and relays.
            costs_s2: what each robot pays for the places after each move, (c, n).

        Returns:
            Seconds, (c, p), for each robot; and how much each walk counts, (p,).
        """
        hidden = ~np.asarray(self.sees[chain].any(axis=0))[self._which]
        due = np.arange(len(hidden)), np.maximum(hidden.argmax(axis=1), PURSUIT.lag_from)
        legs_s = np.linalg.norm(self._places[:, None] - self._walks[due], axis=2) / self._speed_m_s
        legs_s[~self.sees[:, self._which[due]]] = np.inf
        have_s = self._due_s[due] + PURSUIT.set_off_m / self._speed_m_s
        lags_s = [np.clip(least_sums(np.sqrt(own), legs_s) - have_s, 0.0, NEVER_S) for own in costs_s2]
        return lags_s, self._chances * self._counts[due] * hidden.any(axis=1)

    def price_reserves(self, visible: Bools, chain: Ints, spares: Sequence[tuple[Float32s, int]]) -> list[Floats]:
        """For each spare the price (c,) of coming too late to join the standing chain, after each of its moves.

        Args:
            visible: (n, n) bool: which places see each other.
            chain: the places of base station and relays.
            spares: what each pays for the places after each move, (c, n), and the move that it is making.
        """
        if not spares:
            return []
        missing = count_missing(visible, self.sees, chain, len(spares))
        drives_s = _time_s(efforts_to_see(np.array([costs[chosen] for costs, chosen in spares]), self.sees))
        prices = []
        along_m = follow_chain(self._places, visible, chain, self._last_leg_m, PURSUIT.astray)
        along_s = np.minimum((along_m + PURSUIT.set_off_m) / self._speed_m_s, NEVER_S)
        for (costs, chosen), moments in zip(
            spares, call_up(missing[self._which], drives_s[:, self._which]), strict=True
        ):
            due = np.arange(len(moments)), moments
            need_s = _time_s(efforts_to_see(costs, self.sees[:, self._which[due]]))
            to_agent_s = along_s[costs.argmin(axis=1)] + _time_s(costs.min(axis=1))  # from the goal of each move
            trail_s = to_agent_s[:, None] + self._from_agent_s[due]
            need_s += PURSUIT.trail * (need_s[chosen] > self._from_agent_s[due]) * (trail_s - need_s)
            weights = self._reserve * self._chances * self._counts[due] * (moments >= 0)
            late_s = _late_s(need_s, PURSUIT.early * self._have_s[due])
            prices.append(PURSUIT.hopeless_s * np.log1p(late_s / PURSUIT.hopeless_s) @ weights)
        return prices


def price_lags(own_s: Float32s, others_s: Sequence[Float32s]) -> Floats:
    """The price (c, p) of the two least lags on each walk, of a robot after each move (c, p) and of others, (p,)."""
    first_s, second_s = np.sort([*others_s, *np.full((2, own_s.shape[1]), NEVER_S)], axis=0)[:2]
    return np.asarray(
        PURSUIT.lags[0] * np.minimum(own_s, first_s) + PURSUIT.lags[1] * np.clip(own_s, first_s, second_s)
    )


def _time_s(efforts_s2: Float32s) -> Float32s:
    return np.asarray(np.sqrt(np.minimum(efforts_s2, NEVER_S**2)))


def _late_s(need_s: Float32s, have_s: Float32s) -> Float32s:
    """By how much one time exceeds another, rounded off: to be only just in time is a risk."""
    return np.asarray(np.sqrt(np.sqrt(np.square(np.square(need_s)) + np.square(np.square(have_s)))) - have_s)
