"""Runs one control period of a robot, without any I/O: builds the scene, asks the pilot, and then asks the guard.

The pilot only proposes motions. The command comes from the verdict of the guard
(:mod:`agents.robot.steering.commander`), and decides how much of its reserved area (``ground``) the robot keeps.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import replace
from functools import partial
from typing import Final, NamedTuple, Protocol

import numpy as np
from msgspec import structs

from agents.core.briefing import Briefing
from agents.core.role import Drive, Woken
from agents.core.wheel_limits import WheelLimits
from agents.robot.perception.body import LASTS_PERIODS, SteeredBody
from agents.robot.perception.floor_routers import FloorRouters
from agents.robot.perception.fresh_track import FreshTrack
from agents.robot.perception.hazards import HazardFinder
from agents.robot.perception.measured_motion import MotionWatch
from agents.robot.perception.scan_view import ScanView
from agents.robot.perception.scene_maker import MindedPerson, SceneMaker
from agents.robot.perception.strangers import Strangers
from agents.robot.perception.vanished_walkers import VanishedWalkers
from agents.robot.perception.vicinity import Vicinity
from agents.robot.steering.activity import ActivityWatch
from agents.robot.steering.commander import Command, Commander, Options
from agents.robot.steering.driving_report import report_driving
from agents.robot.steering.handed_path import HandedPath
from agents.robot.steering.held_ground import HeldGround
from agents.robot.steering.lateness import LatenessWatch
from agents.robot.steering.person_forecast import PersonLookout
from agents.robot.steering.pilot import Manoeuvre, Pilot
from agents.robot.steering.snapshot import SteeredFloor, Teammate
from agents.robot.steering.snapshot_maker import SnapshotMaker
from agents.robot.steering.teammates import Teammates
from agents.robot.steering.trail import RetreatTrail
from agents.robot.steering.zone_exit import ZoneExit
from planning.arrays import Floats
from planning.guard.body import BodyState
from planning.guard.scene import NOWHERE, Scene
from planning.links.link_model import LinkModel
from planning.paths.geodesic_table import GeodesicTable
from planning.segments import NO_CAPSULES
from protocol.messages import Capsule, RobotTask, Router, State

TURNS_S: Final = 0.5
"""A robot without a pose may turn on the spot. One such command lasts at most this long."""

_STANDING: Final = Options(np.zeros(1), np.zeros(1), np.zeros(1), np.zeros(1), np.zeros((1, 1, 2)))
"""The option to stand. It is the only option of a robot without a valid task."""


class SteeringTables(Protocol):
    """The precomputed tables of the current map that steering needs."""

    def steered_floor(self, robot: str) -> SteeredFloor:
        """The floor as one robot steers on it."""

    @property
    def destinations(self) -> GeodesicTable:
        """The persons' shortest paths to positions all over the floor."""


class WatchedPerson(NamedTuple):
    """The components with which one robot forecasts one person, and keeps clear of them."""

    lookout: PersonLookout
    hazards: HazardFinder
    is_near: Callable[[float], bool] = lambda _: True
    """Says whether the person may be in the building at a time."""


class PartView(NamedTuple):
    """What a robot knows about its partition: the members of the team that can still exchange messages with it."""

    unheard: Collection[str] = ()
    """The names of the members that the robot does not hear."""
    is_wary: bool = False
    """Whether an unheard teammate may come round any corner (:mod:`agents.robot.perception.strangers`)."""
    is_cut_off: bool = False
    """Whether the partition has lost the base station, and its leader is closing that gap."""
    freed: Collection[str] = ()
    """The robots that an operator has taken away."""
    wrecks: Sequence[Capsule] = ()
    """The bodies of the unheard robots that a scanner of this partition has found."""


WHOLE: Final = PartView()
"""The view of a robot whose team has not split."""


class DriverSeat:
    """Runs the control periods of one robot.

    Args:
        briefing: has the robots' traits, the rates, and the seed of the rollouts.
        name: this robot's name.
        tables: returns the tables of the current map.
        held: the ground that this robot holds.
        persons: the components for each person, by name.
        needs_scans: whether the robot may not drive before its first scan.
        measure: takes a link model and a time, and adds the known dropped routers, dead links and silent routers.
        put_down: returns the routers that lie on the floor.
    """

    def __init__(
        self,
        briefing: Briefing,
        name: str,
        tables: Callable[[], SteeringTables],
        held: HeldGround,
        persons: Mapping[str, WatchedPerson],
        *,
        needs_scans: bool = False,
        measure: Callable[[LinkModel, float], LinkModel] = lambda links, _: links,
        put_down: Callable[[], Sequence[Router]] = tuple,
    ) -> None:
        self._routers = FloorRouters(put_down)
        self._zone_exit = ZoneExit()
        team = briefing.team
        rates = briefing.rates
        own = briefing.team.robots[name]
        self._name = name
        self._tables = tables
        self._held = held
        self._measure = measure
        self.space = tables().steered_floor(name).possible.space

        self._body_with = partial(SteeredBody.of, own, team.door_radii, rates)
        seed = [briefing.seed, team.voters.voters.index(name)]
        flanks = briefing.ranging.tag is not None and own.ranges
        self._pilot_of = partial(Pilot, seed=seed, flanks=flanks)
        self._watch_of = partial(ActivityWatch, pose_error_m=min(own.pose_error_m, own.margin_m))
        self._lasts_periods: float
        self._fit(None)

        bodies = {
            robot: SteeredBody.of(traits, team.door_radii, rates, traits.wheel_limits)
            for robot, traits in team.robots.items()
        }
        self.teammates = Teammates(name, {one: body.ground_m for one, body in bodies.items() if one != name})
        self.scans = ScanView(own, self.space, needs_scans=needs_scans, ranges_tag=flanks)
        others = {one: its for one, its in team.robots.items() if one != name and briefing.drives_in_parts}
        self.strangers = Strangers(others, team.starts, self.scans)
        self._drives_in_parts = briefing.drives_in_parts

        self.costs: Mapping[str, float] = {}
        """The cost of the motion that the pilot preferred in the last period, by term; empty without a task."""
        self.obeyed: RobotTask | None = None
        """The task by which the robot steered in the last period."""
        self._path: Floats | None = None
        """The path to the robot's goal, as of the last period."""
        minded = {person: MindedPerson(one.hazards, one.is_near) for person, one in persons.items()}
        self._vanished = VanishedWalkers(own, self.scans)
        self._scenes = SceneMaker(self.scans, self._vanished, minded, own.climb_m_s)
        lookouts = {person: one.lookout for person, one in persons.items()}
        self._snapshots = SnapshotMaker(
            team.base_position, minded, lookouts, self.scans, drives_in_parts=briefing.drives_in_parts
        )

        self._retreats = not briefing.drives_in_parts and "return" not in briefing.planning.without
        """Whether the robot drives back on its trail when it has no leader."""
        self._trail = RetreatTrail(rates, briefing.radio, self.space, keeps_ground=self._retreats)
        self._floors: tuple[SteeredFloor, SteeredFloor] | None = None
        """The floor of the current map, and the same floor with the measured links."""

    @property
    def has_strayed(self) -> bool:
        """Whether the driver has left a path by more than its tracking error, and is slowed for that."""
        return self._commander.has_strayed

    @property
    def odometry_delay_s(self) -> float | None:
        """As :attr:`agents.robot.perception.odometry_check.OdometryCheck.delay_s`."""
        return self._motions.odometry.delay_s

    def drive(
        self,
        woken: Woken,
        tasks: Sequence[RobotTask],
        lease_s: float,
        now_s: float,
        *,
        is_held: bool = False,
        part: PartView = WHOLE,
    ) -> tuple[Drive, State]:
        """Run one control period. Returns the command for the body, and the steering's fields of the robot's ``state``.

        Args:
            woken: the driver's latest readings.
            tasks: the tasks of all robots, the highest right of way first.
            lease_s: for how much longer the tasks are in force.
            now_s: the present time.
            is_held: whether an operator has told the robot to hold.
            part: what the robot knows about its partition.
        """
        # Adapt the model of the body to the driver's limits, and to a control loop that runs late.
        if woken.wheels != self._wheels:
            self._fit(woken.wheels)
        if self._wheels is not None and (lasts_periods := self._lateness.note(now_s)) != self._lasts_periods:
            self._lasts_periods = lasts_periods
            self._motions.restate(self._body_with(self._wheels, lasts_periods))

        # Correct the pose by the scans, and estimate the motion.
        held = self._held
        motions = self._motions
        scans = self.scans
        if woken.blocked:
            motions.odometry.forget_poses()
        heading_rad = self._commander.heading_rad if woken.heading_rad is None else woken.heading_rad
        dx, dy = shift = scans.shift if woken.lost else scans.correct(woken.position, heading_rad, motions.log, now_s)
        position = woken.position[0] + dx, woken.position[1] + dy
        motion = motions.miss(position, now_s) if woken.lost else motions.see(woken.position, heading_rad, now_s, shift)
        body = motions.body

        # Find the robot's task. Without a leader, the task may be to retreat along the trail.
        floor = self._find_floor(now_s)
        task = None if woken.lost or is_held else next((one for one in tasks if one.robot == self._name), None)
        self._routers.look(floor.possible, floor.routes.environment, body, position)
        if task and (moved := self._routers.move_off(task.goal, floor.routes.environment, body)) != task.goal:
            task = structs.replace(task, goal=moved)
        is_led = lease_s > 0.0 and not woken.lost
        retreats = False
        if not is_led:
            held.decline()
            may_retreat = self._retreats and not (is_held or woken.lost)
            if may_retreat and (goal := self._trail.lead_back(position, now_s)) is not None:
                task = RobotTask(robot=self._name, goal=goal, insists=True, source="return", reason="hears no leader")
                lease_s = body.lasts_s
                retreats = True

        # Gather the scene and the teammates.
        held.follow_into(position, self.space)
        fresh = NOWHERE
        if woken.lost:
            self._track.forget()
        elif body.backs_m_s:
            fresh = self._track.follow(position, motion.state.speed_m_s, now_s)
        way_out = None if woken.lost else self._zone_exit.lead(floor, body, position)
        if task is not None and way_out is not None:
            goal = way_out.item(-1, 0), way_out.item(-1, 1)
            task = RobotTask(robot=self._name, goal=goal, insists=True, source="zone", reason="leaves a keep-out zone")
        scene = Scene(
            body=body,
            motion=motion,
            lease_s=lease_s,
            is_held=task is None,
            barriers=floor.barriers if way_out is None else NO_CAPSULES,
            is_in_keep_out=way_out is not None,
            speed_zones=floor.speed_zones,
            ground=held.usable,
            fresh_track=fresh,
        )
        state = self._commander.foresee(scene, woken.heading_rad)
        near = Vicinity(floor, position)
        self._vanished.follow(near, body, now_s)
        if self._drives_in_parts:
            self.strangers.look(part.unheard, None if held.heard is None else held.heard.leader, now_s, part.freed)
            self.teammates.see(self.strangers.sightings)
        teammates = self.teammates.now(tasks, now_s)

        # Choose the command.
        self.obeyed = task if lease_s > 0.0 else None
        if self.obeyed is None:
            command = self._commander.choose(scene, _STANDING, now_s)
            manoeuvre = Manoeuvre()
        else:
            # The pilot searches again whenever the task changes. A new explanation alone should not cause that.
            unexplained = structs.replace(self.obeyed, source="", reason="")
            command, manoeuvre = self._steer(scene, state, near, floor, unexplained, teammates, part, way_out, now_s)
        self.costs = manoeuvre.costs
        if woken.lost:
            turning = Scene(body=body, motion=motion, lease_s=lease_s, is_held=is_held, walls=floor.walls)
            command = command._replace(drive=self._commander.let_turn(turning, TURNS_S, now_s))

        # Keep the ground that the command needs, and release the ground that the robot has left.
        if command.track is not None:
            held.commit(command.track, body, now_s)
        claim = None if retreats or manoeuvre.claim is None else np.concatenate(([position], manoeuvre.claim[1:]))
        if is_led:
            trail = self._trail.follow(position, held.latest_s, teammates, now_s)
            if motions.odometry.awaits_motion:  # the robot may be anywhere on its ground
                held.decline()
            else:
                held.let_go(trail, body, now_s, claims=claim is not None)

        # Update the robot's activity, and write its report.
        holder = held.holder_near(claim, body) if claim is not None and command.limit == "ground" else None
        self.teammates.awaited = holder
        goal = None if task is None or task.escorts else task.goal
        is_unanswered = motions.odometry.is_unanswered(now_s)
        self._watch.note(
            position, woken.heading_rad, goal, command, manoeuvre, holder, now_s, is_unanswered=is_unanswered
        )
        report = structs.replace(
            report_driving(command, manoeuvre, self._watch, near, task, teammates, holder, obeys=lease_s > 0.0),
            lost=woken.lost,
            sightings=self.strangers.sightings,
            ground=held.report(None if woken.lost else position, body, claim, now_s),
            brakes_m_s2=round(body.dynamics.brake_m_s2, 2) if motions.brakes_badly else None,
        )

        drive = command.drive
        if drive.way and (dx or dy):  # the driver steers by its own pose
            drive = structs.replace(drive, way=tuple((x - dx, y - dy) for x, y in drive.way))
        return drive, structs.replace(report, mode="retreating") if retreats else report

    def _fit(self, wheels: WheelLimits | None) -> None:
        """Reset all that depends on the body. ``wheels`` is None unless the driver accepts velocity commands."""
        body = self._body_with(wheels)
        self._wheels = wheels
        self._lateness = LatenessWatch(body.period_s)
        self._lasts_periods = LASTS_PERIODS
        self._motions, self._pilot = MotionWatch(body, self.space), self._pilot_of(body)
        self._watch, self._track = self._watch_of(body), FreshTrack()
        self._commander = Commander(self._motions.log, HandedPath(body, self.space) if body.takes == "paths" else None)

    def _steer(
        self,
        bare: Scene,
        state: BodyState,
        near: Vicinity,
        floor: SteeredFloor,
        task: RobotTask,
        teammates: Sequence[Teammate],
        part: PartView,
        way_out: Floats | None,
        now_s: float,
    ) -> tuple[Command, Manoeuvre]:
        """Complete the scene ``bare``, let the pilot propose motions, and choose the command among them."""
        body = self._motions.body
        if self._pilot.body is not body:
            self._pilot = self._pilot_of(body)
        if (rest := self._pilot.rest(task, now_s)) is not None:
            return rest[0]._replace(drive=self._commander.brake(now_s), track=None), rest[1]

        # Add the surroundings to the guard's scene, and collect the areas that the pilot has to plan round.
        around = self._scenes.surround(bare, body, near, now_s)
        if (walls := self._routers.add_to(around.scene.walls)) is not around.scene.walls:
            around = around._replace(scene=replace(around.scene, walls=walls))
        silent = self._held.silent
        if self._drives_in_parts:
            scene = self.strangers.guard(around.scene, near, self._path, is_wary=part.is_wary)
            around = around._replace(scene=scene)
            silent = self.strangers.ground
        grounds = len(silent)
        silent = self._routers.add_islands_to(silent)
        wrecks = None
        if self._drives_in_parts:
            wrecks = np.concatenate((part.wrecks, silent[grounds:])) if part.wrecks else silent[grounds:]

        snapshot = self._snapshots.make(
            around,
            body,
            state,
            near,
            floor,
            task,
            teammates,
            silent,
            self._tables().destinations,
            now_s,
            is_cut_off=part.is_cut_off,
            is_wary=part.is_wary and self._drives_in_parts,
            wrecks=wrecks,
        )
        if way_out is not None:
            snapshot = replace(snapshot, way_out=way_out, yielding=None, clearing=None)
        command = self._commander.choose(around.scene, self._pilot.propose(snapshot, self._watch.haste(now_s)), now_s)
        manoeuvre = self._pilot.conclude(snapshot, command)
        self._path = manoeuvre.path
        return command, manoeuvre

    def _find_floor(self, now_s: float) -> SteeredFloor:
        """The robot's floor with the measured links. An unchanged floor stays the same object, and keeps its caches."""
        drawn = self._tables().steered_floor(self._name)
        floor = self._floors[1] if self._floors is not None and self._floors[0] is drawn else drawn
        links = self._measure(floor.team_links, now_s)
        self._floors = drawn, floor if links is floor.team_links else floor.as_measured(links)
        return self._floors[1]
