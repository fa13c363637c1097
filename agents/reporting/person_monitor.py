"""Watches the contact with one person, and reports it: the state of the chain, the position, and the concerns."""

from __future__ import annotations

import math
from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import replace
from itertools import pairwise
from typing import Final, Protocol

from msgspec import structs

from agents.belief.links.link_monitor import LinkWatch
from agents.belief.links.probes import Probes
from agents.belief.links.team_links import LinkFinding, TeamLinks
from agents.belief.tracking.likely_place import LikelyPlace
from agents.core.briefing import Person, Team
from agents.core.wording import building_of
from agents.reporting.agent_in_view import AgentInView, AgentRegion
from agents.reporting.alarms import Concern
from agents.reporting.believed_links import BelievedLinks, Connection
from agents.reporting.chain_monitor import ChainWatch, Probed
from agents.reporting.concerns import (
    chain_concerns,
    estimator_concerns,
    late_track_concerns,
    limit_concerns,
    priority_concerns,
    track_concerns,
    unlocated_concerns,
    way_concerns,
)
from agents.reporting.estimate_report import report_region, report_track, shortened, with_track
from agents.reporting.likely_disc import LikelyDisc, likely_around
from agents.reporting.nearest_radio import choose_nearest
from agents.reporting.situation_text import describe_chain
from agents.reporting.whereabouts import OLD_S, reach_m, tell_where
from planning.links.link_model import LinkModel
from protocol.messages import (
    DeploymentOrder,
    EstimateReport,
    EstimatorReport,
    Gap,
    Instruction,
    NearestRadio,
    PersonContact,
    Point,
    TrackReport,
)

PERSONAL_CAUSES: Final = frozenset(
    {
        "chain_broken",
        "agent_unheard",
        "out_of_reach",
        "at_limit",
        "track_lost",
        "track_late",
        "track_from_start",
        "estimator_failed",
    }
)
"""If there are several persons, each person can have their own alarm for these causes."""


class WatchedEstimator(Protocol):
    """The part of a scenario's estimator that is reported (:mod:`agents.estimators.plugged_tracker`)."""

    def report(self, now_s: float) -> EstimatorReport | None:
        """The estimator's latest result; None if that result is too old."""

    def failure(self, now_s: float) -> str:
        """A sentence on the estimator's last failure; empty if it works."""


class PersonWatch:
    """Follows the contact with one person, and reports on it.

    Args:
        team: names the voters.
        person: the person whose contact is watched.
        links: returns the link model on the present map.
        in_view: what this peer can tell of the person.
        link_watch: knows which links carry nothing, though their ends see each other.
        team_links: what the peers measure of their links; None: nothing.
        probes: tell from which peers probes come back; None: the team sends none.
        likely_place: returns where a person with steps probably is at a time.
        estimator: the scenario's own estimator; None if it names none.
    """

    def __init__(
        self,
        team: Team,
        person: Person,
        links: Callable[[], LinkModel],
        in_view: AgentInView,
        link_watch: LinkWatch,
        team_links: TeamLinks | None,
        probes: Probes | None = None,
        likely_place: Callable[[float], LikelyPlace | None] = lambda _: None,
        estimator: WatchedEstimator | None = None,
    ) -> None:
        self._estimator = estimator
        self._answer: EstimatorReport | None = None
        """The estimator's answer when the person was last located."""
        self._likely_place = likely_place
        self._person = person
        self._place: LikelyPlace | None = None
        self._track: TrackReport | None = None
        """Where the person probably was when they were last located; None unless their phone reports steps."""
        self._last_track: tuple[float, TrackReport] | None = None
        """The time and the track from the last moment at which the person was in contact, or their steps were recent.
        None if the track was lost at that moment."""
        self._probes = probes
        self._peers = team.peers
        self._routers = team.routers
        self.name = person.name
        self._in_view = in_view
        self._team_links = team_links
        self._base = team.base
        self._voters = team.voters.voters
        self._rooms = links().sight.rooms
        """The rooms of the floor plan. Later revisions of the map have no rooms."""
        self._called = person.name if person.is_named else person.called
        self._is_named = person.is_named
        self._is_robot = person.is_robot
        self.chain = ChainWatch(links, self._base, person.name, link_watch, self._measured)
        self._order: DeploymentOrder | None = None
        """The leader's last order."""
        self._own: DeploymentOrder | None = None
        """The part of the last order that serves this person."""
        self._last: AgentRegion | None = None
        """The person's region when they were last ranged or heard; the region only grows afterwards."""
        self._heard_s = -math.inf
        """When the person was last ranged or heard."""
        self._route: tuple[str, ...] = ()
        self._has_robots = bool(team.robots)
        self._is_located = person.is_located
        self._nearest: NearestRadio | None = None

    def look(
        self,
        order: DeploymentOrder | None,
        places: Mapping[str, Point],
        at: Point | None,
        now_s: float,
        unplaced: Sequence[str] = (),
    ) -> bool:
        """Check the chain to the person, as :meth:`ChainWatch.look` does, and return whether anything has changed."""
        if order is not self._order:
            self._order, self._own = order, None if order is None else order.for_person(self.name)
        edges = () if self._own is None else self._own.edges

        probed = None
        if self._probes is not None:
            # A router answers no probe. It counts while this peer reaches it.
            peers = [peer for peer in self._peers if peer in self._routers or self._probes.came_back(peer, now_s)]
            probed = Probed(
                peers, self.name in self._peers, self._team_links is not None and self._team_links.is_routed
            )

        def sees(name: str, place: Point) -> bool | None:
            found = self._measured(name, self.name, now_s) if name in self._routers else None  # a router ranges nobody
            return True if found is not None and found.holds else self._in_view.seen_from(name, place, now_s)

        return self.chain.look(edges, places, sees, now_s, at, probed, unplaced)

    def listen(self, radios: Collection[str], places: Mapping[str, Point], now_s: float) -> None:
        """Note which of the given radios hears the person best, unless the team can locate the person."""
        if self._is_located or self._team_links is None:
            return
        reported = self._team_links.reported(now_s) if self.chain.holds else ()
        links = {peer: link for peer, link in reported if link.to == self.name and peer in radios}
        if nearest := choose_nearest(links, places, self._rooms, self._nearest):
            self._nearest = nearest
            self._heard_s = now_s
        elif self._nearest is not None:
            self._nearest = structs.replace(self._nearest, age_s=round(max(now_s - self._heard_s, 0.0), 1))

    def locate(self, now_s: float) -> AgentRegion | None:
        """Where the person may be now. This is expensive. It also updates the track and the last known region."""
        self._answer = None if self._estimator is None else self._estimator.report(now_s)
        self._place = self._likely_place(now_s)
        self._track = None if self._place is None else report_track(self._place, self._rooms)
        if self.chain.holds or (self._track is not None and self._track.age_s < OLD_S):
            self._last_track = None if self._track is None or self._track.is_lost else (now_s, self._track)

        region = self._in_view.region(now_s)
        heard_s = self._in_view.heard_s
        if region is not None and heard_s > self._heard_s:
            self._last = region
            self._heard_s = heard_s
        return region

    def report_contact(self, now_s: float) -> PersonContact:
        """The state of the contact at the last look."""
        chain = self.chain
        since_s = self.chain.since_s(now_s)
        last = self._last_place(now_s)
        branch = None if self._own is None or self._order is None else self._order.branch(self.name)
        return PersonContact(
            agent=self.name,
            state="kept" if branch is None else branch.state,
            holds=chain.holds,
            rests_on="map" if chain.by_map else "measurements",
            since_s=since_s,
            links=chain.links,
            is_only_ranged=self._is_only_ranged,
            last_place=None if last is None else shortened(last.center),
            last_place_s=None if last is None else last.age_s,
            last_within_m=None if last is None else _reach_m(last),
            text=self._describe_chain(since_s, last, now_s),
        )

    def _describe_chain(self, since_s: float | None, last: AgentRegion | None, now_s: float) -> str:
        chain = self.chain
        return describe_chain(
            chain.holds,
            since_s,
            chain.links,
            self.name,
            last,
            silent=None if chain.joined else self._base,
            dead=chain.dead,
            by_map=chain.by_map,
            called=self._called,
            rooms=self._rooms,
            lacks_probe=chain.lacks_probe,
            is_only_ranged=self._is_only_ranged,
            likely=self._last_likely(now_s),
        )

    @property
    def _is_only_ranged(self) -> bool:
        return bool(self.chain.holds) and self.name not in self._peers

    def connect(self, believed: BelievedLinks, now_s: float) -> Connection:
        """The radio route from the base station to the person. It prefers its previous links and the planned links."""

        def link_of(peer: str, place: Point) -> LinkFinding:
            return self._measured(peer, self.name, now_s) or LinkFinding(self._in_view.seen_from(peer, place, now_s))

        preferred = [*pairwise(self._route), *(link.ends for link in self.chain.links)]
        position = None if self._last is None else self._last.center
        connection = believed.connect(self._base, self.name, position, link_of, preferred)
        self._route = connection.route
        return connection

    def report_estimate(self, epoch: int, region: AgentRegion | None) -> EstimateReport:
        """The message of a region that :meth:`locate` has returned, and of the track and the estimator at that time."""
        report = self._report_region(epoch, region)
        if self._answer is not None:
            report = structs.replace(report, estimator=self._answer)
        return report if self._track is None else with_track(report, self._track, self._rooms)

    def _report_region(self, epoch: int, region: AgentRegion | None) -> EstimateReport:
        if nearest := self._nearest:
            return EstimateReport(epoch=epoch, agent=self.name, nearest=nearest, text=tell_where(None, nearest))
        if region is None:
            return EstimateReport(epoch=epoch, agent=self.name)
        return report_region(region, self._rooms, epoch, self.name)

    def concerns(
        self,
        places: Mapping[str, Point],
        standing: Mapping[str, Point],
        instructions: Sequence[Instruction],
        now_s: float,
        gap: Gap | None = None,
        at_limit_s: float = -math.inf,
    ) -> Sequence[Concern]:
        """What is wrong with the contact to this person.

        Args:
            places: the positions of the members and the routers, metres.
            standing: robot that makes no progress → how far it has got, metres.
            instructions: the operators' instructions in force.
            now_s: the present time.
            gap: the gap for which this peer plans, if any.
            at_limit_s: when the person was last told that the team reaches no farther.
        """
        last = self._last_place(now_s)
        text = self._describe_chain(None, last, now_s)  # whoever shows an alarm has a clock of their own for the break
        order = self._order
        rooms = self._rooms
        own_gap = gap if gap is not None and self.name in gap.agents else None
        scarce = [] if order is None or own_gap else priority_concerns(order, self.name)
        is_planned = order is not None and not scarce and (not order.branches or order.branch(self.name) is not None)
        plan = self._own if is_planned and not own_gap else None  # the robots that close a gap follow no deployment

        if self._is_located:
            found = chain_concerns(
                self.chain,
                plan,
                self._called,
                last,
                places,
                text,
                rooms,
                instructions,
                own_gap,
                self._last_likely(now_s),
                is_robot=self._is_robot,
            )
        else:
            found = unlocated_concerns(self.chain, self._called, self._nearest, text)

        found += [*scarce, *self._in_view.concerns(now_s), *track_concerns(self._called, self._track)]
        if self._person.has_steps and not self._person.simulated:
            found += late_track_concerns(self._called, self._place, self._person.enters_s, now_s)
        if self._estimator is not None:
            found += estimator_concerns(self._estimator.failure(now_s))
        if not scarce:
            found += limit_concerns(self._called, now_s - at_limit_s, instructions, has_robots=self._has_robots)

        if self._is_named:
            found = [self._about_person(one) if one.cause in PERSONAL_CAUSES else one for one in found]
        return [*found, *way_concerns(standing, order, self._called, last, rooms, instructions)]

    def _about_person(self, concern: Concern) -> Concern:
        """The concern with this person's name, so that it differs from those of the other persons of a crew."""
        return replace(
            concern, who=self.name, text=concern.text.replace("the chain is", f"the chain to {self.name} is", 1)
        )

    def _last_place(self, now_s: float) -> AgentRegion | None:
        """Where the person was when they were last ranged or heard."""
        return None if self._last is None else replace(self._last, age_s=max(0.0, now_s - self._in_view.heard_s))

    def _last_likely(self, now_s: float) -> LikelyDisc | None:
        """Where a person with steps probably was when they were last heard. ``later_s`` is the time since then."""
        if self._last_track is None:
            return None
        time_s, track = self._last_track
        return likely_around(track, 0.0, now_s - time_s, building_of(self._rooms))

    def _measured(self, one: str, other: str, now_s: float) -> LinkFinding | None:
        """What the peers have measured of a link. If nothing is measured, ranges decide on a link to the person."""
        found = None if self._team_links is None else self._team_links.between(one, other, now_s)
        peer = one if other == self.name else other if one == self.name else ""
        if found is not None or peer not in self._voters:
            return found
        holds = self._in_view.measured_by(peer, now_s)
        if holds is None:
            return None
        return LinkFinding(holds, "ranged", round(self._in_view.answered(peer, now_s), 2) if holds else 0.0)


def _reach_m(region: AgentRegion) -> float:
    return reach_m(shortened(region.center), region.outline, has_layers=bool(region.storeys))
