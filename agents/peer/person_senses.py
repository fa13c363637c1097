"""The components with which one voter follows one person."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from typing import Final

from agents.belief.locating.announced_place import AnnouncedPlace
from agents.belief.locating.height import HeightWatch
from agents.belief.locating.lying_detector import LyingWatch
from agents.belief.locating.radio_checks import RadioChecks
from agents.belief.locating.ranging import Ranger
from agents.belief.locating.shared_estimate import SharedEstimate
from agents.belief.locating.sighted_set import AgentSight
from agents.belief.locating.silent_radio import SilentRadio
from agents.belief.locating.told_ranger import ToldRanger
from agents.belief.team.latest_reports import LatestReports
from agents.belief.tracking.likely_place import LikelyPlace
from agents.belief.tracking.reported_tracker import ReportedTracker
from agents.belief.tracking.tracker import AnnouncedTracker, RangedTracker
from agents.core.briefing import Briefing, Person
from agents.core.composite_role import Part
from agents.estimators.loading import describe_site
from agents.estimators.plugged_tracker import PluggedTracker
from agents.mapping.known_bodies import LocatedPerson
from agents.mapping.map_tables import MapTables
from agents.reporting.agent_in_view import AgentInView, AnnouncedInView, RangedInView
from agents.robot.perception.announced_hazards import AnnouncedHazards
from agents.robot.perception.hazards import HazardFinder
from agents.robot.perception.ranged_hazards import RangedHazards
from agents.robot.steering.control_step import WatchedPerson
from agents.robot.steering.person_forecast import PersonLookout
from protocol.messages import Point

FRESH_S: Final = 1.5
"""Greatest age of a position that still shows whether the person walks."""


class PersonSenses:
    """Holds the components with which one voter locates and tracks one person.

    If the person announces, the components receive the announced positions. Otherwise they range the person. Without a
    ranging kit, only steps give a position.

    Args:
        briefing: the mission's briefing.
        person: the person to follow.
        name: this voter's name.
        tables: returns the tables of the present map.
        reports: the latest reports of the other peers.
        incarnation: the incarnation of this process.
        now_s: the present time.
        is_calm: tells at a mission time whether all recent messages have arrived.
        leads: says whether this voter is the elected or an acting leader.
    """

    def __init__(
        self,
        briefing: Briefing,
        person: Person,
        name: str,
        tables: Callable[[], MapTables],
        reports: LatestReports,
        incarnation: int,
        now_s: float,
        is_calm: Callable[[float], bool],
        leads: Callable[[], bool] = lambda: False,
    ) -> None:
        self.person = person
        self._briefing = briefing
        self._name = name
        self._tables = tables
        self._reports = reports
        team = briefing.team
        ranging = briefing.ranging

        self.estimate: SharedEstimate | None = None
        self.ranger: Ranger | None = None
        self.source: SharedEstimate | AnnouncedPlace
        self.tracker: AnnouncedTracker | RangedTracker
        self.plugged: PluggedTracker | None = None
        """Runs the scenario's estimator. None if the scenario names no estimator, or if the person is not ranged."""
        self.in_view: AgentInView
        self.parts: list[Part]
        """The components that take events, in their order."""
        self.height: HeightWatch | None = None
        self.lying = LyingWatch(person, team.robots.get(name), self._last_position, tables().world.free.space)

        building = tables().world.free.building
        estimate: SharedEstimate | None = None
        if person.announces or not person.is_located:
            self.source = place = AnnouncedPlace(person.name, team.envelope.pose_error_m, person.pose_error_m)
            self.in_view = AnnouncedInView(lambda: tables().nominal_links, place)
            self.parts = [place, self.lying]
            chains = briefing.planning.redundancy
            if person.is_robot and briefing.planning.motion == "steering":
                self.tracker = reported = ReportedTracker(
                    team, person, name, reports, source=place, tables=tables, chains=chains
                )
                self.parts.append(reported)
                return
            if person.announces or not person.has_steps:
                self.tracker = AnnouncedTracker(person.name, reports, chains)
                return
        else:
            self.source = self.estimate = estimate = SharedEstimate(
                team,
                person,
                ranging,
                name,
                incarnation,
                self.sight,
                seed=briefing.seed,
                begun_s=now_s,
                is_calm=is_calm,
                things=lambda: tables().obstacles,
                is_relayed=briefing.radio.is_relayed,
            )

        if building is not None:
            self.height = HeightWatch(building, person, team.base, self._outlines)
        self.tracker = tracker = RangedTracker(
            team,
            person,
            ranging,
            name,
            reports,
            estimate,
            tables,
            briefing.planning,
            self.height,
            lambda: self.lying.has_called,
            leads,
        )
        heights = [self.height] if self.height else []
        if estimate is None:
            self.parts += [tracker, *heights]
            return

        self._has_regions = ranging.tag is not None or building is not None
        self.ranger = self._build_ranger(estimate)
        self.ranger.note_slant = self.lying.note_slant
        if self.height is not None:
            estimate.storeys_of = self.height.storeys
        estimate.position_in = tracker.likely_position
        self.in_view = RangedInView(
            ranging, lambda: tables().nominal_links, estimate, self.height, tracker.likely_positions
        )
        self.parts = [estimate, self.ranger, tracker, self.lying, *heights]

        if briefing.estimator is not None:
            self.plugged = PluggedTracker(
                briefing.estimator,
                describe_site(briefing, person, tables().world.free),
                tracker,
                estimate,
                lambda: tables().world.likely,
                lambda: name == team.base or leads(),
            )
            self.parts.append(self.plugged)

    @property
    def guide(self) -> AnnouncedTracker | RangedTracker | PluggedTracker:
        """The tracker that planners and advice use. Code that keeps the person safe must not read it."""
        return self.plugged or self.tracker

    def _outlines(self) -> Sequence[Sequence[Point]]:
        """The rings of the feasible set as it was last recorded; none without a set."""
        return self.estimate.recorded.rings if self.estimate and self.estimate.recorded else ()

    def _is_swayed_by_steps(self) -> bool:
        """Whether this voter is a robot whose likeliest position of the person may be based on false steps."""
        is_stepped = isinstance(self.tracker, RangedTracker) and self.tracker.is_stepped
        return is_stepped and self._has_regions and self._name in self._briefing.team.robots

    def likely_place(self, now_s: float) -> LikelyPlace | None:
        """Return the likely position of a person whose steps are counted; None unless this voter tracks the steps."""
        return self.tracker.likely_place(now_s) if isinstance(self.tracker, RangedTracker) else None

    def _build_ranger(self, estimate: SharedEstimate) -> Ranger:
        team = self._briefing.team
        ranging = self._briefing.ranging
        name = self._name
        if ranging.at_tag:
            return ToldRanger(team.traits_of(name), self.person, ranging, name, estimate, team.speed_of(name))
        checks = None
        if not self._has_regions:  # otherwise the errors depend on the position, and say nothing about a radio
            checks = RadioChecks(
                team, ranging, self._briefing.radio, name, lambda: self._tables().world.free, self._reports.state
            )
        return Ranger(team.traits_of(name), self.person, ranging, name, estimate, checks)

    def _last_position(self, now_s: float) -> Point | None:
        if isinstance(self.source, AnnouncedPlace):
            return None if (said := self.source.latest) is None or now_s > said[1] + FRESH_S else said[0]
        target = self.source.recorded
        if target is None or now_s > target.newest_s + FRESH_S or self._is_swayed_by_steps():
            return None
        # The guard relies on this position. So the particles are used only if the set's centre is of no use.
        return self.source.position_in(target) if self._has_regions else target.center

    def sight(self) -> AgentSight:
        """Return the geometry of the present map: where the person's disc can be, and from where it is visible."""
        return self._tables().sight_of(self.person.name)

    def heard_s(self) -> float:
        """Return the time at which the person was last ranged or heard; -inf: never."""
        return self.in_view.heard_s

    def may_be_within(self, distance_m: float, position: Point, now_s: float) -> bool:
        """Whether the person may be within ``distance_m`` of a position, metres."""
        known = self.source.where(now_s)
        return known is None or known[0].is_near(distance_m, position)

    def watched(self, is_led: Callable[[float], bool], is_near: Callable[[float], bool]) -> WatchedPerson:
        """Build the components with which this voter keeps clear of the person. The voter must be a robot."""
        briefing = self._briefing
        person = self.person
        source = self.source
        robot = briefing.team.robots[self._name]
        ranging = briefing.ranging
        radio = briefing.radio

        hazards: HazardFinder
        if isinstance(source, AnnouncedPlace):
            hazards = AnnouncedHazards(robot, person, ranging, source, has_shadows=radio.is_relayed)
        else:
            silent = SilentRadio(
                ranging,
                radio,
                self._name,
                hidden=lambda: self._tables().hidden[person.name],
                floor=lambda: self._tables().world.possible,
                estimate=source,
                place_of=self._reports.heard_at,
                is_heard=is_led,
                building=self._tables().world.free.building,
                heights_m=None if self.height is None else self.height.trusted_bounds_m,
                reported_s=self._reports.reported_s,
                is_swayed=self._is_swayed_by_steps,
                last_report_s=self._reports.last_report_s,
            )
            tracker = self.tracker
            assert isinstance(tracker, RangedTracker)
            hazards = RangedHazards(
                robot, person, ranging, estimate=source, radio=silent, height=self.height, track=lambda: tracker.track
            )

        hazards.may_lie = self.lying.may_lie
        hazards.has_called = lambda: self.lying.has_called
        return WatchedPerson(PersonLookout(robot, person, ranging, self.tracker), hazards, is_near)

    @property
    def located(self) -> LocatedPerson:
        """The data by which this person's echoes are recognised in a scan."""
        own_range = self.estimate.own_range if self.estimate else lambda: None
        wears_tag = self._briefing.ranging.tag is not None
        return LocatedPerson(self.person, self.source, own_range, self.lying.may_lie, wears_tag)
