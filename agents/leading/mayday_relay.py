"""The part of the base station that announces a call for help, and has a crew's caller kept first."""

from __future__ import annotations

import math
from collections.abc import Callable, Collection, Iterable, Sequence

from agents.role import Called, Effect, Event, Publish
from protocol.messages import Instruction, Mayday


class MaydayRelay:
    """Publishes each call of a person, and enters it in the ledger unless it stands there.

    Args:
        persons: those who can call.
        instructions: returns the instructions that stand.
        tell_own: enters a call of a crew's person in this voter's ledger, from where it spreads.
    """

    hears = frozenset[str]()
    next_s = math.inf

    def __init__(
        self,
        persons: Collection[str],
        instructions: Callable[[], Sequence[Instruction]],
        tell_own: Callable[[Mayday], None],
    ) -> None:
        self._persons = persons
        self._instructions = instructions
        self._tell_own = tell_own

    def handle(self, event: Event, now_s: float) -> Iterable[Effect]:  # noqa: ARG002
        """Note a call, and tell programs of it."""
        if not isinstance(event, Called) or event.person not in self._persons:
            return ()
        mayday = Mayday(agents=(event.person,))
        if Instruction(what="mayday", agent=event.person) not in self._instructions():
            self._tell_own(mayday)
        return (Publish(mayday),)
