"""The component of a voter that restarts a person's track at the position that an operator gives."""

from __future__ import annotations

import math
from collections.abc import Iterable, Mapping

from agents.belief.team.order_ledger import OrderBook
from agents.belief.tracking.late_steps import LateSteps
from agents.core.role import Effect, Event


class PersonLocator:
    """Hands the latest ``locate`` for each person to that person's track. The feasible set is not affected.

    Args:
        book: has this voter's ledger.
        tracks: the tracks of the persons with steps, by the name that orders use. None is a person without a name.
        began_s: when the run began, seconds since 1970.
    """

    hears = frozenset({"order", "ledger"})
    next_s = math.inf

    def __init__(self, book: OrderBook, tracks: Mapping[str | None, LateSteps], began_s: float) -> None:
        self._book = book
        self._tracks = tracks
        self._began_s = began_s

    def handle(self, event: Event, now_s: float) -> Iterable[Effect]:  # noqa: ARG002 - it reads only the ledger
        """Pass the orders on. A track ignores an order that it has taken before."""
        for entry in self._book.ledger.locations:
            if (track := self._tracks.get(entry.order.agent)) is not None and entry.order.place is not None:
                track.place(entry.order.place, max(entry.given_ms / 1e3 - self._began_s, 0.0))
        return ()
