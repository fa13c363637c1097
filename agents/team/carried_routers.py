"""Which routers are still carried, and which have been put down. A router that is carried is no relay.

Each carrier repeats ``router_down`` for the rest of the mission, so a peer that restarts learns it again.
"""

from __future__ import annotations

import math
from collections.abc import Iterable, Sequence
from typing import Final, NamedTuple

from agents.briefing import Team
from agents.role import Effect, Event, Heard, Publish
from protocol.messages import DeploymentOrder, Point, RouterDown

SOON_S = 0.5
REPEAT_S = 3.0
"""A carrier repeats a new report at the first interval, and at the second when it is older than that."""

PAUSE_S: Final = 5.0
"""A request that returns within this time is still the same one. It pauses if the link improves while the person walks
to a wall, which takes up to this long."""


class PutDown(NamedTuple):
    """When a router was put down, by this peer's clock, and where; metres, map frame, or None if that is unknown."""

    time_s: float
    position: Point | None = None


class Asked(NamedTuple):
    """When a person was asked for a router, their estimated position then, and the path that they had come."""

    time_s: float
    position: Point
    error_m: float
    trail: Sequence[Point]


class CarriedRouters:
    """Keeps what one peer knows of the routers that persons and robots carry, and reports those that it puts down."""

    hears = frozenset({"router_down", "deployment"})

    def __init__(self, team: Team) -> None:
        numbers = range(1, team.nodes_per_robot + 1)
        self.carriers = {name: one.carried_by for name, one in team.routers.items() if one.carried_by}
        """Router → who carries it at the start."""
        self.carriers |= {f"{robot}_node{number}": robot for robot in team.robots for number in numbers}
        self.down: dict[str, PutDown] = {}
        self.asked: dict[str, Asked] = {}
        """Router → the beginning of this peer's last request for it."""
        self._repeated_s: dict[str, float] = {}
        """Router → when this peer last repeated that request."""
        self._reports_s: dict[str, float] = {}
        """Router that this peer has put down → when it reports that next."""

    @property
    def next_s(self) -> float:
        """When a report is due."""
        return min(self._reports_s.values(), default=math.inf)

    @property
    def names(self) -> frozenset[str]:
        """The routers that are still carried."""
        return frozenset(self.carriers.keys() - self.down.keys())

    def next_of(self, carrier: str) -> str | None:
        """The router that a person or robot puts down next; None if they have none left."""
        return next((name for name, by in self.carriers.items() if by == carrier and name not in self.down), None)

    def last_down_s(self, carrier: str) -> float:
        """When a person or robot last put a router down; minus infinity if they have not."""
        return max((one.time_s for name, one in self.down.items() if self.carriers[name] == carrier), default=-math.inf)

    def note_request(self, router: str, asked: Asked) -> None:
        """Note an advice that asks for a router. The person chooses the spot from where they first read it."""
        if asked.time_s > self._repeated_s.get(router, -math.inf) + PAUSE_S:
            self.asked[router] = asked
        self._repeated_s[router] = asked.time_s

    def put_down(self, router: str, how: PutDown) -> None:
        """Note that this peer has put a router down. Only the first call for a router counts."""
        if router not in self._reports_s:
            self.down[router] = how
            self._reports_s[router] = -math.inf

    def handle(self, event: Event, now_s: float) -> Iterable[Effect]:
        """Take in a carrier's report or the leader's list, or publish the reports that are due."""
        if isinstance(event, Heard):
            body = event.envelope.body
            if isinstance(body, RouterDown) and self.carriers.get(body.router) == event.envelope.sender:
                self.down.setdefault(body.router, PutDown(now_s - body.age_s, body.position))
            for node in body.nodes if isinstance(body, DeploymentOrder) else ():  # its carrier may have failed since
                if node.name in self.carriers:
                    self.down.setdefault(node.name, PutDown(-math.inf, None if node.error_m else node.position))
            return
        for router in [name for name, due_s in self._reports_s.items() if now_s >= due_s]:
            time_s, position = self.down[router]
            age_s = max(now_s - time_s, 0.0)
            self._reports_s[router] = now_s + (SOON_S if age_s < REPEAT_S else REPEAT_S)
            yield Publish(RouterDown(router=router, position=position, age_s=round(age_s, 1)))
