"""Finishes a recording with the review's account of the mission, so that the recording can be reviewed alone.

The account contains what no peer can know: the true links, the peers that were down or cut off, the events, and the
verdict. The account also contains what the team published and measured, because only the review has the messages of all
peers.
"""

from __future__ import annotations

import heapq
from collections.abc import Iterator
from typing import Final

import numpy as np

from agents.mission import Mission
from agents.reporting.recording.recorder import RerunRecorder
from agents.reporting.recording.recorder_account import Condition
from agents.reporting.recording.recorder_measured import MeasuredDrawing
from launcher.review.judging.breaks.believed_path import BelievedPath
from launcher.review.judging.breaks.chain_breaks import ways_from
from launcher.review.judging.breaks.connection import members_with
from launcher.review.judging.breaks.measured_links import MeasuredLinks
from launcher.review.judging.radio_hops import record_hops
from launcher.review.judging.referee import record_verdicts
from launcher.review.judging.report import Metrics, add_routers, sample
from launcher.review.judging.text.mission_events import list_events, true_position
from launcher.review.judging.text.verdict import tell_verdict
from launcher.review.judging.true_links import TrueLinks
from launcher.review.trace.mission_trace import MissionTrace
from planning.environment import Environment
from planning.environment.named_rooms import room_at
from protocol.messages import ChainReport, EstimateReport, Point

BATCH_PERIODS: Final = 600
"""Number of control periods that are judged together."""


def record_account(
    recorder: RerunRecorder, mission: Mission, environment: Environment, trace: MissionTrace, metrics: Metrics
) -> None:
    """Add the account of a measured mission to a recorder that knows the mission and its map."""
    record_verdicts(trace, environment, recorder)
    record_hops(trace, recorder)
    account, published, measured = recorder.begin_account(mission, environment)
    account.verdict(tell_verdict({mission.seed: metrics}))
    for event in list_events(trace, environment, metrics):
        account.event(event)
    for call in metrics.maydays:
        if (position := true_position(trace, call)) is not None:
            room = room_at(environment.rooms, position)
            account.mayday(call.at_s, call.ended_s, position, "" if room is None else room.name)

    plain_routers = [one for one in trace.routers if not one.is_peer]
    for router in plain_routers:
        account.router(float(router.times_s[0]), router.peer, router.position(0))

    shown: dict[str, Condition] = {}
    for time_s, conditions, chains in follow_team(trace, environment):
        account.chains(time_s, chains)
        for peer, condition in conditions.items():
            if shown.get(peer) != condition:
                account.condition(time_s, peer, condition)
        shown = conditions
        named = [one for one in (*trace.trails, *trace.routers) if one.peer in conditions]
        named += (one for one in plain_routers if one.times_s[0] <= time_s)
        account.names(time_s, {one.peer: one.position_at(time_s) for one in named})

    advised = ([(at_s, (name, one)) for at_s, one in person.advised] for name, person in trace.persons.items())
    for time_s, report in heapq.merge(*advised, trace.chains, trace.told_estimates, key=lambda told: told[0]):
        if isinstance(report, ChainReport):
            published.chain(time_s, report)
        elif isinstance(report, EstimateReport):
            published.estimate(time_s, report)
        elif isinstance(report, tuple):
            published.advice(*report)
    published.age(trace.duration_s)
    _record_measured(measured, trace, metrics)


def _record_measured(drawing: MeasuredDrawing, trace: MissionTrace, metrics: Metrics) -> None:
    """Draw the curves of each link, and the margin, the believed path and the measured breaks of each person."""
    links = MeasuredLinks.of(trace)
    for link in links.links:
        drawing.link(link.ends, links.times_s, link.signals_dbm, link.deliveries)
    if metrics.measured is None:
        return
    for name in trace.persons:
        drawing.margin(name, links.times_s, links.margins_of(name))
        if (path := BelievedPath.of(view := trace.for_person(name))) is not None:
            drawing.path(name, path.list_graded(view, links))
            marks = ((one.at_s, path.position_at(one.at_s)) for one in metrics.measured.breaks if one.agent == name)
            drawing.breaks(name, [(at_s, position) for at_s, position in marks if position is not None])


def follow_team(
    trace: MissionTrace, environment: Environment
) -> Iterator[tuple[float, dict[str, Condition], list[tuple[Point, ...]]]]:
    """Yield the middle of each control period, the peers' conditions, and the true chain to each person in contact.

    These are the moments and the links by which :func:`launcher.review.judging.report.measure` judges. A chain
    has the fewest hops. A peer has no condition before its first record. A person has no condition while outside.
    """
    trails = trace.trails
    links = TrueLinks(trace, environment)
    base = next(index for index, trail in enumerate(trails) if trail.role == "base_station")
    persons = {index: members_with(trace, one.peer) for index, one in enumerate(trails) if one.peer in trace.persons}
    team = [index for index in range(len(trails) + len(trace.routers)) if index not in persons]
    middles_s = np.arange(0.5 / trace.control_hz, trace.duration_s, 1.0 / trace.control_hz)

    before: dict[str, Condition] = {}
    for first in range(0, len(middles_s), BATCH_PERIODS):
        times_s = middles_s[first : first + BATCH_PERIODS]
        present, positions = add_routers(trace, *sample(trace, times_s), times_s)
        inside = {index: trace.persons[trails[index].peer].is_inside(times_s) for index in persons}
        for row, linked in enumerate(links.over_time(positions, present, times_s)):
            time_s = float(times_s[row])
            chains = []

            joined = {team[one] for one in ways_from(team.index(base), linked[np.ix_(team, team)])}
            for person, members in persons.items():  # a person does not relay
                path = ways_from(members.index(base), linked[np.ix_(members, members)]).get(members.index(person))
                if path is not None and inside[person][row]:
                    joined.add(person)
                    chains.append(tuple((x, y) for x, y in positions[row, [members[one] for one in path]].tolist()))

            conditions: dict[str, Condition] = {
                trail.peer: "down" if not present[row, index] else "linked" if index in joined else "cut off"
                for index, trail in enumerate((*trails, *trace.routers))
                if trail.is_peer
                and (present[row, index] or trail.peer in before)
                and (index not in persons or inside[index][row])
            }
            before = conditions
            yield time_s, conditions, chains
