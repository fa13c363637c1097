"""The leader's account of one plan: how far the robots may go, and how far each has come.

As with a railway's movement authority, robots stop at the end of the released stages, whatever happens to the leader.

- A motion is in stages; no robot begins stage n + 2 before all have finished stage n (:mod:`planning.motion_plan`).
  Stages keep their numbers for as long as the plan lasts.
- Released stages never change. A *revision* keeps the released stages and replaces the later stages. It is planned from
  the positions where the released stages end. So robots that have not heard of a revision are merely late.
- The leader releases the stages that begin soon after the slowest robot's stage. It releases a few more if a robot
  would otherwise have to stand. So a robot that turns does not delay the others at once, and a new plan can still begin
  soon. If a robot waits a long time for the person, the robots that can leave it behind drive on.
- The leader releases new stages of a revision only after every robot has accepted the revision. So a refusal does no
  harm: all robots follow the revision that they accepted before, and stop at the end of its released stages.

*Finished* counts stages from 0 on, as in :class:`protocol.messages.Progress`.
"""

from __future__ import annotations

import math
from collections.abc import Collection, Iterator, Sequence
from itertools import islice, pairwise
from typing import Final

from msgspec import structs

from agents.belief.team.motion_message import end_stage, piece
from agents.core.records import Advance
from agents.hardware.path_follower import ASTRAY_M, distance_off
from agents.policies.onset import Onset
from protocol.messages import MemberWay, OrderedMotion, Point, Progress

HORIZON_S: Final = 0.3
"""A release covers the stages that begin up to this time after the slowest robot's stage. The braking time is added to
this horizon, because a robot slows down unless it knows early how far it may go."""

LEEWAY_S: Final = 1.5
"""Time by which a stage may be released earlier if a robot needs that stage. A two-wheeled body loses about this time
when it turns round. A longer time would delay new plans."""

PATIENCE_S: Final = 4.0
"""If the slowest robot is later than this, the other robots are released as far as they can go without it. Such a
release delays the next plan, and a new plan usually helps sooner. The value was measured on the maps ``office`` and
``maze``, with two-wheeled bodies."""

READY: Final = 0.8
"""Share of the horizon for which each robot should have released stages to drive. A robot briefly has less, because
reports take time."""


class MovementAuthority:
    """The account of one plan, which begins from a standstill.

    Args:
        epoch: epoch of the leader's authority.
        motion: the plan's motion; it starts at stage 0, where everybody stands, with nothing released.
        robots: the scheduled members that report progress; all other scheduled members never move.
    """

    def __init__(self, epoch: int, motion: OrderedMotion, robots: Collection[str]) -> None:
        self.epoch = epoch
        self.robots = tuple(sorted(robots))
        self._settled = -1
        """The last stage that the present revision leaves unchanged. No later stage is released until all robots accept
        that revision."""
        self._finished = dict.fromkeys(self.robots, 0)
        self._accepted = dict.fromkeys(self.robots, -1)
        self._take(motion)

    def _take(self, motion: OrderedMotion) -> None:
        self.motion = motion
        self._takes_s = {way.member: _durations(way) for way in motion.ways if way.scheduled}

    @property
    def released(self) -> int:
        """Number of the last released stage."""
        return self.motion.released

    @property
    def finished(self) -> int:
        """Number of stages that all have finished."""
        return min(self._finished.values(), default=self.released + 1)

    @property
    def over(self) -> bool:
        """Whether all have finished the last stage."""
        return self.finished >= end_stage(self.motion)

    @property
    def undecided(self) -> tuple[str, ...]:
        """Robots that have not yet accepted the present revision."""
        return tuple(robot for robot, revision in self._accepted.items() if revision < self.motion.revision)

    def hear(self, robot: str, progress: Progress) -> bool:
        """Note a robot's report, and return whether it is news. Old reports, and those of other plans, are ignored."""
        if robot not in self._finished or (progress.epoch, progress.plan) != (self.epoch, self.motion.plan):
            return False
        before = self._accepted[robot], self._finished[robot]
        self._accepted[robot] = max(before[0], min(progress.revision, self.motion.revision))
        self._finished[robot] = max(before[1], min(progress.finished, self.released + 1))
        return before != (self._accepted[robot], self._finished[robot])

    def release(self, horizon_s: float, gone_s: float = 0.0) -> bool:
        """Release the stages that begin within ``horizon_s`` after the slowest robot's stage, at full speed.

        If a robot then has too little to drive, the further stages that it needs are released too. For these stages,
        the horizon is extended by the longer of two times: :data:`LEEWAY_S`, and the slowest robot's lateness minus
        :data:`PATIENCE_S`.

        Args:
            horizon_s: the horizon of the release.
            gone_s: the time since the slowest robot's stage began.

        Returns:
            Whether this releases more stages than before.

        Complexity: O(k n) for k members and n stages.
        """
        soon = later = self.finished - 1
        latest_s = horizon_s + max(LEEWAY_S, gone_s - self._stage_s() - PATIENCE_S)
        for begin_s, _ in self._clock():
            if begin_s > latest_s:
                break
            later += 1
            if soon == later - 1 and begin_s <= horizon_s:
                soon = later
        if soon < later:
            soon = max(soon, min(later, self._needed(READY * horizon_s)))

        released = min(soon, self._settled if self.undecided else end_stage(self.motion) - 1)
        if released <= self.released:
            return False
        self.motion = structs.replace(self.motion, released=released)
        return True

    def _stage_s(self) -> float:
        """Duration of the slowest robot's stage at full speed."""
        stage = self.finished - self.motion.first_stage
        return max((takes_s[stage] for takes_s in self._takes_s.values() if stage < len(takes_s)), default=0.0)

    def _needed(self, drives_s: float) -> int:
        """The last stage that some robot begins within ``drives_s`` if it waits for nobody."""
        needed = -1
        first = self.motion.first_stage
        end = end_stage(self.motion)
        for robot, finished in self._finished.items():
            takes_s = self._takes_s[robot]
            left_s = drives_s
            for stage in range(finished, end):
                if left_s <= 0.0:
                    break
                if takes_s[stage - first] > 0.0:
                    needed = max(needed, stage)
                    left_s -= takes_s[stage - first]
        return needed

    def lead_s(self) -> float:
        """Duration of the released stages at full speed, from the beginning of the slowest robot's stage."""
        stages = self.released + 1 - self.finished
        return max((end_s for _, end_s in islice(self._clock(), stages)), default=0.0)

    def onset(self) -> Onset:
        """Return the start state of a revision, provided that nothing more is released until then."""
        end = self.released + 1 - self.motion.first_stage
        first = self.finished
        places = {way.member: way.waypoints[way.stages[end]] for way in self.motion.ways if way.scheduled}
        kept = _cut(self.motion, first, self.released) if first <= self.released else None
        backlog_s = {
            robot: sum(self._takes_s[robot][max(finished - self.motion.first_stage, 0) : end])
            for robot, finished in self._finished.items()
        }
        return Onset(self.motion.plan, self.motion.revision + 1, first, places, kept, backlog_s)

    def revise(self, motion: OrderedMotion, robots: Collection[str] = ()) -> None:
        """Replace the stages that are not released yet.

        Args:
            motion: comes from :meth:`Onset.continued`, with nothing released since.
            robots: the scheduled members that report progress. Give them if robots join the plan. A robot that joins
                stands still in all earlier stages.
        """
        for robot in set(robots) - set(self.robots):
            self._finished[robot] = motion.first_stage
            self._accepted[robot] = -1
        self.robots = tuple(sorted(self._finished))
        self._settled = self.released
        self._take(structs.replace(motion, released=self.released))

    def prune(self) -> None:
        """Forget the stages that all have finished, except the last stage of the motion."""
        first = min(self.finished, end_stage(self.motion) - 1)
        if first > self.motion.first_stage:
            self._take(_cut(self.motion, first, end_stage(self.motion) - 1))

    def advance(self) -> Advance:
        """A record of the releases and of everybody's progress."""
        motion = self.motion
        return Advance(
            epoch=self.epoch,
            plan=motion.plan,
            revision=motion.revision,
            released=motion.released,
            finished=dict(self._finished),
        )

    def way(self, robot: str) -> tuple[Point, ...]:
        """Return the path on which a silent robot may be: its present stage and all later stages that are released."""
        way = next(way for way in self.motion.ways if way.member == robot)
        end = self.released + 1 - self.motion.first_stage
        first = min(max(self._finished[robot] - self.motion.first_stage, 0), end)
        return way.waypoints[way.stages[first] : way.stages[end] + 1]

    def _clock(self) -> Iterator[tuple[float, float]]:
        """Yield the start and end of each stage at full speed, in seconds since the slowest robot's stage began.

        A stage begins when the first member that moves in it starts.
        """
        first = self.finished - self.motion.first_stage
        end = end_stage(self.motion) - self.motion.first_stage
        takes_s = list(self._takes_s.values())
        ready_s = [0.0] * len(takes_s)
        ended_s = before_s = 0.0
        """The end of the last stage, and the end of the stage before it."""

        for stage in range(first, end):
            begins_s = moves_s = math.inf
            ends_s = 0.0
            for member, own in enumerate(takes_s):  # runs at every report, and `if` is four times as fast as `min`
                time_s = ready_s[member]
                if time_s < before_s:
                    time_s = before_s
                if time_s < begins_s:
                    begins_s = time_s
                if own[stage] > 0.0:
                    if time_s < moves_s:
                        moves_s = time_s
                    time_s += own[stage]
                ready_s[member] = time_s
                if time_s > ends_s:
                    ends_s = time_s
            before_s = ended_s
            ended_s = ends_s
            yield begins_s if moves_s == math.inf else moves_s, ended_s


def way_from(
    epoch: int, motion: OrderedMotion, robot: str, ahead: Sequence[Point], progress: Progress | None
) -> tuple[Point, ...]:
    """Return the path ahead of a robot, from its last report and a motion that it may have accepted since.

    Released stages never change. So the robot's path in an earlier revision leads into its path in a later revision.

    Args:
        epoch: epoch of the motion.
        motion: the last motion ordered.
        robot: name of the robot.
        ahead: the path ahead in the robot's last report, from its position on.
        progress: the progress in that report.
    """
    way = next((way for way in motion.ways if way.member == robot and way.scheduled), None)
    known = (-1, -1, -1) if progress is None else (progress.epoch, progress.plan, progress.revision)
    if way is None or known >= (epoch, motion.plan, motion.revision):
        return tuple(ahead)

    if progress is None or known[:2] != (epoch, motion.plan):
        # The robot may have stopped on its reported path after an order to hold, and then have begun this motion. A
        # robot without a motion stands still, and accepts only a motion that starts at its position.
        for number, (a, b) in enumerate(pairwise((ahead[0], *ahead))):
            if distance_off(a, b, way.waypoints[0]) <= ASTRAY_M:
                return (*ahead[:number], *way.waypoints)
        return tuple(ahead) if progress is None or motion.first_stage == 0 else way.waypoints

    stage = min(max(progress.finished - motion.first_stage, 0), len(way.stages) - 1)
    later = way.waypoints[way.stages[stage] :]
    if progress.finished < motion.first_stage and later[0] in ahead:  # a path may pass a shared waypoint twice
        return (*ahead[: ahead.index(later[0])], *later)
    shared = next((number for number, place in enumerate(ahead) if place in later), len(ahead))
    return (*ahead[:shared], *later[later.index(ahead[shared]) if shared < len(ahead) else 0 :])


def _durations(way: MemberWay) -> list[float]:
    """Duration of each stage at full speed, seconds."""
    lengths_m = [sum(math.dist(p, q) for p, q in pairwise(piece(way, stage))) for stage in range(len(way.stages) - 1)]
    return [length_m / way.speed_m_s if length_m > 0.0 else 0.0 for length_m in lengths_m]


def _cut(motion: OrderedMotion, first: int, last: int) -> OrderedMotion:
    """Return the motion's stages from ``first`` to ``last``. Unscheduled members keep their whole paths."""
    begin = first - motion.first_stage
    end = last + 1 - motion.first_stage
    ways = []
    for way in motion.ways:
        marks = way.stages[begin : end + 1]
        if way.scheduled:
            ways.append(
                structs.replace(
                    way,
                    waypoints=way.waypoints[marks[0] : marks[-1] + 1],
                    stages=tuple(mark - marks[0] for mark in marks),
                )
            )
        else:
            ways.append(structs.replace(way, stages=(0, *[len(way.waypoints) - 1] * (end - begin))))
    return structs.replace(motion, first_stage=first, ways=tuple(ways))
