"""A body behind a user's driver. The driver may raise, hang or return false values, but never crashes its peer.

The driver has a thread of its own. That thread polls the body each time that the peer wakes, and passes on commands.
The peer waits only briefly for a poll. Each result is checked. A fault is recorded once when it begins, and once more
when it is over:

===========================================================  ==================================================
the driver                                                   the robot counts as
===========================================================  ==================================================
hangs, cannot be built, or reports no pose                   *lost*: others keep clear of wherever it may be
reports too large a pose error                               lost; it stops at once, and may turn on the spot
reports a position that its scans refute                     lost; it stops at once, and may turn on the spot
reports an impossible position, or jumps                     lost, until its position is steady for a while
fails to drive or stop, or reports that the body is blocked  stuck, if it makes no progress
reports impossible wheel limits                              taking only paths
reports impossible ranges                                    having no radio
reports impossible scans, or stops reporting scans           stuck, if the driver has given a scan before
reports an impossible charge, or stops reporting it          driving on its last charge, so it is sent home
===========================================================  ==================================================

In a building, all checks are made in the driver's frame, and only their results are moved into the robot's layer.
"""

from __future__ import annotations

import math
from collections.abc import Callable, Sequence
from concurrent.futures import Future, wait
from dataclasses import dataclass, fields, replace
from time import monotonic
from typing import Any, Final, NamedTuple, cast

from agents.core.briefing import Briefing
from agents.core.frames import carried, inverted
from agents.core.records import LogLine, Mishap
from agents.core.scanned import Scanned
from agents.core.wheel_limits import WheelLimits
from agents.core.wording import describe_point
from agents.driver import Battery, ClockedDriver, Driver, Pose, Ranged, patience_s
from agents.hardware.call_thread import CallThread
from agents.hardware.checked_answers import (
    BLOCKED,
    RangeCheckpoint,
    Wrong,
    checked_obstacle,
    checked_pose,
    checked_qualities,
    checked_signals,
    said,
)
from agents.hardware.checked_battery import checked_battery
from agents.hardware.checked_limits import checked_limits
from agents.hardware.checked_scans import LatestScan, checked_scan, judge_field, warn_of_field
from agents.hardware.loading import follows_clock
from agents.hardware.localising_turn import LocalisingTurn
from agents.hardware.own_layer import OwnLayer
from agents.hardware.pose_checkpoint import PoseCheckpoint
from agents.hardware.pose_judge import PoseJudge
from agents.hardware.troubles import Troubles
from planning.environment import Environment
from protocol.messages import Point

LOOKS_S: Final = 0.05
"""Longest time that a live peer waits for a poll of its body. A later answer is used at the next poll."""

BUILDS_EVERY_S: Final = 2.0
"""Time between two attempts to build a driver. A failed attempt is repeated, because the robot may be switched on
later."""

VIRTUALLY_HANGS_S: Final = 10.0
"""In a simulation, a call counts as hanging after this wall time. Virtual time waits for every other call."""

FIRST_S: Final = 2.0
"""Time that a body gets to localise itself. A longer delay is reported."""

ARRIVES_S: Final = 8.0
"""Time after which a missing first pose is a fault, if the driver is still waiting for messages. DDS needs up to 4
s."""

BATTERY_S: Final = 10.0
"""Time for which a reading of the battery is valid."""

STALE_PERIODS: Final = 2.5
"""Age of the last pose, in control periods, at which a body that takes velocities is stopped. The peer steers such a
body itself, and needs a fresh pose for that."""

_SENSORS: Final = {
    "scans": "laser_scan",
    "ranges": "ranges",
    "radio": "ranges",
    "links": "link_qualities",
    "signals": "signal_strengths",
    "battery": "battery",
    "pressure": "air_pressure",
}
"""Subject of a sensor's fault, as :class:`Troubles` knows it → the driver's method that reads the sensor."""


class _Command(NamedTuple):
    """A command for the driver. If it has neither a path nor a turning rate, the body turns to improve its pose."""

    way: tuple[Point, ...]
    speed_m_s: float
    for_s: float
    given_s: float
    """The time at which the command was given, by this machine's monotonic clock."""
    turning_rad_s: float | None = None


class _Missing(Wrong):
    """A driver has raised a plain ``LookupError``, which means that the data it needs has not arrived."""

    __slots__ = ()


@dataclass(frozen=True, slots=True)
class _Look:
    """A driver's answers in one poll, by the names of its methods; a :class:`Wrong` for each method that failed."""

    pose: Any
    ranges: Any
    blocked: Any
    link_qualities: Any
    signal_strengths: Any
    laser_scan: Any
    battery: Any
    caveat: Any
    bumped: Any


class CheckedDriver:
    """Checks all results of a driver. The peer uses this class as a ``WayDriver``, or as a ``VelocityDriver``.

    Args:
        briefing: has the robot's traits, the names of the team, and the rates.
        name: the robot's name.
        build: builds the driver. It is called in the driver's thread.
        plan: the map of a floor or a building, against which scans check the pose; None if there is no map.
    """

    def __init__(
        self, briefing: Briefing, name: str, build: Callable[[], Driver], plan: Environment | None = None
    ) -> None:
        team = briefing.team
        control_hz = briefing.rates.control_hz
        robot = team.traits_of(name)

        self.pace = 1.0
        """Share of the commanded speed that is passed on."""
        self.place: Point = team.starts[name]
        """The body's last reported position; at first its start in the mission."""
        self.heading_rad: float | None = None
        self.wheel_limits: WheelLimits | None = None
        """The wheels' limits if the body takes velocities. They are set when the first pose arrives."""
        self._reported_limits: Any = None
        self._stale_s = STALE_PERIODS / control_hz
        self.lost = True
        """Whether the body's position is unknown at present."""
        self.link_qualities: dict[str, float] = {}
        """The driver's last link qualities; empty while it hangs."""
        self.signal_strengths: dict[str, float] = {}
        """The driver's last signal strengths, dBm; empty while it hangs."""
        self.battery: Battery | None = None
        """The driver's last reading of the battery; None if that reading is too old."""
        self._battery_s = -math.inf

        self._name = name
        self._build = build
        self._others = frozenset(team.starts) - {name}
        self._driver: Driver | None = None
        self._clocked: ClockedDriver | None = None
        """The driver, if it follows a given clock."""
        self._patience_s = patience_s(control_hz)
        self._virtual = False

        self._poses = PoseCheckpoint(robot)
        self._ranges = RangeCheckpoint(team, briefing.ranging, name)
        self._layer = OwnLayer(plan, self.place, climbs=robot.climb_m_s is not None)
        self._rooms = () if plan is None else plan.rooms
        self._told_storey: tuple[str, str] | None = None
        self._storey_fault = ""
        """Why the driver could not be told its storey."""
        self._judge = PoseJudge(self._layer.plan, robot.pose_error_m)
        self._measured: list[Ranged] = []
        self._scan = LatestScan()
        self._needs_scans = robot.scanner
        self.is_blocked = False
        """Whether the driver reports that something stops the body."""
        self.has_bumped = False
        """Whether the driver reports that a bumper or a cliff sensor has just stopped the body."""
        self._near_m = robot.clear_radius_m

        self._built_s = -math.inf
        """The time of the last attempt to build the driver."""
        self._failed = ""
        """The reason why the last attempt to build or poll the driver has failed."""
        self._thread = CallThread(f"driver of {name}")
        self._does = "__init__"
        """The method that is being called."""
        self._look: Future[Any] | None = None
        self._looked_s = self._now_s = -math.inf
        self._began_s = math.inf
        self._command: _Command | None = None
        """The latest command; None: stop."""
        self._obeys: Future[None] | None = None
        self._drops: dict[str, Future[Any]] = {}
        self._troubles = Troubles(name)
        self._turn = LocalisingTurn(robot, name, self._troubles)
        self._refusal = ""
        """Why the driver did not turn when it was last asked to."""

    def live_virtually(self) -> None:
        """Switch to virtual time: wait for every call, and never call a driver again after it has hung."""
        self._virtual = True

    def advance(self, now_s: float) -> None:
        """Poll the body, unless the last poll is still under way."""
        self._now_s = now_s
        self._began_s = min(now_s, self._began_s)
        if now_s > self._battery_s + BATTERY_S:
            self.battery = None

        if self._obeys is not None and self._obeys.done():
            problem = self._obeys.exception()
            self._obeys = None
            wrong = f"{self._does}() raised {said(problem)}; {self._name} may be stuck" if problem else ""
            self._troubles.judge("drive", wrong, now_s)

        if not (self._virtual and self._look is not None):
            self._take_look()
            if self._look is None:
                self._look = self._thread.call(self._see, now_s)
                self._looked_s = now_s
                wait([self._look], VIRTUALLY_HANGS_S if self._virtual else LOOKS_S)
                self._take_look()

        if self._look is not None and (self._virtual or now_s - self._looked_s > self._patience_s):
            self.link_qualities = {}
            self.signal_strengths = {}
            self._lose(f"{self._does}() does not return")

    def place_at(self, _time_s: float) -> Point:
        """Return the body's last reported position, whatever the time."""
        return self.place

    def pose(self) -> Point:
        """Return the body's last reported position."""
        return self.place

    def ranges(self) -> Sequence[Ranged]:
        """Return the valid ranges since the last call."""
        measured = self._measured
        self._measured = []
        return measured

    def scan(self) -> Scanned | None:
        """Return the newest valid scan; None if there is none since the last call."""
        return self._scan.take(self._now_s)

    def mishaps(self) -> Sequence[Mishap | LogLine]:
        """Return the faults that have begun or ended since the last call."""
        return self._troubles.take()

    def failed_sensors(self) -> dict[str, str]:
        """Return the driver's method for each sensor that keeps failing → a description of its fault."""
        return {method: text for subject, method in _SENSORS.items() if (text := self._troubles.lasting(subject))}

    def drive(self, velocity: Point, for_s: float) -> None:
        """Drive to the position that this velocity reaches from the body's pose in ``for_s``, and stop there."""
        end = (self.place[0] + velocity[0] * for_s, self.place[1] + velocity[1] * for_s)
        self.follow((end,), math.hypot(*velocity), for_s)

    def follow(self, way: Sequence[Point], speed_m_s: float, for_s: float) -> None:
        """Pass a path on to the driver. Without a path or a speed, tell it to stop."""
        speed_m_s *= self.pace
        self._turning_s(0.0)
        drives = way and speed_m_s > 0.0 and not self._turn.is_unsure
        back = inverted(self._judge.correction)  # the driver steers by its own pose
        way = self._layer.way_out_of_plane(way)
        way = [carried(back, point) for point in way] if any(back) else way
        self._pass_on(_Command(tuple(way), speed_m_s, for_s, monotonic()) if drives else None)

    def turn_wheels(self, speed_m_s: float, turning_rad_s: float, for_s: float) -> None:
        """Pass a velocity on to the driver. Without a fresh and certain pose, tell it to stop."""
        self._turning_s(0.0)
        drives = not self._turn.is_unsure and self._now_s <= self._poses.known_s + self._stale_s
        command = _Command((), self.pace * speed_m_s, for_s, monotonic(), self.pace * turning_rad_s)
        self._pass_on(command if drives else None)

    def may_turn(self, for_s: float) -> None:
        """Stand, or turn on the spot for at most ``for_s`` if that may improve the pose."""
        for_s = self._turning_s(for_s)
        self._pass_on(_Command((), 0.0, for_s, monotonic()) if for_s > 0.0 else None)

    def _turning_s(self, for_s: float) -> float:
        if not hasattr(self._driver, "turn_to_localise"):
            return 0.0
        if self._refusal:
            self._turn.give_up(f"{self._name} cannot turn to improve its pose, because {self._refusal}")
            self._refusal = ""
        charging = self.battery is not None and self.battery.charging
        return self._turn.grant(for_s, charging=charging, blocked=self.is_blocked)

    def _pass_on(self, command: _Command | None) -> None:
        self._command = command
        if self._obeys is None:
            self._obeys = self._thread.call(self._obey)
            if self._virtual and self._look is None:
                wait([self._obeys], VIRTUALLY_HANGS_S)

    def drop_router(self, name: str) -> None:
        """Have the driver release a router."""
        if name not in self._drops and hasattr(self._driver, "drop_router"):
            self._drops[name] = self._thread.call(self._try, "drop_router", name)

    def take_dropped(self) -> Sequence[str]:
        """The routers that the driver has released since the last call."""
        answers = {name: self._drops.pop(name).result() for name, call in [*self._drops.items()] if call.done()}
        for name, answer in answers.items():
            wrong = f"{answer}; {name} counts as still carried" if isinstance(answer, Wrong) else ""
            self._troubles.judge("drop", wrong, self._now_s)
        return [name for name, answer in answers.items() if not isinstance(answer, Wrong)]

    def close(self) -> None:
        """Stop the body, because its peer ends."""
        self._command = None
        wait([self._thread.call(self._obey)], self._patience_s)

    def _see(self, now_s: float) -> Any:
        """Poll the driver, in its thread. Return None if the driver does not exist, because building it has failed."""
        if self._driver is None:
            if now_s < self._built_s + BUILDS_EVERY_S:
                return None
            self._built_s = now_s
            self._does = "__init__"
            driver = self._build()
            if follows_clock(type(driver)):
                self._does = "begin"
                self._clocked = cast(ClockedDriver, driver)
                self._clocked.begin(*self._layer.out_of_plane(self.place))
            self._driver = driver
            self._reported_limits = (
                self._try("wheel_limits") if callable(getattr(driver, "wheel_limits", None)) else None
            )

        if self._clocked is not None:
            self._does = "advance"
            self._clocked.advance(now_s)
        self._tell_storey()
        return self._ask()

    def _ask(self) -> Any:
        """Return the answers that :meth:`_take_answers` judges. It runs in the driver's thread."""
        return _Look(*(self._try(method.name) for method in fields(_Look)))

    def _tell_storey(self) -> None:
        """Tell the driver about a new layer, in its thread. If that fails, the next poll tries again."""
        if (names := self._layer.names) is not None and names != self._told_storey:
            answer = self._try("set_storey", *names)
            self._told_storey, self._storey_fault = (None, answer) if isinstance(answer, Wrong) else (names, "")

    def _try(self, method: str, *arguments: Any) -> Any:
        ask = getattr(self._driver, method, None)
        if ask is None:  # not every robot has a radio, or can report an obstacle
            return "" if method == "blocked" else ()
        self._does = method
        try:
            return ask(*arguments)
        except Exception as problem:
            return (_Missing if type(problem) is LookupError else Wrong)(f"{method}() raised {said(problem)}")

    def _obey(self) -> None:
        """Pass the latest command on to the driver. It runs in the driver's thread."""
        command = self._command
        if self._driver is None:
            return

        if command is not None:
            way, speed_m_s, for_s, given_s, turning_rad_s = command
            if not self._virtual:
                for_s -= monotonic() - given_s
            if for_s > 0.0 and turning_rad_s is not None:
                self._does = "set_velocity"
                self._driver.set_velocity(speed_m_s, turning_rad_s, for_s)
                return
            if for_s > 0.0 and way:
                self._does = "drive"
                self._driver.drive(way, speed_m_s, for_s)
                return
            if for_s > 0.0:
                if not (refusal := _sentence(self._try("turn_to_localise", for_s))):
                    return
                self._refusal = refusal

        self._does = "stop"
        self._driver.stop()

    def _take_look(self) -> None:
        """Judge the result of the poll, if the poll has ended."""
        if self._look is None or not self._look.done():
            return
        look = self._look
        self._look = None
        problem = look.exception()
        if problem is not None:
            self._failed = f"{self._does}() raised {said(problem)}"
            self._lose(self._failed)
            return
        if (seen := look.result()) is None:
            self._lose(self._failed)
        else:
            self._take_answers(seen, self._looked_s)

    def _take_answers(self, seen: Any, at_s: float) -> None:
        """Judge the answers of a poll that began at ``at_s``."""
        now_s = self._now_s
        pose, scan = self._judged(seen, at_s)
        self._turn.see(pose, scan, now_s, has_scanner=not isinstance(seen.laser_scan, tuple | None))
        if not self._turn.settles:
            self._take_pose(Wrong(self._judge.doubt) if self._judge.doubt and self._turn.is_unsure else pose, at_s)

        if not self.lost:
            ranges, wrong = self._ranges.check(seen.ranges, self._layer.out_of_plane(self.place), at_s)
            for one in ranges:
                anchor = self._layer.into_plane(carried(self._judge.correction, one.anchor))
                self._measured.append(replace(one, anchor=anchor))
            self._troubles.judge("ranges", f"{wrong}; such ranges are ignored" if wrong else "", now_s)
            self._take_scan(scan)

        obstacle = checked_obstacle(seen.blocked)
        self.is_blocked = obstacle.startswith(BLOCKED)
        self._troubles.judge("blocked", obstacle, now_s)
        self.has_bumped = not isinstance(seen.bumped, Wrong) and bool(seen.bumped)
        self._troubles.judge("bumped", seen.bumped if isinstance(seen.bumped, Wrong) else "", now_s)
        self._take_battery(seen.battery)
        self._take_asides(seen)

    def _take_asides(self, seen: Any) -> None:
        """Judge the answers that any driver may give besides its pose."""
        now_s = self._now_s
        self.link_qualities, wrong = checked_qualities(seen.link_qualities, self._others)
        self._troubles.judge("links", f"{wrong}; that answer is ignored" if wrong else "", now_s)
        self.signal_strengths, wrong = checked_signals(seen.signal_strengths, self._others)
        self._troubles.judge("signals", f"{wrong}; that answer is ignored" if wrong else "", now_s)
        self._troubles.judge("storey", self._storey_fault, now_s)
        self._troubles.judge("caveat", _sentence(seen.caveat), now_s)

    def _judged(self, seen: Any, at_s: float) -> tuple[Pose | Wrong, Scanned | Wrong | None]:
        """Return the pose and the scan of a poll, corrected by the walls of the floor plan."""
        pose = checked_pose(seen.pose, math.inf)
        if isinstance(pose, Wrong):
            return pose, checked_scan(seen.laser_scan, self._layer.out_of_plane(self.place))
        scan = checked_scan(seen.laser_scan, (pose.x_m, pose.y_m))
        if (plan := self._layer.plan) is not None:
            self._judge.use_plan(plan)
        elif self._layer.names is not None:  # no map shows what a scanner sees on stairs
            pose = self._judge.judge(pose, None, at_s)[0]
            return pose, scan.carried(self._judge.correction) if isinstance(scan, Scanned) else scan
        pose, judged = self._judge.judge(pose, None if isinstance(scan, Wrong) else scan, at_s)
        return pose, judged or scan

    def _take_battery(self, answer: Any) -> None:
        battery = checked_battery(answer)
        if isinstance(battery, Battery):
            self.battery = battery
            self._battery_s = self._looked_s
        wrong = f"{battery}; the answer is ignored" if isinstance(battery, Wrong) else ""
        self._troubles.judge("battery", wrong, self._now_s)

    def _take_scan(self, scan: Scanned | Wrong | None) -> None:
        if isinstance(scan, Wrong):
            self._troubles.judge("scans", f"{scan}; such scans are ignored", self._now_s)
        elif scan is not None and not self._judge.doubt:
            scan = scan.carried(frame) if any(frame := self._layer.frame) else scan
            lateness = self._scan.put(scan, self._looked_s, self._now_s)
            self._troubles.judge("scans", (judge_field(scan) if self._needs_scans else "") or lateness, self._now_s)
            if not self._needs_scans and (warning := warn_of_field(scan)):
                self._troubles.inform(warning, "warning")

    def _take_pose(self, answer: Pose | Wrong, at_s: float) -> None:
        begins = self._poses.known_s == -math.inf
        if self.wheel_limits is not None and isinstance(answer, Pose) and answer.heading_rad is None:
            answer = Wrong("pose() gave no heading, which set_velocity() needs")
        pose = self._poses.check(answer, at_s)
        if isinstance(pose, Wrong):
            self._lose(pose)
            return

        point = pose.x_m, pose.y_m
        if begins:
            self._take_limits(pose)
        if begins and (off_m := math.dist(self._layer.out_of_plane(self.place), point)) > self._near_m:
            begun = f"the robot is {off_m:.2f} m from its start position {describe_point(self.place, self._rooms)}"
            remedy = "put it there, or set robots.starts to its position"
            self._troubles.judge("start", f"{begun}; {remedy}", self._now_s)

        self.place = self._layer.reach(point)
        self.heading_rad = pose.heading_rad
        self.lost = False
        for subject in ("pose", "place"):
            self._troubles.judge(subject, "", self._now_s)

    def _take_limits(self, first: Pose) -> None:
        limits = checked_limits(self._reported_limits, self._driver, first)
        if isinstance(limits, Wrong):
            self._troubles.judge("limits", f"{limits}; {self._name} gets paths instead of velocities", self._now_s)
        else:
            self.wheel_limits = limits

    def _lose(self, why: str) -> None:
        """Note why there is no pose now. The last pose stays valid for a short time."""
        now_s = self._now_s
        self.lost = now_s - self._poses.known_s > self._patience_s
        waited_s = math.inf if self._poses.known_s > -math.inf else now_s - self._began_s
        if waited_s < FIRST_S:
            return
        awaits_proof = self._turn.is_unsure and self._turn.awaits_scan and waited_s < math.inf
        if awaits_proof or (isinstance(why, _Missing) and waited_s < ARRIVES_S):
            self._troubles.inform(f"waiting for the first pose of {self._name}")
            return
        self._troubles.judge("pose", why, now_s)
        if self.lost:
            self._troubles.judge("place", f"{self._name} counts as lost until it reports a pose", now_s)


def _sentence(answer: Any) -> str:
    """Return a driver's text in one short line; empty if the answer is not a text."""
    return " ".join(answer.split())[:200] if isinstance(answer, str) else ""
