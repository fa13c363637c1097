"""One robot's whole control period without any message: it looks, steers, holds its ground, and sums that up.

A peer (:mod:`agents.steering.steered_robot`) drives by this class.
"""

from __future__ import annotations

import math
from collections.abc import Callable, Mapping, Sequence
from dataclasses import replace
from functools import partial
from typing import Final, NamedTuple, Protocol

import numpy as np
from msgspec import structs

from agents.briefing import Briefing
from agents.hardware.wheel_limits import BUILT_IN_LIMITS
from agents.role import Drive, Woken
from agents.steering.activity import ActivityWatch
from agents.steering.body import SteeredBody
from agents.steering.ground_across import as_met_in
from agents.steering.hazards import HazardFinder
from agents.steering.held_ground import HeldGround
from agents.steering.lookout import PersonLookout
from agents.steering.pilot import LEADING, Manoeuvre, Pilot
from agents.steering.scan_view import ScanView
from agents.steering.snapshot import PersonForecast, Snapshot, SteeredFloor
from agents.steering.stairs import Stairs
from agents.steering.teammates import Teammates
from agents.steering.trail import RetreatTrail
from planning.arrays import Floats
from planning.building import Building
from planning.links.link_model import LinkModel
from planning.paths.geodesic_table import GeodesicTable
from planning.steering.segments import distance_to_capsules
from planning.world.doorways import is_in_door
from protocol.messages import DrivingReport, Mode, Point, RobotTask, State

FORECAST_M: Final = 3.5
"""A robot forecasts the persons who may be so near, and the one whom it is among the first to escort."""

GATE_M: Final = 6.0
"""A robot minds the stairs from so near. Neither its rollouts nor its stopping tracks reach farther."""

MOST_WAYPOINTS: Final = 40


class SteeringTables(Protocol):
    """What is used here of the tables of the map in force."""

    def steered_floor(self, robot: str) -> SteeredFloor:
        """The floor of one robot."""

    @property
    def destinations(self) -> GeodesicTable:
        """The persons' shortest paths to positions all over the floor."""


class WatchedPerson(NamedTuple):
    """The components with which one robot minds one person."""

    lookout: PersonLookout
    hazards: HazardFinder
    is_near: Callable[[float], bool] = lambda _: True
    """Says whether the person may be in the building at a time."""


class DriverSeat:
    """Runs one control period of a robot: it takes a snapshot, steers, and reports.

    Args:
        briefing: has the robots' traits, the rates, and the seed of the rollouts.
        name: of this robot.
        tables: returns those of the map in force.
        held: the ground that this robot holds.
        persons: by name.
        needs_scans: whether the robot may not drive before its first scan.
        measure: adds to a link model the nodes, dead links and silent routers that are known at a time.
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
    ) -> None:
        team, rates, own = briefing.team, briefing.rates, briefing.team.robots[name]
        self._base, self._name, self._tables, self._held, self._persons = (
            team.base_position,
            name,
            tables,
            held,
            persons,
        )
        self._body_with = partial(SteeredBody.of, own, team.door_radii, rates)
        seed, flanks = [briefing.seed, team.voters.voters.index(name)], briefing.ranging.tag is not None and own.ranges
        self._pilot_of = partial(Pilot, seed=seed, flanks=flanks)
        self._pilot, self._wheels = self._pilot_of(self._body_with(None)), Woken((0.0, 0.0)).wheels
        bodies = {one: SteeredBody.of(its, team.door_radii, rates, BUILT_IN_LIMITS) for one, its in team.robots.items()}
        self.teammates = Teammates(name, {one: body.wall_m for one, body in bodies.items() if one != name})
        self.scans = ScanView(needs_scans=needs_scans)
        self._watch = ActivityWatch(min(own.pose_error_m, own.margin_m), own.speed_m_s)
        self._trail = RetreatTrail(rates, briefing.radio)
        self._measure, self._climb_m_s = measure, own.climb_m_s
        self._silent: tuple[Floats, int, Floats] | None = None
        """The ground of silent robots, a layer of a building, and that ground as it is met there."""
        self._floors: tuple[SteeredFloor, SteeredFloor] | None = None
        """The floor of the map in force, and the same as measured."""

    def drive(
        self, woken: Woken, tasks: Sequence[RobotTask], lease_s: float, now_s: float, *, may_retreat: bool = True
    ) -> tuple[Drive, State]:
        """The command for the body, and the robot's report without what only a peer knows.

        Args:
            woken: what the driver says.
            tasks: of all robots, by falling right of way.
            lease_s: for how much longer these are in force.
            now_s: the present time.
            may_retreat: False if an operator has told the robot to hold.
        """
        if woken.wheels != self._wheels:
            self._pilot, self._wheels = self._pilot_of(self._body_with(woken.wheels)), woken.wheels
        body, (dx, dy) = self._pilot.body, self.scans.shift
        position = woken.position[0] + dx, woken.position[1] + dy
        task = None if woken.lost else next((one for one in tasks if one.robot == self._name), None)
        is_led, retreats = lease_s > 0.0 and not woken.lost, False
        if not is_led:
            self._held.decline()
            if may_retreat and not woken.lost and (goal := self._trail.lead_back(position, now_s)) is not None:
                task, lease_s, retreats = RobotTask(robot=self._name, goal=goal, insists=True), body.lasts_s, True
        floor = self._find_floor(now_s)
        if floor.possible.building is not None:
            self._held.follow_into(position[0])
        snapshot = Snapshot(
            time_s=now_s, position=position, heading_rad=woken.heading_rad, is_bumped=woken.blocked,
            floor=floor, base=self._base, task=task,
            lease_s=lease_s, ground=self._held.usable,
        )  # fmt: skip
        if task is not None and lease_s > 0.0:
            snapshot = self.scans.add_to(self._look_around(snapshot, task, tasks), body)
        manoeuvre = self._pilot.steer(snapshot, self._watch.haste(now_s))
        if manoeuvre.track is not None:
            self._held.commit(manoeuvre.track, body, now_s)
        goal = None if task is None or task.escorts else task.goal
        self._watch.note(position, woken.heading_rad, goal, manoeuvre, now_s)
        if is_led:
            trail = self._trail.follow(position, self._held.latest_s, snapshot.teammates, now_s)
            self._held.let_go(trail, body, now_s, claims=manoeuvre.claim is not None)
        command = manoeuvre.command
        if command.way and (dx or dy):  # the driver steers by its own pose
            command = structs.replace(command, way=tuple((x - dx, y - dy) for x, y in command.way))
        state = self._report(snapshot, manoeuvre._replace(claim=None) if retreats else manoeuvre, lost=woken.lost)
        return command, structs.replace(state, mode="retreating") if retreats else state

    def _find_floor(self, now_s: float) -> SteeredFloor:
        """An equal floor is kept, with all that has been worked out for it."""
        drawn = self._tables().steered_floor(self._name)
        floor = self._floors[1] if self._floors is not None and self._floors[0] is drawn else drawn
        links = self._measure(floor.team_links, now_s)
        self._floors = drawn, floor if links is floor.team_links else floor.as_measured(links)
        return self._floors[1]

    def _look_around(self, snapshot: Snapshot, task: RobotTask, tasks: Sequence[RobotTask]) -> Snapshot:
        body, position, now_s = self._pilot.body, snapshot.position, snapshot.time_s
        forecasts, hazards = dict[str, PersonForecast](), dict[str, Floats]()
        for name, person in self._persons.items():
            if not person.is_near(now_s):
                continue
            if (found := person.hazards.find(position, body, snapshot.floor, now_s)) is not None and len(found):
                hazards[name] = found
            if (task.escorts == name and task.behind < LEADING) or person.hazards.may_be_within(
                FORECAST_M, position, now_s
            ):
                forecast = person.lookout.forecast(body, self._tables().destinations, now_s)
                forecasts |= {} if forecast is None else {name: forecast}
        snapshot = replace(
            snapshot, teammates=self.teammates.now(tasks, now_s), silent=self._held.silent, forecasts=forecasts,
            hazards=hazards,
        )  # fmt: skip
        building = snapshot.floor.possible.building
        return snapshot if building is None else self._look_across_gates(snapshot, building)

    def _look_across_gates(self, snapshot: Snapshot, building: Building) -> Snapshot:
        """A snapshot with the flights that are barred, and with all who are just beyond a gate in the robot's layer."""
        position, now_s, layer = snapshot.position, snapshot.time_s, building.layer_of(snapshot.position)
        gates = [gate for gate in building.gates_of[layer] if math.dist(gate.at(layer), position) < GATE_M]
        barred = {
            gate.flight: name
            for gate in gates
            if layer == gate.storey and self._climb_m_s is not None
            for name, person in self._persons.items()
            if person.is_near(now_s) and person.hazards.may_be_on(building, gate, position, now_s)
        }
        if self._silent is None or self._silent[0] is not snapshot.silent or self._silent[1] != layer:
            self._silent = snapshot.silent, layer, as_met_in(layer, snapshot.silent, building)
        snapshot = replace(snapshot, stairs=Stairs(building, layer, self._climb_m_s, barred), silent=self._silent[2])
        if not gates:
            return snapshot
        forecasts = {
            name: one._replace(
                paths=building.mirror(one.paths, layer),
                likely=np.hstack([building.mirror(one.likely[:, :2], layer), one.likely[:, 2:]]),
            )
            for name, one in snapshot.forecasts.items()
        }
        teammates = [one._replace(intention=building.mirror(one.intention, layer)) for one in snapshot.teammates]
        return replace(snapshot, teammates=teammates, forecasts=forecasts)

    def _report(self, snapshot: Snapshot, manoeuvre: Manoeuvre, *, lost: bool) -> State:
        activity, position = self._watch.activity, snapshot.position
        waits_for = self._holder_ahead(manoeuvre.claim) if manoeuvre.limit == "ground" else manoeuvre.because_of
        mode: Mode = "moving" if activity == "driving" else "arrived" if activity == "resting" else "yielding"
        path = () if manoeuvre.path is None or mode == "arrived" else _points(manoeuvre.path[1:MOST_WAYPOINTS])
        return State(
            position=position,
            velocity=manoeuvre.command.velocity,
            mode="holding" if manoeuvre.limit in ("lease", "operator") else mode,
            target=None if manoeuvre.path is None else _points(manoeuvre.path[-1:])[0],
            path=(position, *path) if path else (),
            lost=lost,
            driving=DrivingReport(
                activity=activity,
                limit=manoeuvre.limit,
                waits_for=waits_for,
                in_door=(bool(manoeuvre.limit) or mode == "yielding") and _is_door_in_the_way(snapshot, waits_for),
                escorts=None if snapshot.task is None else snapshot.task.escorts,
                intention=() if manoeuvre.intention is None else _points(manoeuvre.intention),
            ),
            ground=self._held.report(None if lost else position, self._pilot.body, manoeuvre.claim, snapshot.time_s),
        )

    def _holder_ahead(self, claim: Floats | None) -> str | None:
        """The teammate whose ground is nearest to a claim; None if the robot only waits for the leader's answer."""
        grants, nearest, least_m = self._held.latest, None, self._pilot.body.ground_m
        for holding in () if grants is None or claim is None else grants.holdings:
            within = np.array([holding.within])
            off_m = (
                min(distance_to_capsules(x, y, within) for x, y in claim.tolist()) if claim is not None else math.inf
            )
            if holding.robot != self._name and off_m < least_m:
                nearest, least_m = holding.robot, off_m
        return nearest


def _is_door_in_the_way(snapshot: Snapshot, waits_for: str | None) -> bool:
    """Whether the robot, or the teammate for whom it waits, is in a door."""
    mates = (_points(one.intention[:1])[0] for one in snapshot.teammates if one.name == waits_for)
    return any(is_in_door(snapshot.floor.possible, position) for position in (snapshot.position, *mates))


def _points(positions: Floats) -> tuple[Point, ...]:
    return tuple(map(tuple, positions.round(2).tolist()))
