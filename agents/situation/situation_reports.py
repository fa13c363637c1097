"""Tells programs outside the team how the mission stands: messages ``estimate``, ``chain`` and ``alarm``.

The leader speaks twice a second, and at once when a link breaks or holds again. While it hears no leader, the base
station does: that is where operators are. It also says the ``map``, once. All voters watch, so that whoever speaks next
knows since when everything is so.
"""

from __future__ import annotations

import math
from collections.abc import Iterable, Mapping, Sequence
from typing import Final, Protocol

from agents.mission import Mission
from agents.records import LogLine
from agents.rhythm import Rhythm
from agents.role import Effect, Event, Publish, Record, Woken
from agents.situation.agent_in_view import AgentInView, AgentRegion
from agents.situation.alarm_book import AlarmBook
from agents.situation.chain_watch import ChainWatch
from agents.situation.concerns import chain_concerns, robot_concerns, voter_concerns, wall_concerns, way_concerns
from agents.situation.map_report import describe_map
from agents.situation.situation_words import describe_chain
from agents.situation.standstill import Standstill
from agents.team.allegiance import Allegiance
from agents.team.latest_reports import LatestReports
from agents.team.link_watch import LinkWatch
from agents.team.routers import known_routers
from agents.team.standing_orders import StandingOrders
from agents.team.team_links import LinkFinding, TeamLinks
from agents.tree.surroundings import OwnBody
from agents.wording import PERSON
from planning.links.link_model import LinkModel
from protocol.election.membership import Presence
from protocol.messages import AlarmReport, ChainReport, EstimateReport, MapArea, Point

LOOK_S: Final = 0.25
"""Time between two looks at the chain."""

SPEAK_S: Final = 0.5
"""Time between two reports, if nothing changes. The shared estimate is recorded at the same moments, so that its region
is made only once."""

LISTEN_S: Final = 2.0
"""Time after which a peer that does not speak notes the agent's place."""

LEADERLESS_S: Final = 1.5
"""The base station speaks when nobody has led for so long. Most elections are over by then."""

BEGIN_S: Final = 5.0
"""A peer's first alarms come so long after its start: the others start, too."""

BLIND_S: Final = 2.0
"""A peer that has not looked at the chain for so long, because it hung, no longer knows since when the chain holds."""

MILLIMETRES: Final = 3
"""Decimals of coordinates; more would only make messages longer."""


class Leading(Protocol):
    """The part of this peer's leadership that is used here."""

    @property
    def aside(self) -> Mapping[str, Point]:
        """Robots that do not get on, and where they stand; empty unless it leads."""


class SituationReports:
    """See the module.

    Args:
        mission: the roster.
        links: the link model on the map as drawn.
        allegiance: says who leads, and who is there.
        orders: the leader's orders.
        reports: latest reports of the others.
        agent: what this peer can tell of the agent.
        leading: this peer's own leadership.
        body: its own body, if it is a robot.
        link_watch: takes what is measured of links.
        now_s: the present time.
        team_links: what the peers measure of their links; None: nothing.
    """

    hears = frozenset[str]()

    def __init__(
        self,
        mission: Mission,
        links: LinkModel,
        allegiance: Allegiance,
        orders: StandingOrders,
        reports: LatestReports,
        agent: AgentInView,
        leading: Leading,
        body: OwnBody | None,
        link_watch: LinkWatch,
        now_s: float,
        team_links: TeamLinks | None = None,
    ) -> None:
        self._mission, self._environment = mission, links.sight
        self._allegiance, self._orders, self._reports = allegiance, orders, reports
        self._agent_in_view, self._leading, self._body = agent, leading, body
        self._agent, self._base = mission.tracked_agent.name, mission.base_station
        self._robots, self._voters = tuple(robot.name for robot in mission.robots), mission.voters
        self._team_links, self._changes = team_links, 0
        self._chain = ChainWatch(links, self._base.name, self._agent, link_watch, self._measured)
        self._doubted: Sequence[MapArea] = ()
        self._alarm_s = math.inf
        """When the next concern becomes an alarm."""
        self._alarms, self._standstill = AlarmBook(), Standstill()
        self._looking, self._speaking, self._listening = (Rhythm(time_s, 0.0) for time_s in (LOOK_S, SPEAK_S, LISTEN_S))
        self._begun_s, self._begun, self._looked_s = now_s, False, now_s
        self._last: Point | None = None
        """Middle of the agent's region when the agent was last ranged or heard; the region only grows afterwards."""
        self._heard_s = -math.inf
        """When that was."""

    @property
    def next_s(self) -> float:
        """At once if a link has come or gone, or when an alarm is due. For all else its body wakes the mind often."""
        if self._allegiance.term is None and self._allegiance.name != self._base.name:
            return math.inf
        return self._alarm_s if self._team_links is None or self._team_links.changes == self._changes else -math.inf

    @property
    def holds(self) -> bool | None:
        """Whether the chain held at the last look; None: unknown."""
        return self._chain.holds

    def use_map(self, links: LinkModel, doubted: Sequence[MapArea]) -> None:
        """Go by another revision of the map, in which these areas have walls that are doubted."""
        self._doubted = doubted
        self._chain.use_map(links)
        self._agent_in_view.use_map(links)

    def handle(self, event: Event, now_s: float) -> Iterable[Effect]:
        """Look at the chain when that is due, and speak if it is this peer's turn."""
        if not isinstance(event, Woken) or not (self._looking.due(now_s) or now_s >= self.next_s):
            return ()
        self._changes = 0 if self._team_links is None else self._team_links.changes
        effects: list[Effect] = []
        if not self._begun and self._allegiance.name == self._base.name:
            effects.append(Publish(describe_map(self._environment)))
        self._begun = True
        if now_s > self._looked_s + max(BLIND_S, 2.0 / self._mission.control_hz):
            self._chain.forget()
        self._looked_s = now_s
        latest, places = self._orders.latest, self._places()
        edges = () if latest is None else latest.edges
        changed = self._chain.look(
            edges, {**known_routers(self._mission, latest), **places},
            lambda name, place: self._agent_in_view.seen_from(name, place, now_s), now_s,
            None if (intent := self._reports.intent()) is None else intent.position,
        )  # fmt: skip
        due = self._speaking.due(now_s)
        if not due and not changed and now_s < self._alarm_s:
            return effects
        led = self._allegiance.leads(now_s)
        speaks = led or self._is_alone(now_s)
        region = self._look_for_agent(now_s) if speaks or self._listening.due(now_s) else None
        epoch = 0 if self._allegiance.followed is None else self._allegiance.followed.epoch
        last = self._last_place(now_s)
        chain = self._report_chain(epoch, last, led=led, now_s=now_s)
        effects += [Publish(chain)] if speaks else []
        news = self._watch_alarms(chain, places, last, led=led, speaks=speaks, now_s=now_s)
        self._alarm_s = self._alarms.next_s
        effects += news
        if speaks and due:
            effects.append(Publish(self._report_estimate(epoch, region)))
        if speaks and (due or news):
            effects.append(
                Publish(AlarmReport(epoch=epoch, alarms=self._alarms.lasting(now_s), over=self._alarms.over))
            )
        return effects

    def _measured(self, one: str, other: str, now_s: float) -> LinkFinding | None:
        """What the peers have measured of a link; for one to the agent, else, what ranges tell."""
        found = None if self._team_links is None else self._team_links.between(one, other, now_s)
        peer = one if other == self._agent else other if one == self._agent else ""
        if found is not None or peer not in self._voters.voters:
            return found
        holds = self._agent_in_view.measured_by(peer, now_s)
        if holds is None:
            return None
        return LinkFinding(holds, "ranged", round(self._agent_in_view.answered(peer, now_s), 2) if holds else 0.0)

    def _is_alone(self, now_s: float) -> bool:
        """Whether this is the base station, and nobody has led for a while, or a break has cut the leader off."""
        if self._allegiance.name != self._base.name:
            return False
        followed, chain = self._allegiance.followed, self._chain
        if self._mission.is_relayed and followed and chain.holds is False and followed.leader not in chain.joined:
            return True
        return now_s > max(self._allegiance.obeyed_until_s, self._begun_s) + LEADERLESS_S

    def _places(self) -> dict[str, Point]:
        """Where the base station and the robots are that are heard."""
        base = self._base.name
        there = base == self._allegiance.name or self._reports.state(base) is not None
        places = {base: self._base.start} if there else {}
        for robot in self._robots:
            own = self._body if robot == self._allegiance.name else None
            state = self._reports.state(robot) if own is None else own.state
            if state is not None:
                places[robot] = state.position
        return places

    def _look_for_agent(self, now_s: float) -> AgentRegion | None:
        region, heard_s = self._agent_in_view.region(now_s), self._agent_in_view.heard_s
        if region is not None and heard_s > self._heard_s:
            self._last, self._heard_s = region.center, heard_s
        return region

    def _last_place(self, now_s: float) -> AgentRegion | None:
        """Where the agent was when it was last ranged or heard."""
        if self._last is None:
            return None
        return AgentRegion(self._last, max(0.0, now_s - self._agent_in_view.heard_s))

    def _report_chain(self, epoch: int, last: AgentRegion | None, *, led: bool, now_s: float) -> ChainReport:
        chain, since_s = self._chain, self._chain.since_s(now_s)
        return ChainReport(
            epoch=epoch,
            leader=self._allegiance.name if led else None,
            holds=chain.holds,
            rests_on="map" if chain.by_map else "measurements",
            since_s=since_s,
            links=chain.links,
            instructions=() if self._orders.latest is None else self._orders.latest.instructions,
            last_place=None if last is None else _short(last.center),
            last_place_s=None if last is None else last.age_s,
            text=describe_chain(
                chain.holds,
                since_s,
                chain.links,
                self._agent,
                last,
                silent=None if chain.joined else self._base.name,
                dead=chain.dead,
                by_map=chain.by_map,
            ),
        )

    def _report_estimate(self, epoch: int, region: AgentRegion | None) -> EstimateReport:
        if region is None:
            return EstimateReport(epoch=epoch, agent=self._agent)
        return EstimateReport(
            epoch=epoch, agent=self._agent, center=_short(region.center), area_m2=region.area_m2, age_s=region.age_s,
            outline=tuple(tuple(map(_short, ring)) for ring in region.outline if len(ring) > 2),
        )  # fmt: skip

    def _watch_alarms(
        self,
        chain: ChainReport,
        places: Mapping[str, Point],
        last: AgentRegion | None,
        *,
        led: bool,
        speaks: bool,
        now_s: float,
    ) -> list[Effect]:
        """Note what is wrong; whoever speaks records what is new."""
        if now_s < self._begun_s + BEGIN_S:
            return []
        allegiance, name = self._allegiance, self._allegiance.name
        silent = {
            other
            for other in (self._base.name, *self._robots)
            if other != name and allegiance.presence(other) is not Presence.PRESENT
        }
        lost = {robot for robot in self._robots if robot not in silent and robot not in places}
        stood = {robot: places.get(robot, self._reports.heard_at(robot)) for robot in self._robots}
        latest = self._orders.latest
        instructed = () if latest is None else latest.instructions
        left = {order.robot for order in instructed if order.what == "leave"}
        stood = {robot: place for robot, place in stood.items() if robot not in left}
        stuck = self._leading.aside.keys() - {order.robot for order in instructed}
        concerns = [
            *chain_concerns(
                self._chain, latest, PERSON, last, {**known_routers(self._mission, latest), **places}, chain.text
            ),
            *way_concerns(self._standstill.look(places, now_s), latest, PERSON, last),
            *wall_concerns(self._doubted, now_s),
            *robot_concerns(stood, silent, lost, stuck),
            *voter_concerns(self._mission, self._voters, 1 + len(self._robots) - len(silent), led=led or not speaks),
        ]
        raised, ended = self._alarms.note(concerns, now_s)
        if not speaks:
            return []
        # Without a warning, the summary of a team that has never heard the agent would look well.
        lines = [
            LogLine(
                level="warning" if one.cause == "agent_unheard" else "info", text=f"alarm: {one.text}; {one.remedy}"
            )
            for one in raised
        ]
        lines += [LogLine(level="info", text=f"over: {concern.text}") for concern in ended]
        return [Record(line) for line in lines]


def _short(place: Point) -> Point:
    return round(place[0], MILLIMETRES), round(place[1], MILLIMETRES)
