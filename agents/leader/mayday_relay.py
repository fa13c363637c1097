"""Lets the base station announce a person's call for help. Among several persons, the caller then comes first."""

from __future__ import annotations

import math
from collections.abc import Callable, Collection, Iterable, Sequence

from agents.core.role import Called, Effect, Event, Publish
from protocol.messages import Instruction, Mayday


class MaydayRelay:
    """Publishes each mayday, and enters it in the ledger of orders unless the ledger has it already.

    Args:
        persons: the names of the persons who can call.
        instructions: returns the instructions in force.
        tell_own: enters the mayday of a crew member in this voter's ledger, from where it spreads to the other voters.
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
        """Enter a mayday in the ledger, and publish it for other programs."""
        if not isinstance(event, Called) or event.person not in self._persons:
            return ()
        mayday = Mayday(agents=(event.person,))
        if Instruction(what="mayday", agent=event.person) not in self._instructions():
            self._tell_own(mayday)
        return (Publish(mayday),)
