"""Plays a log through a robot's own code: the reader, the checks, the surveyor, the local grid and the guard.

As in a mission, the robot takes the newest scan in each control period. The loop is open: the robot drives as it was
recorded, whatever the guard says. No leader revises the map, and everybody who walks is a passer-by.
"""

from __future__ import annotations

import math
from collections import deque
from collections.abc import Iterator
from dataclasses import dataclass, replace
from typing import Any, Final, NamedTuple

import numpy as np

from agents.belief.tracking.sightings import SeenPerson
from agents.core.frames import Place, composed
from agents.core.scanned import Scanned
from agents.hardware.checked_scans import checked_scan
from agents.hardware.pose_judge import PoseJudge
from agents.mapping.known_bodies import KnownBodies
from agents.mapping.map_tables import Atlas
from agents.mapping.surveyor import Surveyor
from agents.peer.planners import roadmap_for
from agents.robot.perception.scan_view import ScanView
from agents.robot.perception.vanished_walkers import VanishedWalkers
from agents.robot.perception.vicinity import Vicinity
from agents.ros2.body_place import BodyPlace
from agents.ros2.laser import LaserReader
from agents.ros2.locating.locator import SILENT_S
from launcher.simulate.studies.scans.log import LaserLog
from launcher.simulate.studies.scans.robot import StudiedRobot
from planning.arrays import Bools, Floats
from planning.environment import Environment
from planning.guard.body import BodyState
from planning.guard.scene import Commands, Motion, Scene
from planning.guard.verdict import judge
from planning.paths.corner_paths import list_corners
from planning.segments import NO_CAPSULES
from planning.world.world import World
from protocol.messages import Point, State

SETTLES_S: Final = 2.0
"""Time at the start that fills the grid, and is not judged. In a mission, the robot stands for longer than this before
it sets off."""

DRIVES_M_S: Final = 0.08
"""Forward speed above which a robot counts as driving."""

HALL_M: Final = 50.0
"""If there is no map, an empty hall serves as the floor plan. This is the distance from the drive to that hall's
walls."""


class Answer(NamedTuple):
    """The guard's answer to a robot that asks to keep its velocity."""

    cause: str
    """The reason for a refusal: the name of a limit, or ``pose``, ``no_scan`` or ``passer_by``. Empty if the robot may
    keep its velocity."""
    speed_m_s: float
    """The speed of the robot's next command."""


class Period(NamedTuple):
    """One control period."""

    time_s: float
    place: Place
    """The robot's pose in the map."""
    speed_m_s: float
    turning_rad_s: float
    """The recorded turn rate. ``speed_m_s`` is the recorded speed, limited to the studied robot's top speed."""
    scene: Scene | None
    """The guard's scene; None if the robot has no pose that it trusts."""
    message: Any = None
    scan: Scanned | None = None
    """The new scan as it was accepted. ``message`` is that scan as it arrived."""
    trouble: str = ""
    """The reason why the pose or the scan was refused; empty if neither was."""

    @property
    def drives(self) -> bool:
        """Whether the recorded robot drives forward."""
        return self.speed_m_s > DRIVES_M_S

    def ask(self, speed_m_s: float, turning_rad_s: float = 0.0) -> Answer:
        """Ask the guard whether a robot with this velocity may keep it."""
        if (scene := self.scene) is None:
            return Answer("pose", 0.0)
        late_s = scene.body.usual_s
        place = composed(self.place, (speed_m_s * late_s, 0.0, turning_rad_s * late_s))
        scene = replace(scene, motion=Motion(BodyState(*place, speed_m_s, turning_rad_s), speed_m_s))
        verdict = judge(scene, Commands(np.array([speed_m_s]), np.array([turning_rad_s])))
        cause, hazard = verdict.limit_of(0)
        if cause and any(permit.speeds is None for _, permit in verdict.permits):
            cause = "no_scan"
        return Answer(cause if hazard is None else "passer_by", float(verdict.speeds_m_s[0]))


class Replay:
    """One pass through a log.

    ``plan`` is the map to which the poses refer, or None. A map has to contain some of the poses.
    """

    def __init__(self, log: LaserLog, robot: StudiedRobot, plan: Environment | None) -> None:
        track = np.array([one.place[:2] for one in log.poses])
        options = robot.options
        (x0, y0), (x1, y1) = track.min(axis=0) - HALL_M, track.max(axis=0) + HALL_M
        floor = plan or Environment([(x0, y0), (x1, y0), (x1, y1), (x0, y1)])
        x, y = track[floor.contains(track).argmax()].tolist()
        tables = Atlas(roadmap_for(robot.briefing, World(floor, (x, y)))).plan

        self.log = log
        self.robot = robot
        self.plan = plan
        self.reader = LaserReader(log.topic, options.no_echo, options.body_sectors_deg)
        self.view = ScanView(robot.traits, floor.space, needs_scans=True)
        self._place = BodyPlace(options.frame, "the odometry's topic", "")
        self._judge = PoseJudge(plan, robot.traits.pose_error_m)
        self._walls = tables.plan_walls
        self._floor = _Floor(tables.plan_walls, floor, list_corners(floor))
        self._vanished = VanishedWalkers(robot.traits, self.view)
        self._surveyor = Surveyor(robot.traits, lambda: tables, _Nobody(), self.view, _Report(), lambda *_: None)

    def periods(self) -> Iterator[Period]:
        """Yield each period after :data:`SETTLES_S`. :attr:`view` belongs to the period that was yielded last."""
        poses = deque(self.log.poses)
        scans = deque(self.log.scans)
        began_s = max(poses[0].arrived_s, scans[0].arrived_s)
        period_s = 1.0 / self.robot.briefing.rates.control_hz
        for now_s in np.arange(began_s, max(scans[-1].arrived_s, poses[-1].arrived_s), period_s).tolist():
            while poses and poses[0].arrived_s <= now_s:
                pose = poses.popleft()
                self._place.take(pose.place, 0.0, pose.stamp_s, pose.arrived_s, pose.odometry, is_spread=True)
            message = None
            while scans and scans[0].arrived_s <= now_s:
                message = scans.popleft().message
            period = self._run_period(message, now_s)
            if now_s >= began_s + SETTLES_S:
                yield period

    def _run_period(self, message: Any, now_s: float) -> Period:
        body = self.robot.body
        silent_s = self._place.silent_s(now_s)
        pose = self._place.pose(now_s, math.inf)
        speed_m_s, turning_rad_s = self.log.velocity_at(self._place.newest_stamp_s + silent_s)

        scan, trouble = (None, "") if message is None else self._read(message, (pose.x_m, pose.y_m), silent_s)
        pose, scan = self._judge.judge(pose, scan, now_s)
        doubt = self._judge.doubt if silent_s <= SILENT_S else "its odometry falls silent; check its base and network"
        if scan is not None and not doubt:
            list(self._surveyor.handle(scan, now_s))

        x, y = pose.x_m + self.view.shift[0], pose.y_m + self.view.shift[1]
        heading_rad = pose.heading_rad or 0.0
        self._vanished.follow(Vicinity(self._floor, (x, y)), body, now_s)
        reading = self.view.read(self._walls, body)
        scene = Scene(
            body=body,
            motion=Motion(BodyState(x, y, heading_rad, 0.0, 0.0)),
            lease_s=1.0,
            is_held=False,
            walls=reading.walls,
            door_slack_m=reading.door_slack_m,
            scan=self._vanished.add_to(self.view.scene(reading, (), now_s), body, now_s),
            ground=np.array([(x, y, x, y, HALL_M)]),
        )

        return Period(
            time_s=now_s,
            place=(x, y, heading_rad),
            speed_m_s=min(speed_m_s, body.top_m_s),
            turning_rad_s=turning_rad_s,
            scene=None if doubt else scene,
            message=message,
            scan=scan,
            trouble=doubt or trouble,
        )

    def _read(self, message: Any, position: Point, silent_s: float) -> tuple[Scanned | None, str]:
        log = self.log
        place = self._place
        try:
            read = self.reader.read(
                message, place, place.frame, log.mount, is_upside_down=log.is_upside_down, silent_s=silent_s
            )
        except ValueError as problem:
            return None, str(problem)
        scan = checked_scan(read, position)
        return (scan, "") if isinstance(scan, Scanned) else (None, str(scan))


class _Nobody(KnownBodies):
    """The empty set of known bodies. A log has no teammates, no base station and no ranged person."""

    def __init__(self) -> None:
        self.names = []
        self.radii_m = np.zeros(0)
        self._persons = ()

    def teammates(self, _: float) -> Floats:
        return NO_CAPSULES

    def on_team(self, hits: Floats, _: Floats) -> Bools:
        return np.zeros(len(hits), np.bool_)


class _Floor(NamedTuple):
    """The map, as the guard's rule for corners needs it. The robot need not fit anywhere on it."""

    walls: Floats
    possible: Environment
    corners: Floats


@dataclass
class _Report:
    """A stand-in for the report that the surveyor would send to the team."""

    state: State | None = None
    seen_person: SeenPerson | None = None
