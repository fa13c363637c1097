"""The true floor, and all that is simulated on it: bodies, the person and the ranging radios."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Callable, Mapping, Sequence
from copy import copy
from dataclasses import replace
from functools import partial
from typing import Final

from agents.belief.links.link_meter import LinkMeter
from agents.belief.locating.height import Barometer
from agents.belief.locating.ranging import Ranger
from agents.belief.locating.step_reporter import StepReporter
from agents.belief.locating.tag_side import TagSide
from agents.core.advice_text import REACTS_S, Counsel
from agents.core.briefing import Briefing, Person, Team
from agents.core.composite_role import Part
from agents.core.postures import TrailingBody
from agents.core.scanner_limits import BUILT_IN_SCANNER
from agents.driver import CLEARANCE_M
from agents.hardware.uwb.kit import Role
from agents.mission import Mission, PersonTraits, Replay, brief
from agents.simulated.barometers import SimulatedBarometer
from agents.simulated.bodies.differential import DifferentialDriver
from agents.simulated.bodies.disc import DiscDriver
from agents.simulated.bodies.hull import Hull
from agents.simulated.bodies.hull_bumper import HullBumper
from agents.simulated.bodies.localisation import Localisation
from agents.simulated.bodies.scanner import SimulatedScanner
from agents.simulated.bodies.scanner_ranges import find_ranges
from agents.simulated.bodies.simulator_body import SimulatorBody
from agents.simulated.bodies.thing_bumper import ThingBumper
from agents.simulated.bystanders import Bystander, bystanders_of
from agents.simulated.changing_floor import ChangingFloor
from agents.simulated.detours import Detours, ReachableGoals
from agents.simulated.kits.played_kit import PlayedKit
from agents.simulated.legs import Legs
from agents.simulated.person.behaviour import begin
from agents.simulated.person.heeding import ROBOT_REACTS_S, Heeding
from agents.simulated.person.passing import Passing
from agents.simulated.person.phone import SimulatedPhone
from agents.simulated.person.remarks import Remarks
from agents.simulated.person.replayed_agent import ReplayedAgent
from agents.simulated.person.router_errand import RouterErrand
from agents.simulated.person.tracked_agent import TrackedAgent
from agents.simulated.person_ranges import PersonRanges
from agents.simulated.physics import Physics
from agents.simulated.scenery import BYSTANDER_RADIUS_M, NO_SCENERY, Scenery
from agents.simulated.signal_strengths import SignalStrengths
from agents.simulated.stage import Stage
from agents.simulated.tag_readings import TagReadings
from agents.simulated.teammate_answers import TeammateAnswers
from agents.simulated.teammate_ranges import TeammateRanges
from agents.simulated.transponder import Transponder
from agents.simulated.visit import Visit, is_there
from agents.simulator import SimulatedDisc, SimulatorSetup
from planning.arrays import Floats
from planning.environment import Environment
from planning.radio.coverage import Coverage
from planning.radio.facing import Facing
from planning.radio.traced_coverage import TracedCoverage
from planning.world.world import World
from protocol.messages import Advice, Point, State

SLOW_S: Final = 10.0
"""After a late answer, the built-in radio reads the true world directly for this time. This applies to a live run on
one machine."""

SEEDS_APART: Final = 1_000_003
"""Difference between the seeds of two consecutive persons of a crew."""


class GroundTruth:
    """Builds the simulated bodies, persons and sensors of a mission, in virtual time and in a live run alike.

    Args:
        world: the floor as it truly is, without things.
        scenery: the things and bystanders on it.
    """

    def __init__(self, world: World, scenery: Scenery = NO_SCENERY) -> None:
        self._world = world
        self.scenery = scenery
        self._stage = Stage()
        self.changing = ChangingFloor(world.free, scenery.things)
        """The floor at each moment."""
        self._bystanders: dict[int, tuple[Bystander, ...]] = {}
        """The bystanders of the seed that was requested last."""

    def on(self, stage: Stage) -> GroundTruth:
        """Return a copy for one run. Its sensors use that run's time and see that run's bodies."""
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
        """Return the bystanders' positions at a mission time, by their names in a simulator; metres, map frame."""
        return {f"bystander{number}": one.place(time_s) for number, one in enumerate(self.bystanders(seed), 1)}

    def physics(self, mission: Mission) -> Physics | None:
        """A new simulator for a mission, if the scenario names one.

        Raises:
            UnfitPlugIn: the simulator's class cannot be loaded.
            SimulatorFault: the simulator cannot be built.
        """
        if self.scenery.simulator is None:
            return None

        robots = {
            robot.name: SimulatedDisc(robot.start, build.robot_radius_m, build.footprint)
            for robot in mission.robots
            for build in [mission.build_of(robot.name)]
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

    def coverage(self, mission: Mission) -> Coverage:
        """Return the true radio coverage on the floor without things. :meth:`ChangingFloor.cover` adds the things."""
        radio = self.scenery.true_radio(mission.radio)
        if self.scenery.traces_radio:
            return TracedCoverage(radio, self.floor, mission.seed)
        sees = None if self._stage.physics is None else self._stage.physics.sees
        return Coverage(radio, self.floor, mission.seed, sees)

    def facing(self, mission: Mission) -> Facing:
        """Return a tracker of the directions in which the mission's persons face, for :meth:`Coverage.facing`."""
        return Facing(mission.person_traits)

    def room(self, radius_m: float, start: Point) -> Environment:
        """Return the free space for the centre of a body with this radius and start; metres, map frame."""
        return self._world.space(max(radius_m - CLEARANCE_M, 0.0), start).free

    def body(self, mission: Mission, name: str, incarnation: int) -> DiscDriver | DifferentialDriver:
        """The built-in body of a peer, at its start."""
        entry = mission.entry(name)
        if entry.role in ("base_station", "router"):
            return DiscDriver(entry.start, 0.0)
        if entry.role == "tracked_agent":
            person = mission.person_traits[name]
            room = self.room(person.radius_m, entry.start)
            return DiscDriver(entry.start, person.speed_m_s, room, passes=self._bumper(person.radius_m))

        build = mission.build_of(name)
        seed = f"{mission.seed}/{name}/{incarnation}"
        localisation = None
        if build.pose_noise_m > 0.0 or build.pose_jump_m > 0.0:
            localisation = Localisation(
                f"{seed}/pose", noise_m=build.pose_noise_m, jump_m=build.pose_jump_m, bound_m=build.pose_error_m
            )

        physics = self._stage.physics
        scan_limits = build.scanner_limits or BUILT_IN_SCANNER
        legs: Mapping[str | int, Legs] | None = None if scan_limits.model == "ideal" else defaultdict(Legs)
        cast = (
            partial(self._cast, brief(mission), name, _trailing(mission), legs, reach_m=scan_limits.reach_m)
            if physics is None
            else partial(physics.scan, name, reach_m=scan_limits.reach_m)
        )
        scanner = SimulatedScanner(self.floor, f"{seed}/scanner", cast, scan_limits) if build.scanner else None

        wheels = replace(build.wheel_limits, reverses=build.reverses)
        if physics is not None:
            body = SimulatorBody(entry.start, build.robot_speed_m_s, None, localisation, scanner=scanner, limits=wheels)
            return physics.adopt(name, body)

        hull = Hull(build.robot_radius_m, build.footprint)
        bumper = HullBumper(hull, self.room(0.0, entry.start).walls, self.changing) if hull.footprint else None
        kind = partial(DifferentialDriver, limits=wheels, bumper=bumper) if build.body == "differential" else DiscDriver
        room = self.room(hull.inner_m, entry.start)
        return kind(
            entry.start,
            build.robot_speed_m_s,
            room,
            localisation,
            slip=build.slip,
            seed=f"{seed}/slip",
            scanner=scanner,
            passes=None if bumper else self._bumper(hull.radius_m),
        )

    def _bumper(self, radius_m: float) -> ThingBumper | None:
        return ThingBumper(self.changing, max(radius_m - CLEARANCE_M, CLEARANCE_M)) if self.scenery.things else None

    def _cast(
        self,
        briefing: Briefing,
        name: str,
        trailing: Mapping[str, TrailingBody],
        legs: Mapping[str | int, Legs] | None,
        origin: Point,
        first_rad: float,
        now_s: float,
        reach_m: float,
    ) -> Floats:
        """The true ranges of a robot's scanner.

        The base station is no obstacle. If ``legs`` is None, people are discs.
        """
        team = briefing.team
        bodies = [(robot, one.radius_m) for robot, one in team.robots.items() if robot != name]
        discs = [(*place, radius_m) for body, radius_m in bodies if (place := self._place_of(team, body)) is not None]

        upright: dict[str | int, tuple[Point, float]] = {
            number: (one.place(now_s), BYSTANDER_RADIUS_M) for number, one in enumerate(self.bystanders(briefing.seed))
        }
        for person, one in team.persons.items():
            if (one.simulated or one.is_robot) and (place := self._place_of(team, person)) is not None:
                if one.is_robot:
                    discs.append((*place, one.radius_m))
                elif person in trailing and (trail := trailing[person].follow(place, now_s)):
                    discs += [(*point, one.radius_m) for point in (place, *trail)]
                else:
                    upright[person] = place, one.radius_m

        for who, (centre, radius_m) in upright.items():
            discs += [(*centre, radius_m)] if legs is None else legs[who].follow(centre, radius_m, now_s)
        return find_ranges(origin, first_rad, self.changing.walls(now_s), discs, self.floor.building, reach_m)

    def transponder(self, mission: Mission, person: str, owner: str = "", *, asker: str = "") -> Transponder:
        """Return a simulated radio that answers on the true floor. See :class:`Transponder` for the arguments."""
        sees = self._sees if self.scenery else None
        return Transponder(mission, self.floor, owner, asker=asker, sees=sees, person=person, now_s=self._stage.now_s)

    def _sees(self, one: Point, other: Point) -> bool:
        if self._stage.physics is not None:
            return self._stage.physics.sees(one, other)
        floor = self.changing.sight(self._stage.now_s())
        return (floor.unwalled or floor).sees(one, other)

    def person(
        self,
        mission: Mission,
        name: str,
        now_s: float,
        advised: Callable[[], Counsel],
        *,
        is_first: bool = True,
        waits_at: Callable[[], Point | None] = lambda: None,
        shown: Callable[[], Advice | None] = lambda: None,
        has_kit: bool = False,
    ) -> list[Part]:
        """The components by which a simulated person walks and talks, and answers ranges if they do not announce.

        Args:
            mission: says how the person behaves.
            name: the person's name.
            now_s: the present time.
            advised: returns the advice on the person's device: go on, slow down, wait or go back.
            is_first: whether no process has played the person before.
            waits_at: returns the position at which the device says to wait; None if it names no position.
            shown: returns the whole advice on the device.
            has_kit: whether stand-ins provide the ranges, instead of the built-in radio.
        """
        briefing = brief(mission)
        person = mission.person_traits[name]

        walking: list[Part]
        reacts_s = ROBOT_REACTS_S if person.is_robot else REACTS_S
        puts_down = person.manners.puts_routers_down and name in mission.carriers.values()
        heeding = Heeding(advised, waits_at, shown, reacts_s, puts_routers_down=puts_down) if person.heeds else None
        if isinstance(person.behaviour, Replay):
            walking = [ReplayedAgent(person, briefing.rates, person.behaviour, now_s, heeding)]
        else:
            walking = self._walker(briefing, name, person, now_s, heeding)

        walker = next((one for one in walking if isinstance(one, TrackedAgent)), None)
        leave = None if walker is None else partial(walker.leave, briefing.team.starts[name])
        if puts_down:
            walking.insert(0, RouterErrand(self.floor, shown, walker))
        talker: list[Part] = [Remarks(person.says, 0.0 if is_first else now_s, leave)] if person.says else []

        radio: list[Part] = [] if person.announces or has_kit or not mission.is_ranged else [self._tag(mission, name)]
        radio += self.barometer(mission, name) if person.barometer else []
        radio += [self._phone(mission.seed, briefing.team.persons[name], now_s)] if person.steps else []

        team = briefing.team
        others = partial(self._places_of, team, [other for other in (*team.robots, *team.persons) if other != name])
        return [Visit(team, briefing.rates, name, walking, radio, others), *talker]

    def barometer(
        self, mission: Mission, name: str, tell: Callable[[float, float], None] = lambda *_: None
    ) -> list[Part]:
        """Return a peer's barometer, which also passes each reading to ``tell``. With one storey, the list is empty."""
        if (building := self.floor.building) is None:
            return []
        return [Barometer(SimulatedBarometer(building, f"{mission.seed}/{name}/barometer").read, tell)]

    def _phone(self, seed: int, person: Person, now_s: float) -> Part:
        """The component that publishes the steps of a simulated person."""
        phone = SimulatedPhone(f"{seed}/{person.name}/phone", person.north_rad, self.floor.space)
        return StepReporter(person.name, phone.read, now_s)

    def _tag(self, mission: Mission, name: str) -> Part:
        """The component that simulates a person's tag. The tag answers the radios, or measures the ranges itself."""
        briefing = brief(mission)
        radio = self.transponder(mission, name)
        if not mission.ranging.at_tag:
            return radio
        return TagReadings(briefing, TagSide(briefing.team, briefing.ranging, name, None), radio, self._stage.place_of)

    def kit(self, mission: Mission, sensor: str, role: Role) -> PlayedKit:
        """Return the component that feeds the stand-in of a peer's kit. See :class:`PlayedKit` for the arguments."""
        radio_of = partial(self.transponder, mission, asker=role.peer)
        place_of = partial(self._place_of, brief(mission).team)
        return PlayedKit(mission, sensor, role, radio_of, place_of, self._stage.now_s)

    def _walker(
        self, briefing: Briefing, name: str, person: PersonTraits, now_s: float, heeding: Heeding | None
    ) -> list[Part]:
        """The components of a person who chooses their own path."""
        team = briefing.team
        rates = briefing.rates
        seed = briefing.seed + SEEDS_APART * [*team.persons].index(name)

        crew = partial(self._places_of, team, [other for other in team.persons if other != name])
        space = self._world.space(person.radius_m, team.starts[name])
        place_of = partial(self._place_of, team)
        passing_on = partial(Passing, person, team, crew=crew)
        passing = passing_on(self.floor, space.free)

        start = partial(begin, person.behaviour, seed, space.free, space.geodesics, self.floor, place_of=place_of)
        walker_with = partial(TrackedAgent, person, rates, seed, space.free, space.geodesics, name=name)
        if not self.scenery.things:
            return [walker_with(start(passing.team), passing, now_s, heeding)]
        goals = ReachableGoals(start(lambda: detours.team()), space.free)
        walker = walker_with(goals, passing, now_s, heeding)
        detours: Detours = Detours(person.radius_m, self.changing, walker, goals, self._stage.now_s, passing_on)
        return [detours, walker]

    def _place_of(self, team: Team, name: str) -> Point | None:
        """The true position of a body; None if it is unknown here, or the body is a person outside the building."""
        place = self._stage.place_of(name)
        person = team.persons.get(name)
        return place if place is None or person is None or is_there(person, place, self._stage.now_s()) else None

    def _places_of(self, team: Team, names: Sequence[str]) -> list[Point]:
        return [place for name in names if (place := self._place_of(team, name)) is not None]

    def teammate_answers(
        self, mission: Mission, name: str, meter: LinkMeter, state_of: Callable[[str], State | None]
    ) -> Part:
        """The component that tells a voter's meter which team members answer its radio."""
        briefing = brief(mission)
        return TeammateAnswers(
            briefing.team, briefing.ranging, name, self.transponder(mission, "", name), meter, state_of
        )

    def put_down_at(self, router: str) -> Point | None:
        """Return the position at which a router was put down, in metres; None while it is carried."""
        return self._stage.put_down_at(router)

    def signal_strengths(self, mission: Mission, name: str, meter: LinkMeter) -> list[Part]:
        """Return the component that feeds signal strengths to a peer's meter, if they are simulated and used."""
        if mission.radio.links == "sight" or mission.meeting or not self.scenery.gives_signal:
            return []
        others = [peer.name for peer in mission.processes if peer.name != name]
        coverage = self.coverage(mission)
        persons = mission.person_traits
        return [SignalStrengths(name, others, coverage, self.changing, self._stage, meter, mission.seed, persons)]

    def radio(self, mission: Mission, name: str, person: Person, ranger: Ranger) -> list[Part]:
        """Return the components that simulate a voter's ranges to a person. They must run just before the ranger."""
        answering = self.transponder(mission, person.name, asker=name)
        is_building = mission.ranging.simulated.model == "building"

        def last_place() -> Point | None:
            """The person's true position, if the range is read directly; None if it is requested by a message."""
            has_radios = self._stage.has_radio(name) and self._stage.has_radio(person.name)
            # A busy host delays simulated answers, but would not delay a real radio. Without ranges the feasible set
            # would grow, and load the host further.
            is_slow = self._stage.now_s() < ranger.answered_late_s + SLOW_S
            return self._stage.place_of(person.name) if is_building or is_slow or not has_radios else None

        return [
            TeammateRanges(ranger, self.transponder(mission, person.name, name), name),
            PersonRanges(
                ranger,
                answering,
                name,
                person.name,
                lambda at: is_there(person, at, self._stage.now_s()),
                last_place,
                1.0 / mission.control_hz,
            ),
        ]


def _trailing(mission: Mission) -> dict[str, TrailingBody]:
    """Return new trailing bodies for one scanner, one for each person who has postures."""
    postures = {name: one.manners.postures for name, one in mission.person_traits.items()}
    return {name: TrailingBody(own) for name, own in postures.items() if own}
