"""Chooses the hosts through which a joining launcher reaches the main launcher.

Each launcher offers its own working route to its neighbours, as a list of all hosts on the route. No launcher takes a
route on which it appears itself, so there are no loops (path-vector routing, as in RFC 4271, section 9.1.2).

This module uses no clock or socket. Times are in seconds.
"""

from __future__ import annotations

import math
from collections.abc import Iterable
from typing import Final, TypeAlias

HostRoute: TypeAlias = tuple[str, ...]
"""The launchers that forward a request, the nearest first. A launcher is named after its first peer. An empty route is
a direct link."""

COMPARE_S: Final = 1.0
"""Time between two comparisons of an indirect route with the offers, since a shorter route may have appeared."""

SHUNNED_S: Final = 5.0
"""If a neighbour's route has brought no reply, that neighbour is the last choice for this long."""


class RouteChoice:
    """Picks the hosts through which a joining launcher reaches the main launcher.

    Args:
        name: this launcher's name.
    """

    def __init__(self, name: str) -> None:
        self.route: HostRoute = ()
        """The route for the next request."""
        self.works = False
        """Whether the last request on that route was answered."""
        self._name = name
        self._is_untried_offer = False
        self._chosen_s = -math.inf
        self._failed_s: dict[HostRoute, float] = {}
        """First hop → the last time at which its offered route brought no reply."""

    @property
    def offer(self) -> HostRoute | None:
        """The route that a neighbour would have over this launcher; None if there is none."""
        return (self._name, *self.route) if self.works else None

    def is_due(self, now_s: float) -> bool:
        """Whether to ask the neighbours for their offers. No offers are needed while a direct link works."""
        return not self.works or (bool(self.route) and now_s - self._chosen_s >= COMPARE_S)

    def choose(self, offers: Iterable[HostRoute], now_s: float) -> None:
        """Take the shortest route, and prefer the present route in a tie. If there is no route, try the direct link."""
        self._chosen_s = now_s
        self._failed_s = {hop: at_s for hop, at_s in self._failed_s.items() if now_s - at_s < SHUNNED_S}
        routes = {route for route in offers if self._name not in route} | ({self.route} if self.works else set())

        def rank(route: HostRoute) -> tuple[float, int, bool, HostRoute]:
            return self._failed_s.get(route[:1], -math.inf), len(route), route != self.route, route

        best = min(routes, key=rank, default=())
        self.works = self.works and best == self.route
        self.route = best
        self._is_untried_offer = bool(routes) and not self.works

    def note(self, route: HostRoute, now_s: float, *, answered: bool) -> None:
        """Record whether a request on a route was answered."""
        if route != self.route:
            return
        if answered:
            self._failed_s.pop(route[:1], None)
        elif self._is_untried_offer:
            self._failed_s[route[:1]] = now_s
        self.works = answered
        self._is_untried_offer = False
