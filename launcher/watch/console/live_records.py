"""Converts the messages of a running team into records, so that a viewer of recordings can show them."""

from __future__ import annotations

import math
from collections.abc import Iterator
from itertools import pairwise
from typing import Final

from msgspec import structs

from agents.core.records import (
    Advance,
    AnyRecord,
    Charge,
    Connectivity,
    Decision,
    Directed,
    Estimate,
    LogLine,
    Ordered,
    TermChange,
    Told,
    Track,
)
from agents.mission import Mission
from agents.reporting.recording.recorder import REFEREE
from protocol.messages import (
    Alarm,
    AlarmReport,
    BatteryReport,
    ChainReport,
    DeploymentOrder,
    Envelope,
    EstimateReport,
    Intent,
    Point,
    State,
    Term,
)

REPORTS_S: Final = 1.2
"""A peer that has not reported the chain for this long has stopped reporting it."""

_FOLLOWS: Final = TermChange(incarnation=0, standing="", leads=None, obeys=None)


class LiveRecords:
    """Remembers a team's earlier messages, because records are written only when something changes.

    Args:
        mission: the team's mission.
    """

    def __init__(self, mission: Mission) -> None:
        self._mission = mission
        self._persons = mission.person_traits
        self._radii_m = {entry.name: mission.build_of(entry.name).robot_radius_m for entry in mission.roster}
        self._radii_m |= {name: traits.radius_m for name, traits in self._persons.items()}
        self._places: dict[str, Point] = {}
        self._finished: dict[str, int] = {}
        """Robot → number of stages that it has finished."""
        self._decision = 0
        self._edges: tuple[tuple[str, str], ...] = ()
        self._motion: tuple[int, int, int] = (-1, -1, -1)
        self._alarms: dict[tuple[str, str | None], Alarm] = {}
        self._directing: dict[str, tuple[float, tuple[TermChange, Directed]]] = {}
        """Each peer that has recently reported the chain → the time of its report, and the records that say whether the
        peer is a leader or an acting leader."""

    def take(self, envelope: Envelope) -> Iterator[tuple[str, AnyRecord]]:
        """Yield the records for a message, each with the peer under whose name it belongs."""
        sender = envelope.sender
        body = envelope.body

        match body:
            case State() | Intent():
                yield sender, self._track(sender, body)
            case DeploymentOrder():
                for record in self._order(body):
                    yield sender, record
            case ChainReport():
                yield REFEREE, self._chain(body)
                yield sender, Told(body=body)
                yield from self._direct(sender, envelope.sent_at_s, body)
            case EstimateReport(center=center, agent=agent) if center is not None and agent in self._persons:
                self._places[agent] = body.track.position if body.track and not body.track.is_lost else center
                yield sender, Told(body=body)
                if not self._persons[agent].announces:
                    yield self._mission.base_station.name, _estimate(body, center)
            case EstimateReport(agent=agent) if body.nearest or body.track:
                if body.track and agent in self._persons:
                    self._places[agent] = body.track.position
                yield sender, Told(body=body)
            case BatteryReport():
                yield sender, Charge(charge=body.charge, endurance_s=body.endurance_s, charging=body.charging)
            case AlarmReport(alarms=alarms):
                lasting = {(alarm.cause, alarm.who): alarm for alarm in alarms}
                for which in lasting.keys() - self._alarms.keys():
                    text = f"alarm: {lasting[which].text}; {lasting[which].remedy}"
                    yield sender, LogLine(level="warning", text=text)
                for which in self._alarms.keys() - lasting.keys():
                    yield sender, LogLine(level="info", text=f"over: {self._alarms[which].text}")
                self._alarms = lasting

    def _direct(self, sender: str, sent_at_s: float, chain: ChainReport) -> Iterator[tuple[str, AnyRecord]]:
        """Yield records of the leader or acting leader, and of the gap that it reports.

        A peer that no longer reports counts as neither.
        """
        term = None if chain.leader is None else Term(epoch=chain.epoch, leader=sender, incarnation=0)
        records = structs.replace(_FOLLOWS, leads=term), Directed(acts=chain.acting is not None, gap=chain.gap)
        if sender not in self._directing or self._directing[sender][1] != records:
            yield from ((sender, record) for record in records)
        self._directing[sender] = sent_at_s, records
        for peer in [peer for peer, (at_s, _) in self._directing.items() if at_s < sent_at_s - REPORTS_S]:
            del self._directing[peer]
            yield from ((peer, _FOLLOWS), (peer, Directed(acts=False)))

    def _track(self, sender: str, body: State | Intent) -> Track:
        self._places[sender] = body.position
        role = self._mission.entry(sender).role
        if isinstance(body, State) and body.progress is not None:
            self._finished[sender] = body.progress.finished
        return Track(
            role=role,
            position=body.position,
            velocity=body.velocity,
            mode=body.mode,
            path=body.path,
            radius_m=self._radii_m[sender],
            target=body.target if isinstance(body, State) else body.goal,
            heading_rad=body.heading_rad if isinstance(body, State) else None,
            driving=body.driving if isinstance(body, State) else None,
        )

    def _order(self, order: DeploymentOrder) -> Iterator[AnyRecord]:
        epoch = order.authority.epoch
        motion = order.motion
        if order.decision != self._decision:  # the next leader continues the count
            changed = {frozenset(edge) for edge in order.edges} != {frozenset(edge) for edge in self._edges}
            self._decision = order.decision
            self._edges = order.edges
            yield Decision(deployment=order, planning_s=0.0, topology_changed=changed)
        if motion is None or self._mission.motion == "steering":  # with steering, the paths are only predictions
            return
        if (epoch, motion.plan, motion.revision) != self._motion:
            self._motion = epoch, motion.plan, motion.revision
            yield Ordered(epoch=epoch, motion=motion)
        yield Advance(
            epoch=epoch,
            plan=motion.plan,
            revision=motion.revision,
            released=motion.released,
            finished=dict(self._finished),
        )

    def _chain(self, chain: ChainReport) -> Connectivity:
        """Return the connectivity of the links in the leader's report. The report says nothing about other links."""
        links = [
            (link, (self._places[link.ends[0]], self._places[link.ends[1]]))
            for link in chain.links
            if set(link.ends) <= self._places.keys()
        ]
        holding = [link.ends for link, _ in links if (link.sees if link.holds is None else link.holds)]
        holding += [ends for route in chain.routes for ends in pairwise(route) if set(ends) <= self._places.keys()]
        return Connectivity(
            links=tuple((self._places[one], self._places[other]) for one, other in dict.fromkeys(holding)),
            agent_visible=None,
            chain_connected=chain.holds,
            team_connected=None,
            lambda2=math.nan,
            tree_links=tuple(places for _, places in links),
        )


def _estimate(report: EstimateReport, center: Point) -> Estimate:
    return Estimate(
        center=center,
        area_m2=report.area_m2,
        age_s=report.age_s or 0.0,
        rings=report.outline,
        made=0,
        heard=0,
        held=0,
        folded=0,
        late=0,
        refused=0,
        compared_s=0.0,
        fingerprint=None,
        agent=report.agent,
        storeys=report.storeys,
    )
