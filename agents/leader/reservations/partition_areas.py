"""The book of reserved areas (``ground``) for one partition of a team that drives on when it splits.

The book needs no majority. Its *keeper* is the leader or the acting leader of the partition. The book separates the
robots that the keeper hears, as :mod:`agents.leader.reservations.reserved_areas` does for a whole team. It promises
nothing about any other robot: the members avoid such robots with their scanners
(:mod:`agents.robot.perception.strangers`). So the book begins with the members' reports, and forgets a robot that has
fallen silent.

The keeper uses the same book as elected leader and as acting leader, so no robot stops when a lease lapses.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Final

from agents.leader.reservations.accounts import Account, Accounts, GroundNeed
from planning.building import Building
from planning.segments import NO_CAPSULES
from protocol.messages import GroundReport, Holding

SEQUENCES_HZ: Final = 1000.0
"""A book's sequence numbers start at the mission time multiplied by this rate. So a report that acknowledges a message
of an earlier book is never taken for an answer to this book."""


class PartBook:
    """The book of one voter, while that voter is the leader or the acting leader.

    Args:
        keeper: the name of that voter.
        robots: all robots on the roster, by name.
        now_s: mission time at which the book is opened.
        building: the building; None on a single floor.
    """

    def __init__(
        self, keeper: str, robots: Mapping[str, GroundNeed], now_s: float, building: Building | None = None
    ) -> None:
        self.sequence = self._first = max(round(SEQUENCES_HZ * now_s), 0)
        """The sequence number of the last message."""
        self._keeper = keeper
        self._needs = robots
        self._accounts = Accounts(robots, now_s, building)
        self._heard_s: dict[str, float] = {}

    @property
    def is_wanted(self) -> bool:
        """Whether any robot waits for the next ``grants`` message."""
        return self._accounts.is_wanted or any(one.heard < 0 and len(one.unasked) for one in self._accounts.values())

    def hear(self, voter: str, incarnation: int, report: GroundReport, now_s: float) -> None:
        """Enter a voter's report.

        Reports have to come in order, and none may come from an earlier process of the voter.
        """
        if voter not in self._needs:
            return

        heard = report.heard
        self._heard_s[voter] = now_s
        answers = heard is not None and heard.leader == self._keeper and self._first < heard.sequence <= self.sequence
        if voter not in self._accounts or (report.holds and not answers and self._accounts.is_silent(voter, now_s)):
            self._accounts[voter] = Account(NO_CAPSULES)  # the robot has left all its ground in this book
        self._accounts.enter(voter, incarnation, report, heard.sequence if heard and answers else None, now_s)

    def grant(self, order: Sequence[str], now_s: float) -> tuple[Holding, ...]:
        """The holdings of the next message. ``order`` has the robots that may drive, the highest right of way first."""
        self.sequence += 1
        for name in [one for one in self._accounts if now_s > self._heard_s[one] + self._needs[one].silent_s]:
            del self._accounts[name]
        bounds = {name: NO_CAPSULES for name in order if name in self._accounts}
        return self._accounts.grant(bounds, {}, self.sequence, now_s)
