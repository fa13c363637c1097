"""Shows in a recording which hops the messages took. Each peer knows only the last hop of what it receives."""

from __future__ import annotations

from collections.abc import Iterator

import numpy as np

from agents.reporting.recording.recorder import RerunRecorder
from agents.reporting.recording.recorder_radio import Hops
from launcher.review.judging.report import add_routers, sample
from launcher.review.trace.mission_trace import MissionTrace
from protocol.messages import Point


def find_hops(trace: MissionTrace) -> Iterator[tuple[float, Hops]]:
    """Yield the hops of messages once per control period, with the mission time in seconds.

    With an ideal radio, nothing is yielded.

    Complexity: O(periods · peers²).
    """
    if not trace.hearings:
        return

    times_s = np.arange(0.0, trace.duration_s, 1.0 / trace.control_hz)
    there, places = add_routers(trace, *sample(trace, times_s), times_s)
    names = [trail.peer for trail in (*trace.trails, *trace.routers)]
    base = next(trail.peer for trail in trace.trails if trail.role == "base_station")

    heard: dict[str, dict[str, str]] = {}
    """Receiver → sender → the neighbour from which the receiver gets that sender's messages."""
    changes = trace.hearings
    taken = 0
    led = trace.leader_terms.led
    for time_s, present, at in zip(times_s.tolist(), there, map(np.ndarray.tolist, places), strict=True):
        while taken < len(changes) and changes[taken][0] <= time_s:
            _, receiver, hearing = changes[taken]
            taken += 1
            heard[receiver] = hearing.last_hops

        known: dict[str, Point] = {name: (x, y) for name, here, (x, y) in zip(names, present, at, strict=True) if here}
        links = {
            tuple(sorted((receiver, peer)))
            for receiver in known
            for peer, neighbour in heard.get(receiver, {}).items()
            if peer == neighbour and peer in known
        }

        leader = next((term.peer for term in reversed(led) if term.from_s <= time_s < term.until_s), base)
        yield (
            time_s,
            Hops(
                links=tuple((known[one], known[other]) for one, other in sorted(links)),
                from_base=_hops_from(base, heard, known),
                from_leader=() if leader == base else _hops_from(leader, heard, known),
            ),
        )


def record_hops(trace: MissionTrace, recorder: RerunRecorder) -> None:
    """Add the results of :func:`find_hops` to a recording."""
    for time_s, hops in find_hops(trace):
        recorder.draw_hops(time_s, hops)


def _hops_from(
    sender: str, heard: dict[str, dict[str, str]], known: dict[str, Point]
) -> tuple[tuple[Point, Point], ...]:
    """Return the last hop to each receiver of a sender. Together these are all hops of the sender's messages."""
    last_hops = ((heard.get(receiver, {}).get(sender), receiver) for receiver in known)
    return tuple((known[neighbour], known[receiver]) for neighbour, receiver in last_hops if neighbour in known)
