"""The part of the base station that turns a call for help into an instruction to keep the caller first."""

from __future__ import annotations

import math
from collections.abc import Callable, Collection, Iterable, Sequence

from agents.role import Called, Effect, Event, Publish
from protocol.messages import Instruction, Mayday


class MaydayRelay:
    """Passes on each call of a person for whom no mayday stands.

    Args:
        persons: those whom an instruction can name.
        instructions: returns the instructions that stand.
        tell_own: enters a call in this voter's ledger, from where it spreads.
    """

    hears = frozenset[str]()
    next_s = math.inf

    def __init__(
        self,
        persons: Collection[str],
        instructions: Callable[[], Sequence[Instruction]],
        tell_own: Callable[[Mayday], None],
    ) -> None:
        self._crew, self._instructions, self._tell_own = persons, instructions, tell_own

    def handle(self, event: Event, now_s: float) -> Iterable[Effect]:  # noqa: ARG002
        """Note a call, and tell programs of it."""
        if not isinstance(event, Called) or event.person not in self._crew:
            return ()
        if Instruction(what="mayday", agent=event.person) in self._instructions():
            return ()
        mayday = Mayday(agents=(event.person,))
        self._tell_own(mayday)
        return (Publish(mayday),)
