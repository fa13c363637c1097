"""Keeps the leader's account of each robot's reserved area, and grants the robots' requests for more.

A *claim* is the path for which a robot requests a reserved area (``ground``). A *book* is a leader's set of accounts
(:mod:`agents.leader.reservations.reserved_areas`, :mod:`agents.leader.reservations.partition_areas`).

An account covers at least all the ground that its robot holds: the ground that the robot has last reported, and every
grant that this report does not acknowledge yet. Ground that is in one account is never granted to another robot.
Positions are metres in the map frame.
"""

from __future__ import annotations

import math
from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Final, NamedTuple

import numpy as np

from agents.core.briefing import Rates, Team
from agents.robot.perception.body import SteeredBody
from planning.arrays import Floats
from planning.building import Building
from planning.paths.polyline import length
from planning.segments import NO_CAPSULES
from planning.space import Space
from planning.steering.grounds import LEEWAY_M, enclose, grant_claim
from planning.unfolding import Unfolding
from protocol.messages import GroundReport, Holding, Point

CLAIM_PERIODS: Final = 3.5
"""A claim that is older than this many control periods is not granted."""

SILENT_S = 2.0
"""Least time without an answer after which a robot counts as silent."""

SILENT_PERIODS = 6.0
"""Least number of control periods without an answer after which a robot counts as silent."""

MOST_OPEN: Final = 12
"""A robot with this many unacknowledged grants gets no further grant. If a majority of the voters has missed this many
messages, no robot gets a grant."""


class GroundNeed(NamedTuple):
    """What the leader knows of a robot from the scenario. Metres, map frame."""

    start: Point
    radius_m: float
    """Greatest radius of the ground that the robot needs around each position."""
    speed_m_s: float
    period_s: float
    """The time between two of the robot's reports."""

    @property
    def silent_s(self) -> float:
        """The time without an answer after which the robot counts as silent."""
        return max(SILENT_S, SILENT_PERIODS * self.period_s)


def ground_needs(team: Team, rates: Rates) -> dict[str, GroundNeed]:
    """What the leader knows of each robot of a team."""
    bodies = {name: SteeredBody.of(robot, team.door_radii, rates) for name, robot in team.robots.items()}
    return {
        name: GroundNeed(team.starts[name], body.ground_m, body.top_m_s, body.period_s) for name, body in bodies.items()
    }


@dataclass(eq=False)
class Account:
    """The ground of one robot."""

    holds: Floats
    """The ground that the robot has last reported; before its first report, the ground that the leader assumes."""
    unasked: Floats = field(default_factory=lambda: NO_CAPSULES)
    """The ground that the robot reported while it had not yet heard this leader."""
    open_grants: dict[int, Floats] = field(default_factory=dict)
    """The grants that the robot has not acknowledged yet, by the sequence number of their messages."""
    incarnation: int = -1
    heard: int = -1
    """The sequence number of the last message that the robot has acknowledged."""
    answered_s: float = -math.inf
    """When the robot last acknowledged a new message."""
    reported_s: float = -math.inf
    """When the robot last reported its ground."""
    claim: Floats | None = None
    radius_m: float = 0.0
    """The radius of the ground around the robot's position, by its last report."""

    @property
    def ground(self) -> Floats:
        """(g, 5): all that the robot may hold."""
        return np.concatenate([self.holds, self.unasked, *self.open_grants.values()])


class Accounts(dict[str, Account]):
    """The account of each robot, by its name.

    Args:
        needs: what the leader knows of each robot on the roster.
        now_s: when the book is opened.
        building: the building; None on a single floor.
    """

    def __init__(self, needs: Mapping[str, GroundNeed], now_s: float, building: Building | None) -> None:
        super().__init__()
        self.has_news = False
        """Whether a robot that was silent has answered."""
        self._needs = needs
        self._began_s = now_s
        self._space = Space.of(building)

    @property
    def is_wanted(self) -> bool:
        """Whether any robot waits for the next ``grants`` message."""
        return self.has_news or any(one.claim is not None for one in self.values())

    def enter(self, robot: str, incarnation: int, report: GroundReport, answers: int | None, now_s: float) -> None:
        """Enter a robot's report into its account.

        ``answers`` is the sequence number of the message that the report acknowledges; None if it acknowledges no
        message of this book.
        """
        account = self[robot]
        account.claim = None
        if not report.holds:
            return

        holds = np.array(report.holds, dtype=np.float64)
        account.reported_s = now_s
        if answers is None:
            account.unasked = holds  # the robot may still take the grants of another leader
            return

        if answers > account.heard or incarnation != account.incarnation:
            self.has_news |= self.is_silent(robot, now_s)
            account.answered_s = now_s
        account.holds = holds
        account.incarnation = incarnation
        account.heard = answers
        account.unasked = NO_CAPSULES
        account.open_grants = {number: one for number, one in account.open_grants.items() if number > answers}
        account.claim = np.array(report.claim, dtype=np.float64) if len(report.claim) > 1 else None
        account.radius_m = min(float(holds[0, 4]), self._needs[robot].radius_m + 0.01)

    def is_silent(self, robot: str, now_s: float) -> bool:
        """Whether a robot has not answered for longer than its :attr:`GroundNeed.silent_s`."""
        return now_s > max(self[robot].answered_s, self._began_s) + self._needs[robot].silent_s

    def grant(
        self, bounds: Mapping[str, Floats], growths_m: Mapping[str, float], sequence: int, now_s: float
    ) -> tuple[Holding, ...]:
        """Answer the claims. Returns each robot's new grant, and one capsule that encloses all its ground.

        Args:
            bounds: the robots that may be granted ground, the highest right of way first. Each robot has capsules (b,
                5), and its grant has to lie within their intersection.
            growths_m: for each robot, how much is added to the radius of the enclosing capsule.
            sequence: the sequence number of the message.
            now_s: the present time.
        """
        self.has_news = False
        granted = {}
        grounds = {name: ground for name, account in self.items() if len(ground := account.ground)}

        for name, within in bounds.items():
            account = self[name]
            if now_s > account.reported_s + CLAIM_PERIODS * self._needs[name].period_s:
                account.claim = None
            if account.claim is None or len(account.open_grants) >= MOST_OPEN or self.is_silent(name, now_s):
                continue

            others = [ground for other, ground in grounds.items() if other != name]
            if len(capsules := self._find_free(account.claim, account.radius_m, others, within)):
                granted[name] = account.open_grants[sequence] = capsules
                grounds[name] = np.concatenate([grounds[name], capsules])

        return tuple(
            self._sum_up(name, ground, granted.get(name), growths_m.get(name, 0.0), now_s)
            for name, ground in grounds.items()
        )

    def _find_free(self, claim: Floats, radius_m: float, others: list[Floats], within: Floats) -> Floats:
        """The capsules along a claim that can be granted: clear of the ground of ``others``, and inside ``within``."""
        if (building := self._space.building) is not None:
            x, y = claim[0].tolist()
            around = Unfolding(building, (x, y))
            reach_m = length(claim) + radius_m + LEEWAY_M
            others = [around.met(ground, reach_m) for ground in others]
            within = self._space.project_capsules(within, (x, y))
        return grant_claim(claim, radius_m, np.concatenate([NO_CAPSULES, *others]), within)

    def _sum_up(self, name: str, ground: Floats, granted: Floats | None, growth_m: float, now_s: float) -> Holding:
        """One robot's entry in the ``grants`` message."""
        ax, ay, bx, by, radius_m = enclose(self._space.project_capsules(ground, (ground[0, 0], ground[0, 1]))).tolist()
        return Holding(
            robot=name,
            within=(ax, ay, bx, by, round(radius_m + growth_m, 2)),
            granted=() if granted is None else tuple(map(tuple, granted.tolist())),
            incarnation=0 if granted is None else self[name].incarnation,
            silent=self.is_silent(name, now_s),
        )
