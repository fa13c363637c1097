"""The true floor, and all that is simulated on it: bodies, the person and the ranging radios."""

from __future__ import annotations

from collections.abc import Callable
from copy import copy
from functools import partial

from agents.advice.advice_words import Counsel
from agents.bodies.behaviour import begin
from agents.bodies.heeding import Heeding
from agents.bodies.passing import Passing
from agents.bodies.remarks import Remarks
from agents.bodies.replayed_agent import ReplayedAgent
from agents.bodies.tracked_agent import TrackedAgent
from agents.driver import CLEARANCE_M, DiscDriver
from agents.drivers.differential import DifferentialDriver
from agents.drivers.localisation import Localisation
from agents.drivers.simulated_scanner import RAYS, REACH_M, SimulatedScanner
from agents.drivers.simulator_body import SimulatorBody
from agents.ground_truth.bystanders import Bystander, bystanders_of
from agents.ground_truth.changing_floor import ChangingFloor
from agents.ground_truth.detours import Detours, ReachableGoals
from agents.ground_truth.person_ranges import PersonRanges
from agents.ground_truth.physics import Physics
from agents.ground_truth.stage import Stage
from agents.ground_truth.teammate_answers import TeammateAnswers
from agents.ground_truth.teammate_ranges import TeammateRanges
from agents.ground_truth.thing_bumper import ThingBumper
from agents.mind import Part
from agents.mission import Mission, Replay
from agents.scenery import BYSTANDER_RADIUS_M, NO_SCENERY, Scenery
from agents.sensing.ranging import Ranger, Transponder
from agents.simulator import SimulatedDisc, SimulatorSetup
from agents.team.link_meter import LinkMeter
from planning.arrays import Floats
from planning.environment import Environment
from planning.environment.ray_cast import cast_rays
from planning.world.world import World
from protocol.messages import Point, State


class GroundTruth:
    """Builds the simulated things of a mission, in virtual time and in a live run alike.

    Args:
        world: the floor as it truly is, without things.
        scenery: the things and bystanders on it.
    """

    def __init__(self, world: World, scenery: Scenery = NO_SCENERY) -> None:
        self._world, self.scenery, self._stage = world, scenery, Stage()
        self.changing = ChangingFloor(world.free, scenery.things)
        """The floor at each moment."""
        self._bystanders: dict[int, tuple[Bystander, ...]] = {}
        """Those of the seed that was asked for last."""

    def on(self, stage: Stage) -> GroundTruth:
        """The same truth for one run, whose sensors go by that run's time and see its bodies."""
        other = copy(self)
        other._stage = stage
        return other

    def bystanders(self, seed: int) -> tuple[Bystander, ...]:
        """The bystanders of the mission with this seed."""
        if seed not in self._bystanders:
            self._bystanders.clear()
            self._bystanders[seed] = bystanders_of(self.changing, self.scenery, seed)
        return self._bystanders[seed]

    def bystanders_at(self, seed: int, time_s: float) -> dict[str, Point]:
        """Where the bystanders are at a mission time, by the names that a simulator knows; metres, map frame."""
        return {f"bystander{number}": one.place(time_s) for number, one in enumerate(self.bystanders(seed), 1)}

    def physics(self, mission: Mission) -> Physics | None:
        """A new simulator for a mission, if the scenario names one.

        Raises:
            UnfitPlugIn: its class cannot be loaded.
            SimulatorFault: it cannot be built.
        """
        if self.scenery.simulator is None:
            return None
        robots = {robot.name: SimulatedDisc(robot.start, mission.robot_radius_m) for robot in mission.robots}
        people = {mission.tracked_agent.name: SimulatedDisc(mission.tracked_agent.start, mission.agent_radius_m)}
        for name, start in self.bystanders_at(mission.seed, 0.0).items():
            people[name] = SimulatedDisc(start, BYSTANDER_RADIUS_M)
        setup = SimulatorSetup(mission.seed, self.floor, self.scenery.things, robots, people)
        return Physics(self.scenery.simulator, setup)

    @property
    def floor(self) -> Environment:
        """The true floor without things: its walls stop bodies, ranges and radio."""
        return self._world.free

    def room(self, radius_m: float, start: Point) -> Environment:
        """Where the centre of a body can be that has this radius and begins here; metres, map frame."""
        return self._world.space(max(radius_m - CLEARANCE_M, 0.0), start).free

    def body(self, mission: Mission, name: str, incarnation: int) -> DiscDriver | DifferentialDriver:
        """The built-in body of a peer, at its start."""
        entry = mission.entry(name)
        if entry.role == "base_station":
            return DiscDriver(entry.start, 0.0)
        if entry.role == "tracked_agent":
            room = self.room(mission.agent_radius_m, entry.start)
            return DiscDriver(entry.start, mission.agent_speed_m_s, room, passes=self._bumper(mission.agent_radius_m))
        seed, localisation = f"{mission.seed}/{name}/{incarnation}", None
        if mission.pose_noise_m > 0.0 or mission.pose_jump_m > 0.0:
            localisation = Localisation(
                f"{seed}/pose", noise_m=mission.pose_noise_m, jump_m=mission.pose_jump_m, bound_m=mission.pose_error_m
            )
        physics = self._stage.physics
        cast = partial(self._cast, mission, name) if physics is None else partial(physics.scan, name)
        scanner = SimulatedScanner(self.floor, f"{seed}/scanner", cast) if mission.scanner else None
        if physics is not None:
            body = SimulatorBody(entry.start, mission.robot_speed_m_s, None, localisation, scanner=scanner)
            return physics.adopt(name, body)
        kind = DifferentialDriver if mission.body == "differential" else DiscDriver
        room = self.room(mission.robot_radius_m, entry.start)
        return kind(
            entry.start, mission.robot_speed_m_s, room, localisation, slip=mission.slip, seed=f"{seed}/slip",
            scanner=scanner, passes=self._bumper(mission.robot_radius_m),
        )  # fmt: skip

    def _bumper(self, radius_m: float) -> ThingBumper | None:
        return ThingBumper(self.changing, max(radius_m - CLEARANCE_M, CLEARANCE_M)) if self.scenery.things else None

    def _cast(self, mission: Mission, name: str, origin: Point, first_rad: float, now_s: float) -> Floats:
        """The true ranges of a robot's scanner. The base station takes no room."""
        bodies = [(robot.name, mission.robot_radius_m) for robot in mission.robots if robot.name != name]
        if mission.agent_simulated:
            bodies.append((mission.tracked_agent.name, mission.agent_radius_m))
        discs = [(*place, radius_m) for body, radius_m in bodies if (place := self._stage.place_of(body)) is not None]
        discs += [(*bystander.place(now_s), BYSTANDER_RADIUS_M) for bystander in self.bystanders(mission.seed)]
        return cast_rays(origin, first_rad, RAYS, REACH_M, self.changing.walls(now_s), discs)

    def _transponder(self, mission: Mission, owner: str = "", *, asker: str = "") -> Transponder:
        return Transponder(mission, self.floor, owner, asker=asker, sees=self._sees if self.scenery else None)

    def _sees(self, one: Point, other: Point) -> bool:
        if self._stage.physics is not None:
            return self._stage.physics.sees(one, other)
        floor = self.changing.sight(self._stage.now_s())
        return (floor.unwalled or floor).line_of_sight(one, other)

    def person(
        self, mission: Mission, now_s: float, advised: Callable[[], Counsel] | None = None, *, is_first: bool = True
    ) -> list[Part]:
        """The parts of the simulated person's mind: walking, talking, and answering ranges unless the person announces.

        Args:
            mission: how the person behaves.
            now_s: the present time.
            advised: returns what the person's device says.
            is_first: whether no process has played the person before.
        """
        walking: list[Part]
        heeding = Heeding(advised) if mission.heeds and advised is not None else None
        if isinstance(mission.behaviour, Replay):
            walking = [ReplayedAgent(mission, mission.behaviour, now_s, heeding)]
        else:
            walking = self._walker(mission, now_s, heeding)
        talker = [Remarks(mission.says, 0.0 if is_first else now_s)] if mission.says else []
        return [*walking, *talker, *([] if mission.announces else [self._transponder(mission)])]

    def _walker(self, mission: Mission, now_s: float, heeding: Heeding | None) -> list[Part]:
        """The parts of a person who chooses the path."""
        space = self._world.space(mission.agent_radius_m, mission.tracked_agent.start)
        passing = Passing(mission, self.floor, space.free)
        if not self.scenery.things:
            routine = begin(mission, space.free, space.geodesics, self.floor, passing.team)
            return [TrackedAgent(mission, space.free, space.geodesics, routine, passing, now_s, heeding)]
        routine = begin(mission, space.free, space.geodesics, self.floor, lambda: detours.team())
        goals = ReachableGoals(routine, space.free)
        walker = TrackedAgent(mission, space.free, space.geodesics, goals, passing, now_s, heeding)
        detours: Detours = Detours(mission, self.changing, walker, goals, self._stage.now_s)
        return [detours, walker]

    def teammate_answers(
        self, mission: Mission, name: str, meter: LinkMeter, state_of: Callable[[str], State | None]
    ) -> Part:
        """The part that tells a voter's meter which team members answer its radio."""
        return TeammateAnswers(mission, name, self._transponder(mission, name), meter, state_of)

    def radio(self, mission: Mission, name: str, ranger: Ranger) -> list[Part]:
        """The parts that play a voter's ranging radio. They have to come just before the ranger."""
        return [
            TeammateRanges(ranger, self._transponder(mission, name), name),
            PersonRanges(ranger, self._transponder(mission, asker=name), name),
        ]
