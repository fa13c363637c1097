"""Follows a person's recorded steps again, by the walls and the ranges alone.

The team's own track also weighs signal strengths, using the walls that the team believes in. This module runs the same
particle filter without the signals. It also smooths the track. Each position is sampled from the history of the
particles that have survived the next steps. This helps because a later turn shows which door the person had taken.
"""

from __future__ import annotations

import math
from collections import deque
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from functools import partial
from typing import Final

import numpy as np
import shapely

from agents.belief.tracking.evidence import FIX_M, Allowed, Moment
from agents.belief.tracking.samples import spread
from agents.belief.tracking.step_log import StepLog
from agents.belief.tracking.stepped_motion import Walked
from agents.belief.tracking.track import Gait
from agents.core.briefing import Person
from planning.arrays import Bools, Floats
from planning.environment import Environment
from planning.links.link_model import LinkModel
from planning.paths.geodesic import GeodesicMap
from protocol.messages import Steps

SAMPLES: Final = 32
"""The number of equally likely paths."""

LEG_S: Final = 8
"""Duration of a leg. New paths are sampled at each multiple of this mission time."""

LAG: Final = 20
"""A position is sampled after this many seconds of further walking. After a longer time, too few particles would differ
in that position."""

LONGEST_S: Final = 1200
"""Longest time of walking that is followed. Rests do not count."""


def follow_steps(
    person: Person, floor: Environment, steps: Sequence[tuple[float, Steps]], regions: Mapping[int, shapely.Geometry]
) -> Iterator[tuple[float, Floats]]:
    """Yield each whole second of mission time with the person's equally likely positions (:data:`SAMPLES`, 2), metres.

    Args:
        person: gives the start and north.
        floor: the map as it is drawn.
        steps: the person's messages with their mission times, ascending; at least one.
        regions: second → the feasible set by ranges, where there is one.
    """
    # A review without steps does not load the estimators.
    from agents.belief.tracking.late_steps import START_M
    from agents.belief.tracking.particle_filter import ParticleFilter

    room = floor.inflated(person.radius_m, containing=person.start)
    follower = ParticleFilter(LinkModel(floor), spread(GeodesicMap(room)), person.speed_m_s, 1.0)
    track = follower.begin_at(person.start, START_M, 0.0)
    rng = np.random.default_rng(0)
    assert track.gait is not None
    # The filter carries each particle's trail through its resampling. Here, the trail gets a position for every moment.
    gait = replace(track.gait, trailed_m=-math.inf)
    waiting = deque[tuple[int, int]]()  # the seconds that are still to be sampled, each with its moment
    column = 0
    for second, walked in _list_walks(person, steps):
        if walked is not None:
            if column == LONGEST_S:
                break
            evidence = [Allowed(partial(_are_near, regions[second]))] if second in regions else []
            track = follower.advance(replace(track, time_s=second - 1.0, gait=gait), Moment(second, evidence), walked)
            assert track.gait is not None
            trails = np.concatenate([track.gait.trails[:, -LAG - LEG_S :], track.places[:, None]], axis=1)
            gait = replace(track.gait, trails=trails)
            column = column + 1
        waiting.append((second, column))
        while waiting[0][1] <= column - LAG - LEG_S:
            yield from _draw_leg(gait, waiting, column, rng)
    while waiting:
        yield from _draw_leg(gait, waiting, column, rng)


def _draw_leg(
    gait: Gait, waiting: deque[tuple[int, int]], last: int, rng: np.random.Generator
) -> Iterator[tuple[float, Floats]]:
    """Remove the seconds of the oldest leg from ``waiting``.

    Yield each second with its positions, which come from the same particles throughout the leg.
    """
    trails = gait.trails[rng.choice(len(gait.trails), SAMPLES, p=gait.weights)]
    leg = waiting[0][0] // LEG_S
    while waiting and waiting[0][0] // LEG_S == leg:
        second, column = waiting.popleft()
        yield float(second), trails[:, column - last - 1].copy()


def _list_walks(person: Person, steps: Sequence[tuple[float, Steps]]) -> Iterator[tuple[int, Walked | None]]:
    """Yield each whole second with the steps that led up to it, or with None if the person has rested."""
    log = StepLog(person.north_rad)
    incarnation = 0
    count = 0
    second = None
    is_regripped = False

    for time_s, said in steps:
        incarnation = incarnation + (said.count < count)  # a new process counts anew
        count = said.count
        log.note(said, incarnation, time_s)
        if log.stepped_s is None:
            continue

        second = math.floor(log.since_s) if second is None else second
        while second + 1 <= log.until_s:
            walked = log.walked(second, second + 1)
            second = second + 1
            is_regripped |= walked.is_regripped
            if walked.path_m is not None and not np.ptp(walked.path_m, axis=0).any():
                yield second, None
            else:
                yield second, walked._replace(is_regripped=is_regripped)
                is_regripped = False


def _are_near(region: shapely.Geometry, positions: Floats) -> Bools:
    return np.asarray(shapely.contains_xy(shapely.buffer(region, FIX_M, quad_segs=2), *positions.T))
