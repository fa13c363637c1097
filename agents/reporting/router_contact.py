"""Tracks which routers this peer reaches, and which silent routers need an alarm.

Only routers that run Sightline are considered.

A router that dies also cuts off the routers behind it. So a silent router causes an alarm only if this peer still
reaches one of that router's last neighbours. Such a neighbour should hear the router.
"""

from __future__ import annotations

import math
from collections.abc import Callable, Collection, Iterable, Mapping, Sequence

from agents.core.briefing import Team
from agents.core.role import Effect, Event, Heard, PeerAppeared, PeerVanished
from agents.core.wording import describe_place
from agents.reporting.alarms import Concern
from planning.environment.named_rooms import Room
from protocol.messages import LinkReport, Point, Router, RouterStatus
from protocol.relaying.reception import HOLDS_S


class RouterContact:
    """Follows which routers one voter reaches.

    Args:
        team: has the routers.
        name: the name of this voter.
        carried: returns the routers that are still carried.
    """

    hears = frozenset({"links"})
    next_s = math.inf

    def __init__(self, team: Team, name: str, carried: Callable[[], Collection[str]]) -> None:
        self._team = team
        self._carried = carried
        self._reached = {name}
        self._neighbours: dict[str, set[str]] = {}
        """Router that has ever been reached → the peers to which it has last reported a link."""
        self._silent_s: dict[str, float] = {}
        """Peer → about when it last fell silent. A peer counts as gone only ``HOLDS_S`` after that."""

    @property
    def relays(self) -> list[str]:
        """The routers that are reached and no longer carried, in roster order."""
        return [name for name in self._team.routers if name in self._reached and name not in self._carried()]

    def handle(self, event: Event, now_s: float) -> Iterable[Effect]:
        """Note which peers appear and vanish, and the neighbours of each router."""
        if isinstance(event, Heard):
            sender = event.envelope.sender
            body = event.envelope.body
            if isinstance(body, LinkReport) and sender in self._team.routers:
                self._neighbours[sender] = {link.to for link in body.links if link.delivery}
        elif isinstance(event, PeerAppeared):
            self._reached.add(event.peer)
            if event.peer in self._team.routers:
                self._neighbours.setdefault(event.peer, set())
        elif isinstance(event, PeerVanished):
            self._reached.discard(event.peer)
            self._silent_s[event.peer] = now_s - HOLDS_S
        return ()

    def report(self, positions: Mapping[str, Point], put_down: Sequence[Router] = ()) -> tuple[RouterStatus, ...]:
        """The state of each router, given the known positions in metres, and the leader's list of dropped routers."""
        errors_m = {router.name: router.error_m for router in put_down}
        return tuple(
            RouterStatus(
                name=name,
                state="carried" if name in self._carried() else "put_down" if router.carried_by else "placed",
                is_heard=name in self._reached,
                position=positions.get(name),
                carrier=router.carried_by,
                error_m=errors_m.get(name, 0.0),
            )
            for name, router in self._team.routers.items()
        )

    def missed(self) -> list[str]:
        """The routers that should be heard and are not."""
        return [*filter(self._is_missed, self._team.routers)]

    def failures_s(self) -> list[float]:
        """When each missed router that was a relay fell silent."""
        return [self._silent_s[one] for one in self.missed() if one in self._silent_s and one not in self._carried()]

    def concerns(self, positions: Mapping[str, Point], rooms: Sequence[Room] = ()) -> list[Concern]:
        """One concern for each router that should be heard and is not, given the known positions in metres."""
        concerns = []
        for name in self.missed():
            text = f"lost contact with {name}" if name in self._neighbours else f"no contact with {name} yet"
            if name in positions:
                text += f"; position of this router: {describe_place(positions[name], rooms)}"
            concerns.append(Concern("router_silent", text, "check that the router has power and is in range", name))
        return concerns

    def _is_missed(self, router: str) -> bool:
        if router in self._reached:
            return False
        if router in self._carried():
            return self._team.routers[router].carried_by in self._reached
        relays = self._neighbours.get(router, set()).difference(self._team.persons, self._carried())
        return not relays or not relays.isdisjoint(self._reached)
