"""The leader's *book* of reserved areas, on which the whole argument against collisions between robots rests.

The leader grants each robot its reserved area, or ground, in ``grants`` messages.

1. A robot is always on ground that it holds, because it takes no command whose stopping track leaves that ground
   (:mod:`planning.guard.limits`). That is also true while it retreats (:mod:`agents.robot.steering.trail`).
2. The book has at least all that a robot holds: what the robot has last reported, and every grant that the report does
   not confirm yet. So a lost or late message frees nothing, and a silent robot keeps its ground.
3. The leader grants no ground that the book has for another robot. In a building it compares the areas across storeys
   and stairs (:mod:`planning.unfolding`).
4. Each ``grants`` message encloses a robot's ground in one capsule, with some room to grow. The leader grants only
   within the capsules of all messages since the last one that a majority has heard. A new leader first collects the
   last message of each voter of a majority. So the latest of these messages bounds every robot that the new leader does
   not hear.
5. A voter that has restarted has forgotten its last message. If a majority may have heard a message that no voter
   remembers, the new leader grants nothing until it has heard every robot, or an operator has freed the silent ones.

A robot that was pushed, or started beside another, stands on ground that it was never granted. The same can happen to a
robot beside the capsule that a new leader assumes for a silent robot. Such a robot is granted only a path out. That
path reaches no deeper into the other robot's ground than the robot already is.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence

import numpy as np

from agents.leader.reservations.accounts import MOST_OPEN, Account, Accounts, GroundNeed
from planning.building import Building
from planning.segments import NO_CAPSULES
from protocol.election.roster import Roster
from protocol.messages import Authority, Capsule, Grants, GroundReport

GROWTH_M = 0.8
"""Least room to grow that is added to the capsule around a robot's ground."""

GROWTH_PERIODS = 4.0
"""The room to grow also covers what a robot drives in this many control periods. That is the time until a majority has
heard of a grant, if one message is lost."""


class GroundBook:
    """The book of one leader's term.

    Args:
        authority: names epoch and leader.
        robots: all robots on the roster, by name.
        roster: says which voters are a majority.
        now_s: when the term begins.
        building: the building; None on a single floor.
    """

    def __init__(
        self,
        authority: Authority,
        robots: Mapping[str, GroundNeed],
        roster: Roster,
        now_s: float,
        building: Building | None = None,
    ) -> None:
        self.unbounded: tuple[str, ...] = ()
        """The robots that may be anywhere, because voters have restarted. Nothing is granted until this is empty."""
        self._epoch = authority.epoch
        self._leader = authority.leader
        self._sequence = 0
        self._needs = robots
        self._roster = roster
        self._accounts = Accounts(robots, now_s, building)
        for name, need in robots.items():
            self._accounts[name] = Account(np.array([(*need.start, *need.start, need.radius_m)]))
        self._heard: dict[str, int] = {}
        """Voter → the sequence of the last message of this term that it has heard."""
        self._remembering: set[str] = set()
        """The voters that have reported their last ``grants`` message, and have not lost it in a restart."""
        self._earlier: Grants | None = None
        """The latest ``grants`` message of an earlier leader that these voters have reported."""
        self._bounds: dict[int, Mapping[str, Capsule]] = {}
        """Sequence → the capsule of each robot, for the messages since the last that a majority has heard."""

    @property
    def is_wanted(self) -> bool:
        """Whether the next ``grants`` message is needed: a robot waits for it, or a majority has yet to confirm one."""
        return self._accounts.is_wanted or not self._known_bounds()

    def hear(self, voter: str, incarnation: int, report: GroundReport, now_s: float) -> None:
        """Enter a voter's report.

        Reports have to come in order, and none may come from an earlier process of the voter.
        """
        heard = report.heard
        answers = heard is not None and (heard.epoch, heard.leader) == (self._epoch, self._leader)
        if heard is not None and answers and heard.sequence <= self._sequence:
            self._heard[voter] = heard.sequence
            if not self._bounds and not report.has_forgotten:
                self._remembering.add(voter)
                self._earlier = max(filter(None, (report.earlier, self._earlier)), key=_number, default=None)
        else:
            heard = None

        if voter in self._accounts:
            self._accounts.enter(voter, incarnation, report, None if heard is None else heard.sequence, now_s)

    def is_silent(self, robot: str, now_s: float) -> bool:
        """Whether a robot has not answered for longer than its :attr:`GroundNeed.silent_s`."""
        return self._accounts.is_silent(robot, now_s)

    def grant(self, order: Sequence[str], now_s: float, freed: Collection[str] = ()) -> Grants:
        """Answer the robots' claims, and return the next ``grants`` message.

        Args:
            order: the robots that may be granted ground, the highest right of way first.
            now_s: the present time.
            freed: the robots that an operator has taken off the floor. Such a robot loses its ground once it is silent.
        """
        self._sequence += 1
        authority = Authority(epoch=self._epoch, leader=self._leader, sequence=self._sequence)

        accounts = self._accounts.items()
        gone = [name for name, one in accounts if name in freed and now_s > one.reported_s + self._needs[name].silent_s]
        if not self._bounds and not self._inherit(gone):
            return Grants(authority=authority, holdings=())
        for name in gone:
            self._accounts[name] = Account(NO_CAPSULES)

        known = self._known_bounds()
        # A robot is missing from the bounds if it was freed, and a majority has yet to hear that it is back.
        bounded = (name for name in order if known and all(name in one for one in known))
        bounds = {name: np.array([one[name] for one in known]) for name in bounded}
        growths_m = {name: self._growth_m(name, now_s) for name in self._accounts}
        holdings = self._accounts.grant(bounds, growths_m, self._sequence, now_s)

        self._bounds[self._sequence] = {one.robot: one.within for one in holdings}
        self._bounds.pop(self._sequence - MOST_OPEN, None)
        return Grants(authority=authority, holdings=holdings)

    def _inherit(self, gone: Collection[str]) -> bool:
        """Assume that each unheard robot holds all the ground that earlier leaders can have granted it.

        Returns False if that ground is unknown.
        """
        if not self._roster.is_majority(self._heard):
            return False

        unheard = {name: one for name, one in self._accounts.items() if one.heard < 0 and name not in gone}
        is_forgotten = self._roster.is_majority({*self._roster.voters} - self._remembering)
        self.unbounded = tuple(unheard) if is_forgotten else ()
        if self.unbounded:
            return False

        for name, account in unheard.items():
            if self._earlier is not None:
                within = [one.within for one in self._earlier.holdings if one.robot == name]
                account.holds = np.array(within, dtype=np.float64).reshape(-1, 5)
            elif len(account.unasked):
                account.holds = account.unasked  # in place of its start
        return True

    def _known_bounds(self) -> list[Mapping[str, Capsule]]:
        """The capsules of the last message that a majority has heard, and of all later messages.

        The list is empty if that message is too old.
        """
        known = self._roster.reached_by_majority(self._heard)
        if known not in self._bounds:
            return []
        self._bounds = {number: one for number, one in self._bounds.items() if number >= known}
        return [*self._bounds.values()]

    def _growth_m(self, name: str, now_s: float) -> float:
        """The room to grow for a robot's capsule; 0 for a robot that does not answer."""
        account = self._accounts[name]
        need = self._needs[name]
        # If the leader dies, its successor has only this capsule. So a leader that rests gets no room to grow.
        grows = account.heard >= 0 and (name != self._leader or account.claim is not None)
        return (grows and not self.is_silent(name, now_s)) * max(
            GROWTH_M, GROWTH_PERIODS * need.period_s * need.speed_m_s
        )


def _number(grants: Grants) -> tuple[int, int]:
    return grants.authority.epoch, grants.authority.sequence
