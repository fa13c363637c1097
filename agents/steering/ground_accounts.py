"""What every book of ground keeps of each robot, and how it grants a claim. Positions are metres in the map frame.

An account has at least all that its robot holds: what the robot has last reported, and every grant that the report does
not name yet. No ground is granted that another account has.
"""

from __future__ import annotations

import math
from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Final, NamedTuple

import numpy as np

from agents.briefing import Rates, Team
from agents.scene.body import SteeredBody
from planning.arrays import Floats
from planning.building import Building
from planning.paths.polyline import length
from planning.segments import NO_CAPSULES
from planning.space import Space
from planning.steering.grounds import LEEWAY_M, enclose, grant_claim
from planning.unfolding import Unfolding
from protocol.messages import GroundReport, Holding, Point

CLAIM_PERIODS: Final = 3.5
"""An older claim is not granted."""

SILENT_S = 2.0
SILENT_PERIODS = 6.0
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
class Account:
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
        """(g, 5): all that the robot may hold."""
        return np.concatenate([self.holds, self.unasked, *self.open_grants.values()])


class Accounts(dict[str, Account]):
    """The account of each robot, by its name.

    Args:
        needs: of all robots on the roster.
        now_s: when the book is opened.
        building: if the floor has storeys.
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
        """Whether anybody waits for the next message."""
        return self.has_news or any(one.claim is not None for one in self.values())

    def enter(self, robot: str, incarnation: int, report: GroundReport, answers: int | None, now_s: float) -> None:
        """Take a robot's report. ``answers`` is the sequence of the message of this book that it names, if any."""
        account = self[robot]
        account.claim = None
        if not report.holds:
            return
        holds = np.array(report.holds, dtype=np.float64)
        account.reported_s = now_s
        if answers is None:
            account.unasked = holds  # it may still take the grants of another leader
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
        """Whether a robot has not answered for long."""
        return now_s > max(self[robot].answered_s, self._began_s) + self._needs[robot].silent_s

    def grant(
        self, bounds: Mapping[str, Floats], growths_m: Mapping[str, float], sequence: int, now_s: float
    ) -> tuple[Holding, ...]:
        """Answer the claims, and sum up all ground.

        Args:
            bounds: each robot that may be granted ground, by falling right of way → capsules (b, 5), within each of
                which that has to lie.
            growths_m: by how much the summary of a robot's ground is to be wider than that.
            sequence: of the message.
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
        if (building := self._space.building) is not None:
            x, y = claim[0].tolist()
            around = Unfolding(building, (x, y))
            reach_m = length(claim) + radius_m + LEEWAY_M
            others = [around.met(ground, reach_m) for ground in others]
            within = self._space.project_capsules(within, (x, y))
        return grant_claim(claim, radius_m, np.concatenate([NO_CAPSULES, *others]), within)

    def _sum_up(self, name: str, ground: Floats, granted: Floats | None, growth_m: float, now_s: float) -> Holding:
        ax, ay, bx, by, radius_m = enclose(self._space.project_capsules(ground, (ground[0, 0], ground[0, 1]))).tolist()
        return Holding(
            robot=name,
            within=(ax, ay, bx, by, round(radius_m + growth_m, 2)),
            granted=() if granted is None else tuple(map(tuple, granted.tolist())),
            incarnation=0 if granted is None else self[name].incarnation,
            silent=self.is_silent(name, now_s),
        )
