"""The role of a live peer. It interrupts a long wake-up, so that votes do not wait for the whole wake-up.

On a slow computer, the estimate, the steering, the leading and the reports together take a third of a lease. Without
interruptions, a vote would wait that long at both the sender and the receiver. After an interruption, the next wake-up
comes at once. It has a new time and pose, and goes on with the remaining components.
"""

from __future__ import annotations

import math
from collections.abc import Callable, Iterable, Iterator, Sequence
from typing import Final

from agents.belief.locating.shared_estimate import SharedEstimate
from agents.core.composite_role import Mind, Part
from agents.core.role import Effect, Event, WakeAt, Woken
from agents.leader.leadership import Leadership
from agents.robot.steering.steered_robot import SteeredRobot

SLICE_S: Final = 0.03
"""Duration after which a wake-up is interrupted."""

COSTLY: Final = (SharedEstimate, SteeredRobot, Leadership)
"""The only components after which a wake-up may be interrupted. Other components pass readings to their successors, and
these readings must stay fresh."""


class SlicedMind(Mind):
    """A :class:`Mind` that runs a wake-up in slices. ``now`` returns the mission time in seconds."""

    def __init__(self, parts: Sequence[Part], now: Callable[[], float]) -> None:
        super().__init__(parts)
        self._now = now
        self._done = 0
        self._has_started = False

    @property
    def is_interrupted(self) -> bool:
        """Whether some components still wait for their turn in a wake-up."""
        return self._done > 0

    def handle(self, event: Event, now_s: float) -> Iterable[Effect]:
        """Yield the effects of :meth:`Mind.handle`. After an interruption, request the next wake-up at once."""
        for effect in super().handle(event, now_s):
            yield WakeAt(now_s) if self._done and type(effect) is WakeAt else effect

    def _takers(self, event: Event) -> Iterable[Part]:
        return self._take_slice() if isinstance(event, Woken) else super()._takers(event)

    def _take_slice(self) -> Iterator[Part]:
        # The first wake-up is never interrupted, because each component's first event must be a wake-up.
        until_s = self._now() + SLICE_S if self._has_started else math.inf
        first = self._done
        self._done = 0
        self._has_started = True
        for done, part in enumerate(self.parts[first:], first + 1):
            yield part
            if isinstance(part, COSTLY) and self._now() > until_s:
                self._done = done
                return
