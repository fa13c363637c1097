"""Gives each peer its role and its body. The same code does this for live runs and for simulations.

This is the only place where the team's knowledge and the ground truth meet. Roles come from
:mod:`agents.peer.voter_factory`, which knows only the briefing and the team's map. Simulated bodies, persons and radios
come from :mod:`agents.simulated`, which knows the whole mission and the true floor.
"""

from __future__ import annotations

from collections.abc import Callable, Sequence
from copy import copy
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING, TypeAlias, cast

from agents.belief.links.carried_routers import CarriedRouters
from agents.belief.links.data_routes import DataRoutes
from agents.belief.links.probes import Probes
from agents.belief.locating.height import Barometer, HeightWatch
from agents.belief.locating.sighted_set import AgentSight
from agents.belief.locating.step_counter import LATE_S
from agents.belief.locating.step_reporter import StepReporter
from agents.belief.locating.tag_side import TagSide
from agents.belief.team.election import Allegiance
from agents.belief.team.pose_reporter import PoseReporter
from agents.belief.team.router import router_parts
from agents.belief.team.sensor_health import SensorHealth
from agents.core.briefing import Briefing, Person
from agents.core.composite_role import Mind, Part
from agents.core.plug_ins import DriverChoice
from agents.core.role import Role
from agents.driver import Driver
from agents.hardware.base_radio import BaseRadio
from agents.hardware.checked_agent import CheckedAgent
from agents.hardware.checked_driver import CheckedDriver
from agents.hardware.loading import build
from agents.hardware.simulator_clock import SimulatorClock, SimulatorDriver
from agents.hardware.tag_radio import TagRadio
from agents.leader.advice.device import Device
from agents.leader.advice.leaving_taps import LeavingTaps
from agents.leader.advice.router_taps import RouterTaps
from agents.mission import Mission, brief
from agents.peer.equipment import Equipment
from agents.peer.floor_files import load_floors, load_scenery
from agents.peer.peer_sensors import PeerSensors, needs_pressure, senses
from agents.peer.planners import roadmap_for
from agents.peer.voter_factory import VoterFactory, VoterParts
from agents.simulated.bodies.differential import DifferentialDriver
from agents.simulated.bodies.disc import DiscDriver
from agents.simulated.ground_truth import GroundTruth
from agents.simulated.physics import Physics
from agents.simulated.scenery import NO_SCENERY, Scenery
from agents.simulated.stage import Stage
from planning.environment import Environment
from planning.world.start_floor import has_plan
from planning.world.world import World
from protocol.credentials.holders import FRESH_S
from protocol.election.promises import StoredOrders
from protocol.messages import Point, Term
from protocol.orders.notary import Notary, Witness

if TYPE_CHECKING:
    from agents.leader.planner.team_planner import TeamPlanner
    from agents.thesis.deployments.deployment_planner import DeploymentPlanner

PeerBody: TypeAlias = DiscDriver | DifferentialDriver | CheckedDriver
"""A built-in body, or a body behind a user's driver."""


class Casting:
    """The factory that composes the peers of one mission.

    Args:
        mission: the mission as all peers know it.
        environment: the team's map.
        planner: the deployment planner of the same team on the same map, if there is one already.
        true_floor: the floor as it truly is; None: the team's map is correct.
        scenery: the obstacles and bystanders on the true floor.
    """

    def __init__(
        self,
        mission: Mission,
        environment: Environment,
        planner: DeploymentPlanner | None = None,
        *,
        true_floor: Environment | None = None,
        scenery: Scenery = NO_SCENERY,
    ) -> None:
        mission = mission.as_run()
        self.environment = environment
        self.scenery = scenery
        self._mission = mission
        self.true_floor = environment if true_floor is None and scenery else true_floor
        """The true floor without obstacles; None if the team's map is the whole truth."""
        world = World(environment, mission.base_station.start)
        self.roadmap = roadmap_for(brief(mission), world, planner)
        self.voters = VoterFactory(self.roadmap)
        self.truth = GroundTruth(world if true_floor is None else World(true_floor, world.anchor), scenery)
        self.simulator: SimulatorClock | None = None
        """The clock of a live run that follows a simulator. The run's drivers use that clock too."""

    @property
    def mission(self) -> Mission:
        """The mission as its peers run it."""
        return self._mission

    @classmethod
    def load(cls, mission: Mission, folder: Path) -> Casting:
        """Build the factory from the floors in a run's or a host's folder. Raises ValueError if they are unusable."""
        environment, true_floor = load_floors(folder, mission)
        return cls(mission, environment, true_floor=true_floor, scenery=load_scenery(folder))

    def recast(self, mission: Mission) -> Casting:
        """Return a factory for another mission of this team on this map. It shares the tables built so far.

        Args:
            mission: may differ in seed, duration, epoch, endpoints, and in the present position of a team member.
        """
        other = copy(self)
        other._mission = mission.as_run()
        return other

    def staged(
        self,
        now_s: Callable[[], float],
        place_of: Callable[[str], Point | None],
        physics: Physics | None = None,
        has_radio: Callable[[str], bool] = lambda _: True,
        put_down_at: Callable[[str], Point | None] = lambda _: None,
    ) -> Casting:
        """Return a factory for one run. The arguments are the same as for :class:`~agents.simulated.stage.Stage`."""
        other = copy(self)
        other.truth = self.truth.on(Stage(now_s, place_of, physics, has_radio, put_down_at))
        return other

    def equipment(self, name: str, folder: Path) -> Equipment:
        """Return the sensors of a live peer. ``folder`` is the run's folder. The devices open at the first poll."""
        return Equipment(self._mission, name, partial(self.truth.kit, self._mission), folder)

    def cast(
        self,
        name: str,
        *,
        incarnation: int = 0,
        promise: Term | None = None,
        instructed: StoredOrders | None = None,
        now_s: float = 0.0,
        body: PeerBody | None = None,
        witness: Witness | None = None,
        equipment: Equipment | None = None,
        load: Callable[[], float | None] = lambda: None,
    ) -> tuple[Role, PeerBody]:
        """Compose the role and the body of a peer.

        Args:
            name: name of the peer.
            incarnation: incarnation of its process.
            promise: the last promise that the peer has stored on its disk.
            instructed: the operators' orders that the peer has stored on its disk.
            now_s: the present time by the peer's clock.
            body: the body of an earlier process of the peer, if that body still exists.
            witness: checks the operators' signatures, in a team with keys.
            equipment: the result of :meth:`equipment`; None in a simulation, which opens no sensor.
            load: returns the share of the time for which a live peer is busy.

        Raises:
            KeyError: the roster does not have this name.
            ValueError: the map has no room for the peer's disc at its start, or the roster is invalid.
        """
        mission = self._mission
        briefing = brief(self._mission)
        mission.entry(name)  # raises KeyError for an unknown name
        team = briefing.team
        radio = briefing.radio
        sensors, has_kits = (None, False) if equipment is None else (equipment.sensors, equipment.plays_kits)

        if (person := team.persons.get(name)) is not None:
            carried = CarriedRouters(team)
            routes = DataRoutes(team, radio, briefing.channels, name)
            taps = LeavingTaps(routes.past_texts)
            parts = self._person_parts(briefing, person, carried, taps, incarnation, now_s, has_kit=has_kits)
            if person.has_steps and not person.simulated and equipment is not None:
                parts.append(StepReporter(name, equipment.read_steps, now_s, LATE_S, waits=True))
            parts += [Probes(team, name)] if radio.is_relayed else []
            parts += [routes, taps]
            parts += [RouterTaps(name, carried, routes.past_texts)] if carried.next_of(name) else []
            parts += [carried] if mission.carriers else []
        elif name in team.routers:
            signals = partial(self.truth.signal_strengths, mission, name)
            parts = router_parts(briefing, name, now_s, partial(self.truth.put_down_at, name), signals)
        else:
            allegiance = Allegiance(
                mission.voters,
                team=mission.team,
                name=name,
                incarnation=incarnation,
                promise=promise,
                instructed=instructed,
                seed=mission.seed,
                heartbeat_s=1.0 / mission.heartbeat_hz,
                now_s=now_s,
                load=load,
            )
            layers = () if (building := self.environment.building) is None else building.layer_names
            is_real_time = mission.real_time_factor == 1.0 and self.simulator is None
            ahead_s = FRESH_S if is_real_time else 0.0  # a slowed team falls behind the wall clock
            notary = Notary(mission.team, mission.recording_id, mission.epoch_unix_s, witness, layers, ahead_s)
            voter = self.voters.compose(briefing, allegiance, incarnation, now_s, notary)
            parts = self._with_radios(briefing, name, voter, has_kit=has_kits)

        parts += () if equipment is None else equipment.played
        body = body or self._make_body(briefing, name, incarnation, parts)
        if isinstance(body, CheckedAgent):
            device = next(part for part in parts if isinstance(part, Device))
            body.advised = lambda: device.advice
            parts.append(PoseReporter(team.persons[name], briefing.rates, body.intent, now_s))

        parts += [] if sensors is None else [sensors.address_book]
        if sources := [one.failed_sensors for one in (body, sensors) if isinstance(one, CheckedDriver | PeerSensors)]:
            if (health := next((part for part in parts if isinstance(part, SensorHealth)), None)) is None:
                parts.append(health := SensorHealth(name))
            health.sources += sources
        if sensors is not None and (side := next((part for part in parts if isinstance(part, TagSide)), None)):
            sensors.chosen = lambda: side.radios
        if self._has_real_barometer(name):
            source = sensors if senses(self._mission, name, "air_pressure") else body
            if isinstance(source, BaseRadio | PeerSensors):
                parts.append(Barometer(source.read_pressure, partial(_tell_heights, parts)))
        return Mind(parts), body

    def _make_body(self, briefing: Briefing, name: str, incarnation: int, parts: Sequence[Part]) -> PeerBody:
        mission = self._mission
        plan = self.environment
        if (choice := mission.drivers.get(name)) is None:
            return self.truth.body(mission, name, incarnation)
        driver = partial(self._build_driver, choice, name)
        building = None if plan.building is None else plan
        if side := next((part for part in parts if isinstance(part, TagSide)), None):
            return TagRadio(briefing, name, driver, lambda: side.radios, building)
        drawn = plan if building or has_plan(plan) else None
        if (agent := mission.person_traits.get(name)) is not None and agent.is_robot:
            return CheckedAgent(briefing, name, driver, drawn, agent.pose_error_m)
        if name not in briefing.team.robots:
            return BaseRadio(briefing, name, driver, building)
        return CheckedDriver(briefing, name, driver, drawn)

    def _build_driver(self, choice: DriverChoice, name: str) -> Driver:
        driver = build(choice, name, self._mission.keys)
        if self.simulator is not None:  # the launcher has checked that all drivers have the method
            cast(SimulatorDriver, driver).follow_simulator(self.simulator)
        return driver

    def _has_real_barometer(self, name: str) -> bool:
        """Whether this peer has a driver or a sensor for the air pressure, and a real person's storey depends on it."""
        mission = self._mission
        has_one = name in mission.drivers or senses(mission, name, "air_pressure")
        return has_one and needs_pressure(mission, name) and self.environment.building is not None

    def _person_parts(
        self,
        briefing: Briefing,
        person: Person,
        carried: CarriedRouters,
        taps: LeavingTaps,
        incarnation: int,
        now_s: float,
        *,
        has_kit: bool,
    ) -> list[Part]:
        """Compose a person's device, and also the person if they are simulated. ``has_kit``: the tag is a stand-in."""
        device = Device(
            briefing.team,
            person,
            briefing.rates,
            now_s,
            by_radio=briefing.radio.links_by_radio,
            carried=lambda: carried.names,
            is_leaving=lambda: taps.is_leaving,
        )
        parts: list[Part] = [device]

        has_radio = person.name in self._mission.drivers or senses(self._mission, person.name, "ranges")
        if has_radio and self._mission.ranging.at_tag and not person.is_robot and (has_kit or not person.simulated):
            parts.append(TagSide(briefing.team, briefing.ranging, person.name, 1.0 / briefing.rates.control_hz))
        if not person.simulated:
            return parts

        is_first = incarnation == 0
        return [
            *parts,
            *self.truth.person(
                self._mission,
                person.name,
                now_s,
                lambda: device.advice.what,
                is_first=is_first,
                waits_at=device.waits_at,
                shown=lambda: device.advice,
                has_kit=has_kit,
            ),
        ]

    def _with_radios(self, briefing: Briefing, name: str, voter: VoterParts, *, has_kit: bool) -> list[Part]:
        """Return a voter's components. Simulated radios are inserted before the link meter and before each ranger."""
        parts, rangers, meter, reports = voter
        persons = briefing.team.persons
        simulated = [persons[person] for person in rangers if persons[person].simulated]
        if simulated and not briefing.radio.is_relayed:  # peers that relay learn their links from received messages
            answers = self.truth.teammate_answers(self._mission, name, meter, reports.state)
            parts.insert(parts.index(rangers[simulated[0].name]), answers)

        traits = self._mission.person_traits.values()
        is_simulated = any(one.barometer and one.simulated for one in traits) and not self._has_real_barometer(name)
        if name == briefing.team.base and is_simulated:
            parts += self.truth.barometer(self._mission, name, partial(_tell_heights, parts))

        before = parts.index(meter)
        parts[before:before] = self.truth.signal_strengths(self._mission, name, meter)
        for person in simulated:
            if has_kit:
                rangers[person.name].stop_asking()
                continue
            before = parts.index(rangers[person.name])
            parts[before:before] = self.truth.radio(self._mission, name, person, rangers[person.name])
        return parts

    @property
    def certain_sight(self) -> Environment:
        """The map whose lines of sight hold as long as bodies are within their margins.

        For bodies without margins, this is the team's map.

        Raises:
            NothingLeft: the margin leaves no room at the base station.
        """
        return self.roadmap.links.sight

    @property
    def sight(self) -> AgentSight:
        """The geometry for the first person's estimate: where their disc can be, and from where it is visible."""
        return self.voters.atlas.plan.sight_of(self._mission.tracked_agent.name)

    def planner(self) -> DeploymentPlanner:
        """The planner of whole deployments, which the reference policies use; built at the first call.

        Raises:
            ValueError: the map cannot be planned on.
        """
        from agents.thesis.deployments.of_roadmap import deployments_of

        return deployments_of(self.roadmap)

    def team_planner(self) -> TeamPlanner:
        """Return the planner that answers the leader's requests on the floor plan. Raises like :meth:`planner`."""
        planner = self.voters.atlas.plan.planner
        planner.prepare()
        return planner


def _tell_heights(parts: Sequence[Part], pressure_pa: float, now_s: float) -> None:
    """Pass a reading of the base station's barometer to its components. A peer does not receive its own messages."""
    for part in parts:
        if isinstance(part, HeightWatch):
            part.note_base(pressure_pa, now_s)
