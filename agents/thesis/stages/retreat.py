"""Retreat: robots without a leader drive back along their past paths, towards where they were last heard.

The certificate of a motion holds wherever its members are within two successive stages (:mod:`planning.motion_plan`),
in whichever direction they drive. So a motion can be undone, by the mirrored rule of progress:

    no robot goes back into stage n before all have gone back through stage n + 2.

The robot that has come farthest goes first, and no relay leaves before the robots beyond it have passed.

Two things must be certain, and both need messages from the other robots:

- No robot may still drive forward and rely on progress that another robot is about to undo. So each robot first
  *turns*: it announces its retreat, and never drives forward again in this plan. A robot moves back only after all
  robots that it hears have announced their retreat.
- Every robot must be where the rule assumes. A robot that is silent, or follows another plan, may be elsewhere. The
  other robots go back past such a robot only if they keep clear of every position that it may have
  (:mod:`agents.thesis.stages.unheard_members`). So robots that are cut off from the team come back, alone or together.

A lost message only makes robots stand. A late message is safe too, because its sender can only have gone farther back
in the meantime.

Robots need not notice at the same time that nobody leads. No clocks are compared, because only stages count. The path
back is not certified again for the link to the person. Nor is it checked against robots that were lost before the plan
began and have moved since.
"""

from __future__ import annotations

import math
from collections import deque
from collections.abc import Callable, Collection, Sequence
from dataclasses import dataclass
from itertools import islice

from agents.hardware.path_follower import STANDING, Leg, distance_off, passed, straight_to
from agents.thesis.stages.tolerance import EXACT, BodyTolerance
from agents.thesis.stages.travelled_way import waypoints
from agents.thesis.stages.unheard_members import UnheardMembers
from protocol.messages import Point, Progress


@dataclass(frozen=True)
class Terms:
    """The facts about the other members that a robot needs to go back."""

    still: Collection[str]
    """The members of the robot's motions that never move."""
    silence_s: float
    """Time of silence after which a robot counts as unheard."""
    behind: Callable[[str], Sequence[Point]] = lambda _member: ()
    """Returns another member's past path from its last report, the latest position first."""


class Retreat:
    """One robot's retreat in one plan.

    Args:
        plan: epoch and number of the plan.
        others: all members of the motion except this robot and those that never move.
        unheard: tells where the unheard members may be.
        stage: the robot is at the beginning of this stage, or in the stage before.
        joined: the first stage in which the robot took part. Earlier, the robot stood at the beginning of that stage.
        pieces: the robot's paths through the stages before ``stage``, the latest first. Each path ends at the beginning
            of its stage. The first path starts at the robot's position, and the others at the end of their stage.
        position: the robot's present position.
        speed_m_s: speed of the retreat.
        silence_s: time of silence after which a robot counts as unheard.
        now_s: the present time.
        tolerance: the body's accuracy.
    """

    def __init__(
        self,
        plan: tuple[int, int],
        others: Collection[str],
        unheard: UnheardMembers,
        *,
        stage: int,
        joined: int = 0,
        pieces: Sequence[Sequence[Point]],
        position: Point,
        speed_m_s: float,
        silence_s: float,
        now_s: float,
        tolerance: BodyTolerance = EXACT,
    ) -> None:
        self._joined = joined
        self._stage = stage if stage > joined else 0
        """The robot is not beyond the beginning of this stage. A negative number means that the robot goes back through
        earlier plans."""
        self._plan = plan
        self._unheard = unheard
        self._pieces = deque(deque(piece) for piece in pieces)
        self._from = position
        """Start of the present straight piece."""
        self._speed_m_s = speed_m_s
        self._silence_s = silence_s
        self._tolerance = tolerance
        self._heard_s = dict.fromkeys(sorted(others), now_s)
        """Member → the time at which it was last heard; -inf if it has left the plan for good."""
        self._turned: dict[str, int] = {}
        """Member that has turned → the stage that it has announced."""

    @property
    def stage(self) -> int:
        """The stage that the robot announces. It is not beyond the beginning of this stage, and never will be again."""
        return max(self._stage, 0)

    @property
    def ahead(self) -> tuple[Point, ...]:
        """The waypoints of the path back, as far as they are remembered."""
        return waypoints(self._pieces)

    @property
    def present(self) -> tuple[Point, Point]:
        """Ends of the straight piece that the robot is on."""
        piece = self._pieces[0] if self._pieces else ()
        return self._from, piece[0] if piece else self._from

    def hear(self, member: str, progress: Progress | None, now_s: float) -> None:
        """Take note of another member's progress."""
        if self._heard_s.get(member, -math.inf) == -math.inf:
            return
        if progress is not None and (progress.epoch, progress.plan) > self._plan:
            self._heard_s[member] = -math.inf
        elif progress is not None and (progress.epoch, progress.plan) == self._plan:
            self._heard_s[member] = now_s
            if progress.retreat is not None:
                self._turned[member] = min(self._turned.get(member, progress.retreat), progress.retreat)

    def missing(self, now_s: float) -> tuple[str, ...]:
        """Return the members that the robot does not hear, or that have left the plan."""
        return tuple(name for name in self._heard_s if not self._hears(name, now_s))

    def describe(self, now_s: float) -> str:
        """Return a few words on what the robot does."""
        missing = self.missing(now_s)
        company = [name for name in self._heard_s if name not in missing]
        if awaited := [name for name in company if name not in self._turned]:
            return f"waiting to retreat together with {', '.join(awaited)}"
        if not self._pieces:
            return "retreated as far as possible"
        if in_way := [name for name in missing if not self._lets_pass(name, now_s)]:
            return f"holding, because {', '.join(in_way)} cannot be heard and may block the path back"
        if not self._may_go_on(now_s) and self._stage <= 0:
            return "holding, because other robots may block the path back"
        return f"retreating together with {', '.join(company)}" if company else "retreating alone"

    def steer(self, position: Point, now_s: float) -> Leg:
        """The leg to drive from here; it ends within the stage that the robot may be in."""
        while self._pieces and self._may_go_on(now_s):
            piece = self._pieces[0]
            if piece and self._tolerance.look_m:
                for _ in range(passed(self._from, tuple(piece), position, self._tolerance.arrival_m)):
                    self._from = piece.popleft()
            if not piece:
                self._pieces.popleft()
                self._stage = self._stage - 1 if self._stage - 1 != self._joined else 0
                continue
            if math.dist(position, piece[0]) >= self._tolerance.arrival_m:
                if distance_off(self._from, piece[0], position) > self._tolerance.astray_m:
                    return STANDING
                return straight_to(piece[0], position, self._speed_m_s, *islice(piece, 1, None))
            self._from = piece.popleft()
        return STANDING

    def _may_go_on(self, now_s: float) -> bool:
        """Whether the robot may go back through the next stage."""
        if self._stage <= 0 and not self._unheard.others_leave_room(self._stage, (self._from, *self._pieces[0])):
            return False
        return all(self._lets_pass(name, now_s) for name in self._heard_s)

    def _hears(self, member: str, now_s: float) -> bool:
        return now_s - self._heard_s[member] <= self._silence_s

    def _lets_pass(self, member: str, now_s: float) -> bool:
        """Whether one member allows the robot to go back into the previous stage."""
        turned = self._turned.get(member)
        if self._stage > 0 and self._hears(member, now_s):
            return turned is not None and turned <= self._stage + 1
        return self._unheard.leave_room(member, self._stage - 1, (self._from, *self._pieces[0]), turned)
