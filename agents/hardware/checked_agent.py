"""A robot that is the tracked agent, behind a user's driver. Sightline reads this robot, and never drives it.

The team's guards take the time of a message as the time of the position in it. So no pose older than
:data:`agents.core.briefing.POSE_AGE_S` is published. The team's error bound for the agent includes the distance that
the agent can travel in that time.
"""

from __future__ import annotations

import math
from collections.abc import Callable, Sequence
from concurrent.futures import wait
from dataclasses import replace
from typing import Any, Final, NamedTuple

from msgspec import structs

from agents.core.briefing import POSE_AGE_S, Briefing
from agents.core.wording import describe_point
from agents.hardware.checked_answers import Wrong, as_number
from agents.hardware.checked_driver import LOOKS_S, CheckedDriver
from agents.hardware.checked_route import CheckedRoute, cut_at_walls
from agents.hardware.own_layer import OwnLayer
from agents.hardware.pose_checkpoint import PoseCheckpoint
from agents.hardware.pose_judge import PoseJudge
from agents.hardware.pose_velocity import PoseVelocity
from planning.environment import Environment
from protocol.messages import Advice, Intent, Point

START_M: Final = 1.0
"""A wrong frame is suspected if the first pose is farther from the agent's start than this distance plus the pose
error."""

STANDS_M_S: Final = 0.05
"""Speed below which a robot counts as standing."""

TOO_FAST: Final = 1.25
"""A ratio of a robot's sustained speed to its stated speed. Above this ratio, noise cannot explain the excess."""


class _Answers(NamedTuple):
    """A driver's answers, by the names of its methods; a :class:`Wrong` for each method that failed."""

    advise: Any
    pose: Any
    laser_scan: Any
    planned_path: Any
    link_qualities: Any
    signal_strengths: Any
    caveat: Any


class CheckedAgent(CheckedDriver):
    """Checks the poses and paths of an :class:`agents.driver.AgentDriver`, and passes the advice to that driver.

    Args:
        briefing: has the agent's speed, the names of the team, and the rates.
        name: the agent's name.
        build: builds the driver. It is called in the driver's thread.
        plan: the map, which may be a building's; None if there is none.
        error_m: the greatest error of a pose at the time of its measurement.
    """

    def __init__(
        self, briefing: Briefing, name: str, build: Callable[[], Any], plan: Environment | None, error_m: float
    ) -> None:
        super().__init__(briefing, name, build, plan)
        team = briefing.team
        agent = briefing.team.persons[name]
        self.advised: Callable[[], Advice | None] = lambda: None
        """Returns the advice on the agent's device."""
        self._advice: Advice | None = None
        self._table = f"agents.{name}" if agent.is_named else "agent"
        self._error_m = error_m
        self._speed_m_s = agent.speed_m_s
        self._poses = PoseCheckpoint(structs.replace(team.envelope, speed_m_s=agent.speed_m_s, pose_error_m=error_m))
        self._layer = OwnLayer(plan, self.place, climbs=True)
        self._judge = PoseJudge(self._layer.plan, error_m)
        self._velocity = PoseVelocity()
        self._route = CheckedRoute(error_m)
        self._intent: Intent | None = None

    def intent(self) -> Intent | None:
        """The robot's position, velocity and route at the last :meth:`advance`; None without a trusted, fresh pose."""
        return self._intent if self._now_s <= self._poses.known_s + POSE_AGE_S else None

    def advance(self, now_s: float) -> None:
        """Give the driver the advice, and poll the robot."""
        if (advice := self.advised()) is not None:
            way = tuple(self._layer.way_out_of_plane(advice.way))
            self._advice = structs.replace(advice, agent=self._name, way=way)
        super().advance(now_s)

    def failed_sensors(self) -> dict[str, str]:
        """Return the failed sensors. The pose is listed as soon as the robot is lost, since the team depends on it."""
        text = self._troubles.lasting("pose", self._patience_s)
        return ({"pose": text} if text else {}) | super().failed_sensors()

    def close(self) -> None:
        """Close the driver when the peer ends, so that the driver can withdraw what it has told the robot."""
        wait([self._thread.call(self._try, "close")], self._patience_s)

    def _pass_on(self, command: Any) -> None:
        """Do nothing, because Sightline does not drive this robot."""

    def _ask(self) -> _Answers:
        advice = self._advice
        return _Answers(None if advice is None else self._try("advise", advice), *map(self._try, _Answers._fields[1:]))

    def _take_answers(self, seen: _Answers, at_s: float) -> None:
        now_s = self._now_s
        troubles = self._troubles
        if (point := self._take_position(seen, at_s)) is not None:
            velocity = self._take_velocity(point)
            route = self._take_route(seen.planned_path, point)
            self._intent = Intent(
                position=self.place,
                velocity=velocity,
                mode="moving" if route or any(velocity) else "waiting",
                goal=route[-1] if route else None,
                path=route,
            )
        troubles.judge("advice", seen.advise if isinstance(seen.advise, Wrong) else "", now_s)
        self._take_asides(seen)

    def _take_position(self, seen: _Answers, at_s: float) -> Point | None:
        """Return the pose's position in the driver's frame; None if the pose cannot be trusted."""
        begins = self._poses.known_s == -math.inf
        pose, scan = self._judged(seen, at_s)
        if not isinstance(pose, Wrong):
            if scan is not None:
                wrong = f"{scan}; such scans are ignored" if isinstance(scan, Wrong) else ""
                self._troubles.judge("scans", wrong, self._now_s)
            age_s = as_number(seen.pose.age_s)
            if self._is_outdated(at_s - age_s) and not self._judge.doubt:
                return None
            fault = self._judge.doubt or self._find_fault(pose.error_m, age_s, self._now_s - at_s)
            pose = Wrong(fault) if fault else self._poses.check(replace(pose, odometry=None), at_s - age_s)

        if isinstance(pose, Wrong):
            self._lose(pose)
            return None

        point = pose.x_m, pose.y_m
        if begins and (off_m := math.dist(self._layer.out_of_plane(self.place), point)) > START_M + self._error_m:
            begun = f"the robot is {off_m:.1f} m from its start position {describe_point(self.place, self._rooms)}"
            self._troubles.inform(f"{begun}; if it has not driven off, its poses are not in the map's frame", "warning")

        self.place = self._layer.reach(point)
        self.heading_rad = pose.heading_rad
        self.lost = False
        for subject in ("pose", "place"):
            self._troubles.judge(subject, "", self._now_s)
        return point

    def _is_outdated(self, measured_s: float) -> bool:
        """Whether a pose is older than the last accepted pose, while that pose is still valid.

        The comparison has a tolerance, because the time of a poll gives the time of a pose only roughly.
        """
        known_s = self._poses.known_s
        return measured_s < known_s - LOOKS_S and self._now_s <= known_s + POSE_AGE_S

    def _find_fault(self, error_m: float, age_s: float, waited_s: float) -> str:
        """Return why a pose is too uncertain or too old; else empty. ``waited_s`` is the duration of the poll."""
        if error_m > self._error_m:
            return f"the pose error of {error_m:.2f} m exceeds {self._table}.pose_error_m = {self._error_m:g}"
        if not age_s >= 0.0:
            return f"the pose has an age of {age_s:.2f} s; check the clock that dates it"
        if age_s + waited_s > POSE_AGE_S:
            return f"the newest pose is {age_s + waited_s:.2f} s old, and none counts after {POSE_AGE_S:g} s"
        return ""

    def _take_velocity(self, point: Point) -> Point:
        self._velocity.add(point, self._poses.known_s)
        u, v = self._velocity.estimate
        kept_m_s = self._velocity.least_m_s
        wrong = ""
        if kept_m_s > TOO_FAST * self._speed_m_s + STANDS_M_S:
            stated = f"{self._table}.speed_m_s = {self._speed_m_s:g}"
            wrong = f"the robot drives at {kept_m_s:.1f} m/s, and the team's safety distance is for {stated}; raise it"
        self._troubles.judge("speed", wrong, self._now_s)
        if (speed_m_s := math.hypot(u, v)) < STANDS_M_S:
            return 0.0, 0.0
        share = min(1.0, self._speed_m_s / speed_m_s)
        return share * u, share * v

    def _take_route(self, answer: Any, point: Point) -> tuple[Point, ...]:
        """Return the route ahead of the robot. It ends at the first wall of the team's map, or at the first stairs."""
        ahead = self._route.check(answer, point)
        wrong = f"{ahead}; the team follows the robot without a route" if isinstance(ahead, Wrong) else ""
        self._troubles.judge("route", wrong, self._now_s)
        if isinstance(ahead, Wrong):
            return ()
        route: Sequence[Point] = (point, *ahead)
        if ahead and (plan := self._layer.plan) is not None:
            route = cut_at_walls(route, plan.unwalled or plan)
        route = self._layer.way_into_plane(route)
        return tuple(route) if len(route) > 1 else ()

    def _lose(self, why: str) -> None:
        self._intent = None
        super()._lose(why)
