"""Publishes the position of an agent that is a real robot: message ``intent``."""

from __future__ import annotations

from collections.abc import Callable, Iterable

from agents.belief.team.self_report import SelfReport
from agents.core.briefing import Person, Rates
from agents.core.role import Effect, Event, Record, Woken
from protocol.messages import Intent


class PoseReporter:
    """Publishes the agent's position and route. Without a trusted pose, it shows only that the peer is alive.

    Args:
        agent: gives the radius.
        rates: the rates of the reports.
        read: returns the driver's report at this wake-up; None if there is no trusted pose.
        now_s: the present time.
    """

    hears = frozenset[str]()

    def __init__(self, agent: Person, rates: Rates, read: Callable[[], Intent | None], now_s: float) -> None:
        self._read = read
        self._report = SelfReport(rates, "tracked_agent", agent.radius_m, now_s)

    @property
    def next_s(self) -> float:
        """The time at which the next report is due."""
        return self._report.next_s

    def handle(self, event: Event, now_s: float) -> Iterable[Effect]:
        """Report when that is due."""
        if not isinstance(event, Woken):
            return ()
        if (intent := self._read()) is not None:
            return self._report.due(now_s, intent)
        unknown = Intent(position=event.position, velocity=(0.0, 0.0), mode="waiting")
        return [one for one in self._report.due(now_s, unknown, silent=True) if not isinstance(one, Record)]
