"""Advice by the person's last link as it is measured. It goes before all that the model foresees.

=======  ==================================================================================================
free     the link is good
back     it fails, so the person goes back until it holds
held     it has been weak or broken here, so the person waits for the robots that are on their way
limit    no robot is on its way, and none has gained anything: the person has to stay or turn back
=======  ==================================================================================================

After a break at a wall, the person goes on when the robots have become better placed, and not into the same break.
"""

from __future__ import annotations

import math
from typing import Final, Literal, TypeAlias

import numpy as np
from scipy.spatial.distance import cdist

from agents.situation.advice.breaks_ahead import AdviceRequest, BreaksAhead
from agents.team.link_margins import AMPLE_DB, FAILING_DB, GOOD_DB
from planning.arrays import Floats

Standing: TypeAlias = Literal["free", "back", "held", "limit"]

WEAK_DB: Final = 7.0
"""With less margin, the person is stopped."""

GAINED_DB, PROMISED_DB = 3.0, 2.0
"""The person goes on when the robots have gained so much around that place, and will gain no more than this. So they
wait once, and not at every step."""

AROUND_M: Final = 6.0
"""The break lies within this distance of where the person is thought to be."""

IDLE_S: Final = 4.0
"""The robots have so long to set off."""

PASSES_S, FORGOTTEN_S = 3.0, 60.0
"""A link that was only weak, or broke in the open, counts as restored when it has been ample for the first time. After
the second, a person at the limit may try again, because the building may have changed."""

OPEN_M, OPEN_DB = 2.5, 28.0
"""A break is in the open if the model expects this margin everywhere within this distance. No place explains it."""

LEFT_M: Final = 6.0
"""A person who is so far from that place has left it; twice as far unless their link has gained, as tracks jump."""

MOVED_M: Final = 1.0
"""What the model gains from a shorter move of a robot is no reason to go on."""


class LastLink:
    """Follows the last link of one person: a link by radio, or one by sight to robots that cannot follow."""

    def __init__(self) -> None:
        self.standing: Standing = "free"
        self.was_heard = False
        """Whether the link has been measured at all."""
        self._place = (math.inf, math.inf)
        self._around: Floats = np.empty((0, 2))
        """Positions near that place at which the link is weakest."""
        self._members: Floats = np.empty((0, 2))
        """Where base station and robots were when the person was stopped."""
        self._awaited_s = self._weak_s = -math.inf
        self._held_db = -math.inf
        """The best margin while the person has waited there."""
        self._may_pass = False
        """Whether the trouble may have been a passing one."""
        self.expects_robot = False
        """Whether a robot is on its way that will improve the link there."""

    def note(self, margin_db: float, request: AdviceRequest, breaks: BreaksAhead, now_s: float) -> None:
        """Take the margin of the person's best link, dB, and where everybody is."""
        self.was_heard, members = True, np.array([one.path[0] for one in request.members])
        if (self.standing == "free" and margin_db < WEAK_DB) or (self.standing != "back" and margin_db < FAILING_DB):
            self.standing, self._place, self._members = "held", request.position, members
            self._around, self._awaited_s = breaks.spots_near(request.position, AROUND_M), now_s
            self._held_db = -math.inf
            near_db = request.links.expected_margins_db(members[:, None], breaks.spots_near(request.position, OPEN_M))
            self._may_pass = margin_db >= FAILING_DB or bool(near_db.max(axis=0).min() >= OPEN_DB)
        self._weak_s = now_s if margin_db < AMPLE_DB else self._weak_s
        if margin_db < FAILING_DB or (self.standing == "back" and margin_db < 0.5 * (FAILING_DB + GOOD_DB)):
            self.standing, self._awaited_s = "back", now_s
        elif self.standing != "free":
            self.standing = self._judge(margin_db, request, members, now_s)

    def _judge(self, margin_db: float, request: AdviceRequest, members: Floats, now_s: float) -> Standing:
        goals = np.array([one.path[-1] for one in request.members])
        then_db, now_db, soon_db = (
            request.links.expected_margins_db(one[:, None], self._around).max(axis=0)
            for one in (self._members, members, goals)
        )
        is_weak = then_db <= np.quantile(then_db, 0.3)
        gained_db, promised_db = (now_db - then_db)[is_weak].mean(), (soon_db - now_db)[is_weak].mean()
        self.expects_robot = bool(promised_db >= PROMISED_DB)
        self._awaited_s = now_s if self.expects_robot else self._awaited_s
        has_gained = gained_db >= GAINED_DB and cdist(members, self._members).min(axis=1).max() >= MOVED_M
        self._held_db = self._held_db if self.standing == "limit" else max(self._held_db, margin_db)
        away_m = request.links.sight.space.distance_m(request.position, self._place)
        has_left = self.standing == "limit" and away_m > LEFT_M * (
            1.0 if margin_db >= self._held_db + GAINED_DB else 2.0
        )
        has_passed = now_s > self._weak_s + (PASSES_S if self._may_pass else FORGOTTEN_S)
        if margin_db >= GOOD_DB and (has_left or (not self.expects_robot and (has_gained or has_passed))):
            return "free"
        return "held" if now_s < self._awaited_s + IDLE_S and self.standing != "limit" else "limit"
