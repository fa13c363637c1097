"""The true floor, and all that is simulated on it: bodies, the person and the ranging radios."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from copy import copy
from functools import partial
from typing import Final

from msgspec import structs

from agents.driver import CLEARANCE_M, DiscDriver
from agents.hardware.differential import DifferentialDriver
from agents.hardware.localisation import Localisation
from agents.hardware.simulated_scanner import RAYS, REACH_M, SimulatedScanner
from agents.hardware.simulator_body import SimulatorBody
from agents.mind import Part
from agents.mission import Mission, Replay
from agents.sensing.ranging import Ranger, Transponder
from agents.simulated.bystanders import Bystander, bystanders_of
from agents.simulated.changing_floor import ChangingFloor
from agents.simulated.detours import Detours, ReachableGoals
from agents.simulated.person.behaviour import begin
from agents.simulated.person.heeding import Heeding
from agents.simulated.person.passing import Passing
from agents.simulated.person.remarks import Remarks
from agents.simulated.person.replayed_agent import ReplayedAgent
from agents.simulated.person.tracked_agent import TrackedAgent
from agents.simulated.person_ranges import PersonRanges
from agents.simulated.physics import Physics
from agents.simulated.scenery import BYSTANDER_RADIUS_M, NO_SCENERY, Scenery
from agents.simulated.stage import Stage
from agents.simulated.teammate_answers import TeammateAnswers
from agents.simulated.teammate_ranges import TeammateRanges
from agents.simulated.thing_bumper import ThingBumper
from agents.simulated.visit import Visit, is_there
from agents.simulator import SimulatedDisc, SimulatorSetup
from agents.situation.advice.advice_words import Counsel
from agents.team.link_meter import LinkMeter
from planning.arrays import Floats
from planning.environment import Environment
from planning.environment.ray_cast import cast_rays
from planning.world.world import World
from protocol.messages import Point, State

SEEDS_APART: Final = 1_000_003
"""Between the seeds of two persons of a crew."""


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
        robots = {
            robot.name: SimulatedDisc(robot.start, mission.for_robot(robot.name).robot_radius_m)
            for robot in mission.robots
        }
        people = {
            name: SimulatedDisc(mission.entry(name).start, one.radius_m) for name, one in mission.person_traits.items()
        }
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
            person = mission.person_traits[name]
            room = self.room(person.radius_m, entry.start)
            return DiscDriver(entry.start, person.speed_m_s, room, passes=self._bumper(person.radius_m))
        mission = mission.for_robot(name)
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
        bodies = [
            (one.name, mission.fleet.get(one.name, mission).robot_radius_m)
            for one in mission.robots
            if one.name != name
        ]
        bodies += [(person, one.radius_m) for person, one in mission.person_traits.items() if one.simulated]
        discs = [
            (*place, radius_m) for body, radius_m in bodies if (place := self._place_of(mission, body)) is not None
        ]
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
        self,
        mission: Mission,
        now_s: float,
        advised: Callable[[], Counsel] | None = None,
        *,
        is_first: bool = True,
        name: str = "",
    ) -> list[Part]:
        """The parts of a simulated person's mind: walking, talking, and answering ranges unless the person announces.

        Args:
            mission: how the person behaves.
            now_s: the present time.
            advised: returns what the person's device says.
            is_first: whether no process has played the person before.
            name: of the person, in a crew.
        """
        own = mission.for_person(name) if mission.crew else mission
        walking: list[Part]
        heeding = Heeding(advised) if own.heeds and advised is not None else None
        if isinstance(own.behaviour, Replay):
            walking = [ReplayedAgent(own, own.behaviour, now_s, heeding)]
        else:
            walking = self._walker(mission, own, now_s, heeding)
        talker: list[Part] = [Remarks(own.says, 0.0 if is_first else now_s)] if own.says else []
        radio: list[Part] = [] if own.announces else [self._transponder(own)]
        if not mission.crew:
            return [*walking, *talker, *radio]
        others = [entry.name for entry in (*mission.robots, *mission.persons) if entry.name != name]
        return [Visit(mission, name, walking, radio, partial(self._places_of, mission, others)), *talker]

    def _walker(self, mission: Mission, own: Mission, now_s: float, heeding: Heeding | None) -> list[Part]:
        """The parts of a person who chooses the path, given the mission and its view for that person."""
        names, person = [entry.name for entry in mission.persons], own.tracked_agent
        # Each person makes other choices; the first makes those of a mission without a crew.
        own = structs.replace(own, seed=own.seed + SEEDS_APART * names.index(person.name))
        crew = partial(self._places_of, mission, [name for name in names if name != person.name])
        space, place_of = self._world.space(own.agent_radius_m, person.start), partial(self._place_of, mission)
        passing = Passing(own, self.floor, space.free, crew)
        if not self.scenery.things:
            routine = begin(own, space.free, space.geodesics, self.floor, passing.team, place_of)
            return [TrackedAgent(own, space.free, space.geodesics, routine, passing, now_s, heeding)]
        routine = begin(own, space.free, space.geodesics, self.floor, lambda: detours.team(), place_of)
        goals = ReachableGoals(routine, space.free)
        walker = TrackedAgent(own, space.free, space.geodesics, goals, passing, now_s, heeding)
        detours: Detours = Detours(own, self.changing, walker, goals, self._stage.now_s, crew)
        return [detours, walker]

    def _place_of(self, mission: Mission, name: str) -> Point | None:
        """Where a body truly is; None if that is not known here, or it is that of a person outside the building."""
        place = self._stage.place_of(name)
        is_outside = (
            place is not None and name in mission.crew and not is_there(mission, name, place, self._stage.now_s())
        )
        return None if is_outside else place

    def _places_of(self, mission: Mission, names: Sequence[str]) -> list[Point]:
        return [place for name in names if (place := self._place_of(mission, name)) is not None]

    def teammate_answers(
        self, mission: Mission, name: str, meter: LinkMeter, state_of: Callable[[str], State | None]
    ) -> Part:
        """The part that tells a voter's meter which team members answer its radio."""
        return TeammateAnswers(mission, name, self._transponder(mission, name), meter, state_of)

    def radio(self, mission: Mission, name: str, ranger: Ranger) -> list[Part]:
        """The parts that play a voter's ranging radio. They have to come just before the ranger.

        Of a crew, ``mission`` is the view for the ranger's person.
        """
        person = mission.tracked_agent.name
        return [
            TeammateRanges(ranger, self._transponder(mission, name), name),
            PersonRanges(
                ranger,
                self._transponder(mission, asker=name),
                name,
                person,
                lambda place: is_there(mission, person, place, self._stage.now_s()),
            ),
        ]
