"""The rules of a mission in which nothing fails, and whose person heeds. They go by the true world alone.

1. A break ends within 20 s, plus the time to go back to where everybody was when it began.
2. The person's device names a time only while a robot drives.
3. No robot waits half a minute for a person who is elsewhere.
4. The team does not stall.
5. Of the goals that the team could cover by the true radio, the person gives up at most one in five.
"""

from __future__ import annotations

import re
from collections.abc import Iterator
from itertools import groupby

import numpy as np

from agents.core.records import Advised
from launcher.review.judging.true_links import TrueLinks
from launcher.simulate.evaluation.progress import WalkRecorder
from planning.building_limits import CLIMB_M_S, STAIRS_M_S
from planning.paths.geodesic import GeodesicMap

BREAK_S = 20.0
WAITS_S = 30.0

BACK_AFTER_S = 5.0
"""The way back is measured this long after a break began. Whoever goes on beyond that gets no more time."""

PROMISE_S = 3.0
DRIVES_M = 0.2
"""Some robot has to drive this far within `PROMISE_S` before or after a promise."""

ELSEWHERE_M = 5.0


class MissionRecorder(WalkRecorder):
    """Also keeps the times at which the person's device promised a robot."""

    def __init__(self):
        super().__init__()
        self.promises_s = []
        self._promises = False

    def record(self, time_s, peer, record):
        super().record(time_s, peer, record)
        if isinstance(record, Advised):
            self._promises = re.search(r"about \d+ s", record.text) is not None
        if self._promises and (not self.promises_s or time_s >= self.promises_s[-1] + 1.0):
            self.promises_s.append(time_s)


def find_broken_rules(trace, metrics, seen: MissionRecorder) -> Iterator[str]:
    """A sentence for each breach of the first four rules."""
    robots = [one for one in trace.trails if one.role == "robot"]
    (person,) = (one for one in trace.trails if one.role == "tracked_agent")
    space = person.space

    def moved_m(trail, from_s, until_s):
        return space.distance_m(trail.position_at(from_s), trail.position_at(until_s))

    def way_back_s(trail, from_s, until_s):
        ends = trail.positions_at(np.array([from_s, until_s]))
        on_stairs_m_s = min(trail.speed_m_s, STAIRS_M_S if trail is person else CLIMB_M_S)
        has_climbed = space.spans_levels(ends) or space.are_on_stairs(ends).any()
        return moved_m(trail, from_s, until_s) / (on_stairs_m_s if has_climbed else trail.speed_m_s)

    for one in metrics.chain_breaks:
        back_s = max(way_back_s(body, one.at_s, one.at_s + BACK_AFTER_S) for body in (*robots, person))
        if one.lasted_s > BREAK_S + back_s:
            yield f"the break at {one.at_s:.0f} s lasted {one.lasted_s:.0f} s"
    for at_s in seen.promises_s:
        if all(moved_m(one, at_s, at_s + side) < DRIVES_M for one in robots for side in (-PROMISE_S, PROMISE_S)):
            yield f"at {at_s:.0f} s the person was promised a robot, and none drove"
            break

    def waits_in_vain(record):
        time_s, track = record
        waits = track.driving is not None and track.driving.limit in ("person", "stairs") and not any(track.velocity)
        return waits and space.distance_m(track.position, person.position_at(time_s)) > ELSEWHERE_M

    for robot, records in trace.steered.items():
        for times_s in ([time_s for time_s, _ in run] for waits, run in groupby(records, waits_in_vain) if waits):
            if times_s[-1] - times_s[0] > WAITS_S:
                yield f"from {times_s[0]:.0f} s on, {robot} waited for a person who was elsewhere"
    yield from (one.text for one in metrics.setbacks if one.kind == "stall")


def count_goals(trace, ready, seen: MissionRecorder) -> tuple[int, int]:
    """How many goals that the robots could cover the person has done with, and how many of those they gave up."""
    links = TrueLinks(trace, ready.environment)
    legs = seen.ended
    base = ready.mission.base_station.start
    posts = ready.casting.roadmap.graph.positions
    if (plan := ready.environment).building is not None:
        floor = plan.without_lifts()
        paths = GeodesicMap(floor if any(one.climbs for one in trace.trails) else floor.without_flights())
        posts = posts[paths.environment.contains(posts)]
        posts = posts[np.isfinite(paths.lengths(paths.nearest(base), posts))]
    posts = np.vstack([base, posts[links.floor.contains(posts)]])
    linked = links.among(posts)
    is_joined = np.arange(len(posts)) == 0
    for _ in ready.mission.robots:
        is_joined = linked[is_joined].any(axis=0)
    covered = [leg for leg in legs if links.direct(posts[is_joined], np.tile(leg.goal, (is_joined.sum(), 1))).any()]
    return len(covered), sum(not leg.is_reached for leg in covered)
