"""The book of ground of one part, in a team that may drive in parts. It needs no majority.

It keeps the robots that its keeper hears apart from each other, as the leader's book does
(:mod:`agents.steering.ground_book`). It promises nothing about any other robot: scanners keep the members from those
(:mod:`agents.scene.strangers`). So it begins with the members' reports, and forgets a robot that has fallen silent.
The same book serves while its keeper leads and while it acts, so a lease that lapses stops nobody.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Final

from agents.steering.ground_accounts import Account, Accounts, GroundNeed
from planning.building import Building
from planning.segments import NO_CAPSULES
from protocol.messages import GroundReport, Holding

SEQUENCES_HZ: Final = 1000.0
"""A book numbers its messages from this multiple of the time on. So no report answers one of an earlier book."""


class PartBook:
    """The book of one voter, from when it begins to lead or act until it does neither.

    Args:
        keeper: the name of that voter.
        robots: all on the roster, by name.
        now_s: mission time at which the book is opened.
        building: if the floor has storeys.
    """

    def __init__(
        self, keeper: str, robots: Mapping[str, GroundNeed], now_s: float, building: Building | None = None
    ) -> None:
        self.sequence = self._first = max(round(SEQUENCES_HZ * now_s), 0)
        """Of the last message."""
        self._keeper = keeper
        self._needs = robots
        self._accounts = Accounts(robots, now_s, building)
        self._heard_s: dict[str, float] = {}

    @property
    def is_wanted(self) -> bool:
        """Whether anybody waits for the next message."""
        return self._accounts.is_wanted or any(one.heard < 0 and len(one.unasked) for one in self._accounts.values())

    def hear(self, voter: str, incarnation: int, report: GroundReport, now_s: float) -> None:
        """Take a voter's report. Reports have to come in their order, and none of an earlier process."""
        if voter not in self._needs:
            return
        heard = report.heard
        self._heard_s[voter] = now_s
        answers = heard is not None and heard.leader == self._keeper and self._first < heard.sequence <= self.sequence
        if voter not in self._accounts or (report.holds and not answers and self._accounts.is_silent(voter, now_s)):
            self._accounts[voter] = Account(NO_CAPSULES)  # it has left all that it had here
        self._accounts.enter(voter, incarnation, report, heard.sequence if heard and answers else None, now_s)

    def grant(self, order: Sequence[str], now_s: float) -> tuple[Holding, ...]:
        """The holdings of the next message. ``order`` has the robots that may drive, by falling right of way."""
        self.sequence += 1
        for name in [one for one in self._accounts if now_s > self._heard_s[one] + self._needs[one].silent_s]:
            del self._accounts[name]
        bounds = {name: NO_CAPSULES for name in order if name in self._accounts}
        return self._accounts.grant(bounds, {}, self.sequence, now_s)
