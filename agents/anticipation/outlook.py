"""The price of what comes after the next moves.

There will be other plans then, made with more knowledge. So for each place where the agent may be, it only counts how
long robots need to make a chain to it, beside the time that they have. The time that several robots need is the root of
the sum of their squares: a bit more than that of the slowest, so that each of them gains by coming nearer.
"""

from __future__ import annotations

from collections.abc import Sequence
from typing import Final

import numpy as np

from agents.anticipation.constants import PURSUIT
from agents.anticipation.forecast import Walks
from planning.arrays import Bools, Float32s, Floats, Ints
from planning.environment import Environment
from planning.environment.places_in_view import visible_places
from planning.readiness.effort import efforts_to_see
from planning.readiness.reserves import call_up, count_missing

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
    """

    def __init__(
        self, forecast: Walks, environment: Environment, places: Floats, speed_m_s: float, speed_ratio: float
    ) -> None:
        later_s, self._chances = np.array(PURSUIT.later_s), forecast.chances
        every = forecast.places.reshape(-1, 2)
        squares = np.round(every[:, 0] / SAME_M) + 1j * np.round(every[:, 1] / SAME_M)
        squares[environment.line_of_sight(places[0], every)] = np.inf  # all alike: they need no robot
        _, first, which = np.unique(squares, return_index=True, return_inverse=True)
        self._which: Ints = which.reshape(forecast.rested_s.shape)
        self.sees: Bools = np.ascontiguousarray(visible_places(every[first], places, environment.triangles).T)
        """(n, M) bool."""
        due_s = np.maximum(later_s - forecast.rested_s, 0.0).astype(np.float32)
        self._have_s = PURSUIT.grace_s + PURSUIT.pace * due_s
        self._from_agent_s = due_s / speed_ratio
        agent = forecast.during(slice(1)).middle
        last_leg_s = LAST_LEG * np.hypot(*(places - agent).T) / speed_m_s
        self._to_agent_s = np.where(environment.line_of_sight(agent, places), last_leg_s, NEVER_S)
        self._counts = np.exp(-due_s * max(speed_ratio - 1.0, 0.0) / PURSUIT.made_up_s)
        self._lasts_s = (np.gradient(later_s) * np.exp(-later_s / PURSUIT.fading_s)).astype(np.float32)

    def price(self, efforts_s2: Float32s) -> Floats:
        """The price (…,) of these efforts of chains to the targets, (…, M)."""
        need_s = _time_s(efforts_s2)[..., self._which]
        odds = np.square(np.square(need_s / self._have_s))
        worst_s = (self._counts * _late_s(need_s, self._have_s)).max(axis=-1)
        unready_s = (odds / (1.0 + odds) * self._lasts_s).sum(axis=-1)
        return np.asarray((PURSUIT.late * worst_s + PURSUIT.unready * unready_s) @ self._chances)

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
        for (costs, chosen), moments in zip(
            spares, call_up(missing[self._which], drives_s[:, self._which]), strict=True
        ):
            due = np.arange(len(moments)), moments
            need_s = _time_s(efforts_to_see(costs, self.sees[:, self._which[due]]))
            trail_s = (_time_s(costs) + self._to_agent_s).min(axis=1)[:, None] + self._from_agent_s[due]
            need_s += PURSUIT.trail * (need_s[chosen] > self._from_agent_s[due]) * (trail_s - need_s)
            weights = PURSUIT.reserve * self._chances * self._counts[due] * (moments >= 0)
            prices.append(_late_s(need_s, PURSUIT.early * self._have_s[due]) @ weights)
        return prices


def _time_s(efforts_s2: Float32s) -> Float32s:
    return np.asarray(np.sqrt(np.minimum(efforts_s2, NEVER_S**2)))


def _late_s(need_s: Float32s, have_s: Float32s) -> Float32s:
    """By how much one time exceeds another, rounded off: to be only just in time is a risk."""
    return np.asarray(np.sqrt(np.sqrt(np.square(np.square(need_s)) + np.square(np.square(have_s)))) - have_s)
