"""The true floor, and all that is simulated on it: bodies, the person and the ranging radios."""

from __future__ import annotations

from collections.abc import Callable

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
from agents.drivers.simulated_scanner import SimulatedScanner
from agents.ground_truth.person_ranges import PersonRanges
from agents.ground_truth.teammate_answers import TeammateAnswers
from agents.ground_truth.teammate_ranges import TeammateRanges
from agents.mind import Part
from agents.mission import Mission, Replay
from agents.sensing.ranging import Ranger, Transponder
from agents.team.link_meter import LinkMeter
from planning.environment import Environment
from planning.world.world import World
from protocol.messages import Point, State


class GroundTruth:
    """Builds the simulated things of a mission, in virtual time and in a live run alike.

    Args:
        world: the floor as it truly is.
    """

    def __init__(self, world: World) -> None:
        self._world = world

    @property
    def floor(self) -> Environment:
        """The true floor: its walls stop bodies, ranges and radio."""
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
            return DiscDriver(entry.start, mission.agent_speed_m_s, self.room(mission.agent_radius_m, entry.start))
        seed, localisation = f"{mission.seed}/{name}/{incarnation}", None
        if mission.pose_noise_m > 0.0 or mission.pose_jump_m > 0.0:
            localisation = Localisation(
                f"{seed}/pose", noise_m=mission.pose_noise_m, jump_m=mission.pose_jump_m, bound_m=mission.pose_error_m
            )
        kind = DifferentialDriver if mission.body == "differential" else DiscDriver
        room = self.room(mission.robot_radius_m, entry.start)
        scanner = SimulatedScanner(self.floor, f"{seed}/scanner") if mission.scanner else None
        return kind(
            entry.start, mission.robot_speed_m_s, room, localisation, slip=mission.slip, seed=f"{seed}/slip",
            scanner=scanner,
        )  # fmt: skip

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
        walker: Part
        heeding = Heeding(advised) if mission.heeds and advised is not None else None
        if isinstance(mission.behaviour, Replay):
            walker = ReplayedAgent(mission, mission.behaviour, now_s, heeding)
        else:
            space = self._world.space(mission.agent_radius_m, mission.tracked_agent.start)
            passing = Passing(mission, self.floor, space.free)
            routine = begin(mission, space.free, space.geodesics, self.floor, passing.team)
            walker = TrackedAgent(mission, space.free, space.geodesics, routine, passing, now_s, heeding)
        talker = [Remarks(mission.says, 0.0 if is_first else now_s)] if mission.says else []
        return [walker, *talker, *([] if mission.announces else [Transponder(mission, self.floor)])]

    def teammate_answers(
        self, mission: Mission, name: str, meter: LinkMeter, state_of: Callable[[str], State | None]
    ) -> Part:
        """The part that tells a voter's meter which team members answer its radio."""
        return TeammateAnswers(mission, name, Transponder(mission, self.floor, name), meter, state_of)

    def radio(self, mission: Mission, name: str, ranger: Ranger) -> list[Part]:
        """The parts that play a voter's ranging radio. They have to come just before the ranger."""
        return [
            TeammateRanges(ranger, Transponder(mission, self.floor, name), name),
            PersonRanges(ranger, Transponder(mission, self.floor, asker=name), name),
        ]
