"""The leader's book of ground, on which the whole argument against collisions rests.

1. A robot is always on ground that it holds, because it takes no command whose stopping track leaves that ground
   (:mod:`planning.guard.limits`). That is also true while it retreats (:mod:`agents.steering.trail`).
2. The book has at least all that a robot holds: what the robot has last reported, and every grant that the report does
   not name yet. So a lost or late message frees nothing, and a silent robot keeps its ground.
3. The leader grants no ground that the book has for another robot. In a building it compares them in true space
   (:mod:`planning.unfolding`).
4. Each ``grants`` message encloses a robot's ground in one capsule, with some room to grow. The leader grants only
   within the capsules of all messages since the last one that a majority has heard. A new leader first collects the
   last message of each voter of a majority. So the latest of these bounds every robot that it does not hear.
5. A voter that has restarted has forgotten its last message. If a majority may have heard a message that no voter
   remembers, the new leader grants nothing until it has heard every robot, or an operator has freed the silent ones.

A robot that was pushed, or started beside another, stands on ground that it was never granted. So may a robot beside
the capsule that a new leader assumes for a silent one. It gets only a way out, which reaches no deeper into the other's
ground than the robot does already.
"""

from __future__ import annotations

import math
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Final, NamedTuple

import numpy as np

from agents.briefing import Rates, Team
from agents.scene.body import SteeredBody
from planning.arrays import Floats
from planning.building import Building
from planning.paths.polyline import length
from planning.segments import NO_CAPSULES
from planning.steering.grounds import LEEWAY_M, enclose, grant_claim
from planning.unfolding import Unfolding, into_layer_of
from protocol.election.roster import Roster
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
    """The radius of the ground that the robot needs around each position, at most."""
    speed_m_s: float
    period_s: float
    """The time between two of its reports."""

    @property
    def silent_s(self) -> float:
        """After so long without an answer the robot counts as silent."""
        return max(SILENT_S, SILENT_PERIODS * self.period_s)


def ground_needs(team: Team, rates: Rates) -> dict[str, GroundNeed]:
    """What the leader knows of each robot of a team."""
    bodies = {name: SteeredBody.of(robot, team.door_radii, rates) for name, robot in team.robots.items()}
    return {
        name: GroundNeed(team.starts[name], one.ground_m, one.top_m_s, one.period_s) for name, one in bodies.items()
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
    incarnation: int = -1
    heard: int = -1
    """The sequence of the last message that it has answered."""
    answered_s: float = -math.inf
    reported_s: float = -math.inf
    """When it has last answered a new message, and when it has last said what it holds."""
    claim: Floats | None = None
    radius_m: float = 0.0
    """The radius of the ground that the robot reports standing on."""

    @property
    def ground(self) -> Floats:
        return np.concatenate([self.holds, self.unasked, *self.open_grants.values()])


class GroundBook:
    """The book of one term.

    Args:
        authority: names epoch and leader.
        robots: all on the roster, by name.
        roster: says which voters are a majority.
        now_s: when the term begins.
    """

    def __init__(
        self,
        authority: Authority,
        robots: Mapping[str, GroundNeed],
        roster: Roster,
        now_s: float,
        building: Building | None = None,
    ) -> None:
        self._building = building
        self.unbounded: tuple[str, ...] = ()
        """The robots that may be anywhere, as voters have restarted. Nothing is granted while there are any."""
        self._epoch, self._leader, self._sequence = authority.epoch, authority.leader, 0
        self._needs, self._roster, self._began_s = robots, roster, now_s
        self._accounts = {
            name: _Account(np.array([(*one.start, *one.start, one.radius_m)])) for name, one in robots.items()
        }
        self._heard: dict[str, int] = {}
        """Voter → the sequence of the last message of this term that it has heard."""
        self._remembering: set[str] = set()
        """The voters that have told the last message that they have ever heard."""
        self._earlier: Grants | None = None
        """The latest of those messages."""
        self._bounds: dict[int, Mapping[str, Capsule]] = {}
        """Sequence → the capsule of each robot, for the messages since the last that a majority has heard."""
        self._has_news = False

    @property
    def is_wanted(self) -> bool:
        """Whether anybody waits for the next message."""
        claims = (one.claim is not None for one in self._accounts.values())
        return self._has_news or not self._known_bounds() or any(claims)

    def hear(self, voter: str, incarnation: int, report: GroundReport, now_s: float) -> None:
        """Take a voter's report. Reports have to come in their order, and none of an earlier process."""
        heard, account = report.heard, self._accounts.get(voter)
        answers = heard is not None and (heard.epoch, heard.leader) == (self._epoch, self._leader)
        if heard is not None and answers and heard.sequence <= self._sequence:
            self._heard[voter] = heard.sequence
            if not self._bounds and not report.has_forgotten:
                self._remembering.add(voter)
                self._earlier = max(filter(None, (report.earlier, self._earlier)), key=_number, default=None)
        else:
            heard = None
        if account is None:
            return
        account.claim = None
        if not report.holds:
            return
        holds, account.reported_s = np.array(report.holds, dtype=np.float64), now_s
        if heard is None:
            account.unasked = holds  # it may still take the grants of another leader
            return
        if heard.sequence > account.heard or incarnation != account.incarnation:
            self._has_news |= self.is_silent(voter, now_s)
            account.answered_s = now_s
        account.holds, account.incarnation, account.heard = holds, incarnation, heard.sequence
        account.unasked = NO_CAPSULES
        account.open_grants = {number: one for number, one in account.open_grants.items() if number > heard.sequence}
        account.claim = np.array(report.claim, dtype=np.float64) if len(report.claim) > 1 else None
        account.radius_m = min(float(holds[0, 4]), self._needs[voter].radius_m + 0.01)

    def is_silent(self, robot: str, now_s: float) -> bool:
        """Whether a robot has not answered for long."""
        return now_s > max(self._accounts[robot].answered_s, self._began_s) + self._needs[robot].silent_s

    def grant(self, order: Sequence[str], now_s: float, freed: Collection[str] = ()) -> Grants:
        """The next message.

        Args:
            order: the robots that may be granted ground, by falling right of way.
            now_s: the present time.
            freed: the robots that an operator has taken off the floor. Those that are silent lose their ground.
        """
        self._sequence, self._has_news = self._sequence + 1, False
        authority = Authority(epoch=self._epoch, leader=self._leader, sequence=self._sequence)
        accounts = self._accounts.items()
        gone = [name for name, one in accounts if name in freed and now_s > one.reported_s + self._needs[name].silent_s]
        if not self._bounds and not self._inherit(gone):
            return Grants(authority=authority, holdings=())
        for name in gone:
            self._accounts[name] = _Account(NO_CAPSULES)
        bounds, granted = self._known_bounds(), {}
        grounds = {name: ground for name, account in self._accounts.items() if len(ground := account.ground)}
        for name in order if bounds else ():
            account = self._accounts[name]
            if now_s > account.reported_s + CLAIM_PERIODS * self._needs[name].period_s:
                account.claim = None
            if account.claim is None or len(account.open_grants) >= MOST_OPEN or self.is_silent(name, now_s):
                continue
            if any(name not in one for one in bounds):
                continue  # it was freed, and a majority has yet to hear that it is back
            others = [ground for other, ground in grounds.items() if other != name]
            within = np.array([one[name] for one in bounds])
            if self._building is not None:
                x, y = account.claim[0].tolist()
                around, reach_m = Unfolding(self._building, (x, y)), length(account.claim) + account.radius_m + LEEWAY_M
                others, within = [around.met(ground, reach_m) for ground in others], into_layer_of(within, x)
            taken = np.concatenate([NO_CAPSULES, *others])
            if len(capsules := grant_claim(account.claim, account.radius_m, taken, within)):
                granted[name] = account.open_grants[self._sequence] = capsules
                grounds[name] = np.concatenate([grounds[name], capsules])
        holdings = tuple(self._sum_up(name, ground, granted.get(name), now_s) for name, ground in grounds.items())
        self._bounds[self._sequence] = {one.robot: one.within for one in holdings}
        self._bounds.pop(self._sequence - MOST_OPEN, None)
        return Grants(authority=authority, holdings=holdings)

    def _inherit(self, gone: Collection[str]) -> bool:
        """Assume the most that earlier leaders can have granted to each unheard robot; False if that is not known."""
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
        """The capsules of the last message that a majority has heard, and of all since; none if that is too old."""
        known = self._roster.reached_by_majority(self._heard)
        if known not in self._bounds:
            return []
        self._bounds = {number: one for number, one in self._bounds.items() if number >= known}
        return [*self._bounds.values()]

    def _sum_up(self, name: str, ground: Floats, granted: Floats | None, now_s: float) -> Holding:
        account, silent = self._accounts[name], self.is_silent(name, now_s)
        # If the leader dies, its successor has only this capsule. So the leader's own has no room while it rests.
        grows = account.heard >= 0 and not silent and (name != self._leader or account.claim is not None)
        growth_m = max(GROWTH_M, GROWTH_PERIODS * self._needs[name].period_s * self._needs[name].speed_m_s)
        ax, ay, bx, by, radius_m = enclose(
            ground if self._building is None else into_layer_of(ground, ground[0, 0])
        ).tolist()
        return Holding(
            robot=name,
            within=(ax, ay, bx, by, round(radius_m + grows * growth_m, 2)),
            granted=() if granted is None else tuple(map(tuple, granted.tolist())),
            incarnation=0 if granted is None else account.incarnation,
            silent=silent,
        )


def _number(grants: Grants) -> tuple[int, int]:
    return grants.authority.epoch, grants.authority.sequence
