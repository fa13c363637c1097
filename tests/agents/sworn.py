"""An allegiance that believes every leader, so that tests of what obeys orders need no election."""

from __future__ import annotations

from agents.belief.team.election import Allegiance
from agents.belief.team.standing_orders import StandingOrders
from protocol.election.membership import Presence
from protocol.election.promises import StoredOrders
from protocol.messages import Authority, Term, Warrant

ORDER_LASTS_S = 3.0


class Sworn(Allegiance):
    """Obeys the order with the greatest (epoch, sequence), for three seconds from when it was heard."""

    confirmed_s = float("inf")
    term: Term | None = None
    """That the test has it lead in."""

    def __init__(self, name: str, incarnation: int = 0) -> None:
        self.name = name
        self.incarnation = incarnation
        self.instructed: StoredOrders | None = None
        self._last: Term | None = None
        self._until_s = float("-inf")
        self._order = (-1, -1)
        self.gone: set[str] = set()

    @property
    def followed(self) -> Term | None:
        return self._last

    @property
    def obeyed_until_s(self) -> float:
        return self._until_s

    def remember(self, instructed: StoredOrders) -> None:
        self.instructed = instructed

    def leads(self, _now_s: float) -> bool:
        return self.term is not None

    def obeyed(self, now_s: float) -> Term | None:
        return self._last if now_s < self._until_s else None

    def warrant(self, _now_s: float) -> Warrant | None:
        return None if self.term is None else Warrant(lease_s=1.0, marks=())

    def given_after_s(self, _warrant: Warrant) -> float:
        return float("-inf")

    def presence(self, peer: str) -> Presence:
        return Presence.GONE if peer in self.gone else Presence.PRESENT

    def is_there(self, peer: str, _incarnation: int) -> bool:
        return peer not in self.gone

    def take(
        self, _kind: str, authority: Authority, sender: str, incarnation: int, _warrant: Warrant, now_s: float
    ) -> str:
        order = (authority.epoch, authority.sequence)
        if order <= self._order:
            return "a newer order has already been accepted"
        self._order = order
        self._last = Term(epoch=authority.epoch, leader=sender, incarnation=incarnation)
        self._until_s = now_s + ORDER_LASTS_S
        return ""

    def note_obeyed(self, *_: float, **__: float) -> tuple[()]:
        return ()


def sworn(name: str) -> tuple[Sworn, StandingOrders]:
    """An allegiance, and the orders taken by it."""
    allegiance = Sworn(name)
    return allegiance, StandingOrders(allegiance)
