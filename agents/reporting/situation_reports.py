"""Publishes the state of the mission for programs outside the team: the messages ``estimate``, ``chain`` and ``alarm``.

The leader publishes twice a second, and at once when a link breaks or holds again. Operators are at the base station.
So if the base station hears no elected leader, the acting (unelected) leader of its partition publishes. If there is no
acting leader either, the base station itself publishes. The base station also publishes the ``map``, once. All voters
(the base station and the robots) watch the chain, so that the next voter to publish knows how long each state has
lasted.
"""

from __future__ import annotations

import math
from collections.abc import Callable, Iterable, Mapping, Sequence
from functools import partial
from typing import Final, Protocol

from msgspec import UNSET, structs

from agents.belief.links.link_monitor import LinkWatch
from agents.belief.links.probes import Probes
from agents.belief.links.team_links import TeamLinks
from agents.belief.team.election import Allegiance
from agents.belief.team.latest_reports import LatestReports
from agents.belief.team.order_listing import list_orders
from agents.belief.team.standing_orders import StandingOrders
from agents.belief.team.surroundings import OwnBody
from agents.belief.tracking.likely_place import LikelyPlace
from agents.core.briefing import Rates, Team
from agents.core.gap_text import describe_gap
from agents.core.periodic import Rhythm
from agents.core.radio import Radio
from agents.core.records import LogLine
from agents.core.role import Effect, Event, Publish, Record, Woken
from agents.core.wording import LONGEST
from agents.reporting.agent_in_view import AgentInView
from agents.reporting.alarms import AlarmBook, Concern
from agents.reporting.believed_links import BelievedLinks, Connection
from agents.reporting.concerns import (
    blocked_concerns,
    floor_concerns,
    goal_concerns,
    list_ordered_goals,
    meeting_concerns,
    robot_concerns,
    sensor_concerns,
    split_concerns,
    voter_concerns,
    wall_concerns,
)
from agents.reporting.crew_contact import indispensable_to_any, outside, sum_up
from agents.reporting.gap_monitor import GapWatch
from agents.reporting.map_report import describe_map
from agents.reporting.person_monitor import PersonWatch, WatchedEstimator
from agents.reporting.router_contact import RouterContact
from agents.reporting.standstill import Standstill
from planning.links.link_model import LinkModel
from protocol.election.membership import Presence
from protocol.messages import (
    Alarm,
    AlarmReport,
    ChainReport,
    Gap,
    MapArea,
    PersonContact,
    Point,
    SensorFault,
    State,
    UnheardRobot,
)

LOOK_S: Final = 0.25
"""Time between two checks of the chain."""

SPEAK_S: Final = 0.5
"""Time between two reports, if nothing changes. The shared estimate is recorded at the same moments, so that its region
is made only once."""

SELDOM_S: Final = 1.0
"""Time between two estimates of a peer that is short of processor time."""

LISTEN_S: Final = 2.0
"""Time between two updates of the person's position in a peer that does not publish reports."""

LEADERLESS_S: Final = 1.5
"""The base station publishes when the team has had no leader for this long. Most elections are over by then."""

BEGIN_S: Final = 5.0
"""A peer raises no alarm for this long after its start, because the other peers are starting too."""

BLIND_S: Final = 2.0
"""If a peer hangs and does not check the chain for this long, it may have missed a break. It then forgets since when
the chain has held."""


class Leading(Protocol):
    """The part of this peer's leadership that is used here."""

    @property
    def aside(self) -> Mapping[str, Point]:
        """The robots that make no progress, and their positions; empty unless this peer leads or acts."""

    @property
    def left_out(self) -> Mapping[str, Point]:
        """The robots for which the map has no room, and their positions; empty unless this peer leads or acts."""

    @property
    def battery_concerns(self) -> Sequence[Concern]:
        """What is wrong with batteries; empty unless this peer leads or acts."""

    def policy_concerns(self, now_s: float) -> Sequence[Concern]:
        """What is wrong with a user's policy; empty unless this peer leads or acts."""


class ReportedTables(Protocol):
    """The part of the present map's tables that is used here."""

    @property
    def nominal_links(self) -> LinkModel:
        """The link model that includes every link that is expected to carry any packets."""

    def measure_path_m(self, start: Point, goal: Point) -> float:
        """The length of a person's shortest path between two positions, metres."""

    @property
    def alarming(self) -> Sequence[MapArea]:
        """The areas in which measurements contradict a wall, or scanners see through it."""


class SituationReports:
    """Publishes the estimate, the chain and the alarms for programs outside the team.

    Args:
        team: the members of the mission.
        rates: has the rate of the control loop.
        radio: has the routers.
        tables: returns the tables of the present map.
        allegiance: says which peer leads, and which voters are present.
        orders: the leader's orders.
        reports: the latest reports of the other peers.
        in_view: what this peer can tell of each person.
        leading: this peer's own leadership.
        body: this peer's own body, if it is a robot.
        link_watch: knows which links carry nothing, though their ends see each other.
        gaps: what this peer knows of a split team.
        now_s: the present time.
        team_links: what the peers measure of their links; None: nothing.
        is_inside: says whether a person is in the building at a time.
        inform: adds to a link model what the team has learned about the radio signal.
        probes: tell from which peers probes come back; None: the team sends none.
        maydays: returns the alarms of the open calls for help at a time.
        at_limit_s: returns when this peer last told each person that the chain can reach no farther.
        is_short: says whether this peer is short of processor time.
        routers: knows which routers this peer reaches; None: no router runs Sightline.
        sensor_faults: returns each peer's failed sensors at a time.
        likely_place: returns where a person with steps probably is at a time.
        estimators: the scenario's estimator for each ranged person; None if it names none.
    """

    hears = frozenset[str]()

    def __init__(
        self,
        team: Team,
        rates: Rates,
        radio: Radio,
        tables: Callable[[], ReportedTables],
        allegiance: Allegiance,
        orders: StandingOrders,
        reports: LatestReports,
        in_view: Mapping[str, AgentInView],
        leading: Leading,
        body: OwnBody | None,
        link_watch: LinkWatch,
        gaps: GapWatch,
        now_s: float,
        team_links: TeamLinks | None = None,
        is_inside: Callable[[str, float], bool] = lambda *_: True,
        inform: Callable[[LinkModel], LinkModel] = lambda links: links,
        probes: Probes | None = None,
        maydays: Callable[[float], Sequence[Alarm]] = lambda _: (),
        at_limit_s: Callable[[], Mapping[str, float]] = dict,
        is_short: Callable[[], bool] = lambda: False,
        routers: RouterContact | None = None,
        sensor_faults: Callable[[float], Mapping[str, Sequence[SensorFault]]] = lambda _: {},
        likely_place: Callable[[str, float], LikelyPlace | None] = lambda *_: None,
        estimators: Mapping[str, WatchedEstimator] | None = None,
    ) -> None:
        self._routers = routers
        self._sensor_faults = sensor_faults
        self._team = team
        self._rates = rates
        self._radio = radio
        self._tables = tables
        self._environment = tables().nominal_links.sight
        """The floor plan, which has the rooms. Revisions of the map have no rooms."""
        self._allegiance = allegiance
        self._orders = orders
        self._reports = reports
        self._is_inside = is_inside
        self._leading = leading
        self._body = body
        self._base = team.base
        self._robots = tuple(team.robots)
        self._team_links = team_links
        self._probes = probes
        self._changes = 0
        self._link_watch = link_watch
        self._inform = inform
        self._gaps = gaps
        self._maydays = maydays
        self._at_limit_s = at_limit_s
        self._is_short = is_short
        self._locating = Rhythm(SELDOM_S, 0.0)
        self._watches = {
            name: PersonWatch(
                team,
                team.persons[name],
                lambda: inform(tables().nominal_links),
                one,
                link_watch,
                team_links,
                probes,
                partial(likely_place, name),
                (estimators or {}).get(name),
            )
            for name, one in in_view.items()
        }
        self._inside = list(self._watches.values())
        """The watches of the persons who were in the building at the last look."""
        self._alarm_s = math.inf
        """When the next concern becomes an alarm."""
        self._alarms = AlarmBook(team.naming)
        self._standstill = Standstill(lambda *ends: tables().measure_path_m(*ends), self._environment.space)
        self._looking, self._speaking, self._listening = (Rhythm(time_s, 0.0) for time_s in (LOOK_S, SPEAK_S, LISTEN_S))
        self._begun_s = now_s
        self._begun = False
        self._looked_s = now_s

    @property
    def next_s(self) -> float:
        """When this component has to be woken: at once if a link has come or gone, or else when an alarm is due.

        For all other work, the peer is woken often enough anyway.
        """
        allegiance = self._allegiance
        if allegiance.term is None and allegiance.name != self._base and not self._gaps.acts_for_base(self._looked_s):
            return math.inf
        return self._alarm_s if self._count_changes() == self._changes else -math.inf

    def _count_changes(self) -> int:
        links = self._team_links
        probes = self._probes
        return (0 if links is None else links.changes) + (0 if probes is None else probes.changes)

    def holds(self, person: str) -> bool | None:
        """Whether the chain to a person held at the last look; None: unknown."""
        return self._watches[person].chain.holds

    def handle(self, event: Event, now_s: float) -> Iterable[Effect]:
        """Check the chain when that is due, and publish the reports if this peer is the one that publishes."""
        if not isinstance(event, Woken) or not (self._looking.due(now_s) or now_s >= self.next_s):
            return ()

        self._changes = self._count_changes()
        effects: list[Effect] = []
        if not self._begun and self._allegiance.name == self._base:
            effects.append(Publish(describe_map(self._environment.walkable or self._environment)))
        self._begun = True

        # Check the chain to each person in the building.
        is_blind = now_s > self._looked_s + max(BLIND_S, 2.0 / self._rates.control_hz)
        before = self._inside
        self._inside = [watch for watch in self._watches.values() if self._is_inside(watch.name, now_s)]
        self._looked_s = now_s
        changed = before != self._inside
        latest = self._orders.latest
        places = self._places()
        routers, unplaced = self._relaying_routers()
        everywhere = {**routers, **places}
        for watch in self._inside:
            if is_blind or watch not in before:
                watch.chain.forget()
            intent = self._reports.intent(watch.name)
            changed |= watch.look(latest, everywhere, None if intent is None else intent.position, now_s, unplaced)
            watch.listen((*everywhere, *unplaced), everywhere, now_s)

        due = self._speaking.due(now_s)
        if not due and not changed and now_s < self._alarm_s:
            return effects

        # Every voter keeps its findings up to date, but only one publishes them.
        led = self._allegiance.leads(now_s)
        speaks = led or self._gaps.acts_for_base(now_s) or self._is_alone(now_s)
        locates = (not self._is_short() or self._locating.due(now_s)) if speaks else self._listening.due(now_s)
        regions = {watch: watch.locate(now_s) for watch in self._inside} if locates else {}
        epoch = 0 if self._allegiance.followed is None else self._allegiance.followed.epoch
        gap = None if all(watch.chain.holds for watch in self._inside) else self._gaps.gap(now_s)
        unheard = self._gaps.unheard(now_s)

        if speaks:
            contacts = {watch.name: watch.report_contact(now_s) for watch in self._inside}
            for name, (route, members) in self._connect(places, now_s).items():
                contacts[name] = structs.replace(contacts[name], route=route, indispensable=members)
            persons = [contacts.get(name) or outside(name) for name in self._watches]
            effects.append(Publish(self._report_chain(epoch, persons, gap, unheard, led=led)))

        news = self._watch_alarms(places, gap, unheard, led=led, speaks=speaks, now_s=now_s)
        self._alarm_s = self._alarms.next_s
        effects += news
        if speaks and due:
            effects += (Publish(watch.report_estimate(epoch, region)) for watch, region in regions.items())
        if speaks and (due or news or changed):
            alarms = (*self._maydays(now_s), *self._alarms.lasting(now_s))
            effects.append(Publish(AlarmReport(epoch=epoch, alarms=alarms, over=self._alarms.over)))
        return effects

    def _is_alone(self, now_s: float) -> bool:
        """Whether this peer is the base station and has to publish by itself.

        That is the case if it has had no leader for a while, or if a break has cut the leader off.
        """
        if self._allegiance.name != self._base or self._gaps.follows_acting(now_s):
            return False
        followed = self._allegiance.followed
        broken = (one.chain for one in self._inside if one.chain.holds is False)
        if self._radio.is_relayed and followed and any(followed.leader not in chain.joined for chain in broken):
            return True
        return now_s > max(self._allegiance.obeyed_until_s, self._begun_s) + LEADERLESS_S

    def _places(self) -> dict[str, Point]:
        """The positions of the base station and of the robots, as far as they are heard."""
        base = self._base
        there = base == self._allegiance.name or self._reports.state(base) is not None
        places = {base: self._team.base_position} if there else {}
        return places | {robot: state.position for robot, state in self._states().items()}

    def _relaying_routers(self) -> tuple[dict[str, Point], list[str]]:
        """The routers that relay: the known positions by name, and the names of the routers without a position."""
        known = self._radio.known_routers(self._orders.latest)
        relays = [] if self._routers is None else self._routers.relays
        placed = {name: at for name, at in known.items() if name in relays or name not in self._team.routers}
        return placed, [name for name in relays if name not in known]

    def _states(self) -> dict[str, State]:
        """The latest report of each robot that is heard."""
        states = {}
        for robot in self._robots:
            own = self._body if robot == self._allegiance.name else None
            state = self._reports.state(robot) if own is None else own.state
            if state is not None:
                states[robot] = state
        return states

    def _connect(self, places: Mapping[str, Point], now_s: float) -> dict[str, Connection]:
        """Each person who is in contact → the radio route, and the robots and routers that contact depends on."""
        in_contact = [watch for watch in self._inside if watch.chain.holds]
        team_links = self._team_links
        if not in_contact or self._base not in places:
            return {}

        known, unplaced = self._relaying_routers()
        silent = self._link_watch.routers.silent(now_s).difference(self._team.routers)
        routers = {name: position for name, position in known.items() if name not in silent}
        believed = BelievedLinks(
            self._inform(self._tables().nominal_links),
            {**routers, **places},
            routers.keys() - self._team.routers,
            lambda one, other: None if team_links is None else team_links.between(one, other, now_s),
            unplaced,
        )
        return {watch.name: watch.connect(believed, now_s) for watch in in_contact}

    def _report_chain(
        self,
        epoch: int,
        persons: Sequence[PersonContact],
        gap: Gap | None,
        unheard: tuple[UnheardRobot, ...],
        *,
        led: bool,
    ) -> ChainReport:
        """The message ``chain``. With several persons, its main fields describe the worst contact."""
        whole = sum_up(persons, self._team.naming) if self._team.named_persons else persons[0]
        latest = self._orders.latest
        known = self._radio.known_routers(latest)
        put_down = () if latest is None else latest.nodes
        listing = list_orders(self._orders.book, self._team.voters.voters)
        return ChainReport(
            epoch=epoch,
            leader=self._allegiance.name if led else None,
            holds=whole.holds,
            rests_on=whole.rests_on,
            since_s=whole.since_s,
            links=whole.links,
            instructions=self._orders.instructions,
            orders=listing.in_force,
            pending_orders=listing.pending,
            last_place=whole.last_place,
            last_place_s=whole.last_place_s,
            last_within_m=whole.last_within_m,
            text="; ".join(filter(None, (whole.text, describe_gap(gap) if gap else "")))[:LONGEST],
            persons=tuple(persons) if self._team.named_persons else (),
            acting=self._allegiance.name if self._gaps.acts_for_base(self._looked_s) and not led else None,
            gap=gap,
            unheard=unheard,
            indispensable=indispensable_to_any(persons),
            is_only_ranged=whole.is_only_ranged,
            route=whole.route,
            routers=self._routers.report(known, put_down) if self._routers else UNSET,
        )

    def _watch_alarms(
        self,
        places: Mapping[str, Point],
        gap: Gap | None,
        unheard: Sequence[UnheardRobot],
        *,
        led: bool,
        speaks: bool,
        now_s: float,
    ) -> list[Effect]:
        """Pass all concerns to the alarm book. The peer that publishes also logs the alarms that begin or end."""
        if now_s < self._begun_s + BEGIN_S:
            return []

        allegiance = self._allegiance
        name = self._allegiance.name
        silent = {
            other
            for other in (self._base, *self._robots)
            if other != name and allegiance.presence(other) is not Presence.PRESENT
        }
        lost = {robot for robot in self._robots if robot not in silent and robot not in places}
        stood = {robot: places.get(robot, self._reports.heard_at(robot)) for robot in self._robots}
        latest = self._orders.latest
        instructed = self._orders.instructions
        left = {order.robot for order in instructed if order.what in ("leave", "free")}
        cut_off = [one.robot for one in unheard if one.is_cut_off]
        in_parts = self._gaps.drives_in_parts
        stood = {robot: place for robot, place in stood.items() if robot not in left and robot not in cut_off}
        stuck = self._leading.aside.keys() - {order.robot for order in instructed}
        everywhere = {**self._radio.known_routers(latest), **places}
        states = self._states()
        rooms = self._environment.rooms
        standing = self._standstill.look(places, list_ordered_goals(latest, instructed), now_s)

        def is_linked(position: Point) -> bool:
            return any(self._tables().nominal_links.direct(member, position) for member in everywhere.values())

        concerns = [
            *(
                concern
                for watch in self._inside
                for concern in watch.concerns(
                    everywhere,
                    standing,
                    instructed,
                    now_s,
                    gap,
                    self._at_limit_s().get(watch.name, -math.inf),
                )
            ),
            *self._leading.battery_concerns,
            *self._leading.policy_concerns(now_s),
            *wall_concerns(self._tables().alarming, now_s, rooms, self._team.naming),
            *blocked_concerns(states, rooms, self._team.naming),
            *goal_concerns(states, latest, instructed, rooms),
            *meeting_concerns(states, latest, is_linked, rooms),
            *floor_concerns(self._leading.left_out, rooms),
            *robot_concerns(stood, silent, lost, stuck, rooms, gap),
            *(() if self._routers is None else self._routers.concerns(everywhere, rooms)),
            *sensor_concerns(self._sensor_faults(now_s), self._team.naming),
            *split_concerns(name, cut_off, drives_in_parts=in_parts),
            *voter_concerns(
                self._rates,
                self._team.voters,
                {self._base, *self._robots} - silent,
                led=led or not speaks,
                drives_in_parts=in_parts,
                acting=name if self._gaps.acts_for_base(now_s) else None,
            ),
        ]

        raised, ended = self._alarms.note(concerns, now_s)
        if not speaks:
            return []

        # Without a warning, the summary of a mission in which the person was never heard would show no problem.
        lines = [
            LogLine(
                level="warning" if concern.cause == "agent_unheard" else "info",
                text=f"alarm: {concern.text}; {concern.remedy}",
            )
            for concern in raised
            if not concern.follows_from
        ]
        lines += [LogLine(level="info", text=f"over: {concern.text}") for concern in ended if not concern.follows_from]
        return [Record(line) for line in lines]
