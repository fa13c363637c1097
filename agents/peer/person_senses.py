"""The parts with which one voter follows one person."""

from __future__ import annotations

from collections.abc import Callable
from functools import partial

from agents.mapping.known_bodies import KnownBodies
from agents.mapping.map_tables import MapTables
from agents.mind import Part
from agents.mission import Mission
from agents.sensing.announced_place import AnnouncedPlace
from agents.sensing.radio_checks import RadioChecks
from agents.sensing.ranging import Ranger
from agents.sensing.shared_estimate import SharedEstimate
from agents.sensing.silent_radio import SilentRadio
from agents.situation.agent_in_view import AgentInView, AnnouncedInView, RangedInView
from agents.steering.driver_seat import WatchedPerson
from agents.steering.hazards import HazardFinder
from agents.steering.lookout import PersonLookout
from agents.team.latest_reports import LatestReports
from agents.tracking.tracker import AnnouncedTracker, RangedTracker


class PersonSenses:
    """Holds the components with which one voter locates and tracks one person.

    They listen to a person who announces, and range any other.

    Args:
        mission: as if that person were the only one.
        name: of this voter.
        plan: the tables of the map that the mission begins with.
        reports: the latest reports of the others.
        incarnation: of this process.
        now_s: the present time.
        is_calm: tells at a mission time whether messages have lately all arrived.
    """

    def __init__(
        self,
        mission: Mission,
        name: str,
        plan: MapTables,
        reports: LatestReports,
        incarnation: int,
        now_s: float,
        is_calm: Callable[[float], bool],
    ) -> None:
        self.mission, self._name, self._plan, self._reports = mission, name, plan, reports
        self._person = person = mission.tracked_agent.name
        self.estimate: SharedEstimate | None = None
        self.ranger: Ranger | None = None
        self.source: SharedEstimate | AnnouncedPlace
        self.tracker: AnnouncedTracker | RangedTracker
        self.in_view: AgentInView
        self.parts: list[Part]
        """Those that take events, in their order."""
        self._users: list[Callable[[MapTables], None]] = []
        if mission.announces:
            self.source = place = AnnouncedPlace(person, mission.pose_error_m)
            self.tracker, self.in_view = AnnouncedTracker(mission, reports), AnnouncedInView(plan.nominal_links, place)
            self.parts = [place]
            return
        self.source = self.estimate = estimate = SharedEstimate(
            mission, name, incarnation, plan.sight_of(person), now_s, is_calm
        )
        checks = RadioChecks(mission, name, plan.world.free, reports.state)
        self.ranger = Ranger(mission.for_robot(name), name, estimate, checks)
        self.tracker = tracker = RangedTracker(mission, name, reports, estimate, partial(plan.particle_filter, person))
        self.in_view = RangedInView(mission, plan.nominal_links, estimate)
        self.parts = [estimate, self.ranger, tracker]
        self._users += [
            lambda tables: estimate.use_walls(tables.sight_of(person)),
            lambda tables: checks.use_map(tables.world.free),
            lambda tables: tracker.use_map(tables.world, partial(tables.particle_filter, person)),
        ]

    def use_map(self, tables: MapTables) -> None:
        """Give another revision of the map to all these parts."""
        for user in self._users:
            user(tables)

    def heard_s(self) -> float:
        """When the person was last ranged or heard; -inf: never."""
        return self.in_view.heard_s

    def watched(self, is_led: Callable[[float], bool], is_near: Callable[[float], bool]) -> WatchedPerson:
        """Build what this voter, a robot, minds the person by."""
        own = self.mission.for_robot(self._name)
        hazards = HazardFinder(own, self.source, self._silent_radio(is_led))
        return WatchedPerson(PersonLookout(own, self.tracker), hazards, is_near)

    def _silent_radio(self, is_led: Callable[[float], bool]) -> SilentRadio | None:
        own, person = self.mission.for_robot(self._name), self._person
        if self.estimate is None:
            return None
        radio = SilentRadio(own, self._name, self._plan.sight_of(person), self.estimate, self._reports.heard_at, is_led)
        self._users.append(
            lambda tables: radio.use_map(tables.sight_of(person), tables.world.sight(own.sight_margin_m))
        )
        return radio

    def known_bodies(self, others: list[KnownBodies]) -> KnownBodies:
        """Build what finds the team, this person and some others in this robot's scans."""
        own_range = self.estimate.own_range if self.estimate else lambda: None
        return KnownBodies(self.mission, self._name, self._reports, self.source, own_range, others)
