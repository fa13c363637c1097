"""Chooses over which hosts a launcher that joins reaches the launcher of the run.

Each launcher offers its neighbours the route that works for it, as a list of all hosts on the way. Nobody takes a route
on which it lies itself, so there are no loops (path-vector routing, as in RFC 4271, section 9.1.2).

A pure core: it knows no clock or socket. Times are seconds.
"""

from __future__ import annotations

import math
from collections.abc import Iterable
from typing import Final, TypeAlias

HostRoute: TypeAlias = tuple[str, ...]
"""The launchers that pass a question on, the nearest first. Each has the name of its first peer. Empty: directly."""

COMPARE_S: Final = 1.0
"""Time between two comparisons of a route over other hosts with the offers, since a shorter one may have come."""

SHUNNED_S: Final = 5.0
"""A neighbour whose offer has brought no answer is the last choice for this long."""


class RouteChoice:
    """Picks the hosts over which a joining launcher reaches the launcher of the run.

    Args:
        name: of this launcher.
    """

    def __init__(self, name: str) -> None:
        self.route: HostRoute = ()
        """For the next question."""
        self.works = False
        """Whether the last question on that route was answered."""
        self._name = name
        self._is_untried_offer = False
        self._chosen_s = -math.inf
        self._failed_s: dict[HostRoute, float] = {}
        """First hop → when its offer has last brought no answer."""

    @property
    def offer(self) -> HostRoute | None:
        """The route that a neighbour would have over this launcher; None if there is none."""
        return (self._name, *self.route) if self.works else None

    def is_due(self, now_s: float) -> bool:
        """Whether to ask the neighbours for their offers. A direct link that works needs none."""
        return not self.works or (bool(self.route) and now_s - self._chosen_s >= COMPARE_S)

    def choose(self, offers: Iterable[HostRoute], now_s: float) -> None:
        """Take the shortest route, and keep the present one if it is as short. Without any, try the direct link."""
        self._chosen_s = now_s
        self._failed_s = {hop: at_s for hop, at_s in self._failed_s.items() if now_s - at_s < SHUNNED_S}
        routes = {route for route in offers if self._name not in route} | ({self.route} if self.works else set())

        def rank(route: HostRoute) -> tuple[float, int, bool, HostRoute]:
            return self._failed_s.get(route[:1], -math.inf), len(route), route != self.route, route

        best = min(routes, key=rank, default=())
        self.route, self.works = best, self.works and best == self.route
        self._is_untried_offer = bool(routes) and not self.works

    def note(self, route: HostRoute, now_s: float, *, answered: bool) -> None:
        """Take note of what has become of a question on a route."""
        if route != self.route:
            return
        if answered:
            self._failed_s.pop(route[:1], None)
        elif self._is_untried_offer:
            self._failed_s[route[:1]] = now_s
        self.works = answered
        self._is_untried_offer = False
