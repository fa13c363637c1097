"""Records which members were truly linked.

No peer knows the true links if the person announces nothing, if the floor or the radio differs from what the team
expects, or if a fault splits the team. So they are computed after the mission, from the true tracks of all members.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping, Sequence

import numpy as np
from msgspec.structs import replace

from agents.belief.links.network import describe_network
from agents.core.records import Connectivity
from agents.reporting.recording.recorder import REFEREE, Recorder
from launcher.review.judging.breaks.connection import members_with
from launcher.review.judging.report import add_routers, sample
from launcher.review.judging.true_links import TrueLinks
from launcher.review.trace.mission_trace import MissionTrace
from launcher.review.trace.unrecorded_spans import is_recorded
from launcher.wording import named_persons
from planning.environment import Environment
from protocol.messages import Point

NOBODY = Connectivity(links=(), agent_visible=False, chain_connected=False, team_connected=False, lambda2=0.0)
"""The connectivity at a moment without a base station."""


def judge(trace: MissionTrace, environment: Environment) -> Iterator[tuple[float, Connectivity]]:
    """Yield the mission time in seconds of the middle of each control period, and the true connectivity then.

    Complexity: O(periods · (peers² · walls + persons · peers³)).
    """
    times_s = np.arange(0.5 / trace.control_hz, trace.duration_s, 1.0 / trace.control_hz)
    there, places = add_routers(trace, *sample(trace, times_s), times_s)
    links = TrueLinks(trace, environment)
    seen = linked = links.over_time(places, there, times_s)
    if not links.needs_sight:  # a link by radio does not make the person visible
        seen = TrueLinks(trace, environment, in_sight=True).over_time(places, there, times_s)

    names = [trail.peer for trail in (*trace.trails, *trace.routers)]
    routers = {router.peer for router in trace.routers}
    base = next(trail.peer for trail in trace.trails if trail.role == "base_station")
    decided_s = np.array([time_s for time_s, _ in trace.decisions])
    inside = {name: person.is_inside(times_s) for name, person in trace.persons.items()}
    recorded = is_recorded(trace.unrecorded, times_s)

    for row, time_s in enumerate(times_s.tolist()):
        known: dict[str, Point] = {
            name: (x, y) for name, here, (x, y) in zip(names, there[row], places[row].tolist(), strict=True) if here
        }
        persons = [name for name in trace.persons if inside[name][row]]
        if not recorded[row]:
            yield time_s, _of_all(dict.fromkeys(persons or [trace.first_person], _without_person(NOBODY)), persons)
            continue
        if base not in known:
            cut_off = {
                name: NOBODY if trace.persons[name].is_known else _without_person(NOBODY) for name in trace.persons
            }
            yield time_s, _of_all({name: cut_off[name] for name in persons or [trace.first_person]}, persons)
            continue

        latest = int(np.searchsorted(decided_s, time_s, side="right")) - 1
        edges = trace.decisions[latest][1].deployment.edges if latest >= 0 else ()
        verdicts = {}
        for person in persons or [trace.first_person]:  # persons do not relay, so each is judged without the others
            members = members_with(trace, person)
            present = [member for member in members if there[row, member]]
            own = {names[member]: known[names[member]] for member in present}
            complete = all(names[member] in own or names[member] in routers for member in members)
            verdict = describe_network(
                linked[row][np.ix_(present, present)], base, person, own, edges, complete, routers
            )
            observers = [member for member in present if names[member] not in (person, *routers)]
            verdict = replace(verdict, agent_visible=bool(seen[row, names.index(person), observers].any()))
            if person not in persons or not trace.persons[person].is_known:
                verdict = _without_person(verdict)
            verdicts[person] = verdict
        yield time_s, _of_all(verdicts, persons)


def _without_person(verdict: Connectivity) -> Connectivity:
    """Return the verdict without the fields that need the person's true position."""
    return replace(verdict, agent_visible=None, chain_connected=None, team_connected=None)


def _of_all(verdicts: Mapping[str, Connectivity], inside: Sequence[str]) -> Connectivity:
    """Combine the verdicts of all persons into one."""
    each = verdicts.values()

    def everybody(flags: Collection[bool | None]) -> bool | None:
        return False if False in flags else None if None in flags else True

    return Connectivity(
        links=tuple(dict.fromkeys(link for one in each for link in one.links)),
        agent_visible=everybody([one.agent_visible for one in each]),
        chain_connected=everybody([one.chain_connected for one in each]),
        team_connected=everybody([one.team_connected for one in each]),
        lambda2=min(one.lambda2 for one in each),
        tree_links=tuple(dict.fromkeys(link for one in each for link in one.tree_links)),
        persons={name: verdicts[name].chain_connected for name in named_persons(inside)},
    )


def record_verdicts(trace: MissionTrace, environment: Environment, recorder: Recorder) -> None:
    """Add the results of :func:`judge` to a recording."""
    for time_s, verdict in judge(trace, environment):
        recorder.record(time_s, REFEREE, verdict)
