"""Records who was truly linked with whom, for a team that cannot know it.

No peer knows that if the agent announces nothing, or the floor or the radio differs from what the team expects. So it
is computed after the mission, from the true tracks of all.
"""

from __future__ import annotations

from collections.abc import Iterator

import numpy as np
from msgspec.structs import replace

from agents.recording.recorder import REFEREE, Recorder
from agents.records import Connectivity
from agents.team.network import describe_network
from launcher.review.report import add_routers, sample
from launcher.review.true_links import TrueLinks
from launcher.trace.mission_trace import MissionTrace
from planning.environment import Environment
from protocol.messages import Point

NOBODY = Connectivity(links=(), agent_visible=False, chain_connected=False, team_connected=False, lambda2=0.0)
"""Stands for a moment without a base station."""


def judge(trace: MissionTrace, environment: Environment) -> Iterator[tuple[float, Connectivity]]:
    """Yield who saw whom, once per control period, with its mission time in seconds.

    Complexity: O(periods · (peers² · walls + peers³)).
    """
    times_s = np.arange(0.0, trace.duration_s, 1.0 / trace.control_hz)
    there, places = add_routers(trace, *sample(trace, times_s), times_s)
    linked = TrueLinks(trace, environment).over_time(places, there, times_s)
    names, routers = (
        [trail.peer for trail in (*trace.trails, *trace.routers)],
        {router.peer for router in trace.routers},
    )
    base = next(trail.peer for trail in trace.trails if trail.role == "base_station")
    decided_s = np.array([time_s for time_s, _ in trace.decisions])
    for time_s, present, at, links in zip(times_s.tolist(), there, places.tolist(), linked, strict=True):
        known: dict[str, Point] = {name: (x, y) for name, here, (x, y) in zip(names, present, at, strict=True) if here}
        if base not in known:
            yield time_s, NOBODY
            continue
        latest = int(np.searchsorted(decided_s, time_s, side="right")) - 1
        edges = trace.decisions[latest][1].deployment.edges if latest >= 0 else ()
        complete = bool(present[: len(trace.trails)].all())
        verdict = describe_network(links[np.ix_(present, present)], base, trace.agent, known, edges, complete, routers)
        if not trace.agent_known:
            verdict = replace(verdict, agent_visible=None, chain_connected=None, team_connected=None)
        yield time_s, verdict


def record_verdicts(trace: MissionTrace, environment: Environment, recorder: Recorder) -> None:
    """Add the results of :func:`judge` to a recording."""
    for time_s, verdict in judge(trace, environment):
        recorder.record(time_s, REFEREE, verdict)
