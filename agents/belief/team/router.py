"""The role of a router: it reports its links, shows that it is alive, and records where it stands.

The peer's relay forwards the messages (:mod:`protocol.relaying`), also while the router is carried. So a router needs
no state to do its job after a reboot. The voters decide whether to rely on the router. A router has no map, and this
module must not import compiled kernels or geometry.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable
from typing import TYPE_CHECKING

from agents.belief.links.link_meter import LinkMeter
from agents.core.periodic import Rhythm
from agents.core.records import Track
from agents.core.role import Effect, Event, Heard, Publish, Record, Woken
from protocol.messages import DeploymentOrder, Heartbeat, Point

if TYPE_CHECKING:
    from agents.core.briefing import Briefing, Rates
    from agents.core.composite_role import Part


class RouterReport:
    """Publishes a router's heartbeats, and records its track once it stands at a known position.

    Args:
        name: the router's name.
        rates: the rates of the heartbeats and the track.
        locate: returns the router's position in metres; None if the position is known only from the leader's orders.
        now_s: the present time.
    """

    hears = frozenset({"deployment"})

    def __init__(self, name: str, rates: Rates, locate: Callable[[], Point | None], now_s: float) -> None:
        self._name = name
        self._locate = locate
        self._tracking = Rhythm(1.0 / rates.control_hz, now_s)
        self._beating = Rhythm(1.0 / rates.heartbeat_hz, now_s)
        self._ordered: Point | None = None
        """Where the router has been put down, according to the leader."""

    @property
    def next_s(self) -> float:
        """The time at which the next record or heartbeat is due."""
        return min(self._tracking.next_s, self._beating.next_s)

    def handle(self, event: Event, now_s: float) -> Iterable[Effect]:
        """Note the router's position in the leader's order, and report when that is due."""
        if isinstance(event, Heard) and isinstance(order := event.envelope.body, DeploymentOrder):
            self._ordered = next((node.position for node in order.nodes if node.name == self._name), self._ordered)
        elif isinstance(event, Woken):
            position = self._locate() or self._ordered
            if self._tracking.due(now_s) and position is not None:
                yield Record(Track(role="router", position=position, velocity=(0.0, 0.0), radius_m=0.0, mode="arrived"))
            if self._beating.due(now_s):  # only users' programs need this; the peers know a router by its links
                yield Publish(Heartbeat(role="router", mode="waiting" if position is None else "arrived"), repeats=True)


def router_parts(
    briefing: Briefing,
    name: str,
    now_s: float,
    put_down_at: Callable[[], Point | None] = lambda: None,
    signals: Callable[[LinkMeter], Iterable[Part]] = lambda _: (),
) -> list[Part]:
    """Return the components of a router's role, in their order.

    Args:
        briefing: the mission's briefing.
        name: the router's name.
        now_s: the present time.
        put_down_at: returns where a simulated carrier has truly put the router down, in metres; None if it has not.
        signals: returns the components that give a meter the signal strengths of a simulated radio.
    """
    meter = LinkMeter(briefing.team, briefing.ranging, name, needs_sight=lambda: False)
    placed = briefing.team.routers[name].position
    return [*signals(meter), meter, RouterReport(name, briefing.rates, lambda: placed or put_down_at(), now_s)]
