"""Drives one robot's path in the team's motion, stage by stage.

The robot begins a stage if it has to wait for nobody (:mod:`agents.thesis.stages.team_progress`), and if the leader has
*released* the stage. Released stages never change. So robots that follow different revisions of a plan are still on
paths that all revisions share.
"""

from __future__ import annotations

import math
from collections.abc import Iterable

from agents.belief.team.motion_message import InvalidMotion, check, end_stage, piece
from agents.core.role import Compute
from agents.hardware.path_follower import PASSED_M, STANDING, Leg, distance_off, nearest_between, passed, straight_to
from agents.thesis.stages.retreat import Retreat, Terms
from agents.thesis.stages.team_progress import Precedences, TeamProgress
from agents.thesis.stages.tolerance import EXACT, BodyTolerance
from agents.thesis.stages.travelled_way import TravelledWay, waypoints
from agents.thesis.stages.unheard_members import UnheardMembers
from agents.thesis.stages.way_back import WayBack
from protocol.messages import MemberWay, OrderedMotion, Point, Progress


class StageFollower:
    """Follows one plan at a time, at full speed, as far as the releases and the other robots' progress allow.

    This class uses neither time nor orders. :class:`agents.thesis.stages.robot.Robot` decides which motions to accept,
    and when to stand.

    Args:
        name: this robot's name.
        speed_m_s: the robot's greatest speed; a motion may demand less.
        tolerance: the accuracy of the robot's body.
        start: the robot's position before its first plan. If None, the robot's pose at that time is used.
        precedences: says when the robot may leave others behind. If None, the robot waits for all others.
    """

    def __init__(
        self,
        name: str,
        speed_m_s: float,
        tolerance: BodyTolerance = EXACT,
        start: Point | None = None,
        precedences: Precedences | None = None,
    ) -> None:
        self._name = name
        self._speed_m_s = speed_m_s
        self._tolerance = tolerance
        self._place = self._settling = start
        """``_place`` is the position that the robot claimed last. ``_settling`` is the position that the robot has to
        reach before it drives on; None once it has been there."""

        self._plan = (-1, -1)
        """Epoch and number of the latest plan accepted."""
        self._motion: OrderedMotion | None = None
        self._ways: dict[str, MemberWay] = {}
        self._team = TeamProgress(name, precedences)
        self._halted = False

        self._finished = 0
        self._passed = 0
        """Number of waypoints passed in the present stage, not counting the stage's first waypoint."""
        self._released = -1
        self._allowed = -1
        """The last stage of this plan that a body with inertia has been allowed to begin."""

        self._travelled = TravelledWay()
        self._joined = 0
        """The first stage of this plan in which the robot took part. Earlier, the robot stood at the beginning of that
        stage."""
        self._left: tuple[OrderedMotion | None, Retreat | None] = (None, None)
        """The motion and the retreat that the robot was last told to forget."""
        self.retreat: Retreat | None = None
        """The robot's retreat. It exists from the moment at which the robot turns back until the robot forgets the
        plan."""

    @property
    def progress(self) -> Progress | None:
        """The progress to report to the others; None without a plan."""
        if self._motion is None:
            return None
        epoch, plan = self._plan
        back = None if self.retreat is None else self.retreat.stage
        return Progress(epoch=epoch, plan=plan, revision=self._motion.revision, finished=self._finished, retreat=back)

    @property
    def arrived(self) -> bool:
        """Whether the robot has finished all stages that it knows."""
        return self._motion is not None and self.retreat is None and self._finished == end_stage(self._motion)

    @property
    def target(self) -> Point | None:
        """The end of the robot's path; None without a plan."""
        if self._motion is None:
            return None
        ahead = self._ways[self._name].waypoints if self.retreat is None else self.retreat.ahead
        return ahead[-1] if ahead else None

    def remaining(self, position: Point) -> tuple[Point, ...]:
        """Return the rest of the robot's path, from ``position`` on; empty at the end."""
        if self._motion is None:
            return ()
        if self.retreat is not None:
            return (position, *self.retreat.ahead)
        way = self._ways[self._name]
        ahead = way.waypoints[way.stages[self._finished - self._motion.first_stage] + 1 + self._passed :]
        return (position, *ahead) if ahead else ()

    def is_in(self, epoch: int, motion: OrderedMotion) -> bool:
        """Whether the robot goes forward in the plan that a motion belongs to."""
        return self._motion is not None and self.retreat is None and (epoch, motion.plan) == self._plan

    def has(self, epoch: int, motion: OrderedMotion) -> bool:
        """Whether the robot follows this revision already. Repetitions of the message count as the same."""
        return self.is_in(epoch, motion) and self._motion is not None and motion.revision == self._motion.revision

    def halt(self) -> None:
        """Forget the plan. The robot stands, and may accept a new plan from now on."""
        if self._motion is not None:
            self._left = self._motion, self.retreat
        self._motion = None
        self.retreat = None
        self._halted = True
        self._settling = self._place

    def locate(self, position: Point) -> Point:
        """Return the position that the robot claims: the point of the present path segment nearest to its pose.

        A robot without a plan keeps the position at which it stopped. A robot that has left its path claims its pose. A
        robot without pose error and tracking error also claims its pose.
        """
        if self._tolerance.exact:
            return position
        if self._tolerance.look_m and self._settling is None:
            self._pass(position)
        place = self._place if self._motion is None else nearest_between(*self._present(), position)
        if place is None or math.dist(place, position) > self._tolerance.astray_m:
            place = position
            self._settling = None
        self._place = place
        return place

    def settle(self, position: Point) -> Leg:
        """Return the leg to the position that the robot claims; ``STANDING`` once the robot has been there.

        The robot stopped in the tube around its path (:mod:`agents.thesis.stages.tolerance`), so this leg stays within
        the tube. Afterwards the body is within the margin of the claimed position, and the next plan can begin there.
        """
        if self._tolerance.exact or self._settling is None:
            return STANDING
        if math.dist(position, self._settling) <= self._tolerance.arrival_m:
            self._settling = None
            return STANDING
        return straight_to(self._settling, position, self._speed_m_s)

    def behind(self, position: Point) -> tuple[Point, ...]:
        """Return the path along which the robot would retreat, the latest position first. O(n) for n waypoints."""
        motion, retreat = self._left if self._motion is None else (self._motion, self.retreat)
        if retreat is not None:
            return retreat.ahead
        return () if motion is None else waypoints(self._travelled.pieces(position, self._begun(motion)))

    def _begun(self, motion: OrderedMotion) -> tuple[Point, ...]:
        """The waypoints that the robot has passed in the present stage, including the stage's first waypoint."""
        way = self._ways[self._name]
        stage = self._finished - motion.first_stage
        return piece(way, stage)[: self._passed + 1] if stage < len(way.stages) - 1 else ()

    def turn_back(self, position: Point, now_s: float, terms: Terms) -> None:
        """Stop going forward in the present or last plan. From now on, :attr:`retreat` leads the robot back.

        This has no effect if the robot has had no plan, or is off its path.

        Args:
            position: the position that the robot claims.
            now_s: the present time.
            terms: the robot's knowledge of the other members.
        """
        if self._motion is None:
            self._motion, self.retreat = self._left
        if self._motion is None or self.retreat is not None or self.is_astray(position):
            return

        begun = self._begun(self._motion)
        begun = begun if len(begun) > 1 or (begun and math.dist(position, begun[0]) >= PASSED_M) else ()
        motion = self._motion
        self.retreat = Retreat(
            self._plan,
            {other.member for other in motion.ways if other.scheduled} - {self._name, *terms.still},
            UnheardMembers(self._name, motion, self._team.finished(), terms.behind),
            stage=self._finished + bool(begun),
            joined=self._joined,
            pieces=self._travelled.pieces(position, begun),
            position=position,
            speed_m_s=min(self._speed_m_s, self._ways[self._name].speed_m_s),
            silence_s=terms.silence_s,
            now_s=now_s,
            tolerance=self._tolerance,
        )

    def takes_part(self, motion: OrderedMotion) -> bool:
        """Whether a motion schedules this robot."""
        return any(way.member == self._name and way.scheduled for way in motion.ways)

    def object_to(self, epoch: int, motion: OrderedMotion, position: Point) -> str:
        """Return why the robot cannot accept a motion that schedules it; empty if it can.

        ``position`` is the position that the robot claims.

        Complexity: O(k m) for k paths of m waypoints.
        """
        try:
            check(motion)
        except InvalidMotion as problem:
            return str(problem)

        way = next(way for way in motion.ways if way.member == self._name)
        if self._motion is None or (epoch, motion.plan) != self._plan:
            if objection := self._object_to_plan(epoch, motion):
                return objection
            off_m = math.dist(position, way.waypoints[0])
        else:
            if self.retreat is not None:
                return f"{self._name} has already retreated from this plan"
            if objection := self._object_to_revision(self._motion, motion):
                return objection
            stage = self._finished - motion.first_stage
            if self._finished <= self._released:
                off_m = _distance_off(way, stage, self._passed, position)
            else:
                off_m = math.dist(position, way.waypoints[way.stages[stage]])

        return (
            f"the motion puts {self._name} {off_m:.2f} m from its actual position"
            if off_m > self._tolerance.astray_m
            else ""
        )

    def accept(self, epoch: int, motion: OrderedMotion) -> None:
        """Follow a motion from now on. :meth:`object_to` must have no objection to it."""
        is_new = self._motion is None or (epoch, motion.plan) != self._plan
        if is_new:
            self._travelled.begin(
                self.behind(next(way for way in motion.ways if way.member == self._name).waypoints[0])
            )
        self._ways = {way.member: way for way in motion.ways}
        if is_new:
            self._plan = (epoch, motion.plan)
            self._halted = False
            self._finished = motion.first_stage
            self._passed = 0
            self._joined = motion.first_stage
            self._team.begin(self._plan)
            self.retreat = None
            self._released = -1
            self._allowed = motion.first_stage - 1
            self._place = self._settling = self._ways[self._name].waypoints[0]
        self._motion = motion
        self._team.follow(motion)
        self.release(motion)

    def release(self, motion: OrderedMotion) -> None:
        """Learn from a repetition of the present motion how far the robot may go."""
        assert self._motion is not None
        self._released = max(self._released, min(motion.released, end_stage(self._motion) - 1))
        self._team.learn(motion.first_stage)

    def hear(self, member: str, progress: Progress) -> bool:
        """Note another robot's progress. Returns whether it is news."""
        return self._team.hear(member, progress)

    @property
    def may_go_on(self) -> bool:
        """Whether the robot may begin its next stage now. O(k) for k members."""
        return self._motion is not None and self.retreat is None and self._may_begin(self._finished)

    def steer(self, position: Point) -> Leg:
        """Return the leg to drive from here, within the stages that the robot may begin. O(k) per stage."""
        if self.retreat is not None:
            return STANDING
        if (leg := self.settle(position)) != STANDING:
            return leg

        if self._tolerance.look_m:
            self._pass(position)
            place, *then = self._ahead() or [position]
            if place == position or self.is_astray(position):
                return STANDING
            return straight_to(place, position, min(self._speed_m_s, self._ways[self._name].speed_m_s), *then)

        while self._motion is not None and not self.arrived and self._may_begin(self._finished):
            way = self._ways[self._name]
            stage = self._finished - self._motion.first_stage
            ahead = piece(way, stage)[1 + self._passed :]
            if not ahead:
                self._travelled.finish(piece(way, stage))
                self._finished = self._finished + 1
                self._passed = 0
                continue
            if math.dist(position, ahead[0]) >= self._tolerance.arrival_m:
                if self.is_astray(position):
                    return STANDING
                return straight_to(ahead[0], position, min(self._speed_m_s, way.speed_m_s))
            self._passed += 1
        return STANDING

    @property
    def upcoming(self) -> Point | None:
        """The robot's next waypoint, whether or not it may go there now."""
        ahead = self.remaining((0.0, 0.0))
        return ahead[1] if ahead else None

    def _ahead(self) -> list[Point]:
        """The next waypoints, in the stages that the robot may begin, as far as a body with inertia looks ahead."""
        ahead: list[Point] = []
        if self._motion is None or self.retreat is not None:
            return ahead
        way = self._ways[self._name]
        first = self._motion.first_stage
        for stage in range(self._finished, end_stage(self._motion)):
            if not self._may_begin(stage):
                break
            passed = self._passed if stage == self._finished else 0
            ahead.extend(piece(way, stage - first)[1 + passed :])
            if ahead and math.dist(ahead[0], ahead[-1]) > self._tolerance.look_m:
                break
        return ahead

    def _pass(self, position: Point) -> None:
        """Count the waypoints that a body with inertia has passed, and finish the stages that end there."""
        ahead = self._ahead()
        passed_count = passed(self._present()[0], ahead, position, self._tolerance.arrival_m) if ahead else 0
        while self._motion is not None and not self.arrived and self._may_begin(self._finished):
            whole = piece(self._ways[self._name], self._finished - self._motion.first_stage)
            if self._passed < len(whole) - 1:
                if passed_count == 0:
                    return
                passed_count -= 1
                self._passed += 1
            else:
                self._travelled.finish(whole)
                self._finished = self._finished + 1
                self._passed = 0

    def astray_m(self, position: Point) -> float:
        """Return the distance of ``position`` from the present piece of the robot's path; 0 without a plan."""
        if self._motion is None:
            return 0.0
        return _distance_off(self._ways[self._name], self._finished - self._motion.first_stage, self._passed, position)

    def is_astray(self, position: Point) -> bool:
        """Whether a body with this pose has certainly left its path."""
        return self.astray_m(position) > self._tolerance.astray_m

    def ask_back(self, way_back: WayBack, position: Point, now_s: float) -> Iterable[Compute]:
        """Request a verdict on the straight move from ``position`` back to the nearest point of the robot's path."""
        progress = self.progress
        if self._motion is None or progress is None or self.retreat is not None:
            return ()
        place = nearest_between(*self._present(), position)
        return way_back.ask(self._motion, progress, position, place, self._team.finished(), now_s)

    def _present(self) -> tuple[Point, Point]:
        """The ends of the robot's present path segment. Both are the same position if the robot must not go on."""
        assert self._motion is not None
        if self.retreat is not None:
            return self.retreat.present
        way = self._ways[self._name]
        stage = self._finished - self._motion.first_stage
        if stage == len(way.stages) - 1:
            return way.waypoints[-1], way.waypoints[-1]
        place, *ahead = piece(way, stage)[self._passed :]
        return place, ahead[0] if ahead and self._may_begin(self._finished) else place

    def waits_for(self) -> tuple[str, ...]:
        """Members that must finish a stage before this robot goes on; empty if it waits for none."""
        if self._motion is None or self.retreat or self.arrived or self._finished > self._released:
            return ()
        return self._team.waits_for(self._finished)

    def _may_begin(self, stage: int) -> bool:
        if stage > self._released:
            return False
        # A body with inertia may be too fast to stop before a stage that it was once allowed to begin. So that stage
        # stays allowed. This is as safe as for a robot that has not heard the later revision.
        if self._tolerance.look_m and stage == self._allowed + 1 and self._team.may_begin(stage):
            self._allowed = stage
        return stage <= self._allowed or self._team.may_begin(stage)

    def _object_to_plan(self, epoch: int, motion: OrderedMotion) -> str:
        if (epoch, motion.plan) <= self._plan:
            return f"plan {motion.plan} arrived after plan {self._plan[1]}, but its number is not higher"
        if not (self._halted or self.arrived):
            return f"plan {motion.plan} is new, and {self._name} was not ordered to hold first"
        way = next(way for way in motion.ways if way.member == self._name)
        released = max(motion.released + 1 - motion.first_stage, 0)
        if motion.first_stage > 0 and way.stages[released] > 0:
            return f"plan {motion.plan} is at stage {motion.first_stage}, and {self._name} has not begun it"
        return ""

    def _object_to_revision(self, before: OrderedMotion, motion: OrderedMotion) -> str:
        if motion.first_stage > self._finished:
            return f"the revision begins at stage {motion.first_stage}, but {self._name} is at stage {self._finished}"
        if motion.revision < before.revision:
            return f"revision {motion.revision} arrived after revision {before.revision}"
        if end_stage(motion) <= self._released:
            return f"the revision ends before stage {self._released}, which is already released"

        ways = {way.member: way for way in motion.ways if way.scheduled}
        known = {way.member: way for way in before.ways if way.scheduled}
        if not ways.keys() >= known.keys():
            return f"revision {motion.revision} lacks members of revision {before.revision}"
        for name, way in ways.items():
            for stage in range(max(before.first_stage, motion.first_stage), self._released + 1):
                new = piece(way, stage - motion.first_stage)
                if new != (piece(known[name], stage - before.first_stage) if name in known else new[:1]):
                    return f"the revision changes stage {stage} of {name}, which is already released"
        return ""


def _distance_off(way: MemberWay, stage: int, passed: int, position: Point) -> float:
    """Distance from a position to the segment that ends at the next waypoint. ``stage`` counts within the motion."""
    if stage == len(way.stages) - 1:
        return math.dist(position, way.waypoints[-1])
    place, *ahead = piece(way, stage)[passed:]
    return distance_off(place, ahead[0] if ahead else place, position)
