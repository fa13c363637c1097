"""Tracks which routers are still carried, and which have been put down. A carried router is not a relay.

Each carrier repeats ``router_down`` for the rest of the mission, so a restarted peer learns again of each drop.
"""

from __future__ import annotations

import math
from collections.abc import Iterable, Sequence
from typing import Final, NamedTuple

from agents.core.briefing import Team
from agents.core.role import Effect, Event, Heard, Publish
from protocol.messages import DeploymentOrder, Point, RouterDown

SOON_S = 0.5
"""Interval at which a carrier repeats a report that is younger than ``REPEAT_S``."""

REPEAT_S = 3.0
"""Interval at which a carrier repeats an older report."""

PAUSE_S: Final = 5.0
"""A request for a router that is repeated within this time counts as the same request. A request pauses if the link
improves while the person walks to a wall. That walk takes up to this time."""


class PutDown(NamedTuple):
    """The time (this peer's clock) and position (metres, map frame; None if unknown) of a router's drop."""

    time_s: float
    position: Point | None = None


class Asked(NamedTuple):
    """A request for a router: its time, the person's estimated position at that time, and the path behind them."""

    time_s: float
    position: Point
    error_m: float
    trail: Sequence[Point]


class CarriedRouters:
    """Keeps one peer's knowledge of the routers that persons and robots carry. Reports the peer's own drops."""

    hears = frozenset({"router_down", "deployment"})

    def __init__(self, team: Team) -> None:
        numbers = range(1, team.nodes_per_robot + 1)
        self.carriers = {name: one.carried_by for name, one in team.routers.items() if one.carried_by}
        """Router → its carrier at the start."""
        self.carriers |= {f"{robot}_node{number}": robot for robot in team.robots for number in numbers}
        self.down: dict[str, PutDown] = {}
        self.asked: dict[str, Asked] = {}
        """Router → this peer's last request for that router, as it was first made."""
        self._repeated_s: dict[str, float] = {}
        """Router → the time at which this peer last repeated its request for that router."""
        self._reports_s: dict[str, float] = {}
        """Router that this peer has put down → the time of the next report of that drop."""

    @property
    def next_s(self) -> float:
        """The time at which the next report is due."""
        return min(self._reports_s.values(), default=math.inf)

    @property
    def names(self) -> frozenset[str]:
        """The routers that are still carried."""
        return frozenset(self.carriers.keys() - self.down.keys())

    def next_of(self, carrier: str) -> str | None:
        """The router that a person or robot puts down next; None if they have none left."""
        return next((name for name, by in self.carriers.items() if by == carrier and name not in self.down), None)

    def last_down_s(self, carrier: str) -> float:
        """Return the time at which a person or robot last put a router down; minus infinity if they have not."""
        return max((one.time_s for name, one in self.down.items() if self.carriers[name] == carrier), default=-math.inf)

    def note_request(self, router: str, asked: Asked) -> None:
        """Note an advice that asks for a router. The person chooses a spot near where they first read the advice."""
        if asked.time_s > self._repeated_s.get(router, -math.inf) + PAUSE_S:
            self.asked[router] = asked
        self._repeated_s[router] = asked.time_s

    def put_down(self, router: str, how: PutDown) -> None:
        """Note that this peer has put a router down. Only the first call for a router counts."""
        if router not in self._reports_s:
            self.down[router] = how
            self._reports_s[router] = -math.inf

    def handle(self, event: Event, now_s: float) -> Iterable[Effect]:
        """Receive a carrier's report or the leader's list, or publish the reports that are due."""
        if isinstance(event, Heard):
            body = event.envelope.body
            if isinstance(body, RouterDown) and self.carriers.get(body.router) == event.envelope.sender:
                self.down.setdefault(body.router, PutDown(now_s - body.age_s, body.position))
            for node in body.nodes if isinstance(body, DeploymentOrder) else ():  # the carrier may have failed
                if node.name in self.carriers:
                    self.down.setdefault(node.name, PutDown(-math.inf, None if node.error_m else node.position))
            return
        for router in [name for name, due_s in self._reports_s.items() if now_s >= due_s]:
            time_s, position = self.down[router]
            age_s = max(now_s - time_s, 0.0)
            self._reports_s[router] = now_s + (SOON_S if age_s < REPEAT_S else REPEAT_S)
            yield Publish(RouterDown(router=router, position=position, age_s=round(age_s, 1)))
