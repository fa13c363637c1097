"""The part of the base station that tells the leader who has called for help, so that the team keeps them first."""

from __future__ import annotations

import math
from collections.abc import Callable, Collection, Iterable, Sequence
from typing import Final

from agents.role import Called, Effect, Event, Publish, Woken
from protocol.messages import Instruction, Mayday

REPEAT_S: Final = 0.5


class MaydayRelay:
    """Repeats each call until it is among the leader's instructions. Its body wakes the mind often enough.

    Args:
        persons: those whom an instruction can name.
        instructions: returns the instructions that stand.
        tell_own: takes each message, too, as this peer may lead and does not hear itself.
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
        self._calling: list[str] = []
        self._told_s = -math.inf

    def handle(self, event: Event, now_s: float) -> Iterable[Effect]:
        """Note a call, and tell the leader of those that it has not taken."""
        if isinstance(event, Called) and event.person in self._crew and event.person not in self._calling:
            self._calling.append(event.person)
        if not self._calling or not isinstance(event, Called | Woken) or now_s < self._told_s + REPEAT_S:
            return ()
        standing = self._instructions()
        self._calling = [name for name in self._calling if Instruction(what="mayday", agent=name) not in standing]
        if not self._calling:
            return ()
        self._told_s, mayday = now_s, Mayday(agents=tuple(self._calling))
        self._tell_own(mayday)
        return (Publish(mayday),)
