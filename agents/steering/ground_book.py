"""The leader's book of ground, on which the whole argument against collisions rests.

1. A robot is always on ground that it holds, because it takes no command whose stopping track leaves that ground
   (:mod:`agents.steering.limits`).
2. The book has at least all that a robot holds: what the robot has last reported, and every grant that the report does
   not name yet. So a lost or late message frees nothing, and a silent robot keeps its ground.
3. The leader grants no ground that the book has for another robot.
4. Each ``grants`` message encloses a robot's ground in one capsule, with some room to grow. The leader grants only
   within the capsules of all messages since the last one that a majority has heard. A new leader first collects the
   last message of each voter of a majority. So the latest of these bounds every robot that it does not hear.

A robot that was pushed, or started beside another, holds ground that was never granted. It gets only a way out.
"""

from __future__ import annotations

import math
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from typing import Final, NamedTuple

import numpy as np

from agents.mission import Mission
from agents.steering.body import SteeredBody
from agents.steering.snapshot import NO_CAPSULES
from planning.arrays import Floats
from planning.steering.grounds import enclose, grant_claim
from protocol.messages import Authority, Capsule, Grants, GroundReport, Holding, Point

GROWTH_M, GROWTH_PERIODS = 0.8, 4.0
"""The room to grow is at least so much, and what a robot drives in so many control periods: until a majority has heard
of a grant, with one message lost."""

CLAIM_PERIODS: Final = 3.5
"""An older claim is not granted."""

SILENT_S, SILENT_PERIODS = 2.0, 6.0
"""A robot that has not answered for so long, and for so many control periods, counts as silent."""

MOST_OPEN: Final = 12
"""The leader grants nothing more to a robot that has not answered so many grants, nor to anybody if a majority has not
heard so many messages."""


class GroundNeed(NamedTuple):
    """What the leader knows of a robot beforehand. Metres, map frame."""

    start: Point
    radius_m: float
    """Of the ground that the robot needs around each position, at most."""
    disc_m: float
    """The radius of its body."""
    speed_m_s: float
    period_s: float
    """The time between two of its reports."""
    stands_after_s: float
    """Longest time for which its body goes on when its process ends."""


def ground_needs(mission: Mission) -> dict[str, GroundNeed]:
    """Those of each robot of a mission."""
    bodies = {robot: SteeredBody.of(mission.for_robot(robot.name)) for robot in mission.robots}
    return {
        robot.name: GroundNeed(
            robot.start, body.ground_m, body.radius_m, body.top_m_s, body.period_s, body.stands_after_s
        )
        for robot, body in bodies.items()
    }


@dataclass(eq=False)
class _Account:
    """The ground of one robot."""

    holds: Floats
    """As last reported; before that, as assumed."""
    unasked: Floats = field(default_factory=lambda: NO_CAPSULES)
    """As reported while the robot had not heard this leader."""
    open_grants: dict[int, Floats] = field(default_factory=dict)
    """By the sequence of their messages."""
    former: Floats = field(default_factory=lambda: NO_CAPSULES)
    former_until_s: float = -math.inf
    """The ground of an earlier process of the robot, and until when its body may use that."""
    incarnation: int = -1
    heard: int = -1
    """The sequence of the last message that it has answered."""
    answered_s: float = -math.inf
    claim: Floats | None = None
    claimed_s: float = -math.inf
    radius_m: float = 0.0
    """Of the ground that it says that it stands on."""

    def ground(self, now_s: float) -> Floats:
        former = [self.former] if now_s < self.former_until_s else []
        return np.concatenate([self.holds, self.unasked, *self.open_grants.values(), *former])


class GroundBook:
    """The book of one term.

    Args:
        authority: names epoch and leader.
        robots: all on the roster, by name.
        majority: the number of voters that is one.
        now_s: when the term begins.
    """

    def __init__(self, authority: Authority, robots: Mapping[str, GroundNeed], majority: int, now_s: float) -> None:
        self._epoch, self._leader, self._sequence = authority.epoch, authority.leader, 0
        self._needs, self._majority, self._began_s = robots, majority, now_s
        self._accounts = {
            name: _Account(np.array([(*one.start, *one.start, one.radius_m)])) for name, one in robots.items()
        }
        self._heard: dict[str, int] = {}
        """Voter → the sequence of the last message of this term that it has heard."""
        self._earlier: Grants | None = None
        """The latest message of an earlier leader, until the book has been opened with it."""
        self._bounds: dict[int, Mapping[str, Capsule]] = {}
        """Sequence → the capsule of each robot, for the messages since the last that a majority has heard."""

    @property
    def is_wanted(self) -> bool:
        """Whether anybody waits for the next message."""
        return not self._known_bounds() or any(one.claim is not None for one in self._accounts.values())

    def hear(self, voter: str, incarnation: int, report: GroundReport, now_s: float) -> None:
        """Take a voter's report. Reports of one process have to come in their order."""
        heard, account = report.heard, self._accounts.get(voter)
        answers = heard is not None and (heard.epoch, heard.leader) == (self._epoch, self._leader)
        if heard is not None and answers and heard.sequence <= self._sequence:
            self._heard[voter] = heard.sequence
            if report.earlier is not None and not self._bounds:
                self._earlier = max(report.earlier, self._earlier or report.earlier, key=_number)
        else:
            heard = None
        if account is None or not report.holds:
            return
        holds = np.array(report.holds, dtype=np.float64)
        if heard is None:
            # It may still drive on the grants of another leader, or on those for its former process.
            account.unasked, account.claim = holds, None
            return
        if incarnation != account.incarnation and account.incarnation >= 0:
            account.former, account.former_until_s = account.ground(now_s), now_s + self._needs[voter].stands_after_s
        if heard.sequence > account.heard or incarnation != account.incarnation:
            account.answered_s = now_s
        account.holds, account.incarnation, account.heard = holds, incarnation, heard.sequence
        account.unasked = NO_CAPSULES
        account.open_grants = {number: one for number, one in account.open_grants.items() if number > heard.sequence}
        account.claim = np.array(report.claim, dtype=np.float64) if len(report.claim) > 1 else None
        account.claimed_s, account.radius_m = now_s, min(float(holds[0, 4]), self._needs[voter].radius_m + 0.01)

    def is_silent(self, robot: str, now_s: float) -> bool:
        """Whether a robot has not answered for long."""
        silent_s = max(SILENT_S, SILENT_PERIODS * self._needs[robot].period_s)
        return now_s > max(self._accounts[robot].answered_s, self._began_s) + silent_s

    def grant(self, order: Sequence[str], now_s: float) -> Grants:
        """The next message. Only the robots in ``order`` are granted anything, the first ones first."""
        self._sequence += 1
        authority = Authority(epoch=self._epoch, leader=self._leader, sequence=self._sequence)
        if len(self._heard) < self._majority:
            return Grants(authority=authority, holdings=())
        if not self._bounds:
            self._inherit()
        bounds, granted = self._known_bounds(), {}
        grounds = {name: account.ground(now_s) for name, account in self._accounts.items()}
        for name in order if bounds else ():
            account = self._accounts[name]
            if account.claim is not None and now_s > account.claimed_s + CLAIM_PERIODS * self._needs[name].period_s:
                account.claim = None
            if account.claim is None or len(account.open_grants) >= MOST_OPEN or self.is_silent(name, now_s):
                continue
            taken = np.concatenate([NO_CAPSULES, *(ground for other, ground in grounds.items() if other != name)])
            spare_m, within = account.radius_m - self._needs[name].disc_m, np.array([one[name] for one in bounds])
            if len(capsules := grant_claim(account.claim, account.radius_m, spare_m, taken, within)):
                granted[name] = account.open_grants[self._sequence] = capsules
                grounds[name] = np.concatenate([grounds[name], capsules])
        holdings = tuple(self._sum_up(name, ground, granted.get(name), now_s) for name, ground in grounds.items())
        self._bounds[self._sequence] = {one.robot: one.within for one in holdings}
        self._bounds.pop(self._sequence - MOST_OPEN, None)
        return Grants(authority=authority, holdings=holdings)

    def _inherit(self) -> None:
        """Assume the most that an earlier leader can have granted to each robot that has not answered."""
        for account in self._accounts.values():
            if account.heard < 0 and len(account.unasked):
                account.holds = account.unasked  # in place of its start
        for holding in () if self._earlier is None else self._earlier.holdings:
            if holding.robot in self._accounts and self._accounts[holding.robot].heard < 0:
                self._accounts[holding.robot].holds = np.array([*holding.way_back, holding.within], dtype=np.float64)
        self._earlier = None

    def _known_bounds(self) -> list[Mapping[str, Capsule]]:
        """The capsules of the last message that a majority has heard, and of all since; none if that is too old."""
        heard = sorted(self._heard.values(), reverse=True)
        known = heard[self._majority - 1] if len(heard) >= self._majority else -1
        if known not in self._bounds:
            return []
        self._bounds = {number: one for number, one in self._bounds.items() if number >= known}
        return [*self._bounds.values()]

    def _sum_up(self, name: str, ground: Floats, granted: Floats | None, now_s: float) -> Holding:
        account, silent = self._accounts[name], self.is_silent(name, now_s)
        # If the leader dies, its successor has only this capsule. So the leader's own has no room while it rests.
        grows = account.heard >= 0 and not silent and (name != self._leader or account.claim is not None)
        growth_m = max(GROWTH_M, GROWTH_PERIODS * self._needs[name].period_s * self._needs[name].speed_m_s)
        ax, ay, bx, by, radius_m = enclose(ground).tolist()
        return Holding(
            robot=name,
            within=(ax, ay, bx, by, round(radius_m + grows * growth_m, 2)),
            granted=() if granted is None else tuple(map(tuple, granted.tolist())),
            incarnation=0 if granted is None else account.incarnation,
            silent=silent,
        )


def _number(grants: Grants) -> tuple[int, int]:
    return grants.authority.epoch, grants.authority.sequence
