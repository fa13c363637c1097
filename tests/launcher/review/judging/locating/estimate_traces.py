"""Records of estimates and tracks, made by hand."""

from __future__ import annotations

import math
from dataclasses import replace

import numpy as np
from msgspec import structs

from agents.core.records import Estimate
from launcher.describe.scenario_file.preparation import prepare
from launcher.review.trace.mission_trace import MissionTrace
from protocol.messages import EstimateReport, Point

SQUARE: tuple[Point, ...] = ((-1.0, -1.0), (1.0, -1.0), (1.0, 1.0), (-1.0, 1.0))


def around(x: float, y: float, ring: tuple[Point, ...] = SQUARE) -> tuple[Point, ...]:
    return tuple((x + u, y + v) for u, v in ring)


def an_estimate(time_s: float, **changes: object) -> Estimate:
    """A square around an agent that walks along y = 5 at 1 m/s, its center 0.3 m off."""
    estimate = Estimate(
        center=(time_s, 5.3),
        area_m2=4.0,
        age_s=0.1,
        rings=(around(time_s, 5.0),),
        made=int(4 * time_s),
        heard=int(8 * time_s),
        held=3,
        folded=1,
        late=0,
        refused=0,
        compared_s=math.floor(time_s - 2.0),
        fingerprint=7,
    )
    return structs.replace(estimate, **changes)


def staged(file, text, truth, tracks):
    """The trace in which the person stands at a position, and a track is published each second; and the floor."""
    file.write_text(text)
    ready = prepare(file, lambda _: None)
    trace = MissionTrace.of((), ready.mission, len(tracks) + 1.0, space=ready.environment.space)
    times_s = np.arange(0.0, trace.duration_s, 1.0 / trace.control_hz)
    positions = np.tile(truth(trace.space), (len(times_s), 1))
    trails = [replace(one, times_s=times_s, positions=positions, headings_rad=0.0 * times_s) for one in trace.trails]
    told = [(1.0 + row, EstimateReport(epoch=1, agent="agent", track=one)) for row, one in enumerate(tracks)]
    return replace(trace, trails=tuple(trails), told_estimates=told), ready.environment
